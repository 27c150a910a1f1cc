"""An office's fault is a 503 without the server's paths."""

import shutil
from logging import makeLogRecord

import pytest
from fastapi.testclient import TestClient

from pbj_rules import Desk
from pbj_rules.app.web.server_log import build_log_config
from tests.app.web.application import KEY, create_app

CASE = {"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01"}
FAULTS = {
    "profil.yaml": lambda home: (home / "profil.yaml").write_text("kantor: ["),
    "parameter.yaml": lambda home: (home / "aturan/parameter.yaml").write_text("parameter: ["),
    "wewenang.yaml": lambda home: (home / "wewenang.yaml").write_text("salah: 1"),
    "kop.docx": lambda home: (home / "blok/kop.docx").symlink_to("tiada"),
    "": shutil.rmtree,
}


@pytest.mark.parametrize("name", FAULTS)
def test_office_fault(own_folder, name, caplog):
    for part in ("aturan", "blok"):
        (own_folder / part).mkdir(exist_ok=True)
    app = create_app(Desk.open(own_folder))
    client = TestClient(app, "http://127.0.0.1", headers={"Authorization": f"Bearer {KEY}"})
    assert client.post("/api/kasus", json=CASE | {"sop": "tiada"}).status_code == 422
    FAULTS[name](own_folder)
    for answer in (client.post("/api/kasus", json=CASE), client.get("/")):
        assert answer.status_code == 503
        assert name in answer.text
        assert str(own_folder.parent) not in answer.text
    assert own_folder.name in caplog.text
    assert ".yaml" not in client.get("/api/kasus", headers={"Authorization": "Bearer lain"}).text


def test_the_log_of_a_defect_has_its_place_and_type_but_not_its_words():
    firm = "CV Rahasia"
    with pytest.raises(ValueError, match=firm) as raised:
        raise ValueError(firm) from KeyError(firm)
    formatter = build_log_config(access=False)["formatters"]["timed"]["()"]()
    text = formatter.format(makeLogRecord({"msg": "gagal", "exc_info": (raised.type, raised.value, raised.tb)}))
    assert [words for words in ("KeyError", "ValueError", "test_office_faults.py") if words not in text] == []
    assert firm not in text
