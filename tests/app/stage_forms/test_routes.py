"""One case with slips meets the same gate on the page, over HTTP, at the `Desk`, in the command and in `Office`."""

import json
import re
from random import Random

import pytest
from lxml import html
from starlette.testclient import TestClient

from pbj_rules import Desk, InputError, with_values
from pbj_rules.cli.main import main
from pbj_rules.engine.case.reasons import TIED_KEY
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.office.issuing.wrong_cases import AWARDED, GUIDE, load_case, open_office
from tests.support.answering import ANSWER, UNCONFIRMED
from tests.support.trials import subset

CHAIR, MEMBER, _ = GUIDE["WORKING_GROUP"]
# Each has a place, and two values that are doubtful there.
ASKING = [
    ("isian.ba-penetapan-pemenang.tanggal", "2062-04-09", "2063-04-09"),
    ("parameter.masa_audit_hari", 365, 90),
    ("penyedia[1].penawaran.harga", 9_500_000_000, 9_400_000_000),
    ("paket.pagu", 1_200_000_000_000, 1_300_000_000_000),
]
STOPPING = [
    ("penyedia[1].nama", "None"),
    ("penyedia[2].penawaran", {"tanggal": "2026-03-12", "harga": 96_500_000_000}),  # neither a result nor a rank
    ("pejabat.pokja", [CHAIR, MEMBER, MEMBER]),
    ("penyedia[2].wakil.nama", "Lina Contoh"),
]


class Route:
    """A way to the award of one case. `issue` returns the paths of the questions, and those of the other problems."""

    def __init__(self, folder, case, capsys):
        self.folder, self.office, self.case, self.capsys = folder, open_office(folder), case, capsys
        self.desk = Desk.open(folder)
        self.client = TestClient(create_app(self.desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
        self.begin()

    def begin(self):
        self.number = self.desk.begin(self.case, "Sari").id

    def change(self, values):
        self.desk.fill(self.number, "Sari", values)

    def answer(self, paths):
        self.change(dict.fromkeys(paths, ANSWER))

    def count_numbers(self):
        return len(self.office.numbers())


def sort_problems(problems):
    questions = {path for kode, path in problems if kode == UNCONFIRMED}
    return questions, {path for _, path in problems} - questions


def catch(call):
    try:
        call()
    except InputError as error:
        return sort_problems([(problem.kode, problem.path) for problem in error.problems])
    return set(), set()


class AtDesk(Route):
    def issue(self):
        return catch(lambda: self.desk.paper_sets.issue(self.number, "Sari", AWARDED))


class OverHttp(Route):
    def change(self, values):
        assert self.client.patch(f"/api/kasus/{self.number}", json=values).status_code == 200

    def issue(self):
        answer = self.client.post(f"/api/kasus/{self.number}/terbit", json={"naskah": AWARDED})
        return sort_problems([(problem["kode"], problem["tempat"]) for problem in answer.json().get("kesalahan", ())])


class InLibrary(Route):
    def begin(self):
        pass

    def change(self, values):
        self.case = with_values(self.case, values)

    def issue(self):
        return catch(lambda: self.office.render(self.case, only=AWARDED, final=True))


class ByCommand(InLibrary):
    def issue(self):
        file = self.folder.parent / "kasus.json"
        file.write_text(json.dumps(self.case), encoding="utf-8")
        options = ["--kantor", str(self.folder), "--out", str(self.folder.parent / "keluar"), "--json"]
        status = main(["run", str(file), "--final", "--only", ",".join(AWARDED), *options])
        printed = self.capsys.readouterr().out
        problems = json.loads(printed)["kesalahan"] if status else ()
        return sort_problems([(problem["kode"], problem["tempat"]) for problem in problems])


class OnPage(Route):
    """A page names the places of stops in its own words, so it only tells whether there are any."""

    answers = ()

    def answer(self, paths):
        self.answers = [path.replace("alasan.", "alasan:") for path in paths]

    def change(self, values):
        self.answers = ()
        super().change(values)

    def press(self, page, value, typed):
        form = page.get_element_by_id("tahap")
        sent = {"naskah": AWARDED} | {name: text for name, text in form.form_values() if name != "naskah"}
        return html.fromstring(self.client.post(form.action, data=sent | typed | {"terbitkan": value}).text)

    def issue(self):
        page = html.fromstring(self.client.get(f"/paket/{self.number}/tahap?hanya={','.join(AWARDED)}").text)
        checked = self.press(page, "periksa", {})
        if not checked.xpath("//*[@id='periksa']"):
            return set(), {"stopped"}
        refused = self.press(checked, "", dict.fromkeys(self.answers, ANSWER))
        keys = re.findall(TIED_KEY, " ".join(refused.xpath("//*[contains(@class, 'pertanyaan')]//@name")))
        return {f"alasan.{key}" for key in keys}, set()


@pytest.mark.parametrize("seed", subset(range(24), slice(3)))
def test_every_route_refuses_alike_and_issues_after_the_same_answers(seed, tmp_path, capsys):
    random = Random(seed)
    doubts = random.sample(ASKING, random.randint(1, 2))
    stops = dict(random.sample(STOPPING, random.randint(1, 2)))
    doubted = load_case("AWARD", {place: first for place, first, _ in doubts})
    mended = {"penyedia": doubted["penyedia"], "pejabat": doubted["pejabat"]}
    kinds = (InLibrary, ByCommand, AtDesk, OverHttp, OnPage)
    routes = [kind(tmp_path / kind.__name__ / "kantor", with_values(doubted, stops), capsys) for kind in kinds]

    def refuse_all():
        refusals = [route.issue() for route in routes]
        assert [route.count_numbers() for route in routes] == [0] * len(routes)
        return refusals

    *by_programs, on_page = refuse_all()
    questions, stopped = by_programs[0]
    assert (by_programs, on_page) == ([(questions, stopped)] * 4, (set(), {"stopped"}))
    assert stopped

    for route in routes:
        route.change(mended)
    refusals = refuse_all()
    questions, _ = refusals[0]
    assert (refusals, len(questions)) == ([(questions, set())] * 5, len(doubts))

    place, _, second = doubts[0]
    for route in routes:
        Route.answer(route, questions)
        route.change({place: second})
    refusals = refuse_all()
    renewed, _ = refusals[0]
    assert refusals == [(renewed, set())] * 5
    assert renewed
    assert renewed.isdisjoint(questions)

    for route in routes:
        route.answer(renewed)
    assert [route.issue() for route in routes] == [(set(), set())] * 5
    assert [route.count_numbers() for route in routes] == [len(AWARDED)] * 5
