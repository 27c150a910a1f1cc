"""The template tags in the manual's sentences and tables pass the check of an office's templates."""

import re
import shutil

import docx
import pytest

from pbj_rules import Office
from pbj_rules.documents.lint.linting import check_instead
from tests.docs.harness import FENCE, PAGES, ROOT

OWN_PAPER = "ba-tkdn"
# A tag is tried in the example office's own paper, unless it reads a field of a shipped one.
PAPERS = {
    "{{ nilai | rupiah }}": "nota-pesanan",
    "{{p putaran_ulang(pengulangan.putaran) }}": "pengumuman-tender",
}
SHOWN_AS_WRONG = {"{{ '{{' }}"}
TAG = re.compile(r"\{\{.+?\}\}|\{%\w* (?:if|for) .+?%\}")


def list_tags():
    """Return the tags that print a value, or open a condition or a loop. Code blocks have their own test."""
    tags = set()
    for page in PAGES.values():
        prose = FENCE.sub("", page).replace(r"\|", "|")
        tags.update(TAG.findall(prose))
    return sorted(tag for tag in tags if "…" not in tag)


@pytest.fixture(scope="module")
def templates(tmp_path_factory):
    folder = tmp_path_factory.mktemp("tags") / "kantor"
    shutil.copytree(ROOT / "docs/contoh/kabupaten-andai", folder)
    block = docx.Document()
    block.add_paragraph("Hormat kami,")
    (folder / "blok").mkdir()
    block.save(folder / "blok/salam_penutup.docx")
    return Office.open(folder).templates


def check_tag(tag, templates, folder):
    """Return the problems of a template to which the tag was added."""
    paper = PAPERS.get(tag, OWN_PAPER)
    opening = re.match(r"\{%\w* (if|for) (.+)", tag)
    if opening:
        keyword, rest = opening.groups()
        tag = f"{{% {keyword} {rest}teks{{% end{keyword} %}}"
    template = docx.Document(templates.files[paper])
    template.add_paragraph(tag)
    file = folder / f"{paper}.docx"
    template.save(file)
    return [problem.message for problem in check_instead(paper, file, templates)]


@pytest.mark.parametrize("tag", [tag for tag in list_tags() if tag not in SHOWN_AS_WRONG])
def test_shown_tag_is_accepted(tag, templates, tmp_path):
    assert check_tag(tag, templates, tmp_path) == []


@pytest.mark.parametrize(
    "tag",
    ["{{ keliru }}", "{{ ppk.keliru }}", "{{ pagu | keliru }}", "{{p keliru }}", "{%tr for a in keliru %}"],
)
def test_unknown_name_is_found(tag, templates, tmp_path):
    assert "keliru" in " ".join(check_tag(tag, templates, tmp_path))


def test_the_first_tag_of_the_legal_guide_is_tried():
    assert "{{ paket.nama }}" in list_tags()
