"""The cases in hukum/, each decided from the law before it was run; its first line gives the expectation."""

from pathlib import Path

from pbj_rules.inputs.places import with_values
from tests.documents.checks.packages import OFFICE, list_unmerged
from tests.support.yaml_files import load_yaml

FOLDER = Path(__file__).with_name("hukum")


def load_case(number, changes=None, *, value=None):
    """Return a case with changes by path; ``value`` replaces its pagu, HPS, price and contract value."""
    case = load_yaml(next(FOLDER.glob(f"{number:02}-*.yaml")).read_text(encoding="utf-8"))
    del case["regulasi"]
    amounts = ("paket.pagu", "paket.hps", "penyedia[1].penawaran.harga", "isian.kontrak.nilai") if value else ()
    return with_values(case, dict.fromkeys(amounts, value) | (changes or {}))


def list_findings(case, prefix=""):
    return {(one.id, one.tingkat) for one in list_unmerged(case) if one.id.startswith(prefix)}


def open_form(case, paper="ba-pembayaran", office=OFFICE):
    return office.prepare(case).form(paper)
