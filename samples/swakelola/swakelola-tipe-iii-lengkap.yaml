# Dikerjakan organisasi kemasyarakatan; kekurangannya dibayar setelah serah terima.
kasus: swakelola-tipe-iii-lengkap
sop: swakelola
regulasi: berlaku
tanggal: 2025-10-01
paket:
  metode: swakelola
  nama: Pendampingan Pasien Tuberkulosis
  jenis: jasa-lainnya
  pagu: 150000000
  kode_rup: "41100044"
  perangkat_daerah: Dinas Kesehatan
  lokasi: Kecamatan Paringin
  sumber_dana: APBD Kabupaten Balangan Tahun Anggaran 2025
  tahun_anggaran: 2025
  kode_rekening: 5.1.02.02.01.0001
fakta:
  tipe_swakelola: iii
  dana_tahap_dibayarkan: ya
  swakelola_selesai: ya
  hasil_swakelola_sesuai: ya
isian:
  penyelenggara:
    tim_persiapan:
      - {nama: Nama Perencana Satu, nip: "000000000000000301", jabatan: Staf}
    tim_pelaksana:
      - {nama: Nama Pelaksana Satu, jabatan: Pengurus}
      - {nama: Nama Pelaksana Dua, jabatan: Pengurus}
    tim_pengawas:
      - {nama: Nama Pengawas Satu, nip: "000000000000000321", jabatan: Staf}
    pelaksana:
      nama: Yayasan Contoh Sehat
      alamat: Jalan Contoh Nomor 30, Paringin
      pimpinan: Nama Pimpinan Contoh
      jabatan: Ketua
      bank: Bank Contoh
      rekening: "0000000030"
      atas_nama: Yayasan Contoh Sehat
  sk-tim-swakelola:
    tanggal: 2025-10-06
    sk_pelaksana: 12/SK/2025 tanggal 2 Oktober 2025
  kak-swakelola:
    tanggal: 2025-10-09
    latar_belakang: Sebagian pasien berhenti berobat sebelum sembuh.
    sasaran: pasien meneruskan pengobatannya
    keluaran: 400 kunjungan rumah
    mulai: 2025-10-14
    selesai: 2025-11-27
    kegiatan:
      - {uraian: Pendataan pasien, waktu: Oktober 2025}
      - {uraian: Kunjungan rumah, waktu: November 2025}
    rab:
      - {uraian: Transpor pendamping, volume: 400 kunjungan, harga_satuan: 100000}
      - {uraian: Makanan tambahan, volume: 100 paket, harga_satuan: 200000}
  kontrak-swakelola:
    tanggal: 2025-10-13
    termin:
      - {tahapan: Kontrak ditandatangani, persen: 40}
      - {tahapan: Hasil diserahterimakan, persen: 60}
  laporan-swakelola:
    - tanggal: 2025-11-27
      mulai: 2025-10-14
      selesai: 2025-11-27
      kemajuan: 100
      uraian: Seluruh kegiatan telah selesai.
      belanja:
        - {uraian: Transpor pendamping, bukti: Kuitansi 1/SW/2025, jumlah: 40000000}
        - {uraian: Makanan tambahan, bukti: Kuitansi 2/SW/2025, jumlah: 19000000}
      temuan: Pekerjaan dan bukti belanja sesuai dengan laporan.
  bast-swakelola: {tanggal: 2025-12-02}
  pembayaran-swakelola:
    - {tanggal: 2025-10-14, jumlah: 24000000, pajak: 0}
    - {tanggal: 2025-12-03, pajak: 0}
