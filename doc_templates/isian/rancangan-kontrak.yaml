# Isian naskah rancangan-kontrak: lihat ../isian.yaml untuk arti kuncinya.
# Sebuah lembar penetapan, lalu templat surat perjanjian atau SPK itu sendiri, dengan isian dan perubahan kata yang sama.
# Penyedia, harga, dan tanggal kontrak tidak dibaca, sehingga rancangan yang sudah terbit tetap benar sesudah pemilihan.

atas_permintaan: ya
kop: perangkat-daerah
mungkin: [bentuk-kontrak]
di_luar_baris:
  judul: Rancangan kontrak
  kapan: sebelum penyedia diundang, bila kontraknya berupa SPK atau surat perjanjian
  sesudah: {bentuk-kontrak: [spk, surat-perjanjian]}
memuat:
  menurut: bentuk
  naskah: {surat perjanjian: kontrak, surat perintah kerja: spk}
  syarat: [isian.kontrak, isian.spk, isian.rancangan-kontrak.ubah_kata, paket.tahun_jamak, paket.konsultansi_konstruksi]
  terbuka: [penyedia, pejabat.pejabat_penandatangan_kontrak,
            isian.kontrak.nomor, isian.kontrak.tanggal, isian.kontrak.koreksi, isian.kontrak.mulai, isian.kontrak.selesai,
            isian.kontrak.nilai, isian.kontrak.ppn, isian.kontrak.nilai_sebelum_ppn, isian.kontrak.pph_persen, isian.kontrak.barang,
            isian.kontrak.rekening, isian.kontrak.akta, isian.kontrak.jaminan, isian.kontrak.edisi_syarat,
            isian.kontrak.perubahan, isian.kontrak.disetor,
            isian.spk.nomor, isian.spk.tanggal, isian.spk.koreksi,
            isian.spk.undangan, isian.spk.undangan_tanggal, isian.spk.bahpl, isian.spk.bahpl_tanggal]
  ganti: {kontrak.lingkup: lingkup_spk}
  dilepas_oleh: {naskah: adendum, bila: {persetujuan-adendum: [disetujui]}, baris: perubahan}
isian:
  bentuk: {judul: bentuk kontrak yang dirancang, tipe: pilihan, pilihan: [surat perjanjian, surat perintah kerja]}
turunan:
  bentuk:
    tabel:
      baris:
        - {bila: {kontrak.bentuk: {ada: ya, sama: [surat perintah kerja]}}, maka: surat perintah kerja}
        - {bila: {kontrak.bentuk: {ada: ya, sama: [surat perjanjian]}}, maka: surat perjanjian}
        - {bila: {keputusan.bentuk_kontrak: spk}, maka: surat perintah kerja}
        - maka: surat perjanjian
  # Yang di bawah ini menggantikan turunan kontraknya, yang membaca harga atau tanggalnya.
  besar_jaminan: {sertakan: jaminan}
  nilai_jaminan: {judul: nilai jaminan pelaksanaan, pakai: {yang_ada: [0]}}
  jaminan_disyaratkan:
    judul: jaminan pelaksanaan disebut meskipun tanpa nilai
    tabel:
      baris:
        - {bila: {pagu: {ada: ya, sampai: menurut_aturan.batas_jaminan_pelaksanaan}}, maka: 0}
        - {bila: {jenis_paket: {ada: ya, sama: [konsultansi]}}, maka: 0}
        - maka: 1
  jaminan_dalam_persen:
    judul: besar jaminan pelaksanaan dalam persen
    kalimat:
      bunyi: >-
        {aturan_jaminan.persen}% dari nilai kontrak (atau {aturan_jaminan.persen}% dari nilai HPS, apabila penawaran terkoreksi
        di bawah {aturan_jaminan.ambang}% dari nilai HPS) apabila nilai kontrak di atas Rp{menurut_aturan.batas_jaminan_pelaksanaan}
  tahun_rancangan: {tahun: {dari: tanggal}}
  mendahului_anggaran:
    judul: rancangan disusun sebelum tahun anggaran
    tabel: {baris: [{bila: {tahun_anggaran: {ada: ya, di_atas: tahun_rancangan}}, maka: 1}, {maka: 0}]}
  tahun_terakhir:
    judul: tahun anggaran terakhir
    tabel: {baris: [{bila: {tahun_jamak: {ada: ya, sama: [ya]}}, maka: ……}]}
  tahun_pertama: {judul: tahun anggaran pertama, tabel: {baris: [{bila: {tahun_terakhir: {ada: ya}}, maka: "{tahun_anggaran}"}]}}
  lingkup_paket: {tabel: {baris: [{bila: {bentuk: surat perintah kerja}, maka: "{nama_paket}"}]}} # SPK merinci pekerjaannya dalam tabel
  lingkup_spk: {judul: lingkup pekerjaan, pakai: {yang_ada: [kontrak.lingkup, lingkup_paket]}}
