"""An office's own letter prints the right amount or asks, and never passes over a missing value in silence."""

import re
from io import BytesIO

import pytest
from docx import Document
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from lxml import html
from starlette.testclient import TestClient

from pbj_rules import Desk, InputError, Office
from pbj_rules.app.admin.letter_files import Conversion, LetterPlan
from pbj_rules.inputs.places import value_at
from pbj_rules.office.checking.own_templates import list_template_warnings
from pbj_rules.office.model import get_parts
from pbj_rules.values.formatting import angka
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.web.forms import load_sample
from tests.app.web.pages import words_of
from tests.documents.reading_word import whole_text
from tests.support.office_fixtures import new_folder  # noqa: F401
from tests.support.trials import subset

TENDER = "proses-utama/pengadaan-lengkap-barang"
WORKS = "proses-utama/pengadaan-lengkap-jalan"
PURCHASE = "pembelian-langsung/pembelian-lengkap-kuitansi"
SAMPLES = (TENDER, WORKS, PURCHASE, "pengadaan-langsung/spk-lengkap-barang", "pelaksanaan-kontrak/kontrak-diputus")
# What a mark means where the shipped paper does not print that amount.
USUAL_MARKS = {
    "nilai kontrak": "kontrak.nilai",
    "harga kontrak": "kontrak.nilai",
    "nilai HPS": "hps",
    "pagu": "pagu",
    "uang muka": "kontrak.uang_muka",
    "PPN": "kontrak.ppn",
    "jumlah pembayaran": "",
    "jumlah dibayar": "",
    "denda": "",
    "total": "",
}
UNCERTAIN = "templat-kantor-belum-tentu-benar"


def write_letter(*lines):
    document = Document()
    for line in lines:
        document.add_paragraph(line)
    return save(document)


def save(document):
    document.save(stream := BytesIO())
    return stream.getvalue()


def put_template(folder, paper, *lines, fields=""):
    document = Document()
    for line in ("Nomor {{ nomor }}", *lines):
        document.add_paragraph(line)
    document.sections[0].footer.paragraphs[0].text = "{{p kaki }}"
    (folder / f"naskah/{paper}.docx").write_bytes(save(document))
    if fields:
        (folder / "isian").mkdir(exist_ok=True)
        (folder / f"isian/{paper}.yaml").write_text(fields, "utf-8")
    return Office.open(folder)


def list_doubts(office, case):
    return " ".join(finding.pesan for finding in office.prepare(case).findings if finding.id == UNCERTAIN)


@pytest.mark.lama
def test_the_usual_marks_print_the_shipped_figure_or_ask(folder):
    office, tried, matched = Office.open(folder), set(), set()
    letter = write_letter(*(f"Sebesar Rp [{mark}]." for mark in USUAL_MARKS))
    for prepared in (office.prepare(load_sample(name)) for name in SAMPLES):
        for paper in prepared.render():
            text = whole_text(paper.content)
            if paper.id in tried or not re.search(r"Rp\d", text):
                continue
            tried.add(paper.id)
            values = prepared.context(f"{paper.id}.1")
            marks = Conversion(get_parts(office), folder, letter, LetterPlan(ganti=paper.id)).reading[0]
            for mark, usual in zip(marks, USUAL_MARKS.values(), strict=True):
                if mark.ragu:
                    continue
                assert mark.usul.isian != ":baru", (paper.id, mark.tanda)
                amount = value_at(values, mark.usul.isian)
                assert not isinstance(amount, str) or not amount, (paper.id, mark.tanda, amount)
                is_usual = bool(usual) and amount == value_at(values, usual)
                is_printed = not amount or f"Rp{angka(amount)}" in text
                is_contract = "kontrak" in mark.tanda and paper.id != "adendum-kontrak"
                assert is_usual or (is_printed and not is_contract), (paper.id, mark.tanda, mark.usul.isian)
                matched.add(paper.id)
    assert len(tried) > 25
    assert matched == tried


def test_a_free_amount_on_a_replaced_paper_is_questioned(folder):
    letter = write_letter("Sebesar Rp [biaya lain] ([terbilang]).", "Seluruhnya [harga borongan terbilang].")
    replaced, new = (
        Desk.open(folder).letters.read(letter, plan) for plan in ({"ganti": "kuitansi"}, {"judul": "Nota"})
    )
    assert [bool(mark["ragu"]) for mark in replaced["tanda"]] == [True, False, True]
    assert not new["tanda"][0]["ragu"]
    assert "harga_kontrak" not in replaced["isian"]


@pytest.mark.lama
def test_the_page_shows_each_amount_and_waits_for_its_tick(folder):
    desk = Desk.open(folder)
    desk.begin(load_sample(TENDER), "Staf")
    client = TestClient(create_app(desk), ADDRESS, headers={"Authorization": f"Bearer {KEY}"})

    def send(answer, changed):
        values = dict(html.fromstring(answer.text).forms[-1].form_values()) | {"buat": "simpan"} | changed
        return client.post("/templat/surat/baru", files={name: (None, value) for name, value in values.items()})

    letter = write_letter("Nomor [nomor surat]", "Nilainya Rp [nilai kontrak] ([terbilang]).")
    answer = client.post("/templat/surat/baru", files={"berkas": letter}, data={"ganti": "sppbj"})
    assert "Rp2.295.000.000,00" in html.fromstring(answer.text).find_class("pasti-uang")[0].text_content()
    for unconfirmed in ({}, {"pasti-1": "kontrak.nilai", "isian-1": "pagu"}):
        assert "belum dipastikan" in words_of(send(answer, unconfirmed).text, "hasil")
    assert send(answer, {"pasti-1": "kontrak.nilai"}).url.path == "/templat/sppbj"


def load_uncorrected():
    case = load_sample(TENDER)
    case["penyedia"][1]["penawaran"].pop("harga_terkoreksi")
    case["isian"]["kontrak"].pop("nilai", None)
    return case


@pytest.mark.parametrize("may_be_empty", subset([False, True], slice(1)))
def test_a_missing_value_is_a_blank_unless_it_may_be_empty(folder, may_be_empty):
    letter = write_letter("Nomor [nomor surat]", "Penawaran sebesar Rp[harga terkoreksi],- ([terbilang]) kami terima.")
    choice = {"[harga terkoreksi]": {"isian": ":ikut", "boleh_kosong": may_be_empty}}
    Desk.open(folder).letters.save(letter, {"ganti": "sppbj", "cocok": choice})
    office = Office.open(folder)
    if may_be_empty:
        assert office.prepare(load_uncorrected()).render(["sppbj"], final=True)[0].kosong == ()
        assert "harga terkoreksi" not in list_doubts(office, load_uncorrected())
    else:
        with pytest.raises(InputError, match="harga_terkoreksi"):
            office.prepare(load_uncorrected()).render(["sppbj"], final=True)


def test_a_letter_of_an_earlier_release_warns_when_it_prints_nothing(folder):
    price = "pemenang.penawaran.harga_terkoreksi"
    line = f"Sebesar Rp{{% if {price} is not none %}}{{{{ {price} | angka }}}}{{% endif %}}."
    office = put_template(folder, "sppbj", line, fields="sebagian: true\n")
    assert "tidak mencetak apa pun untuk harga terkoreksi" in list_doubts(office, load_uncorrected())
    assert "tidak mencetak apa pun" not in list_doubts(office, load_sample(TENDER))


def test_a_saved_template_that_prints_a_step_is_warned_about(folder):
    office = put_template(folder, "kuitansi", "Sebesar {{ harga_kontrak | rupiah }}.", fields="sebagian: true\n")
    assert any("`harga_kontrak`" in warning for warning in list_template_warnings(office.profile))
    assert "`harga_kontrak`" in list_doubts(office, load_sample(PURCHASE))


@pytest.mark.parametrize(("kind", "method"), [("barang", "tender"), ("konsultansi", "seleksi")])
def test_a_condition_reads_the_method_by_which_the_case_runs(folder, kind, method):
    office = put_template(
        folder, "bapp", f"{{% if paket.metode == '{method}' %}}Dengan{{% else %}}Tanpa{{% endif %}} {method}."
    )
    case = load_sample("mulai/pemenang-oleh-pokja")
    case["paket"] |= {"jenis": kind, "metode_pemilihan": method}
    assert f"Dengan {method}" in whole_text(office.render(case, only=["bapp"])[0].content)
    assert "paket.metode" not in list_doubts(office, case)


def test_a_condition_on_an_unstated_value_is_reported(folder):
    lines = ["{% if paket.tahun_jamak %}Jamak{% endif %}", "{% if paket.kegiatan %}{{ paket.kegiatan }}{% endif %}"]
    office, case = put_template(folder, "bapp", *lines), load_sample("mulai/pemenang-oleh-pokja")
    assert re.findall("`(paket.*?)`", list_doubts(office, case)) == ["paket.tahun_jamak"]
    case["paket"]["tahun_jamak"] = False
    assert "paket." not in list_doubts(office, case)


def test_a_formula_of_factors_alone_is_their_product(folder):
    fields = "sebagian: true\nturunan: {sebagian_pagu: {hitung: {kali: [pagu, 11], bagi: [100]}}}\n"
    office = put_template(folder, "bapp", "Sebesar {{ sebagian_pagu | rupiah }}.", fields=fields)
    case = load_sample(TENDER)
    assert office.prepare(case).context("bapp")["sebagian_pagu"] == case["paket"]["pagu"] * 11 // 100


def test_the_leftovers_of_word_stay_out(folder):
    document = Document()
    document.add_paragraph("Nomor: [nomor]")
    prompt = "<w:sdtContent><w:r><w:t>Click or tap to enter a date.</w:t></w:r></w:sdtContent>"
    control = f'<w:sdt {nsdecls("w")}><w:sdtPr><w:id w:val="7"/><w:showingPlcHdr/><w:date/></w:sdtPr>{prompt}</w:sdt>'
    document.add_paragraph("{%p for lembar in [1, 2] %}")
    line = document.add_paragraph("Dikirim pada ")._p
    line.append(parse_xml(control))
    line.insert(0, parse_xml(f'<w:bookmarkStart {nsdecls("w")} w:id="1" w:name="_Hlk1"/>'))
    line.append(parse_xml(f'<w:bookmarkEnd {nsdecls("w")} w:id="1"/>'))
    document.add_paragraph("{%p endfor %}")
    letters, plan = Desk.open(folder).letters, {"ganti": "bast-pembelian"}
    assert any("Click or tap" in change for change in letters.read(save(document), plan)["perubahan"])
    letters.save(save(document), plan)
    (paper,) = Office.open(folder).render(load_sample(PURCHASE), only=["bast-pembelian"])
    assert "Click or tap" not in whole_text(paper.content)
    body = Document(BytesIO(paper.content)).element
    assert body.xpath("//w:bookmarkStart/@w:id") == body.xpath("//w:bookmarkEnd/@w:id") == ["1", "2"]
    assert len(set(body.xpath("//w:bookmarkStart/@w:name"))) == len(set(body.xpath("//w:sdtPr/w:id/@w:val"))) == 2
