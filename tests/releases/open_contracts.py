"""Writes stores/open-VERSION.tar.xz: packages that a later release must finish or correct.

Run ``python open_contracts.py VERSION`` with the Python of an installed 0.3.0, 0.4.0 or 0.5.0, and `tests` importable.
"""

import sys
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory

from pbj_rules import Desk, InputError, Office
from pbj_rules.cli.init import write_office
from pbj_rules.runtime.resources import samples_directory
from tests.app.workflow.money import WHO, Story, contract
from tests.releases.fixtures import HERE, pack

LATE, PAID, NET_PRICES = 1, 2, 3  # of 0.3.0
AWARD, WORKS, GOODS = 1, 2, 3  # of 0.4.0
AMENDED = 1  # of 0.5.0


def add_contracts(desk):
    late = Story(desk, contract("Rak", [("Rak", 50, 2_220_000)], start="2026-10-05", end="2026-12-03"))
    late.give_chance("2026-12-03", "2027-01-22")
    late.progress("2026-12-21", 60)
    late.fine("2026-12-21", diserahkan="2026-12-21")
    late.pay("2026-12-22")
    late.hand_over("2027-01-12", 50)
    late.save()
    thirds = [{"tahapan": f"Kemajuan {done}%", "persen": part} for done, part in ((30, 30), (70, 40), (100, 30))]
    paid = Story(desk, contract("Lemari", [("Lemari", 40, 2_220_000)], termin=thirds))
    paid.issue(paid.hand_over("2026-09-01", 40))
    paid.pay("2026-09-04")
    changes = {"paket.pagu": 130_000_000, "isian.kontrak.barang[1].harga_satuan": 2_000_000}
    Story(desk, contract("Meja", [("Meja", 50, 2_220_000)], changes))


def add_award_and_orders(desk):
    orders = samples_directory() / "pengadaan-langsung"
    for case, last in (
        (HERE.parent / "office/answers/inputs/award.yaml", "ba-penetapan-pemenang"),
        (orders / "spk-lengkap-konstruksi-diulang.yaml", "spk"),
        (orders / "spk-lengkap-barang.yaml", "spk"),
    ):
        package = desk.begin(case, WHO)
        names = [paper.id for paper in package.papers]
        desk.paper_sets.issue(package.id, WHO, names[: names.index(last) + 1])


def add_addendum(desk):
    amended = Story(desk, contract("Kursi", [("Kursi", 40, 2_220_000)]))
    change = {"hal": "Nomor rekening", "semula": "111000111", "menjadi": "222000222"}
    amended.issue(amended.add("adendum-kontrak", "2026-08-03", sebab="administrasi", perubahan=[change]))
    amended.issue(amended.hand_over("2026-09-01", 40))


def collect_samples():
    """Return the filled samples that issue, by their names in the archive."""
    office, files = Office.open(), {}
    for file in sorted(samples_directory().glob("*/*.yaml")):
        if "\nisian:" in file.read_text("utf-8"):
            with suppress(InputError):
                office.render(file, final=True)
                files[f"samples/{file.name}"] = file
    return files


def write_archive(version, scratch):
    write_office(scratch / "kantor")
    desk = Desk.open(scratch / "kantor")
    files = {"cadangan.sqlite": scratch / "cadangan.sqlite"}
    if version == "0.3.0":
        add_contracts(desk)
    elif version == "0.5.0":
        add_addendum(desk)
    else:
        add_award_and_orders(desk)
        files |= collect_samples()
    desk.back_up(files["cadangan.sqlite"])
    pack(HERE / f"stores/open-{version}.tar.xz", files)


if __name__ == "__main__":
    with TemporaryDirectory() as folder:
        write_archive(sys.argv[1], Path(folder))
