"""A registration that is copied, redated or shared issues nothing that its clerk has not seen."""

from datetime import date

import pytest

from pbj_rules import with_values
from pbj_rules.app.workflow.copying import like_earlier
from tests.app.packages_in_work import WHO
from tests.app.web.forms import load_sample, open_form, read_alert
from tests.support.answering import issue_stored

AUDIT = "mulai/audit-30-hari"


def test_a_copy_leaves_the_applicant_behind(desk):
    package = desk.begin(load_sample(AUDIT), WHO)
    copy = desk.begin(like_earlier(package, "Auditor Lain", date(2020, 9, 21)), WHO)
    assert (copy.typed.sop, copy.typed.pejabat, copy.stored.file["isian"]) == ("registrasi-auditor", {}, {})


def test_a_date_that_changes_the_decision_is_shown_before_issuing(desk, program):
    desk.begin(with_values(load_sample("mulai/daftar-hitam-ditolak"), {"daftar_hitam[1].selesai": "2020-09-21"}), WHO)
    held = open_form(program).post("terbitkan", {"isian.hasil-daftar-hitam.tanggal": "22/9/2020"})
    assert "mengubah keputusan" in held.text
    assert not desk.package(1).left


def test_a_paper_that_a_colleague_changed_and_issued_is_no_success(desk, program):
    desk.begin(load_sample(AUDIT), WHO)
    screen = open_form(program, "tanda-terima-surat")
    desk.fill(1, "Rekan", {"isian.tanda-terima-surat.jam": "11.00 WITA"})
    issue_stored(desk, 1, "Rekan", ["tanda-terima-surat"])
    assert "Rekan sudah menerbitkan" in read_alert(screen.send())


@pytest.mark.parametrize("received", [None, [{"uraian": "Surat tugas", "jumlah": "1 lembar"}]])
def test_a_receipt_does_not_presume_a_missing_document(desk, program, received):
    changes = {"fakta.berkas_lengkap": False, "isian.checklist-berkas-auditor.formulir": {"ada": False}}
    desk.begin(with_values(load_sample(AUDIT), changes | {"isian.tanda-terima-surat.berkas": received}), WHO)
    assert open_form(program, "tanda-terima-surat").send().has("terbit") is bool(received)


def test_a_sanction_that_began_after_the_check_holds_the_approval(desk, program):
    file = with_values(load_sample("mulai/daftar-hitam-bersih"), {"isian.tanda-terima-berkas.tanggal": "2020-09-28"})
    firm = {name: file["penyedia"][0][name] for name in ("nama", "npwp")}
    desk.begin(file | {"daftar_hitam": [firm | {"mulai": "2020-09-28", "selesai": "2021-09-27"}]}, WHO)
    assert "mendahului sanksi" in open_form(program).send().text
    assert not desk.package(1).left
