"""The QR code of a paper: what a scanner reads in it, and when two pictures are the same."""

from __future__ import annotations

import struct
import zlib

import pytest
from hypothesis import given
from hypothesis import strategies as st

from pbj_rules import Paper
from pbj_rules.documents.ooxml.pictures import same_picture
from pbj_rules.documents.ooxml.seal import QR_PICTURE, SEAL_PART, qr_picture, read_seal
from pbj_rules.documents.papers.profile import Profile
from tests.documents.cases import full_case
from tests.documents.conftest import Render, bearing_qr
from tests.documents.reading_word import parts_of
from tests.review.verification.scanner import scanned


@pytest.fixture(scope="module")
def papers(render: Render, office: Profile) -> tuple[Paper, ...]:
    return render(full_case("tender"), by=bearing_qr(office))


def test_a_scanner_reads_the_kind_of_the_paper_and_the_digest_of_its_words(papers: tuple[Paper, ...]) -> None:
    for paper in papers:
        parts = parts_of(paper.content)
        seal = read_seal(parts[SEAL_PART])
        assert seal is not None
        assert scanned(parts[QR_PICTURE]) == [f"pbj:{paper.id}:{seal.content}"]
        assert seal.content.startswith(paper.kode.replace("-", ""))


def test_an_office_that_wants_none_has_papers_without(render: Render) -> None:
    for paper in render(full_case("tender")):
        parts = parts_of(paper.content)
        assert QR_PICTURE not in parts
        assert b'name="QR"' not in parts["word/footer1.xml"]


def repacked(picture: bytes) -> bytes:
    """The same picture as another build of zlib writes it."""
    start = picture.index(b"IDAT")
    (length,) = struct.unpack(">L", picture[start - 4 : start])
    packed = zlib.compress(zlib.decompress(picture[start + 4 : start + 4 + length]), 0)
    chunk = struct.pack(">L", len(packed)) + b"IDAT" + packed + struct.pack(">L", zlib.crc32(b"IDAT" + packed))
    return picture[: start - 4] + chunk + picture[start + 8 + length :]


def test_the_same_code_written_as_other_bytes_is_the_same_picture(papers: tuple[Paper, ...]) -> None:
    one, other = (parts_of(paper.content)[QR_PICTURE] for paper in papers[:2])
    assert repacked(one) != one
    assert same_picture(repacked(one), one)
    assert not same_picture(one, other)


@pytest.fixture(scope="module")
def code() -> bytes:
    return qr_picture("bapp", "0" * 64)


@given(st.binary(max_size=200))
def test_what_is_no_picture_is_the_same_as_none(code: bytes, data: bytes) -> None:
    assert not same_picture(data, code)
    assert not same_picture(code[:8] + data, code)
    assert not same_picture(code[: -len(data) - 30], code)
