"""A layer changes what it says it changes, cites it, and is refused where it does not hold together."""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import Any

import pytest

from pbj_rules import Engine, InputError, Problem, Result, RuleError
from pbj_rules.engine.regulation.library import Library
from pbj_rules.engine.regulation.loading import load_regulation
from pbj_rules.engine.regulation.quotes import quote_problems
from pbj_rules.runtime.resources import regulation_directories, rules_directory

PERBUP, NATIONAL, AMENDED = "perbup-balangan-21-2020", "perpres-16-2018", "perpres-12-2021"


def decide(engine: Engine, regulation: str, sop: str, facts: dict[str, Any], **more: Any) -> Result:
    day = {NATIONAL: "2020-04-01", AMENDED: "2022-04-01"}.get(regulation, "2020-04-01")
    return engine.evaluate({"kasus": "x", "sop": sop, "tanggal": day, "regulasi": regulation, "fakta": facts} | more)


def values(result: Result) -> dict[str, str]:
    return {decision.id: decision.nilai for decision in result.keputusan}


# What national law changes, case by case, written from the register of decisions and not from the files.


def test_a_case_that_names_no_regulation_is_asked_about_the_perbup(engine: Engine) -> None:
    result = engine.evaluate({"kasus": "x", "sop": "tender-seleksi", "tanggal": "2020-04-01"})
    assert result.regulasi == "perbup-balangan-21-2020"


@pytest.mark.parametrize("regulation", [NATIONAL, AMENDED])
@pytest.mark.parametrize(("offers", "value"), [(0, "kurang"), (1, "terpenuhi"), (2, "terpenuhi"), (3, "terpenuhi")])
def test_one_offer_is_enough_for_a_tender(engine: Engine, regulation: str, offers: int, value: str) -> None:
    result = decide(engine, regulation, "tender-seleksi", {"perubahan_dokumen": [], "jumlah_penawaran": offers})
    assert values(result)["kuorum-penawaran"] == value


def test_a_tender_fails_only_without_any_offer(engine: Engine) -> None:
    facts = {"perubahan_dokumen": [], "jumlah_penawaran": 0}
    failed = decide(
        engine, NATIONAL, "tender-seleksi", {**facts, "jumlah_penawaran_perpanjangan": 0, "tender_ulang": False}
    )
    assert (failed.status, failed.jalur[-1]) == ("gagal", "tender-seleksi/16")
    going = decide(engine, NATIONAL, "tender-seleksi", {**facts, "jumlah_penawaran_perpanjangan": 1})
    assert values(going)["kuorum-penawaran-perpanjangan"] == "terpenuhi"


@pytest.mark.parametrize(("entrants", "status"), [(0, "gagal"), (1, "menunggu"), (2, "menunggu"), (3, "menunggu")])
def test_prakualifikasi_fails_after_the_extension_only_at_zero_entrants(
    engine: Engine, entrants: int, status: str
) -> None:
    facts = {"jumlah_peserta": 0, "jumlah_peserta_perpanjangan": entrants}
    assert decide(engine, NATIONAL, "prakualifikasi", facts).status == status


def test_fewer_than_three_who_pass_still_fail_in_a_first_round(engine: Engine) -> None:
    facts = {
        "jumlah_peserta": 2,
        "jumlah_peserta_perpanjangan": 2,
        "jumlah_lulus": 2,
        "prakualifikasi_ulang": False,
    }
    assert decide(engine, NATIONAL, "prakualifikasi", facts).status == "gagal"


def test_the_words_for_the_pa_name_the_threshold_of_consultancy(engine: Engine) -> None:
    facts = {"perubahan_dokumen": [], "jumlah_penawaran": 3, "sebab_gagal": "tidak-ada"}
    result = decide(engine, NATIONAL, "tender-seleksi", facts, paket={"jenis": "konsultansi", "pagu": 10**10 + 1})
    decision = next(each for each in result.keputusan if each.id == "penetap-pemenang")
    assert "di atas Rp10.000.000.000,00" in decision.kutipan
    assert decision.sumber is not None
    assert "Pasal 9" in decision.sumber.pasal


def test_rows_15_to_19_fall_away_with_the_pphp(engine: Engine) -> None:
    facts = {"hasil_disetujui": True, "anggaran_tersedia": True, "hasil_sesuai": True}
    result = decide(engine, AMENDED, "pelaksanaan-kontrak", facts, paket={"jenis": "barang"})
    assert result.status == "selesai"
    assert [row.partition("/")[2] for row in result.jalur[-4:]] == ["12", "13", "14", "20"]
    assert not {"hasil-periksa-administratif", "ba-periksa-administratif"} & {paper.id for paper in result.dokumen}


def test_the_first_text_of_the_perpres_still_has_the_pphp(engine: Engine) -> None:
    facts = {"hasil_disetujui": True, "anggaran_tersedia": True, "hasil_sesuai": True}
    result = decide(engine, NATIONAL, "pelaksanaan-kontrak", facts, paket={"jenis": "barang"})
    assert [waiting.fakta for waiting in result.menunggu] == ["administrasi_sesuai"]


def test_an_answer_that_the_chosen_regulation_never_asks_for_is_a_warning_not_a_refusal(engine: Engine) -> None:
    facts = {"hasil_disetujui": True, "anggaran_tersedia": True, "hasil_sesuai": True, "administrasi_sesuai": True}
    result = decide(engine, AMENDED, "pelaksanaan-kontrak", facts, paket={"jenis": "barang"})
    assert result.peringatan == ("1 jawaban `administrasi_sesuai` tidak terpakai: perpres-12-2021 tidak menanyakannya",)


# How it is cited.


def test_what_a_layer_decides_cites_the_layer_and_nothing_else_does(engine: Engine) -> None:
    facts = {
        "perubahan_dokumen": [],
        "jumlah_penawaran": 0,
        "jumlah_penawaran_perpanjangan": 1,
        "sebab_gagal": "tidak-ada",
        "ada_sanggah": True,
    }
    given = {"jenis": "barang", "pagu": 2 * 10**11}
    result = decide(engine, NATIONAL, "tender-seleksi", facts, paket=given)
    cited = {each.id: each.sumber.pengecualian for each in result.keputusan if each.sumber is not None}
    assert cited == {
        "kuorum-penawaran": "satu-penawaran-cukup",
        "kuorum-penawaran-perpanjangan": "satu-penawaran-cukup",
        "pernyataan-gagal": "sebab-tender-gagal",
        "penetap-pemenang": "penetap-pemenang-pa",
    }
    extended = next(each for each in result.to_dict()["keputusan"] if each["id"] == "kuorum-penawaran-perpanjangan")
    assert extended["dasar"] == "tersurat"
    words = "tidak ada peserta yang menyampaikan dokumen penawaran setelah ada pemberian waktu perpanjangan"
    assert (extended["kutipan"], extended["sumber"]["kutipan"]) == (words, words)
    assert extended["sumber"]["pasal"] == "Pasal 51 ayat (2) huruf b Perpres 16/2018"
    assert "sumber" not in result.to_dict()["keputusan"][0]


def test_a_number_that_the_case_sets_is_a_local_setting_under_a_layer_too(engine: Engine) -> None:
    facts = {"perubahan_dokumen": [], "jumlah_penawaran": 2}
    result = decide(engine, NATIONAL, "tender-seleksi", facts, parameter={"kuorum_penawaran": 2})
    assert result.keputusan[1].dasar == "setelan-lokal"


def test_a_point_is_cited_from_the_newest_text_that_has_its_article(engine: Engine) -> None:
    """Perpres 12/2021 prints Pasal 51 anew and leaves Pasal 25 alone."""
    points = engine.regulations[AMENDED].pengecualian
    assert [each.pasal for each in points["satu-penawaran-cukup"].menurut] == [
        "Pasal 51 ayat (2) huruf b Perpres 12/2021"
    ]
    assert [(each.regulasi, each.pasal) for each in points["persetujuan-spesifikasi"].menurut] == [
        (AMENDED, "Pasal 11 ayat (1) huruf c Perpres 12/2021"),
        (NATIONAL, "Pasal 25 huruf c Perpres 16/2018"),
    ]


def test_a_later_law_ends_a_point_or_says_only_what_differs(engine: Engine) -> None:
    before, after = (engine.regulations[name].pengecualian for name in (NATIONAL, AMENDED))
    assert before.keys() - after.keys() == {"pimpinan-ukpbj", "kontrak-diperiksa-pjphp"}
    one, other = before["penetap-pemenang-pa"], after["penetap-pemenang-pa"]
    assert (one.pokok, one.mengubah) == (other.pokok, other.mengubah)
    assert "huruf f1 kepada KPA" in other.article("KPA").kutipan


def test_every_anomaly_that_names_another_law_is_a_point_of_a_layer(engine: Engine) -> None:
    named = {name for each in engine.regulations.values() for one in each.pengecualian.values() for name in one.anomali}
    departing = {name for name, one in engine.regulation.anomali.items() if one.jenis == "beda-dengan-perpres"}
    assert departing
    assert departing <= named


@pytest.mark.parametrize("directory", regulation_directories(), ids=lambda directory: directory.name)
def test_every_quotation_stands_in_the_text_of_whoever_said_it(directory: Path) -> None:
    assert quote_problems(load_regulation(directory), directory) == []


def test_parts_that_a_layer_wrote_are_known_by_its_file_and_the_rest_by_theirs(engine: Engine) -> None:
    base = {row.id: (row.file, row.line) for row in engine.regulation.rows()}
    for row in engine.regulations[AMENDED].rows():
        if row.id in base:
            assert (row.file, row.line) == base[row.id]
        else:
            assert Path(row.file).parent.name == NATIONAL


# The day.


@pytest.mark.parametrize(
    ("regulation", "day", "said"),
    [
        (NATIONAL, "2021-02-01", ""),
        (NATIONAL, "2021-02-02", "melewati berlakunya `perpres-16-2018`, yaitu sampai 2021-02-01"),
        (AMENDED, "2021-02-02", ""),
        (AMENDED, "2021-02-01", "mendahului berlakunya `perpres-12-2021`, yaitu sejak 2021-02-02"),
        ("perbup-balangan-21-2020", "2020-03-18", ""),
        ("perbup-balangan-21-2020", "2020-03-17", "mendahului berlakunya `perbup-balangan-21-2020`"),
        (NATIONAL, "2019-01-02", "mendahului berlakunya `perbup-balangan-21-2020`"),
    ],
)
def test_a_day_outside_the_validity_is_told(engine: Engine, regulation: str, day: str, said: str) -> None:
    case = {"kasus": "x", "sop": "laporan-pemilihan", "tanggal": day, "regulasi": regulation}
    warnings = engine.evaluate(case).peringatan
    assert (len(warnings), said in "".join(warnings)) == (1 if said else 0, True)


# Choosing.


def test_an_unknown_regulation_is_refused_with_the_nearest(engine: Engine) -> None:
    with pytest.raises(InputError, match="ungkin maksudnya `perpres-16-2018`"):
        engine.read({"kasus": "x", "sop": "prakualifikasi", "tanggal": "2020-04-01", "regulasi": "perpres-16"})


def test_an_engine_of_one_folder_knows_that_regulation_alone(engine: Engine) -> None:
    alone = Engine.from_directory(rules_directory() / NATIONAL)
    assert alone.evaluate({"kasus": "x", "sop": "prakualifikasi", "tanggal": "2020-04-01"}).regulasi == NATIONAL
    chosen = engine.read({"kasus": "x", "sop": "prakualifikasi", "tanggal": "2020-04-01", "regulasi": AMENDED})
    with pytest.raises(InputError, match="tidak dikenal"):
        alone.evaluate(chosen)


def test_two_folders_with_one_id_are_refused(tmp_path: Path) -> None:
    shipped, other = rules_directory() / PERBUP, tmp_path / "lain"
    shutil.copytree(shipped, other)
    with pytest.raises(RuleError, match=f"dua peraturan ber-id `{PERBUP}`"):
        Engine.with_regulations(shipped, other)


def test_a_broken_layer_stops_only_who_chooses_it(tmp_path: Path) -> None:
    rules = Path(shutil.copytree(rules_directory(), tmp_path / "aturan"))
    spoil(rules, NATIONAL, "id: perpres-16-2018", "id: [")
    engine = Engine.with_regulations(rules / PERBUP, rules / NATIONAL)
    case = {"kasus": "x", "sop": "prakualifikasi", "tanggal": "2020-04-01"}
    assert engine.evaluate(case).regulasi == PERBUP
    with pytest.raises(RuleError, match=r"lapisan\.yaml"):
        engine.evaluate({**case, "regulasi": NATIONAL})


def test_a_layer_is_found_from_inside_its_folder(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(rules_directory() / AMENDED)
    assert load_regulation(Path()).id == AMENDED


# Refusals.


@pytest.fixture
def rules(tmp_path: Path) -> Path:
    return Path(shutil.copytree(rules_directory(), tmp_path / "aturan"))


def spoil(rules: Path, layer: str, old: str, new: str) -> None:
    file = rules / layer / "lapisan.yaml"
    text = file.read_text(encoding="utf-8")
    assert old in text, f"{layer} no longer holds {old!r}"
    file.write_text(text.replace(old, new, 1), encoding="utf-8")


def refusal(rules: Path, layer: str) -> tuple[Problem, ...]:
    with pytest.raises(RuleError) as refused:
        load_regulation(rules / layer)
    for problem in refused.value.problems:
        assert problem.remedy or problem.expected, f"no way out of: {problem}"
    return refused.value.problems


@pytest.mark.parametrize(
    ("layer", "old", "new", "said"),
    [
        # Names that the regulation beneath does not have.
        (NATIONAL, "{id: kuorum_penawaran, nilai", "{id: kuorum_penawar, nilai", "parameter `kuorum_penawar` tidak"),
        (NATIONAL, "aturan: kuorum-penawaran-kurang", "aturan: kuorum-kurang", "aturan `kuorum-kurang` tidak ada"),
        (NATIONAL, "terpenuhi-tepat]", "terpenuhi-pas]", "`kuorum-peserta-perpanjangan-terpenuhi-pas` tidak"),
        (NATIONAL, 'label: "11"', 'label: "111"', "baris `tender-seleksi/111` tidak ada"),
        (NATIONAL, "anomali: [AN-70]", "anomali: [AN-99]", "anomali `AN-99` tidak dikenal"),
        (NATIONAL, "- id: AN-67", "- id: AN-97", "anomali `AN-97` tidak ada"),
        (NATIONAL, "juga: [pa]", "juga: [kps]", "peran `kps` tidak dikenal"),
        (AMENDED, '"19"]', '"29"]', "`29` tidak ada di `pelaksanaan-kontrak`"),
        (AMENDED, 'baris: "20"', 'baris: "21"', "baris tujuan `pelaksanaan-kontrak/21` tidak ada"),
        (AMENDED, "dasar: perpres-16-2018", "dasar: perpres-16-2019", "perpres-16-2019` tidak ada"),
        (AMENDED, "id: perpres-12-2021", "id: perpres-13-2021", "`perpres-13-2021` lain dari nama foldernya"),
        (
            NATIONAL,
            "{id: kuorum_penawaran, nilai: 1}",
            "{id: kuorum_penawaran, nilai: 2}",
            "nilai `kuorum_penawaran`, 2,",
        ),
        # Conditions and flow are those of a rule file.
        (NATIONAL, "perpanjangan >= 1", "perpanjangan >= satu", "nama `satu` tidak dikenal"),
        (NATIONAL, "perpanjangan >= 1", "perpanjangan ==> 1", "di kolom"),
        (AMENDED, '"16", ', "", "di sana juga: ia dihapus di"),
        (AMENDED, ', "19"]', "]", "tidak terjangkau dari baris pertama"),
        # Nothing changes without words, reason or a word on what stood before.
        (
            NATIONAL,
            '    keterangan: "Tidak diterapkan: persetujuan',
            '    # "Tidak diterapkan: persetujuan',
            "tidak mengubah apa",
        ),
        (NATIONAL, "    anomali: [AN-71]\n", "", "tafsir tanpa anomali atau penjelasan"),
        (AMENDED, "- id: pimpinan-ukpbj", "- id: pimpinan-ukpj", "`pimpinan-ukpj` bukan pengecualian lapisan di bawah"),
        (NATIONAL, "- id: pengertian-ppk", "- id: pembatalan-tender", "`pembatalan-tender` tertulis dua kali"),
        (AMENDED, "id: prakualifikasi-ulang", "id: prakualifikasi-ulan", "ungkin maksudnya `prakualifikasi-ulang`"),
        # Every quotation stands under its heading of the law.
        (NATIONAL, "tempat: Pasal 94", "tempat: Pasal 95", "`Pasal 95` tidak ada dalam naskah"),
        (NATIONAL, "pimpinan UKPBJ}", "pemimpin UKPBJ}", "tidak ada di bawah Pasal 1 angka 12 Perpres 16/2018"),
        (NATIONAL, "ayat (2) huruf b", "ayat (2) huruf c", "tidak ada di bawah Pasal 51 ayat (2) huruf c"),
        (NATIONAL, "tempat: Pasal 1 angka 10", "tempat: Pasal 1 angka 10 dan Pasal 1 angka 11", "Pasal 1 angka 10 dan"),
        (AMENDED, "Pasal 58 ayat (2)", "Pasal 15 ayat (2)", "tidak ada di bawah Pasal 15 ayat (2) Perpres 12/2021"),
        (AMENDED, "huruf f1 kepada KPA", "huruf f kepada KPA", "tidak ada di bawah Pasal 9 ayat (3) Perpres 12/2021"),
        (NATIONAL, "aturan: kuorum-penawaran-kurang", "aturan: kuorum-penawaran-terpenuhi", "diubah dua kali"),
        # The shape.
        (NATIONAL, "sifat: bertentangan", "sifat: berbeda", "`berbeda` tidak dikenal"),
        (NATIONAL, "berlaku:", "berlak:", "kunci `berlak` tidak dikenal"),
        (NATIONAL, 'sejak: "2018-03-22"', 'sejak: "2018-03-32"', "tidak ada dalam kalender"),
    ],
)
def test_a_layer_that_does_not_hold_together_is_refused(rules: Path, layer: str, old: str, new: str, said: str) -> None:
    spoil(rules, layer, old, new)
    problems = refusal(rules, layer)
    assert any(said in str(problem) for problem in problems), "\n".join(map(str, problems))


def test_a_point_whose_article_was_amended_is_not_passed_over(rules: Path) -> None:
    """It says where the new words are to be read, in the file of the layer that has to speak."""
    file = rules / AMENDED / "lapisan.yaml"
    before, _, point = file.read_text(encoding="utf-8").partition("  - id: prakualifikasi-ulang\n")
    file.write_text(before + point[point.index("  - id:") :], encoding="utf-8")
    problems = refusal(rules, AMENDED)
    assert {problem.file for problem in problems} == {str(file)}
    assert "Perpres 12/2021 mengubah Pasal 51 ayat (5)" in problems[0].message
    text, _, line = problems[0].remedy.removeprefix("baca ").partition(", baris ")
    assert Path(text).read_text(encoding="utf-8").split("\n")[int(line) - 1] == "### Pasal 51 ayat (5)"


def test_a_mistake_in_a_condition_is_told_at_its_line_of_the_layer(rules: Path) -> None:
    spoil(rules, NATIONAL, "perpanjangan >= 1", "perpanjangan >= satu")
    (problem,) = refusal(rules, NATIONAL)
    assert problem.file == str(rules / NATIONAL / "lapisan.yaml")
    lines = (rules / NATIONAL / "lapisan.yaml").read_text(encoding="utf-8").split("\n")
    assert "perpanjangan >= satu" in lines[(problem.line or 0) - 1]


def test_a_decision_keeps_a_branch(rules: Path) -> None:
    rule = "kuorum-peserta-perpanjangan"
    spoil(
        rules,
        NATIONAL,
        f"hapus: [{rule}-terpenuhi-tepat]",
        f"hapus: [{rule}-terpenuhi-tepat, {rule}-terpenuhi, {rule}-gagal]",
    )
    assert any("daftar terlalu pendek" in problem.message for problem in refusal(rules, NATIONAL))


def test_a_layer_that_lies_on_itself_is_refused(rules: Path) -> None:
    spoil(rules, NATIONAL, "dasar: perbup-balangan-21-2020", f"dasar: {AMENDED}")
    assert any("berlapis pada dirinya sendiri" in problem.message for problem in refusal(rules, AMENDED))


def test_a_base_file_does_not_speak_for_a_layer(rules: Path) -> None:
    file = rules / "perbup-balangan-21-2020" / "parameter.yaml"
    text = file.read_text(encoding="utf-8")
    file.write_text(text.replace("    minimum: 1\n", "    minimum: 1\n    sumber: apa-saja\n", 1), encoding="utf-8")
    assert any(
        "pengecualian `apa-saja` tidak dikenal" in problem.message for problem in refusal(rules, file.parent.name)
    )


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("kutipan: SOP sanggah / sanggah banding", "kutipan: SOP sanggah banding"),
        (
            "- aturan: kuorum-penawaran-kurang",
            "- aturan: kuorum-penawaran-kurang\n                      kutipan: Tak ada",
        ),
    ],
)
def test_words_that_neither_text_holds_are_found(rules: Path, old: str, new: str) -> None:
    spoil(rules, NATIONAL, old, new)
    directory = rules / NATIONAL
    found = quote_problems(load_regulation(directory), directory)
    assert found
    assert all(new.rpartition("kutipan: ")[2] in problem.message for problem in found)


def test_a_file_beside_a_layer_that_nothing_reads_is_named(rules: Path) -> None:
    (rules / AMENDED / "catatan.yaml").write_text("catatan: 1\n", encoding="utf-8")
    assert [Path(problem.file or "").name for problem in refusal(rules, AMENDED)] == ["catatan.yaml"]


def test_the_row_before_one_that_falls_away_goes_on_to_the_next_that_is_left(rules: Path) -> None:
    spoil(rules, AMENDED, "      sop:\n", '      sop:\n        - {sop: perencanaan-pengadaan, hapus: ["3"]}\n')
    row = load_regulation(rules / AMENDED).row("perencanaan-pengadaan/2")
    assert row.lanjut is not None
    assert row.lanjut.baris == "perencanaan-pengadaan/4"


TRANSITION = """
  - id: pemilihan-berjalan
    pokok: Pemilihan yang sedang berjalan
    sifat: melengkapi
    menurut: [{tempat: Pasal II angka 9, kutipan: tetap dilanjutkan}]
    isi: Pemilihan yang sudah diumumkan diteruskan menurut aturan lama.
    teks: {tempat: tender-seleksi/8, kutipan: Jika jumlah peserta terpenuhi}
    ubah:
      fakta:
        - {id: diumumkan, judul: Hari pengumuman, tipe: tanggal, pertanyaan: Kapan tender ini diumumkan?}
      sop:
        - sop: tender-seleksi
          baris:
            - label: "2b"
              kegiatan: Menentukan peraturan yang berlaku bagi pemilihan ini
              keputusan:
                - id: peralihan
                  judul: Peraturan peralihan
                  cabang:
                    - {aturan: peralihan-lama, nilai: lama, jika: diumumkan < 2021-02-02, lanjut: "3"}
                    - {aturan: peralihan-baru, nilai: baru, jika: diumumkan >= 2021-02-02, lanjut: "3"}
            - label: "8"
              keputusan:
                - id: kuorum-penawaran
                  cabang:
                    - aturan: kuorum-penawaran-terpenuhi
                      jika: jumlah_penawaran >= 3 atau (keputusan.peralihan = baru dan jumlah_penawaran >= 1)
                    - aturan: kuorum-penawaran-kurang
                      jika: jumlah_penawaran = 0 atau (keputusan.peralihan = lama dan jumlah_penawaran < 3)

dicabut:
  - id: satu-penawaran-cukup
    menurut: [{tempat: Pasal II angka 9, kutipan: tetap dilanjutkan}]
    isi: Bagi pemilihan yang sudah diumumkan aturannya tetap yang lama.
"""


@pytest.mark.parametrize(("day", "value"), [("2021-02-01", "kurang"), ("2021-02-02", "terpenuhi")])
def test_a_layer_asks_what_the_tables_beneath_forgot_and_decides_by_it(rules: Path, day: str, value: str) -> None:
    spoil(rules, AMENDED, "\ndicabut:\n", TRANSITION)
    with (rules / AMENDED / "naskah.txt").open("a", encoding="utf-8") as text:
        text.write("\n### Pasal II angka 9\nPemilihan yang sudah diumumkan tetap dilanjutkan.\n")
    engine = Engine.with_regulations(rules / PERBUP, rules / AMENDED)
    facts = {"perubahan_dokumen": [], "jumlah_penawaran": 1, "diumumkan": day}
    transition, _, quorum = decide(engine, AMENDED, "tender-seleksi", facts).keputusan[:3]
    assert (transition.id, transition.baris, transition.kutipan) == (
        "peralihan",
        "tender-seleksi/2b",
        "tetap dilanjutkan",
    )
    assert (quorum.nilai, quorum.sumber and quorum.sumber.pengecualian) == (value, "pemilihan-berjalan")
    problems = quote_problems(engine.regulations[AMENDED], rules / AMENDED)
    assert all("2b" not in problem.path for problem in problems)


def test_a_fault_of_the_base_is_told_to_every_layer_on_it(rules: Path) -> None:
    (rules / PERBUP / "parameter.yaml").write_text("parameter: [", encoding="utf-8")
    library = Library([rules / PERBUP, rules / NATIONAL, rules / AMENDED])
    for name in library:
        with pytest.raises(RuleError, match=r"parameter\.yaml"):
            library[name]
