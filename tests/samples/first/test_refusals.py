"""What `pbj run --final` shows when it refuses an edited sample's papers."""

import json

import pytest
import yaml

from pbj_rules import with_values
from pbj_rules.cli.main import main
from tests.samples.first.edits import load_sample


@pytest.fixture
def refuse(tmp_path, capsys):
    def run(name, values, *options):
        file = tmp_path / "kasus.yaml"
        file.write_text(yaml.safe_dump(with_values(load_sample(name), values)), "utf-8")
        assert main(["run", str(file), "--final", "--out", str(tmp_path / "keluaran"), *options]) == 2
        assert not list(tmp_path.rglob("*.docx"))
        return capsys.readouterr()

    return run


@pytest.mark.parametrize("fact", ["jumlah_penawaran", "jumlah_penawaran_perpanjangan"])
def test_a_third_bid_shows_the_quorum_and_what_contradicts_it(refuse, fact):
    shown = refuse("kuorum-gagal", {f"fakta.{fact}": 3})
    assert "terpenuhi" in shown.out
    assert "pokja" in shown.out.lower()
    assert "ba-tender-gagal" in shown.err
    assert int(shown.err.splitlines()[-1].split()[0]) <= 5


def test_a_missing_value_is_listed_once_and_json_keeps_every_paper(refuse):
    missing = {"paket.kode_tender": None}
    shown = refuse("kuorum-gagal", missing)
    (line,) = (one for one in shown.err.splitlines() if "paket.kode_tender" in one)
    assert "Diperlukan juga oleh 2 naskah lain" in line
    assert shown.err.splitlines()[-1].startswith("1 kesalahan")
    refusal = json.loads(refuse("kuorum-gagal", missing, "--json").out)
    assert refusal.keys() == {"skema", "kesalahan"}
    told = [(one["kode"], one["tempat"]) for one in refusal["kesalahan"]]
    assert told == [("naskah-belum-lengkap", "paket.kode_tender")] * 3
