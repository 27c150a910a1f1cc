"""What waits for the legal team, in `Desk`, over HTTP and on the page."""

import pytest
from attrs import evolve
from lxml import html

from pbj_rules import InputError
from pbj_rules.app.packages.refusals import NotAllowedError
from tests.app.records.paper_review.steps import answer_review, list_warnings, log_in, propose, read, reword, sign
from tests.app.web.pages import words_of
from tests.support.reviewer import load_short_case

pytestmark = pytest.mark.usefixtures("hps")

TEAM = "bagian-hukum"
MENDED = {"isian.hps.tanggal": "2020-07-08"}


def list_queue(desk):
    rows = desk.search(pelaku=TEAM).kasus
    return [task.judul.partition(":")[0] for row in rows for task in row.pekerjaan if task.jenis == "tinjauan"]


def test_a_paper_goes_through_every_state_of_the_queue(desk):
    assert list_queue(desk) == []
    desk.request_review(1, "Staf", only=["hps"], note="Mohon hari ini")
    assert list_queue(desk) == ["Tinjauan diminta"]
    assert [request.pesan for request in desk.review(1, ["hps"]).asked] == ["Mohon hari ini"]
    sign(desk, "hps", agreed=False)
    assert list_queue(desk) == ["Dikembalikan"]
    desk.fill(1, "Staf", MENDED)
    assert list_queue(desk) == ["Diperbaiki sejak dikembalikan"]
    sign(desk, "hps")
    assert list_queue(desk) == []
    reword(desk)
    assert list_queue(desk) == ["Berubah sejak disetujui"]
    answer_review(desk, "hps")
    desk.issue(1, "Staf", "hps")
    assert list_queue(desk) == []


def test_a_returned_paper_stays_with_staff_while_a_remark_is_open(desk):
    point = desk.remarks.add(1, "Sari", "Lampirkan survei", paper="hps")
    sign(desk, "hps", agreed=False)
    reword(desk)
    assert list_queue(desk) == ["Dikembalikan"]
    desk.remarks.resolve(1, "Staf", point.id, "Sudah")
    assert list_queue(desk) == ["Diperbaiki sejak dikembalikan"]


def test_a_request_for_the_package_waits_for_each_paper(desk):
    desk.request_review(1, "Staf")
    desk.request_review(1, "Staf")
    (request,) = desk.review(1).asked
    sign(desk, "hps")
    assert set(desk.review(1).asked[0].naskah) == set(request.naskah) - {"hps"}
    desk.sign(1, "Sari", desk.review(1).seal, agreed=True)
    assert list_queue(desk) == []


def test_a_request_names_papers_of_the_package(desk):
    with pytest.raises(InputError):
        desk.request_review(1, "Staf", only=["kontrak"])


def test_the_api_asks_and_lists(client):
    assert client.post("/api/kasus/1/tinjauan/minta", json={"naskah": ["hps"], "pesan": "Segera"}).is_success
    (row,) = client.get(f"/api/kasus?pelaku={TEAM}").json()["kasus"]
    assert [task["ditinjau"] for task in row["pekerjaan"] if task["jenis"] == "tinjauan"] == [["hps"]]
    assert client.get("/api/kasus/1/tinjauan").json()["diminta"][0]["pesan"] == "Segera"


def test_the_legal_team_finds_a_request_under_its_turn(desk, client):
    note = "<script>z</script> {{ 6 * 7 }}"
    desk.accounts.separate_duties("administrator")
    log_in(client, desk, "ppk")
    (form,) = html.fromstring(client.get("/paket/1/naskah/hps/tinjau").text).xpath("//*[@class='minta-tinjauan']/form")
    assert "Tinjauan diminta" in words_of(client.post(form.action, data={"pesan": note}).text, "pekerjaan")
    log_in(client, desk, "hukum")
    (tab,) = html.fromstring(client.get("/").text).xpath("//a[starts-with(normalize-space(), 'Giliran saya')]/@href")
    (link,) = html.fromstring(client.get(tab).text).xpath("//a[starts-with(., 'Tinjauan diminta')]/@href")
    page = client.get(link).text
    assert note in words_of(page, "persetujuan-hukum")
    assert "<script>z" not in page + client.get("/paket/1/riwayat").text


def test_the_queue_shows_only_what_one_may_see(desk):
    desk.accounts.separate_duties("administrator")
    desk.as_account("ppk").request_review(1, "ppk", only=["hps"])
    assert list_queue(desk.as_account("hukum")) == ["Tinjauan diminta"]
    assert list_queue(desk.as_account("ppk-lain")) == []
    with pytest.raises(NotAllowedError):
        desk.as_account("auditor").request_review(1, "auditor")


@pytest.mark.parametrize("query", ["", "?hanya=hps"])
def test_a_stale_verdict_keeps_its_note(desk, client, query):
    seal = desk.review(1, ["hps"] if query else None).seal
    desk.fill(1, "Staf", MENDED)
    answer = client.post(f"/paket/1/tinjauan{query}", data={"putusan": "setuju", "segel": seal, "catatan": "A </b> B"})
    assert answer.status_code == 412
    assert html.fromstring(answer.text).get_element_by_id("catatan").text == "A </b> B"
    assert desk.review(1, ["hps"]).state == "belum-ditinjau"


def test_a_settled_remark_can_be_reopened(desk, client):
    desk.remarks.add(1, "Sari", "Lampirkan survei", paper="hps")
    for reopen in (
        lambda: desk.remarks.reopen(1, "Sari", 1),
        lambda: client.post("/api/kasus/1/catatan/1", json={"keadaan": "terbuka"}),
        lambda: client.post("/paket/1/catatan/1", data={"keadaan": "terbuka"}),
    ):
        desk.remarks.decline(1, "Staf", 1, "Tidak perlu")
        assert "Buka lagi" in words_of(client.get("/paket/1/tinjauan").text, "butir-1")
        reopen()
        assert desk.review(1).open_count == 1


@pytest.mark.parametrize(
    ("words", "new", "as_value"),
    [("Sumber <Data>", "Harga", False), ("di Paringin<>", " Kota", False), ("di Paringin<>", " Kota", True)],
)
def test_reopening_leaves_an_accepted_change_printed(desk, words, new, as_value):
    point = propose(desk, "hps", words, new)
    desk.remarks.accept(1, "Sari", point.id, as_value=as_value and bool(point.remark.usulan))
    printed = read(desk, "hps")
    assert desk.remarks.reopen(1, "Sari", 1).is_open
    assert desk.review(1).arrivals == {1: True}
    desk.remarks.accept(1, "Sari", 1)
    assert read(desk, "hps") == printed


def sign_as_an_early_release(desk, agreed):
    """Up to 0.5.0 a verdict named no papers."""
    review = desk.sign(1, "Sari", desk.review(1).seal, agreed=agreed, note="Sudah dibaca")
    number = desk.begin(load_short_case() | {"kasus": "lama"}, "Staf").id
    with desk.office().store.writing([number]) as kept:
        verdict = evolve(review.signed[0], basis=desk.review(number).basis, papers={})
        kept.signoffs.add(number, verdict)
    return number


@pytest.mark.parametrize(
    ("agreed", "values", "said"), [(False, {}, ["dikembalikan"]), (True, MENDED, ["berubah"]), (True, {}, [])]
)
def test_a_verdict_of_an_early_release_counts_when_issuing(desk, agreed, values, said):
    number = sign_as_an_early_release(desk, agreed)
    if values:
        desk.fill(number, "Staf", values)
    if said:
        assert said[0] in answer_review(desk, "hps", number=number)
    warnings = list_warnings(desk.issue(number, "Staf", "hps"), "tinjauan")
    assert [word for word in ("dikembalikan", "berubah") for warning in warnings if word in warning] == said
