"""Without a value that its case stated, a paper asks, lists a proposal or prints the same. It never guesses quietly."""

import random
import re
from collections import Counter

import pytest

from pbj_rules import InputError, Office, with_values
from pbj_rules.inputs.places import strip_indexes, values_at_places
from pbj_rules.runtime.resources import cases_in, samples_directory
from tests.trials import subset

pytestmark = pytest.mark.slow

SAMPLES = {path.stem: path for path in cases_in(samples_directory())}
# Optional values whose absence has words of its own: no advance, no correction, no negotiation, no score, no title.
OPTIONAL = {
    "isian.kontrak.uang_muka_persen",
    "isian.hps.batas_akhir",
    "isian.laporan-pelaksanaan-pemilihan.daftar_paket.hasil",
    "penyedia.penawaran.harga_terkoreksi",
    "penyedia.penawaran.harga_negosiasi",
    "penyedia.penawaran.nilai_teknis",
    "paket.bentuk_kontrak",  # the rules then decide it
    *(
        f"isian.ba-{one}.pengawas.jabatan"
        for one in ("pemeriksaan-bersama", "pemeriksaan-termin", "persiapan-pelaksanaan")
    ),
}
ANY_CONTRACT = "Kontrak"  # the law's word for every form, which papers use while the form is unknown


@pytest.fixture(scope="module")
def office():
    return Office.open()


def render(office, file):
    return {(one.production.id, one.production.number): one for one in office.prepare(file).drafts}


def count_words(draft):
    text = " ".join(part.decode() for part in draft.parts.values()).replace("</w:p>", " ")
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
            if words := (count_words(after) - count_words(before)).keys() - {ANY_CONTRACT}:
                found[place, key[0]] = words
    return found


def list_stated(file):
    places = (
        place for place, _ in values_at_places(file) if place.startswith(("isian", "paket", "penyedia", "pejabat"))
    )
    return [place for place in places if strip_indexes(place) not in OPTIONAL]


@pytest.mark.parametrize("sample", subset(SAMPLES, ["pembelian-lengkap-kuitansi"]))
def test_no_value_is_silently_replaced(office, sample):
    file = office.engine.read(SAMPLES[sample]).to_dict()
    assert find_silent_changes(office, file, list_stated(file)) == {}


@pytest.mark.parametrize("sample", ["surat-perintah-kerja", "tender-yang-diketik"])
def test_no_value_of_a_long_package_is_silently_replaced(office, sample):
    file = office.engine.read(SAMPLES[sample]).to_dict()
    assert find_silent_changes(office, file, random.Random(sample).sample(list_stated(file), 12)) == {}


def test_the_property_notices_a_change(office):
    file = office.engine.read(SAMPLES["tender-yang-diketik"]).to_dict()
    place = "penyedia[2].penawaran.harga_terkoreksi"
    assert find_silent_changes(office, file, [place])[place, "sppbj"] == {"290"}
