"""An office and a backup written by release e8163de open whole, and its manual's programs run."""

import json
import re
from pathlib import Path

import pytest

from pbj_rules import restore
from tests.docs.harness import PAGES, PageRunner
from tests.releases.fixtures import unpack
from tests.releases.full_office import LOGIN, PASSWORD, WHO, describe_office, open_desk

pytestmark = pytest.mark.slow

_, *PARTS = re.split(
    r"^## (\S+)$", Path(__file__).with_name("e8163de").joinpath("pages.md").read_text("utf-8"), flags=re.M
)
RELEASED_PAGES = dict(zip(PARTS[::2], PARTS[1::2], strict=True))


@pytest.fixture
def home(tmp_path):
    return unpack("e8163de/office.tar.xz", tmp_path)


@pytest.mark.parametrize("folder", ["kantor", "dipulihkan"])
def test_every_record_is_kept(home, folder):
    if folder == "dipulihkan":
        restore(home / "cadangan.sqlite", home / folder)
    desk = open_desk(home / folder)
    assert describe_office(desk) == json.loads((home / "expected.json").read_text())
    assert [(one.agreed, one.note) for one in desk.review(2).signed] == [(True, "Sudah sesuai")]
    assert not desk.review(2).has_changed
    assert not desk.rule_changes.read(1)["usang"]
    with desk.office().store.reading() as store:
        assert store.people.with_password(LOGIN, PASSWORD).name == "Hukum Contoh"


def test_ended_rounds_stay_ended_and_numbers_continue(home):
    desk = open_desk(home / "kantor")
    ended, current = desk.list_issued(1)
    assert (ended.ended_round, current.ended_round) == (1, 0)
    assert desk.download(1, "pengumuman-tender") == current.paper.content
    assert desk.issue(2, WHO, "pengumuman-tender").nomor.split("/")[1] == "3"


@pytest.mark.filterwarnings("ignore:.* is deprecated; use :DeprecationWarning")
@pytest.mark.parametrize("page", RELEASED_PAGES)
def test_released_page_runs(page, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setitem(PAGES, page, RELEASED_PAGES[page])
    PageRunner(page).run()
