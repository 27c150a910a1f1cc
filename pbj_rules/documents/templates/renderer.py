"""Renders a paper's template with `DocxTemplate.render`, inside the sandbox."""

from __future__ import annotations

import re
from collections.abc import Mapping
from io import BytesIO
from typing import TYPE_CHECKING, Any, Final

from jinja2 import Template
from lxml import etree

from pbj_rules.documents.ooxml.markup import Element, W, parse_whole
from pbj_rules.documents.ooxml.package import TYPES, Package
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.seal import digest_of
from pbj_rules.documents.templates.jinja.budget import LimitError
from pbj_rules.documents.templates.jinja.printing import TemplateFaultError, properties_at
from pbj_rules.documents.templates.jinja.printout import Printout
from pbj_rules.documents.templates.jinja.sandbox import INSERT, UNDERSCORE, Run, start_run
from pbj_rules.documents.templates.single_pass import SinglePassTemplate
from pbj_rules.errors import reraise_outage

if TYPE_CHECKING:
    from pbj_rules.documents.templates.compiled import CompiledTemplate


MAX_PICTURES_MB: Final = 15
_TEXT: Final = '<w:t xml:space="preserve">'
_MISPLACED: Final = "boolean(//w:t/*) or boolean((//w:body | //w:tc | /w:hdr | /w:ftr)/text()[normalize-space()])"
_BROKEN: Final = (
    "hasil tanda merusak susunan naskah; makro berisi alinea dipanggil dengan `{{p nama() }}`, lainnya dengan `{{ … }}`"
)


def render_pages(
    template: CompiledTemplate, values: Mapping[str, Any], printouts: Mapping[str, Printout]
) -> tuple[dict[str, str], dict[str, bytes]]:
    """Return the rendered pages, and the parts that their pictures add or change. Raises TemplateFaultError."""
    with start_run(values) as run:
        document = _Document(template, printouts, run)
        try:
            document.render(dict(values), jinja_env=document)
            return document.pages, document.collect_pictures()
        except LimitError as error:  # finding its paragraph would spend the budget again
            raise TemplateFaultError(str(error), "") from error
        except Exception as error:
            from pbj_rules.documents.templates.locating import located

            reraise_outage(error)
            raise located(template.path, template.blocks, document.page, values, error) from error


class _Document(SinglePassTemplate):
    """One rendering. ``pages``: the XML of each rendered part, by name."""

    def __init__(self, template: CompiledTemplate, printouts: Mapping[str, Printout], run: Run) -> None:
        super().__init__(BytesIO())
        # Only a picture or a note changes the opened file, and plain tags print neither.
        self.docx = template.open_document() if template.computes else template.shared_document
        self.compiled, self.printouts, self.run = template, printouts, run
        self.page = BODY
        self.pages: dict[str, str] = {}
        self.illustrated: set[str] = set()

    def get_xml(self) -> str:
        """docxtpl read and patched each part when the template was compiled, which takes longer than all the rest."""
        return ""

    def get_part_xml(self, _part: Any) -> str:
        """As `get_xml`."""
        return ""

    def patch_xml(self, _src_xml: str) -> str:
        """As `get_xml`."""
        return ""

    def from_string(self, _source: str) -> Template:
        """All that docxtpl asks of a Jinja environment: here it gets the part as the sandbox has compiled it."""
        self.page = self.current_rendering_part.partname.membername
        self.run.printout = self.printouts[self.page]
        return self.compiled.pages[self.page]

    def resolve_listing(self, xml: str) -> str:
        """Place rich text and pictures. `Printout` has made line breaks and tabs, so that a paper records its text."""

        def place(found: re.Match[str]) -> str:
            runs = self.run.inserts[int(found[1])]
            if not isinstance(runs, str):
                runs = runs.write(self)
                self.illustrated.add(self.page)
            return self.run.write(f"</w:t></w:r>{runs}<w:r>{properties_at(xml, found.start())}{_TEXT}")

        placed = INSERT.sub(place, xml) if self.run.inserts else xml
        self.pages[self.page] = placed.replace(UNDERSCORE, "_")
        if self.page != BODY:
            self.fix_tables(self.pages[self.page])
        return self.pages[self.page]

    def fix_tables(self, xml: str) -> Element:
        """Refuse broken XML, which docxtpl would cut short. `finish_structure` has it fix the tables, one by one."""
        if not self.compiled.computes:  # plain tags print only escaped text
            return etree.Element("body")
        try:
            tree = parse_whole(xml)
        except etree.XMLSyntaxError:
            raise ValueError(_BROKEN) from None
        if tree.xpath(_MISPLACED, namespaces={"w": W}):  # as a macro's paragraphs can be
            raise ValueError(_BROKEN)
        return tree

    def map_tree(self, _tree: Element) -> None:
        """Leave the opened file as it is, since renderings share it. `pages` has the result."""

    def map_headers_footers_xml(self, _key: str, _xml: bytes) -> None:
        """As `map_tree`."""

    def render_properties(self, *_: Any) -> None:
        """A paper's properties come from its case."""

    def list_notes(self) -> list[Any]:
        """Only those with tags."""
        notes = super().list_notes() if self.compiled.computes else []
        return [part for part in notes if part.partname.membername in self.printouts]

    def collect_pictures(self) -> dict[str, bytes]:
        """Return only the parts that pictures add or change: saving would stamp the archive with the time."""
        if not self.illustrated:
            return {}
        parts = {part.partname.membername: part for part in self.docx.part.package.iter_parts()}
        added = Package({TYPES: self.compiled.files[TYPES]})
        for name in sorted(self.illustrated):
            added.parts[parts[name].partname.rels_uri.membername] = parts[name].rels.xml
        for name, part in parts.items():
            if part.content_type.startswith("image/") and self.compiled.digests.get(name) != digest_of(part.blob):
                added.add(name, part.blob, part.content_type)
        if sum(map(len, added.parts.values())) > MAX_PICTURES_MB * 10**6:
            raise LimitError(f"gambar satu naskah lebih dari {MAX_PICTURES_MB} MB; unggah foto yang lebih kecil")
        return added.parts
