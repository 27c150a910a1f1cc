"""A case that issues an office's own template, or is refused."""

from pathlib import Path

import pytest

from pbj_rules import InputError, Office
from tests.documents.writing_word import line

FILES = Path(__file__).with_name("preflight")
CASE = {
    "kasus": "uji",
    "sop": "prakualifikasi",
    "tanggal": "2020-04-01",
    "paket": {
        "nama": "Gedung {{ A }}",
        "pagu": 900_000_000,
        "jenis": "konstruksi",
        "perangkat_daerah": "Dinas Kesehatan",
    },
    "isian": {"uji": {"tanggal": "2020-04-02"}},
}
HEAD = line("{{ nomor }} {{ kode_verifikasi }}")
# A template that computes is rendered on a copy of its file; plain ones share theirs.
PLAIN_AND_COMPUTING = pytest.mark.parametrize("more", ["", line("{{ pagu * 2 }}")], ids=["plain", "computing"])


def issue(template, **case):
    return Office.open(template.parents[1]).render(CASE | case, only=["uji"], final=True)[0]


def refuse(template):
    with pytest.raises(InputError) as refused:
        issue(template)
    assert {one.kode for one in refused.value.problems} == {"templat-rusak"}
    return str(refused.value)
