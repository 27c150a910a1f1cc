"""Without a value that its case stated, a paper asks, lists a proposal or prints the same. It never guesses quietly."""

import random
import re
from collections import Counter

import pytest
import yaml

from pbj_rules import InputError, with_values
from pbj_rules.documents.fields.blanks import Blank
from pbj_rules.documents.fields.places import find_entry
from pbj_rules.documents.papers.sources import Assumption, load_assumptions
from pbj_rules.inputs.places import strip_indexes, values_at_places
from tests.support.answering import refuse
from tests.support.covering_samples import COVERING, SAMPLES
from tests.support.internals import get_view
from tests.support.office_fixtures import example_as_office  # noqa: F401
from tests.support.trials import subset

# Required values that these papers only mention in passing. Without one they say less, and nothing false.
MENTIONED_IF_KNOWN = {
    # The closing time for bids, and the dates of papers that are cited.
    "isian.adendum.perubahan_jadwal.menjadi": "ba-evaluasi ba-pembukaan-penawaran bahp",
    "isian.pengumuman-prakualifikasi.unggah_selesai": "ba-evaluasi-kualifikasi",
    "isian.pengumuman-tender.jadwal.selesai": "ba-evaluasi ba-tender-gagal bahp",
    "isian.pengumuman-tender.jadwal.tahapan": "ba-evaluasi ba-tender-gagal bahp",
    "isian.undangan-tender-cepat.pukul": "ba-pembukaan-penawaran bahp",
    "isian.bahp.tanggal": "ba-penetapan-pemenang",
    "isian.jawaban-sanggah.tanggal": "laporan-hasil-pemilihan",
    "isian.jawaban-sanggah-banding.tanggal": "laporan-hasil-pemilihan",
    # What a warning recalls of the one before it, which asks for these values itself.
    "isian.surat-peringatan.batas": "surat-peringatan",
    "isian.surat-peringatan.nomor": "surat-peringatan",
    "isian.surat-peringatan.sasaran": "surat-peringatan",
    "isian.surat-peringatan.tanggal": "surat-peringatan",
    # Lines about the package, which not every method has.
    "paket.hps": "ba-evaluasi ba-klarifikasi-negosiasi ba-pembukaan-penawaran ba-pembuktian ba-reviu-dpp bapp "
    "dok-persiapan-pengadaan permohonan-pemilihan sppbj",
    "paket.kode_tender": "ba-evaluasi ba-klarifikasi-negosiasi ba-pembukaan-penawaran ba-pembuktian bapp "
    "undangan-langsung",
    "paket.tahun_anggaran": "kontrak pembayaran-swakelola spk",
    # Clauses that depend on the kind of work, or on a decision that is then still open.
    "paket.jenis": "surat-peringatan",
    "paket.pagu": "surat-pesanan",
    # Names that are written in by hand.
    "pejabat.bendahara.nama": "kuitansi",
    "pejabat.pptk.nama": "kuitansi",
    # Lists and counts of bidders, which are printed only of those whose facts are known.
    "penyedia.nama": "ba-tender-gagal",
    "penyedia.pembuktian.sesuai": "ba-pembuktian",
    "penyedia.penawaran.tahap_gugur": "bahp",
}


def render(office, file):
    return {(one.production.id, one.production.number): one for one in get_view(office.prepare(file)).drafts}


def count_words(draft):
    text = " ".join(part.decode() for part in draft.parts.values()).replace("</w:p>", " ")
    text = re.sub(r"(\d[:.]\d\d)-(?=\d\d[:.])", r"\1 sampai ", text)  # the dash between two hours is this word
    return Counter(re.findall(r"\w+", re.sub("<[^>]+>", "", text)))


def may_say_less(office, place, paper):
    entry = find_entry(office.templates.fields, place)
    return not entry.required or paper in MENTIONED_IF_KNOWN.get(strip_indexes(place), "").split()


def find_silent_changes(office, file, places):
    """Return the words that papers gain or lose once a value is removed, without asking or proposing."""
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
            words = set(count_words(after) - count_words(before))
            if not may_say_less(office, place, key[0]):
                words |= set(count_words(before) - count_words(after))
            if words:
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
        ("pengadaan-lengkap-jalan", "isian.kontrak.jaminan[1].jenis", "adendum-kontrak.2", "selain “pelaksanaan”"),
        ("pengadaan-lengkap-jalan", "isian.kontrak.jaminan[1].jenis", "ba-pembayaran.3", "selain “pemeliharaan”"),
        ("pengadaan-lengkap-jalan", "isian.kontrak.jaminan[1].jenis", "bast-akhir", "selain “pemeliharaan”"),
        ("kontrak-diputus", "isian.kontrak.jaminan[1].jenis", "pemutusan-kontrak.2", "selain “pelaksanaan”"),
        (
            "pengadaan-lengkap-jalan",
            "isian.ba-pemeriksaan-hasil.hasil_periksa[1].sesuai",
            "bast-pertama",
            "selain “ya”",
        ),
        (
            "tidak-ada-pelaku-usaha-yang-memenuhi",
            "isian.laporan-analisa-penyedia.pelaku_usaha[1].memenuhi",
            "laporan-analisa-penyedia",
            "selain “tidak”",
        ),
        ("spk-lengkap-barang", "isian.kontrak.rekening.bank", "spk", "rekening tidak dicetak"),
        ("tender-cepat-lengkap", "isian.kontrak.rekening.nomor", "kontrak", "rekening tidak dicetak"),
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
    assert place not in get_view(office.prepare(file)).render_drafts([paper])[0].usulan
    assert get_view(office.prepare(with_values(file, {place: None}))).render_drafts([paper])[0].usulan[place] == words


def test_the_standard_special_terms_are_proposals_until_they_are_typed(office):
    file = office.engine.read(SAMPLES["tender-yang-diketik"]).to_dict()
    place = "isian.kontrak.sskk.fasilitas"
    (standard,) = get_view(office.prepare(file)).render_drafts(["kontrak"])
    (typed,) = get_view(office.prepare(with_values(file, {place: "Gudang"}))).render_drafts(["kontrak"])
    assert standard.usulan[place] == "tidak ada"
    assert standard.usulan.keys() - typed.usulan.keys() == {place}


def test_an_account_of_which_only_the_holder_is_typed_is_asked_for(office):
    file = office.engine.read(SAMPLES["pengadaan-lengkap-jalan"]).to_dict()
    prepared = office.prepare(with_values(file, {"isian.kontrak.rekening": {"atas_nama": "PT Rekaan"}}))
    problems = refuse(lambda: prepared.render(["kontrak"], final=True))
    assert {problem.kode for problem in problems} == {"belum-dipilih"}
    assert {problem.path for problem in problems} == {"isian.kontrak.rekening.bank", "isian.kontrak.rekening.nomor"}


def test_only_the_prices_that_rank_or_are_printed_are_assumed(office):
    (letter,) = get_view(office.prepare(SAMPLES["tender-yang-diketik"])).render_drafts(["sppbj"])
    assert [one for one in letter.usulan if ".penawaran.harga" in one] == [
        "penyedia[3].penawaran.harga_terkoreksi",
        "penyedia[2].penawaran.harga_negosiasi",
    ]


def test_an_unknown_contract_form_is_a_proposal(office):
    (letter,) = get_view(office.prepare(SAMPLES["tender-yang-diketik"])).render_drafts(["sppbj"])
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


def test_the_property_notices_a_lost_sentence(office, monkeypatch):
    monkeypatch.setattr(Blank, "guess", lambda *_: None)
    file = office.engine.read(SAMPLES["pengadaan-lengkap-jalan"]).to_dict()
    place = "isian.kontrak.jaminan[1].jenis"
    assert "diperpanjang" in find_silent_changes(office, file, [place])[place, "adendum-kontrak"]


def test_a_blank_is_not_also_a_guess(office):
    file = office.engine.read(SAMPLES["kontrak-diputus"]).to_dict()
    place = "isian.kontrak.jaminan[1].jenis"
    (contract,) = get_view(office.prepare(with_values(file, {place: None}))).render_drafts(["kontrak"])
    assert place in contract.kosong
    assert place not in contract.usulan


def test_a_bid_that_passed_is_not_asked_where_it_failed(office):
    prepared = office.prepare(SAMPLES["pengadaan-lengkap-konsultansi"])
    (announcement,) = get_view(prepared).render_drafts(["pengumuman-hasil-teknis"])
    assert not [place for place in announcement.usulan if place.endswith(".tahap_gugur")]


def test_a_reason_that_only_restates_the_stage_is_a_proposal(office):
    file, place = office.engine.read(SAMPLES["tender-yang-diketik"]).to_dict(), "penyedia[1].penawaran.gugur"
    for reason, is_proposed in (("Tidak lulus evaluasi teknis", True), ("Sasis tidak sesuai", False)):
        (minutes,) = get_view(office.prepare(with_values(file, {place: reason}))).render_drafts(["ba-evaluasi"])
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
    assert f"{bid}.tahap_gugur" in get_view(office.prepare(failed)).render_drafts(["pengumuman-hasil-teknis"])[0].kosong
