"""The OpenAPI description is complete, and true for every operation."""

import json
import re
from base64 import b64encode

import pytest
from jsonschema_rs import Draft202012Validator
from starlette.datastructures import Headers
from starlette.testclient import TestClient

from pbj_rules.app.web import refusing
from pbj_rules.documents.ooxml.seal import qr_picture
from tests.app.admin.proposals import QUORUM, build_tender, change_signs
from tests.app.rule_edits import open_desk
from tests.app.web.admin.imports import SIRUP
from tests.app.web.admin.letters import LETTER, PLAN
from tests.app.web.admin.settings_forms import ANSWERS
from tests.app.web.answers import JSON, validate_answer
from tests.app.web.api_cases import issue_ahead
from tests.app.web.application import ADDRESS, KEY, create_app
from tests.app.workflow.cases import FAILED
from tests.docs.harness import PAGES
from tests.releases.fixtures import read_archive
from tests.support.reviewer import Draft, load_short_case
from tests.support.staff import GROUP, PASSWORD, UNIT, load_tender

CASE = {"kasus": "kecil", "sop": "prakualifikasi", "tanggal": "2020-04-01"}


def list_operations(described):
    return {
        f"{method.upper()} {path}": one for path, calls in described["paths"].items() for method, one in calls.items()
    }


def find_untyped(schema, place):
    if schema.get("type") == "object" and not schema.keys() & {"properties", "additionalProperties"}:
        yield place
    if schema.get("type") == "array" and "items" not in schema:
        yield place
    inner = [*schema.get("properties", {}).items(), *(("", one) for one in schema.get("anyOf", ()))]
    inner += [("", schema[key]) for key in ("items", "additionalProperties") if isinstance(schema.get(key), dict)]
    for name, one in inner:
        yield from find_untyped(one, f"{place}.{name}")


def test_every_answer_is_typed_and_ids_fit_the_paths(program):
    described = program.get("/api/openapi.json").json()
    operations, schemas = list_operations(described), described["components"]["schemas"]
    assert set(re.findall(r'"#/components/schemas/(\w+)"', json.dumps(described))) == schemas.keys()
    answers = {
        f"{name} {status}": answer["content"][JSON]["schema"]
        for name, one in operations.items()
        for status, answer in one["responses"].items()
        if JSON in answer["content"]
    }
    assert [name for name, one in answers.items() if not one.keys() & {"$ref", "properties"}] == []
    del schemas["kasus"]
    assert [place for name, one in (answers | schemas).items() for place in find_untyped(one, name)] == []
    owners = {"kasus": "paket", "usulan": "usulan", "number": "akun", "lampiran": "lampiran", "butir": "butir"}
    for one in (parameter for operation in operations.values() for parameter in operation["parameters"]):
        if one["in"] == "path" and one["name"] in owners:
            assert schemas[owners[one["name"]]]["properties"]["id"]["type"] == one["schema"]["type"]


def test_operation_ids_stay(program, snapshot):
    names = {name: one["operationId"] for name, one in list_operations(program.app.openapi()).items()}
    assert len(set(names.values())) == len(names)
    assert names == snapshot


def test_the_manual_states_the_status_of_each_code():
    rows = re.findall(r"(?m)^\| `([a-z-]+)` \|.*\((404|409)\) \|$", PAGES["docs/reference/codes.md"])
    assert {code: int(status) for code, status in rows} == {
        code: status for code, status in refusing._STATUS.items() if status in (404, 409)
    }


@pytest.mark.parametrize(
    ("status", "body"),
    [(200, {}), (200, {"kunci": 1}), (200, {"kunci": "a", "lain": 1}), (201, {"kunci": "a"}), (404, {"detail": "x"})],
)
def test_an_answer_that_is_not_described_fails_its_test(program, status, body):
    call, headers = (program.app, "POST", "/api/akun/1/kunci"), Headers({"content-type": JSON})
    assert validate_answer(*call, 200, headers, b'{"kunci": "a"}') == "createKey"
    with pytest.raises(AssertionError, match="answered"):
        validate_answer(*call, status, headers, json.dumps(body))


def test_a_taken_name_or_number_is_refused_and_a_stored_case_fits_its_schema(program):
    case = json.loads(json.dumps(load_tender(), default=str))
    first = program.post("/api/kasus", json=case).json()
    schema = program.get("/api/openapi.json").json()["components"]["schemas"]["kasus"]
    Draft202012Validator(schema).validate(first["kasus"])
    taken = program.post("/api/kasus", json=case)
    assert (taken.status_code, taken.json()["id"]) == (409, first["id"])
    program.post("/api/kasus", json=case | {"kasus": "dua", "paket": case["paket"] | {"kode_rup": "2"}})
    issue_ahead(program, "/api/kasus/1", "hps")
    assert 'filename="hps.docx"' in program.get("/api/kasus/1/naskah/hps.docx").headers["content-disposition"]
    answers = program.get("/api/kasus/1").json()["kasus"]["alasan"]
    program.patch("/api/kasus/2", json={"isian.hps.nomor": "027/1/HPS/2020", "alasan": answers})
    refused = program.post("/api/kasus/2/naskah/hps/terbit")
    assert (refused.status_code, refused.json()["kesalahan"][0]["kode"]) == (422, "nomor-sudah-dipakai")


class Caller:
    """Makes calls that must succeed."""

    def __init__(self, desk):
        self.app = create_app(desk)
        self.client = TestClient(self.app, f"{ADDRESS}/api", headers={"Authorization": f"Bearer {KEY}"})

    def __call__(self, route, body=None, **sent):
        content = {} if body is None else {"content": json.dumps(body, default=str)}
        answer = self.client.request(*route.split(), **content, **sent)
        assert answer.is_success, (route, answer.text)
        return answer.json() if answer.headers["content-type"] == JSON else answer.content

    def read(self, base, *paths):
        for path in paths:
            self(f"GET {base}{path}")

    def finish(self, job):
        self.app.state.jobs.find("api/", job["id"]).outcome.result(120)
        return self(f"GET /proses/{job['id']}")["hasil"]


def answer_questions(call):
    url = f"/kasus/{call('POST /kasus', CASE)['id']}"
    call("POST /evaluasi", CASE)
    call("POST /evaluasi/keputusan/masa-audit", {"tanggal": "2027-03-01"})
    call("POST /evaluasi/naskah.zip", CASE)
    call(f"POST {url}/jawaban", {"fakta": "jumlah_peserta", "nilai": 5})
    call(f"POST {url}/jawaban/akibat", {"fakta": "jumlah_peserta", "nilai": 1})
    call(f"PUT {url}/jawaban", {"fakta": "jumlah_peserta", "nilai": 1})
    call(f"PATCH {url}", {"paket.nama": "Gedung"})
    call(f"POST {url}/urung")
    call(f"POST {url}/pelengkap", {"naskah": "daftar-hadir"})
    call(f"POST {url}/naskah/daftar-hadir/hapus")
    call(f"POST {url}/kelompok", {"kelompok": GROUP})
    call(f"POST {url}/pejabat", {"peran": "ppk", "pejabat": {"nama": "Budi"}, "mulai": "2020-09-01"})
    call(f"POST {url}/salinan", {"nama": "Salinan"})
    call.read(url, "", "/riwayat", "/pelengkap", "/jadwal.ics", "/jadwal.xlsx", "/jadwal.svg", "/hukum")
    call(f"POST {url}/jadwal", {"baris": call(f"GET {url}/jadwal")["tahap"][-2]["baris"]})
    call(f"POST {url}/hukum", {"regulasi": "berlaku", "alasan": "uji"})
    call(f"POST {url}/keadaan", {"keadaan": "dibatalkan", "alasan": "uji"})


def issue_and_review(call):
    url = f"/kasus/{call('POST /kasus', load_short_case())['id']}"
    draft = Draft(call(f"GET {url}/naskah/hps.docx"))
    draft.document.add_comment(draft.document.paragraphs[-1].add_run("x"), "Cek", "Hukum")
    assert call(f"POST {url}/catatan/unggah", content=draft.save())["baru"]
    call(f"POST {url}/catatan", {"teks": "Cek", "naskah": "hps"})
    call(f"POST {url}/tinjauan/minta", {"naskah": ["hps"], "pesan": "Mohon ditinjau"})
    call(f"GET {url}/tinjauan")
    for point in call(f"GET {url}/catatan")["catatan"]:
        call(f"POST {url}/catatan/{point['id']}", {"keadaan": "ditolak", "alasan": "uji"})
    call(f"PATCH {url}", {"isian.hps.ubah_kata": [{"semula": "Rekapitulasi", "menjadi": "Ringkasan"}]})
    call(f"DELETE {url}/naskah/hps/ubah-kata/1")
    call(f"POST {url}/tinjauan", {"setuju": True, "segel": call(f"GET {url}/tinjauan")["segel"]})
    issue_ahead(call.client, url, "hps")
    call(f"POST {url}/terbit", {"naskah": ["hps"]})
    call.read(url, "/naskah.zip?hanya=hps", "/naskah.pdf?hanya=hps")
    code = call(f"GET {url}/terbit")["terbit"][0]["kode"]
    call("POST /verifikasi", content=call(f"GET {url}/terbit/{code}.docx"))
    call(f"GET /verifikasi/{code}")
    attached = call(f"POST {url}/lampiran?nama=a.pdf", content=b"%PDF-1.4")["id"]
    call.read(url, "/lampiran", f"/lampiran/{attached}", "/arsip.zip", "/tinjauan.docx", "/metode")
    call.read(url, "/naskah/hps.pdf", "/naskah/hps/koreksi")
    call(f"DELETE {url}/lampiran/{attached}?alasan=salah")
    call(f"POST {url}/naskah/hps/koreksi", {"sebab": "salah ketik"})
    call(f"POST {url}/koreksi/urung")
    call(f"POST {url}/metode", {"metode": "tender"})
    party = call("GET /pihak")["pihak"][0]["kunci"]
    call(f"POST {url}/pihak", {"tempat": "penyedia[1]", "kunci": party})


def repeat_a_tender(call, desk):
    url = f"/kasus/{desk.begin(FAILED, 'Staf').id}"
    assert call(f"GET {url}/putaran")["akhir"]
    call(f"POST {url}/putaran", {"langkah": "tender-ulang"})
    assert call(f"GET {url}/putaran")["sebelumnya"]
    call(f"POST {url}/putaran/urung")


def change_the_rules(call):
    url = f"/kasus/{call('POST /kasus', build_tender('dua-penawar', 2))['id']}"
    flawed = call.finish(call("POST /usulan", change_signs(terpenuhi=">")))
    assert flawed["akibat"]["bukti"]["temuan"]
    proposal = call.finish(call(f"PUT /usulan/{flawed['id']}", QUORUM))
    call.read("", "/aturan", "/usulan", "/usulan/1", f"/usulan/1{url}", "/usulan/1/lembar.docx")
    call("POST /usulan/1/setuju", {"ke": proposal["akibat"]["ke"], "alasan": "uji"})
    assert call(f"GET {url}/aturan")["akibat"]["keputusan"]
    call(f"POST {url}/aturan", {"alasan": "uji"})
    call("POST /usulan/1/tarik", {"alasan": "uji"})


def manage_the_office(call):
    assert call.finish(call("POST /impor", content=SIRUP + "\n1\n"))["baru"]
    call("POST /laporan", {"dari": "2019-01-01", "sampai": "2019-01-31"})
    call("POST /deret/tanpa-asli", {"kasus": "paket-lama"})
    call("POST /deret/lanjut", {"berikut": 147})
    call("POST /akun", {"masuk": "ani", "nama": "Ani", "sandi": PASSWORD, "peran": ["administrator"]})
    call("PATCH /akun/1", {"unit": [UNIT]})
    key = call("POST /akun/1/kunci")["id"]
    call("GET /akun/1/kunci")
    call(f"DELETE /akun/1/kunci/{key}")
    call("POST /pemisahan-tugas", {"aktif": True})
    call.read(
        "/",
        "sehat",
        "peristiwa",
        "kasus",
        "akun",
        "pemisahan-tugas",
        "register",
        "nomor",
        "nomor.xlsx",
        "rekap?tahun=2020&menurut=bulan",
        "rekap.xlsx",
        "deret",
        "kantor",
    )
    call.read("/", "ringkasan", "daftar.xlsx", "metode?jenis=barang&pagu=45000000")
    call("POST /pemisahan-tugas", {"aktif": False})
    call("POST /cadangan")
    letter = {"files": {"berkas": LETTER}, "data": {"rencana": json.dumps(PLAN)}}
    for route in (
        "/templat/tanda",
        f"/templat/pratinjau?kasus={call('GET /kasus?cari=dua')['kasus'][0]['id']}",
        "/templat",
    ):
        call(f"POST {route}", **letter)
    call("POST /deret/alias", {"unit": UNIT, "nama": "Dinkes"})
    call("POST /deret/nama", {"unit": UNIT, "nama": "Dinas Sehat"})
    call("PATCH /kantor", {"kantor": {"tempat": "Rimba"}})
    call("POST /kantor/lambang", {"png": b64encode(qr_picture("lambang", "1")).decode()})
    call("POST /kantor/mulai", ANSWERS)
    call("POST /kantor/tanpa-contoh")


def test_the_success_of_every_operation_is_validated(own_folder, monkeypatch):
    for module in ("desk", "stage_forms.paper_sets"):  # LibreOffice takes seconds
        monkeypatch.setattr(f"pbj_rules.app.{module}.to_pdf", lambda papers, **_: papers)
    (own_folder / "berkas.sqlite").write_bytes(read_archive("ca2de4e/files.tar.xz")["register.sqlite"])
    call = Caller(desk := open_desk(own_folder))
    answer_questions(call)
    issue_and_review(call)
    repeat_a_tender(call, desk)
    change_the_rules(call)
    manage_the_office(call)
    operations = list_operations(call.app.openapi()).values()
    successes = {(one["operationId"], int(status)) for one in operations for status in one["responses"] if status < "3"}
    assert successes - call.app.state.validated == set(), "add a call of each to this test"
