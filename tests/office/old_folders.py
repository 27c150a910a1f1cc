"""The folders and backups of earlier releases: restored, edited and compared."""

import sqlite3
from contextlib import closing

import yaml

from pbj_rules import restore
from tests.releases.fixtures import HERE, unpack
from tests.releases.full_office import LATER, open_desk

CASE = HERE / "kasus.yaml"


def edit(file, old, new):
    text = file.read_text(encoding="utf-8")
    assert old in text
    file.write_text(text.replace(old, new, 1), encoding="utf-8")


def read_tree(folder):
    return {file.relative_to(folder): read_content(file) for file in folder.rglob("*") if file.is_file()}


def read_content(file):
    """SQLite copies a store in WAL mode itself, and gives the copy another change counter."""
    if file.suffix != ".sqlite":
        return file.read_bytes()
    with closing(sqlite3.connect(f"{file.as_uri()}?immutable=1", uri=True)) as connection:
        return list(connection.iterdump())


def load(file):
    return yaml.load(file.read_bytes(), getattr(yaml, "CSafeLoader", yaml.SafeLoader))


def restore_desk(archive, home):
    restore(unpack(archive, home) / "cadangan.sqlite", home / "dipulihkan")
    return open_desk(home / "dipulihkan", LATER)
