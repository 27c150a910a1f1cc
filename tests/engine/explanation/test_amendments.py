"""What two versions of rules have differently: everything, each thing once, in the words of both, with its reason."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

from pbj_rules import Engine
from pbj_rules.audit.mutation.mutants import TARGET, Mutant, mutants
from pbj_rules.engine.explanation.amendments import Amendment, amendments
from pbj_rules.engine.regulation.citations import Basis
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.runtime.resources import DEFAULT_REGULATION, rules_directory

LEAVE = Path(__file__).parents[3] / "docs" / "contoh" / "kecamatan-misal" / "aturan"
NEW_ROW = """\
  - label: "2"
    kegiatan: Memeriksa berkas permohonan
    pelaksana: {peran: kasubbag-umum}
    waktu: 1 hari
"""


def test_whatever_is_altered_is_told_at_its_row_and_nothing_else(engine: Engine) -> None:
    def can_be_written(one: Mutant) -> bool:
        """A row that follows the order of the table cannot lead elsewhere and still follow it."""
        row = engine.regulation.row(one.baris) if one.baris is not None else None
        return one.jenis != TARGET or row is None or row.lanjut is None or row.lanjut.dasar is not Basis.ORDER

    altered = [one for one in mutants(engine.regulation) if can_be_written(one)][::41]
    assert len(altered) > 30
    for one in altered:
        told = amendments(engine.regulation, one.regulation)
        assert 1 <= len(told) <= 2, (
            f"{one.tempat}: {one.ubahan}"
        )  # two branches that change places, a paper for another
        assert all(each.dahulu != each.kini for each in told)
        assert one.baris is None or {each.baris for each in told} == {(one.baris,)}


def test_a_new_row_is_told_once_and_so_are_the_new_numbers_of_those_below(tmp_path: Path) -> None:
    newer = tmp_path / "aturan"
    shutil.copytree(LEAVE, newer)
    table = (newer / "cuti.yaml").read_text(encoding="utf-8")
    moved = re.sub(r'((?:label|lanjut): )"([2-5])"', lambda found: f'{found[1]}"{int(found[2]) + 1}"', table)
    (newer / "cuti.yaml").write_text(moved.replace('  - label: "3"', f'{NEW_ROW}  - label: "3"', 1), encoding="utf-8")
    numbers, row = amendments(load_regulation(LEAVE), load_regulation(newer))
    assert (numbers.dahulu, numbers.kini) == ("2, 3, 4, 5", "3, 4, 5, 6")
    assert (row.baris, row.dahulu) == (("cuti/2",), None)
    assert row.kini is not None
    assert row.kini.startswith("Memeriksa berkas permohonan\n")


def test_rows_that_a_law_abolished_are_told_together_with_its_article() -> None:
    old, new = (load_regulation(rules_directory() / name) for name in (DEFAULT_REGULATION, "perpres-12-2021"))
    (abolished,) = (one for one in amendments(old, new) if one.jenis == "baris" and one.kini is None)
    assert abolished.baris == tuple(f"pelaksanaan-kontrak/{number}" for number in range(15, 20))
    assert abolished.tempat == "Baris 15 sampai dengan 19"
    assert reasons(abolished).startswith("Pasal ")
    assert "PjPHP" in reasons(abolished)


def reasons(of: Amendment) -> str:
    return " ".join(map(str, of.sebab))
