"""Filling exactly what the first error lists, with its examples, leaves no blank and no stop."""

import re

import pytest

from pbj_rules import InputError, with_values
from tests.app.questions import confirm
from tests.journeys.own_material.offices import (
    ACCOUNT,
    AUDIT,
    CHECK,
    FAILED,
    FIRM,
    TENDER,
    issue,
    own_office,  # noqa: F401
)
from tests.support.trials import subset

AWARD, PERBUP = "ba-penetapan-pemenang", "perbup-balangan-21-2020"
# The examples give all bidders one address, and sums that do not suit a large budget.
ABOUT_EXAMPLES = ("dua-penawar-satu-alamat", "salah-ketik")
START = {"kasus": "a", "tanggal": "2020-09-14"}
LARGE = with_values(TENDER, {"paket.nama": None})
SMALL = with_values(LARGE, {"paket.pagu": 900_000_000})
BIDS = [
    {"nama": f"PT {name}", "penawaran": {"harga": 800_000_000 + at, "memenuhi": True}} for at, name in enumerate("ABC")
]
APPLICANT = START | {"sop": "registrasi-penyedia"}
SANCTION = FIRM | {"mulai": "2020-04-01", "selesai": "2021-03-31"}
AUDITOR = START | {"sop": "registrasi-auditor", "fakta": AUDIT["fakta"]}
NO_BIDS = {"fakta.jumlah_penawaran": 0, "fakta.jumlah_penawaran_perpanjangan": 0}
QUALIFYING = START | {"sop": "prakualifikasi", "fakta": {"jumlah_peserta": 5, "jumlah_lulus": 2}}
CASES = {
    "quorum-missed": (SMALL | {"fakta": FAILED["fakta"]}, "ba-tender-gagal"),
    "no-bids": (with_values(SMALL, NO_BIDS), "ba-tender-gagal"),
    "quorum-met": (SMALL, "bahp"),
    "too-few-qualified": (QUALIFYING, "laporan-prakualifikasi-gagal"),
    "pokja": (SMALL, AWARD),
    "pa": (LARGE, AWARD),
    "unranked-bids": (LARGE | {"penyedia": BIDS}, AWARD),
    "listed": (APPLICANT | {"penyedia": [FIRM], "daftar_hitam": [SANCTION]}, CHECK),
    "clean": (APPLICANT | {"penyedia": [FIRM], "daftar_hitam": []}, CHECK),
    "answered-listed": (APPLICANT | {"fakta": {"masuk_daftar_hitam": True}}, CHECK),
    "answered-clean": (APPLICANT | {"fakta": {"masuk_daftar_hitam": False}}, CHECK),
    "thirty-days": (AUDITOR, ACCOUNT),
    "assigned-period": (with_values(AUDITOR, {"fakta.masa_audit_selesai": "2020-12-01"}), ACCOUNT),
}
NATIONAL_FACTS = {
    **{name: {"fakta.sebab_gagal": "tidak-ada"} for name in ("quorum-met", "pokja", "pa", "unranked-bids")},
    "quorum-missed": NO_BIDS,
    "too-few-qualified": {"fakta.prakualifikasi_ulang": False},
}


@pytest.mark.parametrize("law", subset([PERBUP, "berlaku"], [PERBUP]))
@pytest.mark.parametrize("name", CASES)
def test_the_first_error_is_enough(office, name, law):
    case, paper = CASES[name]
    case = with_values(case, {"kasus": f"{name}-{law}", "regulasi": law})
    if law != PERBUP:
        case = with_values(case, NATIONAL_FACTS.get(name, {}))
    with pytest.raises(InputError) as first:
        issue(office, case, paper)
    values = {}
    for problem in first.value.problems:
        if problem.kode != "naskah-belum-lengkap":
            continue  # a finding must go away with the blanks
        example = re.fullmatch(r".+, mis\. `(.+)`", problem.expected or "")
        assert example, str(problem)
        values[problem.path] = example[1]
    made = confirm(lambda: issue(office, with_values(case, values), paper), values.update, *ABOUT_EXAMPLES)
    assert made.nomor
    assert made.kosong == ()


def test_the_rank_that_a_draft_lacks_can_be_set(office):
    case = LARGE | {"penyedia": BIDS}
    (draft,) = office.render(case, only=[AWARD])
    (place,) = (one for one in draft.kosong if one.endswith("peringkat"))
    assert place not in office.render(with_values(case, {place: 1}), only=[AWARD])[0].kosong
