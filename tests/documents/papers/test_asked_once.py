"""The unit's own papers propose what an earlier paper or the profile says."""

import pytest

from pbj_rules import Desk
from pbj_rules.app.workflow.copying import like_earlier
from pbj_rules.office.setup import create_blank_office
from tests.documents.cases import full_case, minimal_case
from tests.documents.reading_word import whole_text

WHO = "Staf"
OFFICIAL = {"nama": "Sari", "nip": "198001012005012001", "pangkat": "Penata (III/c)", "jabatan": "Pengelola"}
RISKS = [
    {"kode": "R1", "kejadian": "Peladen mati", "penyebab": "Listrik padam", "dampak": "Jadwal mundur"},
    {"kode": "R2", "kejadian": "Berkas hilang", "penyebab": "Lemari terbuka", "dampak": "Temuan audit"},
]
SCORES = {"probabilitas": 7, "tingkat_dampak": 9, "pengendalian": "Ronda"}


@pytest.fixture
def desk(tmp_path):
    create_blank_office(tmp_path)
    desk = Desk.open(tmp_path)
    answers = {"daerah": "Kota Rimba", "alamat": ["Jalan Ulin 1"], "tempat": "Rimba", "laman_spse": "rimba.test"}
    desk.settings.set_up(WHO, answers)
    return desk


def render_registers(render, *later, first=RISKS):
    registers = [{"unit": "LPSE", "penugasan": "Layanan", "periode": "2020", "risiko": first}]
    registers += [{"kriteria": "skala 10", "risiko": rows} for rows in later]
    return render(minimal_case("risiko") | {"isian": {"register-risiko": registers}})


def name_blanks(paper):
    return {place.rpartition(".")[2] for place in paper.kosong} - {"nomor", "tanggal"}


def test_each_risk_paper_asks_only_what_it_adds(render):
    assert name_blanks(render_registers(render, [{}, {}])[1]) == set(SCORES)
    papers = render_registers(render, [SCORES, SCORES], [{}, {}])
    assert name_blanks(papers[0]) == name_blanks(papers[1]) == set()
    assert "isian.register-risiko[2].risiko[1].nilai" in papers[1].usulan
    assert name_blanks(papers[2]) == {"peringkat", "prioritas", "analisis_penyebab", "respons"}
    for report in papers[3:6]:
        assert name_blanks(report) == {"ringkasan", "catatan", "risiko"}
        assert "Berkas hilang" in whole_text(report.content)
        assert "63" in whole_text(report.content).split()


@pytest.mark.parametrize("link", [{}, {"ikut_baris": 1}])
@pytest.mark.parametrize("first_code", [{}, {"kode": "R1"}])
@pytest.mark.parametrize("code", ["R2", "R3"])
def test_a_typed_code_inherits_only_from_the_same_code(render, code, first_code, link):
    first = [{"kejadian": "Peladen mati", **first_code}, RISKS[1]]
    text = whole_text(render_registers(render, [{"kode": code, **link}], first=first)[1].content)
    assert "Peladen mati" not in text
    assert ("Berkas hilang" in text) == (code == "R2")


@pytest.mark.parametrize(("change", "score"), [({}, "77"), ({"probabilitas": 6}, "54")])
def test_a_typed_score_carries_until_its_factors_change(render, change, score):
    papers = render_registers(render, [SCORES | {"nilai": 77}], [{"kode": "R1", **change}])
    assert score in whole_text(papers[2].content).split()


def test_only_the_final_performance_report_repeats_the_figures(render):
    figures = {"realisasi": "8", "capaian": "80%", "status": "tercapai"}
    row = {"area": "Mutu", "indikator": "Paket selesai", "target": "10", **figures}
    reports = [{"jenis_laporan": "bulanan", "periode": "Mei", "metode_analisis": "tren", "capaian": [row]}]
    reports += [{"capaian": [{}]}, {"capaian": [{}]}]
    case = minimal_case("kinerja") | {"isian": {"laporan-kinerja": reports}}
    assert name_blanks(render(case)[-2]) == {"periode", "analisis", "rekomendasi", *figures}
    reports[1] = {"periode": "Juni", "capaian": [figures]}
    assert name_blanks(render(case)[-1]) == {"tanggal_rapat", "analisis", "rekomendasi", "status"}
    reports[2] = {"capaian": [{"realisasi": "9"}]}
    assert "capaian" in name_blanks(render(case)[-1])


@pytest.mark.parametrize(
    ("name", "dated", "limit"), [("auditor", "surat-info-akun", 13), ("penyedia", "hasil-daftar-hitam", 10)]
)
def test_a_registration_is_issued_from_few_typed_values(desk, name, dated, limit):
    officials = dict.fromkeys(("kepala_bagian_pbj", "kasubbag_lpse", "verifikator_lpse", "admin_pbj"), OFFICIAL)
    firms = {"penyedia": [{"nama": "CV Ulin"}]} if name == "penyedia" else {}
    package = desk.begin(minimal_case(name) | {"pejabat": officials} | firms, WHO)
    places = {place for paper in package.papers for place in paper.kosong} | {f"isian.{dated}.tanggal"}
    places -= {f"isian.{paper.id}.nomor" for paper in package.papers}  # the register gives them
    ticks = {"ada": True, "sesuai_asli": True, "bentuk": "asli"}
    typed = [place for place in places if place.rpartition(".")[2] not in ticks]
    assert len(typed) + len(firms) <= limit
    values = {"tanggal": "2020-04-06", "npwp": "01.234.567.4-735.000", "nib": "1234567890123", **OFFICIAL, **ticks}
    package = desk.fill(package.id, WHO, {place: values.get(place.rpartition(".")[2], place) for place in places})
    checklist = package.papers[1]
    assert f"isian.{checklist.id}.tanggal" in checklist.usulan
    for paper in package.papers:
        assert str(desk.issue(package.id, WHO, paper.id).tanggal) == "2020-04-06"


def test_the_day_of_a_second_check_of_an_auditor_is_asked(render):
    case = minimal_case("auditor") | {"isian": {"tanda-terima-surat": {"tanggal": "2020-04-06"}}}
    case["fakta"]["berkas_lengkap"] = [False, True]
    assert "isian.checklist-berkas-auditor[2].tanggal" in render(case)[-2].kosong


@pytest.mark.parametrize(
    ("name", "kind"), [("tender-gagal", "tender"), ("prakualifikasi-lulus-kurang", "prakualifikasi")]
)
def test_only_a_later_round_is_announced_as_a_repeat(desk, name, kind):
    def read_announcement(package):
        return whole_text(desk.download(package.id, f"pengumuman-{kind}", draft=True))

    package = desk.begin(full_case(name) | {"regulasi": "perbup-balangan-21-2020"}, WHO)
    assert "ULANG" not in read_announcement(package)
    package = desk.rounds.start(package.id, WHO, f"{kind}-ulang")
    assert f"PENGUMUMAN {kind.upper()} ULANG" in read_announcement(package)
    assert f"mengumumkan {kind} ulang" in read_announcement(package)
    copy = desk.begin(like_earlier(package, "lain", package.typed.tanggal), WHO)
    assert "ULANG" not in read_announcement(copy)


def test_a_repeated_tender_asks_nothing_of_a_prequalification_that_it_lacks(desk):
    package = desk.begin(minimal_case("tender-gagal") | {"regulasi": "perbup-balangan-21-2020"}, WHO)
    announcement = desk.rounds.start(package.id, WHO, "tender-ulang").papers[0]
    assert "isian.pengumuman-tender.uraian_singkat" in announcement.kosong
