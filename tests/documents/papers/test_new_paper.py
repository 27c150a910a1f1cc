"""A new paper begins as a copy of another, as docs/hukum/templat.md tells staff."""

from __future__ import annotations

import shutil
from pathlib import Path

from attrs import evolve

from pbj_rules.documents.fields.template_folder import TemplateFolder
from pbj_rules.documents.lint.linting import check_templates
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.runtime.resources import templates_directory
from tests.documents.reading_word import every_text
from tests.support.internals import open_with_profile
from tests.support.trials import sizes


@sizes("checked", "catatan-rapat.docx", ".")
def test_a_copied_paper_is_free_of_faults_and_made_where_a_case_asks_for_it(
    checked, office: Profile, tmp_path: Path
) -> None:
    folder = Path(shutil.copytree(templates_directory(), tmp_path / "templat"))
    shutil.copy(folder / "daftar-hadir.docx", folder / "catatan-rapat.docx")
    declared = (folder / "isian" / "daftar-hadir.yaml").read_text(encoding="utf-8")
    changed = declared.replace("judul: Daftar hadir", "judul: Catatan rapat")
    (folder / "isian" / "catatan-rapat.yaml").write_text(changed, encoding="utf-8")
    assert check_templates(folder / checked) == []

    asked = {"kasus": "baru", "sop": "prakualifikasi", "tanggal": "2020-04-01"}
    asked |= {"isian": {"catatan-rapat": {"acara": "Rapat pertama"}}}
    profile = evolve(office, templates=TemplateFolder(folder))
    paper = open_with_profile(profile).render(asked)[-1]
    assert paper.id == "catatan-rapat"
    assert "Rapat pertama" in every_text(paper.content)
