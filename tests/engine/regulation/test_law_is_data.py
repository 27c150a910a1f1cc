"""No shipped paper, role, SOP, row, decision, stage or check is named in the Python source."""

import ast
import re
from pathlib import Path

import pytest

import pbj_rules
from pbj_rules.documents.fields.template_folder import SHIPPED

SOURCE = Path(pbj_rules.__file__).parent
# Keys of the case and profile formats, which happen to be role ids too.
FORMAT_KEYS = {"penyedia", "peserta", "pokja", "kelompok-kerja"}
# By file name, so that moving a module does not change this list.
EXCEPTIONS = {
    ("parts.py", "hps"): "the amount `paket.hps`, not the paper",
    ("parts.py", "bentuk-kontrak"): "the field `paket.bentuk_kontrak`, not the decision",
    ("bundling.py", "hps"): "the amount `paket.hps`, not the paper",
    ("lines.py", "hps"): "the amount `paket.hps`, not the paper",
    ("combining.py", "hps"): "the amount `paket.hps`, not the paper",
    ("trials.py", "hps"): "the amount `paket.hps`, not the paper",
    ("methods.py", "hps"): "the amount `paket.hps`, not the paper",
    ("rivals.py", "hps"): "the amount `paket.hps`, not the paper",
    ("case_reader.py", "pa-kpa"): "the case format accepts `pa` and `kpa` for this role",
    ("letters.py", "auditor"): "identifies a case in stored registers, so it must not be configurable",
    ("invoices.py", "kuitansi"): "a word before an invoice's number; the store keeps the keys, so it must not change",
    ("statements.py", "kontrak"): "the meaning of `hitungan: menurut-kontrak`",
    ("beginning.py", "proses-utama"): "the path of the sample that the page opens",
    ("paper_states.py", "nomor-ganda"): "a key of the HTTP API, not the check",
    ("kept_papers.py", "nomor-ganda"): "the code of a warning, not the check",
    ("check_terms.py", "kontrak"): "a key of definisi.yaml, which names the paper",
    ("names.py", "pemenang-keluar"): "a template variable, not the check",
    ("common.py", "pemenang-keluar"): "a template variable, not the check",
    ("firms.py", "pemenang-keluar"): "the same variable",
    ("origins.py", "pemenang-keluar"): "the same variable",
    ("reports.py", "daftar-paket"): "a table of the periodic report, not the document",
    ("headings.py", "rab"): "a section of impor.yaml, not the paper",
    ("mapping_checks.py", "rab"): "the same section",
}


@pytest.fixture(scope="module")
def ids():
    fields = SHIPPED.fields
    found = {*fields.papers, *fields.cited, *fields.roles}
    for rules in SHIPPED.regulations:
        found |= {*rules.dokumen, *rules.peran, *rules.sop, *rules.pemeriksaan}
        # Stages and decisions of one word, and `daftar_hitam`, are also keys of the file formats.
        names = (*rules.tahapan, *(decision.id for row in rules.rows() for decision in row.keputusan))
        found |= {name for name in names if "-" in name}
    return {name.replace("_", "-") for name in found} - FORMAT_KEYS - {"daftar-hitam"}


def find_ids(source, ids):
    """Return the ids in string literals that are names or paths; prose may give an id as an example."""
    nodes = ast.walk(ast.parse(source))
    texts = (node.value for node in nodes if isinstance(node, ast.Constant) and isinstance(node.value, str))
    paths = (text.replace("_", "-") for text in texts if " " not in text and not text.startswith("paket."))
    return {part for path in paths for part in re.findall(r"[\w-]+", path)} & ids


def test_the_source_names_no_shipped_id(ids):
    found = {(file.name, name) for file in SOURCE.rglob("*.py") for name in find_ids(file.read_bytes(), ids)}
    assert found == EXCEPTIONS.keys(), "declare it in rules/ or doc_templates/definisi.yaml"


def test_the_scan_finds_rows_roles_and_places(ids):
    source = 'f("tender-seleksi/11", {"kepala_ukpbj": f"isian.bahp.{key}"}, "mis. sppbj")'
    assert find_ids(source, ids) == {"tender-seleksi", "kepala-ukpbj", "bahp"}
