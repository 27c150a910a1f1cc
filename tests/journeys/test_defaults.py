"""Without any option, a draft cannot pass for a final paper, and nothing leaks or is lost."""

import json
from io import BytesIO
from zipfile import ZipFile

import pytest

from pbj_rules import InputError, Office, create_app, with_values
from pbj_rules.cli.main import main
from pbj_rules.documents import write_papers
from tests.journeys.agreeing_routes.cases import ONE_LAW
from tests.journeys.agreeing_routes.routes import Routes
from tests.journeys.case_views.hosts import EARLIER
from tests.journeys.letter_book.office import make_purchase
from tests.office.hosting.cases import (
    ACCOUNT,
    AUDIT,
    AWARD,
    EXAMPLE,
    PROFILE,
    SANCTION,
    TENDER,
    build_official,
    create_office,
    list_codes,
    read_text,
)
from tests.support.answering import UNCONFIRMED, issue_answering, refuse

DRAFT, SAMPLE = "KONSEP", "NASKAH CONTOH"
NUMBERED = with_values(TENDER, {f"isian.{paper}.nomor": f"{at}/2026" for at, paper in enumerate([*EARLIER, AWARD], 1)})
BLOCKED = NUMBERED | {"daftar_hitam": [SANCTION | {"nama": "CV Uji Dua", "npwp": "012345628735000"}]}
GUESS = {
    "kasus": TENDER["kasus"],
    "sop": "tender-seleksi",
    "tanggal": TENDER["tanggal"],
    "paket": {"nama": TENDER["paket"]["nama"], "jenis": "barang", "pagu": 1},
    "fakta": TENDER["fakta"],
}


@pytest.fixture(scope="module")
def routes(tmp_path_factory):
    return Routes(create_office(tmp_path_factory.mktemp("bawaan") / "kantor"))


@pytest.fixture(scope="module")
def award(routes):
    """The issued award of `NUMBERED`."""
    papers = issue_answering(NUMBERED, lambda case: routes.office.render(case, only=[*EARLIER, AWARD], final=True))
    return papers[-1]


def list_marks(content):
    with ZipFile(BytesIO(content)) as file:
        headers = b"".join(file.read(name) for name in file.namelist() if name.startswith("word/header"))
    return [mark for mark in (DRAFT, SAMPLE) if f'string="{mark}"'.encode() in headers]


def issue_letter(office, name):
    return office.render(AUDIT | {"kasus": name}, only=[ACCOUNT], final=True)


def test_a_blocked_draft_does_not_pass_for_the_final_paper(routes, award, tmp_path):
    (draft,) = routes.office.render(BLOCKED, only=[AWARD])
    assert award.nomor in read_text(draft)
    assert (list_marks(draft.content), list_marks(award.content)) == ([DRAFT], [])
    for paper, status in (draft, 1), (award, 0):
        file = tmp_path / f"{status}.docx"
        file.write_bytes(paper.content)
        assert routes.run("verify", file)[0] == status
        assert main(["verify", str(file)]) == 1


def test_the_drafts_in_a_zip_over_http_are_marked(routes):
    response = routes.client.post("/api/evaluasi/naskah.zip", json=BLOCKED, params={"hanya": AWARD})
    with ZipFile(BytesIO(response.raise_for_status().content)) as archive:
        (name,) = [name for name in archive.namelist() if name.endswith(".docx")]
        assert list_marks(archive.read(name)) == [DRAFT]


@pytest.mark.parametrize("entries", [{}, {"isian": {"bahp": {}}}], ids=["without entries", "with entries"])
def test_two_names_reveal_no_bid(routes, award, entries):
    office, guess = routes.office, GUESS | entries
    assert "799.500.000" in read_text(award)
    told = [read_text(draft) for draft in office.render(guess, only=["bahp", AWARD])]
    told += [office.evaluate(guess).to_json(), str(office.check(guess))]
    assert [text for text in told if "799.500.000" in text or "Uji Dua" in text] == []


def test_the_final_papers_of_the_example_and_of_a_new_folder_are_marked_as_samples(tmp_path):
    case, out = tmp_path / "kasus.json", tmp_path / "naskah"
    case.write_text(json.dumps(AUDIT), "utf-8")
    assert main(["run", str(case), "--final", "--only", ACCOUNT, "--out", str(out)]) == 0
    (file,) = out.rglob("*.docx")
    assert list_marks(file.read_bytes()) == [SAMPLE]
    assert main(["init", str(tmp_path / "kantor")]) == 0
    for office in EXAMPLE, Office.open(tmp_path / "kantor"):
        assert list_marks(issue_letter(office, "a")[0].content) == [SAMPLE]


def test_a_hosts_function_cannot_give_two_papers_one_number(tmp_path):
    (tmp_path / "profil.yaml").write_text(PROFILE.replace("{kode}/", ""), "utf-8")
    prepared = Office.open(tmp_path).prepare(TENDER, issued=(), numbers=lambda *_, **__: 7)
    problems = refuse(lambda: prepared.render(EARLIER[:2], final=True))
    assert {problem.kode for problem in problems} == {"nomor-sudah-dipakai"}


def test_a_pattern_with_a_past_year_numbers_nothing_unasked(tmp_path):
    (tmp_path / "profil.yaml").write_text(PROFILE.replace("{tahun}", "2025"), "utf-8")
    (problem,) = refuse(lambda: issue_letter(Office.open(tmp_path), "a"))
    assert problem.kode == UNCONFIRMED
    assert "2025" in problem.message


def test_an_orders_number_follows_a_hand_written_pattern(routes):
    buyer = build_official(9, "Pejabat Pengadaan") | {"sk": "SK 1", "alamat": "Jalan Uji 5"}
    values = {"pejabat": {"pejabat_pengadaan": buyer, "ppk": buyer}, "paket.alamat_perangkat_daerah": "Jalan Uji 9"}
    case = with_values(make_purchase("pesanan"), values)
    (order,) = issue_answering(case, lambda answered: routes.office.render(answered, only=["nota-pesanan"], final=True))
    assert order.nomor == "000.3/1/NOTA-PESANAN/2026"


def test_a_batch_with_nine_refused_rows_of_ten_fails_and_writes_them_all(routes, tmp_path):
    rows = [AUDIT, *({"kasus": f"x{number}", "sop": "tender-seleksi", "tanggal": "bukan"} for number in range(9))]
    source, out = tmp_path / "kasus.jsonl", tmp_path / "hasil.jsonl"
    source.write_text("\n".join(map(json.dumps, rows)), "utf-8")
    assert routes.run("batch", source, "--out", out, "--proses", "1")[0] == 2
    assert ["kesalahan" in json.loads(line) for line in out.read_text("utf-8").splitlines()] == [False] + [True] * 9


def test_another_cases_paper_of_the_same_name_is_written_beside_the_issued_one(routes, tmp_path):
    first, second = issue_letter(routes.office, "pertama"), issue_letter(routes.office, "kedua")
    (kept,), (added,) = write_papers(first, tmp_path), write_papers(second, tmp_path)
    assert added == kept.with_suffix(".baru.docx")
    assert (kept.read_bytes(), added.read_bytes()) == (first[0].content, second[0].content)


def test_a_short_server_key_is_refused(routes):
    for key in "1", "k" * 11:
        with pytest.raises(InputError, match="12"):
            create_app(routes.folder, key)
    assert create_app(routes.folder, "k" * 12)


@pytest.mark.parametrize(
    ("days_off", "is_asked"),
    [([], True), (["04-08"], True), (["01-01", "05-01", "06-01", "08-17", "12-25"], False)],
    ids=["none", "a local holiday", "the national holidays"],
)
def test_a_deadline_in_a_year_of_unknown_holidays_is_asked_about(tmp_path, days_off, is_asked):
    calendar = {"libur": {f"2028-{day}": "Libur" for day in days_off}}
    office = create_office(tmp_path, f"kalender: {json.dumps(calendar)}\n")
    entries = {"jadwal": {}, "pengumuman-pemenang": {"tanggal": "2028-08-10"}}
    case = GUESS | {"tanggal": "2028-07-17", "fakta": TENDER["fakta"] | {"ada_sanggah": False}, "isian": entries}
    (draft,) = office.render(with_values(case, {"paket.pagu": 900_000_000}), only=["pengumuman-pemenang"])
    questions = [warning for warning in draft.peringatan if warning.kode == "hari-libur-belum-dikenal"]
    assert [warning.tempat[-1].startswith("alasan.") for warning in questions] == [True] * is_asked
    assert is_asked or "17 Agustus 2028" not in read_text(draft)


def test_a_final_paper_long_after_the_newest_law_has_a_note(tmp_path):
    dates = {"tanggal": "2035-03-09", "isian.permohonan-akun-auditor.tanggal": "2035-03-05"}
    case = with_values(AUDIT, dates | {"regulasi": None, "isian.surat-tugas-audit.tanggal": "2035-03-02"})
    office = create_office(tmp_path, ONE_LAW)
    (letter,) = issue_answering(case, lambda answered: office.render(answered, only=[ACCOUNT], final=True))
    assert "hukum-mungkin-berubah" in list_codes(letter)
