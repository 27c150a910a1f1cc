"""A program reads a decision, a finding or an error without knowing the procedure."""

import json

import pytest

from pbj_rules import InputError, with_values
from tests.office.hosting.cases import AUDIT, FAILED, SHORT, TENDER, prepare_hosted

EXTENSION = "kuorum-penawaran-perpanjangan"
WHOLE = {
    **TENDER,
    "sop": "proses-utama",
    "fakta": {
        **TENDER["fakta"],
        "perlu_asistensi": False,
        "spek_rab_disetujui": True,
        "perlu_pendampingan": False,
        "dokumen_lengkap": True,
        "metode_kualifikasi": "pascakualifikasi",
    },
}


@pytest.mark.parametrize("case", [TENDER, SHORT, AUDIT], ids=["bypassed", "awaited", "ended"])
def test_an_undecided_decision_gives_the_default(case):
    result = prepare_hosted(case).result
    assert result.get_decision(EXTENSION, None) is None
    assert result.get_decision(EXTENSION, default="belum") == "belum"


def test_the_default_hides_neither_a_decision_nor_a_misspelt_id():
    result = prepare_hosted(FAILED).result
    assert result.get_decision(EXTENSION, None).nilai == "gagal"
    with pytest.raises(InputError, match="tidak dikenal"):
        result.get_decision("kuorum_penawaran", None)


@pytest.mark.parametrize(
    ("case", "decision", "cause"),
    [
        (TENDER, EXTENSION, "tidak diambil: jalur kasus ini tidak melaluinya"),
        (TENDER, "masa-audit", "tidak diambil: jalur kasus ini tidak melaluinya"),
        (WHOLE, "kuorum-peserta", "tidak diambil: jalur kasus ini tidak melaluinya"),
        (WHOLE, "surat-perintah", "belum diambil: kasus masih menunggu `ada_sanggah`"),
        (TENDER | {"berlanjut": True}, "surat-perintah", "belum diambil: kasus masih menunggu `ada_sanggah`"),
        (SHORT, EXTENSION, "belum diambil: kasus masih menunggu `jumlah_penawaran_perpanjangan`"),
        (FAILED, "sanggah", "tidak diambil: kasus berakhir `gagal` tanpa melaluinya"),
    ],
)
def test_the_error_tells_a_bypassed_step_from_an_awaited_one(case, decision, cause):
    with pytest.raises(InputError) as raised:
        prepare_hosted(case).result.get_decision(decision)
    (problem,) = raised.value.problems
    assert (problem.kode, problem.message) == ("keputusan-belum-diambil", f"keputusan `{decision}` {cause}")


def test_decisions_and_findings_give_their_part_of_the_result():
    result = prepare_hosted(with_values(TENDER, {"paket.pagu": "800000000,50"})).result
    plain = json.loads(result.to_json())
    assert result.pemeriksaan
    assert [decision.to_dict() for decision in result.keputusan] == plain["keputusan"]
    assert [finding.to_dict() for finding in result.pemeriksaan] == plain["pemeriksaan"]


def test_the_text_of_an_error_names_each_missing_path_once():
    with pytest.raises(InputError) as raised:
        prepare_hosted(TENDER | {"paket": {"jenis": "barang", "pagu": 900_000_000}}).render(final=True)
    paths = [problem.path for problem in raised.value.problems]
    lines = str(raised.value).splitlines()
    assert paths.count("paket.nama") > 1
    assert [line.partition(":")[0] for line in lines] == list(dict.fromkeys(paths))
    assert str(raised.value).count("paket.nama") == 1
