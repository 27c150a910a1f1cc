"""The ways to a case's papers. Each takes an office folder that does not hold the case, and returns an observation."""

import json
from contextlib import redirect_stdout
from functools import partial
from io import StringIO
from operator import attrgetter

from starlette.testclient import TestClient

from pbj_rules import Desk, InputError, Office, back_up, create_app, restore, with_values
from pbj_rules.cli.main import main
from tests.app.questions import confirm, issue_confirming
from tests.journeys.customised_office.observations import name_papers, observe, observe_files

CLERK = "Staf"
RESTORED = "nomor"  # the question of a restored office about its next numbers
KEY = "kunci-rekaan-" * 4


class HostNumbers:
    """The register of a program that keeps its own records."""

    def __init__(self):
        self.given = {}

    def __call__(self, letter, is_new):
        key = letter.case, letter.paper, letter.production, letter.corrects
        if is_new:
            self.given.setdefault(key, len(self.given) + 1)
        return self.given.get(key)


def render_drafts(folder, case):
    prepared = Office.open(folder).prepare(case)
    return observe(prepared.result, prepared.render())


def issue_by_library(folder, case):
    prepared = Office.open(folder).prepare(case)
    return observe(prepared.result, prepared.render(final=True))


def issue_by_host(folder, case):
    prepared = Office.open(folder).prepare(case, issued=[], numbers=HostNumbers())
    return observe(prepared.result, prepared.render(final=True))


def issue_by_desk(folder, case):
    desk = Desk.open(folder)
    package = desk.begin(case, CLERK)
    papers = desk.paper_sets.issue(package.id, CLERK, [paper.id for paper in package.papers])
    return observe(desk.package(package.id).result, _sort(papers))


def issue_by_http(folder, case):
    client = TestClient(create_app(folder, KEY, hosts=["testserver"]), headers={"Authorization": f"Bearer {KEY}"})
    package = client.post("/api/kasus", json=case).raise_for_status().json()
    route = f"/api/kasus/{package['id']}"
    names = [paper["id"] for paper in package["naskah"]]
    issued = client.post(f"{route}/terbit", json={"naskah": names})
    assert issued.is_success, issued.text
    ids = [name.partition(".")[0] for name in names]
    contents = [client.get(f"{route}/naskah/{name}.docx").content for name in names]
    return observe_files(issued.json()["hasil"], ids, contents)


def issue_by_command(folder, case):
    case_file = folder.with_name("kasus.json")
    case_file.write_text(json.dumps(case), encoding="utf-8")
    out = folder.with_name("keluaran")
    with redirect_stdout(StringIO()) as printed:
        status = main(["run", str(case_file), "--kantor", str(folder), "--final", "--json", "--out", str(out)])
    assert status == 0
    files = sorted(out.rglob("*.docx"))
    ids = [file.stem.partition("-")[2] for file in files]
    return observe_files(json.loads(printed.getvalue()), ids, [file.read_bytes() for file in files])


def issue_singly_by_desk(folder, case):
    """Approve the package first. Under "afterwards" stands what went wrong with it."""
    order = _order_by_date(folder, case)
    desk = Desk.open(folder)
    number = desk.begin(case, CLERK).id
    desk.sign(number, "Hukum", desk.review(number).seal, agreed=True)

    def issue(current, name):
        return issue_confirming(Desk.open(current), number, [name], RESTORED)[0]

    restored, papers = _issue_across_restore(folder, order, issue)
    desk = Desk.open(restored)
    package = desk.package(number)
    troubles = [pending.pesan for pending in package.pending]
    if desk.review(number).has_changed:
        troubles.append("the approval lapsed")
    return observe(package.result, papers) | {"afterwards": troubles}


def issue_singly_by_library(folder, case):
    answers = {}

    def issue(current, name):
        render = partial(Office.open(current).render, only=[name], final=True)
        return confirm(lambda: render(with_values(case, answers))[0], answers.update, RESTORED)

    restored, papers = _issue_across_restore(folder, _order_by_date(folder, case), issue)
    return _observe_afterwards(Office.open(restored).prepare(case), papers)


def issue_singly_by_host(folder, case):
    office = Office.open(folder)
    numbers = HostNumbers()
    papers = []

    def prepare():
        records = [paper.record for paper in papers if paper.record]
        return office.prepare(case, issued=records, numbers=numbers)

    def issue(name):
        return prepare().render([name], final=True)[0]

    waiting = _order_by_date(folder, case)
    while waiting:
        papers.append(_issue_next(waiting, issue))
    return _observe_afterwards(prepare(), _sort(papers))


def _sort(papers):
    return sorted(papers, key=attrgetter("name"))


def _order_by_date(folder, case):
    """Return the names of the papers as staff would issue them."""
    papers = Office.open(folder).prepare(case, issued=[], numbers=HostNumbers()).render(final=True)
    names = name_papers([paper.id for paper in papers])
    days = {name: str(paper.tanggal) for name, paper in zip(names, papers, strict=True)}
    return sorted(days, key=days.get)


def _issue_next(waiting, issue):
    """Issue the first waiting paper that is not refused, and strike it off. A paper may cite a later one."""
    for name in waiting[:-1]:
        try:
            paper = issue(name)
        except InputError:
            continue
        waiting.remove(name)
        return paper
    return issue(waiting.pop())


def _issue_across_restore(folder, order, issue):
    """Call ``issue(folder, name)`` for each paper, from halfway in a restored backup. Return it and the papers."""
    waiting = list(order)
    papers = []

    def issue_in_current_folder(name):
        return issue(folder, name)

    while waiting:
        papers.append(_issue_next(waiting, issue_in_current_folder))
        if len(papers) == (len(order) + 1) // 2:
            backup = folder.with_name("cadangan")
            back_up(Office.open(folder), backup)
            folder = folder.with_name("pulih")
            restore(backup, folder)
    return folder, _sort(papers)


def _observe_afterwards(prepared, papers):
    """Under "afterwards" stand the issued papers that the unchanged case calls outdated."""
    outdated = []
    for draft in prepared.render():
        if any(warning.kode == "kasus-berubah" for warning in draft.peringatan):
            outdated.append(draft.id)
    return observe(prepared.result, papers) | {"afterwards": outdated}
