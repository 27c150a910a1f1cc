"""Draft contracts of 0.8.0 stay as they are, and their packages go on without a correction."""

import shutil

import pytest

from pbj_rules import Office
from pbj_rules.cli.init import write_office
from tests.app.questions import issue_asked
from tests.documents.reading_word import whole_text
from tests.releases.fixtures import unpack
from tests.releases.issued_drafts import DRAFT, REWORDED, SIGNED, UNSIGNED, WHO, load_contract
from tests.releases.restoring import resume_desk

ARCHIVE = "stores/drafts-0.8.0.tar.xz"


@pytest.fixture(scope="module")
def desk(tmp_path_factory):
    return resume_desk(ARCHIVE, tmp_path_factory.mktemp("kantor"))


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    return unpack(ARCHIVE, tmp_path_factory.mktemp("berkas"))


@pytest.mark.parametrize(("number", "paper"), [(SIGNED, DRAFT), (SIGNED, "kontrak"), (UNSIGNED, DRAFT)])
def test_it_stays_byte_for_byte_and_needs_no_correction(desk, files, number, paper):
    assert desk.download(number, paper) == (files / f"{number}-{paper}.docx").read_bytes()
    assert not desk.package(number).pending


def test_the_signer_is_asked_about_terms_that_were_added_after_it(desk):
    (contract,) = issue_asked(desk, UNSIGNED, ["kontrak"], "syarat-kontrak", who=WHO)
    assert "Rp79.200.000" in whole_text(contract.content)
    (warning,) = [warning.pesan for warning in contract.peringatan if warning.kode == "syarat-kontrak"]
    assert "uang muka dalam persen dari tidak ada menjadi 20" in warning
    assert "Ruang kerja" in warning


@pytest.mark.parametrize("paper", [DRAFT, "kontrak"])
def test_its_stored_edits_print_in_both_papers(desk, paper):
    text = whole_text(desk.download(REWORDED, paper))
    assert "dilarang memindahtangankan" in text
    assert "Harga Kontrak seluruhnya adalah" in text
    assert "perubahan-kata-tidak-tercetak" not in [finding.id for finding in desk.package(REWORDED).result.pemeriksaan]


def test_an_offices_copy_of_its_template_still_prints(files, tmp_path):
    write_office(tmp_path)
    for folder in ("naskah", "isian"):
        (tmp_path / folder).mkdir(exist_ok=True)
    shutil.copy(files / f"{DRAFT}.docx", tmp_path / "naskah")
    (tmp_path / "isian" / f"{DRAFT}.yaml").write_text("atas_permintaan: ya\n", encoding="utf-8")
    (draft,) = Office.open(tmp_path).prepare(load_contract(1)).render([DRAFT], final=True)
    assert "selama 90 (sembilan puluh) hari kalender" in " ".join(whole_text(draft.content).split())
