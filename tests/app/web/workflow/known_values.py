"""What an office already knows: its blacklist and its PPK's details."""

from pbj_rules.office.setup import find_unit
from tests.support.staff import UNIT

RANK = "pejabat.ppk.pangkat"
LISTED, CLEAN = "01.234.567.8-901.000", "00.999.111.2-735.000"
BLACKLIST = f"nama,npwp,mulai,selesai\nCV Hitam,{LISTED},2026-01-01,2027-12-31\n".encode()


def change_ppk(desk, **values):
    def change(profile):
        official = find_unit(profile, UNIT)["pejabat"]["ppk"]
        official.pop("pangkat", None)
        official.update(values)

    desk.settings.edit(change)
