"""Tenders whose bidders pass or fail, under the Perbup or national law."""

from pbj_rules import Office
from pbj_rules.engine.result import FALSE_PREMISE
from pbj_rules.inputs.paper_keys import find_paper

OFFICE = Office.open()
PERBUP, NATIONAL = "perbup-balangan-21-2020", "berlaku"
PROOF, NEGOTIATION = "ba-pembuktian", "ba-klarifikasi-negosiasi"
FAILED = {"gugur": "tidak sesuai persyaratan", "tahap_gugur": "teknis"}
PASSED = {"memenuhi": True}


def make_firm(number, **records):
    return {"nama": f"CV Rekaan {'ABC'[number - 1]}", "npwp": f"00.70{number}.456.7-735.000", **records}


def make_bidders(*results):
    bidders = []
    for number, result in enumerate(results, 1):
        bidders.append(make_firm(number, penawaran={"harga": 520_000_000 + number * 5_000_000, **result}))
    return bidders


def make_tender(law, firms, kind="barang", **answers):
    """Return a case with postqualification whose bids are counted, and that asks for the proof's minutes."""
    facts = {"perlu_asistensi": False, "spek_rab_disetujui": True, "perlu_pendampingan": False, "dokumen_lengkap": True}
    facts |= {"metode_kualifikasi": "pascakualifikasi", "perubahan_dokumen": [], "jumlah_penawaran": len(firms) or 3}
    if law == NATIONAL:
        facts |= {"katalog_elektronik": "tidak-tersedia", "tanggal_pengumuman": "2027-01-11"}
        facts["pemilik_manfaat_sama"] = False
    return {
        "kasus": "alat-peraga",
        "sop": "proses-utama",
        "regulasi": law,
        "tanggal": "2027-01-11",
        "paket": {"nama": "Alat peraga", "jenis": kind, "pagu": 600_000_000, "hps": 555_000_000},
        "penyedia": firms,
        "fakta": facts | answers,
        "isian": {PROOF: {}},
    }


def list_found(case, check=FALSE_PREMISE):
    return {find_paper(finding.tempat[0])[0] for finding in OFFICE.prepare(case).findings if finding.id == check}
