"""A stage's form is sent after a colleague has changed the package."""

import pytest
from lxml.html import tostring

from pbj_rules.inputs.places import value_at
from tests.app.packages_in_work import PURCHASE, WHO, load_unnumbered
from tests.app.web.accounts import connect
from tests.app.web.forms import load_bidders, open_form, read_alert, save
from tests.support.answering import issue_stored
from tests.support.staff import load_tender

OTHER = "Rina Rekan"
HOURS = "isian.bapp.waktu"
FAILURE = {
    "penyedia[2].penawaran.memenuhi": "tidak",
    "penyedia[2].penawaran.tahap_gugur": "teknis",
    "penyedia[2].penawaran.gugur": "Brosur tidak ada",
}
REVIEW = "isian.ba-reviu-dpp.butir_reviu"


def read(desk, place):
    return value_at(desk.package(1).stored.file, place)


def list_failed(desk):
    return [one.get("nama") for one in read(desk, "penyedia") if value_at(one, "penawaran.gugur")]


@pytest.fixture
def minutes(desk, program):
    desk.begin(load_bidders(4), WHO)
    return open_form(program, "bapp")


@pytest.fixture
def evaluation(desk, program):
    desk.begin(load_bidders(4), WHO)
    return open_form(program, "ba-evaluasi")


def test_different_fields_merge(desk, minutes):
    desk.fill(1, OTHER, {"paket.nama": "Gedung Baru"})
    assert "Tersimpan" in save(minutes, {HOURS: "pagi"}).text
    assert (read(desk, HOURS), read(desk, "paket.nama")) == ("pagi", "Gedung Baru")


def test_a_conflict_names_the_field_the_person_and_both_values(desk, minutes):
    desk.fill(1, OTHER, {HOURS: "siang"})
    desk.fill(1, "Orang Ketiga", {"paket.lokasi": "Halong"})
    refused = save(minutes, {HOURS: "pagi", "paket.nama": "Gedung Baru"})
    assert (refused.status, desk.package(1).revision) == (409, 3)
    for words in ("waktu", OTHER, "“siang”", "“pagi”"):
        assert words in read_alert(refused)
    save(refused, {})
    assert (read(desk, HOURS), read(desk, "paket.nama")) == ("pagi", "Gedung Baru")


def test_one_value_in_two_spellings_is_no_conflict(desk, minutes):
    desk.fill(1, OTHER, {"isian.bapp.tanggal": "2020-06-10"})
    assert save(minutes, {"isian.bapp.tanggal": "10/6/2020"}).status == 200


@pytest.mark.parametrize("order", [(2, 3, 4), (5, 1, 2, 3, 4), (4, 3, 2, 1)], ids=["removed", "inserted", "reversed"])
def test_typing_follows_its_bidder(desk, evaluation, order):
    bidders = load_bidders(5)["penyedia"]
    desk.fill(1, OTHER, {"penyedia": [bidders[number - 1] for number in order]})
    assert save(evaluation, FAILURE).status == 200
    assert list_failed(desk) == ["PT Contoh 2"]


def test_typing_stays_with_a_respelled_bidder(desk, evaluation):
    desk.fill(1, OTHER, {"penyedia[2].nama": "PT Contoh Dua"})
    save(evaluation, FAILURE)
    assert list_failed(desk) == ["PT Contoh Dua"]


@pytest.mark.parametrize("successor", [None, {"nama": "PT Lain"}])
def test_typing_for_a_bidder_who_is_gone_fails_nobody(desk, evaluation, successor):
    desk.fill(1, OTHER, {"penyedia[2]": successor})
    refused = save(evaluation, FAILURE)
    assert refused.status == 409
    for words in (OTHER, "PT Contoh 2", "Brosur tidak ada"):
        assert words in read_alert(refused)
    save(refused, {})
    assert list_failed(desk) == []


def test_typing_in_an_empty_row_never_joins_a_colleagues_new_bidder(desk, program):
    desk.begin(load_bidders(0), WHO)
    screen = open_form(program, "ba-evaluasi")
    desk.fill(1, OTHER, {"penyedia[1]": {"nama": "PT Rekan", "npwp": "00.101.201.3-735.000"}})
    save(save(screen, {"penyedia[1].nama": "PT Saya"}), {})
    firms = {one.get("nama"): one.get("npwp") for one in read(desk, "penyedia")}
    assert firms == {"PT Rekan": "00.101.201.3-735.000", "PT Saya": None}


@pytest.fixture
def review(desk, program):
    """A form whose table has only proposed rows."""
    desk.begin(load_tender() | {"isian": {}}, WHO)
    return open_form(program, "ba-reviu-dpp")


def test_two_people_answer_different_proposed_rows(desk, review):
    save(review, {f"{REVIEW}[1].sesuai": "ya"})
    assert save(review, {f"{REVIEW}[3].sesuai": "tidak"}).status == 200
    assert [one.get("sesuai") for one in read(desk, REVIEW)] == [True, None, False]


def test_typing_follows_a_proposed_row(desk, review):
    assert review.send("hapus", value=f"{REVIEW}[1]").status == 200
    assert save(review, {f"{REVIEW}[2].sesuai": "tidak"}).status == 200
    assert [one.get("sesuai") for one in read(desk, REVIEW)] == [False, None]


def test_typing_stays_in_its_paper_when_a_second_copy_is_added(desk, program):
    desk.begin(load_bidders(3), WHO)
    desk.fill(1, WHO, {"isian.daftar-hadir": {"acara": "Rapat satu"}})
    screen = open_form(program, "daftar-hadir")
    desk.fill(1, OTHER, {"isian.daftar-hadir": [{"acara": "Rapat satu"}, {}]})
    saved = save(screen, {"isian.daftar-hadir.acara": "Rapat pertama"})
    assert saved.status == 200, read_alert(saved)
    assert [one.get("acara") for one in read(desk, "isian.daftar-hadir")] == ["Rapat pertama", None]


@pytest.mark.parametrize("removed", [1, 2])
def test_typing_follows_its_copy_when_the_other_is_removed(desk, program, removed):
    desk.begin(load_bidders(3), WHO)
    desk.fill(1, WHO, {"isian.daftar-hadir": [{"acara": "Rapat 1"}, {"acara": "Rapat 2"}]})
    kept = 3 - removed
    screen = open_form(program, f"daftar-hadir.{kept}")
    desk.drafts.remove(1, OTHER, f"daftar-hadir.{removed}")
    saved = save(screen, {f"isian.daftar-hadir[{kept}].waktu": "pagi"})
    assert saved.status == 200, read_alert(saved)
    assert read(desk, "isian.daftar-hadir[1]") == {"acara": f"Rapat {kept}", "waktu": "pagi"}


@pytest.mark.parametrize(
    ("button", "value", "typed"),
    [
        ("simpan", "", {HOURS: "pagi"}),
        ("simpan", "", {"tempel:isian.bapp.pokok_penjelasan": "jadwal\nlokasi"}),
        ("tambah", "isian.bapp.pokok_penjelasan", {}),
        ("tambah", "isian.bapp.pokok_penjelasan[3]", {}),
        ("hapus", "isian.bapp.pokok_penjelasan[1]", {}),
        ("tambah_naskah", "daftar-hadir", {}),
    ],
)
def test_a_double_click_acts_once_and_is_no_conflict(desk, minutes, button, value, typed):
    assert minutes.send(button, typed, value).status == 200
    once = desk.package(1).stored.file
    again = minutes.send(button, typed, value)
    assert desk.package(1).stored.file == once
    assert again.status == 200, read_alert(again)


def test_a_colleagues_edit_is_shown_before_issuing(desk, program):
    desk.begin(load_unnumbered(PURCHASE), WHO)
    screen = open_form(program)
    desk.fill(1, OTHER, {"paket.lokasi": "Gudang"})
    held = screen.send(typed={"paket.nama": "Nama Baru"})
    assert (held.status, read(desk, "paket.nama"), len(desk.package(1).left)) == (409, "Nama Baru", 0)
    assert held.has("periksa")
    assert f"berubah oleh {OTHER}" in held.text
    assert held.send().has("terbit")


@pytest.mark.parametrize("button", ["simpan", "terbitkan"])
def test_typing_for_a_paper_that_a_colleague_issued_is_kept_and_not_stored(desk, minutes, button):
    issue_stored(desk, 1, OTHER, ["pengumuman-tender", "bapp"])
    refused = minutes.send(button, {HOURS: "pagi"})
    assert f"{OTHER} sudah menerbitkan" in read_alert(refused)
    assert (refused.read(HOURS), desk.package(1).pending) == ("pagi", ())


@pytest.mark.parametrize("button", ["simpan", "pulihkan"])
def test_a_merge_tells_no_secret(staffed, button):
    staffed.begin(load_bidders(3), WHO)
    staffed.accounts.separate_duties("administrator")
    screen, price = open_form(connect(staffed, "staf"), "bapp"), "penyedia[1].penawaran.harga"
    staffed.as_account("pokja").fill(1, OTHER, {price: 7_123_456_000, "penyedia[2].penawaran.gugur": "Brosur palsu"})
    answers = set()
    for guess in ("7123456000", "7000000000"):
        answer = screen.send(button, {price: guess, "dulu": f"{price}="})
        for secret in ("7.123.456", "7.500.000", "Brosur palsu"):
            assert secret not in tostring(answer.page, encoding="unicode")
        answers.add((answer.status, answer.text.replace(guess, "")))
    assert len(answers) == 1
    assert save(screen, {}).status == 200
    assert read(staffed.as_account("pokja"), price) == 7_123_456_000
