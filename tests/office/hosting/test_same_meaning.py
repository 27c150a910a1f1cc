"""One Word file says the same as an office's paper and as a host's letter."""

from datetime import UTC, datetime, timedelta, timezone
from types import SimpleNamespace

import docx
import pytest
from docxtpl import RichText
from jinja2 import Environment
from markupsafe import Markup

from pbj_rules import InputError, Office, with_values
from tests.documents.reading_word import W, body_of, whole_text
from tests.office.hosting.cases import (
    AUDIT,
    PROFILE,
    TENDER,
    create_office,
    prepare_hosted,
    save,
    write_letter,
)

CASE = with_values(TENDER, {"paket.perangkat_daerah": "PU & Tata Ruang", "paket.hps": None, "paket.pagu": 850_000_001})
NO_HPS = "[HPS (termasuk PPN) ............]"
TAGS = {
    '{% if paket.perangkat_daerah == "PU & Tata Ruang" %}sama{% else %}beda{% endif %}': "sama",
    '{% if "&" in paket.perangkat_daerah and paket.pagu > 5 %}ada{% endif %}': "ada",
    "{% if paket.pagu % 2 == 1 and paket.pagu < 900000000 %}ganjil{% endif %}": "ganjil",
    '{% set isi = "Benarkah?" %}{{ isi }}.': "Benarkah?",
    '{% set isi = "bahwa benar." %}Tertulis bahwa {{ isi }}.': "Tertulis bahwa benar.",
    '{{ "A & B <c>" }}': "A & B <c>",
    "{{ “A & B” }}": "A & B",
    '{{ paket.perangkat_daerah | replace("&", "dan") }}': "PU dan Tata Ruang",
    "{{ paket.perangkat_daerah | safe }} {{ paket.perangkat_daerah | e }}": "PU & Tata Ruang PU & Tata Ruang",
    "a {{r paket.perangkat_daerah }} b": "a PU & Tata Ruang b",
    "{% filter upper %}{{ paket.perangkat_daerah }} & co{% endfilter %} & cs": "PU & TATA RUANG & CO & cs",
    "{% set pd %}{{ paket.perangkat_daerah }}{% endset %}{{ pd | upper }} {{ pd | length }}": "PU & TATA RUANG 15",
    "{{ (paket.pagu * 5 / 100) | rupiah }}": "Rp42.500.000,05",
    "{{ (paket.pagu * 0.07) | rupiah }}": "Rp59.500.000,07",
    "{{ (paket.pagu / 3) | round(2) | rupiah }}": "Rp283.333.333,67",
    "{{ 5 / 2 }} {{ 6 / 2 }} {{ (5 / 2) | round }} {{ 0.5 }}": "2,5 3 3 0,5",
    "{{ paket.hps | int | rupiah }}": NO_HPS,
    "{{ (paket.hps * 5 / 100) | rupiah }}": NO_HPS,
    "{{ (100 / paket.hps) | round(2) }}": NO_HPS,
    "{{ (paket.hps // 2) | abs | rupiah }}": NO_HPS,
    "{{ (paket.pagu - paket.hps) | float | rupiah }}": NO_HPS,
    "{{ sk_pokja.tanggal | tanggal }}": "2 Maret 2026",
}
# In the office's zone, WITA, it is already 1 January.
NEW_YEAR = datetime(2026, 12, 31, 17, tzinfo=UTC)


def render_letter(source, values=None, prepared=None, environment=None):
    template = (prepared or prepare_hosted(AUDIT)).template(source)
    template.render(values, environment)
    return save(template)


@pytest.fixture(scope="module")
def printed(tmp_path_factory):
    """The lines of one file with every tag, as the paper `bapp` and as a letter."""
    folder = tmp_path_factory.mktemp("kantor")
    (folder / "naskah").mkdir()
    (folder / "naskah/bapp.docx").write_bytes(write_letter(*TAGS))
    prepared = prepare_hosted(CASE, office=create_office(folder))
    files = {
        "paper": prepared.render(["bapp"])[0].content,
        "letter": render_letter(folder / "naskah/bapp.docx", prepared=prepared),
        "template of the paper": render_letter("bapp", prepared=prepared),
    }
    return {way: dict(zip(TAGS, whole_text(file).splitlines(), strict=False)) for way, file in files.items()}


@pytest.mark.parametrize("tag", TAGS)
def test_a_tag_prints_the_same_in_every_way(tag, printed):
    assert {way: lines[tag] for way, lines in printed.items()} == dict.fromkeys(printed, TAGS[tag])


@pytest.mark.parametrize("moment", [NEW_YEAR, NEW_YEAR.astimezone(timezone(timedelta(hours=-5)))], ids=["UTC", "EST"])
@pytest.mark.parametrize(
    "tag",
    [
        "{{ at | tanggal_angka }}",
        "{{ row.at | tanggal_angka }}",
        "{% for moment in moments %}{{ moment | tanggal_angka }}{% endfor %}",
        "{{ at.strftime('%d/%m/%Y') }}",
        "{{ row.at.strftime('%d/%m/%Y') }}",
    ],
)
def test_a_timestamp_of_the_host_has_the_day_of_the_office(tag, moment):
    values = {"at": moment, "row": SimpleNamespace(at=moment), "moments": [moment]}
    assert whole_text(render_letter(write_letter(tag), values)) == "01/01/2027"


def test_a_time_without_a_zone_keeps_its_day():
    letter = render_letter(write_letter("{{ at | tanggal }}"), {"at": NEW_YEAR.replace(tzinfo=None)})
    assert whole_text(letter) == "31 Desember 2026"


def test_an_office_without_a_zone_refuses_only_a_timestamp_with_two_days(tmp_path):
    (tmp_path / "profil.yaml").write_text(PROFILE.replace("zona_waktu: WITA\n", ""), "utf-8")
    prepared = prepare_hosted(AUDIT, office=Office.open(tmp_path))
    letter = write_letter("{{ at | tanggal }}")
    assert whole_text(render_letter(letter, {"at": NEW_YEAR}, prepared)) == "1 Januari 2027"
    with pytest.raises(InputError, match="zona_waktu"):
        render_letter(letter, {"at": NEW_YEAR - timedelta(hours=1)}, prepared)


def test_the_floats_of_a_host_count_as_decimals():
    letter = write_letter("{{ (harga * tarif) | rupiah }} {{ sen | rupiah }}")
    values = {"harga": 850_000_000, "tarif": 0.07, "sen": 10.5}
    assert whole_text(render_letter(letter, values)) == "Rp59.500.000,00 Rp10,50"


def test_a_control_character_costs_no_later_text():
    letter = render_letter(write_letter("{{ catatan }}", "A & B"), {"catatan": "a\x0bb"})
    assert whole_text(letter) == "a\ufffdb\nA & B"


@pytest.mark.parametrize("environment", [None, Environment(autoescape=True)], ids=["ours", "the host's"])
def test_the_tag_of_rich_text_takes_rich_and_plain_values(environment):
    letter = docx.Document()
    letter.add_paragraph().add_run("{{r polos }} {{r tebal }}").italic = True
    values = {"polos": "A & B", "tebal": RichText("C & D", bold=True)}
    content = render_letter(save(letter), values, environment=environment)
    runs = {run.findtext(f"{W}t"): run for run in body_of(content).iter(f"{W}r")}
    assert whole_text(content) == "A & B C & D"
    assert runs["A & B"].find(f"{W}rPr/{W}i") is not None
    assert runs["C & D"].find(f"{W}rPr/{W}b") is not None


@pytest.mark.parametrize(
    ("reason", "sentence"),
    [
        ("hujan", "Ditunda karena hujan."),
        ("hujan.", "Ditunda karena hujan."),
        ("hujan?", "Ditunda karena hujan?"),
        ("karena hujan!", "Ditunda karena hujan!"),
        (7, "Ditunda karena 7."),
    ],
)
def test_a_value_fits_its_sentence_as_in_a_paper(reason, sentence):
    letter = write_letter("{% if sebab %}Ditunda karena {{ sebab }}.{% endif %}")
    assert whole_text(render_letter(letter, {"sebab": reason})) == sentence
    assert prepare_hosted(AUDIT).template(letter).get_undeclared_template_variables() == {"sebab"}


def test_a_letter_that_would_be_broken_is_refused():
    with pytest.raises(InputError, match="merusak susunan surat"):
        render_letter(write_letter("{{ potongan }}"), {"potongan": Markup("</w:t><w:p>")})


def test_a_misspelt_date_filter_gets_all_date_filters_as_its_hint(tmp_path):
    (tmp_path / "naskah").mkdir()
    (tmp_path / "naskah/surat-info-akun.docx").write_bytes(write_letter("{{ tanggal | tanggal_lengkap }}"))
    with pytest.raises(InputError, match="`tanggal`, `tanggal_angka`, `tanggal_panjang`"):
        prepare_hosted(AUDIT, office=create_office(tmp_path)).render(["surat-info-akun"])


def test_a_blank_of_a_letter_is_neither_compared_nor_cut():
    tags = ("{{ [paket.hps, 5] | min | rupiah }}", "{{ paket.hps[:4] }}", "{{ paket.hps | upper | truncate(5) }}")
    letter = render_letter(write_letter(*tags), prepared=prepare_hosted(CASE))
    assert whole_text(letter).splitlines() == [NO_HPS, NO_HPS, NO_HPS.upper()]


def test_a_date_of_a_result_prints_as_a_date():
    computed = prepare_hosted(AUDIT).result.get_decision("masa-audit").hasil
    assert whole_text(render_letter(write_letter("{{ masa_audit_selesai | tanggal }}"), computed)) == "8 April 2026"


def test_a_date_pattern_refuses_a_time_of_day():
    with pytest.raises(ValueError, match="hanya mencetak tanggal"):
        render_letter(write_letter('{{ at | tanggal_pola("dd-MM-yyyy HH:mm") }}'), {"at": NEW_YEAR})
