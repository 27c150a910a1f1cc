"""The records, cases and results in a host's database outlive an upgrade."""

import json
import lzma
from hashlib import sha256
from pathlib import Path

import pytest

from pbj_rules import Result
from pbj_rules.inputs.formats import VERSIONS
from tests.documents.reading_word import whole_text
from tests.journeys.case_views.hosts import AWARD, EXAMPLE, SECOND, Host, read_winner

FOLDER = Path(__file__).parent / "hosts"


@pytest.mark.parametrize("version", range(1, VERSIONS["terbit"] + 1))
def test_frozen_records_give_their_files_and_bind_the_award(version):
    frozen = json.loads(lzma.decompress((FOLDER / f"terbit-{version}.json.xz").read_bytes()))
    assert json.loads(frozen["records"][0])["skema"] == f"pbj-terbit/{version}"
    case = {**frozen["case"], "daftar_hitam": []}
    prepared = EXAMPLE.prepare(case, issued=frozen["records"], numbers=Host().number)
    *issued, award = prepared.render([*frozen["digests"], AWARD], final=True)
    assert {paper.id: sha256(paper.content).hexdigest() for paper in issued} == frozen["digests"]
    assert prepared.verify(issued[1].content).catatan_kantor == "terbit"
    assert prepared.result.peserta[0].daftar_hitam
    assert read_winner(award) == SECOND
    assert issued[2].nomor in whole_text(award.content)


def test_cases_and_results_of_0_11_0_load_whole():
    """test_records.py has results without ``versi``."""
    for stored in json.loads(lzma.decompress((FOLDER / "hasil-0.11.0.json.xz").read_bytes())):
        assert EXAMPLE.engine.read(stored["case"]).to_dict() == stored["case"]
        for text in stored["results"]:
            result = Result.from_dict(json.loads(text))
            assert result.versi.program == "0.11.0"
            assert json.loads(result.to_json()) == json.loads(text)
