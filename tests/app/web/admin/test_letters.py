"""From an office's letter to an issued paper."""

import json
from datetime import UTC, datetime
from xml.sax.saxutils import quoteattr

import pytest
from attrs import evolve
from lxml import html

from pbj_rules.app.packages.refusals import NotAllowedError
from pbj_rules.documents.lint.linting import check_instead
from pbj_rules.documents.ooxml.packing import pack, unpack
from pbj_rules.errors import InputError
from pbj_rules.office.layout import list_sources
from tests.app.questions import issue_asked
from tests.app.rule_edits import QUORUM, WHO, open_desk, set_rules
from tests.app.web.admin.letters import LETTER, PLAN, create_letter, field, read_lines, runs
from tests.support.answering import plan_answers, refuse
from tests.support.staff import create_staffed_desk, load_tender

NAME = "Meja & <Kursi>"


def simple(code, shown="lama"):
    return f"<w:fldSimple w:instr={quoteattr(code)}>{runs(shown)}</w:fldSimple>"


def text_box(text):
    box = (
        '<w:pict><v:shape style="width:90pt;height:30pt"><v:textbox><w:txbxContent>'
        f"<w:p>{runs(text)}</w:p></w:txbxContent></v:textbox></v:shape></w:pict>"
    )
    both = f'<mc:Choice Requires="wps">{box}</mc:Choice><mc:Fallback>{box}</mc:Fallback>'
    return f"<w:r><mc:AlternateContent>{both}</mc:AlternateContent></w:r>"


def read_files(desk):
    return {file: file.read_bytes() for file in list_sources(desk.office().folder)}


PRINTED = {
    runs("a [na", "ma pek", "erjaan] b [pa", "gu]"): f"a {NAME} b Rp3.000.000.000,00",
    runs("Rp. ${nilaiPagu},- ([terbilang])"): "Rp. 3.000.000.000,- (tiga miliar rupiah)",
    runs("c {pagu_terbilang} Rupiah [1] [....] [ x ]"): "c tiga miliar Rupiah [1] [....] [ x ]",
    runs("{#baris}d <<Nama Paket>>{/baris} {{ nama_paket | lower }}"): f"d {NAME} {NAME.lower()}",
    runs("PAKET [NAMA PAKET]"): f"PAKET {NAME.upper()}",
    simple(r'MERGEFIELD "Nama Paket" \* Upper \* MERGEFORMAT'): NAME.upper(),
    field(r'MERGEFIELD Pagu \# "#.##0" \b "senilai " \f "!"', "«Pa", "gu»"): "senilai 3.000.000.000!",
    field(r"MERGEFIELD Pagu \* CardText \* Caps"): "Tiga Miliar Rupiah",
    field(r'MERGEFIELD Tanggal_Surat \@ "dddd, d MMMM yyyy"', "x"): "Senin, 6 Juli 2020",
    simple(r'DATE \@ "dd/MM/yyyy"'): "06/07/2020",
    field("IF 1 = ", "tetap", inner=field("MERGEFIELD Syarat", "1")): "tetap",
    runs("Hari ini [hari], [tanggal terbilang] bulan [bulan] [tahun terbilang]"): (
        "Hari ini Senin, enam bulan Juli dua ribu dua puluh"
    ),
    runs("[biaya rapat] / [biaya rapat terbilang]"): "Rp1.500,50 / seribu lima ratus rupiah lima puluh sen",
    simple("MERGEFIELD Nama_Paket", "$") + runs("{paket}?"): f"{NAME}?",
    text_box("[nama]"): "AniAni",
    runs("dan [nama] [sic]"): "dan {{ Budi }} [sic]",
}


@pytest.fixture
def desk(tmp_path, monkeypatch):
    create_staffed_desk(tmp_path / "kantor", monkeypatch)
    desk = evolve(open_desk(tmp_path / "kantor"), now=lambda: datetime(2020, 7, 10, 3, tzinfo=UTC))
    case = load_tender()
    case["paket"] |= {"nama": NAME, "pagu": 3_000_000_000}
    desk.begin(case, WHO)
    return desk


@pytest.mark.lama
def test_a_letter_is_issued_in_a_package_under_earlier_rules(desk, program):
    set_rules(desk.office().folder, QUORUM)
    plan = PLAN | {"penerbit": "ppk", "cocok": {"[sic]": {"isian": ":teks"}}}
    sent = {"files": {"berkas": create_letter(*PRINTED)}, "data": {"rencana": json.dumps(plan)}}
    before = read_files(desk)
    marks = {one["tanda"]: one for one in program.post("/api/templat/tanda", **sent).json()["tanda"]}
    assert (marks["[nama]"]["tempat"], marks["[No. Surat]"]["saran"][0]) == ("kotak teks", "nomor")
    assert NAME.upper() in read_lines(program.post("/api/templat/pratinjau?kasus=1", **sent).content)
    assert read_files(desk) == before
    assert program.post("/api/templat", **sent).json() == {"id": "nd"}

    assert PLAN["judul"] in [one.judul for one in desk.drafts.list_addable(1)]
    assert desk.drafts.add(1, WHO, "nd").has_newer_rules
    values = {"tanggal": "2020-07-06", "isi_biaya_rapat": "1.500,50", "isi_nama": "Ani", "isi_nama_ke_2": "{{ Budi }}"}
    desk.fill(1, WHO, {f"isian.nd.{name}": value for name, value in values.items()})
    assert program.get("/paket/1/naskah/nd").status_code == 200
    desk.accounts.separate_duties(WHO)
    with pytest.raises(NotAllowedError):
        desk.as_account("pokja").issue(1, WHO, "nd")
    (paper,) = issue_asked(desk.as_account("ppk"), 1, ["nd"], "templat-kantor-belum-tentu-benar", who=WHO)
    expected = {*PRINTED.values(), "TA 2020", f"Nomor: {paper.nomor}, 6 Juli 2020", f"Kode verifikasi {paper.kode}"}
    assert expected - set(read_lines(paper.content)) == set()
    assert "/ND/" in paper.nomor
    assert desk.verify(paper.content).to_dict()["terbukti"] is True

    saved = read_files(desk)
    assert program.post("/api/templat", **sent).json()["kesalahan"][0]["kode"] == "berkas-sudah-ada"
    assert program.post("/templat/nd/bawaan").is_client_error
    assert read_files(desk) == saved


def test_a_letter_replaces_a_shipped_template_and_no_file_is_lost(desk, program):
    plan, folder = {"ganti": "hps", "cocok": {"[sic]": {"isian": ":hapus"}}}, desk.office().folder
    (folder / "isian").mkdir(exist_ok=True)
    (folder / "isian/hps.yaml").write_text("# milik kami\nkop: kantor\n")
    desk.letters.save(LETTER, plan)
    assert (folder / "isian/hps.yaml").read_text().startswith("# milik kami\nkop: kantor\n")
    assert check_instead("hps", folder / "naskah/hps.docx", desk.office().templates) == []
    desk.fill(1, WHO, {"isian.hps.isi_ruang_rapat": "Aula"})
    first = (folder / "naskah/hps.docx").read_bytes()
    with pytest.raises(InputError, match="sudah mempunyai templat"):
        desk.letters.save(LETTER, plan)
    desk.letters.save(create_letter(runs("Di [ruang rapat]")), {"ganti": "hps", "arsipkan": True})
    assert (folder / "naskah/hps.docx.lama-1").read_bytes() == first
    (question,) = refuse(lambda: desk.issue(1, WHO, "hps"))
    assert "berbunyi sama untuk semua hasil" in question.message
    desk.fill(1, WHO, plan_answers([question]))
    assert "Di Aula" in read_lines(desk.issue(1, WHO, "hps").content)
    assert "templat bawaan" in program.post("/templat/hps/bawaan").text
    assert desk.package(1).faults == ()


def test_a_refused_letter_changes_nothing(desk):
    before = read_files(desk)
    for content, plan, words in [
        (b"%PDF", PLAN, "Word"),
        (pack({**unpack(LETTER), "word/vbaProject.bin": b"x"}), PLAN, "makro"),
        (create_letter(runs("{{ salah.nama }}")), PLAN, "tidak dikenal"),
        (create_letter(runs(*(f"[isi {at}]" for at in range(201)))), PLAN, "terlalu banyak"),
        (LETTER, {"judul": "../"}, "belum mempunyai nama"),
        (LETTER, {"judul": "SPPBJ"}, "sudah dipakai"),
        (LETTER, {"judul": "Pagu"}, "sudah dipakai"),
        (LETTER, {"ganti": "kop"}, "tidak dikenal"),
        (LETTER, PLAN | {"penerbit": "auditor"}, "tidak dikenal"),
        (LETTER, PLAN | {"cocok": {"[lain]": {"isian": "pagu"}}}, "tidak dikenal"),
        (LETTER, PLAN | {"cocok": {"[sic]": {"isian": "pagu }}"}}}, "tidak dikenal"),
        (LETTER, PLAN | {"cocok": {"[sic]": {"isian": "pagu", "bentuk": "hari"}}}, "berjenis rupiah"),
    ]:
        with pytest.raises(InputError, match=words):
            desk.letters.save(content, plan)
    with pytest.raises(NotAllowedError):
        desk.as_account("ppk").letters.save(LETTER, PLAN)
    assert read_files(desk) == before


def test_an_administrator_previews_no_package_that_is_closed_to_them(desk, program):
    key = desk.accounts.create_key(next(one.id for one in desk.accounts.all() if one.login == "administrator"))
    desk.accounts.separate_duties(WHO)
    sent = {"files": {"berkas": LETTER}, "headers": {"Authorization": f"Bearer {key}"}}
    assert program.post("/api/templat/pratinjau?kasus=1", data={"rencana": json.dumps(PLAN)}, **sent).status_code == 404
    answer = program.post("/templat/surat/baru", data=PLAN, **sent)
    assert (answer.status_code, "Kursi" in answer.text) == (200, False)


@pytest.mark.lama
def test_the_page_keeps_the_letter_and_the_choices_after_a_refusal(program):
    def resend(answer, changed):
        assert answer.status_code == 422
        values = dict(html.fromstring(answer.text).forms[-1].form_values()) | changed
        return program.post("/templat/surat/baru", files={name: (None, value) for name, value in values.items()})

    answer = program.post("/templat/surat/baru", files={"berkas": LETTER}, data={"judul": "SPPBJ"})
    answer = resend(answer, {"kode": "ND", "buat": "simpan", "isian-3": "pagu", "bentuk-3": "hari"})
    answer = resend(answer, {"buat": "unduh", "bentuk-3": "rupiah_huruf"})
    assert "rapat di tiga miliar rupiah" in "".join(read_lines(answer.content))


def test_only_a_certain_field_is_chosen(desk):
    chosen = {
        "[diisi nama Pejabat Pembuat Komitmen]": "ppk.nama",
        "{KPANip}": "kpa.nip",
        "Tahun Anggaran [tahun]": "tahun_anggaran",
        "[nomor nota]": "nomor",
        "[no. SPPBJ]": "sppbj.nomor",
        "{no}": ":baru",
        "[total]": ":baru",
        "[alamat penyeda]": ":baru",
    }
    marks = desk.letters.read(create_letter(*map(runs, chosen)), PLAN)["tanda"][2:-1]
    assert [one["usul"]["isian"] for one in marks] == [*chosen.values()]
    assert marks[-1]["saran"][0] == "pemenang.alamat"


@pytest.mark.lama
def test_every_field_on_offer_prints(desk):
    names = [*desk.letters.read(LETTER, PLAN)["isian"]]
    for some in (names[at : at + 190] for at in range(0, len(names), 190)):
        letter = create_letter(*(runs(f"= [isi {at}]") for at in range(len(some))))
        plan = PLAN | {"cocok": {f"[isi {at}]": {"isian": name} for at, name in enumerate(some)}}
        lines = [line for line in read_lines(desk.letters.preview(letter, plan, 1)) if line.startswith("=")]
        assert len(lines) == len(some)
        assert [line for line in lines if "[isi " in line or "None" in line] == []
