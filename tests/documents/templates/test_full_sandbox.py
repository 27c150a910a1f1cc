"""The bounds of the sandbox, tried in a thread as a server would meet them."""

from concurrent.futures import ThreadPoolExecutor
from datetime import date
from xml.sax.saxutils import escape

import pytest

from pbj_rules.documents.ooxml.markup import parse, w
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.templates.compiled import compile_template
from pbj_rules.documents.templates.jinja import budget
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError
from tests.documents.writing_word import line, word_file

TEXT = '</w:t><w:fldSimple w:instr="X"/> &amp; {{ 6 * 7 }} {_{ %_} <?pbj-sisip 0?>'
VALUES = {"teks": TEXT, "panjang": "a b\n" * 5_000, "hari": date(2020, 1, 1), "orang": {"nama": "Ani"}}
GROW = "{%% set n = namespace(x=%s) %%}{%% for i in range(999) %%}{%% set n.x = %s %%}{%% endfor %%}"


def render(folder, *paragraphs):
    template = compile_template(word_file(folder / "uji.docx", "".join(line(escape(one)) for one in paragraphs)))
    with ThreadPoolExecutor(1) as pool:
        return parse(pool.submit(template.render, VALUES).result()[BODY])


@pytest.mark.parametrize(
    "tags",
    [
        "{% for n in range(1000000000) %}x{% endfor %}",
        "{{ 'a' * 1000000000 }}",
        "{{ 1000000000 * [1] }}",
        "{{ 9 ** (9 ** 9) }}",
        "{{ '%1000000000d' % 1 }}",
        "{{ '%*d' | format(1000000000, 1) }}",
        "{{ '{:{}d}'.format(1, 1000000000) }}",
        "{{ hari.strftime('%1000000000Y') }}",
        "{{ hari.strftime('%_1000000000Y') }}",
        "{{ 5 | round(1000000000, 'ceil') }}",
        "{{ ''.zfill(1000000000) }}",
        "{{ [1] | map('center', 1000000000) | first }}",
        "{{ [1] | batch(1000000000, 0) | first }}",
        "{{ panjang | replace('', panjang) }}",
        "{{ panjang.join(panjang) }}",
        "{{ panjang | indent(width=panjang) }}",
        "{{ panjang | join(panjang | join(panjang)) }}",
        GROW % ("teks", "n.x ~ n.x"),
        GROW % ("teks", "[n.x, n.x]"),
        GROW % ("3", "n.x * n.x"),
        GROW % ("1.5", "n.x * n.x"),
    ],
)
def test_a_value_cannot_grow_without_bound(tags, tmp_path):
    with pytest.raises(TemplateFaultError, match="terlalu besar"):
        render(tmp_path, tags)


@pytest.mark.parametrize(
    ("tags", "message"),
    [
        ("{% macro m() %}{{ m() }}{% endmacro %}{{ m() }}", "30 tingkat"),
        ("{% for a in range(99999) %}" + "x" * 9_000 + "{% endfor %}", "huruf"),
        ("{{ teks['__cla' ~ 'ss__'] }}", "tidak dikenal"),
        ("{{ '{0.__class__}'.format(teks) }}", "tidak dikenal"),
        ("{{ [teks] | map(attribute='__class__') | join }}", "tidak dikenal"),
        ("{{ [teks] | map('_hook', 'capture') | first }}", "tidak diizinkan"),
        ("{{ range.call(1) }}", "tidak dikenal"),
        ("{{ hari.today() }}", "tidak dikenal"),
        ("{{ orang.clear() }}", "tidak dikenal"),
        ("{{ lipsum(n=100000) }}", "tidak dikenal"),
        ("{{ R('a', font=teks) }}", "tidak sah"),
        ("{{ R('a', url_id='rId1') }}", "tidak sah"),
        ("{{ 1 if '%1000000000d' is even else 2 }}", "hanya untuk bilangan"),
        ("{{ '\\t' * 199999 }}" * 2, "terlalu banyak tab"),
        ("{{ 1 / 0 }}", "pembagian dengan nol"),
    ],
)
def test_faults_are_named(tags, message, tmp_path):
    with pytest.raises(TemplateFaultError, match=message):
        render(tmp_path, tags)


def test_dates_are_not_left_to_the_c_library(tmp_path, monkeypatch):
    class WindowsDate(date):
        def strftime(self, _):
            raise ValueError("Invalid format string")

    monkeypatch.setitem(VALUES, "hari", WindowsDate(2020, 4, 2))
    tags = "{{ hari.strftime('%-d/%-m %#d') }}, {{ '{:%-d %B} {h:%e} {h}'.format(hari, h=hari) }}"
    assert "".join(render(tmp_path, tags).itertext()) == "2/4 02, 2 April  2 2020-04-02"


def test_a_fault_names_its_paragraph(tmp_path):
    with pytest.raises(TemplateFaultError) as fault:
        render(tmp_path, "Awal {{ 1 }}", "Di sini {{ 1 / 0 }}", "Akhir {{ 2 }}")
    assert "Di sini" in fault.value.place


def test_time_runs_out(tmp_path, monkeypatch):
    monkeypatch.setattr(budget, "MAX_SECONDS", 0.05)
    with pytest.raises(TemplateFaultError, match="detik"):
        render(tmp_path, "{% macro m(n) %}{% if n %}{{ m(n - 1) ~ m(n - 1) }}{% endif %}{% endmacro %}{{ m(28) }}")


@pytest.mark.parametrize(
    "tags",
    [
        "{{ teks | safe }}",
        "{{r teks }}",
        "{{r R(teks, italic=True) }}",
        "{% set a %}{{ teks }}{% endset %}{{ a }}",
        "{% filter replace('@', teks) %}@{% endfilter %}",
        "{% macro m() %}@{% endmacro %}{{ m().replace('@', teks) }}",
        "{% call '{0}'.format(teks) %}{% endcall %}",
    ],
)
def test_text_stays_text(tags, tmp_path):
    assert "".join(one.text or "" for one in render(tmp_path, tags).iter(w("t"))) == TEXT
