"""Sample papers to reword, and the refusal of an edit."""

from functools import cache

from pbj_rules import Office
from pbj_rules.documents.templates.changes import Rewording
from tests.app.web.forms import load_sample

SPK = "pengadaan-langsung/spk-lengkap-barang"
LETTER = "perhitungan-denda"
UNTIL = "hari Penyedia mengajukan serah terima atas pekerjaan yang telah selesai"


@cache
def load_papers(sample):
    return Office.open().prepare(load_sample(sample)).reference.papers


def find_refusal(sample, paper, old, new):
    wording = load_papers(sample).bind(f"{paper}.1").read_wording()
    wording.apply(Rewording(old, new, 1))
    return wording.outcomes[0][1]


def load_late_spk():
    case = load_sample(SPK)
    case["isian"]["kontrak"].update(tanggal="2026-10-20", mulai="2026-10-20")
    case["isian"]["ba-pemeriksaan-hasil"].update(tanggal="2026-11-26", permohonan_tanggal="2026-11-25")
    case["isian"].update({"bast": {"tanggal": "2026-11-26"}, LETTER: {"tanggal": "2026-11-27"}})
    case["isian"]["ba-pembayaran"]["tanggal"] = "2026-12-01"
    return case
