"""Cases whose rows would make a paper on request, and which ask for none."""

from pbj_rules import with_values
from tests.app.web.forms import load_sample
from tests.documents.reading_word import whole_text

WHO = "Staf"
DECREE, DRAFT, APPROVAL = "sk-ppk", "rancangan-kontrak", "persetujuan-spek-rab"
BUNDLE, ASSIGNMENT = "dok-persiapan-pengadaan", "surat-tugas-jf"
REPAIR, CHECKLIST, MINUTES = "perbaikan-administrasi", "hasil-periksa-administratif", "ba-periksa-administratif"
DECREE_TITLE = "PENETAPAN PEJABAT PEMBUAT KOMITMEN"
DECREE_NUMBER = "027/1/SK-PPK/2020"


def load_planning():
    """Return a case whose decree lacks only its number. Its letter that asks for help came from outside."""
    case = load_sample("perencanaan-pengadaan/naskah-ppk-dan-asistensi")
    case["isian"][DECREE] = {"tanggal": "2020-04-01"}
    case["isian"]["surat-permohonan-asistensi"] = {"nomor": "600/61/LUAR/2020", "tanggal": "2020-04-03"}
    return case


def load_preparation():
    """Return a case that visits the PA's approval twice, and whose draft contract lacks only its number."""
    case = load_sample("persiapan-pengadaan/naskah-spek-dan-rancangan-kontrak")
    del case["isian"][APPROVAL][0]["diminta"]
    del case["isian"]["laporan-pendampingan"]
    case["isian"][DRAFT] = {"tanggal": "2020-05-05"}
    return case


def load_tender(values=None):
    """Return a tender from its planning to its handover."""
    return with_values(load_sample("proses-utama/tender-yang-diketik"), values or {})


def load_repaired():
    """Return a contract whose handover passes its second administrative check."""
    case = load_sample("pelaksanaan-kontrak/naskah-anggaran-dan-perbaikan-administrasi")
    case["fakta"]["administrasi_sesuai"] = [False, True]
    case["isian"][CHECKLIST] = [case["isian"][CHECKLIST], {"tanggal": "2020-09-10"}]
    case["isian"][MINUTES] = {"tanggal": "2020-09-10"}
    return case


def read(content):
    return " ".join(whole_text(content).split())


def list_names(papers):
    return [paper.name for paper in papers]
