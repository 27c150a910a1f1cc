"""Write the generated references into the manual's pages: `python -m docs.references`."""

from __future__ import annotations

import argparse
import inspect
import json
import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path
from pkgutil import resolve_name
from typing import Any
from unittest.mock import patch
from urllib.parse import quote

import yaml

from docs.field_keys import MEANINGS, find_records, list_rows
from docs.signatures import describe
from pbj_rules import Desk, Office, create_app
from pbj_rules.cli.commands import _COMMANDS, Parser, parse

ROOT = Path(__file__).parents[1]
PUBLIC_API = yaml.safe_load((ROOT / "docs/public-names.yaml").read_bytes())
SCHEMAS = ("kasus", "sop", "fakta", "parameter", "pemeriksaan", "waktu", "rujukan", "lapisan", "harapan", "wewenang")
LISTED_ELSEWHERE = ("`fakta.", "`parameter.", "`isian.", "`pejabat.", "`alasan.")  # the page says where
KINDS = {"string": "text", "object": "mapping", "integer": "whole number", "boolean": "yes or no"}
COMMON_FROM = 3  # commands that describe an option in the same words
OUTCOME_BOOK = ROOT / "tests/documents/papers/outcomes/__snapshots__/test_book"


def escape_text(text: str) -> str:
    """Return one line, in which nothing outside backticks reads as HTML, emphasis or the end of a cell."""
    pieces = re.split(r"(`+[^`]*`+)", " ".join(text.split()))
    for index in range(0, len(pieces), 2):
        pieces[index] = pieces[index].replace("<", "&lt;").replace("*", r"\*").replace("|", r"\|")
    return "".join(pieces)


def format_table(headings: tuple[str, ...], rows: Iterable[tuple[str, ...]]) -> str:
    lines = []
    for row in (headings, ("---",) * len(headings), *rows):
        cells = map(escape_text, row)
        lines.append(f"| {' | '.join(cells)} |")
    return "\n".join(lines)


def format_names(names: Iterable[object]) -> str:
    return ", ".join(f"`{name}`" for name in names)


def read_summary(documented: object) -> str:
    """Return the first sentence of a docstring."""
    return re.split(r"(?<=\.)\s", inspect.getdoc(documented) or "")[0]


def list_public_names() -> dict[str, list[str]]:
    """Return each public name with its listed members."""
    names = {}
    for group in PUBLIC_API["names"].values():
        names.update(group)
    return names


def resolve_public(name: str) -> Any:
    return resolve_name(":".join(f"pbj_rules.{name}".rsplit(".", 1)))


def generate_names() -> Iterator[str]:
    """Yield a table of public names for each subject, for the desk's services and for other objects."""
    for subject, names in PUBLIC_API["names"].items():
        rows = []
        for name, members in names.items():
            public = resolve_public(name)
            link = f"[`{name}`](../reference/api.md#pbj_rules.{name})"
            rows.append((link, read_summary(public), format_names(members)))
        yield f"## {subject}"
        yield format_table(("Name", "Purpose", "Members"), rows)
    rows = []
    for name, service in PUBLIC_API["services"].items():
        link = f"[`desk.{name}`](../reference/api.md#{service['class']})"
        rows.append((link, read_summary(getattr(Desk, name)), format_names(service["methods"])))
    yield "## Services of a desk"
    yield format_table(("Service", "Purpose", "Methods"), rows)
    rows = [(f"`{expression}`", format_names(members)) for expression, members in PUBLIC_API["reached"].items()]
    yield "## Objects of private classes"
    yield format_table(("Object", "Members"), rows)


def generate_signatures() -> Iterator[str]:
    """Yield a section for each public name and service, under the anchor that the site gives it too."""
    for name, members in list_public_names().items():
        yield f'<a id="pbj_rules.{name}"></a>'
        yield f"### {name}"
        yield f"```text\n{describe(resolve_public(name), members)}\n```"
    for name, service in PUBLIC_API["services"].items():
        description = describe(resolve_name(service["class"]), service["methods"], constructor=False)
        yield f'<a id="{service["class"]}"></a>'
        yield f"### desk.{name}"
        yield f"```text\n{description}\n```"


@cache
def load_routes() -> dict[str, Any]:
    """Return the operations of the OpenAPI description, by path and method."""
    return dict(create_app(Office.open()).openapi()["paths"])


def list_query(operation: dict[str, Any]) -> dict[str, str]:
    """Return the description of each query parameter."""
    parameters = operation.get("parameters", ())
    return {
        parameter["name"]: parameter.get("description", "")
        for parameter in parameters
        if parameter.get("in") == "query"
    }


def generate_routes() -> Iterator[str]:
    rows = []
    for path, operations in sorted(load_routes().items()):
        for method, operation in operations.items():
            route = f"`{method.upper()} {path}`"
            rows.append((route, operation["description"], format_names(list_query(operation))))
    yield format_table(("Route", "Purpose", "Query"), rows)


def generate_recap() -> Iterator[str]:
    query = list_query(load_routes()["/api/rekap"]["get"])
    yield format_table(("Parameter", "Selects"), [(f"`{name}`", meaning) for name, meaning in query.items()])


def describe_value(schema: dict[str, Any], shared: dict[str, Any]) -> str:
    """Return a key's choices, or else its kind. Of several accepted forms, the first is the usual one."""
    schema = resolve_shared(schema, shared)
    if "enum" in schema:
        if schema["enum"][0] is True:
            return "yes or no"
        return format_names(choice for choice in schema["enum"] if choice and isinstance(choice, str))
    if schema.get("format") == "date":
        return "date"
    if '"format": "decimal"' in json.dumps(schema.get("anyOf")):
        return "number"
    if "anyOf" in schema:
        return describe_value(schema["anyOf"][0], shared)
    kinds = schema.get("type", "")
    kind = kinds if isinstance(kinds, str) else kinds[0]
    if kind == "array":
        return f"list: {describe_value(schema.get('items', {}), shared)}".removesuffix(": ")
    return KINDS.get(kind, kind)


def resolve_shared(schema: dict[str, Any], shared: dict[str, Any]) -> dict[str, Any]:
    return {**shared.get(schema.get("$ref", "").removeprefix("#/$defs/"), {}), **schema}


def list_keys(schema: object, shared: dict[str, Any], prefix: str = "") -> Iterator[tuple[str, str, str]]:
    """Yield the path, description and value of each key of a JSON Schema, at any depth."""
    if not isinstance(schema, dict):
        return
    schema = resolve_shared(schema, shared)
    for key, value in schema.get("properties", {}).items():
        yield f"`{prefix}{key}`", value.get("description", ""), describe_value(value, shared)
        if key != "ubah":  # a layer's changes repeat the keys of all other files
            yield from list_keys(value, shared, f"{prefix}{key}.")
    for part in (schema.get("items"), *schema.get("anyOf", ())):
        yield from list_keys(part, shared, prefix)
    yield from list_keys(schema.get("additionalProperties"), shared, f"{prefix}NAME.")


def generate_keys() -> Iterator[str]:
    for name in SCHEMAS:
        schema = json.loads((ROOT / f"rules/skema/{name}.schema.json").read_bytes())
        rows = list(dict.fromkeys(list_keys(schema, schema.get("$defs", {}))))
        if name == "kasus":
            rows = [row for row in rows if not row[0].startswith(LISTED_ELSEWHERE)]
        if name == "harapan":  # its keys without a description are the ids of decisions and papers
            rows = [row for row in rows if row[1]]
        yield f"## {name}"
        yield format_table(("Key", "Meaning", "Value"), rows)


def generate_fields() -> Iterator[str]:
    """Yield a table for each record of a field file. A nested record is a link, so recursion shows once."""
    records = find_records()
    for name, record in MEANINGS.items():
        rows = list_rows(name, records[name])
        yield f"## {record['title']}"
        if "about" in record:
            yield record["about"]
        yield format_table(("Key", "Value", "Required", "Meaning"), rows)


def list_chapters() -> list[Path]:
    return sorted(OUTCOME_BOOK.glob("test_chapter*.md"))


def generate_chapter_links() -> Iterator[str]:
    links = []
    for file in list_chapters():
        title = file.read_text(encoding="utf-8").splitlines()[0].removeprefix("# ")
        links.append(f"- [{title}](../../{quote(file.relative_to(ROOT).as_posix())})")
    yield "\n".join(links)


def generate_papers() -> Iterator[str]:
    """Yield the table of the shipped papers."""
    office = Office.open()
    rows = ["| Id | Title | Made |", "|---|---|---|"]
    documents = {}
    for regulation in office.templates.regulations:
        documents.update(regulation.dokumen)
    for paper, declared in sorted(office.templates.fields.papers.items()):
        if declared.extra:
            rows.append(f"| `{paper}` | {declared.extra.title} | {declared.extra.when} |")
        elif declared.is_on_request:
            rows.append(f"| `{paper}` | {documents[paper].judul} | by a row, on request |")
        else:
            rows.append(f"| `{paper}` | {documents[paper].judul} | by a row |")
    yield "\n".join(rows)


def load_parser(command: str) -> argparse.ArgumentParser:
    """Return the parser that prints a command's help."""
    with patch.object(Parser, "print_help", autospec=True) as print_help, suppress(SystemExit):
        parse([command, "--help"])
    return print_help.call_args.args[0]


def format_argument(action: argparse.Action) -> str:
    words = list(action.option_strings[-1:])
    if action.nargs != 0:
        value = action.metavar or action.dest.upper()
        if action.choices and not action.metavar:
            value = "{" + ",".join(action.choices) + "}"
        shapes = {"?": f"[{value}]", "*": f"[{value} ...]", "+": f"{value} ..."}
        words.append(shapes.get(action.nargs, value))
    argument = f"`{' '.join(words)}`"
    if action.option_strings and action.required:
        return f"{argument} (required)"
    return argument


def list_arguments(parser: argparse.ArgumentParser) -> list[tuple[str, str]]:
    """Return each argument that a command's help shows, with its meaning."""
    rows = []
    for action in parser._actions:
        if action.dest != "help" and action.help != argparse.SUPPRESS:
            rows.append((format_argument(action), action.help or ""))
    return rows


def generate_cli() -> Iterator[str]:
    """Yield each command's help as a table, because argparse's layout depends on the terminal and on Python."""
    purposes = {}
    for commands in _COMMANDS.values():
        purposes.update(commands)
    parsers = {command: load_parser(command) for command in purposes}
    uses: Counter[tuple[str, str]] = Counter()
    for parser in parsers.values():
        uses.update(list_arguments(parser))
    common = [row for row, count in uses.most_common() if count >= COMMON_FROM and row[0].startswith("`--")]
    yield "## Common options"
    yield format_table(("Argument", "Meaning"), common)
    for command, parser in parsers.items():
        yield f"## pbj {command}"
        yield from describe_command(parser, purposes[command], common)


def describe_command(parser: argparse.ArgumentParser, purpose: str, common: list[tuple[str, str]]) -> Iterator[str]:
    """Yield a command's help, in which the common options are only named."""
    arguments = list_arguments(parser)
    own = [row for row in arguments if row not in common]
    shared = [row[0].strip("`").split()[0] for row in arguments if row in common]
    yield escape_text(parser.description or purpose)
    if own:
        yield format_table(("Argument", "Meaning"), own)
    if shared:
        yield f"Common: {format_names(shared)}"
    if parser.epilog:
        yield escape_text(parser.epilog)


SECTIONS = {
    "api": generate_signatures,
    "cli": generate_cli,
    "fields": generate_fields,
    "keys": generate_keys,
    "names": generate_names,
    "outcomes": generate_chapter_links,
    "papers": generate_papers,
    "recap": generate_recap,
    "routes": generate_routes,
}


def list_sections(page: str) -> list[str]:
    return re.findall(r"^<!-- generated: (\w+) -->$", page, re.MULTILINE)


def fill_section(page: str, name: str, generate: Callable[[], Iterable[str]]) -> str:
    """Return the page with new text between the marks of a section. Raises ValueError if it has no end."""
    before, start, rest = page.partition(f"<!-- generated: {name} -->")
    if not start:
        return page
    after = rest[rest.index(f"<!-- end: {name} -->") :]
    return "\n\n".join([before + start, *generate(), after])


def update_page(page: str) -> str:
    for name in list_sections(page):
        page = fill_section(page, name, SECTIONS[name])
    return page


def main() -> None:
    for file in sorted(ROOT.glob("docs/**/*.md")):
        page = file.read_text(encoding="utf-8")
        updated = update_page(page)
        if updated != page:
            file.write_text(updated, encoding="utf-8", newline="\n")
            print(file.relative_to(ROOT))


if __name__ == "__main__":
    main()
