"""The tools show branches in order as they were written, and the rule editor keeps them so."""

import json
from datetime import date
from decimal import Decimal
from itertools import product

import pytest
from lxml.html import fromstring

from pbj_rules import Office
from pbj_rules.audit.bpmn import bpmn_files
from pbj_rules.office.model import get_parts
from tests.app.admin.proposals import TERMS, approve
from tests.app.web.pages import words
from tests.audit.bpmn.spiff import Spiff
from tests.journeys.calculating.offices import (
    build_claim,
    connect_owner,
    open_desk,
    write_files,
    write_fuel_office,
    write_small_office,
)

# Both decisions read `tinggi` in a later branch, and only one result reads `tarif`.
TWO_DECISIONS = """
fakta:
  - {id: luas, tipe: jumlah}
  - {id: tinggi, tipe: jumlah}
  - {id: lantai, tipe: jumlah}
  - {id: tarif, tipe: rupiah}
sop:
  - sop: izin
    judul: Izin bangunan
    kolom: [{judul: PPID, peran: ppid}]
    baris:
      - label: "1"
        kegiatan: Menggolongkan bangunan
        keputusan:
          - id: golongan
            pilih: pertama
            cabang:
              - {nilai: kecil, jika: luas < 10, lanjut: "2"}
              - {nilai: rendah, jika: tinggi < 5, hasil: {biaya: luas kali tarif}, lanjut: "2"}
              - {nilai: besar, jika: selain itu, lanjut: "2"}
          - id: tangga
            pilih: pertama
            cabang:
              - {nilai: tanpa, jika: lantai = 1, lanjut: "2"}
              - {nilai: biasa, jika: tinggi < 5, lanjut: "2"}
              - {nilai: darurat, jika: selain itu, lanjut: "2"}
      - {label: "2", kegiatan: Memberi izin}
"""
ASKED_IF_NEEDED = """
fakta:
  - {id: luas, tipe: jumlah}
  - {id: tinggi, tipe: jumlah}
  - {id: lantai, tipe: jumlah}
  - {id: tarif, tipe: rupiah}
sop:
  - sop: izin
    judul: Izin bangunan
    kolom: [{judul: PPID, peran: ppid}]
    baris:
      - label: "1"
        kegiatan: Menggolongkan bangunan
        keputusan:
          - id: golongan
            tanya_bila_perlu: [tinggi, lantai]
            cabang:
              - {nilai: rendah, jika: tinggi < 5 dan luas >= 10, hasil: {biaya: luas kali tarif}, lanjut: "2"}
              - {nilai: datar, jika: tinggi >= 5 dan lantai = 1 dan luas >= 10, lanjut: "2"}
              - {nilai: besar, jika: tinggi >= 5 dan lantai != 1 dan luas >= 10, lanjut: "3"}
              - {nilai: kecil, jika: luas < 10, lanjut: "2"}
      - label: "2"
        kegiatan: Memilih pemberi izin
        keputusan:
          - id: pemberi
            cabang:
              - {nilai: camat, jika: keputusan.golongan = rendah, lanjut: selesai}
              - {nilai: dinas, jika: keputusan.golongan != rendah, lanjut: "3"}
      - {label: "3", kegiatan: Memberi izin}
"""
# `lantai` alone can decide, although the branches name `tinggi` before it.
LATER_DECIDES = ASKED_IF_NEEDED.replace("tinggi >= 5 dan lantai = 1", "lantai = 1")
LATER_DECIDES = LATER_DECIDES.replace("tinggi < 5 dan", "tinggi < 5 dan lantai != 1 dan")
WAITING_RULES = {
    "in order": TWO_DECISIONS,
    "asked if needed": ASKED_IF_NEEDED,
    "a later answer decides": LATER_DECIDES,
    "one asked if needed": LATER_DECIDES.replace("[tinggi, lantai]", "[tinggi]"),
    "all asked if needed": LATER_DECIDES.replace("[tinggi, lantai]", "[tinggi, lantai, luas]"),
}


def explain(pbj, office, folder, **answers):
    write_files(folder, {"klaim.json": json.dumps(build_claim(**answers))})
    return pbj("explain", folder / "klaim.json", "--kantor", get_parts(office).folder).lower()


def test_an_explanation_gives_the_written_condition(pbj, fuel, tmp_path):
    second = explain(pbj, fuel, tmp_path, liter="12,5")
    assert "tidak lebih dari batas sedang, yaitu 12,5; cabang sebelumnya tidak berlaku" in second
    assert "batas kecil" not in second
    last = explain(pbj, fuel, tmp_path, liter=20, mendesak="tidak")
    assert "selain itu" in last


def test_the_rulebook_lists_the_written_branches_in_order(pbj, fuel, tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", "")  # without LibreOffice it writes no PDF
    pbj("rulebook", "--rules", get_parts(fuel).folder / "aturan", "--out", tmp_path)
    book = " ".join(fromstring((tmp_path / "buku-aturan.html").read_text("utf-8")).text_content().lower().split())
    written = [
        "cabang pertama yang berlaku",
        "jika liter paling banyak batas kecil (1,125), maka kasi",
        "jika liter paling banyak batas sedang (12,5), maka kabag",
        "maka sekda",
        "selain itu",
    ]
    places = [book.index(sentence) for sentence in written]
    assert places == sorted(places)


@pytest.fixture(scope="module")
def spiff(fuel):
    return Spiff({file.name: file.content for file in bpmn_files(fuel.engine.regulation, ["bbm"])})


def test_another_engine_takes_the_same_branches_from_the_process(fuel, spiff):
    regulation = fuel.engine.regulation
    for answers, row in [
        ({"liter": -3, "mendesak": True}, "2"),
        ({"liter": Decimal("1.125"), "mendesak": False}, "2"),
        ({"liter": Decimal("1.126"), "mendesak": True}, "3"),
        ({"liter": Decimal("12.5"), "mendesak": False}, "3"),
        ({"liter": 20, "mendesak": True}, "4"),
        ({"liter": 20, "mendesak": False}, "5"),
    ]:
        case = fuel.engine.read(build_claim(**answers))
        walk = spiff.walk(regulation, case)
        assert walk.rows == fuel.engine.evaluate(case).jalur == ("bbm/1", f"bbm/{row}"), answers
    assert spiff.walk(regulation, fuel.engine.read(build_claim(liter=20))).status == "menunggu"


@pytest.mark.parametrize("rules", WAITING_RULES.values(), ids=list(WAITING_RULES))
def test_the_process_waits_for_the_same_facts_as_the_engine(rules, tmp_path):
    engine = Office.open(write_small_office(tmp_path, rules)).engine
    process = Spiff({file.name: file.content for file in bpmn_files(engine.regulation, ["izin"])})
    choices = {"luas": (None, 5, 50), "tinggi": (None, 1, 9), "lantai": (None, 1, 3), "tarif": (None, 7)}
    statuses = set()
    for values in product(*choices.values()):
        answers = {name: value for name, value in zip(choices, values, strict=True) if value is not None}
        case = engine.read(build_claim("izin", **answers))
        result = engine.evaluate(case)
        walk = process.walk(engine.regulation, case)
        assert (walk.rows, walk.status) == (result.jalur, result.status), answers
        statuses.add(walk.status)
    assert statuses == {"menunggu", "selesai"}


@pytest.mark.parametrize(
    "typed", [{"syarat.penyetuju-kabag.1.nilai": "20,125"}, {"nilai.penyetuju-kabag": "liter <= 20,125"}], ids=str
)
def test_the_rule_editor_keeps_the_order_and_otherwise(typed, tmp_path):
    desk = open_desk(write_fuel_office(tmp_path / "kantor"))
    client = connect_owner(desk)
    page = fromstring(client.get("/usulan/baru?jenis=keputusan&aturan=penyetuju").text)
    (form,) = page.xpath("//form[@action='/usulan/baru']")
    sent = client.post(form.action, data=dict(form.form_values()) | TERMS | typed)
    assert sent.is_success, words(sent.text)
    approve(desk, desk.rule_changes.read(1))

    engine = Office.open(tmp_path / "kantor").engine
    for litres, outcome in (("1", "kasi"), ("20,125", "kabag"), ("20,126", "bupati")):
        result = engine.evaluate(build_claim(liter=litres, mendesak=False) | {"tanggal": "2027-01-04"})
        assert result.keputusan[0].nilai == outcome
    (decision,) = engine.on(date(2027, 1, 4)).regulation.sop["bbm"].baris["1"].keputusan
    assert decision.is_ordered
    written = [branch.teks for branch in decision.cabang]
    assert written == ["liter <= batas_kecil", "liter <= 20,125", "mendesak = ya", "selain itu"]
