"""A decision, a rule and a fact are told in whole sentences, the same for every reader."""

from __future__ import annotations

from pbj_rules import Engine
from pbj_rules.engine.explanation.cases import CaseTeller
from pbj_rules.engine.explanation.facts import possible_answers
from pbj_rules.engine.explanation.rules import RuleTeller, activity_in_short

TENDER = {
    "kasus": "x",
    "sop": "tender-seleksi",
    "tanggal": "2020-04-01",
    "parameter": {"kuorum_penawaran": 2},
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 2},
}


def told(engine: Engine, regulation: str, name: str, **more) -> dict[str, str]:
    engine = engine.under(regulation)
    result = engine.evaluate(engine.read({**TENDER, "regulasi": regulation, **more}))
    return CaseTeller(engine.regulation).decision(next(one for one in result.keputusan if one.id == name))


def test_a_decision_says_why_by_which_words_and_how_surely(engine: Engine) -> None:
    said = told(engine, "perbup-balangan-21-2020", "kuorum-penawaran")
    assert said["karena"] == "jumlah penawaran adalah 2, sudah mencapai kuorum penawaran tender/seleksi, yaitu 2"
    assert said["parameter"].endswith("= 2 (setelan lokal kasus ini; menurut tafsir 3)")
    assert said["bunyi peraturan"] == "“Jika jumlah peserta terpenuhi maka dilanjutkan dengan pembukaan dokumen”"
    assert said["dasar"].startswith("setelan-lokal, yaitu")
    assert "menurut" not in said


def test_words_of_another_law_are_told_with_their_article(engine: Engine) -> None:
    assert "Pasal 51" not in str(told(engine, "perpres-12-2021", "kuorum-penawaran"))  # the case sets 2
    said = told(engine, "perpres-12-2021", "kuorum-penawaran", parameter={})
    assert said["menurut"] == "Pasal 51 ayat (2) huruf b Perpres 12/2021"
    assert "satu penawaran sudah cukup" in said["isinya"]


def test_what_is_empty_is_not_said_to_be_so_twice(engine: Engine) -> None:
    said = told(engine, "perbup-balangan-21-2020", "adendum")
    assert said["karena"] == "perubahan dokumen pemilihan tidak ada isinya"


def test_a_row_is_told_without_the_branches_that_its_decision_says(engine: Engine) -> None:
    row = engine.regulation.row("tender-seleksi/8")
    assert activity_in_short(row) == "Mengunduh dokumen penawaran"
    sentences = [str(paragraph) for paragraph in RuleTeller(engine.regulation).rules(row)]
    assert "Keputusan: Kuorum penawaran." in sentences
    assert any("(3), maka terpenuhi; lanjut ke baris\N{NO-BREAK SPACE}10. TAFSIR AN-34" in one for one in sentences)


def test_an_actor_who_is_not_sure_is_told_as_such(engine: Engine) -> None:
    rows = engine.regulation.sop["registrasi-auditor"].baris
    told = {label: str(next(RuleTeller(engine.regulation).row(row))) for label, row in rows.items()}
    assert [label for label, text in told.items() if "BELUM PASTI" in text] == ["2", "4", "5", "8", "9"]


def test_the_answers_to_a_question_are_named(engine: Engine) -> None:
    assert possible_answers(engine.regulation.fakta["jumlah_peserta"]) == "bilangan bulat (peserta)"
    assert possible_answers(engine.regulation.fakta["paket.jenis"]).startswith("salah satu dari barang, ")
