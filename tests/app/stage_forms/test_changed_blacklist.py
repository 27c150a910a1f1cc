"""A blacklist that changes after the evaluation changes no result until the evaluation is corrected."""

from datetime import UTC, date, datetime

import pytest
from attrs import evolve

from pbj_rules import InputError, Office
from pbj_rules.engine.sanctions.screening import screen_bidders
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.issuing.drafts import draft_view
from pbj_rules.values.formatting import rupiah
from tests.app.questions import FOLLOWS_ISSUED, NEW_WINNER, issue_asked, issue_confirming
from tests.app.stage_forms.awards import (
    RESULTS,
    UNPROVEN,
    WHO,
    WINNER_UNSTATED,
    correct_award,
    import_list,
    issue_award,
    issue_corrections,
    load_stated_tender,
)
from tests.app.stage_forms.stages import Screen
from tests.documents.fields.bidders.tender import NAMES, load_award, load_tender
from tests.documents.reading_word import whole_text
from tests.engine.sanctions.firms import ENTRY
from tests.support.trials import subset

RUNNER_UP, WINNER, LISTED = NAMES[:3]
REPORT = "laporan-hasil-pemilihan"
REASON = "Sedang dikenai sanksi daftar hitam (Keputusan Nomor 800/12/2025)"
REPLACED = f"mengganti pemenang dari {WINNER} menjadi {LISTED}"


@pytest.fixture
def desk(award_desk):
    """The tender's office, on a day after its last paper."""
    return evolve(award_desk, now=lambda: datetime(2026, 10, 12, tzinfo=UTC))


def issue_until_award(desk, changes):
    names = [one.id for one in desk.begin(load_award(RESULTS | changes), WHO).papers]
    desk.paper_sets.issue(1, WHO, names[: names.index("pengumuman-pemenang") + 1])


def issue_report(desk):
    desk.answer(1, WHO, "ada_sanggah", False)
    issue_confirming(desk, 1, [REPORT], FOLLOWS_ISSUED, who=WHO)
    return whole_text(desk.download(1, REPORT))


def read_winner(report):
    section = report.partition("D. Pemenang")[2]
    return min((name for name in NAMES if name in section), key=section.index)


def test_a_newer_office_list_keeps_the_winner(desk, client):
    import_list(client, LISTED, "03.333.333.3-733.000")
    issue_until_award(desk, {"daftar_hitam": None})
    import_list(client, "CV Lain Sekali", "09.999.999.9-733.000", lost=1)
    assert not desk.package(1).typed.daftar_hitam
    assert not desk.package(1).pending
    report = issue_report(desk)
    assert read_winner(report) == WINNER
    assert REASON in report
    (row,) = desk.reports.list_rows(date(2026, 1, 1), date(2026, 12, 31))
    assert row["penyedia"] == WINNER


@pytest.mark.lama
@pytest.mark.parametrize(
    "change",
    [
        {"daftar_hitam": []},
        {"daftar_hitam": None},
        {"daftar_hitam[1].selesai": "2025-12-01"},
        {"daftar_hitam[1].status": "dibatalkan"},
        {"daftar_hitam[1].npwp": "03.3**.***.*-***.000"},
        {"penyedia[3].npwp": "03.333.333.4-733.000"},
    ],
)
def test_an_edit_keeps_every_result(desk, change):
    issue_award(desk)
    desk.fill(1, WHO, change)
    report = issue_report(desk)
    assert read_winner(report) == WINNER
    assert REASON in report
    assert report.count("sanksi daftar hitam") == 1


@pytest.mark.parametrize("first", ["ba-evaluasi", "ba-penetapan-pemenang"])
def test_a_case_file_keeps_the_winner(desk, first):
    office = Office(desk.office())
    office.prepare(load_award(RESULTS)).render([first], final=True)
    (notice,) = office.prepare(load_award(RESULTS | {"daftar_hitam": []})).render(["pengumuman-pemenang"], final=True)
    assert REASON in whole_text(notice.content)


@pytest.mark.lama
def test_a_runner_up_who_is_listed_later_is_reported_and_stops_no_contract(desk):
    case = load_stated_tender()
    names = [one.id for one in desk.begin(case, WHO).papers]
    desk.paper_sets.issue(1, WHO, names[: names.index("sppbj") + 1])
    package = desk.fill(1, WHO, {"daftar_hitam[2]": ENTRY | {"nama": NAMES[4], "npwp": case["penyedia"][4]["npwp"]}})
    assert "peserta-dalam-daftar-hitam-tidak-gugur" in [one.id for one in package.bound.findings]
    assert NAMES[0] in whole_text(desk.issue(1, WHO, "kontrak").content)


def test_papers_without_a_record_keep_the_winner(desk):
    issue_award(desk)
    package = desk.fill(1, WHO, {"daftar_hitam": [], "fakta.ada_sanggah": False})
    older = [evolve(one, values=evolve(one.values, screened=())) for one in package.left]
    (report,) = draft_view(Binding(package.prepared, older).bound, [REPORT])
    assert read_winner(whole_text(report.content)) == WINNER


@pytest.mark.lama
def test_a_correction_keeps_a_failure_until_somebody_passes_the_firm(desk):
    issue_award(desk)
    notes = correct_award(desk, {"daftar_hitam": [], "isian.ba-evaluasi.tempat": "Aula"})
    assert f"{LISTED} tetap gugur" in notes["ba-evaluasi"]
    assert "mengganti pemenang" not in str(notes)
    assert REASON in whole_text(desk.download(1, "ba-evaluasi"))
    package = desk.fill(1, WHO, {"penyedia[3].penawaran.memenuhi": True})
    assert "ba-evaluasi" in [one.naskah for one in package.pending]
    assert REPLACED in correct_award(desk, {})["ba-penetapan-pemenang"]
    assert read_winner(issue_report(desk)) == LISTED


@pytest.mark.lama
def test_a_changed_answer_counts_once_the_evaluation_is_corrected(desk):
    doubtful = {"daftar_hitam[1].npwp": "N/A"}
    (match,) = screen_bidders(Office(desk.office()).prepare(load_award(doubtful)).typed)
    answer = f"jawaban_daftar_hitam.{match.code}"
    issue_until_award(desk, doubtful | {answer: True})
    desk.fill(1, WHO, {answer: False})
    assert read_winner(issue_report(desk)) == WINNER
    assert REPLACED in correct_award(desk, {"penyedia[3].penawaran.memenuhi": True})["ba-evaluasi"]
    assert read_winner(whole_text(desk.download(1, REPORT))) == LISTED


@pytest.mark.lama
def test_a_winner_who_takes_the_rivals_place_on_the_list_stops_new_papers(desk):
    issue_award(desk)
    desk.fill(1, WHO, {"daftar_hitam": [ENTRY | {"nama": WINNER, "npwp": "02.222.222.2-733.000"}]} | WINNER_UNSTATED)
    with pytest.raises(InputError, match=f"{WINNER} gugur .* masih meluluskannya"):
        issue_report(desk)
    assert f"menjadi {RUNNER_UP}" in correct_award(desk, {})["ba-penetapan-pemenang"]


@pytest.mark.lama
def test_the_page_can_pass_a_firm_that_left_the_list(desk, client):
    issue_until_award(desk, {})
    desk.fill(1, WHO, {"daftar_hitam": []})
    desk.corrections.begin(1, WHO, "ba-evaluasi", "Sanksi dibatalkan")
    screen = Screen(client, client.get("/paket/1/tahap?hanya=ba-evaluasi"))
    assert f"{LISTED} tetap gugur" in screen.check().text
    assert screen.read("penyedia[3].penawaran.gugur") == REASON
    screen = screen.send("simpan", {"penyedia[3].penawaran.memenuhi": "ya"}).send()
    assert REPLACED in screen.text


@pytest.mark.lama
def test_a_runner_up_who_is_listed_later_is_named_as_no_reserve(desk):
    names = [one.id for one in desk.begin(load_award(RESULTS), WHO).papers]
    desk.paper_sets.issue(1, WHO, names[: names.index("ba-evaluasi") + 1])
    desk.fill(1, WHO, {"daftar_hitam[2]": ENTRY | {"nama": RUNNER_UP, "npwp": "01.111.111.1-733.000"}})
    desk.fill(1, WHO, {"penyedia[1].penawaran.memenuhi": None})
    for paper in ("bahp", "ba-penetapan-pemenang", "pengumuman-pemenang"):
        with pytest.raises(InputError, match=f"{RUNNER_UP} masih dalam daftar hitam"):
            desk.issue(1, WHO, paper)
    correct_award(desk, {})
    desk.issue(1, WHO, "ba-penetapan-pemenang")
    assert RUNNER_UP not in whole_text(desk.download(1, "ba-penetapan-pemenang"))


@pytest.mark.lama
def test_a_respelled_firm_stays_failed(desk):
    issue_award(desk)
    respelled = {"penyedia[3].nama": "PT. Batu Hitam Perkasa", "penyedia[3].npwp": "0033333333733000"}
    correct_award(desk, respelled | {"daftar_hitam": []})
    assert read_winner(issue_report(desk)) == WINNER


LATE_ENTRY = {"daftar_hitam[2]": ENTRY | {"nama": WINNER, "npwp": "02.222.222.2-733.000"}} | WINNER_UNSTATED
NEW_WINNERS = [
    ({"daftar_hitam": [], "penyedia[3].penawaran.memenuhi": True}, 2_100_000_000),
    ({"daftar_hitam[1].selesai": "2025-12-01", "penyedia[3].penawaran.memenuhi": True}, 2_100_000_000),
    (LATE_ENTRY, 2_275_500_000),
    ({"penyedia[2].pembuktian": UNPROVEN} | WINNER_UNSTATED, 2_275_500_000),
    ({"penyedia[2].penawaran.memenuhi": False, "penyedia[2].penawaran.tahap_gugur": "teknis"}, 2_275_500_000),
    ({"penyedia[1].penawaran.harga_terkoreksi": 2_140_000_000}, 2_140_000_000),
    ({"penyedia[2].penawaran.harga_terkoreksi": 2_130_000_000}, 2_130_000_000),
]
ACCEPTED = {
    "fakta.ada_sanggah": False,
    "fakta.hasil_disetujui": True,
    "fakta.anggaran_tersedia": True,
    "isian.kontrak.masa_hari": 120,
    **{f"penyedia[{number}].pkp": True for number in (1, 2, 3)},
    "isian.keputusan-reviu-hasil": load_tender()["isian"]["keputusan-reviu-hasil"],
    "isian.sppbj.tanggal": load_tender()["isian"]["sppbj"]["tanggal"],
}


@pytest.mark.parametrize("at_once", subset([False, True], slice(1)))
@pytest.mark.parametrize(("change", "price"), subset(NEW_WINNERS, slice(1)))
@pytest.mark.sample(2)
def test_corrections_give_the_new_winners_price_and_bond(desk, change, price, at_once):
    names = [one.id for one in desk.begin(load_award(RESULTS | ACCEPTED), WHO).papers]
    desk.paper_sets.issue(1, WHO, names[: names.index("sppbj") + 1])
    desk.fill(1, WHO, change)
    desk.corrections.begin(1, WHO, "ba-evaluasi", "Evaluasi keliru")
    pending = [one.naskah for one in desk.package(1).pending]
    for papers in [pending] if at_once else [[one] for one in pending]:
        issue_corrections(desk, *papers)
    assert not desk.package(1).pending
    for paper in ("ba-penetapan-pemenang", "pengumuman-pemenang"):
        assert desk.package(1).bound.papers.bind(paper).context["harga_penetapan"] == price
    appointment = whole_text(desk.download(1, "sppbj"))
    assert rupiah(price) in appointment
    assert rupiah(price // 20) in appointment


@pytest.mark.lama
def test_a_re_evaluation_asks_for_the_results_again(desk):
    dispute = {"hasil_disetujui": False, "sepakat": False, "keputusan_pa": "evaluasi-ulang", "ada_sanggah": False}
    desk.begin(load_award(RESULTS | {f"fakta.{name}": answer for name, answer in dispute.items()}), WHO)
    desk.fill(1, WHO, {"isian.kontrak.rekening": {"bank": "Bank Ulin", "nomor": "0016"}})
    desk.rounds.start(1, WHO, "evaluasi-ulang")
    assert "Bank Ulin" not in str(desk.package(1).stored.file)
    assert [one["penawaran"].get("memenuhi") for one in desk.package(1).typed.penyedia] == [None] * 5


@pytest.mark.lama
def test_every_paper_of_the_old_winner_is_pending_after_the_evaluations_correction(desk):
    issue_until_award(desk, {})
    package = desk.fill(1, WHO, LATE_ENTRY)
    assert "pengumuman-pemenang" not in [one.naskah for one in package.pending]
    desk.corrections.begin(1, WHO, "ba-evaluasi", "Pemenang gugur", others=[])
    issue_corrections(desk, "ba-evaluasi")
    assert "pengumuman-pemenang" in [one.naskah for one in desk.package(1).pending]


@pytest.mark.lama
@pytest.mark.parametrize(("change", "is_asked"), [(LATE_ENTRY, True), ({"isian.ba-evaluasi.tempat": "Aula"}, False)])
def test_a_typed_account_is_questioned_once_after_the_winner_changed(desk, change, is_asked):
    case = load_stated_tender({"penyedia[2].wakil": {"nama": "Budi", "jabatan": "Direktur"}})
    if is_asked:
        del case["penyedia"][1]["penawaran"]["gugur"], case["penyedia"][1]["penawaran"]["tahap_gugur"]
        case["penyedia"][1]["penawaran"]["memenuhi"] = True
    names = [one.id for one in desk.begin(case, WHO).papers]
    later = names.index("pengumuman-pemenang") + 1
    desk.paper_sets.issue(1, WHO, names[:later])
    correct_award(desk, change)
    reason = "Pekerjaannya memerlukan instalasi pencampur aspal"
    desk.fill(1, WHO, {"alasan.paket-usaha-kecil-untuk-non-kecil": reason, "isian.ba-pembayaran.tanggal": "2026-10-08"})
    first = [*names[later : names.index("kontrak") + 1], "ba-uang-muka"]
    papers = issue_asked(desk, 1, first, NEW_WINNER) if is_asked else desk.paper_sets.issue(1, WHO, first)
    papers += desk.paper_sets.issue(1, WHO, [name for name in names[later:] if name not in first])
    questioned = [paper.id for paper in papers if "Pastikan rekening" in (paper.catatan or "")]
    assert questioned == ["kontrak", "ba-uang-muka"] * is_asked  # both print it, and are issued together
