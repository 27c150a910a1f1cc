"""An integrator's four cases, and short ways to ask for one decision."""

import json
from pathlib import Path

import pytest

from pbj_rules import InputError


def load(name):
    return json.loads((Path(__file__).with_name("inputs") / f"{name}.json").read_text("utf-8"))


# None of them names a law.
SHORT_TENDER, LARGE_TENDER, LISTED_APPLICANT, AUDITOR = map(load, ("quorum", "award", "blacklist", "audit"))
QUORUM, EXTENDED, SIGNER = "kuorum-penawaran", "kuorum-penawaran-perpanjangan", "penetap-pemenang"
SCREENING, AUDIT_PERIOD = "daftar-hitam", "masa-audit"
BYPASSED, FURTHER_FIRM, UNANSWERED = "keputusan-terlewati", "penyedia-lain-dalam-daftar-hitam", "fakta-belum-dijawab"
DAY = {"tanggal": "2027-02-10"}
FIRM = {"nama": "CV Uji Kapuas", "npwp": "02.468.135.7-735.000"}
OTHER_FIRM = {"nama": "PT Lain", "npwp": "03.999.888.7-731.000"}
RUNNING = {**FIRM, "mulai": "2026-06-01", "selesai": "2027-05-31"}
ONE_LAW = "regulasi: berlaku\n"
WHO = "Staf"


def facts(**answers):
    return {"fakta": answers}


def goods(budget, **more):
    return {"paket": {"jenis": "barang", "pagu": budget, **more}}


def bids(first, extended):
    return facts(jumlah_penawaran=first, jumlah_penawaran_perpanjangan=extended)


def ask(decider, name, values):
    """Return the outcome of a decision on `DAY`, or the code of its refusal."""
    try:
        return decider.decide(name, DAY | values).nilai
    except InputError as error:
        return error.problems[0].kode


def catch_problem(call, *arguments, **options):
    with pytest.raises(InputError) as raised:
        call(*arguments, **options)
    return raised.value.problems[0]


def list_checks(decision):
    """Return the ids of the checks that a decision's warnings cite."""
    return {text.partition("(pemeriksaan `")[2].partition("`")[0] for text in decision.peringatan} - {""}
