# yaml-language-server: $schema=skema/daftar-hitam.schema.json
# Kata-kata untuk mencocokkan penyedia dengan daftar hitam (docs/staf/impor.md). Huruf besar dan tanda baca diabaikan.

# Dibuang dari nama sebelum dibandingkan.
bentuk_usaha: [
  pt, perseroan terbatas, perseroan perorangan, persero, perseroda, tbk, cv, commanditaire vennootschap,
  persekutuan komanditer, perseroan komanditer, fa, firma, ud, usaha dagang, pd, perusahaan daerah, perum, perumda,
  pb, po, nv, toko, koperasi, kop, ksu, kud, yayasan, kap, kjpp, kso, jo, jv, ltd, pte, co, inc,
]
gelar: [ir, dr, drs, dra, prof, h, hj, st, mt, se, sh, mh, mm, msi, msc, skom, ssos, spd, amd]

# Kata ini dan semua sesudahnya menyebut kantornya, bukan perusahaannya.
kantor_cabang: [kantor cabang, cabang, cab, perwakilan, kantor pusat]

# Ejaan yang dianggap sama.
ejaan: {" dan ": " ", oe: u, dj: j, tj: c}

# Status sanksi. Yang tidak ada di sini ditanyakan kepada petugas.
# Kata `dibatalkan` atau `ditunda` yang tertulis di luar kolom status hanya membuat sanksi itu ditanyakan.
status:
  berlaku: [berlaku, masih berlaku, published, active, aktif, tayang, ditayangkan, sedang tayang]
  berakhir: [berakhir, sudah berakhir, expired, selesai, selesai tayang, kedaluwarsa, kadaluarsa, tidak aktif, nonaktif, turun tayang]
  dibatalkan: [dibatalkan, batal, pembatalan, canceled, cancelled, dicabut, pencabutan, revoked]
  ditunda: [ditunda, penundaan, canceled temporary, cancelled temporary, dibatalkan sementara, ditangguhkan, suspended]

# Sanksi yang masih berjalan hanya dapat dijawab `tidak` dengan `alasan` untuk pemeriksaan ini.
alasan_bantahan: daftar-hitam-dibantah
# Alasan itu harus menyebut keputusan yang mencabutnya: salah satu kata ini, dan nomornya. Pada entri yang berketerangan
# atau dicoret, pemohon boleh memakai alasan apa pun.
sebutan_keputusan: [keputusan, putusan, penetapan, SK]

# Peserta diperiksa pada tanggal naskah ini: yang terakhir diketik. Dari tanggal usulan hanya dipakai yang pertama dalam urutan ini.
diperiksa_pada: [ba-evaluasi, ba-pembuktian, ba-evaluasi-kualifikasi, nota-pesanan, surat-pesanan, ba-penetapan-pemenang, sppbj, kontrak, spk,
                 pengumuman-tender, pengumuman-prakualifikasi, undangan-langsung, undangan-tender-cepat]

# Daftar disebut usang bila lebih tua daripada hari pemeriksaannya sebanyak hari ini. Ini kebiasaan, bukan ketentuan hukum.
usang_setelah_hari: 30
usang_tanpa_tanggal_setelah_hari: 365 # dihitung dari entri terbarunya

# Keterangan pada suatu entri dapat berarti sanksinya diperpanjang. Selama sekian tahun sesudah tanggal selesainya, petugas ditanya.
ragu_karena_keterangan_tahun: 2
