"""The manual lists every code that `Paper.peringatan` can hold, and no other, with its level."""

import re

import yaml

from tests.docs.harness import PAGES, ROOT

# A code is the first argument of a warning, notice or doubt, or the first half of a register's trouble.
CODE = re.compile(r'(?:\bPeringatan|\bNotice|\bDoubt|\btrouble=)\(\s*(?:"([\w.-]+)"|([A-Z_]+),)')
WARNS = re.compile(r"Peringatan\(|\bNotice\(|trouble=")
CONSTANT = re.compile(r'^([A-Z_]+): Final = "([\w.-]+)"', re.MULTILINE)
FROM_REFUSALS = {"koreksi-tertunda"}
TABLES = PAGES["docs/reference/codes.md"].partition("### Values and checks")[2].partition("\n## ")[0]
LEVELS = {"tahan": "stop", "tanya": "ask", "catat": "note", None: "varies"}


def test_the_manual_lists_every_code():
    shared = dict(CONSTANT.findall((ROOT / "pbj_rules/engine/case/notices.py").read_text("utf-8")))
    papers = ROOT / "pbj_rules/documents/papers"
    for file in (papers / "paper.py", papers / "kept_papers.py", *(ROOT / "pbj_rules/office/issuing").rglob("*.py")):
        shared.update(CONSTANT.findall(file.read_text("utf-8")))
    codes = set(FROM_REFUSALS)
    for file in (ROOT / "pbj_rules").rglob("*.py"):
        source = file.read_text("utf-8")
        if not WARNS.search(source) and "issuing" not in file.relative_to(ROOT).parts:
            continue
        constants = shared | dict(CONSTANT.findall(source))
        for literal, name in CODE.findall(source):
            codes.add(literal or constants[name])
    assert set(re.findall(r"^\| `(\S+)` \|", TABLES, re.MULTILINE)) == codes


def test_the_manual_gives_the_shipped_levels():
    shipped = yaml.safe_load((ROOT / "doc_templates/definisi.yaml").read_bytes())["temuan"]["tingkat"]
    listed = dict(re.findall(r"^\| `(\S+)` \| (.+?) \|", TABLES, re.MULTILINE))
    assert listed == {code: LEVELS[shipped.get(code)] for code in listed}
