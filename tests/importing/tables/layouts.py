"""The layout of a table, and the rows that are read with it."""

from pbj_rules.importing.tables.account import Account
from pbj_rules.importing.tables.layout import Field, Layout
from pbj_rules.importing.tables.reader import find_tables
from pbj_rules.importing.tables.sources import open_source
from pbj_rules.importing.tables.vocabulary import choice_spellings, load_aliases

FIELDS = [
    Field("nama"),
    Field("perangkat_daerah"),
    Field("pagu", "rupiah"),
    Field("hps", "rupiah"),
    Field("tanggal", "tanggal"),
    Field("jenis", "pilihan", choice_spellings(["barang", "konsultansi"])),
]
LAYOUT = Layout.from_fields(FIELDS, load_aliases("paket"), ("nama",))


def read(content):
    account = Account()
    records = (one for table in find_tables(open_source(content), LAYOUT, account) for one in table.records(account))
    return [one.problems[0].message if one.problems else one.values for one in records], account
