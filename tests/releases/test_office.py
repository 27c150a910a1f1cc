"""An office stored by release 0be4d61 opens whole."""

import json
import shutil
from datetime import UTC, datetime
from hashlib import sha256
from io import BytesIO
from pathlib import Path

import pytest
from attrs import evolve
from docx import Document

from pbj_rules import Result
from pbj_rules.documents import verify_paper
from tests.app.web.pages import words_of
from tests.releases.office import LOGIN, PASSWORD, list_history, open_office

RELEASE = Path(__file__).parent / "0be4d61"
EXPECTED = json.loads((RELEASE / "expected.json").read_text())


@pytest.fixture(scope="module")
def opened(tmp_path_factory):
    return open_office(shutil.copytree(RELEASE / "kantor", tmp_path_factory.mktemp("rilis") / "kantor"))


def summarize(package):
    result = package["hasil"]
    issued = [paper["id"] for paper in package["naskah"] if paper["keadaan"] == "terbit"]
    decisions = [(one["id"], one["nilai"]) for one in result["keputusan"]]
    return package["kasus"], package["revisi"], result["status"], result["jalur"], decisions, issued


@pytest.mark.parametrize("stored", EXPECTED["packages"], ids=lambda package: package["kasus"]["kasus"])
def test_package_keeps_its_values_decisions_and_history(opened, stored):
    desk, client = opened
    assert summarize(client.get(f"/api/kasus/{stored['id']}").json()) == summarize(stored)
    assert list_history(desk, stored["id"]) == stored["riwayat"]
    home = "/?perihal=pendaftaran" if stored["kasus"]["sop"] == "registrasi-penyedia" else "/"
    assert f"/paket/{stored['id']}" in client.get(home).text
    assert client.get(f"/paket/{stored['id']}").status_code == 200
    assert Result.from_dict(stored["hasil"]).to_dict() == stored["hasil"]


def test_issued_papers_keep_their_bytes_and_seals(opened):
    desk, client = opened
    for address, digest in EXPECTED["papers"].items():
        content = client.get(address).content
        assert sha256(content).hexdigest() == digest
        assert verify_paper(content).putusan == "asli"
        assert desk.verify(content).terbukti


def test_signed_review_and_account_remain(opened):
    desk, client = opened
    assert "Staf Contoh" in words_of(client.get("/paket/1/tinjauan").text, "persetujuan-hukum")
    with desk.office().store.reading() as store:
        assert [(one.who, one.agreed) for one in store.signoffs.of(1)] == [("Staf Contoh", True)]
        assert store.people.with_password(LOGIN, PASSWORD).name == "Hukum Contoh"


def test_approval_holds_although_an_untyped_deadline_has_moved(opened):
    """That release planned a deadline on Idul Adha; today's schedule avoids it."""
    review, place = opened[0].review(1), "isian.hps.batas_akhir"
    assert review.signed[0].basis["fakta"][place] != review.basis["fakta"][place]
    assert (review.has_changed, list(review.differences())) == (False, [])


def test_approval_holds_while_the_same_values_are_printed(opened):
    review = opened[0].review(1)
    old = review.signed[0].basis
    dates = {place: value for place, value in review.basis["fakta"].items() if place.startswith("isian.")}
    same = evolve(review.signed[0], basis={**old, "fakta": {**old["fakta"], **dates}})
    told = evolve(review, signed=(same,)).to_dict()
    assert (told["berubah"], told["perubahan"], len(told["tak_terbandingkan"])) == (False, [], 36)


def test_numbers_continue(opened):
    desk = evolve(opened[0], now=lambda: datetime(2020, 7, 10, 3, tzinfo=UTC))  # the estimate's day
    package = desk.begin({**EXPECTED["packages"][0]["kasus"], "kasus": "berikutnya"}, "Staf Contoh")
    paper = desk.issue(package.stored.id, "Staf Contoh", "hps")
    assert "027/2/HPS/2020" in "".join(Document(BytesIO(paper.content)).element.itertext())
