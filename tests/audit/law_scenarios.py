"""The samples as scenarios of a national law."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from attrs import evolve

from pbj_rules.audit.mutation.scenarios import Scenarios
from pbj_rules.engine.model import Engine
from pbj_rules.engine.regulation.layers import read_layers
from pbj_rules.runtime.resources import DEFAULT_REGULATION, cases_in, rules_directory, samples_directory

# Answers to what only another law asks, so that a sample goes the way that it was written for.
NOTHING_BESIDES: Final[Mapping[str, tuple[Any, ...]]] = {
    "kebutuhan_strategis": (False,),
    "katalog_elektronik": ("tidak-tersedia",),
    "katalog_tercantum": (True,),
    "sebab_gagal": ("tidak-ada",),
    "tender_ulang": (False,),
    "prakualifikasi_ulang": (False,),
    "negosiasi_tercapai": (True,),
    "sanggah_banding": ("tidak-ada",),
    "metode_kualifikasi": ("pascakualifikasi",),
    "hasil_pembahasan_reviu": ("ppk-sependapat",),
    "penyedia_terdekat": ("kabupaten-kota",),
    "tanggal_pengumuman": (date(2026, 11, 2),),
    "pemilik_manfaat_sama": (False,),
    "sebab_prakualifikasi_gagal": ("yang-lulus-kurang",),
    "sanggah_kualifikasi": ("tidak-ada",),
    "penawaran_lulus": ("lainnya",),
    "penawaran_ulang": (False,),
    "jawaban_pa": ("menetapkan",),
    "pa_merangkap_ppk": (False,),
    "dokumen_pemilihan_salah": (True,),
}

# A waiting result hides the status that its rows set, so a method's sample is also answered to its end.
TO_THE_END: Final[Mapping[str, Any]] = {
    "dokumen_lengkap": True,
    "hasil_penawaran": "disepakati",
    "sebab_gagal_tender_cepat": "tidak-ada",
    "hasil_disetujui": True,
    "anggaran_tersedia": True,
    "hasil_sesuai": True,
    "administrasi_sesuai": True,
}


def scenarios_under(law: str, engine: Engine) -> Scenarios:
    """The samples of a law, of those beneath it and of the methods, which every law has; all decided by that law."""
    regulation = engine.regulations[law]
    older = {DEFAULT_REGULATION, *(layer.id for layer in read_layers(rules_directory() / law).layers)}
    cases = {}
    for path in cases_in(samples_directory()):
        case = engine.read(path)
        named = engine.ruling(case).regulation.id
        if named in older or case.paket.get("metode"):
            answers = case.fakta if named == law else {**NOTHING_BESIDES, **case.fakta}
            asked = {name: one for name, one in answers.items() if name in regulation.fakta}
            cases[f"{path.parent.name}/{path.stem}"] = evolve(case, regulasi=law, fakta=asked)
    given = Scenarios.from_cases(cases, regulation)
    finished = {}
    for name, case in cases.items():
        if case.paket.get("metode") and given.accepted[name].menunggu:
            more = {key: (*case.fakta.get(key, ()), one) for key, one in TO_THE_END.items() if key in regulation.fakta}
            finished[f"{name}-selesai"] = evolve(case, fakta={**case.fakta, **more})
    return Scenarios(cases | finished, {**given.accepted, **Scenarios.from_cases(finished, regulation).accepted})
