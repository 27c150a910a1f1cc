"""One slip gives one finding, at the place to correct, and one question or stop. Lawful values give none."""

import pytest

from pbj_rules import InputError, with_values
from pbj_rules.engine.result import EMPTY_TEXT, ODD_AMOUNT, ODD_DATE, ODD_ID, REPEATED_ROW
from tests.documents.checks.packages import package
from tests.documents.guards.cases import (
    AUDIT,
    AWARD,
    BLACKLIST,
    CHAIR,
    MEMBER,
    QUORUM,
    draft_paper,
    issue_doubted,
    issue_paper,
    list_findings,
    list_stops,
    list_warned,
)
from tests.documents.guards.slips import SAMPLES
from tests.office.hosting.cases import EXAMPLE
from tests.support.answering import refuse

TENDER = SAMPLES["pemenang-oleh-pokja"]
DIRECT = package("spk-lengkap-barang")
PURCHASE = package("pembelian-lengkap-kuitansi")
CONTRACT = package("kontrak-sampai-pembayaran")
FAILURE, NAMING, CLEARANCE = "ba-tender-gagal", "ba-penetapan-pemenang", "hasil-daftar-hitam"
LOW_BID = "harga-tidak-wajar-belum-diklarifikasi"
PRICE, BID_DAY = "penyedia[1].penawaran.harga", "penyedia[1].penawaran.tanggal"
CHECKED_ON = f"isian.{CLEARANCE}.tanggal"

LATER_APPLICANT = with_values(BLACKLIST, {"tanggal": "2026-03-09"})
SEPTEMBER_APPLICANT = with_values(BLACKLIST, {"tanggal": "2026-09-01", CHECKED_ON: "2026-09-02"})
OTHER_FIRM = {"nama": "PT Lain", "npwp": "77.181.292.3-735.000", "mulai": "2020-01-06", "selesai": "2021-01-05"}
SCREENED = with_values(AWARD, {"daftar_hitam": [OTHER_FIRM]})
WINNER_AGAIN = with_values(AWARD["penyedia"][1], {"nama": "PT. Contoh Meratus", "npwp": "00.000.000.0-000.000"})
BONDED = with_values(CONTRACT, {"isian.surat-jaminan[1].mulai": "2020-06-02"})
BOND_LETTER = CONTRACT["isian"]["surat-jaminan"][0]
PROGRESS = "ba-pemeriksaan-termin"
INSPECTED = with_values(CONTRACT, {f"isian.{PROGRESS}[1].nomor": None, f"isian.{PROGRESS}[2].nomor": None})
INSPECTION = INSPECTED["isian"][PROGRESS][0]

# A case, the place of its slip, the value there, the finding, and a paper that warns of it.
SLIPS = {
    "zero": (QUORUM, "paket.hps", 0, ODD_AMOUNT, FAILURE),
    "zero price of a loser": (AWARD, "penyedia[2].penawaran.harga", 0, ODD_AMOUNT, "bahp"),
    "zero price of the winner": (AWARD, PRICE, 0, ODD_AMOUNT, NAMING),
    "digit more": (QUORUM, "paket.pagu", 9_000_000_000, ODD_AMOUNT, FAILURE),
    "digit less": (AWARD, "penyedia[3].penawaran.harga", 9_800_000_000, ODD_AMOUNT, "bahp"),
    "digit less in the winner's price": (AWARD, PRICE, 9_500_000_000, ODD_AMOUNT, NAMING),
    "too small": (QUORUM, "paket.hps", 880, ODD_AMOUNT, FAILURE),
    "unit price": (DIRECT, "isian.survei-harga.harga[2].harga", 13_100_000, ODD_AMOUNT, "survei-harga"),
    "far act": (AWARD, f"isian.{NAMING}.tanggal", "2026-10-16", ODD_DATE, NAMING),
    "swapped": (AWARD, BID_DAY, "2026-12-03", ODD_DATE, NAMING),
    "swapped, which clears a listed firm": (SEPTEMBER_APPLICANT, CHECKED_ON, "2026-02-09", ODD_DATE, CLEARANCE),
    "year in a table": (TENDER, "isian.jadwal-pemilihan.tahapan[2].mulai", "2019-06-09", ODD_DATE, "bapp"),
    "reversed period": (BONDED, "isian.surat-jaminan[1].selesai", "2020-06-01", ODD_DATE, "surat-jaminan.1"),
    "bid after its evaluation": (AWARD, BID_DAY, "2026-04-07", ODD_DATE, NAMING),
    "closing paper before the case": (QUORUM, f"isian.{FAILURE}.tanggal", "2026-02-26", ODD_DATE, FAILURE),
    "date that changes a decision": (LATER_APPLICANT, CHECKED_ON, "2026-03-03", ODD_DATE, CLEARANCE),
    "short NIP": (QUORUM, "pejabat.kepala_ukpbj.nip", "19750412199803100", ODD_ID, FAILURE),
    "NPWP without its zero and another digit": (AWARD, "penyedia[1].npwp", "3456789141300", ODD_ID, NAMING),
    "NPWP of bare digits that lacks one": (AWARD, "penyedia[1].npwp", "81234567890123", ODD_ID, NAMING),
    "short NPWP in the blacklist": (SCREENED, "daftar_hitam[1].npwp", "00.111.222.3-735.00", ODD_ID, "bahp"),
    "repeated person": (QUORUM, "pejabat.pokja[3]", MEMBER, REPEATED_ROW, FAILURE),
    "repeated firm": (AWARD, "penyedia[2]", WINNER_AGAIN, REPEATED_ROW, "bahp"),
    "repeated row": (TENDER, "isian.bapp.pokok_penjelasan[2]", {"uraian": "Lingkup  pekerjaan"}, REPEATED_ROW, "bapp"),
    "repeated copy": (CONTRACT, "isian.surat-jaminan[2]", BOND_LETTER, REPEATED_ROW, "surat-jaminan.2"),
    "repeated copy without a number": (INSPECTED, f"isian.{PROGRESS}[2]", INSPECTION, REPEATED_ROW, f"{PROGRESS}.2"),
    "empty text": (AWARD, "penyedia[1].nama", "None", EMPTY_TEXT, NAMING),
}
# These cannot be right, so no answer helps.
CERTAIN = ("zero", "zero price of a loser", "zero price of the winner", "repeated person", "empty text")
LAWFUL = {
    "no fine": (CONTRACT, {"isian.ba-pembayaran[1].denda": 0}),
    "rows that answer by position": (DIRECT, {"isian.ba-reviu-dpp.butir_reviu": [{"sesuai": True}] * 3}),
    "two members without a NIP": (QUORUM, {"pejabat.pokja[2].nip": "-", "pejabat.pokja[3].nip": "-"}),
    "namesakes with their own NIPs": (QUORUM, {"pejabat.pokja[3].nama": MEMBER["nama"]}),
    "standing decree of last year": (QUORUM, {"isian.sk-pokja.tanggal": "2025-02-24"}),
    "cited letter three months old": (AUDIT, {"isian.surat-tugas-audit.tanggal": "2025-12-01"}),
    "package opened months before its first act": (QUORUM, {"tanggal": "2025-10-20"}),
    "budget of many purchases": (PURCHASE, {"paket.pagu": 600_000_000}),
    "short NPWP of a firm that the case never meets": (SCREENED, {"daftar_hitam[1].npwp": "77.181.292.3-735.00"}),
    "NPWP of bare digits": (AWARD, {"penyedia[1].npwp": "001112223735000"}),
    "name that only begins like an empty value": (AWARD, {"penyedia[1].nama": "Nonesa Karya"}),
}


@pytest.mark.parametrize("name", SLIPS)
def test_a_slip_gives_one_warning_at_its_place(name):
    case, place, value, check, paper = SLIPS[name]
    slipped = with_values(case, {place: value})
    known = list_findings(case)

    added = [finding for finding in list_findings(slipped) if finding not in known]

    assert added == [(check, "periksa", place)]
    if name in CERTAIN:
        assert list_warned(draft_paper(slipped, paper)).count((check, "salah")) == 1
        assert list_stops(slipped, paper) == [place]
        reasoned = with_values(slipped, {f"alasan.{check}": "Memang demikian"})
        assert place in [problem.path for problem in refuse(lambda: issue_paper(reasoned, paper))]
    else:
        assert list_warned(issue_doubted(slipped, paper)).count((check, "periksa")) == 1


@pytest.mark.parametrize("name", LAWFUL)
def test_a_lawful_value_gives_none(name):
    case, values = LAWFUL[name]
    assert list_findings(with_values(case, values)) == list_findings(case)


@pytest.mark.parametrize("case", [QUORUM, AWARD, BLACKLIST, AUDIT], ids=lambda case: case["kasus"])
def test_the_cases_of_the_guide_have_no_finding(case):
    assert list_findings(case) == []


def test_a_budget_and_an_estimate_of_zero_are_two_slips():
    case = with_values(QUORUM, {"paket.pagu": 0, "paket.hps": 0})
    assert list_findings(case) == [(ODD_AMOUNT, "periksa", "paket.pagu"), (ODD_AMOUNT, "periksa", "paket.hps")]
    assert sorted(list_warned(draft_paper(case, FAILURE))) == [(ODD_AMOUNT, "periksa"), (ODD_AMOUNT, "salah")]
    estimate, budget = refuse(lambda: issue_paper(case, FAILURE))
    assert (estimate.kode, estimate.path) == ("pemeriksaan-salah", "paket.hps")
    assert budget.kode == "belum-dipastikan"


def test_a_low_bid_is_doubted_once_beside_an_unrelated_clarification():
    clarification = [{"hal": "jadwal", "penjelasan": "sesuai"}]
    case = with_values(AWARD, {PRICE: 70_000_000_000, "isian.ba-klarifikasi-negosiasi.klarifikasi": clarification})
    assert list_findings(case) == [(LOW_BID, "periksa", PRICE)]


def test_a_clarified_price_of_zero_is_still_doubted():
    clarification = [{"hal": "kewajaran harga", "penjelasan": "wajar"}]
    case = with_values(AWARD, {PRICE: 0, "isian.ba-klarifikasi-negosiasi.klarifikasi": clarification})
    assert list_findings(case) == [(ODD_AMOUNT, "periksa", PRICE)]


def test_a_swapped_date_is_told_with_the_day_that_was_meant():
    (finding,) = EXAMPLE.evaluate(with_values(AWARD, {BID_DAY: "2026-12-03"})).pemeriksaan
    assert "Apakah maksudnya 12 Maret 2026?" in finding.pesan


def test_a_short_npwp_is_told_with_the_number_that_is_printed():
    (finding,) = EXAMPLE.evaluate(with_values(AWARD, {"penyedia[1].npwp": "3456789141300"})).pemeriksaan
    assert "dibaca 00.345.678.9-141.300" in finding.pesan


def test_members_without_a_nip_are_told_apart_by_name():
    member = {**MEMBER, "nip": "-"}
    case = with_values(QUORUM, {"pejabat.pokja": [CHAIR, member, member]})
    assert list_findings(case) == [(REPEATED_ROW, "periksa", "pejabat.pokja[3]")]


def test_a_working_group_of_two_rows_is_still_refused():
    case = with_values(QUORUM, {"pejabat.pokja": [CHAIR, MEMBER]})
    assert list_findings(case) == [("pokja-tidak-gasal", "salah", "pejabat.pokja")]
    with pytest.raises(InputError, match="pokja-tidak-gasal"):
        issue_paper(case, FAILURE)


def test_a_reason_is_kept_with_the_doubt():
    reason = "Pagu ini juga membiayai tahun depan"
    case = with_values(QUORUM, {"paket.pagu": 9_000_000_000, "alasan": {ODD_AMOUNT: reason}})
    (finding,) = EXAMPLE.evaluate(case).pemeriksaan
    assert (finding.id, finding.alasan) == (ODD_AMOUNT, reason)
