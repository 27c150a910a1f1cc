"""A cancelled package's papers are marked on every route, and a closed package has no side door."""

import json
from io import BytesIO
from zipfile import ZipFile

import pytest
from openpyxl import load_workbook

from pbj_rules import InputError, Office
from pbj_rules.cli.main import main
from tests.app.web.records.cases import CASE, desk_in_july  # noqa: F401


def test_papers_are_marked_while_their_package_is_cancelled(desk, program, tmp_path, capsys):
    paper = desk.issue(desk.begin(CASE, "Ani").id, "Ani", "hps")
    other = desk.issue(desk.begin(CASE | {"kasus": "lain"}, "Ani").id, "Ani", "hps")
    (file := tmp_path / "hps.docx").write_bytes(paper.content)
    office = ["--kantor", str(desk.office().folder)]

    def run(*arguments):
        capsys.readouterr()
        return main([*arguments, *office]), capsys.readouterr().out

    def list_marks():
        register, listed = desk.register(), json.loads(run("register", "--json")[1])
        rows = load_workbook(BytesIO(desk.numbers.export())).active.values
        texts = [
            *(program.get(page).text for page in ("/nomor", "/paket/1/terbit", f"/paket/1/terbit/{paper.kode}")),
            ZipFile(BytesIO(program.get("/api/kasus/1/arsip.zip").content)).read("indeks.html").decode(),
        ]
        return [
            *(one[part][0].get("dibatalkan", False) for one in (register, listed) for part in ("nomor", "terbit")),
            program.get("/api/nomor").json()["nomor"][1]["dibatalkan"],
            program.get("/api/kasus/1/terbit").json()["terbit"][0].get("dibatalkan", False),
            [row[0] for row in rows if "Paket dibatalkan" in row] == [paper.nomor],
            *("paket dibatalkan" in text.partition('id="riwayat"')[0].lower() for text in texts),
            run("register")[1].count("paket dibatalkan") == 1,
            program.post("/api/verifikasi", content=paper.content).json()["catatan_kantor"] == "dibatalkan",
            "paketnya dibatalkan" in program.get(f"/verifikasi?kode={paper.kode}").text,
            not Office(desk.office()).verify(file).is_valid,
            *("PAKETNYA DIBATALKAN" in run("verify", one)[1] for one in (str(file), paper.kode)),
            run("verify", str(file))[0] == 1,
        ]

    desk.closing.cancel(1, "Ani", "anggaran dialihkan")
    desk.closing.archive(2, "Ani", "selesai")
    assert set(list_marks()) == {True}
    assert desk.verify(paper.content).putusan == "asli"
    assert desk.verify(other.content).is_valid
    desk.closing.reopen(1, "Ani", "anggaran kembali")
    assert set(list_marks()) == {False}


@pytest.mark.parametrize("close", ["archive", "cancel"])
def test_closed_package_is_neither_reassigned_nor_signed(desk, program, close):
    desk.begin(CASE, "Ani")
    closed, seal = getattr(desk.closing, close)(1, "Ani", "selesai"), desk.review(1).seal
    refused = program.post("/api/kasus/1/kelompok", json={"kelompok": "Kelompok Kerja Pemilihan 2"})
    assert refused.json()["kesalahan"][0]["kode"] == "paket-ditutup"
    for agreed in (True, False):
        with pytest.raises(InputError, match="paket ini sudah"):
            desk.sign(1, "Sari", seal, agreed=agreed, note="Terlambat")
    assert 'name="putusan"' not in program.get("/paket/1/tinjauan").text
    assert (desk.package(1).stored, desk.review(1).signed) == (closed.stored, ())
