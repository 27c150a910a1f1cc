"""A host chooses its register once, in `prepare`."""

import pytest

from pbj_rules import InputError, Office, with_values
from pbj_rules.office.layout import STORE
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


@pytest.mark.parametrize(
    ("case", "numbers", "is_warned"),
    [(AUDIT, None, True), (NUMBERED, None, False), (AUDIT, Numbers(), False)],
    ids=["numbered-by-the-office", "typed", "numbered-by-the-host"],
)
def test_an_office_without_a_folder_warns_that_it_forgets_its_numbers(tmp_path, case, numbers, is_warned):
    profile = tmp_path / "profil.yaml"
    profile.write_text(PROFILE, "utf-8")
    (paper,) = Office.open(profile=str(profile)).prepare(case, numbers=numbers).render([ACCOUNT], final=True)
    assert ("nomor-tidak-disimpan" in list_codes(paper)) == is_warned


def test_the_example_office_does_not_warn_of_its_numbers():
    (paper,) = EXAMPLE.prepare(AUDIT).render([ACCOUNT], final=True)
    assert "nomor-tidak-disimpan" not in list_codes(paper)
