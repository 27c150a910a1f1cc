"""The cases that programs send to the API, and how they issue a paper that is dated ahead."""

from pbj_rules.runtime.resources import samples_directory
from tests.support.answering import ANSWER

SAMPLE = samples_directory() / "prakualifikasi" / "gagal-dengan-laporan-lengkap.yaml"
CASE = {"kasus": "prakualifikasi-1", "sop": "prakualifikasi", "tanggal": "2020-04-01"}


def issue_ahead(client, case, paper):
    """Issue a paper that is dated after today, which must be the only question. ``case``: the case's address."""
    address = f"{case}/naskah/{paper}/terbit"
    (question,) = client.post(address).json()["kesalahan"]
    assert question["tempat"].startswith("alasan.tanggal-k"), question
    client.patch(case, json={question["tempat"]: ANSWER}).raise_for_status()
    return client.post(address).raise_for_status()
