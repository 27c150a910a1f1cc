"""The offices of a server: what is edited in their folders counts from the next request on, and never by halves."""

from __future__ import annotations

import logging
import os
import shutil
import signal
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

from pbj_rules import InputError, Office, Offices

EXAMPLES = Path(__file__).parents[2] / "docs" / "contoh"
TWO_OFFERS: dict[str, Any] = {
    "kasus": "dua-penawaran",
    "sop": "tender-seleksi",
    "tanggal": "2021-06-01",
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 2},
}


@pytest.fixture
def offices(tmp_path: Path) -> Offices:
    """Two offices, of which `andai` is content with two offers."""
    shutil.copytree(EXAMPLES / "kabupaten-andai", tmp_path / "andai")
    shutil.copytree(EXAMPLES / "kecamatan-misal", tmp_path / "misal")
    return Offices(tmp_path)


def edit(file: Path, old: str, new: str) -> None:
    text = file.read_text(encoding="utf-8")
    assert old in text
    file.write_text(text.replace(old, new, 1), encoding="utf-8")


def says(office: Office) -> tuple[str, str]:
    """What its rules make of two offers, and where its profile says that it is."""
    return office.engine.evaluate(TWO_OFFERS).keputusan[-1].nilai, office.profile.kantor.tempat


def test_files_are_opened_again_only_when_one_differs(offices: Offices, tmp_path: Path, monkeypatch: Any) -> None:
    checks: list[str] = []
    monkeypatch.setattr(Offices, "_load", lambda self, name: self._opened.setdefault(name, (None, Office.open()))[1])
    monkeypatch.setattr("pbj_rules.office.offices.require_readable", checks.append)
    home = tmp_path / "andai"
    offices["andai"]
    for change in (
        lambda: edit(home / "aturan" / "parameter.yaml", "nilai: 2", "nilai: 30"),
        lambda: (home / "profil.yaml").chmod(0o400),
        lambda: (home / "naskah" / "ba-tkdn.docx").unlink(),
        lambda: (home / "wewenang.yaml").symlink_to(home / "hilang"),
    ):
        offices["andai"]
        checks.clear()
        offices["andai"]
        assert not checks
        change()
        offices["andai"]
        assert checks


def test_an_office_is_what_its_files_are_when_a_request_begins(offices: Offices, tmp_path: Path) -> None:
    before = offices["andai"]
    assert offices["andai"] is before
    edit(tmp_path / "andai" / "aturan" / "parameter.yaml", "nilai: 2", "nilai: 3")
    edit(tmp_path / "andai" / "profil.yaml", "tempat: Andaijaya", "tempat: Andaibaru")
    (tmp_path / "andai" / "naskah" / "ba-tkdn.docx").unlink()
    after = offices["andai"]
    assert says(after) == ("kurang", "Andaibaru")
    assert "ba-tkdn" not in after.templates.files
    assert says(before) == ("terpenuhi", "Andaijaya")
    assert "ba-tkdn" in before.templates.files
    assert offices["andai"] is after


def test_what_a_request_has_not_yet_read_is_as_old_as_the_rest(offices: Offices, tmp_path: Path) -> None:
    begun = offices["andai"]
    edit(tmp_path / "andai" / "aturan" / "parameter.yaml", "nilai: 2", "nilai: 3")
    edit(tmp_path / "andai" / "profil.yaml", "tempat: Andaijaya", "tempat: Andaibaru")
    assert says(begun) == ("terpenuhi", "Andaijaya")
    later = {**TWO_OFFERS, "regulasi": "perpres-12-2021"}
    assert begun.engine.evaluate(later).keputusan[-1].parameter == {"kuorum_penawaran": 2}


def test_a_broken_edit_is_refused_by_its_place_until_it_is_mended(offices: Offices, tmp_path: Path) -> None:
    rules = tmp_path / "andai" / "aturan" / "parameter.yaml"
    before = offices["andai"]
    edit(rules, "nilai: 2", "nilai: dua")
    for _ in range(2):
        with pytest.raises(InputError) as refused:
            _ = offices["andai"]
        assert {(problem.file, problem.line) for problem in refused.value.problems} == {(str(rules), 2)}
    assert says(before) == ("terpenuhi", "Andaijaya")
    assert offices["misal"].profile
    edit(rules, "nilai: dua", "nilai: 3")
    assert says(offices["andai"]) == ("kurang", "Andaijaya")


def test_numbers_that_are_given_do_not_make_an_office_another(offices: Offices) -> None:
    office = offices["misal"]
    case = office.engine.read(EXAMPLES / "kecamatan-misal" / "kasus" / "diizinkan.yaml")
    office.render(case, final=True)
    assert len(office.numbers()) == 1
    assert offices["misal"] is office


def test_thirty_two_requests_at_once_read_a_new_office_once(offices, caplog, monkeypatch):
    monkeypatch.setattr("pbj_rules.office.offices._PATIENCE", 120)  # a busy machine must not end the wait
    with caplog.at_level(logging.INFO, "pbj_rules"), ThreadPoolExecutor(32) as threads:
        found = list(threads.map(lambda _: offices["andai"], range(32)))
    assert found == [found[0]] * 32
    assert len({id(office) for office in found}) == 1
    assert [record.getMessage() for record in caplog.records].count("office opened: andai") == 1
    assert says(found[0]) == ("terpenuhi", "Andaijaya")


def test_only_the_folders_of_offices_have_a_name_there(offices: Offices, tmp_path: Path) -> None:
    (tmp_path / "bukan-kantor").mkdir()
    assert list(offices) == ["andai", "misal"]
    for name in ("bukan-kantor", "tiada", "", ".", "..", "../andai", "andai/", "andai/aturan"):
        with pytest.raises(KeyError):
            _ = offices[name]


class TooLateError(BaseException):
    """What a time limit raises in the midst of the work, as Celery's soft limit does."""


@pytest.mark.skipif(not hasattr(signal, "setitimer"), reason="no such signal on this system")
@pytest.mark.filterwarnings("ignore::pytest.PytestUnraisableExceptionWarning")  # a file that it was reading
def test_a_time_limit_may_stop_papers_anywhere_and_they_are_made_the_next_time(
    offices: Offices, tmp_path: Path
) -> None:
    case = EXAMPLES / "kecamatan-misal" / "kasus" / "diizinkan.yaml"
    expected = Office.open(shutil.copytree(tmp_path / "misal", tmp_path / "lain")).render(case, final=True)

    def stop(*_: Any) -> None:
        raise TooLateError

    before, limits = signal.signal(signal.SIGALRM, stop), [0.001]  # each twice the one before, until it suffices
    while True:
        os.utime(tmp_path / "misal" / "profil.yaml", ns=(len(limits), len(limits)))  # so its files are read again, too
        try:
            signal.setitimer(signal.ITIMER_REAL, limits[-1])
            try:
                made = offices["misal"].render(case, final=True)
            finally:
                signal.setitimer(signal.ITIMER_REAL, 0)
            break
        except TooLateError:
            limits.append(limits[-1] * 2)
    signal.signal(signal.SIGALRM, before)
    assert len(limits) > 2
    assert made == expected
    assert [given.number for given in offices["misal"].numbers()] == [1]


@pytest.mark.parametrize("name", ["", ".."])
def test_only_subfolders_are_offices(tmp_path, name):
    for folder in ("naskah", "kantor/naskah"):
        (tmp_path / folder).mkdir(parents=True)
    assert name not in Offices(tmp_path / "kantor")
