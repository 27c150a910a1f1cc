"""An engine that an earlier release pickled works, or is refused with a remedy. Its cases and results load."""

import io
import os
import pickle
import subprocess
import sys
import tarfile
from pathlib import Path

import pytest

from pbj_rules import Engine, InputError, why_not

HOME = Path(__file__).parents[2]
CASE = {
    "kasus": "a",
    "sop": "prakualifikasi",
    "tanggal": "2020-04-01",
    "fakta": {"jumlah_peserta": 5, "jumlah_lulus": 2},
}
DUMP = f"""
import pickle, sys, pbj_rules
engine = pbj_rules.Engine.default()
case = engine.read({CASE})
result = engine.evaluate(case)
sys.stdout.buffer.write(pickle.dumps([pickle.dumps(value) for value in (engine, case, result)]))
"""


def pickle_with(release, folder):
    """Return the pickles of an engine, a case and a result. The first release could pickle no engine."""
    command = ["git", "archive", release, "pbj_rules", "rules", "doc_templates", "samples"]
    archive = subprocess.run(command, cwd=HOME, capture_output=True, check=False)
    if archive.returncode:
        pytest.skip("needs the repository's history")
    with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
        files.extraction_filter = getattr(tarfile, "data_filter", None)
        files.extractall(folder)
    variables = os.environ | {"PYTHONPATH": str(folder), "PBJ_CACHE": str(folder / "cache")}
    dumped = subprocess.run([sys.executable, "-c", DUMP], cwd=folder, env=variables, capture_output=True, check=True)
    return pickle.loads(dumped.stdout)


@pytest.mark.filterwarnings("ignore:.* is deprecated; use :DeprecationWarning")  # a pickle names the old modules
@pytest.mark.parametrize(
    "release",
    [
        *(pytest.param(commit, marks=pytest.mark.lama) for commit in ("0be4d61", "e8163de", "194497f", "c3be5f4")),
        "e39252f",
    ],
)
def test_an_older_engine_is_refused_with_a_remedy(release, tmp_path):
    engine, case, result = pickle_with(release, tmp_path)
    with pytest.raises(InputError, match=r"rilis lama.*Engine\.default"):
        pickle.loads(engine)
    if release == "e39252f":
        assert Engine.default().evaluate(pickle.loads(case)).status == pickle.loads(result).status == "gagal"


def test_an_engine_of_0_6_0_works(tmp_path):
    engine, case, _ = map(pickle.loads, pickle_with("1069172", tmp_path))
    assert engine.evaluate(case, perbedaan=True).status == "gagal"
    assert why_not(engine, case, "kuorum-lulus=terpenuhi").ways
