"""Comments and edits in a returned draft, and what lies beneath them."""

import json
import random
from copy import deepcopy
from pathlib import Path

import docx
import pytest
import yaml
from attrs import evolve
from docx.enum.style import WD_STYLE_TYPE
from docx.oxml import OxmlElement

from pbj_rules import Office
from pbj_rules.cli.init import write_office
from pbj_rules.cli.main import main
from pbj_rules.documents import verify_paper
from pbj_rules.documents.ooxml.markup import W, w
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.package import Package
from pbj_rules.documents.ooxml.packing import BODY, pack, unpack
from pbj_rules.review.remarks.alignment import align_stories, delete_struck
from pbj_rules.review.remarks.reader import Versions, read_returned
from pbj_rules.review.remarks.stories import Char, Place, Revision, Story
from tests.review.remarks.drafts import read
from tests.support.reviewer import Draft, create_mark, load_short_case, save_in_libreoffice
from tests.support.staff import load_tender

COMMENTED = Path(__file__).parents[1] / "verification/resaved/draft-commented.docx"
BOTH = pytest.mark.parametrize("author", ["Sari", None])


@pytest.fixture(scope="module")
def state():
    return Office.open().prepare(load_short_case()).reference


@pytest.fixture
def draft(state):
    return Draft(next(one.draft.content for one in state.reviews if one.paper.id == "hps"))


def without(content, prefix):
    return pack({name: part for name, part in unpack(content).items() if not name.startswith(prefix)})


def test_a_bare_draft_is_read_beside_a_bad_file(tmp_path, capsys):
    assert main(["review", "--catatan", str(tmp_path / "hilang.docx"), str(COMMENTED), "--json"]) == 2
    found, refused = map(json.loads, capsys.readouterr().out.splitlines())
    told = [[one[key] for key in ("penulis", "naskah", "letak", "teks")] for one in found["catatan"]]
    assert told == [["Bagian Hukum", "sppbj", "alinea 3", "Mohon cek dasar hukumnya"]]
    assert "Tanpa kasusnya" in found["peringatan"][0]
    assert refused["skema"] == "pbj-kesalahan/1"


def test_a_comment_is_no_tampering(draft):
    found = verify_paper(COMMENTED)
    assert found.putusan == "tulisan-sama"
    assert "Bagian Hukum (alinea 3): Mohon cek dasar hukumnya" in found.alasan[-1]
    assert verify_paper(draft.comment("Lokasi", "?").edit("Gudang", "Aula", None).save()).putusan == "berubah"


@BOTH
@pytest.mark.parametrize(
    ("words", "new", "place", "proposed"),
    [
        ("Rp2.4<0>0.000", "5", "paket.pagu", "2.450.000.000"),
        ("Rp2.400.000.000,00 (dua miliar empat ratus juta rupiah)", "Rp 3 miliar", "paket.pagu", "3.000.000.000"),
        ("<empat> ratus juta", "lima", "paket.pagu", "2.500.000.000"),
        ("400.000.000,00 (dua miliar empat", "500.000.000,00 (dua miliar lima", "paket.pagu", "2.500.000.000"),
        ("400.000.000,00 (dua miliar empat", "500.000.000,00 (dua miliar enam", "paket.pagu", ""),
        ("Rp602.181.818,<00>", "50", "isian.hps.rincian[2].harga_satuan", "602.181.818,50"),
        ("Rp<602>.181", "???", "isian.hps.rincian[2].harga_satuan", ""),
        ("<3> unit", "4", "isian.hps.rincian[1].volume", "4 unit"),
        ("ambulans transpor<>", " roda 4", "isian.hps.rincian[1].uraian", "Mobil ambulans transpor roda 4"),
        ("pada tanggal 7 Juli 2020", "pada tanggal 9 Juli 2020", "isian.hps.tanggal", "9 Juli 2020"),
        ("[nomor ............]", "12", "isian.hps.nomor", "027/12/HPS/2020"),
        ("Rp2.<138>.181", "139", "", ""),
        ("dan biaya tidak", "wajib diperbarui jika", "hps.docx", ""),
        ("<tanpa> pendampingan", "dengan", "persiapan-pengadaan/5", ""),
        ("Kode <verifikasi>", "periksa", "blok/kaki.docx", ""),
    ],
)
def test_one_edit_is_one_remark(draft, state, author, words, new, place, proposed):
    (one,) = read(draft.edit(words, new, author), state)
    assert (one.jenis, one.sumber[0].tempat, one.usulan) == ("terlacak" if author else "tak-terlacak", place, proposed)
    assert [bare.jenis for bare in read(draft)] == [one.jenis]


def test_the_winning_price_is_the_bid_that_it_repeats(tender):
    (one,) = read(Draft(tender.render(["sppbj"])[0].content).edit("Rp2.29<5>", "0"), tender.reference)
    assert (one.sumber[0].tempat, one.usulan) == ("penyedia[2].penawaran.harga_terkoreksi", "2.290.000.000")


@pytest.fixture(scope="module")
def tender():
    return Office.open().prepare(load_tender())


def test_a_retyped_sentence_shows_only_what_differs(tender):
    draft = Draft(tender.render(["sppbj"])[0].content)
    old = draft.find("Rp2.295").text
    draft.edit(old, old.replace("Rp2.295", "Rp2.290").replace("Ambulans", "Jenazah").replace("\xa0", " "))
    name, price = read(draft, tender.reference)
    assert (name.usulan, price.usulan) == ("Pengadaan Mobil Jenazah Puskesmas", "2.290.000.000")
    assert price.kutipan.startswith("… ")
    (bare,) = read(draft)
    assert (bare.kini.split()[0], bare.kini.split()[-1]) == ("Jenazah", "Rp2.290.000.000,00")


def test_a_rewritten_sentence_stays_one_remark(draft, state):
    old, new = draft.find("dan biaya tidak").text, "Pajak dan biaya kirim ditanggung penyedia."
    assert [one.kini for one in read(draft.edit(old, new), state)] == [new]


@pytest.mark.parametrize(
    ("author", "new", "spelled"),
    [
        ("Sari", "JENAZAH DAN KLINIK RSUD TAHAP II", "Jenazah dan Klinik RSUD Tahap II"),
        (None, "Dinas UPTD", "Dinas UPTD"),
    ],
)
def test_a_name_in_capitals_is_proposed_as_it_would_be_typed(tender, author, new, spelled):
    (one,) = read(Draft(tender.render(["kontrak"])[0].content).edit("AMBULANS", new, author), tender.reference)
    assert (one.sumber[0].tempat, one.usulan) == ("paket.nama", f"Pengadaan Mobil {spelled} Puskesmas")


def test_random_edits_by_several_authors_are_all_found(draft, state):
    content, chance = draft.save(), random.Random(1)
    words = ["Gudang", "Rekening", "transpor", "gawat", "Rekapitulasi", "Pertambahan", "Penata", "pemegang", "Volume"]
    for _ in range(5):
        draft, edits = Draft(content), {word: chance.choice(["A", "B", None]) for word in chance.sample(words, 5)}
        for word, author in edits.items():
            draft.edit(word, chance.choice(["", "dua kata"]), author)
        found = [(word, one.penulis or None) for one in read(draft, state) for word in words if word in one.dahulu]
        assert sorted(found) == sorted(edits.items())


@BOTH
@pytest.mark.parametrize("mark", ["ins", "del"])
def test_a_row_is_one_remark(draft, state, author, mark):
    row = next(draft.find("ambulans transpor")._p.iterancestors(w("tr")))
    if mark == "ins":
        row.addnext(row := deepcopy(row))
    if author:
        row.get_or_add_trPr().append(create_mark(mark))
    elif mark == "del":
        row.getparent().remove(row)
    (one,) = read(draft, state)
    assert "Mobil ambulans transpor ¶ 3 unit" in (one.kini if mark == "ins" else one.dahulu)
    assert not one.usulan


@BOTH
def test_a_move_is_one_remark(draft, state, author):
    words, marks = " dalam harga satuan", ("moveFrom", "moveTo")
    (one,) = read(draft.edit(words, "", author, marks).edit("Sumber Data<>", words, author, marks), state)
    assert (one.teks.startswith("Dipindahkan ke alinea"), one.kutipan) == (True, words.strip())


def test_tracked_formatting_is_one_remark_and_spacing_none(draft, state):
    for run in draft.edit("Sumber< >Data", "\xa0 ", None).select("Rekapitulasi"):
        run._r.get_or_add_rPr().append(create_mark("rPrChange"))
    assert [(one.jenis, one.kutipan) for one in read(draft, state)] == [("format", "Rekapitulasi")]


@pytest.mark.parametrize(("kind", "author"), [("strike", None), ("double_strike", None), ("strike", "Sari")])
def test_struck_words_are_deleted(draft, state, kind, author):
    for run in draft.select("dan biaya tidak"):
        setattr(run.font, kind, True)
        if author:
            run._r.rPr.append(create_mark("rPrChange"))
    for (one,) in (read(draft, state), read(draft)):
        assert (one.summary, one.jenis) == ("dihapus “dan biaya tidak”", "terlacak" if author else "tak-terlacak")


@pytest.mark.parametrize("kind", ["strike", "double_strike"])
def test_words_struck_by_an_inherited_style_are_deleted(draft, state, kind):
    base, style = (draft.document.styles.add_style(name, WD_STYLE_TYPE.CHARACTER) for name in ("Coret", "Turunan"))
    setattr(base.font, kind, True)
    style.base_style = base
    for run in draft.select("dan biaya tidak"):
        run.style = style
    assert [one.summary for one in read(draft, state)] == ["dihapus “dan biaya tidak”"]


def test_a_paragraph_style_strikes_all_but_the_words_that_undo_it(draft):
    style = draft.document.styles.add_style("Coret", WD_STYLE_TYPE.PARAGRAPH)
    style.font.strike = True
    draft.document.add_paragraph("Dicoret", style).add_run(" tetap").font.strike = False
    assert [one.dahulu for one in read(draft) if one.dahulu] == ["Dicoret"]


@pytest.mark.parametrize("typed", ["Gudang<>", "<>Gudang"])
def test_a_word_typed_against_a_struck_one_is_one_remark(draft, state, typed):
    for run in draft.edit(typed, "Aula", None).select("Gudang"):
        run.font.strike = True
    (one,) = read(draft, state)
    assert one.usulan == one.dahulu.replace("Gudang", "Aula")


def test_what_the_template_strikes_through_is_no_remark():
    place = Place()
    story = Story("", [Char(one, place, is_struck=True) for one in "tidak setuju"])
    (aligned,) = align_stories([story], [story], None)
    assert not any(one.deleted for one in delete_struck(aligned, Revision("Sari")).chars)


def test_a_struck_value_is_replaced_by_the_word_after_it(draft, state):
    for run in draft.edit("Gudang<>", " Aula", None).select("Gudang"):
        run.font.strike = True
    (one,) = read(draft, state)
    assert (one.sumber[0].tempat, one.usulan) == ("paket.lokasi", one.dahulu.replace("Gudang", "Aula"))


def test_a_word_that_is_deleted_and_typed_again(draft, state):
    (one,) = read(draft.edit("Rekapitulasi", "Rekapitulasi"), state)
    assert (one.teks, one.usulan) == ("“Rekapitulasi” dihapus, lalu diketik lagi.", "")


def test_threads_and_long_ranges(draft, state):
    draft.comment("Gudang", "Tanya").comment("Gudang", "Jawab", author="Budi").comment("pemegang", "?", until="2019")
    for key, comment in zip("ABC", list(draft.document.comments)[-3:], strict=True):
        comment.paragraphs[-1]._p.set("{http://schemas.microsoft.com/office/word/2010/wordml}paraId", key)
    package = Package(unpack(draft.save()))
    package.parts["word/commentsExtended.xml"] = (
        b'<x:commentsEx xmlns:x="http://schemas.microsoft.com/office/word/2012/wordml">'
        b'<x:commentEx x:paraId="B" x:paraIdParent="A"/><x:commentEx x:paraId="C" x:done="1"/></x:commentsEx>'
    )
    package.relate(BODY, "commentsExtended", "word/commentsExtended.xml")
    asked, answered, long = read(pack(package.parts), state)
    assert (asked.letak, asked.sumber[0].tempat) == ("tabel 2, baris 5, kolom 3", "paket.lokasi")
    assert (answered.penulis, answered.membalas, answered.selesai) == ("Budi", "Sari: Tanya", False)
    assert long.selesai
    assert " sampai alinea" in long.letak


def test_words_typed_into_our_own_comment(draft, state):
    next(iter(draft.document.comments)).add_paragraph("Tidak setuju.")
    assert [one.teks for one in read(draft, state)] == ["Tidak setuju."]


def test_words_beside_the_watermark(draft, state):
    draft.document.sections[0].header.paragraphs[0].add_run("Rahasia")
    assert [(one.letak, one.kini) for one in read(draft, state)] == [("kepala halaman", "Rahasia")]


def test_an_added_footnote(draft, state):
    draft.select("Rekapitulasi")[-1]._r.append(create_mark("footnoteReference"))
    package = Package(unpack(draft.save()))
    note = '<w:footnote w:id="900"><w:p><w:r><w:t>Lihat DPA</w:t></w:r></w:p></w:footnote>'
    package.parts["word/footnotes.xml"] = f'<w:footnotes xmlns:w="{W}">{note}</w:footnotes>'.encode()
    package.relate(BODY, "footnotes", "word/footnotes.xml")
    assert [(one.letak, one.kini) for one in read(pack(package.parts), state)] == [("catatan kaki", "Lihat DPA")]


def test_a_draft_without_properties_is_known_by_its_code(draft, state):
    (one,) = read(without(draft.edit("Rp2.<4>00", "5", None).save(), "docProps"), state)
    assert (one.naskah, one.usulan) == ("hps", "2.500.000.000")


def test_a_changed_case_file_yields_no_false_edits(draft, state):
    later = evolve(state, case=evolve(state.case, paket={**state.case.paket, "lokasi": "Lampihong"}))
    found = read_returned(open_paper(draft.edit("Rp2.<4>00", "5").save()), Versions([later]))
    assert (found.keadaan, [one.usulan for one in found.catatan]) == ("lama", ["2.500.000.000"])
    assert "tidak dapat ditunjukkan" in read(draft.edit("Volume", "Isi", None), later)[-1].teks


def test_a_template_that_only_docxtpl_renders(tmp_path):
    write_office(tmp_path / "k")
    template = docx.Document()
    template.add_paragraph("{% macro m(x) %}({{ x }}){% endmacro %}Pagu {{ pagu | rupiah }} {{ m(1) }}.")
    template.add_paragraph("Dobel {{ (pagu * 2) | rupiah }}.")
    template.save(tmp_path / "k/naskah/hps.docx")
    prepared = Office.open(tmp_path / "k").prepare(load_short_case())
    assert not prepared.form("hps").in_place
    draft = Draft(prepared.render(["hps"])[0].content).edit("2.<4>00", "5", None).edit("4.<8>00", "9")
    assert [one.usulan for one in read(draft, prepared.reference)] == ["2.500.000.000", ""]


@BOTH
@pytest.mark.parametrize("dropped", ["-", "customXml"])
def test_the_review_sheet(state, author, dropped):
    sheet = Draft(state.sheet().content).comment("25100009", "Cek").edit("Rp<602>.181", "600", author)
    sheet.document.tables[-1].cell(1, 0).text = "Sari, S.H."
    found = [(one.sumber[0].tempat, one.usulan) for one in read(without(sheet.save(), dropped), state)]
    assert found == [("paket.kode_rup", ""), ("isian.hps.rincian[2].harga_satuan", "600.181.818")]


def test_verifying_a_review_names_its_remarks(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    Path("k.yaml").write_text(yaml.safe_dump(load_short_case()), encoding="utf-8")
    assert main(["review", "k.yaml", "--out", "t"]) == 0
    (file,), sheet = Path("t").glob("*-hps-draf.docx"), Path("t/lembar-tinjauan.docx")
    file.write_bytes(Draft(file.read_bytes()).edit("Gudang<>", " Baru").save())
    for options in (["--verify", "--out", "t"], ["--catatan", "t", "k.yaml"]):
        assert main(["review", *options]) == 0
        assert "paket.lokasi" in capsys.readouterr().out
    edited = Draft(sheet.read_bytes())
    longest = max((one.text for one in edited.document.element.iter(w("p"))), key=len)
    sheet.write_bytes(edited.edit(f"{longest}<>", " SISIPAN").save())
    assert main(["review", "--verify", "--out", "t"]) == 2
    assert "SISIPAN" in capsys.readouterr().err


@pytest.mark.lama
@pytest.mark.needs("LibreOffice")
def test_saving_in_libreoffice_adds_nothing_to_an_edit(tmp_path):
    state = Office.open().prepare(load_tender()).reference
    files = {one.draft.name: one.draft.content for one in state.reviews} | {"lembar.docx": state.sheet().content}
    for name, content in files.items():
        draft = Draft(content).comment("2020", "Cek").edit(" <dan> ", "serta", None)
        files[name] = draft.edit("2020", "2021").save()
    for file in save_in_libreoffice(tmp_path, files):
        found = read(file.read_bytes(), state)
        assert sorted(one.jenis for one in found) == ["komentar", "tak-terlacak", "terlacak"], (file, *map(str, found))
        assert {one.sidik for one in found} == {one.sidik for one in read(files[file.name], state)}, file


@pytest.mark.lama
@pytest.mark.needs("LibreOffice")
def test_libreoffice_keeps_what_each_kind_of_remark_means(draft, state, tmp_path):
    words, marks = " dalam harga satuan", ("moveFrom", "moveTo")
    draft.edit(words, "", "A", marks).edit("Sumber Data<>", words, "A", marks).edit("Kode <verifikasi>", "uji", "B")
    draft.comment("pemegang", "?", until="2019")
    draft.select("Rekapitulasi")[0]._r.get_or_add_rPr().extend([OxmlElement("w:i"), change := create_mark("rPrChange")])
    change.append(OxmlElement("w:rPr"))
    added = draft.find("C. Rincian").insert_paragraph_before()._p
    added.get_or_add_pPr().append(properties := OxmlElement("w:rPr"))
    properties.append(create_mark("ins"))
    added.append(mark := create_mark("ins"))
    mark.append(added.add_r())
    mark[0].text = "Alinea baru."
    (file,) = save_in_libreoffice(tmp_path, {"hps.docx": draft.save()})
    assert len(expected := [*map(str, read(draft, state))]) == 5
    assert [*map(str, read(file.read_bytes(), state))] == expected == [*map(str, read(file.read_bytes()))]
