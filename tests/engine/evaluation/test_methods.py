"""Procurement methods: thresholds under each law, routing, and the rule language that they need."""

from itertools import product

import pytest

from pbj_rules import Engine, EvaluationError, InputError, Office, RuleError, list_methods, why_not
from pbj_rules.engine.evaluation.fallbacks import trim_case

OFFICE = Office.open()
JUTA = 1_000_000
LAWS = {
    "2021-02-01": "perpres-16-2018",
    "2021-02-02": "perpres-12-2021",
    "2025-04-29": "perpres-12-2021",
    "2025-04-30": "perpres-46-2025",
    "2026-09-21": "perpres-46-2025",
    "2026-09-22": "perpres-46-2025",
}
FIT, OFFICER, FORM = "kesesuaian-metode", "pelaksana-pemilihan", "bentuk-kontrak"
HPS, BID, BOND = "kewajiban-hps", "kewajiban-jaminan-penawaran", "kewajiban-jaminan-pelaksanaan"
DIRECT, APPOINTED, CATALOGUE = "pengadaan-langsung", "penunjukan-langsung", "e-purchasing"
GOODS = "barang jasa-lainnya"
# Decision, method, kinds, the limit in millions before and since 30 April 2025, the values at it and above it.
THRESHOLDS = [
    (FIT, DIRECT, GOODS, 200, 200, "sesuai", "tidak-sesuai"),
    (FIT, DIRECT, "konstruksi", 200, 400, "sesuai", "tidak-sesuai"),
    (FIT, DIRECT, "konsultansi", 100, 100, "sesuai", "tidak-sesuai"),
    (FIT, "seleksi", "konsultansi", 100, 100, "tidak-sesuai", "sesuai"),
    (OFFICER, CATALOGUE, f"{GOODS} konstruksi", 200, 200, "pejabat-pengadaan", "ppk"),
    (OFFICER, APPOINTED, f"{GOODS} konstruksi", 200, 200, "pejabat-pengadaan", "pokja"),
    (OFFICER, APPOINTED, "konsultansi", 100, 100, "pejabat-pengadaan", "pokja"),
    (FORM, DIRECT, GOODS, 10, 10, "bukti-pembelian", "kuitansi"),
    (FORM, DIRECT, GOODS, 50, 50, "kuitansi", "spk"),
    (FORM, APPOINTED, GOODS, 200, 200, "spk", "surat-perjanjian"),
    (FORM, APPOINTED, "konstruksi", 200, 400, "spk", "surat-perjanjian"),
    (FORM, APPOINTED, "konsultansi", 100, 100, "spk", "surat-perjanjian"),
    (HPS, DIRECT, f"{GOODS} konstruksi konsultansi", 10, 10, "tidak-wajib", "wajib"),
    (HPS, CATALOGUE, GOODS, None, 100, "tidak-wajib", "wajib"),
    (BID, "tender", "konstruksi", 10_000, 10_000, "tidak-wajib", "wajib"),
    (BOND, "tender", "barang konstruksi", 200, 200, "tidak-wajib", "wajib"),
    (BOND, CATALOGUE, "barang konstruksi", None, 200, "tidak-wajib", "wajib"),
]


def plan(metode, jenis="barang", pagu=45 * JUTA, day="2025-06-02", sop="penentuan-metode", **more):
    paket = {key: value for key, value in {"metode": metode, "jenis": jenis, "pagu": pagu, **more}.items() if value}
    return {"kasus": "uji", "sop": sop, "tanggal": day, "paket": paket}


def decide(case, engine=OFFICE.engine):
    return {one.id: one.nilai for one in engine.evaluate(case).keputusan}


def open_office(folder, **files):
    (folder / "aturan").mkdir()
    for name, text in files.items():
        (folder / "aturan" / f"{name}.yaml").write_text(text)
    return Office.open(folder)


@pytest.mark.parametrize("evaluator", ["plain", None])
@pytest.mark.parametrize("day", LAWS)
def test_thresholds(day, evaluator):
    engine = Engine.default(evaluator=evaluator)
    for decision, method, kinds, before, since, at, above in THRESHOLDS:
        limit = since if day >= "2025-04-30" else before
        for kind in kinds.split():
            found = [decide(plan(method, kind, (limit or since) * JUTA + n, day), engine)[decision] for n in (0, 1)]
            assert found == [at, above if limit else at], (decision, method, kind)


@pytest.mark.parametrize(("day", "law"), LAWS.items())
def test_result_names_the_law_in_force(day, law):
    result = OFFICE.evaluate(plan(CATALOGUE, "konsultansi", day=day))
    assert result.regulasi == law
    assert law in result.peringatan[0]
    assert result.keputusan[0].nilai == ("sesuai" if day >= "2025-04-30" else "tidak-sesuai")


def test_hps_decides_the_method_and_the_contract_value_its_form():
    case = plan(DIRECT, pagu=250 * JUTA, hps=60 * JUTA)
    assert decide(case)[FORM] == "spk"
    case["penyedia"] = [{"nama": "CV Uji", "penawaran": {"harga": 55 * JUTA, "harga_negosiasi": 50 * JUTA}}]
    assert decide(case)[FORM] == "kuitansi"
    case["isian"] = {"kontrak": {"nilai": "Rp50.000.000,50"}}
    read = OFFICE.engine.read(case)
    trimmed = trim_case(read, OFFICE.engine.ruling(read).regulation)
    assert decide(case, Engine.default())[FORM] == decide(trimmed)[FORM] == "spk"


@pytest.mark.parametrize(
    ("case", "fact", "answer", "decision", "value"),
    [
        (plan("swakelola"), "tipe_swakelola", "Tipe I", FORM, "tanpa-kontrak"),
        (plan("swakelola"), "tipe_swakelola", 4, FORM, "kontrak-swakelola"),
        (plan("tender", "jasa-lainnya", 300 * JUTA), "aset_dikuasai_pengguna", True, BOND, "tidak-wajib"),
        (plan(DIRECT, pagu=None, sop="proses-utama"), "paket.pagu", JUTA, FORM, "bukti-pembelian"),
        (plan(None), "paket.metode", "e-Katalog", FORM, "surat-pesanan"),
    ],
)
def test_asks_only_what_it_needs(case, fact, answer, decision, value):
    assert [one.fakta for one in OFFICE.engine.questions(case)] == [fact]
    assert decide(OFFICE.engine.answer(case, fact, answer))[decision] == value


def test_spellings():
    spelt = {"Pengadaan Langsung": DIRECT, "ePurchasing": CATALOGUE, "PENUNJUKKAN LANGSUNG": APPOINTED}
    assert {one: OFFICE.engine.read(plan(one)).paket["metode"] for one in spelt} == spelt
    with pytest.raises(InputError, match=APPOINTED):
        OFFICE.engine.read(plan("PL"))


def test_tender_keeps_the_walk_of_the_perbup():
    named, unnamed = (OFFICE.evaluate(plan(one, pagu=900 * JUTA, sop="proses-utama")) for one in ("tender", None))
    assert named == unnamed


@pytest.mark.parametrize(
    "sop", ["proses-utama", "persiapan-pengadaan", "persiapan-pemilihan", "prakualifikasi", "tender-seleksi"]
)
def test_other_methods_never_walk_a_tender(sop):
    result = OFFICE.evaluate(plan(DIRECT, sop=sop) | {"fakta": {"jumlah_penawaran": 1}})
    assert (result.sop, result.regulasi, result.keputusan[0].id) == (sop, "perpres-46-2025", FIT)
    assert not [row for row in result.jalur if row.startswith(sop)]
    assert decide(plan("Dikecualikan", sop=sop)) == {FIT: "tidak-dicakup"}


@pytest.mark.parametrize(
    ("method", "millions", "papers"),
    [
        (CATALOGUE, 900, {"surat-pesanan"}),
        (DIRECT, 90, {"sppbj", "spk"}),
        (APPOINTED, 900, {"sppbj", "kontrak"}),
        (DIRECT, 2, set()),
        ("swakelola", 90, set()),
    ],
)
def test_contract_stage_follows_the_method(method, millions, papers):
    case = plan(method, pagu=millions * JUTA, day="2026-12-01", sop="pelaksanaan-kontrak")
    result = OFFICE.engine.evaluate(case | {"fakta": {"hasil_disetujui": True, "anggaran_tersedia": True}})
    assert {one.id for one in result.dokumen} & {"hps", "sppbj", "spk", "kontrak", "surat-pesanan"} == papers


def test_date_before_national_law_is_refused():
    with pytest.raises(InputError, match="tidak dimuat"):
        OFFICE.evaluate(plan(DIRECT, day="2017-01-02", sop="proses-utama"))


@pytest.mark.parametrize(
    ("method", "text", "levels"),
    [
        (None, "Pengadaan langsung", ["periksa"]),
        (None, "Tender Cepat", ["periksa"]),
        (None, "Non-Tender (Pengadaan Langsung)", ["periksa"]),
        (None, "Tender, pascakualifikasi", []),
        ("tender", "ePurchasing", ["salah"]),
        (APPOINTED, "Penunjukan langsung setelah tender gagal", []),
    ],
)
def test_free_text_that_names_another_method(method, text, levels):
    found = OFFICE.check(plan(method, sop="proses-utama", metode_pemilihan=text))
    assert [one.tingkat for one in found if one.id == "metode-lain-dari-yang-dijalani"] == levels


def test_list_methods():
    options = list_methods(OFFICE.engine, "2025-04-29", {"jenis": "konsultansi", "pagu": "Rp150.000.000"})
    assert [one.metode for one in options if one.boleh] == ["seleksi", APPOINTED, "swakelola"]
    assert all(one.alasan and one.pasal.startswith("Pasal") for one in options)
    assert (options[0].dicakup, options[-1].dicakup) == (True, False)
    with pytest.raises(InputError, match="Pagu"):
        list_methods(OFFICE.engine, "2025-04-29", {"jenis": "barang"})


def test_office_overrides_a_threshold_everywhere(tmp_path):
    office = open_office(tmp_path, parameter="parameter: [{id: batas_langsung_barang, nilai: 40000000}]")
    (fit,) = office.engine.evaluate(plan(DIRECT)).keputusan
    assert (fit.nilai, fit.dasar) == ("tidak-sesuai", "setelan-lokal")
    old = plan(None, sop="persiapan-pemilihan", hps=45 * JUTA, metode_pemilihan="Pengadaan langsung")
    assert "pengadaan-langsung-di-atas-batas" in [one.id for one in office.check(old)]
    old |= {"regulasi": "berlaku", "fakta": {"katalog_elektronik": "tidak-tersedia"}}
    assert decide(old, office.engine)["pengadaan-langsung"] == "tender-seleksi"


OWN = """
sop: {name}
judul: Sayembara
prosedur: {{rujukan: metode-nasional, jika: paket.metode = lainnya dan paket.pagu > {least}}}
kolom: [{{judul: PPK, peran: ppk}}]
baris: [{{label: "1", kegiatan: Berkontrak, panggil: [{{sop: pelaksanaan-kontrak, mulai: "{row}"}}]}}]
"""


def test_procedure_joins_another_sop_at_a_row(tmp_path):
    files = {name: OWN.format(name=name, least=least, row=11) for name, least in (("kecil", 0), ("besar", JUTA))}
    engine = open_office(tmp_path, **files).engine
    for sop in ("proses-utama", "kecil", "besar"):
        assert engine.evaluate(plan("lainnya", pagu=JUTA, sop=sop)).jalur[:2] == ("kecil/1", "pelaksanaan-kontrak/11")
    with pytest.raises(EvaluationError, match="sama-sama berlaku"):
        engine.evaluate(plan("lainnya", sop="proses-utama"))


def test_unknown_entry_row_is_refused(tmp_path):
    with pytest.raises(RuleError, match="pelaksanaan-kontrak/99"):
        _ = open_office(tmp_path, salah=OWN.format(name="salah", least=0, row=99)).engine


@pytest.mark.parametrize(
    ("more", "place"),
    [({}, "paket.hps"), ({"penyedia": [{"nama": "CV Uji", "penawaran": {"harga": 55 * JUTA}}]}, "isian.kontrak.nilai")],
)
def test_why_not_changes_the_value_that_counts(more, place):
    (way,) = why_not(OFFICE.engine, plan(DIRECT, pagu=90 * JUTA, hps=60 * JUTA) | more, f"{FORM}=kuitansi").ways
    assert [(one.place, one.menjadi) for one in way.perubahan] == [(place, 50 * JUTA)]


@pytest.mark.parametrize("day", LAWS)
def test_every_lawful_method_has_exactly_one_procedure(day):
    kinds, forms = f"{GOODS} konstruksi konsultansi".split(), ("paling-sederhana", "spk", "surat-perjanjian")
    for kind, pagu, form in product(kinds, (50 * JUTA, 50 * JUTA + 1), forms):
        options = list_methods(OFFICE.engine, day, {"jenis": kind, "pagu": pagu, "bentuk_kontrak": form})
        assert [one.metode for one in options if one.boleh and not one.dicakup] == []


@pytest.mark.parametrize("law", [{}, {"regulasi": "berlaku"}])
@pytest.mark.parametrize(
    ("method", "millions"), [(DIRECT, 5), (DIRECT, 150), (DIRECT, 900), (CATALOGUE, 300), ("tender", 900)]
)
def test_starting_at_the_national_contract_decides_the_method_first(method, millions, law):
    part, whole = (
        OFFICE.engine.evaluate(plan(method, pagu=millions * JUTA, sop=sop) | law)
        for sop in ("kontrak-nasional", "tahap-kontrak")
    )
    assert (part.status, part.jalur, part.keputusan) == (whole.status, whole.jalur, whole.keputusan)
