"""Issued papers stay as they were issued, and copies are verified against them."""

import json

import pytest
from lxml import html

from pbj_rules import Office
from pbj_rules.app.editor.filling import Filling
from pbj_rules.cli.main import main
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.documents.ooxml.seal import SEAL_PART
from pbj_rules.inputs.places import with_values
from pbj_rules.office.verification import Verifier
from pbj_rules.review.verification.codes import read_code
from pbj_rules.store.tables import FILES
from tests.app.web.records.cases import CASE, desk_in_july  # noqa: F401
from tests.documents.papers.officials import NEW

PAGE = "/paket/1/naskah/hps"


@pytest.fixture
def issued(desk):
    desk.begin(CASE, "Ani")
    return desk.issue(1, "Ani", "hps")


def read_sheet(response):
    assert response.status_code == 200, response.text
    return html.fromstring(response.text).find_class("lembar")[0].text_content()


def forge(values):
    """Return a paper with a valid seal that no office recorded."""
    return Office.open().render(with_values(CASE, values), only=["hps"], final=True)[0].content


def test_an_issued_paper_outlasts_every_change_to_its_package(desk, program, issued):
    before = read_sheet(program.get(PAGE))
    assert issued.nomor == "027/1/HPS/2020"
    assert issued.kode in before

    def assert_unchanged():
        assert read_sheet(program.get(PAGE)) == read_sheet(program.get(f"{PAGE}/tinjau")) == before
        for address in (f"{PAGE}/konsep.docx", "/api/kasus/1/naskah/hps.docx"):
            assert program.get(address).content == issued.content
        assert [one["kode"] for one in program.get("/api/kasus/1/terbit").json()["terbit"]] == [issued.kode]
        assert [one.nomor for one in desk.package(1).papers if one.keadaan == "terbit"] == [issued.nomor]

    for change in ({"pejabat.ppk.nama": "Budi Baru"}, {"fakta": None}):
        (entry,) = [one for one in program.patch("/api/kasus/1", json=change).json()["naskah"] if one["id"] == "hps"]
        assert [entry[key] for key in ("keadaan", "nomor", "kode", "kosong")] == [
            "terbit",
            issued.nomor,
            issued.kode,
            [],
        ]
        assert PAGE in program.get("/paket/1").text
        assert_unchanged()
    assert program.get("/paket/1/tinjauan").status_code == 200
    broken = {**desk.package(1).stored.file, "fakta": {"tidak_dikenal": 1}}
    with desk.office().store.writing() as kept:
        kept.connection.execute(FILES.update().values(isi=broken))
    assert f"/paket/1/terbit/{issued.kode}" in program.get("/paket/1").text
    assert_unchanged()


@pytest.mark.usefixtures("own_folder")
def test_a_superseded_paper_stays_listed_and_names_its_correction(desk, program, issued, capsys):
    Filling(desk, 1, "hps", "Ani").correct("salah ketik")
    assert desk.verify(issued.content).is_valid
    correction = desk.issue(1, "Ani", "hps")
    desk.fill(1, "Ani", {"isian.hps.koreksi": None})
    assert correction.kode in read_sheet(program.get(PAGE))
    found = desk.verify(issued.content)
    assert (found.putusan, found.catatan_kantor, found.pengganti) == ("asli", "diganti", correction.nomor)
    assert program.get(f"/api/kasus/1/terbit/{issued.kode}.docx").content == issued.content
    assert "sudah diganti" in program.get("/paket/1/terbit").text
    assert correction.nomor in program.get(f"/paket/1/terbit/{issued.kode}").text
    assert main(["verify", issued.kode, "--kantor", str(desk.office().folder)]) == 1
    assert "SUDAH DIGANTI" in capsys.readouterr().out


def test_the_store_gives_the_verdict(desk, program, issued):
    parts = unpack(issued.content)
    unsealed = {name: data for name, data in parts.items() if name != SEAL_PART}
    edit, renamed = {BODY: parts[BODY].replace(b"Ambulans", b"Jenazah")}, {"paket.nama": "Mobil Jenazah"}
    for content, verdict, status in (
        (issued.content, "asli", "terbit"),
        (pack(unsealed), "tulisan-sama", "tulisan-sama"),
        (pack(parts | edit), "berubah", "diubah"),
        (pack(unsealed | edit), "berubah", "diubah"),
        (forge(renamed | {"kasus": "lain"}), "berubah", "diubah"),
        (forge(renamed | {"isian.hps.nomor": "9/X"}), "berubah", "diubah"),
        (forge({"kasus": "lain", "isian.hps.nomor": "9/X"}), "bukan-naskah", "tidak-pernah-terbit"),
        (Office(desk.office()).prepare(CASE, issued=()).render(["hps"])[0].content, "konsep", "tidak-pernah-terbit"),
    ):
        found = program.post("/api/verifikasi", content=content).json()
        assert (found["putusan"], found["catatan_kantor"]) == (verdict, status)
        assert any("Jenazah" in one and "Ambulans" in one for one in found["alasan"]) == (status == "diubah")
        hidden = Verifier(desk.office().store, lambda _: False).verify_file(content)
        assert (hidden.catatan_kantor, hidden.kasus) == (status, "")
        assert "Ambulans" not in str(hidden)


@pytest.mark.usefixtures("own_folder")
def test_the_command_asks_the_store_before_the_case(desk, issued, tmp_path, monkeypatch, capsys):
    change = {"pejabat.ppk": NEW}
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PBJ_KANTOR", str(desk.office().folder))
    (tmp_path / "kasus.json").write_text(json.dumps(with_values(CASE, change), default=str), "utf-8")
    (tmp_path / "asli.docx").write_bytes(issued.content)
    (tmp_path / "palsu.docx").write_bytes(forge(change))
    for case in ([], ["--kasus", "kasus.json"]):
        assert [main(["verify", file, *case]) for file in ("asli.docx", "palsu.docx")] == [0, 1]
    capsys.readouterr()
    (tmp_path / "rusak.docx").write_bytes(pack(unpack(issued.content) | {"word/styles.xml": b"<a"}))
    assert main(["verify", "kasus.json", "rusak.docx", "asli.docx"]) == 2
    assert "asli.docx: ASLI" in capsys.readouterr().out


def test_the_page_verifies_files_and_codes(program, issued):
    files = [("berkas", ("<b>.pdf", b"%PDF-")), ("berkas", ("hps.docx", issued.content))]
    shown = program.post("/verifikasi", files=files).text
    assert all(text in shown for text in ("&lt;b&gt;.pdf", "Ini PDF", "sama dengan yang terbit", issued.nomor))
    assert f"/paket/1/terbit/{issued.kode}" in program.get("/verifikasi", params={"kode": issued.kode.upper()}).text
    assert program.get("/verifikasi?kode=123").status_code == 422
    (found,) = program.get(f"/api/verifikasi/{'0' * 16}").json()["verifikasi"]
    assert found["catatan_kantor"] == "tidak-pernah-terbit"


@pytest.mark.parametrize(
    "text",
    [
        "982549129ACDC303",
        " 9825 49l2\u00a09acd c3O3\n",
        "Kode verifikasi: 9825\u20134912\u20139acd\u2013c303.",
        f"pbj:bapp:982549129acdc303{'a' * 48}",
    ],
)
def test_a_code_is_read_in_any_plain_spelling(text):
    assert read_code(text) == "9825-4912-9acd-c303"


def test_a_post_is_handed_over_on_the_page_and_by_programs(desk, program):
    desk.begin(CASE, "Ani")
    form = {"peran": "ppk", "mulai": "2 Juli 2020", "kolom": ["nip", "nama"], "nilai": ["", "Budi Baru"]}
    assert 'value="Budi Baru"' in program.post("/paket/1/pejabat", data=form | {"mulai": "kapan"}).text
    assert "sampai 1 Juli 2020" in program.post("/paket/1/pejabat", data=form).text
    assert "Budi Baru" not in read_sheet(program.get(PAGE))
    sheet = Filling(desk, 1, "hps", "Ani").type({"isian.hps.tanggal": "2 Juli 2020"}, {})
    assert "pejabat.ppk[2].nip" in sheet.blanks
    program.post("/paket/1/pejabat/masa", data={"peran": "ppk", "ke": 2, "mulai": "3 Juli 2020"})
    for address in (PAGE, "/paket/1/pejabat", "/paket/1/ke?p=pejabat.ppk"):
        assert "yang menjabat pada 2 Juli 2020" in program.get(address).text
    handover = {"peran": "pokja", "pejabat": {"nama": "Citra"}, "mulai": "2020-08-01", "anggota": 1}
    first, *_, last = program.post("/api/kasus/1/pejabat", json=handover).json()["kasus"]["pejabat"]["pokja"]
    assert (first["selesai"], last["mulai"], last["jabatan"]) == ("2020-07-31", "2020-08-01", first["jabatan"])
    assert program.post("/api/kasus/1/pejabat", json=handover).status_code == 422
