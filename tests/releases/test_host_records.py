"""The records in a host's database, and the pickles in its task queue, outlive an upgrade."""

import json
import lzma
import pickle
from hashlib import sha256
from pathlib import Path

import pytest

from pbj_rules.inputs.formats import VERSIONS
from tests.documents.reading_word import whole_text
from tests.journeys.case_views.hosts import AWARD, EXAMPLE, FIRST, SECOND, TENDER, Host, read_winner

FOLDER = Path(__file__).parent / "hosts"


@pytest.mark.parametrize("version", range(1, VERSIONS["terbit"] + 1))
def test_frozen_records_give_their_files_and_bind_the_award(version):
    frozen = json.loads(lzma.decompress((FOLDER / f"terbit-{version}.json.xz").read_bytes()))
    assert json.loads(frozen["records"][0])["skema"] == f"pbj-terbit/{version}"
    prepared = EXAMPLE.prepare({**frozen["case"], "daftar_hitam": []}, issued=frozen["records"])
    *issued, award = prepared.render([*frozen["digests"], AWARD], final=True, numbers=Host().number)
    assert {paper.id: sha256(paper.content).hexdigest() for paper in issued} == frozen["digests"]
    assert prepared.verify(issued[1].content).catatan_kantor == "terbit"
    assert prepared.result.peserta[0].daftar_hitam
    assert read_winner(award) == SECOND
    assert issued[2].nomor in whole_text(award.content)


@pytest.mark.parametrize("release", ["0.4.0", "0.5.0"])
def test_a_releases_pickles_work(release):
    case, result, paper = pickle.loads(lzma.decompress((FOLDER / f"{release}.pickle.xz").read_bytes()))
    assert (result.peserta, paper.peringatan, paper.record) == ((), (), "")
    assert json.loads(result.to_json())["status"] == "selesai"
    assert EXAMPLE.prepare(case).result.pemenang.nama == FIRST
    assert EXAMPLE.render(case) == EXAMPLE.render(TENDER)
