"""The links of pages that are served under a sub-path."""

import re
from urllib.parse import urljoin, urlsplit

from lxml import html

CASE = {"kasus": "uji", "sop": "prakualifikasi", "tanggal": "2020-04-01"}
DOWNLOADS = re.compile(r"\.(docx|pdf|xlsx|zip)$|/berkas$")


def find_links(text, page, prefix):
    """Check every attribute that holds a path, whatever its name, and yield those to follow."""
    for element in html.fromstring(text.encode()).iter("*"):
        for name, value in element.items():
            is_link = name in ("href", "src") and not urlsplit(value).scheme
            if is_link or (value.startswith("/") and name != "value"):
                target = urljoin(page, value)
                assert target.startswith(f"{prefix}/"), f"{page}: {name}={value}"
                if is_link:
                    yield target


def crawl(client, prefix, limit=None):
    """Visit one page of each kind that the home page leads to; return the kinds."""
    queue, seen = [f"{prefix}/"], set()
    while queue and len(seen) != limit:
        page = queue.pop(0)
        kind = re.sub(
            r"/(naskah|templat|peraturan|ubah|contoh)/[^/]+", r"/\1/*", urlsplit(page).path.removeprefix(prefix)
        )
        kind = re.sub(r"^/contoh/\*/.+", "/contoh/*/*", kind)
        if kind in seen or DOWNLOADS.search(kind):
            continue
        seen.add(kind)
        answer = client.get(page, follow_redirects=False)
        assert answer.status_code in (200, 303), page
        if answer.is_redirect:
            assert answer.headers["location"].startswith(f"{prefix}/"), page
            queue.append(answer.headers["location"])
        elif "html" in answer.headers["content-type"]:
            queue += find_links(answer.text, page, prefix)
    return seen
