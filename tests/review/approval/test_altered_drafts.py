"""Cleaning a review draft loses neither other people's comments nor files."""

import pytest

from pbj_rules.cli.main import main
from pbj_rules.documents import clean_copy
from pbj_rules.documents.ooxml.package import TYPES
from pbj_rules.documents.ooxml.packing import pack, unpack
from pbj_rules.review.approval.parts import COMMENTS


def test_comment_of_a_reviewer_stays(draft):
    parts, comment = unpack(draft), b'<w:comment w:id="999" w:author="Hukum"><w:p/></w:comment>'
    parts[COMMENTS] = parts[COMMENTS].replace(b"</w:comments>", comment + b"</w:comments>")
    left = unpack(clean_copy(pack(parts)))[COMMENTS]
    assert comment in left
    assert left.count(b"<w:comment ") == 1


def test_damaged_draft_is_refused(draft):
    with pytest.raises(ValueError, match="rusak"):
        clean_copy(pack({name: part for name, part in unpack(draft).items() if name != TYPES}))


@pytest.mark.parametrize(("more", "words"), [([], "akan menimpa"), (["--verify", "a.xlsx"], "tidak dipakai bersama")])
def test_refused_command_leaves_the_draft(draft, more, words, tmp_path, capsys):
    (file := tmp_path / "surat.docx").write_bytes(draft)
    assert main(["review", str(file), "--clean", "--out", str(tmp_path), *more]) == 2
    assert words in " ".join(capsys.readouterr().err.split())
    assert file.read_bytes() == draft
