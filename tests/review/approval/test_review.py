"""Review drafts: the paper itself, with comments that stand on what rules decided and say why."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from datetime import date, timedelta
from typing import Any

import pytest
from lxml import etree

from pbj_rules import Engine, Result
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.documents.templates.compiled import compile_template
from pbj_rules.engine.evaluation.decision_days import collect_dated_decisions
from pbj_rules.engine.result import Keputusan
from pbj_rules.review.approval.explaining import Explainer
from pbj_rules.review.approval.reviewing import Review
from tests.documents.cases import TYPICAL, every_case, full_case
from tests.documents.checks.law_cases import load_case
from tests.documents.conftest import Render, bearing_qr
from tests.documents.reading_review import (
    ABOUT_THE_PAPER,
    Comment,
    commented_paragraphs,
    comments_of,
    covers,
    make_reference,
    paragraphs_of,
    printed,
    reviewed,
)
from tests.documents.reading_word import W, list_watermarks, parts_of, text_of, whole_text
from tests.documents.validators import faults
from tests.review.approval.drafts import EVERY, LOCAL

PERBUP = Engine.default().regulation


def review_of(engine: Engine, office: Profile, case: dict[str, Any], paper: str) -> tuple[Result, Review]:
    _, result, reviews = reviewed(engine, office, case)
    return result, next(one for one in reviews if one.paper.id == paper)


def comment_on(review: Review, words: str) -> Comment:
    """The comment that stands on just these words."""
    (found,) = covers(comments_of(review.draft.content), words)
    return found


@every_case(TYPICAL)
def test_a_draft_is_the_ordinary_paper_under_its_comments(
    name: str, make: Any, engine: Engine, office: Profile, render: Render
) -> None:
    papers = render(make(name))
    reviews = reviewed(engine, office, make(name))[2]
    assert [one.paper.content for one in reviews] == [paper.content for paper in papers]
    for review in reviews:
        assert review.draft.content != review.paper.content
        assert printed(review.draft.content) == printed(review.paper.content)


@EVERY
def test_a_draft_reads_as_its_paper_does(name: str, make: Any, engine: Engine, office: Profile) -> None:
    for review in reviewed(engine, office, make(name))[2]:
        assert whole_text(review.draft.content) == whole_text(review.paper.content)


@EVERY
def test_every_comment_stands_on_words_in_its_own_right(name: str, make: Any, engine: Engine, office: Profile) -> None:
    for review in reviewed(engine, office, make(name))[2]:
        comments = comments_of(review.draft.content)
        assert [one.number for one in comments] == list(range(len(comments)))
        assert all(one.words for one in comments)
        assert [one.words for one in comments] == [anchor.words for anchor in review.anchors]


@every_case(TYPICAL)
def test_validators_find_nothing_wrong_with_a_draft(
    name: str, make: Any, engine: Engine, office: Profile, tmp_path: Any
) -> None:
    for review in reviewed(engine, office, make(name))[2]:
        path = tmp_path / review.draft.name
        path.write_bytes(review.draft.content)
        assert faults(path) == []


@EVERY
def test_whatever_would_read_otherwise_under_another_decision_stands_under_a_comment(
    name: str, make: Any, engine: Engine, office: Profile
) -> None:
    """Each thing that rules decided or used is changed and the paper rendered again: what differs must be commented."""
    tried = 0
    reviews = reviewed(engine, office, make(name))[2]
    for review in reviews:
        one = review.rendered
        template = compile_template(one.template, office.look)
        before = said_by(template.render(one.context))
        commented = commented_paragraphs(review.draft.content)
        for kind, key, other in others(one.context):
            if kind == "keputusan" and one.context[kind][key] is None:
                continue  # a decision that this case did not take gets no comment
            changed = {**one.context, kind: {**one.context[kind], key: other}}
            after = said_by(template.render(changed))
            # A subsequence, not a diff: of two equal table rows, a diff may blame the one that stayed.
            remaining = iter(after)
            lost = [
                text for at, text in enumerate(before) if text.strip() and at not in commented and text not in remaining
            ]
            assert not lost, (one.paper.name, kind, key, lost[0])
            tried += len(Counter(filter(str.strip, before)) - Counter(after))
    unworded = ("perencanaan", "persiapan", "auditor", "kontrak", "risiko-ditolerir", "pembelian", "naskah-")
    assert tried or name.startswith(unworded)


def said_by(parts: Mapping[str, bytes]) -> list[str]:
    """The text of each paragraph of a paper that was rendered but not packed."""
    return [text_of(paragraph) for paragraph in etree.fromstring(parts["word/document.xml"]).iter(f"{W}p")]


def others(context: Mapping[str, Any]) -> Iterator[tuple[str, str, Any]]:
    """Each thing that rules decided or used, with a value that it does not have."""
    for kind in ("keputusan", "fakta", "parameter", "hasil"):
        for key, value in context[kind].items():
            if value is None or isinstance(value, str):
                yield kind, key, "lain-lain"
            elif isinstance(value, bool):
                yield kind, key, not value
            elif isinstance(value, int):
                yield kind, key, value + 1_000
            elif isinstance(value, date):
                yield kind, key, value + timedelta(days=400)
            elif isinstance(value, list):
                yield kind, key, [*value, "hal lain"]


@EVERY
def test_every_value_that_a_rule_decided_has_a_comment_on_itself(
    name: str, make: Any, engine: Engine, office: Profile
) -> None:
    for review in reviewed(engine, office, make(name))[2]:
        comments = comments_of(review.draft.content)
        for statement in review.statements:
            assert statement.asal != "aturan" or covers(comments, statement.isi), statement


@EVERY
def test_a_comment_cites_a_decision_in_full(name: str, make: Any, engine: Engine, office: Profile) -> None:
    """Row, rule, the regulation's words as they stand, every fact and number used, basis, and every reading."""
    case, result, reviews = reviewed(engine, office, make(name))
    law = Engine(engine.ruling(case).regulation)
    by_rule = {decision.aturan: decision for decision in result.keputusan}
    for review in reviews:
        for comment in comments_of(review.draft.content):
            if comment.text.startswith(ABOUT_THE_PAPER):
                continue
            decisions = [by_rule[rule] for rule in re.findall(r"aturan ([a-z0-9-]+);", comment.text)]
            assert decisions
            for decision in decisions:
                _assert_cited(comment.text, decision, law)


def _assert_cited(text: str, decision: Keputusan, engine: Engine) -> None:
    if PERBUP.find_row(decision.baris):
        assert f"Baris {decision.baris} (Pasal 4 ayat (1)" in text
    else:
        assert f"Baris {decision.baris}, aturan" in text
        assert SHIPPED.definitions.cite_as_amended(decision.sumber.pasal) in text
    assert f"Bunyi peraturan: “{decision.kutipan}”" in text
    titles = {name: engine.regulation.fakta[name].symbol.title for name in decision.fakta}
    if "tanggal" in titles and decision.id in collect_dated_decisions(engine.regulation):
        titles["tanggal"] = "Hari keputusan"
    for title in titles.values():
        assert f"{title} = " in text
    for name in decision.parameter:
        assert f"{engine.regulation.parameter[name].judul} = " in text
    assert f"Dasar: {decision.dasar}" in text
    for name in decision.anomali:
        anomaly = engine.regulation.anomali[name]
        assert f"{name}: {anomaly.catatan}" in text
        assert f"Bacaan yang diambil: {anomaly.bacaan}" in text
        assert f"Bacaan lain: {anomaly.alternatif}" in text


@EVERY
def test_a_comment_on_its_title_says_why_there_is_such_a_paper(
    name: str, make: Any, engine: Engine, office: Profile
) -> None:
    _, result, reviews = reviewed(engine, office, make(name))
    for review in reviews:
        texts = [comment.text for comment in comments_of(review.draft.content)]
        if review.paper.index is None:
            assert any("Naskah pelengkap" in text for text in texts)
            continue
        entry = result.dokumen[review.paper.index]
        why = next(text for text in texts if re.search(f"dihasilkan baris {entry.baris}[ ,]", text))
        assert f"“{entry.kutipan}”" in why


def test_a_number_is_commented_where_it_stands_and_so_is_its_sentence(engine: Engine, office: Profile) -> None:
    case = full_case("prakualifikasi-konsultansi-perpanjangan")
    _, review = review_of(engine, office, case, "ba-evaluasi-kualifikasi")
    value = comment_on(review, "4 (empat)")
    assert value.lines[0] == "Kuorum peserta setelah perpanjangan waktu: terpenuhi"
    assert "Nilai: Jumlah peserta setelah perpanjangan." in value.lines
    assert "Fakta: Jumlah peserta setelah perpanjangan = 4." in value.lines
    assert "Parameter: Kuorum peserta prakualifikasi = 3 (menurut peraturan)." in value.lines
    comments = [comment for comment in comments_of(review.draft.content) if comment.lines[0] == value.lines[0]]
    (sentence,) = [comment for comment in comments if comment.words.startswith("Sampai dengan batas")]
    assert sentence.words in paragraphs_of(review.paper.content)
    assert "Kata-kata ini dipilih oleh keputusan itu." in sentence.lines


def test_an_interpretation_says_what_was_read_how_and_how_else(engine: Engine, office: Profile) -> None:
    _, review = review_of(engine, office, full_case("tender"), "bapp")
    comment = comment_on(review, "Kerangka Acuan Kerja/spesifikasi teknis dan rancangan kontrak")
    kinds = [line.partition(":")[0] for line in comment.lines]
    assert kinds[-5:] == ["Dasar", "Penjelasan", "AN-23", "Bacaan yang diambil", "Bacaan lain"]
    assert "Dasar: tafsir AN-23" in comment.text


def test_a_number_that_the_case_set_for_itself_is_called_a_local_setting(engine: Engine, office: Profile) -> None:
    _, review = review_of(engine, office, LOCAL, "ba-evaluasi-kualifikasi")
    comments = covers(comments_of(review.draft.content), "2 (dua)")
    assert len(comments) == 2, "the bidders, and the quorum"
    for comment in comments:
        assert "Kuorum peserta prakualifikasi = 2 (setelan lokal kasus ini; menurut peraturan 3)" in comment.text
        assert "Dasar: setelan-lokal" in comment.text


def test_a_decision_that_was_not_taken_gets_no_comment(engine: Engine, office: Profile) -> None:
    _, review = review_of(engine, office, LOCAL, "ba-evaluasi-kualifikasi")
    comments = comments_of(review.draft.content)
    (quorum,) = [found for found in comments if found.words.startswith("Sampai dengan batas")]
    assert quorum.lines[0] == "Kuorum peserta prakualifikasi: terpenuhi"
    assert not [found for found in comments if "tidak diputuskan" in found.text]


def test_a_branch_with_a_table_is_commented_from_its_first_word_to_its_last(engine: Engine, office: Profile) -> None:
    _, review = review_of(engine, office, full_case("tender"), "ba-penetapan-pemenang")
    signed = comments_of(review.draft.content)[-1]
    assert signed.words.startswith("Kelompok Kerja Pemilihan 2 No. Nama dan NIP")
    last_row = "Nama Anggota Pokja Contoh NIP 00000000 000000 0 023 Anggota 3. ........................"
    assert f"{last_row} Tembusan:" in signed.words
    assert signed.words.endswith("Inspektorat Kabupaten Balangan")


def test_a_letterhead_that_a_decision_chose_is_told_on_the_title(engine: Engine, office: Profile) -> None:
    _, review = review_of(engine, office, full_case("tender-tanpa-perubahan-pa"), "ba-penetapan-pemenang")
    first = comments_of(review.draft.content)[0]
    assert "Kop surat mengikuti keputusan penetap-pemenang = pa-kpa" in first.text


def test_a_paper_that_no_row_names_says_so(engine: Engine, office: Profile) -> None:
    _, review = review_of(engine, office, full_case("tender"), "bapp")
    explainer = Explainer(engine.regulation, review.rendered.production, None, (), ())
    (line,) = explainer.comment(review.anchors[0])
    assert "tidak disebut dalam peraturan" in line


def test_the_watermark_stands_behind_every_page(engine: Engine, office: Profile) -> None:
    _, review = review_of(engine, office, full_case("tender"), "bapp")
    parts = parts_of(review.draft.content)
    assert list_watermarks(review.draft.content) == list_watermarks(review.paper.content) == ["KONSEP"]
    kinds = re.findall(rb'<w:headerReference [^>]*w:type="(\w+)"', parts["word/document.xml"])
    assert sorted(kinds) == [b"default", b"even", b"first"]


def test_a_paper_with_a_qr_code_has_it_in_its_draft_too(engine: Engine, office: Profile) -> None:
    for review in reviewed(engine, bearing_qr(office), full_case("tender"))[2]:
        assert "word/media/qr.png" in parts_of(review.paper.content)
        assert printed(review.draft.content) == printed(review.paper.content)


def test_drafts_are_the_same_bytes_every_time(engine: Engine, office: Profile) -> None:
    first = reviewed(engine, office, full_case("tender"))[2]
    second = make_reference(engine, office, full_case("tender")).reviews  # `reviewed` would return the same objects
    drafts = [[one.draft.content for one in reviews] for reviews in (first, second)]
    assert drafts[0] == drafts[1]


def test_drafts_do_not_bear_the_names_of_papers(engine: Engine, office: Profile) -> None:
    for review in reviewed(engine, office, full_case("tender"))[2]:
        assert review.draft.name == review.paper.name.replace(".docx", "-draf.docx")


def test_comments_are_by_the_program_on_the_day_of_the_case(engine: Engine, office: Profile) -> None:
    _, review = review_of(engine, office, full_case("tender"), "bapp")
    root = etree.fromstring(parts_of(review.draft.content)["word/comments.xml"])
    assert {tuple(one.attrib.values())[1:] for one in root} == {("pbj-rules", "2020-04-01T00:00:00Z", "PBJ")}


@pytest.mark.parametrize("law", [{}, {"regulasi": "berlaku"}])
def test_plain_tender_has_no_comment_on_another_method(engine, office, law):
    _, review = review_of(engine, office, load_case(7, law), "bahp")
    names = {name for anchor in review.anchors for name in anchor.names}
    assert "keputusan.kuorum_penawaran_perpanjangan" in names
    assert not [one.text for one in comments_of(review.draft.content) if "cepat" in one.text.lower()]
