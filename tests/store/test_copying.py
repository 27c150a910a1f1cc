"""A backup holds all that an office keeps, and comes back into a file as into a server."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from pbj_rules import Office
from pbj_rules.app.desk import Desk
from pbj_rules.cli.main import main
from pbj_rules.store import SignOff, Store
from tests.store.letters import letter, take, unnumbered

NOW = datetime(2020, 5, 4, 9, 30, tzinfo=UTC)


def test_all_of_an_office_is_backed_up_and_restored(
    address: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file, office = str(tmp_path / "cadangan.sqlite"), Office.open(register=str(tmp_path / "asal.sqlite"))
    desk = Desk(lambda: office, lambda: NOW)
    number = desk.begin(unnumbered("tender", "paket-1"), "Budi Contoh").stored.id
    left = desk.issue(number, "Budi Contoh", "bapp")
    with office.store.writing() as kept:
        key = kept.people.give_key(kept.people.add("budi", "Budi Contoh", "sandi"), NOW, timedelta(days=1))
        kept.signoffs.add(number, SignOff("Hukum Contoh", NOW, True, "", {}))
    assert main(["backup", file, "--database", str(tmp_path / "asal.sqlite")]) == 0
    assert main(["restore", file, "--database", address]) == 0

    back = Store(address)
    assert back.contents(back.issued()) == (left.content,)
    with back.reading() as then, office.store.reading() as before:
        assert then.cases.all() == before.cases.all()
        assert then.cases.history(number) == before.cases.history(number)
        assert then.signoffs.of(number) == before.signoffs.of(number)
        assert then.people.find_key(key, NOW) == before.people.find_key(key, NOW) is not None
    assert take(back, letter("paket-2")) == ["1"]  # a case, with an id of its own

    capsys.readouterr()
    assert main(["restore", file, "--database", address]) == 2
    assert "simpanan tujuan sudah berisi" in capsys.readouterr().err
    assert main(["backup", file, "--database", address]) == 2
    assert "berkas ini sudah ada" in capsys.readouterr().err
