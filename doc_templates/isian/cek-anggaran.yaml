# Isian naskah cek-anggaran: lihat ../isian.yaml untuk arti kuncinya.

atas_permintaan: ya
kop: perangkat-daerah
keputusan: [ketersediaan-anggaran]
premis:
  ketersediaan-anggaran: [{nilai: tersedia, kecuali: anggaran_kurang}, {nilai: tidak-tersedia, kecuali: cukup_tanpa_keterangan}]
isian:
  dpa: {judul: nomor dan tanggal DPA, tipe: teks}
  anggaran: {judul: anggaran paket ini dalam DPA, tipe: rupiah, dinilai: true}
  keterangan: {judul: keterangan lain, tipe: paragraf, wajib: false}
turunan:
  dpa: # permohonan pemilihan dapat menyebut RKA, yang bukan dasar untuk berkontrak
    cadangan: true
    tabel:
      baris:
        - bila: {sebelumnya.permohonan_pemilihan.rka_dpa: {ada: ya, kata: [DPA]}, sebelumnya.permohonan_pemilihan.rka_dpa_tanggal: {ada: ya}}
          maka: "{sebelumnya.permohonan_pemilihan.rka_dpa} tanggal {sebelumnya.permohonan_pemilihan.rka_dpa_tanggal}"
        - bila: {sebelumnya.permohonan_pemilihan.rka_dpa: {ada: ya, kata: [DPA]}}
          maka: "{sebelumnya.permohonan_pemilihan.rka_dpa}"
  anggaran_kurang:
    judul: anggaran dalam DPA kurang dari nilai yang akan dikontrakkan
    tabel:
      baris:
        - {bila: {tahun_jamak: {ada: ya, sama: [ya]}}, maka: false} # DPA hanya memuat bagian tahun ini
        - {bila: {anggaran: {ada: ya}, kontrak.nilai: {ada: ya, di_atas: anggaran}}, maka: true}
  cukup_tanpa_keterangan:
    judul: anggaran dalam DPA mencukupi nilai yang akan dikontrakkan, dan keterangannya belum menyebut mengapa tidak tersedia
    tabel:
      baris:
        - {bila: {keterangan: {ada: tidak}, anggaran: {ada: ya}, kontrak.nilai: {ada: ya, sampai: anggaran}}, maka: true}
