"""A store of each kind; for PostgreSQL a server of our own, which only this machine's sockets reach."""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from itertools import count
from pathlib import Path
from typing import Any

import pytest

from pbj_rules import Engine
from pbj_rules.documents import NumberSource, Paper, Profile, render_papers
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.office.store import Store
from pbj_rules.runtime.resources import default_profile
from tests.programs import require
from tests.trials import subset

Render = Callable[..., tuple[Paper, ...]]

_DATABASES = count(1)
_KINDS = ("sqlite", "postgresql")


def quick_on(kind: str) -> pytest.MarkDecorator:
    """Run a test on this kind of store by default, and on the other in the trials."""
    return pytest.mark.parametrize("address", subset(_KINDS, [kind]), indirect=True)


def postgresql_program(folder: str, program: str, *arguments: str) -> None:
    """Runs a program of the server whose data are in a folder."""
    programs = require("PostgreSQL").resolve().parent
    command = [str(programs / program), "-D", f"{folder}/data", *arguments]
    # It refuses to run as root.
    user = None if os.getuid() else Path(folder).owner()
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL, user=user, cwd=folder, env={"LC_ALL": "C"})


@pytest.fixture(scope="session")
def postgresql() -> Iterator[str]:
    """The address of a server, without the name of a database."""
    pwd = pytest.importorskip("pwd", reason="needs POSIX")
    require("PostgreSQL")
    with tempfile.TemporaryDirectory(prefix="pg-") as folder:
        if not os.getuid():
            names = {one.pw_name for one in pwd.getpwall()}
            shutil.chown(folder, "postgres" if "postgres" in names else "nobody")
        postgresql_program(folder, "initdb", "--auth=trust", "--username=pbj", "--encoding=UTF8", "--no-sync")
        options = f"-k {folder} -c listen_addresses= -c fsync=off"
        postgresql_program(folder, "pg_ctl", "start", "-w", "-s", "-l", f"{folder}/log", "-o", options)
        try:
            yield f"postgresql://pbj@/{{}}?host={folder}"
        finally:
            postgresql_program(folder, "pg_ctl", "stop", "-m", "immediate", "-s")


@pytest.fixture(params=_KINDS)
def address(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[str]:
    """Where a store may be made: there is none yet."""
    if request.param == "sqlite":
        yield str(tmp_path / "berkas.sqlite")
        return
    import psycopg

    server, name = request.getfixturevalue("postgresql"), f"kantor_{next(_DATABASES)}"
    with psycopg.connect(server.format("postgres"), autocommit=True) as connection:
        connection.execute(f"CREATE DATABASE {name}")
    yield str(server.format(name))
    with psycopg.connect(server.format("postgres"), autocommit=True) as connection:
        connection.execute(f"DROP DATABASE {name} WITH (FORCE)")  # with the connections that stores keep open


@pytest.fixture
def store(address: str) -> Store:
    return Store(address, timeout=10)


@pytest.fixture(scope="session")
def office() -> Profile:
    return Profile.from_file(default_profile(), SHIPPED)


@pytest.fixture
def finally_rendered(engine: Engine, office: Profile) -> Render:
    """Renders the final papers of a mapping with the numbers of a source."""

    def rendered(
        case: dict[str, Any], numbers: NumberSource | None, *, by: Profile = office, final: bool = True
    ) -> tuple[Paper, ...]:
        checked = engine.read(case)
        return render_papers(checked, engine.evaluate(checked), by, final=final, numbers=numbers)

    return rendered
