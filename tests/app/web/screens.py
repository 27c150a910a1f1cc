"""Walks pages by their links, and finds the ids and paths in what people read there."""

import json
import re
from collections import Counter, deque
from urllib.parse import urldefrag, urljoin

from lxml import html

_FILE = re.compile(r"\.(?:docx|pdf|zip|xlsx|ics|svg|png|csv|json|sqlite|bpmn)\b|/berkas$|^/api/")
_VARYING = re.compile(
    r"(?<=/naskah/)[^/?]+|(?<=/ubah/).+|(?<=^/templat/)[^/]+$|(?<=^/contoh/).+|(?<=^/peraturan/).+|=[^&]*"
)
_SHOWN = ("title", "aria-label", "placeholder", "alt")
_WORDS = {"e-purchasing", "non-kecil"}  # ids that are also how people write them
_ADDRESS = re.compile(r"\S+@\S+|https?://\S+|\S+\.(?:example|go\.id)\b")
_RAW = re.compile(
    r"`[^`]*`"
    r"|\b[A-Za-z0-9]+(?:_[a-z0-9]+)+\b"
    r"|\b[A-Za-z][a-z-]{2,}(?:\[\d+\]|\.(?!docx|xlsx|csv|pdf|zip|png|ics)[a-z]{3,})\S*"
    r"|\b[a-z]+(?:-[a-z]+)+/\d+"
    r"|\b(?:Ii|Iii|Iv|None|True|False)\b"
    r"|(?i:penyedia|peserta|pokja)\W{1,3}baris \d+"
)
_PATTERN = re.compile(r"\{[a-z_]+\}")  # what an administrator types in a number pattern
_CITATION = re.compile(r"SOP [^,]{1,80}, baris \d+")


def list_ids(office):
    """Return the ids of the rules and papers that no sentence would contain."""
    ids = set(office.templates.fields.papers)
    for law in office.engine.regulations.values():
        ids |= {law.id, *law.sop, *law.dokumen, *law.peran, *law.pemeriksaan}
        ids |= {value for fact in law.fakta.values() for value in fact.nilai or ()}
        for row in (row for sop in law.sop.values() for row in sop.baris.values()):
            for one in row.keputusan:
                ids |= {one.id, *(name for branch in one.cabang for name in (branch.nilai, branch.aturan))}
    return {one for one in ids if "-" in one} - _WORDS


def list_texts(page, address):
    """Yield what a page shows. Template authors and administrators may be shown names as code."""
    as_code = "|//code|//pre" if re.match(r"/(?:templat/|kantor|cadangan|bantuan)", address) else ""
    if address.startswith("/usulan/baru"):  # conditions are typed in the rules' language, which the page teaches
        as_code = "|//textarea|//li[code]"
    for hidden in page.xpath(f"//script|//style{as_code}"):
        hidden.drop_tree()
    yield from page.xpath("//text()")
    for name in _SHOWN:
        yield from page.xpath(f"//@{name}")
    for fields in page.xpath("//@data-isian"):  # the editor's script makes its labels of these
        yield from (text for one in json.loads(fields).values() for text in (one["judul"], one["asal"]))


def find_raw(text, ids):
    text = _CITATION.sub("", _ADDRESS.sub("", _PATTERN.sub("", text)))
    hyphenated = re.findall(r"(?<![\w/-])[A-Za-z][a-z]*(?:-[a-z0-9]+)+(?![\w/-])", text)
    return _RAW.findall(text) + [one for one in hyphenated if one.lower() in ids]


def walk(client, start, within, most):
    """Yield address and page of what links lead to; ``most`` of each kind of address."""
    waiting, seen, kinds = deque([start]), {start}, Counter()
    while waiting:
        answer = client.get(address := waiting.popleft())
        assert answer.status_code == 200, address
        if not answer.headers["content-type"].startswith("text/html"):
            continue
        page = html.fromstring(answer.text)
        for link in page.xpath("//a/@href"):
            link = urldefrag(urljoin(answer.url.raw_path.decode(), link)).url
            kind = _VARYING.sub("", link)
            if link not in seen and re.match(within, link) and not _FILE.search(link) and kinds[kind] < most:
                seen.add(link)
                kinds[kind] += 1
                waiting.append(link)
        yield address, page


def find_on_page(page, address, ids):
    """Return each raw name with the address and the words around it."""
    found = {}
    for text in list_texts(page, address):
        for name in find_raw(text, ids):
            at = text.find(name)
            found[name] = f"{address}: {' '.join(text[max(at - 50, 0) : at + 70].split())}"
    return found


def list_raw(client, ids, start, within, most):
    pages = dict(walk(client, start, within, most))
    assert len(pages) > 5
    return {name: where for at, page in pages.items() for name, where in find_on_page(page, at, ids).items()}
