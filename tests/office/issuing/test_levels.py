"""Every shipped warning has its level in the definitions, and an office sets the level of its own."""

import re
from pathlib import Path

import pytest

import pbj_rules
from pbj_rules import Office, with_values
from pbj_rules.documents.fields.template_folder import SHIPPED
from pbj_rules.engine import result
from pbj_rules.engine.regulation.grounds import source_of
from pbj_rules.office.model import get_parts
from tests.documents.guards.cases import AUDIT
from tests.office.issuing.wrong_cases import open_office
from tests.support.answering import answer_case, refuse

LEVELS = SHIPPED.definitions.findings.levels
CHECK = """\
pemeriksaan:
  - id: akun-tanpa-awalan
    tingkat: periksa
    dasar: [naskah]
    bila: tidak surat-info-akun.user_id memuat "INS"
    pesan: "Akun {surat-info-akun.user_id} tidak berawalan INS."
"""


def can_warn(check, regulation):
    """Return whether a check is a warning, has a message that only asks, or rests on dated law alone."""
    if check.tingkat.value == "periksa" or any(finding.bertanya for finding in check.temuan):
        return True
    grounds = [regulation.dasar_pemeriksaan[name] for name in check.dasar]
    sources = [source_of(passage, regulation) for ground in grounds for passage in ground.menurut]
    days = [source and source.sejak for source in sources]
    return not any(ground.isi for ground in grounds) and all(day and day.year > 2020 for day in days)


def list_codes():
    """Return the kinds that the package gives its warnings and doubts, whether written out or named by a constant."""
    files = Path(pbj_rules.__file__).parent.rglob("*.py")
    about_papers = [file for file in files if "importing" not in file.parts]  # an import has doubts of its own
    source = "\n".join(file.read_text(encoding="utf-8") for file in about_papers)
    codes = set()
    for written in re.findall(r"""\b(?:Peringatan|Doubt)\(\s*("[a-z.-]+"|[A-Z_]+\b)""", source):
        named = re.findall(rf'^{written}: Final = "([a-z.-]+)"', source, re.MULTILINE)
        codes.update([written.strip('"')] if written.startswith('"') else named)
    return codes


def test_every_shipped_check_that_can_warn_has_a_level():
    regulations = get_parts(Office.open()).engine.regulations.values()
    warning = {check.id for law in regulations for check in law.pemeriksaan.values() if can_warn(check, law)}
    assert len(warning) > 150
    assert warning - LEVELS.keys() == set()


def test_every_finding_that_the_program_makes_has_a_level():
    constants = {value for name, value in vars(result).items() if name.isupper() and isinstance(value, str)}
    ids = {value for value in constants if re.fullmatch("[a-z]+(-[a-z]+)+", value)}
    assert set(result.SLIPS) < ids
    assert ids - LEVELS.keys() == set()


def test_every_code_of_a_warning_has_a_level():
    codes = list_codes()
    assert {"belum-dipilih", "tinjauan", "daftar-hitam-usang", "rencana.tahun"} < codes
    assert codes - LEVELS.keys() == {"temuan", "bacaan"}  # a finding has its check's; the other is a form's own hint


@pytest.mark.parametrize("level", [None, "catat", "tanya", "tahan"])
def test_an_own_warning_is_a_note_unless_the_office_says_otherwise(level, tmp_path):
    files = {"aturan/pemeriksaan.yaml": CHECK}
    if level:
        files["definisi.yaml"] = f"temuan: {{tingkat: {{akun-tanpa-awalan: {level}}}}}\n"
    office = open_office(tmp_path, files=files)

    def issue(case):
        return office.render(case, only=["surat-info-akun"], final=True)

    case = AUDIT
    if level == "tanya":
        case = answer_case(AUDIT, issue)
    if level == "tahan":
        explained = with_values(AUDIT, {"alasan.akun-tanpa-awalan": "Akun lama"})
        assert [problem.kode for problem in refuse(lambda: issue(explained))] == ["pemeriksaan-salah"]
    else:
        (paper,) = issue(case)
        assert "akun-tanpa-awalan" in [warning.pemeriksaan for warning in paper.peringatan]
