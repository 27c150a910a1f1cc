"""A tender whose closing date for bids is changed."""

from tests.documents.checks.packages import OFFICE

EARLY = "pembukaan-sebelum-batas-akhir"
CLOSING = "Batas akhir pemasukan penawaran"


def build_case(stage=CLOSING, new="30 Juni 2020", **more):
    change = {"tahapan": stage, "semula": "28 Juni 2020", "menjadi": new}
    papers = {
        "adendum": {"perubahan_jadwal": [{key: value for key, value in change.items() if value}]},
        "ba-pembukaan-penawaran": {"tanggal": "2020-06-29"},
    }
    return {"kasus": "salah-ketik", "sop": "tender-seleksi", "tanggal": "2020-06-01", "isian": papers | more}


def find_ids(case, office=OFFICE):
    return [one.id for one in office.check(case)]
