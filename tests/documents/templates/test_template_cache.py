"""Cached template checks give what a fresh check gives."""

from pbj_rules.documents.lint.linting import check_templates
from tests.documents.writing_word import line, word_file


def test_a_cached_template_still_counts_among_the_users_of_a_block(tmp_path, monkeypatch):
    word_file(tmp_path / "blok" / "tanya.docx", line("{% if tanya_jawab %}ada{% endif %}"))
    for paper in ("bapp", "sppbj"):  # only the first has the field
        word_file(tmp_path / f"{paper}.docx", line("{{p tanya }}"))
    first, second = check_templates(tmp_path), check_templates(tmp_path)
    monkeypatch.setenv("PBJ_CACHE", "")
    assert first == second == check_templates(tmp_path)
    assert any("(dalam naskah sppbj)" in problem.message for problem in second)


def test_an_edited_block_is_checked_again(tmp_path):
    template = word_file(tmp_path / "bapp.docx", line("{{p judul }}"))
    for name, faulty in (("nama_paket", False), ("nama_pakit", True), ("nama_paket", False)):
        word_file(tmp_path / "blok" / "judul.docx", line("{{ " + name + " }}"))
        assert any("nama_pakit" in problem.message for problem in check_templates(template)) is faulty
