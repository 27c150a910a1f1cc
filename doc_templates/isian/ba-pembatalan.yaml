# Isian naskah ba-pembatalan: lihat ../isian.yaml untuk arti kuncinya.

pelengkap:
  judul: Berita acara pembatalan pengadaan
  kapan: "pada pelaksanaan-kontrak/8, bila anggaran tidak tersedia"
  dipicu: {ketersediaan-anggaran: [tidak-tersedia], kontrak-anggaran: [tidak-tersedia]}
  diminta: tidak
kop: perangkat-daerah
mungkin: [kontrak-reviu]
isian:
  keterangan: {judul: keterangan lain, tipe: paragraf, wajib: false}
turunan:
  lembar_cek: # lembar dari luar yang hanya diketik nomornya tidak menyebut DPA-nya
    judul: nomor dan tanggal lembar pengecekan anggaran
    tabel:
      baris:
        - bila: {sebelumnya.cek_anggaran.nomor: {ada: ya}, sebelumnya.cek_anggaran.tanggal: {ada: ya}, sebelumnya.cek_anggaran.dpa: {ada: ya}}
          maka: "{sebelumnya.cek_anggaran.nomor} tanggal {sebelumnya.cek_anggaran.tanggal}"
  dpa_dicek: {judul: DPA yang dicek, pakai: {yang_ada: [sebelumnya.cek_anggaran.dpa]}}
