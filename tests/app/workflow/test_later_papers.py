"""What a later paper takes from earlier ones: progress, bonds, the invited firm and its number series."""

import pytest

from pbj_rules.app.admin.importing import import_packages
from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.app.packages.copies import paper_with
from pbj_rules.runtime.jobs import ignore_progress
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.editor.forms import parse, submit

WHO = "Staf"


@pytest.fixture
def file(desk):
    sample = samples_directory() / "pengadaan-langsung/spk-lengkap-konstruksi-diulang.yaml"
    return desk.office().engine.read(sample).to_dict()


def test_a_second_addendum_needs_no_bond_that_the_contract_lacks(desk, file):
    del file["isian"]["kontrak"]["jaminan"]
    file["isian"]["adendum-kontrak"] = [
        {
            "tanggal": f"2026-11-{day}",
            "sebab": "perubahan jadwal",
            "justifikasi": "Hujan",
            "selesai_baru": f"2026-12-{day}",
        }
        for day in (10, 17)
    ]
    file["isian"]["adendum-kontrak"][0]["nomor"] = "ADD-1"
    package = desk.begin(file, WHO)
    sheet = Sheet(package, "adendum-kontrak.2")
    assert (sheet.elsewhere, sheet.blanks) == ((), ())
    assert paper_with(package, "isian.adendum-kontrak[2].justifikasi") == "adendum-kontrak.2"


def test_an_awaited_value_is_entered_where_its_link_leads(desk, program, file):
    desk.begin(file, WHO)
    issued = desk.issue(1, WHO, "undangan-langsung.1")
    place = f"{desk.package(1).place_of('undangan-langsung', 1)}.tempat"
    page = parse(program.get("/paket/1/tahap", params={"hanya": "ba-evaluasi", "p": place}))
    assert parse(submit(program, page, {place: "Aula"})).forms[-1].fields[place] == "Aula"
    assert desk.list_issued(1)[0].paper.content == issued.content

    change = {"tanggal": "2026-11-17", "sebab": "perubahan jadwal", "selesai_baru": "2026-12-17"}
    desk.fill(1, WHO, {"isian.adendum-kontrak": [change | {"nomor": "ADD-1"}, change, change]})
    (link,) = parse(program.get("/paket/1/naskah/adendum-kontrak.3")).xpath("//li/a[contains(@href, '.nomor')]/@href")
    assert "/naskah/adendum-kontrak.2#" in program.get(link, follow_redirects=False).headers["location"]


@pytest.mark.parametrize("inspections", [[60], [30, 60]])
def test_a_proposed_handover_date_does_not_raise_an_interim_payment(desk, file, inspections):
    file["isian"]["ba-pemeriksaan-termin"] = [{"tanggal": "2026-11-02", "kemajuan": one} for one in inspections]
    file["isian"]["ba-pembayaran"] = [{"tanggal": "2026-11-03"}, {"tanggal": "2026-12-28"}]
    paid = Sheet(desk.begin(file, WHO), "ba-pembayaran.1").form.draft.context
    assert (paid["kemajuan"], paid["bruto"]) == (60, 193_140_000)


def test_a_payment_after_the_handover_is_for_all_the_work(desk, file):
    file["isian"]["ba-pemeriksaan-termin"] = {"tanggal": "2026-11-02", "kemajuan": 60}
    file["isian"]["bast-pertama"]["tanggal"] = "2026-11-10"
    file["isian"]["ba-pembayaran"] = [{"tanggal": "2026-11-03"}, {"tanggal": "2026-12-28"}]
    package = desk.begin(file, WHO)
    paid = [Sheet(package, f"ba-pembayaran.{number}").form.draft.context for number in (1, 2)]
    assert [(one["kemajuan"], one["bruto"]) for one in paid] == [(60, 193_140_000), (100, 128_760_000)]
    # An inspection after the handover's date shows that the work went on.
    late = desk.fill(1, WHO, {"isian.ba-pemeriksaan-termin.tanggal": "2026-12-21"})
    assert Sheet(late, "ba-pembayaran.2").form.draft.context["kemajuan"] == 60


@pytest.mark.parametrize("tail", ["PBJ/VI/2020", "PBJ/06/2020", "PBJ/DINKES/VI/2020", "DINKES/2020"])
def test_backdating_is_judged_within_one_series(desk, tail):
    desk.begin({"kasus": "a", "sop": "tender-seleksi", "tanggal": "2020-06-01"}, WHO)
    for code, is_warned in (("BAHP", False), ("BA", True)):
        early = {"nomor": f"027/148/BA/{tail}", "tanggal": "2020-06-02"}
        late = {"nomor": f"027/147/{code}/{tail}", "tanggal": "2020-06-09"}
        found = desk.fill(1, WHO, {"isian.bapp": early, "isian.bahp": late}).result.pemeriksaan
        assert ("nomor-urut-mundur" in {one.id for one in found}) is is_warned


def test_an_import_names_the_closed_packages_that_it_leaves(desk):
    def run(amount):
        table = f"Nama Paket;Pagu\nPagar;{amount}\nJalan;{amount}\n"
        return import_packages(desk, table.encode(), WHO, "semua", ignore_progress)

    run(5_000_000)
    desk.closing.cancel(1, WHO, "Dana dialihkan")
    report = run(6_000_000)
    assert (report["baru"], report["berbeda"], report["sama"]) == (0, 1, 0)
    assert [(one["baris"], "sudah dibatalkan" in one["pesan"]) for one in report["ditolak"]] == [(2, True)]
    assert [desk.package(number).case.paket["pagu"] for number in (1, 2)] == [5_000_000, 6_000_000]


def test_an_accepted_objection_is_explained_as_a_round(desk, program):
    desk.begin(samples_directory() / "tender-seleksi/sanggah-diterima-hasil-dikembalikan.yaml", WHO)
    assert "putaran berikutnya dari paket yang sama" in program.get("/paket/1").text


@pytest.mark.parametrize(("bid", "firms"), [({}, 1), ({"peringkat": 2}, 2), ({"gugur": "Mahal"}, 1)])
def test_the_firm_that_failed_is_not_evaluated_again(desk, file, bid, firms):
    file["penyedia"][0]["penawaran"] = {"harga": 332_000_000, **bid}
    package = desk.begin(file | {"penyedia": file["penyedia"][:firms]}, WHO)
    for paper in ("ba-evaluasi", "ba-pembuktian", "ba-klarifikasi-negosiasi"):
        sheet = Sheet(package, paper)
        assert "Karya" not in sheet.html
        assert "penyedia[2].nama" in sheet.form.values


def test_units_share_the_series_of_a_pattern_that_names_none(desk, file):
    numbers = []
    for at, unit in enumerate(("Dinas Kesehatan", "Dinas Kehutanan", "DINAS KESEHATAN")):
        about = file["paket"] | {
            "perangkat_daerah": unit,
            "alamat_perangkat_daerah": "Jalan Jati",
            "kode_tender": f"71{at}",
        }
        people = desk.office().profile.perangkat_daerah["Dinas Kesehatan"].pejabat
        people = {
            role: {key: text for key, text in people[role].items() if text} for role in ("ppk", "pejabat_pengadaan")
        }
        package = desk.begin(file | {"kasus": f"k{at}", "paket": about, "pejabat": people}, WHO)
        numbers.append(desk.issue(package.id, WHO, "undangan-langsung.1").nomor)
    assert numbers == [f"027/{running}/UND/2026" for running in (1, 2, 3)]
