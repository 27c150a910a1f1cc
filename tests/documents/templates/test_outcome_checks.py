"""`pbj check` holds rules and papers together: no outcome is added without looking at its papers."""

import shutil

import pytest

from pbj_rules import Office
from pbj_rules.audit.checking import offices
from pbj_rules.cli.main import main
from pbj_rules.documents.lint.outcome_checks import check_premises, find_undeclared
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import rules_directory

ANCHOR = "                - id: pemilik-manfaat\n                  judul:"
DECISION = """\
                - id: uji-baru
                  judul: Keputusan baru
                  cabang:
                    - {aturan: uji-baru-ya, nilai: awal, jika: tanggal_pengumuman < 2026-11-01, lanjut: "10a"}
                    - {aturan: uji-baru-tidak, nilai: akhir, jika: tanggal_pengumuman >= 2026-11-01, lanjut: "10a"}
"""
UNDECLARED = "hasil `awal` dari keputusan `uji-baru` (peraturan-lkpp-3-2026) tidak dicatat naskah mana pun"


@pytest.fixture
def layer(tmp_path):
    """A copy of the newest layer with one more decision."""
    folder = shutil.copytree(rules_directory(), tmp_path / "rules") / "peraturan-lkpp-3-2026"
    text = (folder / "lapisan.yaml").read_text("utf-8")
    assert text.count(ANCHOR) == 1
    (folder / "lapisan.yaml").write_text(text.replace(ANCHOR, DECISION + ANCHOR), "utf-8")
    return folder


def test_every_shipped_outcome_is_declared():
    office = Office.open()
    laws = list(get_parts(office).library.values())
    assert len(laws) == 5
    assert find_undeclared(laws, office.templates.fields) == []
    assert check_premises(laws, office.templates) == []


def test_a_new_decision_in_a_shipped_layer_fails_the_check(layer, monkeypatch, capsys):
    monkeypatch.setattr(offices, "rules_directory", lambda: layer.parent)
    assert main(["check", str(layer)]) == 2
    assert UNDECLARED in " ".join(capsys.readouterr().err.split())


def test_a_new_decision_in_own_rules_needs_no_declaration(layer, capsys):
    assert main(["check", str(layer)]) == 0
    shown = " ".join(capsys.readouterr().out.split())
    assert "uji-baru" not in shown
    assert shown.endswith("Tidak ada kesalahan.")
