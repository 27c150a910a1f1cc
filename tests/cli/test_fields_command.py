"""`pbj fields`: what a template reads, taken from the template itself."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from pbj_rules.cli.main import main
from pbj_rules.documents.fields.template_folder import SHIPPED, TemplateFolder
from pbj_rules.documents.papers.template_fields import TemplateField, fields_of
from tests.documents.writing_word import line, word_file


@pytest.fixture(scope="module")
def shipped() -> dict[str, tuple[TemplateField, ...]]:
    """The fields of every shipped template."""
    return {paper: fields_of(paper, SHIPPED) for paper in SHIPPED.files}


@pytest.mark.parametrize("paper", sorted(SHIPPED.files))
def test_every_field_of_every_template_says_where_it_is_filled_in(
    paper: str, shipped: dict[str, tuple[TemplateField, ...]]
) -> None:
    fields = {field.nama: field for field in shipped[paper]}
    assert {"tanggal", "kop.nama"} <= set(fields)
    if paper != "spk":  # its number is that of the contract
        assert fields["nomor"].isi == f"isian.{paper}.nomor"
    assert all(field.tipe and field.asal and field.isi for field in fields.values())


def test_what_staff_may_leave_out_is_not_called_required() -> None:
    fields = {field.nama: field for field in fields_of("sppbj", SHIPPED)}
    assert fields["sifat"].wajib is False
    assert fields["tanggal"].wajib is True
    assert fields["nama_paket"].isi == "paket.nama"
    assert fields["laporan_hasil_pemilihan.nomor"].isi == "isian.laporan-hasil-pemilihan.nomor"


@pytest.mark.parametrize(
    ("paper", "name"),
    [
        ("ba-evaluasi", "penawar_dinilai.penawaran.tahap_gugur"),
        ("ba-evaluasi", "fakta.jumlah_penawaran_perpanjangan"),
        ("pengumuman-tender", "pengumuman_kualifikasi.nomor"),
        ("hasil-daftar-hitam", "sanksi.nomor_sk"),
    ],
)
def test_what_is_read_only_under_a_condition_is_called_conditional(paper: str, name: str) -> None:
    fields = {field.nama: field for field in fields_of(paper, SHIPPED)}
    assert (fields[name].wajib, fields[name].bersyarat) == (False, True)
    assert (fields["nomor"].wajib, fields["nomor"].bersyarat) == (True, False)


@pytest.mark.parametrize(
    ("text", "required"),
    [
        ("{{ tempat }}", True),
        ("{% if tempat %}x{% endif %}", True),
        ("{{ 'x' if tempat == 'y' else 'z' }}", True),
        ("{% for tanya in tanya_jawab %}{{ tempat }}{% endfor %}", True),
        ("{% if keputusan.adendum == 'adendum' %}x{% else %}{{ tempat }}{% endif %}{{ tempat }}", True),
        ("{% if keputusan.adendum == 'adendum' %}x {{ tempat }}{% else %}{{ tempat }}{% endif %}", True),
        ("{{ tempat if keputusan.adendum == 'adendum' else tempat }}", True),
        ("{% if keputusan.adendum == 'adendum' %}{{ tempat }}{% endif %}", False),
        ("{% if keputusan.adendum == 'adendum' %}x{% else %}{{ tempat }}{% endif %}", False),
        ("{% if keputusan.adendum == 'adendum' %}x{% elif tempat %}y{% endif %}", False),
        ("{{ tempat if keputusan.adendum == 'adendum' else 'x' }}", False),
        ("{% if keputusan.adendum == 'adendum' and tempat %}x{% endif %}", False),
        ("{% if tempat is none %}x{% endif %}", False),
        ("{% for tanya in tanya_jawab if tanya.pertanyaan %}{{ tempat }}{% endfor %}", False),
    ],
)
def test_one_reading_outside_every_condition_makes_a_field_required(text: str, required: bool, tmp_path: Path) -> None:
    template = word_file(tmp_path / "bapp.docx", line(text))
    fields = {field.nama: field for field in fields_of("bapp", TemplateFolder(template))}
    assert (fields["tempat"].wajib, fields["tempat"].bersyarat) == (required, not required)


def test_what_may_be_left_out_is_not_called_conditional_either() -> None:
    fields = {field.nama: field for field in fields_of("adendum", SHIPPED)}
    assert (fields["perubahan_jadwal.tahapan"].wajib, fields["keputusan.persetujuan_adendum"].wajib) == (False, False)
    assert fields["keputusan.persetujuan_adendum"].bersyarat is False


def test_the_command_says_what_is_needed_only_where_it_is_printed(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["fields", "pengumuman-tender"]) == 0
    assert "bila dicetak" in " ".join(capsys.readouterr().out.split())
    assert main(["fields", "pengumuman-tender", "--json"]) == 0
    by_name = {field["nama"]: field for field in json.loads(capsys.readouterr().out)["isian"]}
    assert by_name["pengumuman_kualifikasi.nomor"]["bersyarat"] is True
    assert by_name["pengumuman_kualifikasi.nomor"]["wajib"] is False


def test_every_origin_of_a_value_is_named() -> None:
    fields = {field.nama: field for field in fields_of("sppbj", SHIPPED)}
    assert fields["nama_paket"].asal == "kasus"
    assert fields["kop.nama"].asal == "profil kantor"
    assert fields["kode_verifikasi"].asal == "program"
    assert fields["pejabat_penandatangan_kontrak.nama"].asal == "kasus atau profil kantor"
    decided = {field.nama: field for field in fields_of("bapp", SHIPPED)}
    assert decided["keputusan.adendum"].asal == "aturan"


def test_a_number_comes_from_the_register_where_nobody_types_it() -> None:
    fields = {field.nama: field for field in fields_of("sppbj", SHIPPED)}
    assert fields["nomor"].asal == "kasus atau register"
    assert fields["laporan_hasil_pemilihan.nomor"].asal == "kasus atau register"
    assert fields["tanggal"].asal == "kasus"


def test_the_number_of_a_paper_from_elsewhere_is_typed(shipped: dict[str, tuple[TemplateField, ...]]) -> None:
    never_ours = set(SHIPPED.fields.cited) - SHIPPED.fields.on_request
    typed = {f"isian.{cited}.nomor" for cited in never_ours}
    elsewhere = [field for fields in shipped.values() for field in fields if field.isi in typed]
    assert elsewhere
    assert {field.asal for field in elsewhere} == {"kasus"}


def test_fields_of_blocks_are_listed_under_what_the_block_is_given() -> None:
    fields = [field.nama for field in fields_of("sppbj", SHIPPED)]
    assert {"kop.alamat", "pejabat_penandatangan_kontrak.nip", "tembusan"} <= set(fields)
    assert not any(name.startswith("pejabat.") for name in fields)


def test_an_extra_paper_is_said_to_be_one(capsys: pytest.CaptureFixture[str]) -> None:
    extra = next(paper for paper, declared in SHIPPED.fields.papers.items() if declared.extra)
    assert main(["fields", extra]) == 0
    said = " ".join(capsys.readouterr().out.split())
    assert "Naskah pelengkap, tidak disebut dalam Perbup" in said
    assert f"isian.{extra}" in said
    assert main(["fields", extra, "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["pelengkap"]["judul"]
    assert main(["fields", "bapp", "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["pelengkap"] is None


def test_the_command_prints_a_table_or_json(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["fields", "bapp"]) == 0
    said = capsys.readouterr().out
    assert "isian.bapp.tanya_jawab.pertanyaan" in said
    assert "nomor urutnya dari register" in " ".join(said.split())
    assert main(["fields", "bapp", "--json"]) == 0
    listed = json.loads(capsys.readouterr().out)
    assert listed["skema"] == "pbj-isian/1"
    by_name = {field["nama"]: field for field in listed["isian"]}
    assert by_name["keputusan.adendum"]["asal"] == "aturan"
    assert by_name["tanggal"]["tipe"] == "tanggal"


def test_an_unknown_paper_is_named_with_the_nearest_one(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["fields", "bpp"]) == 2
    assert "mungkin maksudnya `bapp`" in capsys.readouterr().err


def test_a_choice_is_listed_with_its_values(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["fields", "adendum-kontrak"]) == 0
    assert "pemberian kesempatan" in capsys.readouterr().out.partition("Pilihan `sebab`: ")[2]


def test_entries_that_only_formulas_read_are_listed(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["fields", "surat-jaminan", "--json"]) == 0
    places = {field["isi"] for field in json.loads(capsys.readouterr().out)["isian"]}
    assert {"isian.surat-jaminan.jaminan_ke", "isian.surat-jaminan.uang_muka_dilunasi"} <= places
