"""No paper silently relies on a bond that was disowned, was cashed or has ended, or on a payment that is a draft."""

from datetime import UTC, date, datetime

import docx
import pytest

from pbj_rules import Desk, InputError, Office, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.office.issuing.doubts import UNPAID
from tests.app.offices import borrow_office
from tests.app.questions import FOLLOWS_ISSUED, issue_confirming, name_cause
from tests.app.workflow.money import WHO, Story, bond, contract, read_amounts
from tests.documents.reading_word import whole_text
from tests.support.answering import issue_stored, refuse
from tests.support.covering_samples import SAMPLES

DOUBT = "jaminan-perlu-dipastikan"
CONFIRMED = {"jawaban_penerbit": "benar"}
DISOWNED = {"jawaban_penerbit": "tidak benar"}
CASHED = {"sebab_pencairan": "penyedia lalai"}
ADVANCE = {"rencana": [{"uraian": "Bahan", "jumlah": 50_000_000}]}


@pytest.fixture
def story(tmp_path_factory):
    bonds = [bond("pelaksanaan", 5_000_000), bond("uang muka", 50_000_000)]
    case = contract("Pagar", 100_000_000, kind="konstruksi", uang_muka_persen=50, jaminan=bonds)
    with borrow_office(tmp_path_factory) as office:
        yield Story(Desk(lambda: office, lambda: datetime(2027, 4, 1, tzinfo=UTC)), case)


def issue(story, name):
    """Return a paper's file, and the doubts of this module that its signer had to answer first."""
    story.save()
    asked = set()
    try:
        paper = story.desk.issue(story.id, WHO, name)
    except InputError as error:
        asked = set(map(name_cause, error.problems))
        (paper,) = issue_confirming(story.desk, story.id, [name], DOUBT, UNPAID)
    doubts = []
    for warning in paper.peringatan:
        is_own_finding = warning.pemeriksaan == DOUBT and warning.tempat[0].startswith(f"isian.{paper.id}")
        if is_own_finding or warning.kode == UNPAID:
            doubts.append(warning.pemeriksaan or warning.kode)
    assert asked == set(doubts)
    return paper.content, doubts


def terminate(story, day="2026-08-28", cause="lalai", **values):
    assert issue(story, story.add("pemutusan-kontrak", "2026-08-10", sebab=cause))[1] == []
    return story.add("pemutusan-kontrak", day, prestasi=0, **values)


def hand_over(story):
    """Hand over works that had no advance after all."""
    story.fill({"isian.kontrak.uang_muka_persen": None})
    story.hand_over("2026-09-01", 1)


def begin_maintenance(story):
    story.fill({"isian.kontrak.jaminan[3]": bond("pemeliharaan", 5_000_000, "2026-09-01", "2027-03-31")})
    hand_over(story)


@pytest.mark.parametrize("state", [CONFIRMED, DISOWNED, CASHED])
def test_an_advance_needs_its_bond(story, state):
    story.record("surat-jaminan", "2026-07-07", jenis="uang muka", **state)
    story.fill({"alasan.jaminan-tidak-benar": "Sedang dimintakan penjelasan"})
    _, doubts = issue(story, story.add("ba-uang-muka", "2026-07-08", **ADVANCE))
    assert doubts == ([] if state is CONFIRMED else [DOUBT])


@pytest.mark.parametrize(
    ("state", "held", "doubts"), [(CONFIRMED, 0, []), (DISOWNED, 5_000_000, []), (CASHED, 0, [DOUBT])]
)
def test_retention_is_released_only_against_a_standing_bond(story, state, held, doubts):
    begin_maintenance(story)
    story.record("surat-jaminan", "2026-09-02", jenis="pemeliharaan", **state)
    content, found = issue(story, story.add("ba-pembayaran", "2026-09-04"))
    assert (read_amounts(content).retention, found) == (held, doubts)


def add_advance(story):
    return story.add("ba-uang-muka", "2026-07-08", **ADVANCE)


def add_addendum(story):
    return story.add("adendum-kontrak", "2026-08-03", sebab="administrasi", nilai_baru=90_000_000)


def add_payment(story):
    begin_maintenance(story)
    return story.add("ba-pembayaran", "2026-09-04")


def add_final_handover(story):
    story.issue(add_payment(story))
    return story.add("bast-akhir", "2027-03-02")


@pytest.mark.parametrize(
    ("add_paper", "kind"),
    [
        (add_advance, "uang muka"),
        (add_addendum, "pelaksanaan"),
        (terminate, "pelaksanaan"),
        (add_payment, "pemeliharaan"),
        (add_final_handover, "pemeliharaan"),
    ],
)
def test_a_bond_that_is_recorded_twice_is_not_counted_twice_silently(story, add_paper, kind):
    name = add_paper(story)
    story.save()
    bonds = story.desk.package(story.id).file["isian"]["kontrak"]["jaminan"]
    (twin,) = [row for row in bonds if row["jenis"] == kind]
    story.fill({f"isian.kontrak.jaminan[{len(bonds) + 1}]": twin})
    story.save()
    assert "salah-ketik" in map(name_cause, refuse(lambda: story.issue(name)))
    (paper,) = issue_stored(story.desk, story.id, WHO, [name])
    assert DOUBT in [warning.pemeriksaan for warning in paper.peringatan]


def test_a_payment_cites_only_the_bond_that_replaces_a_disowned_one(story):
    begin_maintenance(story)
    story.issue(story.add("surat-jaminan", "2026-09-02", jenis="pemeliharaan"))
    replacement = bond("pemeliharaan", 5_000_000, "2026-09-03", "2027-03-31") | {"nomor": "J-baru"}
    story.fill({"isian.surat-jaminan[1].jawaban_penerbit": "tidak benar", "isian.kontrak.jaminan[4]": replacement})
    payment = story.pay("2026-09-04")
    assert (payment.retention, "J-baru" in payment.text, "J-pemeliharaan" in payment.text) == (0, True, False)
    assert not story.desk.package(story.id).pending


@pytest.mark.parametrize(("answer", "pending"), [("benar", []), ("tidak benar", ["ba-pembayaran"])])
def test_an_answer_after_the_payment_reopens_it_only_if_the_bond_is_disowned(story, answer, pending):
    begin_maintenance(story)
    story.issue(story.add("surat-jaminan", "2026-09-02", jenis="pemeliharaan"))
    story.pay("2026-09-04")
    package = story.desk.fill(story.id, WHO, {"isian.surat-jaminan[1].jawaban_penerbit": answer})
    assert [correction.naskah for correction in package.pending] == pending
    story.add("bast-akhir", "2027-03-02")
    story.save()
    if pending:
        problems = refuse(lambda: story.issue("bast-akhir"))
        assert set(map(name_cause, problems)) & {DOUBT, FOLLOWS_ISSUED}
    else:
        assert issue(story, "bast-akhir")[1] == []


@pytest.mark.parametrize(
    ("state", "returned", "printed", "doubts"),
    [
        (CONFIRMED, None, "Rp5.000.000", []),
        (DISOWNED, None, "", [DOUBT]),
        (CASHED, None, "Rp5.000.000", [DOUBT]),
        (CASHED, 5_000_000, "Rp5.000.000", []),
        (CASHED, 0, "", []),
        (CASHED, 2_000_000, "Rp2.000.000", []),
        (CASHED | {"nilai_pencairan": 3_000_000}, 2_000_000, "Rp2.000.000", []),
        (CONFIRMED, 6_000_000, "Rp6.000.000", [DOUBT]),
    ],
)
def test_the_final_handover_asks_what_is_left_to_return(story, state, returned, printed, doubts):
    begin_maintenance(story)
    story.pay("2026-09-04")
    story.record("surat-jaminan", "2026-11-02", jenis="pemeliharaan", **state)
    handover = story.add("bast-akhir", "2027-03-02", nilai_dikembalikan=returned)
    content, found = issue(story, handover)
    amount = whole_text(content).partition("jaminan pemeliharaan kepada Penyedia sebesar ")[2].partition(",")[0]
    assert (amount, found) == (printed, doubts)
    assert "membayarkan retensi" not in whole_text(content)
    assert ("telah melaksanakan kewajibannya" in whole_text(content)) is (returned not in (0, 2_000_000))


@pytest.mark.parametrize(("is_paid", "released", "drafts"), [(True, "02", 0), (False, "02", 1), (True, "01", 1)])
def test_the_final_handover_waits_for_the_payments_before_its_day(story, is_paid, released, drafts):
    hand_over(story)
    payment = story.add("ba-pembayaran", "2026-09-04")
    if is_paid:
        story.issue(payment)
    story.add("ba-pembayaran", f"2027-03-{released}")
    story.fill({"alasan.retensi-dibayar-tanpa-jaminan": "Masa pemeliharaan sudah berakhir"})
    assert issue(story, story.add("bast-akhir", "2027-03-02"))[1] == [UNPAID] * drafts


@pytest.mark.parametrize(
    ("condition", "returned", "warns"), [("tempat", 0, True), ("tempat", None, False), ("dikembalikan_penuh", 0, False)]
)
def test_an_own_final_handover_may_not_silently_certify_maintenance(tmp_path, condition, returned, warns):
    write_office(tmp_path / "kantor")
    template = docx.Document()
    template.add_paragraph("{% if " + condition + " %}Pemeliharaan terpenuhi. {% endif %}{{ nilai_retensi | rupiah }}")
    template.save(tmp_path / "kantor/naskah/bast-akhir.docx")
    office = Office.open(tmp_path / "kantor")
    file = office.engine.read(SAMPLES["pengadaan-lengkap-jalan"]).to_dict()
    prepared = office.prepare(with_values(file, {"isian.bast-akhir.nilai_dikembalikan": returned}))
    assert any("`dikembalikan_penuh`" in finding.pesan for finding in prepared.findings) is warns


def test_a_final_handover_after_a_termination_is_doubted(story):
    hand_over(story)
    story.record("pemutusan-kontrak", "2026-11-02", sebab="lalai")
    story.record("pemutusan-kontrak", "2026-11-24", prestasi=100)
    assert DOUBT in issue(story, story.add("bast-akhir", "2027-03-02"))[1]


@pytest.mark.parametrize(
    ("values", "doubts"),
    [
        ({"day": "2026-11-30"}, []),
        ({"day": "2026-12-01"}, [DOUBT]),
        ({"day": "2026-12-01", "pencairan": 0}, []),
        ({"cause": "jaminan tidak berlaku"}, [DOUBT]),
    ],
)
def test_a_termination_doubts_a_bond_that_has_ended(story, values, doubts):
    assert issue(story, terminate(story, **values))[1] == doubts


@pytest.mark.parametrize(("day", "doubts"), [("2026-11-30", []), ("2026-12-01", [DOUBT])])
def test_a_termination_doubts_an_advance_whose_bond_has_ended(story, day, doubts):
    story.issue(story.add("ba-uang-muka", "2026-07-08", **ADVANCE))
    assert issue(story, terminate(story, day, pencairan=0))[1] == doubts


def test_a_disowned_bond_is_not_cashed_silently(story):
    story.record("surat-jaminan", "2026-07-07", jenis="Jaminan Pelaksanaan", **DISOWNED)
    assert issue(story, terminate(story))[1] == [DOUBT]
    claim = story.add("surat-jaminan", "2026-08-31", jenis="pelaksanaan", **CASHED)
    assert issue(story, claim)[1] == [DOUBT, DOUBT]  # it is disowned, and the termination cashes nothing


@pytest.mark.parametrize(("advance", "doubts"), [("none", [DOUBT]), ("draft", [UNPAID]), ("issued", [])])
def test_only_an_advance_that_was_paid_is_claimed(story, advance, doubts):
    if advance != "none":
        story.add("ba-uang-muka", "2026-07-08", **ADVANCE)
    if advance == "issued":
        story.issue("ba-uang-muka")
    assert issue(story, story.add("surat-jaminan", "2026-07-09", jenis="uang muka"))[1] == []
    claim = story.add("surat-jaminan", "2026-08-31", jenis="uang muka", nilai_pencairan=50_000_000, **CASHED)
    assert issue(story, claim)[1] == doubts


@pytest.mark.parametrize("issued", [0, 1, 2])
def test_a_termination_names_each_payment_that_is_only_a_draft(story, issued):
    story.fill({"isian.kontrak.cara_bayar": "bulanan"})
    story.progress("2026-08-03", 40)
    payments = [story.add("ba-uang-muka", "2026-07-08", **ADVANCE)]
    payments.append(story.add("ba-pembayaran", "2026-08-04", bruto=40_000_000))
    for name in payments[:issued]:
        story.issue(name)
    termination = terminate(story)
    story.add("ba-pembayaran", "2026-09-04")  # the final account comes later, and is not counted
    assert issue(story, termination)[1] == [UNPAID] * (2 - issued)


def test_a_draft_that_is_removed_after_the_notice_is_not_counted(story):
    story.add("ba-uang-muka", "2026-07-08", **ADVANCE)
    termination = terminate(story)
    story.save()
    story.desk.drafts.remove(story.id, WHO, "ba-uang-muka")
    content, doubts = issue(story, termination)
    assert ("Uang muka yang belum dikembalikan" in whole_text(content), doubts) == (False, [])


@pytest.mark.parametrize("number", ["1/SW", None])
def test_without_a_register_a_typed_number_shows_that_a_payment_exists(number):
    office = Office.open()
    file = office.engine.read(SAMPLES["swakelola-tipe-iv-lengkap"]).to_dict()
    prepared = office.prepare(with_values(file, {"isian.pembayaran-swakelola[1].nomor": number}))
    (draft,) = prepared.render(["pembayaran-swakelola.2"])
    assert (UNPAID in [warning.kode for warning in draft.peringatan]) is (number is None)


def test_an_order_keeps_its_first_bond_when_another_is_added():
    office = Office.open()
    file = office.engine.read(SAMPLES["katalog-lengkap-berjaminan"]).to_dict()
    first = bond("pelaksanaan", 90_000_000) | {"nomor": "J-pertama"}
    changes = {f"isian.surat-pesanan.jaminan_{name}": None for name in ("nomor", "penerbit", "nilai")}
    changes["isian.kontrak.jaminan"] = [first, bond("pelaksanaan", 3_000_000)]
    (order,) = office.prepare(with_values(file, changes)).render(["surat-pesanan"])
    assert "J-pertama" in whole_text(order.content)


def test_a_copy_of_an_order_leaves_its_termination_behind(story):
    file = Office.open().engine.read(SAMPLES["katalog-lengkap-berjaminan"]).to_dict()
    mishaps = {
        "isian.kontrak.tanggal": None,
        "isian.pemutusan-kontrak": [{"tanggal": "2026-12-01", "sebab": "lalai"}],
        "isian.surat-jaminan": [CASHED | {"tanggal": "2026-12-21"}],
    }
    order = story.desk.begin(with_values(file, mishaps), WHO)
    copied = story.desk.copy(order.id, WHO, "Lagi", date(2027, 4, 1)).stored.file["isian"]
    assert not {"pemutusan-kontrak", "surat-jaminan"} & copied.keys()
