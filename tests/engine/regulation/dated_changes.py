"""An office's dated changes of rule, and a tender to try them on."""

from pbj_rules import Office
from pbj_rules.runtime.resources import DEFAULT_REGULATION

BASIS = "Perbup 5/2026 Pasal 3"
TERMS = f"sejak: 2027-01-01, dasar_hukum: {BASIS}"


def branches(*entries, sop="tender-seleksi", row="8", decision="kuorum-penawaran"):
    head = f'sop: {sop}\nbaris:\n- label: "{row}"\n  keputusan:\n  - id: {decision}\n    cabang:\n'
    return head + "".join(f"    - {{{entry}}}\n" for entry in entries)


def open_office(folder, **files):
    (folder / "aturan").mkdir(exist_ok=True)
    for name, text in files.items():
        (folder / "aturan" / f"{name}.yaml").write_text(text, encoding="utf-8")
    return Office.open(folder)


def tender(day, bids, law=DEFAULT_REGULATION, hps=900_000_000, **more):
    facts = {"perubahan_dokumen": [], "jumlah_penawaran": bids, "jumlah_penawaran_perpanjangan": bids}
    package = {"nama": "Paket Contoh", "jenis": "barang", "pagu": 900_000_000, "hps": hps}
    case = {"kasus": "x", "sop": "tender-seleksi", "tanggal": day, "regulasi": law, "paket": package}
    if law != DEFAULT_REGULATION:  # under the Perbup, an answer that only national law asks for loads every law
        facts["sebab_gagal"] = "tidak-ada"
    return case | {"fakta": facts | {"ada_sanggah": False}} | more
