# Isian naskah pembayaran-swakelola: lihat ../isian.yaml untuk arti kuncinya.

kop: perangkat-daerah
keputusan: [swakelola-tipe]
mungkin: [swakelola-hasil]
premis: {swakelola-dana: [dibayarkan, kemudian]}
isian:
  jumlah: {judul: dana tahap ini, tipe: rupiah} # sebelum serah terima
  biaya_diakui: {judul: biaya seluruhnya yang diakui (termasuk pajak), tipe: rupiah} # setelah serah terima
  pajak: {judul: pajak yang dipotong menurut bendahara, tipe: rupiah} # 0 bila tidak ada
  tahun_beban: {judul: tahun anggaran yang dibebani, tipe: jumlah, wajib: false}
turunan:
  anggaran: {judul: anggaran swakelola, pakai: {yang_ada: [sebelumnya.kontrak_swakelola.nilai, sebelumnya.kak_swakelola.jumlah_rab]}}
  akhir: {judul: diterimanya hasil pekerjaan, menurut: {nilai: keputusan.swakelola_hasil, isi: {sesuai: 1}, lain: 0}}
  dibayar_lalu: {judul: dana yang telah dibayarkan, jumlah: {dari: sebelumnya.pembayaran_swakelola, kolom: jumlah}}
  dibayar_seluruhnya: {judul: dana sampai tahap ini, nilai: dibayar_lalu + jumlah}
  sisa_tahap: {judul: dana tahap dikurangi pajak, nilai: jumlah dikurangi pajak}
  diterima_tahap: {judul: dana tahap setelah pajak, tabel: {baris: [{bila: {sisa_tahap: {sampai: 0}}, maka: 0}, {maka: "{sisa_tahap}"}]}}
  biaya_diakui: {jumlah: {dari: sebelumnya.laporan_swakelola, kolom: belanja_periode}}
  kekurangan: {judul: kekurangan pembayaran, nilai: biaya_diakui dikurangi dibayar_lalu}
  kelebihan: {judul: sisa dana, nilai: dibayar_lalu dikurangi biaya_diakui}
  keadaan: {judul: hasil perhitungan akhir, menurut: {nilai: kelebihan, sejak: {"0": lunas, "0,01": lebih}, lain: kurang}}
  sisa_akhir: {judul: kekurangan dikurangi pajak, nilai: kekurangan dikurangi pajak}
  diterima_akhir: {judul: kekurangan setelah pajak, tabel: {baris: [{bila: {sisa_akhir: {sampai: 0}}, maka: 0}, {maka: "{sisa_akhir}"}]}}
  membayar: {judul: adanya dana yang dibayarkan, tabel: {baris: [{bila: {akhir: 0}, maka: 1}, {bila: {keadaan: kurang}, maka: 1}, {maka: 0}]}}
  tahun_bayar: {tahun: {dari: tanggal}}
  tahun_paket: {pakai: {yang_ada: [tahun_anggaran]}}
  tahun_beban:
    tabel: {baris: [{bila: {tahun_jamak: {ada: ya, sama: [ya]}, tahun_bayar: {ada: ya, di_atas: tahun_paket}, membayar: {ada: ya, sama: [1]}}, maka: "{tahun_bayar}"}]}
  beban: {sertakan: beban}
  beban_terdahulu: {saring: {dari: sebelumnya.pembayaran_swakelola, kolom: tahun_beban, seperti: tahun_beban}}
  # Pembayaran ke-n adalah tahap ke-n dalam kontrak.
  termin: {judul: tahapan pembayaran, saring: {dari: sebelumnya.kontrak_swakelola.termin, kolom: persen, ada: true}}
  tahap_lalu:
    judul: tahap yang telah dibayar
    setiap: {dari: sebelumnya.pembayaran_swakelola, dengan: {tahap: termin}, turunan: {persen: {pakai: {yang_ada: [tahap.persen, 0]}}}}
  persen_lalu: {judul: persen tahap sebelumnya, jumlah: {dari: tahap_lalu, kolom: persen}}
  persen_kini: {judul: persen tahap ini, ambil: {dari: termin, kolom: persen, ke: naskah_ke}}
  batas_tahap:
    judul: dana menurut kontrak sampai tahap ini
    nilai: (persen_lalu + persen_kini) kali anggaran dibagi 100
    bulat_seperti: [persen_lalu, persen_kini]
  kemajuan_dilaporkan: {judul: kemajuan menurut laporan terakhir, pakai: {yang_ada: [sebelumnya.laporan_swakelola.kemajuan, 0]}}
  berkontrak: {judul: adanya kontrak, menurut: {nilai: keputusan.swakelola_tipe, isi: {ii: 1, iii: 1, iv: 1}}}
  bertahap: {judul: pembayaran sebelum serah terima, menurut: {nilai: akhir, isi: {"0": 1}}}
  diserahkan: {judul: adanya serah terima, menurut: {nilai: akhir, isi: {"1": 1}}}
  banyak_laporan: {judul: banyaknya laporan, banyak: {dari: sebelumnya.laporan_swakelola}}
  dilaporkan: {judul: adanya laporan, menurut: {nilai: banyak_laporan, sejak: {"1": 1}}}
  # Dicetak supaya ditanyakan: tanpa tanggalnya, tidak diketahui apakah laporan itu mendahului pembayaran ini.
  tanggal_laporan: {judul: tanggal laporan terakhir, pakai: {yang_ada: [sebelumnya.laporan_swakelola.tanggal]}}
  dibayar: {judul: adanya pembayaran, menurut: {nilai: membayar, isi: {"1": 1}}}
  ke_rekening: {judul: pembayaran ke rekening pelaksana, tabel: {baris: [{bila: {membayar: 1, berkontrak: 1}, maka: 1}]}}
  bersisa: {judul: adanya sisa dana, tabel: {baris: [{bila: {akhir: 1, keadaan: lebih}, maka: 1}]}}
  calon_lampiran: # `berlaku`: nilai yang harus ada supaya berkas itu diperlukan
    judul: lampiran yang mungkin
    baris:
      isi:
        - {dokumen: Keputusan penetapan penyelenggara swakelola, berlaku: selalu}
        - {dokumen: Kerangka acuan kerja dan rencana anggaran biaya, berlaku: selalu}
        - {dokumen: Kontrak swakelola, berlaku: "{berkontrak}"}
        - {dokumen: Permintaan dana dan rencana penggunaannya, berlaku: "{bertahap}"}
        - {dokumen: "Laporan Tim Pelaksana sampai {tanggal_laporan} dan hasil pengawasan", berlaku: "{dilaporkan}"}
        - {dokumen: "Bukti belanja, daftar hadir, dan tanda terima upah atau honor", berlaku: "{dilaporkan}"}
        - {dokumen: Foto pelaksanaan pekerjaan, berlaku: "{dilaporkan}"}
        - {dokumen: Berita acara serah terima, berlaku: "{diserahkan}"}
        - {dokumen: Kuitansi penerimaan dana, berlaku: "{dibayar}"}
        - {dokumen: NPWP dan keterangan rekening pelaksana, berlaku: "{ke_rekening}"}
        - {dokumen: Bukti potong dan bukti setor pajak, berlaku: selalu}
        - {dokumen: Bukti setor sisa dana ke kas daerah, berlaku: "{bersisa}"}
  lampiran: {judul: lampiran yang diperlukan, saring: {dari: calon_lampiran, kolom: berlaku, ada: true}}
