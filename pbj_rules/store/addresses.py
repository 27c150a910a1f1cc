"""Parses a store's address, and prints it without credentials."""

from __future__ import annotations

import re
from os import PathLike, fspath
from os.path import abspath
from typing import Final

from sqlalchemy import URL, make_url
from sqlalchemy.exc import ArgumentError

from pbj_rules.errors import InputError
from pbj_rules.runtime.credentials import redact

__all__ = ["describe_address", "parse_address"]

_PUBLIC_OPTIONS: Final = ("host", "hostaddr", "port", "dbname", "service")


def parse_address(given: str | PathLike[str] | URL) -> URL:
    """Parse a file name or a PostgreSQL URL. The InputError never repeats it: it may hold a password."""
    if isinstance(given, URL):
        return given
    text = fspath(given)
    if "://" not in text and redact(text) == text:
        return URL.create("sqlite", database=abspath(text))  # SQLite would keep "" and ":memory:" in memory
    try:
        url = make_url(text)
    except (ArgumentError, ValueError):  # the latter for an invalid port
        url = None
    if url is None or url.get_backend_name() not in ("postgresql", "postgres") or _splits_password(url, text):
        remedy = "tulis @ dalam sandi sebagai %40" if "@" in text else ""
        if re.search(r":[0-9]+,", text.rpartition("@")[2]):
            remedy = "tulis beberapa server sebagai postgresql://PENGGUNA@/DATABASE?host=HOST:PORT&host=HOST:PORT"
        raise InputError.of(
            "alamat database ini tidak dikenal",
            expected="postgresql://PENGGUNA@HOST/DATABASE, atau nama berkas",
            remedy=remedy,
            kode="alamat-tidak-dikenal",
        )
    return url.set(drivername="postgresql+psycopg")


def _splits_password(url: URL, text: str) -> bool:
    """Whether part of a password was parsed as the host or database, which error messages name."""
    first_option = text.partition("@")[2].partition("?")[2].partition("=")[0]
    return "@" in f"{url.host}{url.database}{first_option}" or "password=" in f"{url.username}{url.password}"


def describe_address(url: URL) -> str:
    """Return the path of a file, or a URL with only the parts that locate the database."""
    if url.drivername == "sqlite":
        return url.database or ""
    options = "&".join(f"{key}={url.query[key]}" for key in _PUBLIC_OPTIONS if key in url.query)
    server = f"{url.host or ''}:{url.port}" if url.port else url.host or ""
    return redact(f"postgresql://{server}/{url.database or ''}?{options}".removesuffix("?"))
