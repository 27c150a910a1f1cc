"""The shipped exports go unedited to cited decisions and final papers, by the steps of their README.md."""

import shlex
from datetime import UTC, datetime

from pbj_rules.cli.main import main
from tests.app.web.admin.import_guide import COMMANDS, follow_guide
from tests.releases.office import open_office


def test_exports_reach_cited_decisions_and_final_papers(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for command in COMMANDS.splitlines():
        assert main(shlex.split(command)[1:]) == 0
    _, client = open_office(tmp_path / "kantor", datetime(2026, 12, 1, tzinfo=UTC))
    follow_guide(client, tmp_path)
