"""Whatever people type is shown as they typed it, on every page: none of it becomes markup."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

import pytest
from lxml.html import fromstring
from starlette.testclient import TestClient

from pbj_rules.app.desk import Desk
from pbj_rules.app.records.legal import review_of, sign
from pbj_rules.errors import InputError
from pbj_rules.inputs import read_file
from pbj_rules.inputs.places import values_at_places, with_values
from pbj_rules.review.filing.bundling import index_page
from pbj_rules.runtime.resources import samples_directory
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.support.trials import subset

# Leaves an attribute in any quotes, or a text that is none of the page's, and then is an element with an attribute.
HOSTILE = "'\" jahat=1 ></title></textarea></script><x-jahat jahat=1>"
CASE = {"kasus": "a", "sop": "prakualifikasi", "tanggal": "2020-04-01", "fakta": {"jumlah_peserta": 5}}
SAMPLES = samples_directory() / "proses-utama"


def became_markup(page: bytes) -> bool:
    """Whether anything that was typed did, or a script stands where it could have been typed."""
    return bool(fromstring(page).xpath("//@jahat | //x-jahat | //@*[starts-with(name(), 'on')] | //script[not(@src)]"))


def refused_places(desk: Desk, file: Mapping[str, Any]) -> set[str]:
    try:
        desk.office().engine.read(file)
    except InputError as error:
        return {problem.path for problem in error.problems}
    return set()


def made_hostile(desk: Desk, file: Mapping[str, Any]) -> dict[str, Any]:
    """A case file with hostile words after every text, but where a case takes no words."""
    texts = {place: value + HOSTILE for place, value in values_at_places(file) if isinstance(value, str)}
    while refused := refused_places(desk, with_values(file, texts)):
        assert refused & texts.keys(), refused
        texts = {place: value for place, value in texts.items() if place not in refused}
    assert len(texts) > 100
    return with_values(file, texts)


def pages(package: str, papers: list[str]) -> Iterator[str]:
    """Every page that shows what a package says."""
    yield from ("/", "/baru?seperti=1")
    yield from (f"{package}{page}" for page in ("", "/riwayat", "/tinjauan", "/jadwal", "/jadwal.svg"))
    for paper in papers:
        yield from (f"{package}/naskah/{paper}{page}" for page in ("", "/tinjau"))


@pytest.mark.parametrize(
    ("sample", "step"),
    subset(
        [("pengadaan-lengkap-jalan", 4), ("pengadaan-lengkap-jalan", 1), ("pengadaan-lengkap-konsultansi", 1)], slice(1)
    ),
)
def test_nothing_that_a_package_says_becomes_markup(sample: str, step: int, desk: Desk) -> None:
    file = with_values(read_file(SAMPLES / f"{sample}.yaml").plain(), {"paket.pagu": 1})  # which checks call wrong
    hostile = made_hostile(desk, file)
    app = create_app(desk, f"Staf {HOSTILE}")  # whoever changes it is named, too
    program = TestClient(app, ADDRESS, headers={"Authorization": f"Bearer {KEY}"})
    begun = program.post("/api/kasus", json=hostile)
    assert begun.status_code == 201, begun.text
    findings = desk.package(1).result.pemeriksaan
    reasons = {f"alasan.{finding.id}": HOSTILE for finding in findings if finding.takes_reason}
    assert reasons
    desk.fill(1, "Staf Contoh", reasons)
    sign(desk, 1, f"Hukum {HOSTILE}", agreed=False, note=HOSTILE, seen=review_of(desk, 1).seal)
    shown = {
        one: program.get(one).content
        for one in pages("/paket/1", [each["id"] for each in begun.json()["naskah"][::step]])
    }
    package = desk.package(1)
    shown["indeks.html"] = index_page(package.case, package.result, (), package.regulation, package.office.templates)
    assert [address for address, page in shown.items() if b"x-jahat" not in page] == [], "these show nothing of it"
    assert [address for address, page in shown.items() if became_markup(page)] == []


@pytest.mark.parametrize(
    ("address", "sent"),
    [
        ("/baru", dict.fromkeys(("nama", "perangkat_daerah", "jenis", "pagu", "sop", "seperti"), HOSTILE)),
        ("/impor", {"tabel": f"Nama Paket\tPagu\t{HOSTILE}\n{HOSTILE}\t1.000\t{HOSTILE}\nMeja\t{HOSTILE}\tx\n"}),
        ("/orang", dict.fromkeys(("nama", "masuk", "peran"), HOSTILE) | {"sandi": "pendek"}),
        ("/orang", dict.fromkeys(("nama", "masuk"), HOSTILE) | {"sandi": "sandi yang panjang"}),
        ("/masuk", {"ke": f"/{HOSTILE}"}),
        ("/paket/1/jawaban", {"fakta": "jumlah_lulus", "kunjungan": "1", "nilai": HOSTILE}),
        ("/paket/1/pelengkap", {"naskah": HOSTILE}),
        ("/paket/1/ubah/jumlah_peserta/1", {"nilai": HOSTILE}),
    ],
)
def test_what_a_form_gives_back_is_no_markup(program: TestClient, address: str, sent: dict[str, str]) -> None:
    program.post("/api/kasus", json=CASE)
    program.post("/orang", data={"nama": "Sari Contoh", "masuk": "sari", "sandi": "sandi yang panjang"})
    answer = program.post(address, data=sent)
    assert ("x-jahat" in answer.text, became_markup(answer.content)) == (True, False), answer.text
