"""An office's template and a host's own read the case by the same names, and the guards follow what they read."""

import copy
import io
import re

import docx
import pytest
import yaml
from jinja2 import UndefinedError

from pbj_rules import InputError, Office
from pbj_rules.app.admin.template_names import list_template_names
from pbj_rules.app.admin.templates import declare_use, templates_of
from pbj_rules.cli.main import main
from pbj_rules.documents.ooxml.packing import BODY, unpack
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import samples_directory, templates_directory
from pbj_rules.store.events import Actor
from tests.documents.libreoffice import convert
from tests.documents.reading_word import whole_text
from tests.support.trials import subset
from tests.support.yaml_files import load_yaml

ANNOUNCEMENT = "pengumuman-pemenang"
PRINTED = {
    "{% if keputusan.penetap_pemenang != 'pokja' %}PA{% else %}Pokja{% endif %}": "Pokja",
    "{{ fakta.jumlah_penawaran }}": "3",
    "{{ pemenang.email | default('-') }}": "-",
    "{{ paket.nama }}": "Laptop",
    "a{{ paket.nama | diawali(', yaitu') }}{{ pemenang.penawaran.gugur | diawali }}": "a, yaitu Laptop",
    "{{ pemenang.penawaran.harga_terkoreksi | rupiah | atau('-') }}": "-",
    "{{ pemenang.penawaran.harga_terkoreksi | rupiah }}": "[]",
    "{{ pemenang.penawaran.gugur }}": "[]",
    "{{ keputusan.daftar_hitam }}": "[]",
    "{{ keputusan.daftar_hitam | default('belum') }}": "belum",
}
APPROVAL = """
sop: tender-seleksi
baris:
  - label: "11z"
    sebelum: "12"
    kegiatan: "Sekda memeriksa hasil: jika setuju diumumkan; jika tidak setuju ditetapkan kembali"
    output: [{teks: Surat persetujuan, dokumen: persetujuan-sekda}]
    keputusan:
      - id: persetujuan-sekda
        judul: Persetujuan Sekda
        cabang:
          - {aturan: sekda-ya, nilai: setuju, jika: sekda_setuju = ya, lanjut: "12", kutipan: jika setuju diumumkan}
          - {aturan: sekda-tidak, nilai: ditolak, jika: sekda_setuju = tidak, lanjut: "11", kutipan: jika tidak setuju}
fakta: [{id: sekda_setuju, judul: Persetujuan Sekda, tipe: ya-tidak, pertanyaan: "Sekda setuju?"}]
dokumen: [{id: persetujuan-sekda, judul: Surat persetujuan Sekda, jenis: surat}]
"""
MEMO = """
pelengkap: {judul: Memo, kapan: bila perlu}
tahap: bebas
turunan:
  oleh_pokja: {tabel: {baris: [{bila: {keputusan.penetap_pemenang: pokja}, maka: true}, {maka: false}]}}
  sebutan: {tabel: {baris: [{bila: {oleh_pokja: ya}, maka: Pokja}, {maka: PA}]}}
  separuh: {hitung: {tambah: [paket.hps], bagi: [2]}}
"""


@pytest.fixture
def folder(same_path):
    assert main(["init", str(same_path / "kantor")]) == 0
    return same_path / "kantor"


def load(name):
    return load_yaml((samples_directory() / "mulai" / f"{name}.yaml").read_bytes())


def load_tender():
    case = load("pemenang-oleh-pokja")
    case["paket"]["nama"] = "Laptop"
    return case


def write_letter(file, *lines):
    letter = docx.Document()
    for line in lines:
        letter.add_paragraph(line)
    letter.sections[0].footer.paragraphs[0].text = "{{ kode_verifikasi }}"
    letter.save(file)
    return file


def read_lines(document):
    return [re.sub(r"\[.*\.{12}\]", "[]", paragraph.text) for paragraph in document.paragraphs]


def render_as_host(*lines):
    prepared = Office.open().prepare(load_tender())
    template = prepared.template(write_letter(io.BytesIO(), *lines))
    template.render(prepared.context(ANNOUNCEMENT))
    return read_lines(template.docx)


def test_a_hosts_letter_reads_the_case():
    assert render_as_host(*PRINTED) == list(PRINTED.values())


@pytest.mark.parametrize("name", ["paket.nam", "keputusan.penetap != 'pokja'", "fakta.x | default(1)", "y | rupiah"])
def test_a_hosts_letter_fails_on_an_unknown_name(name):
    with pytest.raises(UndefinedError):
        render_as_host(f"{{{{ {name} }}}}")


def test_an_offices_template_prints_the_same(folder):
    write_letter(folder / f"naskah/{ANNOUNCEMENT}.docx", *PRINTED)
    office = Office.open(folder)
    (draft,) = office.render(load_tender(), only=[ANNOUNCEMENT])
    assert read_lines(docx.Document(io.BytesIO(draft.content))) == list(PRINTED.values())
    assert {"penyedia[1].penawaran.harga_terkoreksi", "keputusan.daftar_hitam"} <= set(draft.kosong)
    with pytest.raises(InputError, match="harga_terkoreksi"):
        office.render(load_tender(), only=[ANNOUNCEMENT], final=True)


def prepare_memo(folder, fields, line, **entries):
    (folder / "isian/memo.yaml").write_text(fields, encoding="utf-8")
    write_letter(folder / "naskah/memo.docx", "Memo", line)
    case = load_tender()
    case["paket"]["hps"] = 2 * 10**12
    case["isian"]["memo"] = {"tanggal": "2020-07-01", **entries}
    return Office.open(folder).prepare(case)


@pytest.mark.parametrize(
    "condition", ["keputusan.daftar_hitam != 'masuk'", "keputusan.daftar_hitam in ['masuk']", "fakta.berkas_sesuai"]
)
def test_no_letter_chooses_by_what_the_case_has_not_come_to(folder, condition):
    line = f"{{% if {condition} %}}ya{{% else %}}bukan{{% endif %}}"
    with pytest.raises(UndefinedError, match="kasus belum sampai"):
        render_as_host(line)
    with pytest.raises(InputError, match="Kasus belum sampai"):
        prepare_memo(folder, MEMO, line).render(only=["memo"], final=True)


@pytest.mark.parametrize("condition", ["fakta.ada_sanggah == 'tidak'", "paket.jenis == 'Konstruksi'"])
def test_a_comparison_that_never_holds_is_refused(folder, condition):
    with pytest.raises(InputError, match="tidak pernah"):
        prepare_memo(folder, MEMO, f"{{% if {condition} %}}ya{{% endif %}}").render(only=["memo"], final=True)


@pytest.mark.parametrize(("operator", "warns"), [("!=", True), ("==", False)])
def test_negating_an_optional_decision_that_was_not_taken_warns(folder, operator, warns):
    line = f"{{% if keputusan.daftar_hitam {operator} 'masuk' %}}bersih{{% endif %}}"
    findings = prepare_memo(folder, f"{MEMO}mungkin: [daftar-hitam]", line).findings
    assert any("tidak diambil" in finding.pesan for finding in findings) is warns


def test_a_hosts_letter_names_no_winner_of_a_failed_tender():
    context = Office.open().prepare(load("kuorum-gagal")).context("ba-tender-gagal")
    assert context["pemenang"]["nama"] == "[tidak ada pemenang]"
    assert Office.open().prepare(load("kuorum-terpenuhi")).context("ba-evaluasi")["pemenang"]["nama"]


def test_an_own_field_hides_the_package(folder):
    fields = MEMO.partition("turunan")[0] + "isian: {paket: {judul: paket, tipe: teks}}"
    (paper,) = prepare_memo(folder, fields, "{{ paket }}", paket="Kiriman pos").render(only=["memo"])
    assert "Kiriman pos" in whole_text(paper.content)


def test_comments_follow_a_derived_value_to_its_decision(folder):
    prepared = prepare_memo(folder, MEMO, "Oleh {{ sebutan }}{% if oleh_pokja %} sendiri{% endif %}.")
    (review,) = prepared.reference.select(["memo"]).reviews
    assert [anchor.words for anchor in review.anchors] == ["Memo", "Pokja", "sendiri"]
    cited = [statement.isi for statement in review.statements if "penetap-pemenang = pokja" in statement.sumber]
    assert sorted(cited) == ["Pokja", "sendiri"]
    assert prepared.render(only=["memo"], final=True)  # it prints nothing of the wrong estimate


@pytest.mark.parametrize(
    "line", ["{{ separuh | rupiah }}", "{% if separuh %}ada{% endif %}", "{{ paket.hps | rupiah }}"]
)
def test_a_finding_holds_back_what_derives_from_its_value(folder, line):
    with pytest.raises(InputError, match="hps-melebihi-pagu"):
        prepare_memo(folder, MEMO, line).render(only=["memo"], final=True)


@pytest.mark.parametrize(
    ("paper", "last", "sample"),
    subset(
        [
            ("checklist-penyedia", "akta", "daftar-hitam-bersih"),
            ("checklist-berkas-auditor", "surat_tugas", "audit-30-hari"),
        ],
        slice(1),
    ),
)
def test_a_checklist_counts_an_added_item(folder, paper, last, sample):
    word = docx.Document(templates_directory() / f"{paper}.docx")
    row = next(row._tr for table in word.tables for row in table.rows if f"{last}.ada" in row._tr.xml)
    row.addnext(added := copy.deepcopy(row))
    for text in added.iter("{*}t"):
        text.text = text.text.replace(f"{last}.", "kswp.")
    word.save(folder / f"naskah/{paper}.docx")
    entry = load_yaml((templates_directory() / f"isian/{paper}.yaml").read_bytes())["isian"][last]
    (folder / f"isian/{paper}.yaml").write_text(yaml.safe_dump({"isian": {"kswp": entry}}), encoding="utf-8")
    case, office = load(sample), Office.open(folder)
    entries = case["isian"][paper]
    entries["kswp"] = {**entries[last], "ada": False}
    with pytest.raises(InputError, match="ceklisnya mencatat berkas yang tidak ada"):
        office.render(case, final=True)
    entries["kswp"] = entries[last]
    assert paper in [made.id for made in office.render(case, final=True)]


@pytest.mark.lama
def test_an_own_letter_of_a_deciding_row_is_asked_when_it_is_true(folder):
    name = "persetujuan-sekda"
    (folder / "aturan/tender.yaml").write_text(APPROVAL, encoding="utf-8")
    write_letter(folder / f"naskah/{name}.docx", "Kami menyetujui {{ pemenang.nama }} sebagai pemenang.")
    case = load("pemenang-oleh-pa")
    case["fakta"]["sekda_setuju"] = [False]
    case["isian"][name] = {"tanggal": "2020-06-30"}
    office = Office.open(folder)
    assert "templat-kantor-belum-tentu-benar" in [finding.id for finding in office.prepare(case).findings]
    declare_use(templates_of(get_parts(office))[name], {name: ["setuju"]}, "", Actor(when=get_parts(office).now()))
    with pytest.raises(InputError, match="bukan untuk hasil itu"):
        Office.open(folder).render(case, only=[f"{name}.1"], final=True)
    case["fakta"]["sekda_setuju"] = [True]
    assert not Office.open(folder).prepare(case).findings


def test_the_listed_names_print_their_samples(folder):
    listed = list_template_names(get_parts(Office.open(folder)), ANNOUNCEMENT)
    names = [name for group in listed.values() for name in group if name.sample and "butir." not in name.tag]
    assert {"{{ paket.nama }}", "{{ keputusan.penetap_pemenang }}"} <= {name.tag for name in names}
    write_letter(folder / f"naskah/{ANNOUNCEMENT}.docx", *(name.tag for name in names))
    (draft,) = Office.open(folder).render(load("pemenang-oleh-pa"), only=[ANNOUNCEMENT])
    printed = [paragraph.text[:40] for paragraph in docx.Document(io.BytesIO(draft.content)).paragraphs]
    assert printed == [name.sample[:40] for name in names]


@pytest.mark.needs("LibreOffice")
@pytest.mark.lama
def test_saving_in_libreoffice_changes_neither_font_nor_words(folder):
    profile = load_yaml((folder / "profil.yaml").read_bytes())
    profile["halaman"]["huruf"] = {"nama": "Arial", "ukuran": 12}
    (folder / "profil.yaml").write_text(yaml.safe_dump(profile), encoding="utf-8")
    names = ["bahp", "ba-evaluasi", "ba-penetapan-pemenang", ANNOUNCEMENT]
    before = Office.open(folder).render(load_tender(), only=names)
    convert([templates_directory() / f"{name}.docx" for name in names], "docx", folder / "naskah")
    convert([templates_directory() / "blok/kop.docx"], "docx", folder / "blok")
    for old, new in zip(before, Office.open(folder).render(load_tender(), only=names), strict=True):
        parts = unpack(new.content)
        assert whole_text(new.content).replace(new.kode, old.kode).split() == whole_text(old.content).split()
        assert not re.search(rb'Bookman|<w:sz w:val="22"', parts[BODY] + parts["word/styles.xml"])
        assert b'<w:pStyle w:val="Judul"/>' in parts[BODY]
