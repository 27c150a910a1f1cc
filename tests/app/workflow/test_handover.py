"""A tendered building is handed over twice, and its receipts name the treasurer."""

import pytest

from pbj_rules.app.editor.sheet import Sheet
from pbj_rules.documents.ooxml.opened import open_paper
from pbj_rules.documents.ooxml.wording import paragraphs_in
from pbj_rules.runtime.resources import samples_directory
from tests.app.questions import issue_asked
from tests.support.yaml_files import load_yaml


def begin(desk, kind, **more):
    about = {"nama": "Pagar", "jenis": kind, "pagu": 850_000_000}
    facts = {"hasil_disetujui": True, "anggaran_tersedia": True}
    file = {"kasus": "a", "sop": "pelaksanaan-kontrak", "tanggal": "2020-06-01", "paket": about, "fakta": facts}
    desk.begin(file | more, "Staf")
    return desk.answer(1, "Staf", "hasil_sesuai", True)


@pytest.mark.parametrize(
    ("kind", "typed", "handover"),
    [("konstruksi", {}, "bast-pertama"), ("barang", {}, "bast"), ("konstruksi", {"bast": {"tempat": "Aula"}}, "bast")],
)
def test_construction_gets_the_first_handover_unless_the_plain_one_is_begun(desk, kind, typed, handover):
    package = begin(desk, kind, isian=typed)
    assert [one.id for one in package.papers if one.id.startswith("bast")] == [handover]


def test_the_receipt_names_a_known_treasurer(desk):
    package = begin(desk, "barang", pejabat={"bendahara": {"nama": "Eka Kenari", "nip": "198001012005011005"}})
    assert "Eka Kenari" in Sheet(package, "ba-pembayaran").html


def test_the_final_handover_cites_the_number_that_the_register_gave_the_first(desk):
    case = load_yaml((samples_directory() / "proses-utama/pengadaan-lengkap-jalan.yaml").read_bytes())
    del case["isian"]["bast-pertama"]["nomor"]
    desk.begin(case, "Staf")
    first = desk.issue(1, "Staf", "bast-pertama")
    (last,) = issue_asked(desk, 1, ["bast-akhir"], "pembayaran-belum-terbit", "adendum-belum-terbit")
    assert f"Pertama Nomor {first.nomor} tanggal" in " ".join(paragraphs_in(open_paper(last.content)))
