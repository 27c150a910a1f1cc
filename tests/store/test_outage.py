"""An outage is a 503, and no message shows a credential."""

from contextlib import contextmanager
from pathlib import Path

import pytest
from starlette.testclient import TestClient

from pbj_rules import Office, Offices, restore
from pbj_rules.app.desk import Desk
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.office.location import remember_store
from pbj_rules.store import Store
from tests.app.web.application import ADDRESS, KEY, NOW, create_app
from tests.store.letters import letter, take


@contextmanager
def interrupt(store, request):
    if store.is_file:
        moved = Path(store.name).rename(f"{store.name}.pindah")
        yield
        assert not Path(store.name).exists()
        moved.rename(store.name)
        return
    import psycopg

    name = store.address.database
    with psycopg.connect(request.getfixturevalue("postgresql").format("postgres"), autocommit=True) as server:
        server.execute(f"ALTER DATABASE {name} ALLOW_CONNECTIONS false")
        server.execute("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = %s", [name])
        yield
        server.execute(f"ALTER DATABASE {name} ALLOW_CONNECTIONS true")


def test_server_answers_503_and_recovers(address, tmp_path, request, caplog):
    store = Store(address + ("&password=rahasia" if "://" in address else ""))
    take(store, letter())
    write_office(tmp_path / "k")
    offices = Offices(tmp_path)
    client = TestClient(create_app(Desk(lambda: offices["k"], lambda: NOW)), ADDRESS)
    remember_store(tmp_path / "k", store)  # a running server follows the move
    with interrupt(store, request):
        for key in ("", KEY):
            client.headers["Authorization"] = f"Bearer {key}"
            answers = [client.get(path) for path in ("/", "/masuk", "/api/sehat", "/api/kasus/1")]
            answers += [client.post(path, data={"nama": "Jalan"}) for path in ("/masuk", "/baru", "/api/cadangan")]
            answers.append(client.post("/impor", files={"berkas": ("a.csv", bytes(50_000))}))
            assert [answer.status_code for answer in answers] == [503] * len(answers)
            assert not any(store.address.database in answer.text for answer in answers)
    assert store.name in caplog.text
    assert "rahasia" not in caplog.text + repr(store)
    assert client.get("/api/sehat").status_code == 200
    download = client.post("/api/cadangan")
    (tmp_path / "b").write_bytes(download.content)
    restored = restore(tmp_path / "b", tmp_path / "baru")
    assert (str(restored), restored.counts["nomor"]) == (download.headers["Pbj-Isi"], 1)


@pytest.mark.parametrize(
    "spelling",
    [
        "postgresql://pbj:rahasia@/a?host={}",
        "postgresql://pbj@/a?host={}&password=rahasia",
        "postgresql://pbj@/a?host={}&sslpassword=rahasia",
        "postgresql://pbj@/a?host={}&PASSWORD=rahasia",
        "postgresql://pbj:ini@rahasia@/a?host={}",
        "postgresql://pbj:ini@x/rahasia@/a?host={}",
        "postgresql:/pbj:rahasia@/a?host={}",
        "host={} password='ini rahasia'",
    ],
)
def test_commands_hide_the_password(spelling, tmp_path, capsys):
    address = spelling.format(tmp_path)  # a folder without a server's socket
    assert main(["backup", str(tmp_path / "b"), "--database", address]) == 2
    assert main(["register", address, "--json"]) == 2
    assert main(["version", "--json", "--database", address]) == 2
    assert "rahasia" not in "".join(capsys.readouterr()) + repr(Office.open(register=address))
