"""A host that numbers papers itself keeps one record of each."""

import json
from itertools import count

import pytest
from attrs import evolve

from pbj_rules import with_values
from pbj_rules.documents.finals.records import read_records
from tests.journeys.case_views.hosts import (
    AWARD,
    CHEAPER,
    EARLIER,
    EXAMPLE,
    TENDER,
    Host,
    catch_code,
    create_office,
    list_codes,
    load_sample,
)


@pytest.fixture(scope="module")
def records():
    return [paper.record for paper in Host().issue(TENDER, EARLIER)]


@pytest.mark.lama
def test_records_give_the_stores_bytes_through_a_whole_tender(office):
    case, host = load_sample("proses-utama/tender-yang-diketik"), Host(office)
    for kind in dict.fromkeys(paper.id for paper in office.render(case)):
        assert host.issue(case, [kind]) == office.render(case, only=[kind], final=True)


def test_a_rollback_leaves_nothing(tmp_path):
    host = Host(create_office(tmp_path))
    files = set(tmp_path.rglob("*"))
    prepared = host.prepare(TENDER)
    drafts = prepared.render()
    prepared.render(final=True)
    host.database.rollback()
    assert prepared.render() == drafts
    papers = host.issue(CHEAPER)
    assert papers == Host().issue(CHEAPER)
    assert "dicetak-ulang" not in list_codes(papers[0])
    assert set(tmp_path.rglob("*")) == files


def test_one_prepared_case_may_issue_twice():
    host = Host()
    prepared = host.prepare(TENDER)
    papers = prepared.render(EARLIER, True) + prepared.render([AWARD], True)
    later = EXAMPLE.prepare(TENDER, issued=[paper.record for paper in papers], numbers=host.number)
    assert later.render(None, True)[:6] == papers


@pytest.mark.parametrize(
    "convert",
    [str.encode, json.loads, lambda record: json.dumps(json.loads(record), sort_keys=True, indent=1)],
    ids=["bytes", "parsed", "respaced"],
)
def test_a_record_survives_a_database_column(records, convert):
    prepared = EXAMPLE.prepare(TENDER, issued=map(convert, records + records))
    assert "sudah-terbit" in list_codes(prepared.render(["bahp"])[0])


@pytest.mark.parametrize("change", [{"kasus": "lain"}, {"paket.kode_rup": "777", "paket.nama": "Lain"}], ids=str)
def test_another_cases_records_are_refused(records, change):
    assert catch_code(EXAMPLE.prepare, with_values(TENDER, change), issued=records) == "nama-kasus-sudah-dipakai"


def test_missing_and_damaged_records_are_refused(records):
    first = records[0]
    (other,) = Host().issue(with_values(TENDER, {"paket.hps": 990_000_000}), EARLIER[:1])
    for given in records[1:], [first[:-9]], [first.replace("027/1", "027/2")], [first, other.record]:
        assert catch_code(EXAMPLE.prepare, TENDER, issued=given) == "rekaman-tidak-utuh"
    for record in None, "", "[]", "{}", 7, (first,):
        assert catch_code(EXAMPLE.prepare, TENDER, issued=[record]) == "rekaman-tidak-utuh"


def test_a_newer_record_is_refused(records):
    newer = records[0].replace("pbj-terbit/1", "pbj-terbit/99")
    assert catch_code(EXAMPLE.prepare, TENDER, issued=[newer]) == "format-lebih-baru"


def test_records_do_not_go_with_the_offices_numbers(records, office):
    assert catch_code(office.prepare(TENDER, issued=records).render, final=True) == "argumen-salah"
    assert not office.numbers()


def test_a_typed_number_is_recorded_too():
    host, case = Host(), with_values(TENDER, {"isian.pengumuman-tender.nomor": "12/UMUM/2026"})
    first = host.issue(case, EARLIER[:1])
    changed = with_values(case, {"paket.hps": 990_000_000})
    assert catch_code(host.issue, changed, EARLIER[:1]) == "kasus-berubah"
    assert host.prepare(changed).render(EARLIER[:1])[0].content == first[0].content
    assert host.issue(case, EARLIER[:1]) == first


def test_a_bare_function_warns_when_it_reprints_or_cites_what_it_cannot_read():
    number = Host().number
    first = EXAMPLE.prepare(TENDER, numbers=number).render(EARLIER, final=True)
    again = EXAMPLE.prepare(TENDER, numbers=number).render(EARLIER, final=True)
    assert first == again
    assert not any("issued=" in paper.catatan for paper in first)
    assert all("dicetak-ulang" in list_codes(paper) for paper in again)
    (award,) = EXAMPLE.prepare(CHEAPER, numbers=number).render([AWARD], final=True)
    assert "rujukan-tak-terbaca" in list_codes(award)
    assert "issued=" in award.catatan


def test_a_function_that_ignores_new_skips_no_number():
    counter = count(1)
    EXAMPLE.prepare(TENDER, numbers=lambda *_, **__: next(counter)).render(EARLIER, final=True)
    assert next(counter) == len(EARLIER) + 1


def test_a_record_without_values_warns():
    host, bare = Host(), []
    for record in read_records([paper.record for paper in host.issue(TENDER, EARLIER)], EXAMPLE.engine.read(TENDER)):
        bare.append(evolve(record, paper=evolve(record.paper, values=None)).to_json())
    (award,) = EXAMPLE.prepare(CHEAPER, issued=bare, numbers=host.number).render([AWARD], final=True)
    assert "rujukan-tak-terbaca" in list_codes(award)
