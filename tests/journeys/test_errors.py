"""What a refusal tells a program: a `kode` that stays when the words change."""

from __future__ import annotations

import ast
import json
import pickle
import re
from functools import cache
from pathlib import Path
from typing import Any

import pytest

import pbj_rules
from pbj_rules import Engine, InputError, Office, Problem
from pbj_rules.cli.main import main

PACKAGE = Path(pbj_rules.__file__).parent
PAGE = PACKAGE.parent / "docs" / "reference/codes.md"


@cache
def codes() -> list[str]:
    """Every `kode` that the program gives: the default, those given to a problem, and those of shapes."""
    found = {Problem("").kode}
    for file in PACKAGE.rglob("*.py"):
        source = file.read_text(encoding="utf-8")
        tree = ast.parse(source if "kode" in source or "unknown" in source else "")
        constants = {ast.unparse(one.target): one.value for one in tree.body if isinstance(one, ast.AnnAssign)}
        for node in ast.walk(tree):
            given = [one.value for one in getattr(node, "keywords", ()) if one.arg in ("kode", "unknown")]
            if isinstance(node, ast.AnnAssign) and ast.unparse(node.target) == "unknown":
                given.append(node.value)
            given = [constants.get(one.id) if isinstance(one, ast.Name) else one for one in given]
            found |= {one.value for one in given if isinstance(one, ast.Constant) and one.value}
    return sorted(found)


def test_the_page_explains_every_code_once() -> None:
    tables = PAGE.read_text(encoding="utf-8").partition("\n## Errors\n")[2].partition("\n## ")[0]
    assert sorted(re.findall(r"^\| `([\w-]+)` \| \S.* \|$", tables, re.MULTILINE)) == codes()
    assert all(re.fullmatch(r"[a-z0-9]+(-[a-z0-9]+)+|dihentikan", code) for code in codes())


@pytest.mark.parametrize(
    ("change", "kode"),
    [
        ({"fakta": {"jumlah_pesreta": 3}}, "fakta-tidak-dikenal"),
        ({"parameter": {"kuorum": 3}}, "parameter-tidak-dikenal"),
        ({"sop": "prakualifkasi"}, "sop-tidak-dikenal"),
        ({"regulasi": "perpres-1"}, "peraturan-tidak-dikenal"),
        ({"lain": 1}, "kunci-tidak-dikenal"),
        ({"fakta": {"jumlah_peserta": "tiga"}}, "bukan-bilangan-bulat"),
        ({"fakta": {"jumlah_peserta": -1}}, "di-luar-batas"),
        ({"tanggal": "kemarin"}, "bukan-tanggal"),
    ],
)
def test_a_refusal_names_its_kind(engine: Engine, change: dict[str, Any], kode: str) -> None:
    with pytest.raises(InputError) as refused:
        engine.read({"kasus": "x", "sop": "prakualifikasi", "tanggal": "2020-04-01", **change})
    assert [problem.kode for problem in refused.value.problems] == [kode]


def test_a_paper_that_a_case_does_not_have_is_told_from_one_that_lacks_something() -> None:
    case = {"kasus": "x", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": 3}}
    for paper, kode in (("sppbj", "naskah-tidak-dihasilkan"), ("pengumuman-prakualifikasi", "naskah-belum-lengkap")):
        with pytest.raises(InputError) as refused:
            Office.open().render(case, only=[paper], final=True)
        assert {problem.kode for problem in refused.value.problems} == {kode}


def test_a_refusal_comes_back_whole_from_another_process(engine: Engine) -> None:
    with pytest.raises(InputError) as refused:
        engine.read({"kasus": 1, "sop": "tidak-ada"})
    sent = pickle.loads(pickle.dumps(refused.value))
    assert (type(sent), str(sent), sent.problems) == (InputError, str(refused.value), refused.value.problems)


def test_a_refusal_is_json_where_json_was_asked_for(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    file = tmp_path / "kasus.yaml"
    file.write_text("kasus: x\nsop: prakualifikasi\ntanggal: 2020-04-01\nfakta:\n  jumlah_pesreta: 3\n")
    assert main(["run", str(file), "--json"]) == 2
    said = json.loads(capsys.readouterr().out)
    assert said["skema"] == "pbj-kesalahan/1"
    (problem,) = said["kesalahan"]
    assert problem.pop("seharusnya").startswith("salah satu dari ")
    assert problem == {
        "kode": "fakta-tidak-dikenal",
        "pesan": "kunci `jumlah_pesreta` tidak dikenal",
        "berkas": str(file),
        "baris_berkas": 5,
        "tempat": "fakta.jumlah_pesreta",
        "perbaikan": "mungkin maksudnya `jumlah_peserta`",
    }


@pytest.mark.parametrize(
    ("arguments", "status", "kode"),
    [
        (["run", "tidak-ada.yaml", "--json"], 2, "berkas-tidak-ditemukan"),
        (["missing", "tidak-ada.yaml", "--json"], 2, "berkas-tidak-ditemukan"),
        (["facts", "--json", "--jsonn"], 2, "pemakaian-salah"),
    ],
)
def test_every_command_refuses_in_json(
    arguments: list[str], status: int, kode: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(arguments) == status
    assert [problem["kode"] for problem in json.loads(capsys.readouterr().out)["kesalahan"]] == [kode]
