"""Saving a paper or review draft in a word processor is no change."""

import json
import re
from hashlib import sha256
from pathlib import Path

import pytest

from pbj_rules.cli.main import main
from pbj_rules.documents import verify_paper
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.ooxml.page_text import PageText
from pbj_rules.documents.ooxml.seal import have_same_words, list_digests
from pbj_rules.documents.ooxml.wording import likeness
from pbj_rules.review.approval.parts import COMMENTS
from pbj_rules.review.filing.keeping import free_name
from tests.documents.reading_word import MARK_HEADER

FILES = Path(__file__).parent / "resaved"
TEXT_BOX = "<w:drawing><w:txbxContent><w:p><w:r><w:t>KONSEP</w:t></w:r></w:p></w:txbxContent></w:drawing>"
HIDDEN_STYLE = '<w:style w:styleId="z-TopofForm"><w:rPr><w:vanish/></w:rPr></w:style>'


@pytest.mark.parametrize(
    ("part", "old", "new", "verdict"),
    [
        (MARK_HEADER, "<w:pict.*</w:pict>", r"\g<0>\g<0>", "tulisan-sama"),
        (MARK_HEADER, "<w:r>.*</w:r>", r"\g<0>\g<0>", "tulisan-sama"),
        (MARK_HEADER, "<w:pict.*</w:pict>", TEXT_BOX, "tulisan-sama"),
        (MARK_HEADER, "<w:p>.*</w:p>", "<w:p/>", "tulisan-sama"),
        (BODY, "(?<=<w:body>)|(?=<w:sectPr)", "<w:p/>", "tulisan-sama"),
        (COMMENTS, '"pbj-rules"', '"Author"', "tulisan-sama"),
        (BODY, "</w:p>", '<w:r><w:t xml:space="preserve">  </w:t></w:r></w:p>', "tulisan-sama"),
        ("word/styles.xml", "(?=</w:styles>)", HIDDEN_STYLE, "tulisan-sama"),
        ("word/styles.xml", "(?=</w:styles>)", HIDDEN_STYLE.replace("z-TopofForm", "Isi"), "berubah"),
        (MARK_HEADER, "</w:pict>", "</w:pict><w:t>Disetujui</w:t>", "berubah"),
        (MARK_HEADER, 'string="KONSEP"', 'string="SAH"', "berubah"),
    ],
)
def test_saved_draft(draft, part, old, new, verdict):
    parts = unpack(draft)
    saved, count = re.subn(old, new, parts[part].decode())
    assert count
    parts[part] = saved.encode()
    assert verify_paper(pack(parts)).putusan == verdict


def test_bad_file_stops_no_other_verdict(draft, tmp_path, capsys):
    (bad := tmp_path / "rusak.docx").write_bytes(pack({**unpack(draft), COMMENTS: b"<a"}))
    assert main(["verify", "--json", str(bad), str(FILES / "draft-resaved.docx")]) == 2
    out, err = capsys.readouterr()
    assert json.loads(out.splitlines()[0])["putusan"] == "tulisan-sama"
    assert "rusak.docx" in out + err


def test_new_draft_goes_beside_a_returned_one():
    assert free_name(FILES, "draft-resaved.docx") == "draft-resaved.baru.docx"


def test_value_moved_to_another_column_is_a_change():
    assert not have_same_words([PageText("", "\x1e\x1f\nv\x1f\n")], [PageText("", "\x1e\x1f\n\x1f\nv")])


def test_addition_to_a_long_paragraph_is_quoted():
    assert "tambahan" in likeness(["kata " * 60], ["kata " * 60 + "tambahan"])[1][0]


def test_old_seal_that_counts_trailing_spaces_and_no_notes_still_matches():
    sealed = sha256(b"document\0\nParingin, \0hdr\0\n\0").hexdigest()
    assert sealed in list_digests(
        [PageText("document", "\nParingin, "), PageText("hdr", "\n"), PageText("footnotes", "a")]
    )


def test_lost_tab_and_padded_row_are_no_change():
    assert have_same_words([PageText("", "\x1e\x1f\na\t\x1e\x1f\nb")], [PageText("", "\x1e\x1f\na\x1f\n\x1e\x1f\nb")])
