"""The cases that programs send to the API."""

from pbj_rules.runtime.resources import samples_directory

SAMPLE = samples_directory() / "prakualifikasi" / "gagal-dengan-laporan-lengkap.yaml"
CASE = {"kasus": "prakualifikasi-1", "sop": "prakualifikasi", "tanggal": "2020-04-01"}
