"""A clerk's answers to the questions of a tender."""

ANSWERS = {
    "perlu_asistensi": "tidak",
    "perlu_pendampingan": "tidak",
    "katalog_elektronik": "tidak-tersedia",
    "penyedia_terdekat": "kabupaten-kota",
    "jumlah_peserta": "3",
    "jumlah_lulus": "3",
    "sanggah_kualifikasi": "tidak-ada",
    "perubahan_dokumen": [],
    "jumlah_penawaran": "3",
    "tanggal_pengumuman": "1/12/2026",
    "pemilik_manfaat_sama": "tidak",
    "sebab_gagal": "tidak-ada",
    "penawaran_lulus": "lainnya",
    "ada_sanggah": "tidak",
}


def answer_screen(reader, number, answers):
    """Answer the questions that the package's page shows outside its fold. An unlisted one is answered yes."""
    page = reader.open(f"/paket/{number}").page
    (fact,), (visit,) = page.xpath("//input[@name='fakta']/@value"), page.xpath("//input[@name='kunjungan']/@value")
    sent = {"fakta": fact, "kunjungan": visit, "nilai": answers.get(fact, "ya")}
    for name in page.xpath("//input[starts-with(@name, 'lalu:')][not(ancestor::details[@id='sekaligus'])]/@name"):
        sent[name] = answers.get(name.removeprefix("lalu:"), "ya")
    assert reader.client.post(f"/paket/{number}/jawaban", data=sent).status_code == 200
