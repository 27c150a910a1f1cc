"""An office wrote its own template under an id that is now shipped, or edits the shipped one."""

import shutil
from io import BytesIO

import docx
import pytest

from pbj_rules import Office
from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import templates_directory
from tests.app.workflow.on_request.cases import (
    ASSIGNMENT,
    BUNDLE,
    DECREE,
    DRAFT,
    MINUTES,
    REPAIR,
    list_names,
    load_planning,
    load_repaired,
    load_tender,
    read,
)
from tests.journeys.own_material.offices import build_template
from tests.support.trials import subset

FIELDS = "kop: perangkat-daerah\nisian:\n  catatan: {judul: catatan, tipe: teks, wajib: false}\n"


def write_own(folder, paper, text, fields=""):
    (folder / "naskah").mkdir(exist_ok=True)
    (folder / "naskah" / f"{paper}.docx").write_bytes(build_template(text))
    if fields:
        (folder / "isian").mkdir(exist_ok=True)
        (folder / "isian" / f"{paper}.yaml").write_text(fields, "utf-8")


@pytest.mark.parametrize(
    ("extra", "fields"), subset([("", ""), ("{{ catatan | atau('-') }}", FIELDS)], slice(1, 2)), ids=["bare", "fields"]
)
def test_its_row_makes_it_as_before(own_folder, capsys, extra, fields):
    write_own(own_folder, DECREE, "Keputusan kami Nomor {{ nomor }}: {{ ppk.nama }} " + extra, fields)
    profile = own_folder / "profil.yaml"
    profile.write_text(profile.read_text("utf-8").replace(f", {DECREE},", ","), "utf-8")  # as 0.7.0 wrote it
    office = Office.open(own_folder)
    papers = office.prepare(load_planning()).render(final=True)
    assert list_names(papers) == [f"01-{DECREE}.docx", f"02-{ASSIGNMENT}.docx"]
    assert "Keputusan kami" in read(papers[0].content)

    (bundle,) = office.prepare(load_tender()).render([f"{BUNDLE}.1"])
    assert "Nomor 800/10/Dinkes/2020" in read(bundle.content)

    assert main(["check", "--kantor", str(own_folder)]) == 0
    printed = capsys.readouterr()
    assert DECREE not in printed.out + printed.err


def test_the_bundle_does_not_wait_for_an_offices_own_draft_contract(own_folder):
    write_own(own_folder, DRAFT, "Rancangan kami untuk {{ nama_paket }}")
    case = load_tender({f"isian.{BUNDLE}": {"satu_lembar": True}})
    (bundle,) = Office.open(own_folder).prepare(case).render([BUNDLE])
    assert not [place for place in bundle.kosong if DRAFT in place]


def test_the_minutes_do_not_cite_an_offices_own_repair(own_folder):
    write_own(own_folder, REPAIR, "Perbaikan kami untuk {{ nama_paket }}")
    case = load_repaired()
    case["isian"][REPAIR] = {"nomor": "77/KAMI", "tanggal": "2020-09-08"}
    (minutes,) = Office.open(own_folder).prepare(case).render([MINUTES])
    assert "77/KAMI" not in read(minutes.content)


def test_an_uploaded_edit_of_the_shipped_one_stays_on_request(own_folder, program):
    document = docx.Document(templates_directory() / f"{DECREE}.docx")
    document.add_paragraph("Salinan untuk arsip dinas.")
    file = BytesIO()
    document.save(file)
    program.post(f"/templat/{DECREE}", files={"berkas": ("sk.docx", file.getvalue())}).raise_for_status()
    prepared = Office.open(own_folder).prepare(load_planning())
    assert list_names(prepared.render()) == [f"01-{ASSIGNMENT}.docx"]
    (decree,) = prepared.render([DECREE], final=True)
    assert "Salinan untuk arsip dinas." in read(decree.content)


def test_a_copied_template_stays_on_request_if_its_field_file_says_so(own_folder):
    for folder, name in (("naskah", f"{DECREE}.docx"), ("isian", f"isian/{DECREE}.yaml")):
        (own_folder / folder).mkdir(exist_ok=True)
        shutil.copy(templates_directory() / name, own_folder / folder)
    prepared = Office.open(own_folder).prepare(load_planning())
    assert list_names(prepared.render()) == [f"01-{ASSIGNMENT}.docx"]
