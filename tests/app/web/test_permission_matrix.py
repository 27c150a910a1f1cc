"""Every role against every route. A new route needs one line in MATRIX."""

import re
from pathlib import Path
from random import Random
from types import SimpleNamespace

import pytest
from starlette.testclient import TestClient

from pbj_rules.app.packages.policy import load_policy
from pbj_rules.app.web import app
from pbj_rules.office.model import Office, get_parts
from tests.app.admin.proposals import QUORUM
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.support.staff import GROUP, PASSWORD, UNIT, create_staffed_desk, load_tender
from tests.support.trials import sizes

# Who is let through once duties are separated. `pemilik` has the server's own key, `tamu` none.
ROLES = set(load_policy(get_parts(Office.open())).peran)
ACCOUNTS = ROLES | {"ppk-lain", "pokja-lain", "tanpa-peran"}
KNOWN = ACCOUNTS | {"pemilik"}
PUBLIC = KNOWN | {"tamu"}
ADMINS = {"pemilik", "administrator"}
ASSIGNERS = ADMINS | {"ukpbj"}
REVIEWERS = {"pemilik", "hukum"}
STAFF = KNOWN - {"hukum", "auditor", "administrator", "tanpa-peran"}
READERS = KNOWN - {"ppk-lain", "pokja-lain", "administrator", "tanpa-peran"}  # of the package
EDITORS = READERS & STAFF
CREATORS = EDITORS - {"pokja"}  # of a package that has no working group yet
# {paper} and {kode} are the issued HPS.
REPORTERS = {"pemilik", "ukpbj"}
SECRET_READERS = {"pemilik", "ppk", "pa-kpa", "pokja", "pejabat-pengadaan", "staf", "pptk", "hukum", "auditor"}
REVIEW_READERS = SECRET_READERS - {"staf", "pptk"}  # a review also quotes the bids
OFFICE_READERS = REVIEWERS | {"ukpbj", "auditor"}
SECRET_EDITORS = SECRET_READERS & STAFF
REMARKERS = (REVIEW_READERS & STAFF) | REVIEWERS

ANSWER = {"fakta": "perlu_pendampingan", "nilai": "tidak"}
CASE = {"kasus": "baru", "sop": "prakualifikasi", "tanggal": "2020-07-06", "paket": {"perangkat_daerah": UNIT}}
PERSON = {"masuk": "baru", "nama": "Baru", "sandi": PASSWORD}
CELL = "isian.hps.rincian[1].uraian"

# Route, who may, and a body that gets past validation: JSON beneath /api, else a form; for GET, the query.
MATRIX = [
    ("GET /api/sehat", PUBLIC),
    ("GET /masuk", set()),  # the login form is itself a 401
    ("POST /masuk", PUBLIC, {"nama": "ppk", "sandi": PASSWORD}),
    ("POST /keluar", PUBLIC),
    ("GET /berhenti", set()),  # only with `pbj serve --buka`: test_desktop.py
    ("POST /berhenti", set()),
    ("GET /sandi", ACCOUNTS),
    ("POST /sandi", ACCOUNTS),
    ("GET /", KNOWN),
    ("GET /baru", KNOWN),
    ("GET /belanja", STAFF),
    ("POST /belanja", STAFF),
    ("GET /paket/{number}/belanja", READERS),
    ("GET /paket/{number}/pagu", READERS),
    ("POST /paket/{number}/pagu", EDITORS),
    ("GET /paket/{number}/jumlah", READERS, {"p": "isian.hps.rincian[2].harga_satuan"}),
    ("POST /paket/{number}/jumlah", EDITORS),
    ("GET /ringkasan", KNOWN),
    ("GET /api/ringkasan", KNOWN),
    ("GET /rekap", KNOWN),
    ("GET /api/rekap", KNOWN),
    ("GET /api/rekap.xlsx", KNOWN),
    ("GET /daftar.xlsx", KNOWN),
    ("GET /api/daftar.xlsx", KNOWN),
    ("GET /laporan", KNOWN),
    ("POST /laporan", REPORTERS, {"periode": "Januari", "tahun": 2019}),
    ("POST /api/laporan", REPORTERS, {"dari": "2019-01-01", "sampai": "2019-01-31"}),
    ("GET /api/pihak", KNOWN),
    ("GET /paket/{number}/naskah/{paper}/pihak", READERS),
    ("POST /paket/{number}/naskah/{paper}/pihak", SECRET_EDITORS, {"tempat": "penyedia[1]", "kunci": "a"}),
    ("POST /api/kasus/{kasus}/pihak", EDITORS, {"tempat": "penyedia[1]", "kunci": "a"}),
    ("GET /impor", KNOWN),
    ("GET /daftar-hitam", KNOWN),
    ("GET /peraturan", KNOWN),
    ("GET /peraturan/{name}", KNOWN),
    ("GET /usulan", KNOWN),
    ("GET /api/usulan", KNOWN),
    ("GET /api/aturan", KNOWN),
    ("GET /usulan/baru", REVIEWERS, {"usulan": 1}),
    ("POST /usulan/baru", REVIEWERS),
    ("POST /api/usulan", REVIEWERS),
    ("PUT /api/usulan/{usulan}", REVIEWERS),
    ("GET /usulan/{usulan}", OFFICE_READERS, {"paket": 1}),
    ("GET /api/usulan/{usulan}", OFFICE_READERS),
    ("GET /api/usulan/{usulan}/kasus/{kasus}", OFFICE_READERS),
    ("GET /api/usulan/{usulan}/lembar.docx", OFFICE_READERS),
    ("POST /usulan/{usulan}/setuju", REVIEWERS),
    ("POST /api/usulan/{usulan}/setuju", REVIEWERS, {"ke": "a"}),
    ("POST /usulan/{usulan}/tarik", REVIEWERS, {"alasan": "a"}),
    ("POST /api/usulan/{usulan}/tarik", REVIEWERS, {"alasan": "a"}),
    ("GET /templat", KNOWN),
    ("GET /templat/{name}", KNOWN),
    ("GET /templat/{name}.docx", KNOWN),
    ("GET /verifikasi", KNOWN),
    ("GET /nomor", KNOWN),
    ("GET /api/nomor", KNOWN),
    ("GET /api/nomor.xlsx", KNOWN),
    ("POST /api/impor", STAFF),
    ("GET /proses/{job}", set()),  # only whoever started it: test_jobs.py
    ("GET /api/proses/{job}", set()),
    ("GET /paket/{number}/lampiran", READERS),
    ("GET /api/kasus/{kasus}/lampiran", READERS),
    ("GET /api/kasus/{kasus}/arsip.zip", READERS),
    ("POST /paket/{number}/lampiran", EDITORS),
    ("POST /api/kasus/{kasus}/lampiran", EDITORS),
    ("GET /api/kasus/{kasus}/lampiran/{lampiran}", SECRET_READERS),
    ("DELETE /api/kasus/{kasus}/lampiran/{lampiran}", SECRET_EDITORS),
    ("POST /paket/{number}/lampiran/{lampiran}/hapus", SECRET_EDITORS, {"alasan": "a"}),
    ("POST /verifikasi", KNOWN),
    ("POST /api/verifikasi", KNOWN),
    ("GET /api/openapi.json", KNOWN),
    ("POST /api/evaluasi", KNOWN, CASE),
    ("POST /api/evaluasi/keputusan/{keputusan}", KNOWN, {"tanggal": "2027-03-01"}),
    ("POST /api/evaluasi/naskah.zip", KNOWN, CASE),
    ("GET /api/kasus", KNOWN),
    ("GET /api/register", KNOWN),
    ("GET /api/peristiwa", KNOWN),
    ("GET /api/deret", KNOWN),
    ("GET /api/verifikasi/{kode}", KNOWN),
    ("GET /api/pemisahan-tugas", KNOWN),
    ("GET /bantuan", KNOWN),
    ("GET /kantor", KNOWN),
    ("GET /kantor/lambang.png", KNOWN),
    ("POST /cadangan/pulihkan", ADMINS),
    ("GET /kantor/mulai", ADMINS),
    ("POST /kantor/mulai", ADMINS),
    ("GET /kantor/kop", ADMINS),
    ("POST /kantor/kop", ADMINS),
    ("GET /kantor/unit", ADMINS),
    ("POST /kantor/unit", ADMINS),
    ("GET /kantor/pejabat", ADMINS),
    ("POST /kantor/pejabat", ADMINS),
    ("GET /kantor/pola", ADMINS),
    ("POST /kantor/pola", ADMINS),
    ("POST /kantor/hukum", ADMINS),
    ("POST /kantor/pajak", ADMINS),
    ("POST /kantor/tanpa-contoh", ADMINS),
    ("POST /api/kantor/mulai", ADMINS),
    ("POST /api/kantor/lambang", ADMINS),
    ("POST /api/kantor/tanpa-contoh", ADMINS),
    ("GET /api/kantor", ADMINS),
    ("PATCH /api/kantor", ADMINS, {"regulasi": "tidak-ada"}),
    ("GET /paket/{number}/pemenang", READERS),
    ("POST /paket/{number}/pemenang", EDITORS, {"ke": 1, "revisi": 1, "tanggal": "2020-06-01", "sebab": "mundur"}),
    ("GET /paket/{number}/hukum", READERS),
    ("GET /api/kasus/{kasus}/hukum", READERS),
    ("POST /paket/{number}/hukum", EDITORS, {"regulasi": "berlaku", "revisi": 1, "alasan": "a"}),
    ("POST /api/kasus/{kasus}/hukum", EDITORS, {"regulasi": "berlaku", "alasan": "a"}),
    ("GET /orang", ADMINS),
    ("GET /cadangan", ADMINS),
    ("GET /peristiwa", ADMINS | {"auditor"}),
    ("GET /api/akun/{number}/kunci", ADMINS),
    ("DELETE /api/akun/{number}/kunci/{kunci}", ADMINS),
    ("POST /orang/{number}/kunci/{kunci}/cabut", ADMINS),
    ("GET /api/akun", ADMINS),
    ("POST /orang", ADMINS, PERSON),
    ("POST /api/akun", ADMINS, PERSON),
    ("POST /orang/{number}", ADMINS),
    ("POST /orang/{number}/kunci", ADMINS),
    ("POST /api/akun/{number}/kunci", ADMINS),
    ("POST /cadangan", ADMINS),
    ("POST /api/cadangan", ADMINS),
    ("POST /daftar-hitam", ADMINS),
    ("GET /templat/surat/baru", ADMINS),
    ("POST /templat/surat/baru", ADMINS),
    ("POST /api/templat", ADMINS),
    ("POST /api/templat/tanda", ADMINS),
    ("POST /api/templat/pratinjau", ADMINS),
    ("POST /templat/{name}", ADMINS),
    ("POST /templat/{name}/pemakaian", ADMINS),
    ("POST /templat/{name}/bawaan", ADMINS),
    ("PATCH /api/akun/{number}", ADMINS, {"unit": []}),
    ("POST /pemisahan-tugas", ADMINS, {"aktif": False}),
    ("POST /api/pemisahan-tugas", ADMINS, {"aktif": False}),
    ("POST /nomor/lanjut", ADMINS),
    ("POST /nomor/nama", ADMINS),
    ("POST /nomor/alias", ADMINS),
    ("POST /nomor/tanpa-asli", ADMINS),
    ("POST /api/deret/lanjut", ADMINS),
    ("POST /api/deret/nama", ADMINS),
    ("POST /api/deret/alias", ADMINS),
    ("POST /api/deret/tanpa-asli", ADMINS),
    ("POST /paket/{number}/kelompok", ASSIGNERS, {"kelompok": GROUP}),
    ("POST /api/kasus/{kasus}/kelompok", ASSIGNERS, {"kelompok": GROUP}),
    ("POST /contoh", EDITORS),
    ("GET /contoh", KNOWN),
    ("GET /contoh/{skenario}", KNOWN),
    ("GET /contoh/{skenario}/{kasus}", KNOWN),
    ("POST /contoh/{skenario}", {"pemilik", "ukpbj"}),  # it answers for the verifier
    ("POST /impor", STAFF),
    ("POST /baru", CREATORS, {"nama": "Baru", "perangkat_daerah": UNIT}),
    ("POST /api/kasus", CREATORS, CASE),
    ("POST /api/kasus/{kasus}/salinan", CREATORS, {"nama": "Salinan"}),
    ("GET /paket/{number}", READERS),
    ("GET /api/metode", KNOWN, {"jenis": "barang", "pagu": "45 juta"}),
    ("GET /paket/{number}/metode", READERS),
    ("GET /api/kasus/{kasus}/metode", READERS),
    ("POST /paket/{number}/metode", EDITORS, {"metode": "tender"}),
    ("POST /paket/{number}/metode/dasar", EDITORS),
    ("POST /api/kasus/{kasus}/metode", EDITORS, {"metode": "tender"}),
    ("GET /paket/{number}/putaran", READERS),
    ("GET /paket/{number}/putaran/baru", READERS),
    ("GET /paket/{number}/keadaan", READERS),
    ("GET /api/kasus/{kasus}/putaran", READERS),
    ("POST /paket/{number}/putaran/baru", EDITORS),
    ("POST /paket/{number}/putaran/urung", EDITORS),
    ("POST /paket/{number}/keadaan", EDITORS, {"keadaan": "dibuka", "alasan": "a"}),
    ("POST /api/kasus/{kasus}/putaran", EDITORS, {"langkah": "tender-ulang"}),
    ("POST /api/kasus/{kasus}/putaran/urung", EDITORS),
    ("POST /api/kasus/{kasus}/keadaan", EDITORS, {"keadaan": "dibuka", "alasan": "a"}),
    ("GET /paket/{number}/riwayat", READERS),
    ("GET /paket/{number}/berkas", READERS),
    ("GET /paket/{number}/impor", READERS),
    ("GET /paket/{number}/aturan", READERS),
    ("GET /paket/{number}/pejabat", READERS),
    ("GET /paket/{number}/terbit", READERS),
    ("GET /paket/{number}/jadwal", READERS),
    ("GET /paket/{number}/jadwal.svg", READERS),
    ("GET /paket/{number}/jadwal.ics", READERS),
    ("GET /paket/{number}/jadwal.xlsx", READERS),
    ("GET /paket/{number}/ubah/{fact}/{visit}", READERS),
    ("GET /paket/{number}/ke", READERS, {"p": CELL}),
    ("GET /paket/{number}/lanjut", READERS, {"naskah": "hps"}),
    ("GET /api/kasus/{kasus}", READERS),
    ("GET /api/kasus/{kasus}/riwayat", READERS),
    ("GET /api/kasus/{kasus}/aturan", READERS),
    ("GET /api/kasus/{kasus}/terbit", READERS),
    ("GET /api/kasus/{kasus}/jadwal", READERS),
    ("GET /api/kasus/{kasus}/jadwal.svg", READERS),
    ("GET /api/kasus/{kasus}/jadwal.ics", READERS),
    ("GET /api/kasus/{kasus}/jadwal.xlsx", READERS),
    ("POST /paket/{number}/jawaban", EDITORS, {**ANSWER, "kunjungan": 1}),
    ("POST /paket/{number}/ubah/{fact}/{visit}", EDITORS, {**ANSWER, "kunjungan": 1}),
    ("POST /paket/{number}/identitas", EDITORS),
    ("POST /paket/{number}/berlanjut", EDITORS),
    ("POST /paket/{number}/alasan", EDITORS, {"pemeriksaan": "hps-melebihi-pagu"}),
    ("POST /paket/{number}/pelengkap", EDITORS, {"naskah": "daftar-hadir"}),
    ("GET /api/kasus/{kasus}/pelengkap", READERS),
    ("POST /api/kasus/{kasus}/pelengkap", EDITORS, {"naskah": "daftar-hadir"}),
    ("POST /api/kasus/{kasus}/naskah/{paper}/hapus", SECRET_EDITORS),
    ("POST /paket/{number}/naskah/{paper}/hapus", EDITORS, {"revisi": 1}),
    ("POST /paket/{number}/jadwal", EDITORS, {"baris": "a", "kunjungan": 1, "revisi": 1}),
    ("POST /api/kasus/{kasus}/jadwal", EDITORS, {"baris": "a"}),
    ("POST /paket/{number}/riwayat", EDITORS),
    ("POST /paket/{number}/impor", EDITORS),
    ("POST /paket/{number}/impor/urung", EDITORS),
    ("POST /paket/{number}/perbaiki", EDITORS),
    ("POST /paket/{number}/daftar-hitam/ulang", EDITORS),
    ("POST /paket/{number}/daftar-hitam/bantah", EDITORS),
    ("POST /api/kasus/{kasus}/urung", EDITORS),
    ("POST /paket/{number}/daftar-hitam", EDITORS, {"kode": "a"}),
    ("POST /paket/{number}/aturan", EDITORS, {"ke": "a", "revisi": 1, "alasan": "a"}),
    ("POST /paket/{number}/pejabat", EDITORS, {"peran": "ppk", "ke": 1}),
    ("POST /paket/{number}/pejabat/masa", EDITORS, {"peran": "ppk", "ke": 1}),
    ("PATCH /api/kasus/{kasus}", EDITORS, {"paket.lokasi": "Paringin"}),
    ("POST /api/kasus/{kasus}/jawaban", EDITORS, ANSWER),
    ("PUT /api/kasus/{kasus}/jawaban", EDITORS, ANSWER),
    ("POST /api/kasus/{kasus}/jawaban/akibat", EDITORS, ANSWER),
    ("POST /api/kasus/{kasus}/aturan", EDITORS, {"alasan": "a"}),
    ("POST /api/kasus/{kasus}/pejabat", EDITORS, {"peran": "ppk", "pejabat": {"nama": "A"}, "mulai": "2020-09-01"}),
    ("GET /paket/{number}/naskah/{paper}", SECRET_READERS),
    ("GET /paket/{number}/naskah/{paper}/rak", SECRET_READERS),
    ("GET /paket/{number}/naskah/{paper}/usul", SECRET_READERS),
    ("GET /paket/{number}/naskah/{paper}/tinjau", SECRET_READERS),
    ("GET /paket/{number}/naskah/{paper}/konsep.docx", SECRET_READERS),
    ("GET /paket/{number}/naskah/{paper}/cetakan.pdf", SECRET_READERS),
    ("GET /paket/{number}/daftar", READERS),
    ("POST /paket/{number}/daftar", EDITORS),
    ("GET /paket/{number}/tahap", READERS),
    ("POST /paket/{number}/tahap", EDITORS, {"revisi": 1}),
    ("GET /paket/{kasus}/naskah.zip", SECRET_READERS, {"hanya": "hps"}),
    ("GET /paket/{kasus}/naskah.pdf", SECRET_READERS, {"hanya": "hps"}),
    ("GET /api/kasus/{kasus}/naskah.zip", SECRET_READERS, {"hanya": "hps"}),
    ("GET /api/kasus/{kasus}/naskah.pdf", SECRET_READERS, {"hanya": "hps"}),
    ("POST /api/kasus/{kasus}/terbit", SECRET_EDITORS, {"naskah": ["hps"]}),
    ("GET /paket/{number}/terbit/{kode}", SECRET_READERS),
    ("GET /paket/{number}/tinjauan", REVIEW_READERS),
    ("GET /paket/{number}/tinjauan/lembar-tinjauan.docx", REVIEW_READERS),
    ("GET /api/kasus/{kasus}/naskah/{paper}.docx", SECRET_READERS),
    ("GET /api/kasus/{kasus}/naskah/{paper}.pdf", SECRET_READERS),
    ("GET /api/kasus/{kasus}/terbit/{kode}.docx", SECRET_READERS),
    ("GET /api/kasus/{kasus}/tinjauan", REVIEW_READERS),
    ("GET /api/kasus/{kasus}/tinjauan.docx", REVIEW_READERS),
    ("POST /paket/{number}/naskah/{paper}/isi", SECRET_EDITORS, {"tempat": CELL, "nilai": "a", "dulu": "b"}),
    ("POST /paket/{number}/naskah/{paper}/baris", SECRET_EDITORS, {"baris": "isian.hps.rincian[1]", "buat": "hapus"}),
    ("POST /paket/{number}/naskah/{paper}/tempel", SECRET_EDITORS, {"tempat": CELL, "teks": "a"}),
    ("POST /paket/{number}/naskah/{paper}/koreksi", SECRET_EDITORS, {"sebab": "a"}),
    ("POST /paket/{number}/naskah/{paper}/urung", EDITORS),
    ("GET /api/kasus/{kasus}/naskah/{paper}/koreksi", SECRET_READERS),
    ("POST /api/kasus/{kasus}/naskah/{paper}/koreksi", SECRET_EDITORS, {"sebab": "a"}),
    ("POST /api/kasus/{kasus}/koreksi/urung", EDITORS),
    ("POST /paket/{number}/koreksi/urung", EDITORS),
    ("POST /paket/{number}/naskah/{paper}/terbit", SECRET_EDITORS),
    ("POST /api/kasus/{kasus}/naskah/{paper}/terbit", SECRET_EDITORS),
    ("GET /api/kasus/{kasus}/catatan", REVIEW_READERS),
    ("POST /paket/{number}/catatan", REMARKERS, {"teks": "a"}),
    ("POST /api/kasus/{kasus}/catatan", REMARKERS, {"teks": "a"}),
    ("POST /paket/{number}/catatan/unggah", REMARKERS),
    ("POST /api/kasus/{kasus}/catatan/unggah", REMARKERS),
    ("POST /paket/{number}/catatan/{butir}", REMARKERS, {"keadaan": "ditolak", "alasan": "a"}),
    ("POST /api/kasus/{kasus}/catatan/{butir}", REMARKERS & STAFF, {"keadaan": "diterima"}),
    ("DELETE /api/kasus/{kasus}/naskah/{naskah}/ubah-kata/{ke}", REMARKERS),
    ("POST /paket/{number}/naskah/{paper}/ubah-kata", REMARKERS, {"ke": 1, "revisi": 5}),
    ("POST /paket/{number}/tinjauan/minta", EDITORS),
    ("POST /api/kasus/{kasus}/tinjauan/minta", EDITORS, {"pesan": "a"}),
    ("POST /paket/{number}/tinjauan", REVIEWERS, {"putusan": "setuju", "segel": "a"}),
    ("POST /api/kasus/{kasus}/tinjauan", REVIEWERS, {"setuju": True, "segel": "a"}),
]
SECRET = re.compile(r"512\.?000\.?000|2\.?318\.?000\.?000|merek bulan Juni")
NAME = re.compile("Ambulans Rahasia|tender-yang-diketik")
# tests/app/permissions/test_duties.py covers whose duty an act is; here everyone gives a reason.
ACTING = {"atas_nama": "ppk,pa-kpa,pokja,kepala-ukpbj", "alasan_wakil": "uji"}


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        desk = create_staffed_desk(tmp_path_factory.mktemp("matriks") / "kantor", patch)
    case = load_tender()
    case["paket"]["nama"] = "Ambulans Rahasia"
    facts = {"spek_rab_disetujui": True, "perlu_pendampingan": False}
    dated = {"tanggal": "2020-07-06"}
    isian = {"hps": case["isian"]["hps"] | dated, "persetujuan-spek-rab": {"nomor": "1", **dated}}
    isian["hps"]["ubah_kata"] = [{"semula": "Sumber Data", "menjadi": "Sumber merek bulan Juni"}]
    desk.begin(case | {"sop": "persiapan-pengadaan", "fakta": facts, "isian": isian}, "Staf")
    code = desk.issue(1, "Staf", "hps").kode
    assert desk.attachments.add(1, "Staf", "HPS 512.000.000.pdf", b"%PDF-1.4 512000000", to=code).id == 3
    desk.fill(1, "Staf", {"isian.hps.rincian[1].harga_satuan": 5, "isian.hps.rincian[2].harga_satuan": 512_000_000})
    desk.remarks.add(1, "Staf", "Harga 512.000.000 terlalu tinggi", paper="hps")
    keys = {one.login: desk.accounts.create_key(one.id) for one in desk.accounts.all()} | {"pemilik": KEY, "tamu": "-"}
    key = desk.accounts.list_keys(1)[0].id
    desk.rule_changes.propose("hukum", QUORUM)
    desk.accounts.separate_duties("administrator")
    store = desk.office().folder / "berkas.sqlite"
    with TestClient(create_app(desk), ADDRESS, follow_redirects=False) as client:
        yield SimpleNamespace(client=client, keys=keys, key=key, code=code, store=store, saved=store.read_bytes())


def call(site, who, route, body):
    method, path = route.split()
    name = "prakualifikasi" if path.startswith("/peraturan") else "hps"
    address = path.format(
        job="a",
        keputusan="masa-audit",
        skenario="daftar-hitam",
        usulan=1,
        lampiran=3,
        butir=1,
        number=1,
        kasus="daftar-hitam-bersih" if path.startswith("/contoh") else 1,
        visit=1,
        fact=ANSWER["fakta"],
        paper="hps",
        naskah="hps",
        ke=1,
        kode=site.code,
        kunci=site.key,
        name=name,
    )
    sent = {"params": ACTING, "params" if method == "GET" else "json" if path.startswith("/api") else "data": body}
    answer = site.client.request(method, address, headers={"Authorization": f"Bearer {site.keys[who]}"}, **sent)
    if method != "GET" and site.store.read_bytes() != site.saved:
        site.store.write_bytes(site.saved)
    return answer


def test_every_route_has_one_entry():
    routes = [
        f"{method} {route.path}" for part in app.PARTS for route in part.ROUTES.routes for method in route.methods
    ]
    assert set(routes) ^ {route for route, *_ in MATRIX} == set()
    assert len(routes) == len(MATRIX)


def test_no_route_takes_the_unrestricted_desk():
    files = {file.name for file in Path(app.__file__).parent.rglob("*.py") if b"app.state.desk" in file.read_bytes()}
    assert files == {"access.py", "app.py", "rendering.py"}, "use desk_of(request)"


def choose_callers(route, allowed, most_trusted):
    """Return everyone who must be refused or kept from a secret, and some of those who may see everything."""
    trusted = sorted(allowed & SECRET_READERS & READERS)
    Random(route).shuffle(trusted)
    return PUBLIC - set(trusted[most_trusted:])


@sizes("most_trusted", 2, len(PUBLIC))
@pytest.mark.parametrize("entry", MATRIX, ids=lambda entry: entry[0])
def test_a_route_lets_through_exactly_its_roles(site, entry, most_trusted, monkeypatch):
    route, allowed, body = (*entry, {})[:3]
    for module in (
        "app.desk",
        "app.stage_forms.paper_sets",
        "app.web.editor.papers",
    ):  # LibreOffice takes seconds a call
        monkeypatch.setattr(f"pbj_rules.{module}.to_pdf", lambda papers, **_: papers)
    callers = choose_callers(route, allowed, most_trusted)
    allowed = allowed & callers
    answers = {who: call(site, who, route, body) for who in sorted(callers)}
    statuses = {who: answer.status_code for who, answer in answers.items()}
    assert {who for who, status in statuses.items() if status not in (401, 403, 404)} == allowed, statuses
    assert all(statuses[who] < (400 if route.startswith("GET") else 500) for who in allowed), statuses
    if not route.endswith("/cadangan"):  # a backup holds everything
        assert [who for who in PUBLIC - SECRET_READERS if SECRET.search(answers[who].text)] == []
        assert [who for who in PUBLIC - READERS if NAME.search(answers[who].text)] == []
