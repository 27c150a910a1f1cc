# Dikerjakan kelompok masyarakat dalam dua tahap; sisa dananya disetor kembali.
kasus: swakelola-tipe-iv-lengkap
sop: swakelola
regulasi: berlaku
tanggal: 2026-10-01
paket:
  metode: swakelola
  nama: Pembangunan Jamban Keluarga
  jenis: konstruksi
  pagu: 150000000
  kode_rup: "41100045"
  perangkat_daerah: Dinas Kesehatan
  lokasi: Kecamatan Paringin
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2026
  tahun_anggaran: 2026
  kode_rekening: 5.1.02.02.01.0001
fakta:
  tipe_swakelola: iv
  dana_tahap_dibayarkan: [ya, ya]
  swakelola_selesai: [tidak, ya]
  hasil_swakelola_sesuai: ya
isian:
  penyelenggara:
    tim_persiapan:
      - {nama: Nama Perencana Satu, jabatan: Pengurus}
    tim_pelaksana:
      - {nama: Nama Pelaksana Satu, jabatan: Pengurus}
      - {nama: Nama Pelaksana Dua, jabatan: Pengurus}
    tim_pengawas:
      - {nama: Nama Pengawas Satu, jabatan: Pengurus}
    pelaksana:
      nama: Kelompok Masyarakat Contoh
      alamat: Jalan Contoh Nomor 30, Paringin
      pimpinan: Nama Pimpinan Contoh
      jabatan: Ketua
      bank: Bank Contoh
      rekening: "0000000030"
      atas_nama: Kelompok Masyarakat Contoh
  sk-tim-swakelola: {tanggal: 2026-10-05, nomor: 04/Pokmas/2026}
  kak-swakelola:
    tanggal: 2026-10-08
    latar_belakang: Dua puluh keluarga belum memiliki jamban sehat.
    sasaran: setiap keluarga sasaran memakai jamban sehat
    keluaran: 20 unit jamban dengan tangki septik
    mulai: 2026-10-13
    selesai: 2026-11-26
    kegiatan:
      - {uraian: Pembuatan tangki septik, waktu: Oktober 2026}
      - {uraian: Pembangunan bilik, waktu: November 2026}
    rab:
      - {uraian: Bahan bangunan, volume: 20 paket, harga_satuan: 5500000}
      - {uraian: Upah kerja, volume: 240 orang hari, harga_satuan: 125000}
  kontrak-swakelola:
    tanggal: 2026-10-12
    termin:
      - {tahapan: Kontrak ditandatangani, persen: 60}
      - {tahapan: Pekerjaan mencapai 50%, persen: 40}
  laporan-swakelola:
    - tanggal: 2026-11-03
      mulai: 2026-10-13
      selesai: 2026-11-02
      kemajuan: 60
      uraian: Pembuatan tangki septik telah selesai.
      belanja:
        - {uraian: Bahan bangunan, bukti: Kuitansi 1/SW/2026, jumlah: 66000000}
        - {uraian: Upah kerja, bukti: Kuitansi 2/SW/2026, jumlah: 15000000}
      temuan: Pekerjaan dan bukti belanja sesuai dengan laporan.
    - tanggal: 2026-11-26
      mulai: 2026-11-03
      selesai: 2026-11-26
      kemajuan: 100
      uraian: Seluruh kegiatan telah selesai.
      belanja:
        - {uraian: Bahan bangunan, bukti: Kuitansi 3/SW/2026, jumlah: 42500000}
        - {uraian: Upah kerja, bukti: Kuitansi 4/SW/2026, jumlah: 15000000}
      temuan: Pekerjaan dan bukti belanja sesuai dengan laporan.
  bast-swakelola: {tanggal: 2026-12-01}
  pembayaran-swakelola:
    - {tanggal: 2026-10-13, jumlah: 84000000, pajak: 0}
    - {tanggal: 2026-11-04, jumlah: 56000000, pajak: 0}
    - {tanggal: 2026-12-02}
