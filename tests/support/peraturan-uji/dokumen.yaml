# The papers. No row makes the last two: a test adds them to one.

dokumen:
  - {id: surat-permintaan-data, judul: Surat permintaan data, jenis: surat}
  - {id: laporan-pelaksanaan-pemilihan, judul: Laporan pelaksanaan pemilihan, jenis: laporan}
  - {id: laporan-hasil-pemilihan, judul: Laporan hasil pemilihan, jenis: laporan}
  - {id: bahp, judul: Berita acara hasil pemilihan, jenis: berita acara}
  - {id: bapp, judul: Berita acara pemberian penjelasan, jenis: berita acara}
