"""Listed, not listed, may be listed: the same under both evaluators."""

from collections import defaultdict
from datetime import date
from random import Random

import pytest
from attrs import evolve

from pbj_rules import Engine, InputError
from pbj_rules.engine.sanctions.blacklist import Blacklist
from pbj_rules.engine.sanctions.identity import compare_identities, identify
from pbj_rules.engine.sanctions.index import Index
from tests.engine.sanctions.firms import ENTRY, FIRM, INPUTS, MASK, OFFICE, OTHER, open_with_list, registration, verdict

SPELLINGS = (
    "PT. CONTOH DUA", "P.T. Contoh-Dua", "Contoh Dua, PT", "PT.CONTOH  DUA (Persero) Tbk.", "CV Contoh Dua",
    "ContohDua", "PT Tjontoh Doea", "PT Contoh Dua Cabang Paringin", "KSO PT Contoh Dua - PT Rekaan Tiga",
    "PT Cotnoh Dua", "PTCONTOH DUA", "PT Contoh Dua Abadi", "PT\u00a0Cóntoh\u200b Dua",
)  # fmt: skip
CHANGES = [
    ({"nama": "PT Nama Lama"}, "masuk"),
    ({"npwp": 22223334735000}, "masuk"),
    ({"status": "Published"}, "masuk"),
    ({"status": "EXPIRED", "tanggal_status": "2027-02-09"}, "masuk"),
    ({"status": "\uff21ktif"}, "masuk"),
    ({"status": "CANCELED"}, "tidak-masuk"),
    ({"status": "EXPIRED", "selesai": "N/A", "tanggal_status": "2026-05-01"}, "tidak-masuk"),
    ({"npwp": "03.555.333.4-735.000"}, "tidak-masuk"),
    ({"npwp": "**.***.781.*-*35.***"}, "tidak-masuk"),
    ({"npwp": MASK, "nama": "PT Rekaan Tiga"}, "tidak-masuk"),
    ({"npwp": "03.222.333.4-735.000"}, "tanya"),
    ({"npwp": "**.***.334.*-*35.***"}, "tanya"),
    ({"npwp": MASK, "nama": "PT Contoh Tiga"}, "tanya"),
    ({"npwp": MASK, "selesai": "2026-06-14"}, "tidak-masuk"),
    ({"mulai": "2026-06-16", "selesai": "N/A"}, "tidak-masuk"),
    ({"npwp": "02.222.333.4-731.001", "nama": "PT Nama Lama"}, "tanya"),
    ({"npwp": "02.222.333.4-***.***", "nama": "PT Nama Lama"}, "tanya"),
    ({"npwp": "**.***.333.*-*31.***"}, "tanya"),
    ({"selesai": "N/A"}, "tanya"),
    ({"mulai": "2028-01-01"}, "tanya"),
    *(({"status": status}, "tanya") for status in ("CANCELED_TEMPORARY", "EXPIRED", "digugat")),
    *(({"npwp": npwp}, "tanya") for npwp in (None, "-", "N/A", "0" * 15, "*" * 15, "2,22233E+13", "6311000000000007")),
    *(({"npwp": MASK, "nama": name}, "tanya") for name in SPELLINGS),
]


@pytest.mark.parametrize(("change", "expected"), CHANGES, ids=str)
def test_entry_against_the_applicant(engine, oracle, change, expected):
    case = engine.read(registration(daftar_hitam=[{**ENTRY, **change}]))
    result = engine.evaluate(case)
    assert verdict(result.to_dict()) == expected
    assert any("`daftar_hitam[1]`" in warning for warning in result.peringatan) is (expected == "tanya")
    assert result == oracle.evaluate(case)
    assert engine.read(case.to_dict()) == case
    doubt = compare_identities(identify(FIRM), identify(case.daftar_hitam[0]))
    assert Index(case.daftar_hitam).find(FIRM).get(0) == doubt


@pytest.mark.parametrize(("answer", "status"), [("ya", "ditolak"), ("tidak", "selesai")])
def test_officer_settles_a_doubt_either_way(engine, answer, status):
    case = engine.answer(INPUTS / "pemohon-tersamar.yaml", "masuk_daftar_hitam", answer)
    assert engine.evaluate(case.to_dict()).status == status


def test_certain_match_outweighs_a_doubt(engine):
    case = registration(daftar_hitam=[{**ENTRY, "npwp": MASK}, ENTRY])
    assert engine.evaluate(case).status == "ditolak"
    with pytest.raises(InputError, match="bertentangan"):
        engine.read({**case, "fakta": {"masuk_daftar_hitam": "tidak"}})


@pytest.mark.parametrize("npwp", ["N/A", MASK, "0" * 15])
@pytest.mark.parametrize("firm", [FIRM, OTHER])
def test_applicant_without_a_whole_npwp_is_asked_about(engine, firm, npwp):
    case = registration({**firm, "npwp": npwp}, daftar_hitam=[{**ENTRY, "npwp": npwp}])
    assert verdict(engine.evaluate(case).to_dict()) == "tanya"


@pytest.mark.parametrize(("day", "stale"), [("2026-05-15", True), ("2026-05-16", False), ("2026-12-01", False)])
def test_list_is_stale_against_the_day_of_the_case(engine, day, stale):
    result = engine.evaluate(registration(OTHER, daftar_hitam=[ENTRY], sumber_daftar_hitam={"tanggal": day}))
    assert any("usang" in warning for warning in result.peringatan) is stale


def test_empty_list_is_said_to_be_empty():
    own = OFFICE.evaluate(registration(daftar_hitam=[]))
    shared = open_with_list(Blacklist.of([])).evaluate(registration())
    assert (verdict(own.to_dict()), verdict(shared.to_dict())) == ("tidak-masuk", "tanya")
    assert own.peringatan == shared.peringatan == ("daftar hitam kosong: tidak ada entri yang dibandingkan",)


WORDS = """Abadi Agung Alam Anugerah Bangun Banua Berkah Bersama Bina Borneo Bumi Cahaya Cipta Citra Daya Gemilang Graha
Indah Jaya Karya Kencana Lestari Maju Makmur Mandiri Mitra Mulia Nusa Perkasa Persada Pratama Prima Putra Putri Raya
Sarana Sejahtera Sentosa Sinar Utama"""


@pytest.mark.lama
def test_five_thousand_masked_entries():
    """Names come from forty common words, so 8 % of the unrelated firms have a namesake in the list.

    A sixth of them share a word with an entry whose visible digits fit, and must be asked about.
    """
    random = Random(22)
    names = [" ".join(random.sample(WORDS.split(), 3)) for _ in range(10_000)]
    numbers = [f"{root:09}{random.randrange(730, 736)}000" for root in random.sample(range(10**7, 10**9), 10_000)]
    days = {"mulai": date(2026, 1, 1), "selesai": date(2026, 12, 31)}
    entries = [
        {"nama": f"PT {name.upper()}", "npwp": f"**.***.{npwp[5:8]}.*-*{npwp[10:12]}.***", **days}
        for name, npwp in zip(names[:5000], numbers, strict=False)
    ]
    engine = evolve(Engine.default(evaluator="plain"), blacklist=Blacklist.of(entries))
    forms = ("PT. {}", "{}, PT", "P.T. {} (Persero)", "{}")
    firms = [
        {"nama": random.choice(forms).format(name), "npwp": random.choice((npwp, f"0{npwp}", f"{int(npwp)}.0"))}
        for name, npwp in zip(names, numbers, strict=True)
    ]
    asked = [engine.questions(registration(firm))[0].fakta == "masuk_daftar_hitam" for firm in firms]
    listed_words = defaultdict(set)
    for name, npwp in zip(names[:5000], numbers, strict=False):
        listed_words[npwp[5:8], npwp[10:12]].update(name.split())
    doubtful, unrelated = [], []
    for name, npwp, is_asked in zip(names, numbers, asked, strict=True):
        shares_word = not listed_words[npwp[5:8], npwp[10:12]].isdisjoint(name.split())
        (doubtful if shares_word else unrelated).append(is_asked)
    assert all(asked[:5000])
    assert all(doubtful)
    assert len(unrelated) > 4000
    assert sum(unrelated) < 50


@pytest.mark.parametrize(
    ("day", "expected"),
    [("2026-02-09", "tidak-masuk"), ("2026-02-10", "tanya"), ("2027-02-09", "tanya"), ("2027-02-10", "tidak-masuk")],
)
def test_a_masked_match_is_asked_about_from_its_first_day_to_its_last(day, expected):
    case = registration(tanggal=day, daftar_hitam=[{**ENTRY, "npwp": MASK}])
    assert verdict(OFFICE.evaluate(case).to_dict()) == expected
