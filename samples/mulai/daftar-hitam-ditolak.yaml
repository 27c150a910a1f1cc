# NPWP pemohon ada dalam daftar hitam dan sanksinya masih berlaku: pendaftarannya ditolak.
# Coba: ubah `selesai` menjadi 2020-09-20. Sanksinya berakhir sebelum hari pengecekan, dan pendaftaran dilanjutkan.
kasus: daftar-hitam-ditolak
sop: registrasi-penyedia
regulasi: perbup-balangan-21-2020 # Perbup saja; `berlaku` menambahkan hukum nasional
tanggal: 2020-09-21 # hari kasus mulai

penyedia:
  - nama: CV Contoh Dua
    npwp: "00.222.333.4-735.000"
    alamat: Jalan Contoh Nomor 12, Paringin
    wakil: {nama: Nama Wakil Dua, jabatan: Direktur}

daftar_hitam:
  - nama: CV Contoh Dua
    npwp: "00.222.333.4-735.000"
    mulai: 2020-04-01
    selesai: 2021-03-31
    nomor_sk: 800/31/Dinkes/2020
    penetap: Kepala Dinas Kesehatan selaku Pengguna Anggaran

isian:
  hasil-daftar-hitam:
    tanggal: 2020-09-21
    jam: 10.05 WITA
    sumber: portal daftar hitam nasional
    tangkapan_layar: cek-daftar-hitam.png (terlampir)
