"""Small procedures that calculate, and cases for them."""

import yaml
from attrs import evolve

from pbj_rules import Engine, Office
from tests.engine.regulation.amendments.authoring import write_rules

HEAD = "id: layanan\njudul: SOP Layanan\n"
PROFILE = """kantor: {nama: PPID Kota Uji, tempat: Kota Uji}
kop: {induk: [PEMERINTAH KOTA UJI], nama: PPID, alamat: [Jalan Uji 1]}
pejabat: {ppid: {nama: Nama PPID, nip: "000000000000000301", pangkat: Pembina (IV/a), jabatan: PPID}}
nomor: {pola: "{urut}/PPID/{tahun}"}
"""
ITEMS = {
    "id": "permintaan.butir",
    "judul": "Butir",
    "kolom": [
        {"id": "lembar", "tipe": "jumlah"},
        {"id": "harga", "tipe": "rupiah"},
        {"id": "dikecualikan", "tipe": "ya-tidak"},
        {"id": "bentuk", "tipe": "pilihan", "nilai": ["cetak", "digital"]},
    ],
}
ALWAYS = "tanggal >= 2000-01-01"


def declare(name, kind, calculation=None, rounding=None):
    """Return a fact, or a parameter without its value."""
    fact = {"id": name, "judul": name.capitalize(), "tipe": kind}
    if calculation is not None:
        fact["turunan"] = {"nilai": calculation}
    if rounding is not None:
        fact["turunan"]["pembulatan"] = rounding
    return fact


def build_check(name, condition, **keys):
    return {"id": name, "tingkat": "periksa", "dasar": ["hitungan"], "bila": condition, "pesan": "Periksa.", **keys}


def build_sop(name, results, condition=ALWAYS):
    """Return an SOP whose one decision has its name. The rule `NAME-ya` gives the results."""
    branches = [
        {"aturan": f"{name}-ya", "nilai": "benar", "jika": condition, "hasil": dict(results)},
        {"aturan": f"{name}-tidak", "nilai": "keliru", "jika": f"tidak ({condition})"},
    ]
    decision = {"id": name, "judul": "Hitungan", "cabang": branches}
    row = {"label": "1", "kegiatan": "Menghitung", "keputusan": [decision]}
    return {"sop": name, "judul": "Hitungan", "kolom": [{"judul": "PPID", "peran": "ppid"}], "baris": [row]}


def build_signed_sop(name, results, fact):
    """Return an SOP that decides `benar` unless a fact is below zero, and gives the results either way."""
    sop = build_sop(name, results, f"{fact} >= 0")
    sop["baris"][0]["keputusan"][0]["cabang"][1]["hasil"] = dict(results)
    return sop


def build_branches(name, branches, **keys):
    """Return an SOP whose one decision has its name, these branches, and no more than it needs."""
    decision = {"id": name, "cabang": branches, **keys}
    return {"sop": name, "judul": "Hitungan", "baris": [{"label": "1", "kegiatan": "Memilih", "keputusan": [decision]}]}


def write_procedure(folder, **parts):
    """Write a whole regulation with the list of items, unless ``koleksi`` gives others."""
    rules = {"peran": [{"id": "ppid", "nama": "PPID"}], "koleksi": [ITEMS], "fakta": [], **parts}
    if "pemeriksaan" in rules:
        rules["dasar_pemeriksaan"] = [{"id": "hitungan", "isi": "Hitungannya harus cocok"}]
    return write_rules(folder, regulasi=HEAD, hitung=yaml.safe_dump(rules, sort_keys=False, width=10_000))


def load_procedure(folder, **parts):
    return Engine.from_directory(write_procedure(folder, **parts))


def load_engines(folder, **parts):
    """Return the same rules on the plain evaluator and on durable-rules."""
    write_procedure(folder, **parts)
    return [Engine.from_directory(folder, evaluator=evaluator) for evaluator in ("plain", "durable")]


def open_office(folder, profile="", **parts):
    folder.mkdir(exist_ok=True)
    write_procedure(folder / "aturan", **parts)
    (folder / "profil.yaml").write_text(PROFILE + profile, encoding="utf-8")
    return Office.open(folder)


def build_case(sop="hitung", items=None, **parts):
    case = {"kasus": "uji", "sop": sop, "tanggal": "2026-12-18", **parts}
    if items is not None:
        case["permintaan"] = {"butir": items}
    return case


def get_results(result):
    """Return the `hasil` of the last decision; None if the case waits."""
    if result.menunggu:
        return None
    return dict(result.keputusan[-1].hasil)


def list_awaited(result):
    return [awaited.fakta for awaited in result.menunggu]


def pin(engine):
    """Return an engine as a stored package has it: an unclear expression gives its value, with a warning."""
    return evolve(engine, keeps_unclear=True)
