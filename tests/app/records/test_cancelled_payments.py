"""Cancelling a package asks whether its payments were paid, and the paid ones stay in the recap."""

import pytest
from lxml import html

from pbj_rules import with_values
from tests.app.packages_in_work import WHO
from tests.app.records.purchases import buy
from tests.app.workflow.money import ORDINARY_KINDS
from tests.documents.fields.payments import prepare
from tests.support.answering import refuse

CANCEL = {"keadaan": "dibatalkan", "alasan": "Dana dialihkan"}
ADVANCE, INSTALMENT = "ba-uang-muka", "ba-pembayaran"
BOTH = [ADVANCE, INSTALMENT]


@pytest.fixture
def contract(desk):
    """A contract whose advance and first instalment are issued."""
    running = {"isian.pemutusan-kontrak": None, "isian.ba-pembayaran[1].kemajuan": 60}
    running["isian.kontrak.cara_bayar"] = "bulanan"
    case = prepare("07b", running).typed.to_dict()
    desk.begin(with_values(case, {"isian.belanja.jenis": ORDINARY_KINDS[case["paket"]["jenis"]]}), WHO)
    for paper in BOTH:
        desk.issue(1, WHO, paper)


def open_form(response):
    (form,) = html.fromstring(response.text).xpath("//main//form[contains(@action, '/keadaan')]")
    return form


def cancel_by_page(client, *answers):
    """Choose, for each payment, the option with these words; None leaves it unanswered."""
    form = open_form(client.get("/paket/1/keadaan"))
    chosen = []
    for select, words in zip(form.xpath(".//select"), answers, strict=True):
        chosen += select.xpath("option[.=$words]/@value", words=words) if words else [""]
    return client.post(form.action, data=CANCEL | {"dibayar": chosen})


def list_counted(desk):
    recap = desk.recap.read(2026)
    assert {one.sebab for one in recap.tidak_dihitung} <= {"dibatalkan"}
    assert len(recap.pembayaran) + len(recap.tidak_dihitung) == len(BOTH)
    return [one.naskah for one in recap.pembayaran]


@pytest.mark.usefixtures("contract")
def test_the_page_refuses_until_every_payment_is_answered(desk, program):
    assert program.post("/paket/1/keadaan", data=CANCEL).status_code == 422
    assert cancel_by_page(program, None, None).status_code == 422
    refused = cancel_by_page(program, "Sudah dibayarkan", None)
    assert (refused.status_code, desk.package(1).stored.closed) == (422, "")
    (alert,) = html.fromstring(refused.text).xpath("//main//*[@role='alert']")
    assert ("BAP/1112" in alert.text_content(), "1/UM" in alert.text_content()) == (True, False)
    form = open_form(refused)
    assert form.xpath(".//option[@selected]/text()") == ["Sudah dibayarkan"]
    assert form.fields["alasan"] == CANCEL["alasan"]


@pytest.mark.parametrize(
    ("answers", "counted"),
    [
        (("Sudah dibayarkan", "Sudah dibayarkan"), BOTH),
        (("Tidak dibayarkan", "Tidak dibayarkan"), []),
        (("Sudah dibayarkan", "Tidak dibayarkan"), [ADVANCE]),
    ],
    ids=["paid", "unpaid", "mixed"],
)
@pytest.mark.usefixtures("contract")
def test_the_recap_keeps_what_the_page_was_told_is_paid(desk, program, answers, counted):
    gross = {one.naskah: one.bruto for one in desk.recap.read(2026).pembayaran}
    assert cancel_by_page(program, *answers).url.path == "/paket/1"
    assert (desk.package(1).stored.closed, list_counted(desk)) == ("dibatalkan", counted)
    assert program.get("/api/rekap?tahun=2026").json()["jumlah"]["bruto"] == sum(gross[one] for one in counted)
    assert program.get("/rekap?tahun=2026&bulan=").text.count("Dibayar sebelum paketnya dibatalkan") == len(counted)
    assert f"BAP/1112 {answers[1].lower()}" in program.get("/paket/1/riwayat").text


@pytest.mark.usefixtures("contract")
def test_archiving_needs_no_answer(desk, program):
    program.post("/paket/1/keadaan", data=CANCEL | {"keadaan": "diarsipkan", "dibayar": ["", ""]})
    assert (desk.package(1).stored.closed, list_counted(desk)) == ("diarsipkan", BOTH)


def test_a_package_without_an_issued_payment_is_not_asked(desk, program):
    buy(desk, issue=False)
    cancel_by_page(program)
    assert desk.package(1).stored.closed == "dibatalkan"
    assert (
        not program.post(f"/api/kasus/{buy(desk, 'meja', issue=False)}/keadaan", json=CANCEL).json().get("peringatan")
    )


@pytest.mark.usefixtures("contract")
def test_a_program_that_does_not_say_is_refused(desk, program):
    (problem,) = refuse(lambda: desk.closing.cancel(1, WHO, "Dana dialihkan"))
    assert (problem.path, "1/UM" in problem.message, "BAP/1112" in problem.message) == ("dibayar", True, True)
    refused = program.post("/api/kasus/1/keadaan", json=CANCEL)
    assert (refused.status_code, refused.json()["kesalahan"][0]["tempat"]) == (422, "dibayar")
    assert (desk.package(1).stored.closed, list_counted(desk)) == ("", BOTH)


@pytest.mark.parametrize(
    ("paid", "counted"), [(True, BOTH), (False, []), ({ADVANCE: False, f"{INSTALMENT}.1": True}, [INSTALMENT])]
)
@pytest.mark.usefixtures("contract")
def test_a_program_answers_for_all_or_for_each(desk, program, paid, counted):
    answer = program.post("/api/kasus/1/keadaan", json=CANCEL | {"dibayar": paid}).raise_for_status()
    assert not answer.json().get("peringatan")
    assert list_counted(desk) == counted


@pytest.mark.usefixtures("contract")
def test_bad_answers_of_a_program_cancel_nothing(desk, program):
    whole = dict.fromkeys(BOTH, True)
    unknown = [whole | {name: True} for name in ("kuitansi", "kontrak", f"{INSTALMENT}.2", f"{INSTALMENT}.x", "")]
    for paid in (*unknown, {ADVANCE: True}, {}, whole | {ADVANCE: "mungkin"}, "mungkin", BOTH):
        refused = program.post("/api/kasus/1/keadaan", json=CANCEL | {"dibayar": paid})
        assert refused.status_code == 422, paid
        assert refused.json()["kesalahan"][0]["tempat"].startswith("dibayar"), paid
    assert desk.package(1).stored.closed == ""


@pytest.mark.usefixtures("contract")
def test_reopening_forgets_the_answers(desk):
    desk.closing.cancel(1, WHO, "Dana dialihkan", paid={ADVANCE: True, INSTALMENT: False})
    desk.closing.reopen(1, WHO, "Dana kembali")
    assert list_counted(desk) == BOTH
    assert {one.catatan for one in desk.recap.read(2026).pembayaran} == {""}
    desk.closing.cancel(1, WHO, "Dialihkan lagi", paid=False)
    assert list_counted(desk) == []


def test_a_corrected_receipt_is_asked_about_and_counted_once(desk, program):
    buy(desk)
    desk.corrections.begin(1, WHO, "kuitansi", "Salah tanggal")
    desk.fill(1, WHO, {"isian.kuitansi.tanggal": "2026-10-14"})
    corrected = desk.issue(1, WHO, "kuitansi")
    cancel_by_page(program, "Sudah dibayarkan")
    assert [one.nomor for one in desk.recap.read(2026).pembayaran] == [corrected.nomor]
