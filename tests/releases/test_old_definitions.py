"""An office's definisi.yaml from before `temuan.tingkat` still opens, and the checks that it lists ask."""

import pytest

from pbj_rules import Office, with_values
from pbj_rules.cli.init import write_office
from tests.office.old_folders import CASE, load
from tests.support.answering import plan_answers, refuse

OWN, SHIPPED = "pokja-sesudah-permohonan", "pokja-ditetapkan-sebelum-permohonan"
OWN_CHECK = f"""
pemeriksaan:
  - id: {OWN}
    tingkat: periksa
    dasar: [urutan]
    bila: sk-pokja.tanggal > permohonan-pemilihan.tanggal
    pesan: "Pokja baru ditetapkan {{sk-pokja.tanggal}}."
"""
pytestmark = pytest.mark.parametrize(("check", "day"), [(OWN, "2020-06-10"), (SHIPPED, "2020-06-05")])


def open_office(folder, definitions):
    write_office(folder)
    (folder / "aturan").mkdir(exist_ok=True)
    (folder / "aturan" / "pemeriksaan.yaml").write_text(OWN_CHECK, encoding="utf-8")
    (folder / "definisi.yaml").write_text(definitions, encoding="utf-8")
    return Office.open(folder)


def build_case(day):
    return with_values(load(CASE), {"isian.sk-pokja.tanggal": day})


def issue(office, case):
    (paper,) = office.render(case, ["sk-pokja"], final=True)
    return paper


def test_an_unlisted_check_is_a_note(same_path, check, day):
    office = open_office(same_path, "temuan: {perlu_alasan: [], perlu_dipastikan: []}")
    paper = issue(office, build_case(day))
    assert check in [warning.pemeriksaan for warning in paper.peringatan]


@pytest.mark.parametrize("key", ["perlu_alasan", "perlu_dipastikan"])
def test_a_listed_check_asks(same_path, key, check, day):
    lists = {"perlu_alasan": "pembayaran-nihil", "perlu_dipastikan": "status-pph-tahun-lalu"}
    lists[key] += f", {check}"
    lines = [f"  {name}: [{checks}]\n" for name, checks in lists.items()]
    office, case = open_office(same_path, "temuan:\n" + "".join(lines)), build_case(day)

    (question,) = refuse(lambda: issue(office, case))

    assert question.path.startswith(f"alasan.{check}-k")
    assert issue(office, with_values(case, plan_answers([question]))).nomor
