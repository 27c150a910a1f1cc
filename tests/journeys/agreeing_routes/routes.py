"""Every way in which a program can ask an office about a case."""

import json
from contextlib import redirect_stdout
from io import StringIO
from itertools import count

import pyarrow

from pbj_rules import Desk, InputError
from pbj_rules.bulk import evaluate_batches
from pbj_rules.cli.main import main
from pbj_rules.office.model import get_parts
from tests.app.web.admin.settings_forms import connect
from tests.journeys.agreeing_routes.cases import WHO
from tests.support.batches import expect_status

ISSUING = ("Office.render", "Desk", "HTTP", "pbj run")
_NUMBERS = count(1)


class Routes:
    """Each route gives a result or a decision as JSON values, or the code of its refusal."""

    def __init__(self, office):
        self.office = office
        self.folder = get_parts(office).folder
        self.desk = Desk(lambda: office, get_parts(office).now)
        self.client = connect(self.desk)

    def write(self, case):
        file = self.folder.with_name(f"{self.folder.name}.json")
        file.write_text(json.dumps(case), "utf-8")
        return file

    def run(self, command, *arguments):
        """Return a command's status and what it prints."""
        with redirect_stdout(StringIO()) as printed:
            status = main([command, *map(str, arguments), "--kantor", str(self.folder)])
        return status, printed.getvalue()

    def run_json(self, case):
        return self.ask("run", self.write(case))

    def ask(self, command, *arguments):
        status, printed = self.run(command, *arguments, "--json")
        answer = json.loads(printed)
        return answer["kesalahan"][0]["kode"] if status else answer

    def run_batch(self, case):
        source = self.write(case).rename(self.folder.with_name("kasus.jsonl"))
        target = source.with_name("hasil.jsonl")
        status, _ = self.run("batch", source, "--out", target, "--proses", "1")
        line = json.loads(target.read_text("utf-8"))
        assert status == expect_status([line])
        return line

    def run_arrow(self, case):
        rows = pyarrow.RecordBatch.from_pylist([{"isi": json.dumps(case)}])
        (answers,) = evaluate_batches([rows], self.office)
        return json.loads(answers["hasil"][0].as_py())

    def issue(self, route, case, paper):
        """Return the number that a route of `ISSUING` gives a paper, or the codes of its refusal."""
        if route == "pbj run":
            options = ["--final", "--only", paper, "--out", self.folder.with_name(f"{self.folder.name}-naskah")]
            status, printed = self.run("run", self.write(case), *options, "--json")
            if status:
                return {problem["kode"] for problem in json.loads(printed)["kesalahan"]}
            return self.fetch_number(case, paper)
        if route == "HTTP":
            package = self.post("/kasus", case, "id")
            response = self.client.post(f"/api/kasus/{package}/naskah/{paper}/terbit")
            if response.is_error:
                return {problem["kode"] for problem in response.json()["kesalahan"]}
            return self.fetch_number(self.desk.package(int(package)).typed, paper)
        try:
            if route == "Desk":
                return self.desk.issue(self.desk.begin(case, WHO).id, WHO, paper).nomor
            return self.office.render(case, only=[paper], final=True)[0].nomor
        except InputError as error:
            return {problem.kode for problem in error.problems}

    def fetch_number(self, case, paper):
        (issued,) = self.office.prepare(case).render([paper])
        return issued.nomor

    def post(self, path, case, part=None):
        response = self.client.post(f"/api{path}", json=case)
        answer = response.json()
        if response.is_error:
            assert response.status_code == 422, answer
            return answer["kesalahan"][0]["kode"]
        return answer[part] if part else answer

    def evaluate(self, case):
        return {
            "prepare": attempt(lambda: self.office.prepare(case).result),
            "Desk": attempt(lambda: self.desk.begin(rename(case), WHO).result),
            "pbj run": self.run_json(case),
            "HTTP": self.post("/evaluasi", case, "hasil"),
        }

    def decide(self, name, case):
        return {
            "Office.decide": attempt(lambda: self.office.decide(name, case)),
            "Engine.decide": attempt(lambda: self.office.engine.decide(name, case)),
            "pbj decide": self.ask("decide", name, self.write(case)),
            "pbj decide with values": self.ask("decide", name, *spell_values(case)),
            "HTTP decide": self.post(f"/evaluasi/keputusan/{name}", case),
        }


def spell_values(case):
    """Return a case as the words of a command: one for each value, or for each list."""
    values = {}
    for key, part in case.items():
        if isinstance(part, dict):
            values |= {f"{key}.{name}": value for name, value in part.items()}
        else:
            values[key] = part
    return [f"{place}={value if isinstance(value, str) else json.dumps(value)}" for place, value in values.items()]


def rename(case):
    return case | {"kasus": f"paket-{next(_NUMBERS)}"}


def attempt(call):
    try:
        return call().to_dict()
    except InputError as error:
        return error.problems[0].kode


def find_decision(result, name):
    """Return the last visit of a decision in a result's JSON; None if it has none."""
    return next((decision for decision in reversed(result["keputusan"]) if decision["id"] == name), None)
