"""An amendment ends with `sampai`, and each law then has its own value again."""

import pytest

from pbj_rules import Engine, RuleError
from pbj_rules.cli.main import main
from tests.engine.regulation.amendments.authoring import PERBUP, write_rules

AMENDMENT = """sejak: 2026-10-01
sampai: 2026-12-31
dasar_hukum: Perbup 4/2026
parameter: [{id: kuorum_penawaran, nilai: 2}]
"""
ENTRY = """parameter:
  - {id: kuorum_penawaran, nilai: 2, sejak: 2026-10-01, sampai: 2026-12-31, dasar_hukum: Perbup 4/2026}
"""
BRANCHES = """sop: tender-seleksi
baris:
  - label: "8"
    keputusan:
      - id: kuorum-penawaran
        cabang:
          - {aturan: kuorum-penawaran-terpenuhi, jika: jumlah_penawaran >= 2, DATED}
          - {aturan: kuorum-penawaran-kurang, jika: jumlah_penawaran < 2, DATED}
""".replace("DATED", "sejak: 2026-10-01, sampai: 2026-12-31, hanya_daerah: true")
DAYS = ["2026-09-30", "2026-10-01", "2026-12-31", "2027-01-01"]
BOTH = pytest.mark.parametrize("rules", [AMENDMENT, ENTRY], ids=["amendment", "entry"])


def write_change(folder, rules):
    name = "parameter" if rules.startswith("parameter") else "kuorum"
    return write_rules(folder, **{name: rules})


def list_quorums(engine, law):
    """Return the fewest bids that suffice on the day before, the first day, the last, and the day after."""
    quorums = []
    for day in DAYS:
        for bids in range(1, 6):
            case = {"tanggal": day, "regulasi": law, "fakta": {"jumlah_penawaran": bids}}
            if engine.decide("kuorum-penawaran", case).nilai == "terpenuhi":
                quorums.append(bids)
                break
    return quorums


@BOTH
def test_a_change_holds_from_its_first_day_to_its_last(rules, tmp_path):
    engine = Engine.default(write_change(tmp_path, rules))
    assert list_quorums(engine, PERBUP) == [3, 2, 2, 3]
    assert list_quorums(engine, "berlaku") == [1, 2, 2, 1]


def test_a_change_for_the_district_alone_leaves_national_law(tmp_path):
    engine = Engine.default(write_change(tmp_path, BRANCHES))
    assert list_quorums(engine, PERBUP) == [3, 2, 2, 3]
    assert list_quorums(engine, "berlaku") == [1, 1, 1, 1]


@pytest.mark.lama
def test_an_earlier_amendment_returns_when_a_later_one_ends(tmp_path):
    earlier = "sejak: 2026-01-01\ndasar_hukum: Perbup 1/2026\nparameter: [{id: kuorum_penawaran, nilai: 4}]\n"
    engine = Engine.default(write_rules(tmp_path, lama=earlier, kuorum=AMENDMENT))
    assert list_quorums(engine, PERBUP) == [4, 2, 2, 4]


@BOTH
def test_a_last_day_before_the_first_is_refused_at_its_line(rules, tmp_path):
    with pytest.raises(RuleError) as refusal:
        Engine.default(write_change(tmp_path, rules.replace("2026-12-31", "2026-09-30")))
    problem = refusal.value.problems[0]
    assert "`sampai` mendahului `sejak`" in problem.message
    assert problem.file.endswith(("kuorum.yaml", "parameter.yaml"))
    assert problem.line == 2


@BOTH
@pytest.mark.lama
@pytest.mark.sample(1)
def test_diff_names_the_last_day(rules, tmp_path, capsys):
    main(["diff", PERBUP, str(write_change(tmp_path / "aturan", rules))])
    assert "sejak 1 Oktober 2026, sampai 31 Desember 2026" in " ".join(capsys.readouterr().out.split())
