# Isian naskah ba-keadaan-kahar: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini, satu isian tiap kejadian.

pelengkap:
  judul: Berita acara keadaan kahar
  kapan: "segera setelah kejadian, selama pelaksanaan-kontrak/11"
  dasar: Pasal 55 Peraturan Presiden Nomor 16 Tahun 2018
kop: perangkat-daerah
tahap: kontrak
isian:
  pemberitahuan: {judul: nomor dan tanggal surat pemberitahuan, tipe: teks}
  pemberitahuan_tanggal: {judul: tanggal surat pemberitahuan, tipe: tanggal, wajib: false}
  kejadian: {judul: kejadian, tipe: paragraf}
  mulai: {judul: keadaan kahar mulai, tipe: tanggal}
  berakhir: {judul: keadaan kahar berakhir, tipe: tanggal, wajib: false} # kosong selama masih berlangsung
  bukti: {judul: pernyataan instansi yang berwenang, tipe: teks}
  akibat: {judul: akibat atas pekerjaan, tipe: pilihan, pilihan: [dihentikan sementara, dihentikan tetap, dilanjutkan]}
  kerusakan: {judul: kerusakan atas hasil pekerjaan, tipe: paragraf, wajib: false}
  tambahan_hari: {judul: hari yang hilang, tipe: jumlah}
turunan:
  tambahan_hari: {nilai: hari dari mulai sampai berakhir}
  kemajuan: {ambil: {dari: sebelumnya.ba_pemeriksaan_termin, kolom: kemajuan}}
  tanggal_pemeriksaan: {ambil: {dari: sebelumnya.ba_pemeriksaan_termin, kolom: tanggal}}
  selang_hari: {judul: lama keadaan kahar, nilai: hari dari mulai sampai berakhir}
  menurut_tanggal:
    tabel:
      baris:
        - {bila: {selang_hari: {ada: tidak}}, maka: 0}
        - {bila: {tambahan_hari: {bukan: selang_hari}}, maka: 0}
        - maka: 1
