"""Each proposed sum, party or deadline is asked, offered, computed or a stated default. A copy shows all it brings."""

from unittest.mock import patch

import pytest

from pbj_rules.app.packages.places import entry_of
from pbj_rules.app.workflow import beginning
from pbj_rules.documents.papers.printed_values import index_place
from pbj_rules.documents.papers.sources import OFFICE, Guess, is_listed
from pbj_rules.inputs.places import strip_indexes, value_at, values_at_places
from tests.journeys.guesses.cases import WHO, load_sample, purchase
from tests.journeys.guesses.exemptions import is_exempted
from tests.journeys.guesses.stage import Stage
from tests.support.covering_samples import FILLED
from tests.support.trials import subset

PRODUCTS = "isian.penilaian-katalog.produk"
# A sample for each way to buy and to pay.
IN_CI = (
    "katalog-lengkap-berjaminan",
    "kontrak-sampai-pembayaran",
    "pembelian-lengkap-kuitansi",
    "pembelian-lengkap-nota-toko",
    "spk-lengkap-barang",
    "swakelola-tipe-ii-lengkap",
    "tender-yang-diketik",
)


def is_weighty(package, place):
    """Return whether a place holds money, a party or a deadline."""
    entry = entry_of(package, place)
    columns = () if entry is None else (entry, *entry.columns)
    if any(column.kind == "rupiah" for column in columns):
        return True
    return any(is_listed(place, section) for section in ("didahulukan", "tenggat", "pihak"))


def is_settled(source, place, form):
    """Return whether a proposal is arithmetic, or a default that is declared as one."""
    if isinstance(source, Guess) or place not in form.computed:
        return False
    if source.usual and source.usual != OFFICE:  # set-up shows only those shipped defaults that are listed
        return is_listed(place, "bawaan") or is_listed(place, "dihitung")
    return True


def list_open_places(client, package):
    """Return the places with an open input on the stage form, and the whole tables among its open guesses."""
    stage = Stage(client, package.id, package.produced)
    places = {*stage.open_inputs, *stage.repeated_inputs}
    for place in stage.open_guesses:
        entry = entry_of(package, place)
        if entry is not None and entry.kind == "daftar":
            places.add(place)
    return places


def list_unseen(client, package, copied=()):
    """Return the weighty proposals, and the ``copied`` places that papers read, which nobody is shown."""
    doubtful = set()
    for draft in package.bound.drafts:
        form = package.bound.form(draft.production.key.name)
        read = {index_place(place) for place in form.values}
        for source in draft.sources:
            read.add(index_place(source.place))
            for place in source.proposals.keys() & draft.usulan.keys():
                if is_weighty(package, place) and not is_settled(source, place, form):
                    doubtful.add(index_place(place))
        doubtful.update(read.intersection(map(index_place, copied)))
    unseen = doubtful - list_open_places(client, package) if doubtful else ()
    return sorted(place for place in unseen if not is_exempted(strip_indexes(place)))


def name_product(desk, package):
    """The form asks about the supplier only once the catalogue's product has named it."""
    if "penilaian-katalog" not in package.produced or value_at(package.stored.file, PRODUCTS):
        return package
    return desk.fill(package.id, WHO, {PRODUCTS: [{"nama": "Kursi", "penyedia": "CV Contoh", "harga": 900_000}]})


def copy_package(desk, case):
    """Return a copy that has the answers and bidders of its original again, and the places that it brought along."""
    first = desk.begin(case, WHO)
    copy = desk.copy(first.id, WHO, "Salinan", first.typed.tanggal)
    copied = []
    for part in ("paket", "pejabat", "isian"):
        for place, value in values_at_places(copy.stored.file.get(part) or {}, part):
            if value not in (None, {}, []) and not place.startswith(("paket.nama", "paket.usulan")):
                copied.append(place)
    own = {}
    for place in ("paket.pagu", "paket.hps", "penyedia", "fakta"):
        if value := value_at(first.stored.file, place):
            own[place] = value
    return desk.fill(copy.id, WHO, own), copied


@pytest.mark.parametrize("sample", subset(FILLED, IN_CI))
def test_no_weighty_proposal_of_a_sample_goes_unseen(desk, client, sample):
    assert list_unseen(client, name_product(desk, desk.begin(load_sample(sample), WHO))) == []


@pytest.mark.parametrize("sample", subset(FILLED, IN_CI))
def test_nothing_of_a_sample_reaches_its_copy_unseen(desk, client, sample):
    package, copied = copy_package(desk, load_sample(sample))
    assert list_unseen(client, name_product(desk, package), copied) == []


def test_it_notices_a_copy_whose_values_count_as_typed(desk, client):
    with patch.object(beginning, "list_places", return_value=[]):
        package, copied = copy_package(desk, purchase({"isian.kuitansi.wakil": "Kasir Toko Lama"}))
    assert index_place("isian.kuitansi.wakil") in list_unseen(client, package, copied)
