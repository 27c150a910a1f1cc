"""The commands and steps of the guide to importing real exports."""

from io import BytesIO

from docx import Document
from lxml.html import fromstring

from tests.app.web.admin.imports import take
from tests.docs.harness import find_blocks
from tests.support.yaml_files import load_yaml

COMMANDS, VALUES = (block.code for block in find_blocks("samples/proses-utama/ekspor/README.md")[:2])
ANSWERS = {
    "perlu_asistensi": False,
    "spek_rab_disetujui": True,
    "perlu_pendampingan": False,
    "dokumen_lengkap": True,
    "metode_kualifikasi": "pascakualifikasi",
    "perubahan_dokumen": [],
    "jumlah_penawaran": 3,
}


def issue_paper(client, name):
    answer = client.post(f"/api/kasus/1/naskah/{name}/terbit")
    assert answer.status_code == 200, answer.text
    document = Document(BytesIO(client.get(f"/api/kasus/1/naskah/{name}.docx").content))
    return "".join(document.element.xpath("//w:t/text()"))


def follow_guide(client, home):
    """Take the guide's steps on the page, after its commands ran in ``home``. test_packaging.py does so too."""
    exports = home / "contoh/proses-utama/ekspor"
    take(client, "/impor", (exports / "spse-paket.csv").read_bytes())
    take(client, "/paket/1/impor", (exports / "spse-peserta.csv").read_bytes())
    for fact, value in ANSWERS.items():
        state = client.post("/api/kasus/1/jawaban", json={"fakta": fact, "nilai": value}).json()
    take(client, "/paket/1/impor?ke=isian.hps.rincian", (exports / "rab.xlsx").read_bytes())

    assert (len(client.get("/api/kasus").json()["kasus"]), len(state["kasus"]["penyedia"])) == (3, 4)
    cited = {one["baris"]: one["nilai"] for one in state["hasil"]["keputusan"] if one["kutipan"]}
    assert (cited["tender-seleksi/8"], cited["tender-seleksi/11"]) == ("terpenuhi", "pokja")
    (code,) = fromstring(client.get("/paket/1").text).xpath("//input[@name='kode']/@value")
    (doubt,) = (one["pesan"] for one in state["hasil"]["pemeriksaan"] if code in one["pesan"])
    assert "CV. ANDAI JAYA" in doubt

    client.post("/paket/1/daftar-hitam", data={"kode": code, "nilai": "ya"}).raise_for_status()
    client.patch("/api/kasus/1", json=load_yaml(VALUES)).raise_for_status()
    hps = issue_paper(client, "hps")
    (namesake,) = client.post("/api/kasus/1/naskah/ba-penetapan-pemenang/terbit").json()["kesalahan"]
    assert namesake["tempat"].startswith("alasan.daftar-hitam-berbeda-k")
    client.patch("/api/kasus/1", json={namesake["tempat"]: "NPWP-nya memang berbeda"}).raise_for_status()
    award = issue_paper(client, "ba-penetapan-pemenang")
    assert [text for text in ("612.500,50", "77.758.513,14", "784.654.087,14", "belas sen") if text not in hps] == []
    assert "CV. CONTOH MEBEL" in award
    assert "Rp752.340.000,25" in award
