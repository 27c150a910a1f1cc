"""A sample, and a successor to one of its officials."""

from pbj_rules.runtime.resources import samples_directory
from tests.support.yaml_files import load_yaml

SAMPLE = load_yaml((samples_directory() / "proses-utama" / "tender-yang-diketik.yaml").read_text("utf-8"))
DETAILS = {"pangkat": "Penata", "jabatan": "PPK", "sk": "SK 1", "alamat": "Jalan Satu", "instansi": "Dinas"}
NEW = {"nama": "Budi Baru", "nip": "000000000000000902", **DETAILS}
