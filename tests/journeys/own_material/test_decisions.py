"""A host reads a decision by its id, and a rule names the outcome of any law."""

import json
import pickle

import pytest
import yaml

from pbj_rules import InputError, Office, with_values
from tests.journeys.own_material.offices import AUDIT, FAILED, TENDER, write_folder
from tests.support.trials import subset

CONDITIONS = {
    "salah satu dari [pa-kpa, pa]": {"pa-kpa", "pa"},
    "!= pokja": {"pa-kpa", "pa"},
    "= pa-kpa": {"pa-kpa"},
    "= pa": {"pa"},
}


def test_a_decision_is_found_and_dumped(engine):
    result = pickle.loads(pickle.dumps(engine.evaluate(AUDIT)))
    assert result.get_decision("masa-audit").nilai == "default-30-hari"
    for dump in (yaml.safe_dump, yaml.dump):
        assert dump(engine.evaluate(AUDIT).get_decision("masa-audit").hasil) == "masa_audit_selesai: '2020-10-14'\n"


def test_a_repeated_decision_gives_its_last_outcome(engine):
    result = engine.evaluate(with_values(AUDIT, {"fakta.berkas_lengkap": [False, True]}))
    assert result.keputusan[0].nilai != result.get_decision(result.keputusan[0].id).nilai == "lengkap"


@pytest.mark.parametrize(
    ("case", "name", "code", "words"),
    [
        (TENDER, "penetap_pemenang", "keputusan-tidak-dikenal", "`penetap-pemenang`"),
        (
            TENDER | {"fakta": {"perubahan_dokumen": []}},
            "penetap-pemenang",
            "keputusan-belum-diambil",
            "jumlah_penawaran",
        ),
        (FAILED, "penetap-pemenang", "keputusan-belum-diambil", "berakhir"),
    ],
)
def test_a_missing_decision_says_why(engine, case, name, code, words):
    with pytest.raises(InputError, match=words) as caught:
        engine.evaluate(case).get_decision(name)
    assert caught.value.problems[0].kode == code


def open_with_condition(home, condition):
    memo = {"id": "memo", "jika": f"keputusan.penetap-pemenang {condition}", "kutipan": "ditetapkan PA"}
    row = {"label": "12b", "kegiatan": "Melapor bila ditetapkan PA", "dokumen": [memo]}
    rules = {
        "aturan/tender.yaml": json.dumps({"sop": "tender-seleksi", "baris": [row]}),
        "aturan/dokumen.yaml": "dokumen: [{id: memo, judul: Memo, jenis: surat}]",
    }
    return Office.open(write_folder(home, rules))


@pytest.mark.parametrize("condition", subset(CONDITIONS, slice(1)))
def test_a_rule_names_an_outcome_of_any_law(tmp_path, condition):
    engine = open_with_condition(tmp_path, condition).engine
    for law, budget, outcome in ((None, 10**12, "pa-kpa"), ("berlaku", 10**12, "pa"), ("berlaku", 10**9, "pokja")):
        result = engine.evaluate(
            with_values(TENDER, {"regulasi": law, "paket.pagu": budget, "fakta.sebab_gagal": "tidak-ada"})
        )
        assert result.get_decision("penetap-pemenang").nilai == outcome
        assert ("memo" in [one.id for one in result.dokumen]) == (outcome in CONDITIONS[condition])


def test_an_outcome_of_another_decision_is_refused(tmp_path):
    with pytest.raises(InputError, match="masuk"):
        open_with_condition(tmp_path, "= masuk").evaluate(TENDER)
