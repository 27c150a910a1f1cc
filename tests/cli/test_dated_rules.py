"""Commands under an office's dated changes, and with files in its rule folder that are not read."""

import json

import pytest

from pbj_rules import EvaluationError
from pbj_rules.cli.main import main
from tests.engine.regulation.dated_changes import BASIS, TERMS, branches, open_office, tender

QUORUM = f"parameter: [{{id: kuorum_penawaran, nilai: 2, {TERMS}}}]"


def test_prove_finds_the_gap_of_a_later_period(tmp_path, capsys):
    entry = f"aturan: kuorum-penawaran-terpenuhi, jika: jumlah_penawaran > kuorum_penawaran, {TERMS}"
    office = open_office(tmp_path, tender=branches(entry))
    assert main(["prove", "--kantor", str(tmp_path), "--tanggal", "2000-01-01", "--json"]) == 1
    cases = [gap["contoh"] for gap in json.loads(capsys.readouterr().out)["celah"]]
    assert [case["fakta"]["jumlah_penawaran"] for case in cases] == [3, 1]
    for case in cases:
        with pytest.raises(EvaluationError):
            office.engine.evaluate(case)


@pytest.mark.parametrize(
    ("day", "value", "said"), [("2026-12-31", 3, "berubah pada 1 Januari 2027"), ("2027-01-01", 2, BASIS)]
)
def test_export_has_the_rules_of_the_day(tmp_path, day, value, said):
    open_office(tmp_path, parameter=QUORUM)
    places = ["--kantor", str(tmp_path), "--out", str(tmp_path)]
    assert main(["export", "--format", "bpmn", "--sop", "tender-seleksi", "--tanggal", day, *places]) == 0
    text = (tmp_path / "tender-seleksi.bpmn").read_text(encoding="utf-8")
    assert f"kuorum_penawaran = {value}" in text
    assert said in text


def test_run_names_unread_files(tmp_path, capsys):
    unread = ["Perbup.docx", "lama/parameter.yaml", "parameter", "parameter.yaml.txt"]
    for name in (*unread, "Thumbs.db", ".DS_Store", "~$Perbup.docx", "BACA-SAYA.txt", "a.yaml~", ".git/HEAD"):
        file = tmp_path / "aturan" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(QUORUM)
    (tmp_path / "k.json").write_text(json.dumps(tender("2027-01-01", 2, fakta={})))
    assert main(["run", str(tmp_path / "k.json"), "--kantor", str(tmp_path), "--json"]) == 0
    named = {line.split(": ")[1] for line in capsys.readouterr().err.splitlines() if "tidak dibaca" in line}
    assert named == {f"aturan/{name}" for name in unread}


@pytest.mark.lama
def test_check_names_conflicts_and_fails_on_a_missaved_file(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr("pbj_rules.audit.checking.offices.check_some", lambda *_: [])  # slow, and not the subject
    monkeypatch.setenv("PBJ_EVALUATOR", "plain")
    open_office(tmp_path, parameter=QUORUM)
    (tmp_path / "aturan/pemeriksaan.yaml.txt").touch()
    assert main(["check", "--kantor", str(tmp_path)]) == 2
    out, error = capsys.readouterr()
    assert f"{BASIS}, tetapi 1 penawaran menurut Pasal 51" in out
    assert "menjadi pemeriksaan.yaml" in error
    assert "1 kesalahan" in error
