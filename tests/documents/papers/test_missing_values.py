"""Without a value that its case stated, a paper asks, lists a proposal or prints the same. It never guesses quietly."""

import random
import re
from collections import Counter

import pytest
import yaml

from pbj_rules import InputError, Office, with_values
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.papers.sources import Assumption, load_assumptions
from pbj_rules.inputs.places import values_at_places
from tests.covering_samples import COVERING, SAMPLES
from tests.trials import subset

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def office():
    return Office.open()


def render(office, file):
    return {(one.production.id, one.production.number): one for one in office.prepare(file).drafts}


def count_words(draft):
    text = " ".join(part.decode() for part in draft.parts.values()).replace("</w:p>", " ")
    text = re.sub(r"(\d:\d\d)-(?=\d\d:)", r"\1 sampai ", text)  # the dash between two hours is this word
    return Counter(re.findall(r"\w+", re.sub("<[^>]+>", "", text)))


def find_silent_changes(office, file, places):
    """Return the words that papers print only once a value is removed, without asking or proposing."""
    whole, found = render(office, file), {}
    for place in places:
        try:
            drafts = render(office, with_values(file, {place: None}))
        except InputError:
            continue
        for key in drafts.keys() & whole.keys():
            before, after = whole[key], drafts[key]
            if after.parts == before.parts or set(after.kosong) - set(before.kosong) or after.usulan != before.usulan:
                continue
            if words := set(count_words(after) - count_words(before)):
                found[place, key[0]] = words
    return found


def list_stated(file):
    parts = ("isian", "paket", "penyedia", "pejabat")
    return [place for place, _ in values_at_places(file) if place.startswith(parts)]


@pytest.mark.parametrize("sample", subset(COVERING, ["pembelian-lengkap-kuitansi"]))
def test_no_value_is_silently_replaced(office, sample):
    file = office.engine.read(SAMPLES[sample]).to_dict()
    assert find_silent_changes(office, file, list_stated(file)) == {}


@pytest.mark.parametrize("sample", ["surat-perintah-kerja", "tender-yang-diketik"])
def test_no_value_of_a_long_package_is_silently_replaced(office, sample):
    file = office.engine.read(SAMPLES[sample]).to_dict()
    assert find_silent_changes(office, file, random.Random(sample).sample(list_stated(file), 12)) == {}


@pytest.mark.parametrize(
    ("sample", "place", "paper", "words"),
    [
        ("tender-yang-diketik", "penyedia[2].penawaran.harga_terkoreksi", "sppbj", "sama dengan harga penawaran"),
        ("pengadaan-lengkap-konsultansi", "penyedia[1].penawaran.harga_negosiasi", "sppbj", "tidak ada negosiasi"),
        (
            "pengadaan-lengkap-konsultansi",
            "penyedia[2].penawaran.nilai_teknis",
            "pengumuman-hasil-teknis",
            "tidak diberi nilai",
        ),
        ("kontrak-sampai-pembayaran", "isian.kontrak.uang_muka_persen", "kontrak", "tidak diberikan"),
        (
            "laporan-dikembalikan-lalu-disahkan",
            "isian.laporan-pelaksanaan-pemilihan[1].daftar_paket[1].hasil",
            "laporan-pelaksanaan-pemilihan.1",
            "belum ada hasil pemilihan",
        ),
        ("pengadaan-lengkap-jalan", "isian.hps.batas_akhir", "hps", "belum direncanakan"),
        (
            "pengadaan-lengkap-jalan",
            "isian.ba-pemeriksaan-termin[2].pengawas.jabatan",
            "ba-pemeriksaan-termin.2",
            "Pengawas Pekerjaan",
        ),
        ("tahap-perjanjian-dipilih", "paket.bentuk_kontrak", "sppbj", "yang paling sederhana"),
        ("pengadaan-lengkap-jalan", "isian.kontrak.jaminan[1].jenis", "adendum-kontrak.2", "bukan jaminan pelaksanaan"),
        (
            "pengadaan-lengkap-jalan",
            "isian.kontrak.termin[2].persen",
            "adendum-kontrak.1",
            "tidak dirinci dalam adendum",
        ),
    ],
)
def test_a_fallback_is_a_proposal(office, sample, place, paper, words):
    file = office.engine.read(SAMPLES[sample]).to_dict()
    assert place not in office.prepare(file).render_drafts([paper])[0].usulan
    assert office.prepare(with_values(file, {place: None})).render_drafts([paper])[0].usulan[place] == words


def test_only_the_prices_that_rank_or_are_printed_are_assumed(office):
    (letter,) = office.prepare(SAMPLES["tender-yang-diketik"]).render_drafts(["sppbj"])
    assert [one for one in letter.usulan if ".penawaran.harga" in one] == [
        "penyedia[3].penawaran.harga_terkoreksi",
        "penyedia[2].penawaran.harga_negosiasi",
    ]


def test_an_unknown_contract_form_is_a_proposal(office):
    (letter,) = office.prepare(SAMPLES["tender-yang-diketik"]).render_drafts(["sppbj"])
    assert "“Kontrak”" in letter.usulan["isian.kontrak.bentuk"]


def test_a_proposed_hour_is_written_as_plain_text(office):
    file = office.engine.read(SAMPLES["pengadaan-lengkap-barang"]).to_dict()
    prepared = office.prepare(with_values(file, {"isian.ba-pembukaan-penawaran.waktu": None}))
    written = yaml.safe_load(yaml.safe_dump(prepared.case.to_dict()))
    assert written["isian"]["ba-pembukaan-penawaran"]["waktu"] == "10.00"


def test_every_assumption_names_an_optional_value(office):
    for record, names in load_assumptions().items():
        for name in names:
            assert not find_entry(office.templates.fields, f"{record}.{name}").required


def test_the_property_notices_a_change(office, monkeypatch):
    monkeypatch.setattr(Assumption, "proposals", {})
    file = office.engine.read(SAMPLES["tender-yang-diketik"]).to_dict()
    file = with_values(file, {"isian.sppbj.jaminan_nilai": 114750000})  # else it is a proposal that follows the price
    place = "penyedia[2].penawaran.harga_terkoreksi"
    assert find_silent_changes(office, file, [place])[place, "sppbj"] == {"290"}


def test_a_reason_that_only_restates_the_stage_is_a_proposal(office):
    file, place = office.engine.read(SAMPLES["tender-yang-diketik"]).to_dict(), "penyedia[1].penawaran.gugur"
    for reason, is_proposed in (("Tidak lulus evaluasi teknis", True), ("Sasis tidak sesuai", False)):
        (minutes,) = office.prepare(with_values(file, {place: reason})).render_drafts(["ba-evaluasi"])
        assert (place in minutes.usulan) == is_proposed


@pytest.mark.parametrize(
    ("sample", "place"),
    [
        ("pengadaan-lengkap-jalan", "penyedia[3].penawaran.tahap_gugur"),
        ("pengadaan-lengkap-konsultansi", "penyedia[3].pembuktian.wakil"),
        ("pengadaan-lengkap-konsultansi", "penyedia[4].kualifikasi.lulus"),
        ("swakelola-tipe-iv-lengkap", "isian.laporan-swakelola[1].tanggal"),
        ("pengadaan-lengkap-barang", "isian.ba-pembukaan-penawaran.waktu"),
        ("katalog-oleh-pokja", "isian.surat-pesanan.pelaksana"),
        ("surat-perintah-kerja", "isian.sppbj.batas_tanda_tangan"),
        ("laporan-dikembalikan-lalu-disahkan", "isian.laporan-pelaksanaan-pemilihan[1].daftar_paket[1].hps"),
    ],
)
def test_an_unknown_outcome_attendee_or_order_is_not_guessed(office, sample, place):
    assert find_silent_changes(office, office.engine.read(SAMPLES[sample]).to_dict(), [place]) == {}


def test_a_bid_that_failed_at_an_unknown_stage_is_not_announced_as_passed(office):
    file = office.engine.read(SAMPLES["pengadaan-lengkap-konsultansi"]).to_dict()
    bid = "penyedia[2].penawaran"
    failed = with_values(file, {f"{bid}.gugur": "Tidak sah", f"{bid}.peringkat": None})
    assert f"{bid}.tahap_gugur" in office.prepare(failed).render_drafts(["pengumuman-hasil-teknis"])[0].kosong
