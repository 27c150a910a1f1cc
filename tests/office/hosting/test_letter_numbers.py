"""A host's letter computes exactly, wherever its floats stand, and leaves as a file that Word opens."""

import operator
from collections import namedtuple
from decimal import Decimal
from fractions import Fraction
from io import BytesIO
from random import Random
from types import SimpleNamespace
from xml.sax.saxutils import escape

import docx
import pytest
import segno
from docx.oxml import parse_xml
from jinja2 import UndefinedError
from lxml import etree

from pbj_rules import Office
from pbj_rules.cli.init import write_office
from pbj_rules.documents.templates.jinja.letters import build_letter_environment
from tests.documents.reading_word import parts_of, whole_text
from tests.office.hosting.cases import EXAMPLE, TENDER

NAMESPACES = {
    "w": "http://schemas.openxmlformats.org/wordprocessingml/2006/main",
    "w14": "http://schemas.microsoft.com/office/word/2010/wordml",
}
COMPARISONS = {"<": operator.lt, "<=": operator.le, "==": operator.eq, "!=": operator.ne, ">": operator.gt}
Line = namedtuple("Line", "rate")
# How a template may come by the value `x`.
ROUTES = {
    "{% set x = value %}": lambda value: value,
    "{% set x = value.rate %}": lambda value: SimpleNamespace(rate=value),
    "{% set x = value.a['b'] %}": lambda value: {"a": {"b": value}},
    "{% set x = value[0][0] %}": lambda value: [(value,)],
    "{% set x = value() %}": lambda value: lambda: value,
    "{% set x = value | first %}": lambda value: (member for member in [value]),
    "{% set x = value.values() | max %}": lambda value: {"a": value},
    "{% set x = value | map(attribute='rate') | sum %}": lambda value: [Line(value)],
    "{% set (x,) = value %}": Line,
}


def compute(source, **values):
    return build_letter_environment(None).from_string(source).render(values)


@pytest.mark.parametrize("route", ROUTES)
def test_conditions_and_sums_are_exact(route):
    random = Random(route)
    jinja = build_letter_environment(None)
    for _ in range(25):
        written = [f"{random.randrange(10 ** random.randint(1, 9))}.{random.randrange(100):02}" for _ in range(3)]
        limit = random.choice([written[0], written[1]])
        sign = random.choice([*COMPARISONS])
        tests = f"{{{{ x {sign} {limit} }}}} {{{{ x in [{limit}] }}}} {{{{ others | sum + x }}}}"
        template = jinja.from_string(route + tests)
        for kind in (float, Decimal, lambda text: int(float(text))):
            first, *others = map(kind, written)
            exact = Fraction(str(first))
            holds, is_listed, total = template.render(value=ROUTES[route](first), others=others).split()
            assert holds == str(COMPARISONS[sign](exact, Fraction(limit)))
            assert is_listed == str(exact == Fraction(limit))
            printed = Fraction(total.replace(".", "").replace(",", "."))
            assert printed == exact + sum(Fraction(str(other)) for other in others)


def test_a_float_prints_as_a_decimal_does():
    assert compute("{{ x }} {{ x * 1 }} {{ parts | sum }}", x=1234.5, parts=[0.1, 0.2]) == "1.234,5 1.234,5 0,3"
    assert compute("{% for x in xs %}{{ x > 0.2 }} {% endfor %}", xs=iter([0.2, 0.21])) == "False True "
    assert (
        compute("{{ names[0.11] }} {{ names.get(x) }} {{ x | tojson }}", names={0.11: "PPN"}, x=0.11) == "PPN PPN 0.11"
    )


def test_the_functions_and_filters_of_a_host_get_its_floats():
    assert compute("{{ half(x) }} {{ mean(xs) }}", x=0.5, xs=[0.5], half=lambda x: x * 0.5, mean=lambda xs: xs[0] / 1.0)
    jinja = build_letter_environment(None)
    jinja.filters["half"] = lambda value: value * 0.5
    assert jinja.from_string("{{ x | half == 0.1 }}").render(x=0.2) == "True"


def paragraph(*items, attributes=""):
    runs = [
        item if item.startswith("<w:") else f'<w:r><w:t xml:space="preserve">{escape(item)}</w:t></w:r>'
        for item in items
    ]
    return f"<w:p{attributes}>{''.join(runs)}</w:p>"


def table(*rows):
    grid = '<w:gridCol w:w="3000"/>' * max(map(len, rows))
    width = '<w:tcPr><w:tcW w:w="3000" w:type="dxa"/></w:tcPr>'
    body = "".join("<w:tr>" + "".join(f"<w:tc>{width}{cell}</w:tc>" for cell in row) + "</w:tr>" for row in rows)
    return f"<w:tbl><w:tblPr/><w:tblGrid>{grid}</w:tblGrid>{body}</w:tbl><w:p/>"


def wrap_as_google_does(xml):
    return f'<w:sdt><w:sdtPr><w:tag w:val="goog_rdk_0"/></w:sdtPr><w:sdtContent>{xml}</w:sdtContent></w:sdt>'


def write_word(body):
    document = docx.Document()
    declared = " ".join(f'xmlns:{prefix}="{name}"' for prefix, name in NAMESPACES.items())
    for element in list(parse_xml(f"<w:body {declared}>{body}<w:p/></w:body>")):
        document.element.body.sectPr.addprevious(element)
    return document


def render_as_letter(document, _folder):
    document.save(source := BytesIO())
    template = EXAMPLE.prepare(TENDER).template(source)
    template.render()
    template.save(saved := BytesIO())
    return saved.getvalue()


def render_as_paper(document, folder):
    write_office(folder)
    with (folder / "profil.yaml").open("a") as profile:
        profile.write("\nverifikasi: {qr: true}\n")
    document.save(folder / "naskah/bapp.docx")
    return Office.open(folder).prepare(TENDER).render(["bapp"])[0].content


def find(content, path):
    pages = [page for name, page in parts_of(content).items() if name.startswith("word/") and name.endswith(".xml")]
    return [found for page in pages for found in etree.fromstring(page).xpath(path, namespaces=NAMESPACES)]


NEVER = "paket.pagu > 100000000000"
BOTH_ROUTES = pytest.mark.parametrize("render", [render_as_letter, render_as_paper])


@BOTH_ROUTES
def test_what_conditions_and_loops_leave_is_valid(render, tmp_path):
    validators = pytest.importorskip("tests.documents.validators")
    signature = paragraph(f"{{%p if {NEVER} %}}") + paragraph("Mengetahui, PA") + paragraph("{%p endif %}")
    rows = [paragraph(f"{{%tr if {NEVER} %}}")], [paragraph("PA")], [paragraph("{%tr endif %}")]
    marks = '<w:bookmarkStart w:id="0" w:name="_GoBack"/>', "{{ a }}", '<w:bookmarkEnd w:id="0"/>'
    marked = paragraph(*marks, attributes=' w14:paraId="1A2B3C4D"')
    loop = paragraph("{%p for a in ['a', 'b', 'c'] %}") + marked + paragraph("{%p endfor %}")
    nested = table([table([paragraph("a"), paragraph("b"), paragraph("c")]), paragraph("d")])
    document = write_word(nested + table([signature, paragraph("Pokja")]) + table(*rows) + loop)
    segno.make("lambang").save(picture := BytesIO(), kind="png")
    section = document.sections[0]
    for place in (section.header.paragraphs[0], section.footer.paragraphs[0], document.add_paragraph()):
        place.add_run().add_picture(picture)

    content = render(document, tmp_path / "kantor")
    assert find(content, "//w:tc[not(w:p)] | //w:tbl[not(w:tr)]") == []
    assert find(content, "//w:body/w:tbl[1]/w:tblGrid/*/@w:w") == ["3000", "3000"]
    for path in ("//w:bookmarkStart/@w:id", "//w:bookmarkStart/@w:name", "//*[local-name()='docPr']/@id"):
        assert len(set(find(content, path))) == len(find(content, path)) >= 3
    assert len(find(content, "//@w14:paraId")) == 1
    (tmp_path / "surat.docx").write_bytes(content)
    document.save(tmp_path / "templat.docx")  # python-docx's own blank file is not flawless
    assert set(validators.faults(tmp_path / "surat.docx")) <= set(validators.faults(tmp_path / "templat.docx"))


@BOTH_ROUTES
def test_what_an_editor_adds_by_itself_stops_nothing(render, tmp_path):
    hidden = wrap_as_google_does(paragraph("{%p if paket.pagu < 5 %}")) + paragraph("kecil") + paragraph("{%p endif %}")
    opening = wrap_as_google_does("<w:r><w:t>{% if paket.pagu ≥ 5 %}</w:t></w:r>")
    dashes = paragraph("{{ (paket.pagu \u2013 paket.hps) | rupiah }} \u2013 {{ “a\u2013b” }}")
    text = whole_text(render(write_word(hidden + paragraph(opening, "besar", "{% endif %}") + dashes), tmp_path / "k"))
    assert "kecil" not in text
    assert "besar" in text
    assert "Rp50.000.000,00 \u2013 a\u2013b" in text


@pytest.mark.parametrize(
    ("tag", "hint"),
    [("{{ pemenag.nama }}", "`pemenang`"), ("{{ paket.nma }}", "`nama`"), ("{{ penyedia | first }}", "`penawar`")],
)
def test_an_unknown_name_suggests_the_nearest(tag, hint):
    with pytest.raises(UndefinedError, match=hint):
        render_as_letter(write_word(paragraph(tag)), None)
