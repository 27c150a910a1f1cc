# Isian naskah laporan-swakelola: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
keputusan: [swakelola-tipe, swakelola-kemajuan]
premis: {swakelola-kemajuan: [{nilai: selesai, kecuali: belum_seratus}, berlanjut]}
isian:
  mulai: {judul: awal periode, tipe: tanggal}
  selesai: {judul: akhir periode, tipe: tanggal}
  kemajuan: {judul: kemajuan seluruh pekerjaan dalam persen, tipe: bilangan, dinilai: true}
  uraian: {judul: pekerjaan dalam periode ini, tipe: paragraf}
  belanja: # hanya periode ini; [] bila tidak ada
    judul: belanja periode ini
    tipe: daftar
    boleh_kosong: true
    kolom:
      uraian: {judul: uraian belanja, tipe: paragraf}
      bukti: {judul: bukti belanja, tipe: teks}
      jumlah: {judul: jumlah belanja (termasuk pajak), tipe: rupiah}
  belanja_periode: {judul: jumlah belanja periode ini (termasuk pajak), tipe: rupiah}
  temuan: {judul: hasil pengawasan, tipe: paragraf, dinilai: true}
turunan:
  anggaran: {judul: anggaran swakelola, pakai: {yang_ada: [sebelumnya.kontrak_swakelola.nilai, sebelumnya.kak_swakelola.jumlah_rab]}}
  belanja_periode: {jumlah: {dari: belanja, kolom: jumlah}}
  belanja_lalu: {judul: belanja periode sebelumnya, jumlah: {dari: sebelumnya.laporan_swakelola, kolom: belanja_periode}}
  belanja_seluruhnya: {judul: belanja seluruhnya, nilai: belanja_lalu + belanja_periode}
  sisa: {judul: sisa anggaran, nilai: anggaran dikurangi belanja_seluruhnya}
  melampaui: {judul: belanja di atas anggaran, nilai: belanja_seluruhnya dikurangi anggaran}
  terlampaui: {judul: terlampauinya anggaran, menurut: {nilai: melampaui, sejak: {"0,01": 1}, lain: 0}}
  kemajuan_belum: {nilai: 100 dikurangi kemajuan}
  belum_seratus:
    judul: kemajuan dalam laporan ini belum 100%
    tabel:
      baris:
        - {bila: {kemajuan_belum: {ada: ya, di_atas: 0}}, maka: true}
