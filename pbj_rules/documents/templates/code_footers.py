"""Puts the verification code on pages that have a footer of their own: the first, the even, another section's."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from lxml import etree

from pbj_rules.documents.ooxml.markup import R, W, parse, w
from pbj_rules.documents.ooxml.package import WORD_TYPE, Package, write
from pbj_rules.documents.ooxml.packing import BODY
from pbj_rules.documents.ooxml.sections import list_page_kinds
from pbj_rules.documents.ooxml.text import join_text

__all__ = ["spread_code"]

_BLOCK: Final = re.compile(r"\{\{p\s+kaki\s*\}\}")
_CODE: Final = re.compile(rf"{_BLOCK.pattern}|\{{\{{\s*kode_verifikasi\b")
_PLACES: Final = {"first": "kaki halaman pertama", "default": "kaki halaman", "even": "kaki halaman genap"}


def spread_code(package: Package, *, always: bool = False) -> Iterator[tuple[str, str]]:
    """If any header or footer prints the code, or ``always``, make every page print it. Yields place and change."""
    texts = {name: join_text(parse(package.parts[name])) for name in package.pages()[1:]}
    coded = {name for name, text in texts.items() if _CODE.search(text)}
    if not coded and not always:
        return
    line = "{{p kaki }}" if any(map(_BLOCK.search, texts.values())) else "Kode verifikasi {{ kode_verifikasi }}"
    root = parse(package.parts[BODY])
    created: dict[str, str] = {}
    for section, kind, header, shown in list(list_page_kinds(package, root)):
        footer = shown or created.get(kind, "")
        if coded & {header, footer}:
            continue
        if footer not in texts:
            footer = created[kind] = package.free_name("word/footer.xml")
            package.add(footer, f'<w:ftr xmlns:w="{W}"/>'.encode(), WORD_TYPE.format("footer"))
            attributes = {w("type"): kind, f"{{{R}}}id": package.relate(BODY, "footer", footer)}
            section.insert(0, etree.Element(w("footerReference"), attributes, nsmap={"r": R}))
        page = parse(package.parts[footer])
        run = f'<w:r><w:rPr><w:sz w:val="16"/></w:rPr><w:t>{line}</w:t></w:r>'
        page.append(parse(f'<w:p xmlns:w="{W}">{run}</w:p>'.encode()))
        package.parts[footer] = write(page)
        coded.add(footer)
        yield _PLACES[kind], "kode verifikasi ditambahkan agar tercetak di setiap halaman"
    if created:
        package.parts[BODY] = write(root)
