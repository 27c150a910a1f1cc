"""The manual's temporary quorum ends without touching tenders under national law."""

import re
from pathlib import Path

from pbj_rules import Engine
from tests.engine.regulation.amendments.authoring import NEWEST, PERBUP, write_rules

PAGE = Path(__file__).parents[4] / "docs/reference/rule-language.md"


def has_quorum(engine, law, day, bids):
    case = {"kasus": "a", "sop": "tender-seleksi", "tanggal": day, "regulasi": law}
    case["paket"] = {"jenis": "barang", "pagu": 900_000_000}
    case["fakta"] = {"perubahan_dokumen": [], "jumlah_penawaran": bids}
    return engine.evaluate(case).get_decision("kuorum-penawaran").nilai == "terpenuhi"


def test_only_the_perbups_quorum_changes_and_returns(tmp_path):
    rules = re.search(r"(# kantor/aturan/kuorum\.yaml.*?)```", PAGE.read_text(encoding="utf-8"), re.DOTALL)[1]
    engine = Engine.default(write_rules(tmp_path, kuorum=rules))
    assert has_quorum(engine, PERBUP, "2027-06-01", bids=2)
    assert not has_quorum(engine, PERBUP, "2028-06-01", bids=2)
    assert has_quorum(engine, NEWEST, "2028-06-01", bids=1)
