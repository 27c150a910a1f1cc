"""Commands, paths and counts in the manual's prose match the project. The site build checks links."""

import re
import textwrap
import tomllib
from datetime import date

import pytest
import yaml

from docs.hooks import DATA_LINK, generate_outcomes
from docs.references import (
    SECTIONS,
    fill_section,
    generate_cli,
    generate_keys,
    generate_papers,
    list_arguments,
    list_sections,
    load_parser,
    update_page,
)
from pbj_rules import Engine, Office
from pbj_rules.cli.commands import _COMMANDS
from pbj_rules.documents.papers.profile import Profile
from pbj_rules.inputs.declarations import Made
from tests.docs.harness import PAGES, ROOT, find_blocks
from tests.support.totals import update_totals

TEXT = "\n".join(PAGES.values())


def test_named_commands_and_flags_exist():
    changelog = PAGES["CHANGELOG.md"]
    without_removed = re.sub(r"(?m)^\|[^|]*\|", "", changelog)  # its tables name what is gone in their first column
    text = TEXT.replace(changelog, without_removed)
    for command, rest in set(re.findall(r"`pbj ([a-z][a-z-]+)([^`]*)`", text)):
        help_text = load_parser(command).format_help()
        assert set(re.findall(r"--[a-z-]+", rest)) <= set(re.findall(r"--[a-z-]+", help_text)), command


def test_named_paths_exist():
    paths = re.findall(r"`((?:rules|samples|doc_templates|docs|tests|pbj_rules)/[\w./-]*)`", TEXT)
    assert [path for path in paths if not (ROOT / path).exists()] == []


@pytest.mark.parametrize("section", SECTIONS)
def test_generated_reference_is_current(section):
    (page,) = (text for text in PAGES.values() if section in list_sections(text))
    outdated = fill_section(page, section, lambda: ["outdated"])
    assert outdated != page
    assert update_page(outdated).splitlines() == page.splitlines(), "run `python -m docs.references`"


def test_links_to_signatures_work_without_the_site():
    linked = set(re.findall(r"#(pbj_rules\.[\w.]+)\)", TEXT))
    anchors = set(re.findall(r'<a id="(.+?)">', PAGES["docs/reference/api.md"]))
    assert linked == anchors


def test_command_reference_is_complete():
    common, *sections = "\n".join(generate_cli()).split("## pbj ")
    commands = [name for group in _COMMANDS.values() for name in group]
    assert [section.split()[0] for section in sections] == commands
    for command, section in zip(commands, sections, strict=True):
        options = set(re.findall(r"`(--[a-z-]+)", " ".join(name for name, _ in list_arguments(load_parser(command)))))
        assert options <= set(re.findall(r"`(--[a-z-]+)", section)), command
    assert "\n".join([common, *sections]).count("| `--kantor") == 1


def test_every_paper_is_listed():
    (table,) = generate_papers()
    assert re.findall(r"^\| `(\S+)`", table, re.MULTILINE) == sorted(Office.open().templates.files)


def test_nested_keys_are_listed_with_their_meaning_and_choices():
    tables = "\n".join(generate_keys())
    assert "| `baris.keputusan.cabang.nilai` | nilai keputusan |" in tables
    assert "| `peran.NAME.lingkup` | paket yang dapat dibukanya | `kantor`, `unit`, `kelompok` |" in tables
    assert "| `tanggal` | hari kasus mulai | date |" in tables
    assert "| `penyedia.status_pph` | status PPh penyedia | `tarif umum`, " in tables


def test_outcome_book_has_every_decision():
    book = "\n".join(generate_outcomes())
    for row in Office.open().engine.regulation.rows():
        for decision in row.keputusan:
            assert f"Keputusan `{decision.id}`" in book


def test_the_map_lists_the_packages_in_the_order_of_their_layers():
    contract = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["tool"]["importlinter"]["contracts"][0]
    first_cells = re.findall(r"^\| (`.+?) \| (?:library|application|both) \|", PAGES["CONTRIBUTING.md"], re.MULTILINE)
    packages = re.findall(r"\w+", " ".join(contract["layers"][:-1]))  # the last layer has single modules and data
    assert re.findall(r"\w+", " ".join(first_cells)) == packages


def test_readme_is_short():
    assert len(PAGES["README.md"].split()) <= 700
    assert PAGES["README.md"].count("](") <= 25


def test_readme_quotes_a_real_rule():
    (rule,) = [block.code for block in find_blocks("README.md") if block.language == "yaml"]
    rules = (ROOT / "rules/perbup-balangan-21-2020/06-tender-seleksi.yaml").read_text("utf-8")
    comment = re.compile(r" # .*")
    assert textwrap.indent(comment.sub("", rule), " " * 10) in comment.sub("", rules)


def test_readme_states_the_limits_of_the_rules():
    parameters = Engine.default().regulation.parameter
    for name in ("ambang_pa_umum", "ambang_pa_konsultansi"):
        assert f"Rp{parameters[name].nilai // 10**9} billion" in PAGES["README.md"]
    assert f"For {parameters['masa_audit_hari'].nilai} calendar days" in PAGES["README.md"]


def test_profile_table_has_every_key():
    table = PAGES["docs/reference/profile.md"].partition("\n## All keys\n")[2]
    first_cells = re.findall(r"^\| (.+?) \|", table, re.MULTILINE)
    listed = re.findall(r"`(\w+)`", " ".join(first_cells))
    assert sorted(listed) == sorted(Made(Profile).record.fields)


def test_design_names_functions_where_they_are():
    named = re.findall(r"`([\w.]+)` (?:in |\()`([\w/]+\.py)`", PAGES["docs/development/design.md"])
    assert len(named) > 20
    for name, path in named:
        definition = rf"^ *(def |class )?{name.rpartition('.')[2]}( =|[(:])"
        sources = [file.read_text("utf-8") for file in (ROOT / "pbj_rules").glob(f"**/{path}")]
        assert any(re.search(definition, source, re.MULTILINE) for source in sources), (name, path)


def test_table_of_decisions_links_to_real_files():
    """The site drops these links, so its build cannot check them."""
    links = DATA_LINK.findall((ROOT / "rules/README.md").read_text("utf-8"))
    assert links
    assert [path for _, path in links if not (ROOT / "rules" / path).is_file()] == []


def test_counts_are_current():
    page = PAGES["docs/installation.md"]
    assert page == update_totals(page), "run `python3 dev.py refresh`"
    assert page == update_totals(re.sub(r"\d+ decisions", "0 decisions", page))


def test_scope_names_each_law_layer_and_dates_the_newest():
    names_by_day = {}
    for file in ROOT.glob("rules/*/lapisan.yaml"):
        layer = yaml.safe_load(file.read_bytes())
        names_by_day[date.fromisoformat(layer["berlaku"]["sejak"])] = layer["sebutan"]
    *earlier, newest = [names_by_day[day] for day in sorted(names_by_day)]
    last_day = max(names_by_day)

    page = PAGES["docs/installation.md"]
    assert f"up to {last_day.day} {last_day:%B %Y}, when the newest encoded instrument, {newest}, took effect" in page
    assert f"The encoded instruments are {', '.join(earlier)} and {newest}," in page
