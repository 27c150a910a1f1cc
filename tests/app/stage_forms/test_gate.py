"""Every kind of doubt, on every route to a final paper."""

import json
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, date, datetime, timedelta
from functools import partial
from itertools import product
from threading import Barrier, BrokenBarrierError

import pytest
from lxml import html
from starlette.testclient import TestClient

from pbj_rules import Desk, InputError, Office, with_values
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.stage_forms.paper_day import preview_paper
from pbj_rules.app.stage_forms.preview import join_marks
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.office.issuing import doubts, plan_lines
from pbj_rules.office.issuing.doubts import Doubt
from pbj_rules.office.issuing.finders import listing
from pbj_rules.office.model import get_parts
from pbj_rules.store.number_doubts import record_restore
from tests.app.journeys import shared_journey
from tests.app.offices import borrow_office
from tests.app.packages_in_work import WHO
from tests.app.records.purchases import buy
from tests.app.stage_forms.stages import Screen as Stage
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.places import KIND
from tests.app.web.workflow.purchases import FIRST, PAPERS, Screen, plan, row
from tests.documents.fields.bidders.tender import INPUTS, load_award
from tests.documents.fields.payments import prepare
from tests.support.answering import UNCONFIRMED, plan_answers, refuse
from tests.support.trials import subset

# The command and the library read the real clock.
TODAY = date.today()
LATER = TODAY + timedelta(2)
ORDER = "isian.nota-pesanan"
INVOICE = {"diterima": "ya", "isian.kuitansi.bukti_pembelian": "F-19"}
REASON = "Sudah dibahas dengan PPK"
BACKDATED = "mendahului naskah terbit yang nilainya ikut berubah"
ROUTES = ["paper_page", "stage_page", "api", "api_set", "desk", "command", "library"]
# kind: the words that name it, and how the page asks
KINDS = {
    "date": ("sesudah hari ini", "tick"),
    "number": ("mungkin sudah pernah terbit", "tick"),
    "supplier": ("milik “Toko Contoh”", "reason"),
    "overdraft": ("melebihi sisa rencana", "reason"),
    "returned": ("dikembalikan Sari dalam tinjauan hukum", "reason"),
    "requested": ("masih menunggu tinjauan hukum", "reason"),
    "changed since approval": ("berubah sejak disetujui Sari", "reason"),
    "lost wording": ("tidak tercetak", "reason"),
    "paid before": ("sudah pernah dibayar", "reason"),
    "added": ("Keraguan percobaan", "reason"),
}
AFTER_REVIEW = ("returned", "requested", "changed since approval", "lost wording")  # a new purchase cannot have these
# Every route, and every kind on the page. The trials run all pairs.
COVERING = {*product(("date", "returned"), ROUTES), *product(KINDS, ["stage_page"])}
QUESTIONS = "//*[contains(@class, 'pertanyaan')]//*[@name]"


class Work:
    """An office, and the routes by which a paper can be issued: the order of a purchase, unless `paper` is set."""

    paper = PAPERS[0]

    def __init__(self, office):
        self.folder, self.office = get_parts(office).folder, office
        now = datetime(TODAY.year, TODAY.month, TODAY.day, 9, tzinfo=UTC)
        self.desk = Desk(lambda: self.office, lambda: now)
        self.client = TestClient(create_app(self.desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})

    def plan(self, budget):
        line = plan(self.desk, budget)
        self.desk.fill(line, WHO, {"paket.tahun_anggaran": TODAY.year})
        return line

    def fill(self, line, price="4 juta", **more):
        values = FIRST | {"tempelan": "", "diterima": "tidak"} | row("Kertas", "1 dus", price) | more
        values.setdefault("tanggal", TODAY.isoformat())  # typed, as the page would ask about a day off
        return Screen(self.client, f"/belanja?rencana={line}").fill(values)

    def draft(self, line):
        number = int(self.fill(line).send("konsep").answer.url.path.split("/")[2])
        assert not self.desk.package(number).left
        return number

    def has_issued(self, number):
        return self.paper in [one.letter.paper for one in self.desk.package(number).left]

    def open_paper_form(self, number):
        path = f"/paket/{number}/naskah/{self.paper}"
        (form,) = html.fromstring(self.client.get(path).text).xpath("//form[contains(@action, '/terbit')]")
        return form

    def post_unoffered_form(self, number):
        """Send the form that the paper's page withholds, with the digest that it would have."""
        preview = preview_paper(self.desk, Sheet(self.desk.package(number), self.paper))
        sent = {"usulan": join_marks(preview.marks)}
        return self.client.post(f"/paket/{number}/naskah/{self.paper}/terbit", data=sent).text

    def list_answers(self, number, answers):
        """Return an answer for each open question, if they are to be answered."""
        questions = self.desk.paper_sets.preview(number, [self.paper]).questions if answers else ()
        return {question.path: REASON for question in questions}

    def by_paper_page(self, number, answers):
        form = self.open_paper_form(number)
        sent = dict(form.form_values())
        if answers:
            sent |= {box.name: box.get("value") or REASON for box in form.xpath(f".{QUESTIONS}")}
        return html.fromstring(self.client.post(form.action, data=sent).text).text_content()

    def by_stage_page(self, number, answers):
        checked = Stage(self.client, self.client.get(f"/paket/{number}/tahap?hanya={self.paper}")).check()
        form = checked.page.get_element_by_id("tahap")
        sent = dict(form.form_values()) | {"terbitkan": ""}
        if answers:
            sent |= {box.name: box.get("value") or REASON for box in form.xpath(f".{QUESTIONS}")}
        return html.fromstring(self.client.post(form.action, data=sent).text).text_content()

    def post_to_api(self, number, answers, path, body=None):
        if answers:
            self.client.patch(f"/api/kasus/{number}", json=self.list_answers(number, answers))
        answer = self.client.post(f"/api/kasus/{number}/{path}", json=body).json()
        return json.dumps(answer.get("peringatan") or answer.get("kesalahan"), ensure_ascii=False)

    def by_api(self, number, answers):
        return self.post_to_api(number, answers, f"naskah/{self.paper}/terbit")

    def by_api_set(self, number, answers):
        return self.post_to_api(number, answers, "terbit", {"naskah": [self.paper]})

    def by_desk(self, number, answers):
        self.desk.fill(number, WHO, self.list_answers(number, answers))
        try:
            return self.desk.issue(number, WHO, self.paper).catatan
        except InputError as error:
            return str(error)

    def build_file(self, number, answers):
        return with_values(self.desk.package(number).stored.file, self.list_answers(number, answers))

    def by_command(self, number, answers, capsys):
        file = self.folder.parent / "kasus.json"
        file.write_text(json.dumps(self.build_file(number, answers)), encoding="utf-8")
        options = ["--kantor", str(self.folder), "--final", "--only", self.paper, "--out", str(file.parent / "keluar")]
        status = main(["run", str(file), *options])
        assert status == (0 if self.has_issued(number) else 2)
        return " ".join(capsys.readouterr().err.split())

    def by_library(self, number, answers):
        try:
            return self.office.render(self.build_file(number, answers), only=[self.paper], final=True)[0].catatan
        except InputError as error:
            return str(error)


@pytest.fixture
def work(tmp_path_factory):
    with borrow_office(tmp_path_factory) as office:
        yield Work(office)


@shared_journey
def draft_order(desk, *, has_bought):
    """Draft an order on a line of Rp5 million, and return its number. ``has_bought``: after one from the same shop."""
    work = Work(Office(desk.office()))
    line = work.plan(5_000_000)
    if has_bought:
        work.fill(line, "1 juta").issue()
    return work.draft(line)


@shared_journey
def draft_second_receipt(desk):
    """Pay an invoice, then issue all but the receipt of a purchase that cites it again. Return that one's number."""
    work = Work(Office(desk.office()))
    line = work.plan(5_000_000)
    work.fill(line, "1 juta", **INVOICE).issue()
    number = int(work.fill(line, "3 juta", diterima="ya").send("konsep").answer.url.path.split("/")[2])
    work.desk.paper_sets.issue(number, WHO, PAPERS[:2])
    work.desk.fill(number, WHO, {"isian.kuitansi.bukti_pembelian": "F-19"})
    return number


def raise_everywhere(kind, work, monkeypatch):
    """Bring about the doubts that do not depend on one package."""
    if kind == "number":
        with work.office.store.writing() as kept:
            # A restore puts no later year's series in doubt, and LATER may fall in the next year.
            record_restore(kept.connection, "sidik", datetime(LATER.year, LATER.month, LATER.day, tzinfo=UTC))
    if kind == "added":

        def find(subject):
            yield Doubt("tinjauan", "Keraguan percobaan", subject.new_names)

        monkeypatch.setattr(listing, "FINDERS", [*listing.FINDERS, find])


@pytest.mark.parametrize(("kind", "route"), subset(product(KINDS, ROUTES), COVERING))
def test_each_route_asks_about_each_doubt(kind, route, work, monkeypatch, capsys):
    words, control = KINDS[kind]
    if kind == "paid before":
        number, work.paper = draft_second_receipt(work.desk), "kuitansi"
    else:
        number = draft_order(work.desk, has_bought=kind == "supplier")
    changes = {
        "date": {f"{ORDER}.tanggal": LATER.isoformat()},
        "supplier": {"penyedia[1].nama": "Warung Lain"},
        "overdraft": {f"{ORDER}.rincian[1].harga_satuan": 7_000_000, "paket.pagu": 7_000_000},
        "changed since approval": {f"{ORDER}.rincian[1].uraian": "Tinta"},
        "lost wording": {f"{ORDER}.ubah_kata": [{"semula": "kata yang hilang"}]},
    }
    if kind in ("returned", "changed since approval"):
        seal = work.desk.review(number, [work.paper]).seal
        work.desk.sign(number, "Sari", seal, agreed=kind != "returned", note="Dibaca", only=[work.paper])
    if kind == "requested":
        work.desk.request_review(number, WHO, only=[work.paper])
    work.desk.fill(number, WHO, changes.get(kind, {}))
    raise_everywhere(kind, work, monkeypatch)
    extra = (capsys,) if route == "command" else ()
    taken = len(work.office.store.numbers())

    assert words in getattr(work, f"by_{route}")(number, False, *extra)
    assert (work.has_issued(number), len(work.office.store.numbers())) == (False, taken)

    getattr(work, f"by_{route}")(number, True, *extra)
    assert work.has_issued(number)
    answer = "Sudah diperiksa" if control == "tick" and route.endswith("page") else REASON
    assert f"Alasan: {answer}" in work.desk.history(number)[0].reason


@pytest.mark.parametrize("kind", subset([kind for kind in KINDS if kind not in AFTER_REVIEW], slice(None, None, 3)))
def test_the_purchase_screen_asks_a_reason_for_each_doubt(kind, work, monkeypatch):
    line = work.plan(5_000_000)
    if kind == "supplier":
        work.fill(line, "1 juta").issue()
        work.fill(line, "0,5 juta", **{"penyedia[1].nama": "Warung Lain", "penyedia[1].npwp": "00.555.666.7-735.000"})
    if kind == "paid before":
        work.fill(line, "1 juta", **INVOICE).issue()
    raise_everywhere(kind, work, monkeypatch)
    typed = {
        "date": {"tanggal": LATER.isoformat()},
        "supplier": {"penyedia[1].nama": "Warung Lain"},
        "paid before": INVOICE,
    }.get(kind, {})
    screen = work.fill(line, "7 juta" if kind == "overdraft" else "3 juta", **typed)
    count = len(work.desk.packages())
    assert KINDS[kind][0] in screen.text
    assert (screen.send("terbit").answer.status_code, len(work.desk.packages())) == (422, count)
    number = screen.issue(dict.fromkeys(screen.tree.xpath("//*[@id='temuan']//input/@name"), REASON))
    assert any(REASON in change.reason for change in work.desk.history(number))


@pytest.mark.parametrize("route", ["page", "api", "desk", "library"])
def test_every_caller_must_state_each_bidders_result(route, same_path):
    (same_path / "profil.yaml").write_bytes((INPUTS / "profil.yaml").read_bytes())
    work = Work(Office.open(same_path))
    work.paper = "ba-evaluasi"
    case = load_award()
    for bidder in case["penyedia"]:
        bidder["penawaran"].pop("memenuhi", None)
    number = work.desk.begin(case, WHO).id
    said = work.post_unoffered_form(number) if route == "page" else getattr(work, f"by_{route}")(number, False)
    assert "belum ada yang menyatakan hasilnya" in said
    assert not work.has_issued(number)


@pytest.mark.parametrize("route", ROUTES)
def test_every_caller_must_choose_the_kind_of_spending(route, work, capsys):
    number, work.paper = buy(work.desk, changes={KIND: None}, issue=False), "kuitansi"
    if route == "paper_page":  # it offers no form to issue with
        said = work.post_unoffered_form(number)
    elif route == "stage_page":
        said = (
            Stage(work.client, work.client.get(f"/paket/{number}/tahap?hanya={work.paper}")).send(typed={KIND: ""}).text
        )
    else:
        said = getattr(work, f"by_{route}")(number, False, *([capsys] if route == "command" else []))
    assert "apa yang dibeli" in said
    assert (work.has_issued(number), work.office.store.numbers()) == (False, ())


@shared_journey
def issue_handover(desk):
    case = prepare("09", {"isian.adendum-kontrak": None, KIND: "barang biasa"}).typed.to_dict()
    number = desk.begin(case, WHO).id
    desk.issue(number, WHO, "bast")
    return number


def amend_after_handover(work, changes):
    """Issue a handover of 27 November 2026, then draft an addendum of 20 October. Return the package's number."""
    number = issue_handover(work.desk)
    addendum = {"tanggal": "2026-10-20", "sebab": "kondisi lapangan", "justifikasi": "Ruang bertambah"}
    work.desk.fill(number, WHO, {"isian.adendum-kontrak": addendum | changes})
    work.paper = "adendum-kontrak"
    return number


@pytest.mark.parametrize("route", ROUTES)
def test_a_backdated_addendum_needs_a_reason(route, work, capsys):
    number = amend_after_handover(work, {"nilai_baru": 115_000_000})
    issue, extra = getattr(work, f"by_{route}"), (capsys,) if route == "command" else ()
    said = issue(number, False, *extra)
    assert BACKDATED in said
    assert "1/BAST" in said
    assert not work.office.store.numbers()
    issue(number, True, *extra)
    assert work.has_issued(number)
    assert REASON in work.desk.history(number)[0].reason


@pytest.mark.parametrize(
    "changes",
    [
        {"nilai_baru": 115_000_000, "tanggal": "2026-11-30"},
        {"perubahan": [{"hal": "Warna", "semula": "Biru", "menjadi": "Hijau"}]},
    ],
    ids=["dated after the handover", "changes nothing that it printed"],
)
def test_another_addendum_is_not_called_backdated(changes, work):
    number = amend_after_handover(work, changes)
    shown = work.desk.paper_sets.preview(number, [work.paper])
    assert doubts.BACKDATED not in [one.kind for one in shown.doubts]


def test_a_doubt_that_only_numbering_shows_can_still_be_confirmed(work, monkeypatch):
    number = draft_order(work.desk, has_bought=False)
    raise_everywhere("number", work, monkeypatch)
    monkeypatch.setattr("pbj_rules.app.packages.repeats.NumberForecast.question_number", lambda *_: "")
    form = work.open_paper_form(number)
    refused = work.client.post(form.action, data=dict(form.form_values()))
    (question,) = html.fromstring(refused.text).xpath(QUESTIONS)
    assert "mungkin sudah pernah terbit" in refused.text
    assert "mungkin sudah pernah terbit" in work.by_stage_page(number, False)
    work.client.post(form.action, data=dict(form.form_values()) | {question.name: REASON})
    assert work.has_issued(number)


def test_the_answer_about_a_date_does_not_answer_for_a_number(work, monkeypatch):
    number = draft_order(work.desk, has_bought=False)
    work.desk.fill(number, WHO, {f"{ORDER}.tanggal": LATER.isoformat()})
    raise_everywhere("number", work, monkeypatch)
    about_number, about_date = refuse(lambda: work.desk.issue(number, WHO, PAPERS[0]))
    assert (about_date.kode, "sesudah hari ini" in about_date.message) == (UNCONFIRMED, True)
    work.desk.fill(number, WHO, {about_date.path: REASON})
    assert refuse(lambda: work.desk.issue(number, WHO, PAPERS[0])) == (about_number,)


def test_the_command_does_not_overdraw_a_line_by_a_correction(work, capsys):
    number = work.fill(work.plan(5_000_000), diterima="ya").issue()
    work.desk.corrections.begin(number, WHO, PAPERS[0], "Salah harga", PAPERS[1:])
    work.desk.fill(number, WHO, {f"{ORDER}.rincian[1].harga_satuan": 7_000_000, "paket.pagu": 7_000_000})
    file = work.folder.parent / "kasus.yaml"
    file.write_bytes(work.client.get(f"/paket/{number}/berkas").content)
    status = main(["run", str(file), "--kantor", str(work.folder), "--final", "--out", str(file.parent / "keluar")])
    said = " ".join(capsys.readouterr().err.split())
    assert (status, len(work.desk.list_issued(number))) == (2, 3)
    assert "melebihi sisa rencana" in said
    assert "alasan.rencana-melebihi-k" in said


def test_reopening_a_cancelled_purchase_checks_its_line(work):
    line = work.plan(10_000_000)
    first = work.fill(line, "6 juta").issue()
    work.desk.closing.cancel(first, WHO, "Toko tutup", paid=True)
    work.fill(line, "6 juta").issue()
    form = {"keadaan": "dibuka", "alasan": "Toko buka lagi"}
    overdraft = "Rp6.000.000,00 melebihi sisa rencana, Rp4.000.000,00"
    assert overdraft in work.client.get(f"/paket/{first}/keadaan").text
    work.client.post(f"/paket/{first}/keadaan", data=form)
    assert overdraft in work.desk.history(first)[0].reason
    work.desk.closing.cancel(first, WHO, "Tutup lagi", paid=True)
    answer = work.client.post(f"/api/kasus/{first}/keadaan", json=form)
    assert (answer.status_code, "melebihi sisa rencana" in answer.json()["peringatan"][0]) == (200, True)


@pytest.mark.parametrize("address", ["postgresql"], indirect=True)
class TestRaces:
    """Two acts that each fit a line of Rp10 million, but not together."""

    @pytest.fixture
    def work(self, tmp_path, address):
        write_office(tmp_path / "kantor")
        return Work(Office.open(tmp_path / "kantor", register=address))

    @staticmethod
    def race(monkeypatch, *acts):
        """Without the line's lock, both acts would read the line before either commits."""
        both, load = Barrier(len(acts)), plan_lines.load_purchases

        def load_and_wait(*arguments):
            found = load(*arguments)
            with suppress(BrokenBarrierError):  # under the lock the other cannot get here
                both.wait(1)
            return found

        monkeypatch.setattr(plan_lines, "load_purchases", load_and_wait)
        with ThreadPoolExecutor() as pool:
            return sorted(pool.map(lambda act: act().status_code, acts))

    def test_two_corrections(self, work, monkeypatch):
        line = work.plan(10_000_000)
        bills = [{"diterima": "ya", "isian.kuitansi.bukti_pembelian": bill} for bill in ("N-1", "N-2")]
        numbers = [work.fill(line, **bill).issue() for bill in bills]
        for number in numbers:
            work.desk.corrections.begin(number, WHO, PAPERS[0], "Salah harga", PAPERS[1:])
            work.desk.fill(number, WHO, {f"{ORDER}.rincian[1].harga_satuan": 5_500_000, "paket.pagu": 5_500_000})
        acts = [lambda n=n: work.client.post(f"/api/kasus/{n}/terbit", json={"naskah": PAPERS}) for n in numbers]
        for number in numbers:  # the corrections change money
            work.desk.fill(number, WHO, plan_answers(refuse(partial(work.desk.paper_sets.issue, number, WHO, PAPERS))))
        assert self.race(monkeypatch, *acts) == [200, 422]

    @pytest.mark.parametrize(("spelling", "act"), [("{}", "terbit"), ("{}", "konsep"), ("0{}", "konsep")])
    def test_two_new_purchases(self, work, monkeypatch, spelling, act):
        line = spelling.format(work.plan(10_000_000))
        forms = [work.fill(line, "6 juta").fields | {"aksi": act} for _ in range(2)]
        acts = [lambda form=form: work.client.post("/belanja", data=form) for form in forms]
        assert self.race(monkeypatch, *acts) == [200, 422]
        assert len(work.desk.packages()) == 2

    def test_two_reopenings(self, work, monkeypatch):
        line, numbers = work.plan(10_000_000), []
        for _ in range(2):
            numbers.append(work.fill(line, "6 juta").issue())
            work.desk.closing.cancel(numbers[-1], WHO, "Toko tutup", paid=True)
        form = {"keadaan": "dibuka", "alasan": "Toko buka lagi"}
        acts = [lambda n=n: work.client.post(f"/paket/{n}/keadaan", data=form) for n in numbers]
        assert self.race(monkeypatch, *acts) == [200, 200]
        told = ["melebihi sisa rencana" in work.desk.history(number)[0].reason for number in numbers]
        assert sorted(told) == [False, True]
