"""An office can save any shipped template in LibreOffice, again and again, and use it."""

import re
from pathlib import Path
from shutil import copyfile

import pytest
from docx.oxml import parse_xml

from pbj_rules import Office
from pbj_rules.cli.main import main
from pbj_rules.documents.ooxml.packing import BODY, unpack
from pbj_rules.runtime.resources import templates_directory
from tests.documents.libreoffice import convert
from tests.support.trials import draw, sizes

pytestmark = pytest.mark.needs("LibreOffice")

SHIPPED = templates_directory()
EVERY_FILE = sorted([*SHIPPED.glob("[!~]*.docx"), *SHIPPED.glob("blok/[!~]*.docx")])
# Their page breaks follow a block, a control line, a table, and nothing.
COVERING = [SHIPPED / f"{name}.docx" for name in ("kontrak", "sk-tim-swakelola", "blok/lampiran_surat")]

MARGIN_PART = re.compile(r"word/(header|footer)\d*\.xml")
PAGE_BREAK = "\f"


def read_lines(part: bytes) -> list[str]:
    """Return the paragraphs that have words, the list that each is in, and the page breaks."""
    lines = []
    lists = {}
    for paragraph in parse_xml(part).xpath("//w:p"):
        if paragraph.xpath("w:pPr/w:pageBreakBefore[not(@w:val='false' or @w:val='0')]"):
            lines.append(PAGE_BREAK)
        for list_id in paragraph.xpath("w:pPr/w:numPr/w:numId/@w:val[. != '0']"):
            # LibreOffice splits a list that has a `startOverride`, and a block's clauses then get wrong numbers.
            position = lists.setdefault(list_id, len(lists))
            lines.append(f"list {position}")
        if paragraph.text:
            lines.append(paragraph.text)
        for _ in paragraph.xpath("w:r/w:br[@w:type='page']"):
            lines.append(PAGE_BREAK)
    return lines


def read_template(file: Path) -> tuple[list[str], set[str]]:
    """Return the lines of the body, and those of the headers and footers."""
    parts = unpack(file.read_bytes())
    margins = set()
    for name in filter(MARGIN_PART.fullmatch, parts):
        margins.update(read_lines(parts[name]))
    return read_lines(parts[BODY]), margins


@sizes("originals", COVERING, draw(EVERY_FILE, 8, name=lambda file: file.name))
def test_two_saves_keep_words_lists_and_page_breaks_and_pass_the_check(originals, tmp_path, capsys):
    office = tmp_path / "kantor"
    assert main(["init", str(office)]) == 0
    for original in originals:
        if original.parent == SHIPPED and original.stem in Office.open().templates.fields.on_request:
            assert main(["template", original.stem, "--kantor", str(office)]) == 0
    # Numbered, because a block may have the name of a paper.
    files = [copyfile(file, tmp_path / f"{number}.docx") for number, file in enumerate(originals)]
    for save in ("first", "second"):
        convert(files, "docx:MS Word 2007 XML", tmp_path / save)
        files = [tmp_path / save / file.name for file in files]
        for original, saved in zip(originals, files, strict=True):
            assert read_template(saved) == read_template(original), f"{original.name}, {save} save"
            folder = office / ("naskah" if original.parent == SHIPPED else original.parent.name)
            folder.mkdir(exist_ok=True)
            copyfile(saved, folder / original.name)
        if originals == EVERY_FILE:
            status = main(["check", "--kantor", str(office)])
        else:  # checking an office reads every template, which takes long
            name = next(original.name for original in originals if original.parent == SHIPPED)
            status = main(["check", str(copyfile(office / "naskah" / name, tmp_path / save / name))])
        assert status == 0, capsys.readouterr().err
