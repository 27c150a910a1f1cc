"""`pbj mutate --rules` names the row where a result departs from the accepted one."""

import pytest
from attrs import evolve

from pbj_rules.audit.mutation.scenarios import describe_difference
from pbj_rules.cli import mutate
from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import cases_in, rules_directory


@pytest.fixture(scope="module")
def result(oracle):
    case = {"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": 5}}
    return oracle.evaluate(case)


def test_error_is_placed_at_its_row(result):
    assert describe_difference(result, "buntu di tender-seleksi/8a")[0] == "tender-seleksi/8a"
    assert describe_difference(result, "buntu") == ("", "buntu")


def test_path_that_ends_early(result):
    found = describe_difference(result, evolve(result, jalur=result.jalur[:2]))
    assert found == ("prakualifikasi/2", "lanjut ke akhir, seharusnya prakualifikasi/3")


def test_missing_extra_and_changed_papers(result):
    *others, paper = result.dokumen
    fewer = evolve(result, dokumen=tuple(others))
    changed = evolve(result, dokumen=(*others, evolve(paper, kutipan="lain")))
    assert describe_difference(result, fewer) == (paper.baris, f"dokumen {paper.id} tidak dihasilkan")
    assert describe_difference(fewer, result) == (paper.baris, f"dokumen {paper.id} dihasilkan, seharusnya tidak")
    assert describe_difference(result, changed) == (paper.baris, f"dokumen {paper.id} berbeda dasarnya")


def test_decision_on_other_facts(result):
    other = evolve(result, keputusan=(evolve(result.keputusan[0], fakta={}),))
    assert describe_difference(result, other)[1].endswith("fakta -, seharusnya jumlah_peserta = 5")


@pytest.mark.parametrize(
    ("change", "words"),
    [({"peringatan": ("a", "b")}, "peringatan a, b, seharusnya -"), ({"kasus": "b"}, "hasilnya berbeda")],
)
def test_other_differences_are_placed_at_the_last_row(result, change, words):
    assert describe_difference(result, evolve(result, **change)) == (result.jalur[-1], words)


def test_command_prints_differences_by_row(monkeypatch, capsys):
    monkeypatch.setattr(mutate, "cases_in", lambda at: cases_in(at / "tender-seleksi"))
    assert main(["mutate", "--rules", str(rules_directory() / "perpres-12-2021")]) == 1
    shown = " ".join(capsys.readouterr().out.split())
    assert "tender-seleksi/8 keputusan kuorum-penawaran: nilai terpenuhi, seharusnya kurang" in shown
    assert "di luar masa berlaku" in shown
