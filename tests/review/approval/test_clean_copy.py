"""A review draft gives back its paper, byte for byte."""

import io

import docx
import pytest

from pbj_rules import Office
from pbj_rules.cli.main import main
from pbj_rules.documents import clean_copy, verify_paper, write_papers
from pbj_rules.documents.ooxml.packing import pack, unpack
from pbj_rules.runtime.resources import samples_directory


@pytest.fixture(scope="module")
def reviews():
    complete = samples_directory() / "registrasi-penyedia" / "pendaftaran-dengan-naskah-lengkap.yaml"
    blank = {"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": 5}}
    return [review for case in (complete, blank) for review in Office.open().prepare(case).review()]


def test_command_writes_the_ordinary_papers(reviews, tmp_path):
    drafts = write_papers([review.draft for review in reviews], tmp_path)
    assert main(["review", *map(str, drafts), "--clean", "--out", str(tmp_path)]) == 0
    assert [one.paper.name for one in reviews if (tmp_path / one.paper.name).read_bytes() != one.paper.content] == []


def test_edited_draft_gets_no_fresh_seal(reviews):
    parts = unpack(io.BytesIO(reviews[0].draft.content))
    parts["word/styles.xml"] += b" "
    assert verify_paper(clean_copy(pack(parts))).putusan == "tulisan-sama"


def test_draft_saved_by_another_program_is_refused(reviews):
    document = docx.Document(io.BytesIO(reviews[0].draft.content))
    for run in document.element.xpath("//w:r[@w:rsidR]"):
        run.attrib.clear()
    document.save(saved := io.BytesIO())
    with pytest.raises(ValueError, match="disimpan ulang"):
        clean_copy(saved.getvalue())


def test_command_names_each_bad_file_and_writes_nothing(reviews, tmp_path, capsys):
    files = [*write_papers([reviews[0].draft, reviews[1].paper], tmp_path), tmp_path / "hilang.docx"]
    assert main(["review", *map(str, files), "--clean", "--out", str(tmp_path / "out")]) == 2
    told = capsys.readouterr().err
    assert "bukan draf tinjauan" in told
    assert "hilang.docx" in told
    assert not (tmp_path / "out").exists()
