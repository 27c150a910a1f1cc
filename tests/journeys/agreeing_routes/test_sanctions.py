"""A remark keeps an ended sanction in doubt for two years, and a host gives its blacklist once."""

import pickle
from datetime import date

from pbj_rules import Office
from tests.journeys.agreeing_routes.cases import (
    DAY,
    FIRM,
    FURTHER_FIRM,
    LISTED_APPLICANT,
    OTHER_FIRM,
    RUNNING,
    SCREENING,
    UNANSWERED,
    ask,
    catch_problem,
)
from tests.office.hosting.cases import EXAMPLE

ENDED = {**FIRM, "mulai": "2021-06-01", "selesai": "2022-05-31", "keterangan": "Putus kontrak"}
CLEARED = "tidak-masuk"


def test_a_remark_keeps_an_ended_sanction_in_doubt_for_two_years():
    for changes, day, expected in [
        ({}, "2027-02-10", CLEARED),
        ({"keterangan": "Selesai"}, "2027-02-10", CLEARED),
        ({}, "2022-05-31", "masuk"),
        ({}, "2022-06-01", UNANSWERED),
        ({}, "2024-05-31", UNANSWERED),
        ({}, "2024-06-01", CLEARED),
        ({"npwp": "02.468.***.*-***.000"}, "2024-05-31", UNANSWERED),
        ({"npwp": "02.468.***.*-***.000"}, "2024-06-01", CLEARED),
        ({"selesai": "2024-02-29"}, "2026-02-28", UNANSWERED),
        ({"selesai": "2024-02-29"}, "2026-03-02", CLEARED),
        ({"status": "berakhir"}, "2022-06-01", CLEARED),
        ({"status": "berlaku"}, "2027-02-10", UNANSWERED),
        ({"status": "Tayang"}, "2027-02-10", UNANSWERED),
    ]:
        values = {"tanggal": day, "daftar_hitam": [ENDED | changes]}
        assert ask(EXAMPLE, SCREENING, values | {"penyedia": [FIRM]}) == expected, (changes, day)
        further = CLEARED if expected == CLEARED else FURTHER_FIRM
        assert ask(EXAMPLE, SCREENING, values | {"penyedia": [OTHER_FIRM, FIRM]}) == further, (changes, day)
        whole = EXAMPLE.engine.evaluate(values | {"kasus": "a", "sop": "registrasi-penyedia", "penyedia": [FIRM]})
        assert [decision.nilai for decision in whole.keputusan] == ([] if expected == UNANSWERED else [expected])


def test_a_remark_on_a_sanction_without_a_real_end_is_answered_or_refused():
    for end in ("9999-12-31", "9999-01-01", "9998-12-31", "2999-12-31", None):
        with_remark, without = (
            ask(EXAMPLE, SCREENING, {"penyedia": [FIRM], "daftar_hitam": [RUNNING | {"selesai": end} | more]})
            for more in ({"keterangan": "selamanya"}, {})
        )
        assert with_remark == without != CLEARED, end


def test_a_blacklist_that_is_given_once_decides_as_that_of_a_case():
    others = [RUNNING | {"nama": f"PT Nomor {n}", "npwp": f"07{n:07}735000"} for n in range(3000)]
    entry = RUNNING | {"mulai": date(2026, 6, 1), "nomor_sk": "7/SK/2026"}
    office = Office.open(blacklist=iter([*others, entry]))
    for asked in (office, office.engine, pickle.loads(pickle.dumps(office))):
        decision = asked.decide(SCREENING, DAY | {"penyedia": [FIRM]})
        assert decision.nilai == "masuk"
        assert "7/SK/2026" in " ".join(decision.peringatan)
        assert ask(asked, SCREENING, {"penyedia": [OTHER_FIRM]}) == CLEARED
        assert ask(asked, SCREENING, {"penyedia": [OTHER_FIRM, FIRM]}) == FURTHER_FIRM
    case = DAY | {"kasus": "a", "sop": "registrasi-penyedia", "penyedia": [FIRM]}
    assert office.evaluate(case).status == "ditolak"
    assert office.evaluate(LISTED_APPLICANT).status == "ditolak"


def test_an_empty_blacklist_clears_as_in_a_case_and_none_asks():
    assert ask(EXAMPLE, SCREENING, {"penyedia": [FIRM], "daftar_hitam": []}) == CLEARED
    assert ask(Office.open(blacklist=[]), SCREENING, {"penyedia": [FIRM]}) == CLEARED
    assert ask(EXAMPLE, SCREENING, {"penyedia": [FIRM]}) == UNANSWERED


def test_an_invalid_entry_is_refused_with_its_number():
    for entry in (RUNNING | {"mulai": "kemarin"}, RUNNING | {"akhir": "2027-01-01"}, "CV Uji", None, {"nama": {1}}):
        assert catch_problem(Office.open, blacklist=[RUNNING, entry]).path.startswith("blacklist[2]"), entry


def test_a_sanction_that_ends_before_it_begins_is_doubted_as_in_a_case():
    entries = [RUNNING | {"mulai": "2027-05-31", "selesai": "2026-06-01"}]
    assert ask(EXAMPLE, SCREENING, {"penyedia": [FIRM], "daftar_hitam": entries}) == UNANSWERED
    assert ask(Office.open(blacklist=entries), SCREENING, {"penyedia": [FIRM]}) == UNANSWERED


def test_arguments_of_a_wrong_type_are_refused():
    for blacklist in ("hitam.csv", RUNNING, 3):
        assert catch_problem(Office.open, blacklist=blacklist).kode == "argumen-salah"
    for profile in ({"kantor": {"nama": "Uji"}}, {}, EXAMPLE.profile, 3, b"profil.yaml"):
        assert catch_problem(Office.open, profile=profile).kode == "argumen-salah"


def test_a_doubtful_entry_is_numbered_only_in_the_list_that_the_caller_gave():
    entries = [RUNNING | OTHER_FIRM, RUNNING | {"npwp": "02.468.***.*-***.000"}]
    own = catch_problem(EXAMPLE.decide, SCREENING, DAY | {"penyedia": [FIRM], "daftar_hitam": entries})
    shared = catch_problem(Office.open(blacklist=entries).decide, SCREENING, DAY | {"penyedia": [FIRM]})
    assert "`daftar_hitam[2]`" in own.remedy
    assert shared.remedy == own.remedy.replace("Entri `daftar_hitam[2]`", "Entrinya")
