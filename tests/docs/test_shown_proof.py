"""The manual's failed proof is what `pbj prove` prints."""

from pathlib import Path

from pbj_rules.cli.main import main
from tests.docs.harness import find_blocks

PAGE = "docs/reference/rule-language.md"


def test_the_gap_is_reported_as_shown(tmp_path, monkeypatch, capsys):
    rules, *blocks = find_blocks(PAGE)
    (shown,) = [block.code for block in blocks if block.code.startswith("$ pbj prove")]
    command, _, report = shown.partition("\n")
    monkeypatch.chdir(tmp_path)
    folder = Path("cuti")
    folder.mkdir()
    (folder / "cuti.yaml").write_text(rules.code.replace("<= sisa_cuti", "< sisa_cuti"), encoding="utf-8")
    (folder / "regulasi.yaml").write_text("id: cuti\njudul: Cuti\n", encoding="utf-8")

    assert main(command.split()[2:]) == 1
    assert capsys.readouterr().out.replace("\\", "/").split() == report.split()
