"""Writes stores/drafts-0.8.0.tar.xz: packages whose draft contract that release issued or reworded.

Run ``python issued_drafts.py`` with the Python of an installed 0.8.0, and `tests` importable.
"""

from pathlib import Path
from tempfile import TemporaryDirectory

from pbj_rules import Desk, with_values
from pbj_rules.cli.init import write_office
from tests.app.web.forms import load_sample
from tests.releases.fixtures import pack
from tests.support.reviewer import Draft

WHO, DRAFT = "Staf", "rancangan-kontrak"
SIGNED, UNSIGNED, REWORDED = 1, 2, 3
ADDED_TERMS = {"isian.kontrak.uang_muka_persen": 20, "isian.kontrak.sskk.fasilitas": "Ruang kerja"}


def load_contract(number):
    case = load_sample("pelaksanaan-kontrak/naskah-anggaran-dan-perbaikan-administrasi")
    for entries in case["isian"].values():
        if "nomor" in entries:
            entries["nomor"] = f"P{number}-{entries['nomor']}"
    return with_values(case, {"kasus": f"paket-{number}", "paket.kode_rup": f"2510002{number}"})


def add_packages(desk):
    for number in (SIGNED, UNSIGNED):
        desk.begin(load_contract(number), WHO)
        desk.issue(number, WHO, "sppbj")
        desk.issue(number, WHO, DRAFT)
        desk.fill(number, WHO, ADDED_TERMS)
    desk.issue(SIGNED, WHO, "kontrak")
    desk.begin(load_contract(REWORDED), WHO)
    draft = Draft(desk.download(REWORDED, DRAFT))
    draft.edit("dilarang <mengalihkan>", "memindahtangankan")
    draft.edit("Harga Kontrak <adalah>", "seluruhnya adalah")
    for point in desk.remarks.upload(REWORDED, "Hukum", "draf.docx", draft.save())[1]:
        desk.remarks.accept(REWORDED, WHO, point.id)


if __name__ == "__main__":
    with TemporaryDirectory() as folder:
        scratch = Path(folder)
        write_office(scratch / "kantor")
        desk = Desk.open(scratch / "kantor")
        add_packages(desk)
        desk.back_up(scratch / "cadangan.sqlite")
        files = {"cadangan.sqlite": scratch / "cadangan.sqlite"}
        for number, paper in ((SIGNED, DRAFT), (SIGNED, "kontrak"), (UNSIGNED, DRAFT)):
            files[f"{number}-{paper}.docx"] = scratch / f"{number}-{paper}.docx"
            files[f"{number}-{paper}.docx"].write_bytes(desk.download(number, paper))
        shipped = Path(desk.office().templates.files[DRAFT])
        pack(Path(__file__).parent / "stores/drafts-0.8.0.tar.xz", {**files, shipped.name: shipped})
