"""A rerun names the drafts that its case no longer makes, and deletes nothing."""

import re
import shutil
from pathlib import Path

import pytest

from pbj_rules.cli.main import main
from pbj_rules.runtime.resources import samples_directory

MET = samples_directory() / "mulai/kuorum-terpenuhi.yaml"
OTHER = samples_directory() / "mulai/audit-30-hari.yaml"
DIRECT = samples_directory() / "pengadaan-langsung/spk-lengkap-barang.yaml"
OF_THE_WINNER = [
    "03-ba-evaluasi.docx",
    "04-ba-klarifikasi-negosiasi.docx",
    "05-bahp.docx",
    "06-ba-penetapan-pemenang.docx",
    "07-pengumuman-pemenang.docx",
    "08-laporan-hasil-pemilihan.docx",
]


@pytest.fixture
def failed(tmp_path):
    """The same case with two bids."""
    file = tmp_path / "gagal.yaml"
    two_bids = "jumlah_penawaran: 2\n  jumlah_penawaran_perpanjangan: 2"
    file.write_text(re.sub("jumlah_penawaran: 3 .*", two_bids, MET.read_text("utf-8")), "utf-8")
    return file


@pytest.fixture
def run(tmp_path, capsys):
    """A function that runs a command into one folder, and returns the leftovers that it names."""

    def run_command(*arguments, command="run"):
        assert main([command, *map(str, arguments), "--out", str(tmp_path / "keluaran")]) == 0
        lines = [line for line in capsys.readouterr().err.splitlines() if "tidak lagi dibuat" in line]
        return re.findall(r"[\w.-]+\.(?:docx|pdf)", " ".join(lines))

    return run_command


def list_files(folder: Path):
    return {file: file.read_bytes() for file in folder.rglob("*.docx")}


@pytest.mark.parametrize("flags", [(), ("--json",), ("--zip",), ("--only", "bapp")])
def test_the_other_outcomes_drafts_are_named_and_kept(run, failed, tmp_path, flags):
    assert run(MET) == []
    before = list_files(tmp_path)
    assert run(failed, *flags) == OF_THE_WINNER
    after = list_files(tmp_path)
    assert all(after[file] == content for file, content in before.items() if file.name in OF_THE_WINNER)


def test_the_way_back_names_the_minutes_of_failure_with_their_pdf(run, failed, tmp_path):
    run(failed)
    (tmp_path / "keluaran/03-ba-tender-gagal.pdf").write_bytes(b"%PDF")
    assert run(MET) == ["03-ba-tender-gagal.docx", "03-ba-tender-gagal.pdf"]


def test_each_of_several_cases_is_looked_for_in_its_own_folder(run, failed):
    assert run(MET, OTHER) == []
    assert run(failed, OTHER) == OF_THE_WINNER


def test_a_review_names_its_old_drafts(run, failed):
    assert run(MET, command="review") == run(MET, command="review") == []
    assert run(failed, command="review") == [name.replace(".docx", "-draf.docx") for name in OF_THE_WINNER]


def test_no_other_file_is_called_a_leftover(run, tmp_path):
    folder = tmp_path / "keluaran"
    assert run(OTHER) == run(DIRECT, "--only", "rancangan-kontrak") == run(DIRECT) == run(MET) == []
    (folder / "99-catatan.docx").write_bytes(b"bukan Word")
    shutil.copy(folder / "05-bahp.docx", folder / "untuk kepala dinas.docx")
    shutil.copy(folder / "05-bahp.docx", folder / "05-bahp.baru.docx")
    assert run(MET, "--only", "bapp") == run(DIRECT) == []
