"""Cases that the tests of the workflow begin with."""

from pathlib import Path

from pbj_rules.inputs.places import with_values
from tests.app.packages_in_work import WHO, load_unnumbered
from tests.support.yaml_files import load_yaml

SAMPLES = Path(__file__).parents[3] / "samples"
FAILED = SAMPLES / "tender-seleksi/gagal-dengan-berita-acara-lengkap.yaml"
ORDER, STAGES = "isian.nota-pesanan.rincian", "isian.jadwal-pemilihan.tahapan"


def begin(desk, sample, values=()):
    return desk.begin(with_values(load_unnumbered(sample), dict(values)), WHO).id


def load_tender():
    return load_yaml((Path(__file__).with_name("inputs") / "tender-dini.yaml").read_bytes())
