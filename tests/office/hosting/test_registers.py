"""A host chooses its register once, in `prepare`."""

import sys
from decimal import Decimal

import pytest

from pbj_rules import InputError, Office, with_values
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.office.layout import STORE
from pbj_rules.runtime.resources import samples_directory
from tests.documents.tampering import BODY, edited
from tests.office.hosting.cases import (
    ACCOUNT,
    AUDIT,
    AWARD,
    EXAMPLE,
    PROFILE,
    TENDER,
    Numbers,
    create_office,
    list_codes,
    prepare_hosted,
    read_text,
    render_by_id,
    write_letter,
)
from tests.support.answering import refuse
from tests.support.trials import subset

WHOLE_NUMBER = "B-55/LPSE/III/2026"
NUMBERED = with_values(AUDIT, {f"isian.{ACCOUNT}.nomor": WHOLE_NUMBER})
UNITS = (
    "perangkat_daerah:\n  - {nama: Dinas Pendidikan, kop: {induk: [KABUPATEN UJI], nama: DINAS, alamat: [Jalan 9]}}\n"
)


def give_no_number(_letter, _new):
    return None


def take_every_route(prepared):
    assert prepared.result.get_decision("penetap-pemenang").nilai == "pokja"
    assert prepared.unfilled_warnings == ()
    draft = render_by_id(prepared)[AWARD]
    prepared.verify(draft.content)
    assert prepared.review()
    assert prepared.reference.sheet().content
    assert prepared.form(AWARD).draft is not None
    assert prepared.context()["pemenang"]["nama"] == "CV Uji Dua"
    assert prepared.context(AWARD)["pemenang"]["nama"] == "CV Uji Dua"
    prepared.template(AWARD).render()
    prepared.template(write_letter("{{ paket.nama }}")).render()
    finals = prepared.render(final=True)
    prepared.verify(finals[-1].content)
    return [paper.record for paper in finals]


@pytest.mark.parametrize("unit", subset(["Dinas Pendidikan", "Dinas yang Tidak Dikenal"], slice(1)))
@pytest.mark.parametrize("has_store", [False, True])
def test_with_numbers_no_route_opens_or_creates_the_store(tmp_path, monkeypatch, has_store, unit):
    if has_store:
        create_office(tmp_path, UNITS).store.create()
    office = create_office(tmp_path, UNITS)
    files = set(tmp_path.iterdir())
    opened = []
    monkeypatch.setattr("sqlite3.dbapi2.connect", lambda *arguments, **_: opened.append(arguments))
    monkeypatch.setattr("sqlite3.connect", lambda *arguments, **_: opened.append(arguments))
    case = with_values(TENDER, {"paket.perangkat_daerah": unit})
    numbers = Numbers()
    records = take_every_route(office.prepare(case, issued=[], numbers=numbers))
    assert all(records)
    take_every_route(office.prepare(case, issued=records, numbers=numbers))
    assert opened == []
    assert set(tmp_path.iterdir()) == files


def test_numbers_alone_keep_the_register_too(tmp_path):
    (paper,) = create_office(tmp_path).prepare(AUDIT, numbers=Numbers()).render([ACCOUNT], final=True)
    assert paper.record
    assert paper.nomor.startswith("000.3/1/")
    assert not (tmp_path / STORE).exists()


def test_a_host_that_types_whole_numbers_gets_records_that_bind_drafts_and_finals(tmp_path):
    office = create_office(tmp_path)
    (issued,) = office.prepare(NUMBERED, issued=[], numbers=give_no_number).render([ACCOUNT], final=True)
    assert issued.nomor == WHOLE_NUMBER
    assert "register-lain" not in list_codes(issued)
    edited = with_values(NUMBERED, {f"isian.{ACCOUNT}.user_id": "AUD2"})
    prepared = office.prepare(edited, issued=[issued.record], numbers=give_no_number)
    (paper,) = prepared.render([ACCOUNT])
    assert "AUD1" in read_text(paper)
    assert [problem.kode for problem in refuse(lambda: prepared.render([ACCOUNT], final=True))] == ["kasus-berubah"]
    assert not (tmp_path / STORE).exists()


def test_a_host_verifies_a_paper_by_its_record(tmp_path):
    office = create_office(tmp_path)
    (issued,) = prepare_hosted(AUDIT, office=office).render([ACCOUNT], final=True)
    verified = prepare_hosted(AUDIT, office=office, issued=[issued.record]).verify(issued.content)
    by_record = office.prepare(AUDIT, issued=[issued.record]).verify(issued.content)
    assert verified == by_record
    unrecorded = prepare_hosted(AUDIT, office=office).verify(issued.content)
    assert not unrecorded.terbukti
    assert "`Paper.record`" in unrecorded.alasan[0]


@pytest.mark.parametrize("case", [AUDIT, NUMBERED], ids=["numbered-by-the-office", "typed"])
def test_records_without_numbers_warn_that_the_store_keeps_the_paper(tmp_path, case):
    (paper,) = create_office(tmp_path).prepare(case, issued=[]).render([ACCOUNT], final=True)
    assert "register-lain" in list_codes(paper)
    assert (tmp_path / STORE).exists()


def test_the_office_register_draws_no_warning(tmp_path):
    (paper,) = create_office(tmp_path).prepare(AUDIT).render([ACCOUNT], final=True)
    assert {"register-lain", "nomor-tidak-disimpan"}.isdisjoint(list_codes(paper))


def test_records_are_refused_with_the_office_register(tmp_path):
    office = create_office(tmp_path)
    (issued,) = prepare_hosted(AUDIT, office=office).render([ACCOUNT], final=True)
    with pytest.raises(InputError, match="numbers") as raised:
        office.prepare(AUDIT, issued=[issued.record]).render([ACCOUNT], final=True)
    assert raised.value.problems[0].kode == "argumen-salah"
    assert not (tmp_path / STORE).exists()


def test_an_office_without_a_folder_needs_numbers_from_elsewhere(tmp_path, capsys):
    profile = tmp_path / "profil.yaml"
    profile.write_text(PROFILE, "utf-8")
    office = Office.open(profile=str(profile))
    (problem,) = refuse(lambda: office.render(AUDIT, [ACCOUNT], final=True))
    assert problem.kode == "nomor-tidak-disimpan"
    sample, out = samples_directory() / "mulai" / "audit-30-hari.yaml", tmp_path / "terbit"
    assert main(["run", str(sample), "--final", "--profile", str(profile), "--out", str(out), "--json"]) == 2
    assert problem.kode in capsys.readouterr().out
    for case, numbers in ((NUMBERED, None), (AUDIT, Numbers())):
        (paper,) = office.prepare(case, numbers=numbers).render([ACCOUNT], final=True)
        assert paper.nomor


@pytest.mark.parametrize("given", [(7,), 7.0, "7.0", True, -1, 0, "", "000.3/9/PBJ/2026", "None"], ids=repr)
def test_a_hosts_function_must_return_a_running_number(given):
    prepared = EXAMPLE.prepare(AUDIT, issued=(), numbers=lambda _letter, new: given if new else None)
    (problem,) = refuse(lambda: prepared.render([ACCOUNT], final=True))
    assert (problem.kode, problem.path, repr(given) in problem.message) == ("argumen-salah", "numbers", True)


@pytest.mark.parametrize("given", [7, "007", Decimal(7), "12a", "12.1"], ids=repr)
def test_a_running_number_is_printed_as_the_host_gives_it(given):
    prepared = EXAMPLE.prepare(AUDIT, issued=(), numbers=lambda _letter, new: given if new else None)
    (paper,) = prepared.render([ACCOUNT], final=True)
    assert f"/{given}/" in paper.nomor


def test_only_a_paper_that_this_register_issued_is_valid(tmp_path):
    (draft,) = EXAMPLE.prepare(NUMBERED, issued=()).render([ACCOUNT])
    (paper,) = EXAMPLE.prepare(AUDIT, issued=(), numbers=Numbers()).render([ACCOUNT], final=True)
    recorded = EXAMPLE.prepare(AUDIT, issued=[paper.record])
    assert recorded.verify(paper.content)
    assert not recorded.verify(edited(paper.content, BODY, "Auditor", "Pemeriksa"))
    unknown = [EXAMPLE.prepare(NUMBERED, issued=()).verify(draft.content), EXAMPLE.verify(paper.content)]
    assert [(bool(verdict), verdict.is_valid, verdict.putusan) for verdict in unknown] == [(False, False, "asli")] * 2
    assert all("terbit" in verdict.alasan[-1] for verdict in unknown)
    write_office(tmp_path / "lain")
    assert not Office.open(tmp_path / "lain").verify(paper.content)


def test_the_log_has_the_codes_of_a_papers_warnings_and_not_their_words(caplog):
    on_sunday = with_values(AUDIT, {f"isian.{ACCOUNT}.tanggal": "2026-03-15"})
    (paper,) = EXAMPLE.render(on_sunday, [ACCOUNT], final=True)
    assert paper.catatan
    assert "nilai-contoh" in caplog.text
    assert not any(warning.pesan in caplog.text for warning in paper.peringatan)


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no such modes")
def test_a_new_office_is_private_to_its_owner(tmp_path):
    folder = tmp_path / "kantor"
    write_office(folder)
    assert [path.stat().st_mode & 0o777 for path in (folder, folder / "profil.yaml")] == [0o700, 0o600]


def test_the_example_office_does_not_warn_of_its_numbers():
    (paper,) = EXAMPLE.prepare(AUDIT).render([ACCOUNT], final=True)
    assert "nomor-tidak-disimpan" not in list_codes(paper)
