"""An award asks only what its signer has to say."""

import pytest
from attrs import evolve

from pbj_rules import Office
from tests.app.packages_in_work import WHO
from tests.app.web.forms import load_sample, open_form
from tests.documents.reading_word import whole_text
from tests.support.internals import open_with_profile

AWARD = "ba-penetapan-pemenang"
OF_THE_PA = ("alasan_penolakan", "batas_jawaban_pa")


def test_a_pokjas_award_offers_no_field_of_the_pa(desk, program):
    desk.begin(load_sample("mulai/pemenang-oleh-pokja"), WHO)
    page = program.get(f"/paket/1/naskah/{AWARD}").raise_for_status().text
    # The list of other fields holds whatever the paper declares, so that any template can be filled in.
    stage = open_form(program, AWARD).page.xpath("//main//*[not(ancestor::*[@id='isian-lain'])]/@name")
    form = Office(desk.office()).prepare(desk.package(1).stored.file).form(AWARD)
    for name in OF_THE_PA:
        place = f"isian.{AWARD}.{name}"
        assert place not in page
        assert place not in stage
        assert place not in str(form.optional)


def test_the_pas_award_still_offers_the_reason_for_refusing():
    form = Office.open().prepare(load_sample("mulai/pemenang-oleh-pa")).form(AWARD)
    assert f"isian.{AWARD}.alasan_penolakan" in str(form.optional)


@pytest.mark.parametrize(("signer", "place"), [("pa", "Kantor Dinas Kesehatan"), ("pokja", "Ruang Reviu Contoh")])
def test_without_a_usual_place_the_award_still_has_one(signer, place):
    office = open_with_profile(evolve(Office.open().profile, lazim={}))
    case = load_sample("proses-utama/tender-yang-diketik")
    case["isian"]["ba-reviu-dpp"]["tempat"] = "Ruang Reviu Contoh"
    if signer == "pa":
        case["paket"]["pagu"] = 135_000_000_000
    (award,) = office.prepare(case).render([AWARD])
    assert f"bertempat di {place}," in whole_text(award.content)
