"""A host's own letter gets the case as it stands, and prints the case's text as it was typed."""

from io import BytesIO
from zipfile import ZipFile

import docx
import pytest
from docx.opc.constants import CONTENT_TYPE, RELATIONSHIP_TYPE
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from docx.shared import Mm
from docxtpl import InlineImage, RichText
from jinja2 import UndefinedError
from jinja2.exceptions import SecurityError
from lxml import etree

from pbj_rules import InputError, with_values
from pbj_rules.runtime.resources import default_profile
from tests.documents.reading_word import W, body_of, parts_of, text_of, whole_text
from tests.office.hosting.cases import AWARD, EXAMPLE, FAILED, SHORT, TENDER, prepare_hosted, save, write_letter

TAG = "{{ paket.nama }}"
NAMES = ["Meja & Kursi {{ 7*7 }}", "Meja <b> &amp; {% if x %} {# y #}", "Meja {_{ 7*7 }_} {%p endif %}"]
NOTES = {
    "footnote": (CONTENT_TYPE.WML_FOOTNOTES, RELATIONSHIP_TYPE.FOOTNOTES),
    "endnote": (CONTENT_TYPE.WML_ENDNOTES, RELATIONSHIP_TYPE.ENDNOTES),
}


def write_two_sections():
    """Return a letter of two sections that prints the package's name in each of its parts."""
    letter = docx.Document()
    letter.add_paragraph(TAG)
    letter.sections[0].header.paragraphs[0].text = TAG
    letter.sections[0].footer.paragraphs[0].text = TAG
    letter.add_section()
    letter.core_properties.title = TAG
    letter.core_properties.subject = TAG
    for kind, (content_type, relation) in NOTES.items():
        note = f'<w:{kind} w:id="1"><w:p><w:r><w:t>{TAG}</w:t></w:r></w:p></w:{kind}>'
        xml = f"<w:{kind}s {nsdecls('w')}>{note}</w:{kind}s>"
        part = Part(PackURI(f"/word/{kind}s.xml"), content_type, xml.encode(), letter.part.package)
        letter.part.relate_to(part, relation)
        reference = parse_xml(f'<w:{kind}Reference {nsdecls("w")} w:id="1"/>')
        letter.paragraphs[0].add_run().element.append(reference)
    return save(letter)


def read_part(content, name):
    return text_of(etree.fromstring(parts_of(content)[f"word/{name}.xml"]))


def render_letter(case, source, values=None):
    template = prepare_hosted(case).template(source)
    template.render(values)
    return save(template)


@pytest.mark.parametrize("name", NAMES)
def test_the_text_of_a_case_never_runs_as_jinja(name):
    content = render_letter(with_values(SHORT, {"paket.nama": name}), write_two_sections())
    for part in ("document", "header1", "footer1", "footnotes", "endnotes"):
        assert read_part(content, part) == name, part
    properties = docx.Document(BytesIO(content)).core_properties
    assert (properties.title, properties.subject) == (name, name)


@pytest.mark.parametrize("name", NAMES)
def test_nor_in_a_footnote_with_the_context_of_one_paper(name):
    case = {
        "kasus": "contoh",
        "sop": "prakualifikasi",
        "tanggal": "2020-04-01",
        "fakta": {"jumlah_peserta": 5, "jumlah_lulus": 2},
        "paket": {"nama": name},
    }
    prepared = EXAMPLE.prepare(case)
    template = prepared.template(write_two_sections())
    template.render(prepared.context("laporan-prakualifikasi-gagal"))
    assert read_part(save(template), "footnotes") == name


def test_a_letter_is_taken_as_a_path_as_bytes_or_as_an_open_file(tmp_path):
    file = tmp_path / "Surat.DOCX"
    file.write_bytes(write_letter(TAG))
    with file.open("rb") as opened:
        for source in (file, str(file), file.read_bytes(), opened, opened):
            assert whole_text(render_letter(SHORT, source)) == "Mebel Sekolah"


def test_rich_text_and_pictures_work_beside_the_values_of_the_case():
    template = prepare_hosted(SHORT).template(write_letter("{{r sapaan }}", "{{ gambar }}", TAG))
    picture = next(default_profile().parent.glob("*.png"))
    template.render(
        {"sapaan": RichText("Bapak & Ibu", bold=True), "gambar": InlineImage(template, str(picture), Mm(20))}
    )
    content = save(template)
    assert whole_text(content) == "Bapak & Ibu\n\nMebel Sekolah"
    assert [text_of(bold.getparent().getparent()) for bold in body_of(content).iter(f"{W}b")] == ["Bapak & Ibu"]
    assert [shape.width for shape in docx.Document(BytesIO(content)).inline_shapes] == [Mm(20)]
    assert picture.read_bytes() in parts_of(content).values()


def test_a_letter_has_the_filters_of_the_papers():
    content = render_letter(SHORT, write_letter("{{ paket.pagu | rupiah }}"))
    assert whole_text(content) == "Rp900.000.000,00"


def test_an_unknown_name_is_an_error():
    with pytest.raises(UndefinedError, match="pakte"):
        render_letter(SHORT, write_letter("{{ pakte.nama }}"))


def test_a_letter_runs_in_the_sandbox():
    with pytest.raises(SecurityError):
        render_letter(SHORT, write_letter("{{ paket.nama.__class__.__name__ }}"))


def test_a_missing_file_is_refused(tmp_path):
    with pytest.raises(InputError, match=r"surat\.docx"):
        prepare_hosted(SHORT).template(str(tmp_path / "surat.docx"))


def zip_text():
    file = BytesIO()
    with ZipFile(file, "w") as archive:
        archive.writestr("surat.txt", "Dengan hormat")
    return file.getvalue()


@pytest.mark.parametrize("content", [b"", b"Dengan hormat", zip_text()], ids=["empty", "text", "archive"])
def test_another_file_than_a_word_file_is_refused(content, tmp_path):
    file = tmp_path / "surat.docx"
    file.write_bytes(content)
    for source in (file, content, BytesIO(content)):
        with pytest.raises(InputError) as raised:
            prepare_hosted(SHORT).template(source)
        assert raised.value.problems[0].expected == "berkas Word (.docx)"


def test_a_folder_or_a_number_is_refused(tmp_path):
    for source in (tmp_path, 5, None):
        with pytest.raises(InputError):
            prepare_hosted(SHORT).template(source)


def test_a_letter_can_tell_of_a_short_quorum():
    text = (
        "{% if keputusan.kuorum_penawaran == 'kurang' %}"
        "{{ fakta.jumlah_penawaran }} dari {{ parameter.kuorum_penawaran }}"
        "{% endif %}"
    )
    assert whole_text(render_letter(SHORT, write_letter(text))) == "2 dari 3"


def test_the_context_of_a_short_quorum_has_its_decision_and_no_winner():
    context = prepare_hosted(SHORT).context()
    assert context["keputusan"]["kuorum_penawaran"] == "kurang"
    assert context["fakta"]["jumlah_penawaran"] == 2
    assert not context["keputusan"]["kuorum_penawaran_perpanjangan"]
    assert not context["pemenang"]["nama"]
    assert context["cadangan"] == []


def test_the_context_of_a_failed_tender_has_its_decision_and_no_winner():
    context = prepare_hosted(FAILED).context()
    assert context["keputusan"]["kuorum_penawaran_perpanjangan"] == "gagal"
    assert context["fakta"]["jumlah_penawaran_perpanjangan"] == 2
    assert not context["pemenang"]["nama"]


@pytest.mark.parametrize("case", [SHORT, FAILED], ids=["short", "failed"])
def test_nor_has_the_context_of_an_earlier_paper_a_winner(case):
    assert not EXAMPLE.prepare(case).context("bapp")["pemenang"]["nama"]


def test_the_context_of_an_evaluated_tender_has_its_winner():
    context = prepare_hosted(TENDER).context()
    assert context["keputusan"]["penetap_pemenang"] == "pokja"
    assert context["pemenang"]["nama"] == "CV Uji Dua"
    assert [firm["nama"] for firm in context["cadangan"]] == ["CV Uji Satu", "CV Uji Tiga"]


def test_the_context_follows_an_issued_award():
    issued = {paper.id: paper for paper in prepare_hosted(TENDER).render(final=True)}
    edited = with_values(TENDER, {"penyedia[1].penawaran.harga": 700_000_000})
    assert prepare_hosted(edited).context()["pemenang"]["nama"] == "CV Uji Satu"
    prepared = prepare_hosted(edited, issued=[paper.record for paper in issued.values()])
    assert prepared.context()["pemenang"]["nama"] == "CV Uji Dua"
    assert prepared.context(AWARD)["pemenang"]["nama"] == "CV Uji Dua"
    assert prepared.context()["ba_penetapan_pemenang"]["nomor"] == issued[AWARD].nomor
