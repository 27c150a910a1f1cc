"""No screen shows an id, a path or a row number where people expect a name."""

from datetime import UTC, date, datetime

import pytest
from attrs import evolve
from lxml import html
from starlette.testclient import TestClient

from pbj_rules.app.workflow.beginning import new_package
from tests.app.packages_in_work import PURCHASE, WHO, issue_all, load_unnumbered, try_issue
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.editor.forms import compute_digest
from tests.app.web.screens import find_on_page, find_raw, list_ids, list_raw
from tests.support.trials import scale

SAMPLES = [
    PURCHASE,
    pytest.param("pengadaan-langsung/spk-lengkap-konstruksi-diulang", marks=pytest.mark.lama),
    "e-purchasing/katalog-lengkap-berjaminan",
    "penunjukan-langsung/penunjukan-lengkap-hak-paten",
    "swakelola/swakelola-tipe-ii-lengkap",
    pytest.param("tender-cepat/tender-cepat-lengkap", marks=pytest.mark.lama),
    "proses-utama/pengadaan-lengkap-barang",
    pytest.param("proses-utama/pengadaan-lengkap-konsultansi", marks=pytest.mark.lama),
]
DEPTHS = [1, pytest.param(scale(3, 1000), marks=pytest.mark.lama)]


@pytest.mark.parametrize(
    "text",
    ["Bast-pembelian", "Isi paket.metode", "`pkp`", "status_pph", "Nama penyedia, baris 1", "Iii", "penyedia[1]"],
)
def test_raw_names_are_recognised(text):
    assert find_raw(text, {"bast-pembelian"})
    assert not find_raw("SOP Registrasi penyedia, baris 8: masing-masing Rp1.000 s.d. a@b.example", {"bast-pembelian"})


@pytest.fixture
def desk(desk):
    """A desk after the last paper of every sample, so that none is dated ahead."""
    return evolve(desk, now=lambda: datetime(2027, 1, 29, 3, tzinfo=UTC))


@pytest.mark.parametrize("most", DEPTHS)
@pytest.mark.parametrize("sample", SAMPLES)
@pytest.mark.sample(1)
def test_the_screens_of_a_method(desk, program, sample, most):
    file, ids, found = load_unnumbered(sample) | {"kasus": "Paket uji"}, list_ids(desk.office()), {}
    is_full = most > 1 or sample == PURCHASE
    if not is_full:  # midway, where a package has few papers and its pages are cheap
        file["fakta"] = dict(list(file["fakta"].items())[:3])

    def look(number):
        found.update(list_raw(program, ids, f"/paket/{number}", f"/paket/{number}/", most))

    # With a budget that is too small and a supplier of whom little is known, so that there are findings.
    firms = [{name: one[name] for name in ("nama", "penawaran") if name in one} for one in file.get("penyedia", ())]
    desk.begin(file, WHO)
    papers = [one.id for one in desk.package(1).papers]
    issue_all(desk, 1) if is_full else try_issue(desk, 1, papers[0])
    if most > 1:
        look(1)
    if is_full or desk.package(1).left:  # midway, some methods have no paper that is ready
        desk.corrections.begin(1, WHO, papers[0], "salah ketik")
    desk.fill(1, WHO, {"penyedia": firms, "paket.pagu": file["paket"]["pagu"] * 3 // 4, "paket.nama": "Paket lain"})
    look(1)
    # Refusals: an unread page, a paper that is not ready, a stale page, and what cannot be added, removed or answered.
    revision = desk.package(1).revision
    refused = (
        (f"naskah/{papers[-1]}/terbit", {}),
        (f"naskah/{papers[-1]}/terbit", {"usulan": compute_digest(desk, papers[-1])}),
        (f"naskah/{papers[0]}/hapus", {"revisi": revision}),
        (f"naskah/{papers[0]}/hapus", {"revisi": 1}),
        ("pelengkap", {"naskah": "daftar-hadir.3"}),
        ("jawaban", {"fakta": "hasil_sesuai", "kunjungan": 9, "nilai": "ya"}),
    )
    for act, form in refused if is_full else ():
        found.update(find_on_page(html.fromstring(program.post(f"/paket/1/{act}", data=form).text), act, ids))

    about = {name: str(file["paket"][name]) for name in ("jenis", "pagu", "metode") if name in file["paket"]}
    new_package(desk, WHO, nama="Paket baru", tanggal=date.fromisoformat(file["tanggal"]), **about)
    if most > 1:
        look(2)
    else:
        found.update(find_on_page(html.fromstring(program.get("/paket/2").text), "/paket/2", ids))
    assert not found, "\n".join(f"{name} in {where}" for name, where in found.items())


@pytest.mark.parametrize("most", DEPTHS)
def test_the_screens_of_the_office(desk, most):
    desk = evolve(desk, now=lambda: datetime(2026, 11, 2, 9, tzinfo=UTC))
    program = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    desk.begin(load_unnumbered(PURCHASE) | {"kasus": "Paket uji"}, WHO)
    issue_all(desk, 1)
    desk.corrections.begin(1, WHO, "kuitansi", "salah ketik")
    new_package(desk, WHO, nama="Listrik", jenis="jasa-lainnya", pagu="3 juta", metode="lainnya")
    new_package(desk, WHO, nama="Kudapan", jenis="barang", pagu="3 juta")
    found = list_raw(program, list_ids(desk.office()), "/", r"/(?!paket/\d+/)", max(most, 2))
    assert not found, "\n".join(f"{name} in {where}" for name, where in found.items())
