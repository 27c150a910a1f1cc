"""A case that an application answers question by question."""

from __future__ import annotations

import json
import random
from typing import Any

import pytest

from pbj_rules import Case, Engine, InputError, Question
from tests.support.drawing import draw_answer
from tests.support.trials import subset


def begun(engine: Engine, sop: str, **parts: Any) -> Case:
    return engine.read({"kasus": "uji", "sop": sop, "tanggal": "2020-04-01", **parts})


def only_question(engine: Engine, case: Case) -> Question:
    (question,) = engine.questions(case)
    return question


def test_a_question_says_all_that_a_form_needs(engine: Engine) -> None:
    question = only_question(
        engine, begun(engine, "pelaksanaan-kontrak", fakta={"hasil_disetujui": False, "sepakat": False})
    )
    assert question.to_dict() == {
        "fakta": "keputusan_pa",
        "pertanyaan": engine.regulation.fakta["keputusan_pa"].pertanyaan,
        "tipe": "pilihan",
        "pilihan": ["menerima", "evaluasi-ulang", "penawaran-ulang", "tender-ulang"],
        "satuan": "",
        "baris": "pelaksanaan-kontrak/5",
        "kunjungan": 1,
        "wajib": True,
    }


def test_an_answer_gives_a_new_case_and_leaves_the_old_one(engine: Engine) -> None:
    case = begun(engine, "prakualifikasi")
    answered = engine.answer(case, "jumlah_peserta", 5)
    assert case.fakta == {}
    assert answered == begun(engine, "prakualifikasi", fakta={"jumlah_peserta": 5})
    assert only_question(engine, answered).fakta == "jumlah_lulus"
    finished = engine.answer(answered, "jumlah_lulus", 3)
    assert engine.questions(finished) == ()


def test_one_answer_serves_one_visit(engine: Engine) -> None:
    case = begun(engine, "persiapan-pemilihan")
    for visit in (1, 2, 3):
        assert (only_question(engine, case).fakta, only_question(engine, case).kunjungan) == ("dokumen_lengkap", visit)
        case = engine.answer(case, "dokumen_lengkap", visit == 3)
    assert case.to_dict()["fakta"] == {"dokumen_lengkap": [False, False, True]}
    assert only_question(engine, case).fakta == "metode_kualifikasi"


@pytest.mark.parametrize("words", [[], ["hps"], ["hps", "lainnya"]])
def test_a_list_is_one_answer(engine: Engine, words: list[str]) -> None:
    case = engine.answer(begun(engine, "tender-seleksi"), "perubahan_dokumen", words)
    assert case.fakta == {"perubahan_dokumen": (tuple(words),)}
    assert engine.read(case.to_dict()) == case


def test_the_package_is_asked_for_and_answered_too(engine: Engine) -> None:
    case = begun(engine, "tender-seleksi", fakta={"perubahan_dokumen": [], "jumlah_penawaran": 3})
    assert [question.fakta for question in engine.questions(case)] == ["paket.jenis", "paket.pagu"]
    case = engine.answer(engine.answer(case, "paket.pagu", 10**9), "paket.jenis", "barang")
    assert case.paket == {"pagu": 10**9, "jenis": "barang"}
    assert only_question(engine, case).fakta == "ada_sanggah"


def test_what_nobody_waits_for_may_still_be_told_once_its_row_is_reached(engine: Engine) -> None:
    case = begun(engine, "registrasi-auditor")
    assert [question.fakta for question in engine.questions(case, optional=True)] == ["berkas_lengkap"]
    with pytest.raises(InputError, match="tidak ditanyakan sekarang"):
        engine.answer(case, "masa_audit_selesai", "2020-06-30")
    case = engine.answer(case, "berkas_lengkap", True)
    assert only_question(engine, case).fakta == "sudah_pelatihan"
    for state in (case, engine.answer(case, "sudah_pelatihan", True)):
        (*_, offered) = engine.questions(state, optional=True)
        assert (offered.fakta, offered.tipe, offered.wajib) == ("masa_audit_selesai", "tanggal", False)
        told = engine.answer(state, "masa_audit_selesai", "2020-06-30")
        assert engine.evaluate(state).keputusan[1].nilai == "default-30-hari"
        assert engine.evaluate(told).keputusan[1].hasil == {"masa_audit_selesai": "2020-06-30"}
        assert engine.questions(told, optional=True) == engine.questions(state)


def test_a_fact_that_is_not_asked_for_is_refused(engine: Engine) -> None:
    case = begun(engine, "prakualifikasi")
    for name in ("jumlah_lulus", "tidak_ada", "paket.pagu"):
        with pytest.raises(InputError, match=r"tidak ditanyakan sekarang .*jumlah_peserta"):
            engine.answer(case, name, 3)


@pytest.mark.parametrize("value", [-1, 2.5, "banyak", [3, 4], None, True])
def test_an_answer_that_does_not_fit_is_refused_by_its_place(engine: Engine, value: Any) -> None:
    with pytest.raises(InputError) as refused:
        engine.answer(begun(engine, "prakualifikasi"), "jumlah_peserta", value)
    assert [problem.path for problem in refused.value.problems] == ["fakta.jumlah_peserta"]


@pytest.mark.parametrize("seed", subset(range(6), slice(1)))
def test_answering_what_is_asked_ends_every_case_of_every_sop(engine: Engine, seed: int) -> None:
    """Under every regulation; what is asked is what the result says that it waits for, and each state can be stored."""
    rng = random.Random(seed)
    for name in engine.regulations:
        for sop in engine.regulations[name].sop:
            case = begun(engine, sop, regulasi=name)
            for _ in range(200):
                questions = engine.questions(case)
                waiting = engine.evaluate(case).menunggu
                assert [(one.fakta, one.baris) for one in questions] == [(one.fakta, one.baris) for one in waiting]
                if not questions:
                    break
                fact = engine.regulations[name].fakta[rng.choice(questions).fakta]
                value = draw_answer(fact, case.tanggal, rng)
                case = engine.answer(case, fact.id, value)
                assert engine.read(json.loads(json.dumps(case.to_dict()))) == case
            else:
                pytest.fail(f"{sop} asks without end")
