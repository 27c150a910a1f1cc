"""A paper names whoever held the post on its date, and checks see the same people."""

import json

import pytest

from pbj_rules import InputError, Office
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.inputs.places import with_values
from pbj_rules.runtime.resources import default_profile
from tests.documents.papers.officials import DETAILS, NEW, SAMPLE
from tests.support.internals import get_view
from tests.support.yaml_files import load_yaml

OFFICE = Office.open()
OLD = {"nama": "Ani Lama", "nip": "000000000000000901", **DETAILS}
TEAM = [{"nama": f"Anggota {name}", "nip": f"00000000000000080{at}"} for at, name in enumerate("ABCD")]


def prepare(values, office=OFFICE):
    return office.prepare(with_values(SAMPLE, values))


def read(prepared, paper, final=False):
    return open_paper(prepared.render([paper], final)[0].content).pages[0].words


@pytest.mark.parametrize("old", [OLD, {**OLD, "selesai": "23 Agustus 2020"}])
@pytest.mark.parametrize(("day", "named", "other"), [("2020-08-23", OLD, NEW), ("2020-08-24", NEW, OLD)])
def test_the_date_of_the_paper_chooses_the_holder(old, day, named, other):
    prepared = prepare({"pejabat.ppk": [{**NEW, "mulai": "24/8/2020"}, old], "isian.sppbj.tanggal": day})
    words = read(prepared, "sppbj")
    assert named["nama"] in words
    assert other["nama"] not in words
    assert OLD["nama"] in read(prepared, "hps")
    assert OFFICE.engine.read(prepared.typed.to_dict()) == prepared.typed


@pytest.mark.parametrize(
    ("holders", "said"),
    [
        ({**NEW, "mulai": "2021-01-01"}, "tidak ada .* yang menjabat pada"),
        ([{**OLD, "selesai": "2019-12-31"}, {**NEW, "mulai": "2021-01-01"}], "tidak ada .* yang menjabat pada"),
        ([{**OLD, "selesai": "2020-12-31"}, {**NEW, "mulai": "2020-01-01"}], "tumpang tindih .* Ani Lama dan Budi"),
        ([OLD, NEW], "tumpang tindih"),
    ],
)
def test_a_gap_or_overlap_is_a_blank_that_stops_the_final_paper(holders, said):
    prepared = prepare({"pejabat.ppk": holders})
    assert "pejabat.ppk" in prepared.render(["hps"])[0].kosong
    with pytest.raises(InputError, match=said):
        prepared.render(["hps"], final=True)


def test_every_paper_renders_with_every_post_vacant():
    gone = [{"nama": "Ani Lama", "selesai": "2019-12-31"}]
    prepared = prepare({f"pejabat.{role}": gone for role in ("ppk", "pokja", "pa", "kepala_ukpbj", "pjphp_pphp")})
    assert not any("Ani Lama" in prepared.form(one.id).html for one in get_view(prepared).productions)


def test_an_undated_paper_waits_for_its_date_only_if_the_holder_changes():
    case = {"kasus": "k", "sop": "persiapan-pengadaan", "tanggal": "2020-04-01"}
    case["fakta"] = {"spek_rab_disetujui": True, "perlu_pendampingan": False}
    for since, expected in (("2020-01-01", "Budi Baru"), ("2020-05-01", "tanggal naskah, untuk menentukan")):
        words = read(OFFICE.prepare({**case, "pejabat": {"ppk": [OLD, {**NEW, "mulai": since}]}}), "hps")
        assert expected in words
        assert "Ani Lama" not in words


def test_a_term_cannot_end_before_it_begins():
    with pytest.raises(InputError) as refused:
        prepare({"pejabat.ppk": [OLD, {**NEW, "mulai": "2020-05-02", "selesai": "2020-05-01"}]})
    assert [one.path for one in refused.value.problems] == ["pejabat.ppk[2].selesai"]


def test_a_replaced_member_is_not_counted_twice_and_keeps_their_place_on_the_form():
    team = [{**TEAM[0], "selesai": "2020-07-31"}, *TEAM[1:3], {**TEAM[3], "mulai": "2020-08-01"}]
    prepared = prepare({"pejabat.pokja": team})
    assert "pokja-tidak-gasal" not in {one.id for one in prepared.findings}
    assert "Anggota D" not in read(prepared, "bapp")
    assert "Anggota A" not in read(prepared, "bahp")
    assert prepared.form("bahp").values["pejabat.pokja[4].nama"].value == "Anggota D"
    assert "pokja-tidak-gasal" in {one.id for one in prepare({"pejabat.pokja": team[:3]}).findings}


def test_a_conflict_of_the_successor_holds_back_only_papers_that_name_them():
    def with_successor(since):
        return prepare({"pejabat.pokja": TEAM[:3], "pejabat.ppk": [OLD, {**NEW, **TEAM[1], "mulai": since}]})

    prepared = with_successor("2020-08-01")
    (found,) = [one for one in prepared.findings if one.id == "ppk-anggota-pokja"]
    assert "pejabat.ppk[2].nip" in found.tempat
    assert "Ani Lama" in read(prepared, "hps", final=True)
    with pytest.raises(InputError, match="anggota Pokja Pemilihan pada paket yang sama"):
        prepared.render(["sppbj"], final=True)
    assert "ppk-anggota-pokja" not in {one.id for one in with_successor("2022-01-01").findings}


def test_the_profile_has_terms_and_typed_details_stay_with_the_first_holder(tmp_path):
    profile = load_yaml(default_profile().read_text("utf-8"))
    values = {"perangkat_daerah[1].pejabat.ppk": [OLD, {**NEW, "mulai": "2020-08-01"}], "logo": None}
    (tmp_path / "profil.yaml").write_text(json.dumps(with_values(profile, values), default=str), "utf-8")
    prepared = prepare({"pejabat.ppk.nip": "1" * 18}, Office.open(tmp_path))
    assert prepared.form("hps").values["pejabat.ppk[1].nip"].value == "1" * 18
    assert prepared.form("sppbj").values["pejabat.ppk[2].nip"].value == NEW["nip"]


def test_a_conflict_of_whoever_appoints_the_winner_touches_their_paper():
    prepared = prepare({"paket.pagu": 200 * 10**9, "pejabat.pokja": TEAM[:3], "pejabat.pa": {**NEW, **TEAM[1]}})
    assert "ppk-anggota-pokja" in {one.id for one in prepared.form("ba-penetapan-pemenang").findings}
