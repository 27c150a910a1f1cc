"""Amounts with sen stay exact from the case file to decisions and papers."""

import io
import json
from decimal import Decimal

import docx
import jsonschema
import pytest

from pbj_rules import Engine, Office, Result
from pbj_rules.engine.analysis.domains import Domains
from pbj_rules.engine.analysis.nearest import why_not
from pbj_rules.engine.language.tree import Compare, Kind, Literal, Operator, Type
from pbj_rules.office.schemas import answers


def tender(pagu, **more):
    facts = {"perubahan_dokumen": [], "jumlah_penawaran": 3}
    package = {"jenis": "Jasa Lainnya", "pagu": pagu}
    return {"kasus": "sen", "sop": "tender-seleksi", "tanggal": "2020-04-01", "paket": package, "fakta": facts, **more}


@pytest.mark.parametrize("evaluator", ["plain", None])
@pytest.mark.parametrize("threshold", [10**11, 10**15 - 1, Decimal("999999999999998.50")])
def test_one_sen_crosses_a_threshold(evaluator, threshold):
    engine = Engine.default(evaluator=evaluator)
    for step, value in (("-0.01", "pokja"), ("0", "pokja"), ("0.01", "pa-kpa")):
        pagu = threshold + Decimal(step)
        decision = engine.evaluate(tender(pagu, parameter={"ambang_pa_umum": threshold})).keputusan[-1]
        assert (decision.nilai, decision.fakta["paket.pagu"]) == (value, pagu)


def test_case_and_result_round_trip_through_json(engine):
    case = engine.read(tender("Rp1.399.812.345,6", parameter={"ambang_pa_umum": 5.5}))
    result = engine.evaluate(case)
    file, plain = json.loads(json.dumps([case.to_dict(), result.to_dict()]))
    assert file["paket"]["pagu"] == plain["keputusan"][-1]["fakta"]["paket.pagu"] == "1399812345.60"
    assert (engine.read(file), Result.from_dict(plain)) == (case, result)
    assert Result.from_dict(plain).keputusan[-1].fakta["paket.pagu"] == Decimal("1399812345.60")
    jsonschema.Draft202012Validator(engine.schema()).validate(file)
    jsonschema.Draft202012Validator(answers()["hasil.schema.json"]).validate(plain)


def test_why_not_starts_from_an_amount_with_sen(engine):
    (change,) = why_not(engine, tender("100000000000.01"), "penetap-pemenang=pokja").ways[0].perubahan
    assert (change.dari, change.menjadi) == (Decimal("100000000000.01"), 10**11)


def test_proofs_try_an_amount_between_neighbouring_rupiah(engine):
    pagu = engine.regulation.fakta["paket.pagu"].symbol
    conditions = [Compare(pagu, Operator.EQ, Literal(mark, Type(Kind.RUPIAH))) for mark in (100, 101)]
    assert Decimal("100.01") in Domains(engine.regulation).of(conditions)[pagu]


def test_the_hps_prints_lines_tax_and_words_with_sen():
    office = Office.open()
    lines = [{"volume": "3 m3", "harga_satuan": "65.000,50"}, {"volume": 2.5, "harga_satuan": 1001}]
    case = office.engine.read(
        {
            "kasus": "sen",
            "sop": "persiapan-pengadaan",
            "tanggal": "2023-04-03",
            "paket": {"hps": 219229.44},
            "fakta": {"spek_rab_disetujui": True, "perlu_pendampingan": True},
            "isian": {"hps": {"rincian": lines}},
        }
    )
    (paper,) = office.render(case, only=["hps"])
    text = "".join(docx.Document(io.BytesIO(paper.content)).element.xpath("//w:t/text()"))
    for expected in ("Rp195.001,50", "Rp2.502,50", "Rp21.725,44", "Rp219.229,44", "rupiah empat puluh empat sen"):
        assert expected in text
