# Isian naskah pengumuman-pemenang: lihat ../isian.yaml untuk arti kuncinya.

mungkin: [cepat-penawaran, masa-sanggah]
premis:
  kuorum-penawaran: [{nilai: terpenuhi, tiada_bila: tanpa_pemenang}, {nilai: kurang, tiada_bila: tanpa_pemenang}]
  masa-sanggah: [ditiadakan]
lanjutan: [negosiasi-biaya]
isian:
  sanggah_mulai: {judul: awal masa sanggah, tipe: tanggal}
  sanggah_akhir: {judul: akhir masa sanggah, tipe: tanggal}
  sanggah_pukul: {judul: jam penutupan masa sanggah, tipe: teks, wajib: false}
turunan: # negosiasi jasa konsultansi dilakukan setelah masa sanggah (Pasal 50 ayat (3) Perpres 16/2018), kecuali diketik sebelumnya
  banyak_negosiasi: {banyak: {dari: sebelumnya.ba_klarifikasi_negosiasi}}
  negosiasi_terdahulu:
    judul: negosiasi sebelum naskah ini
    tabel: {baris: [{bila: {keputusan.negosiasi_biaya: tidak-tercapai}, maka: 0}, {maka: "{banyak_negosiasi}"}]}
  penetapan: {sertakan: harga-penetapan}
  tanpa_masa_sanggah: # masa sanggah yang tetap diketik tetap diumumkan
    tabel: {baris: [{bila: {keputusan.masa_sanggah: ditiadakan, sanggah_mulai: {ada: tidak}, sanggah_akhir: {ada: tidak}}, maka: 1}, {maka: 0}]}
  bernilai:
    judul: pemenang seleksi ditentukan menurut nilai
    tabel: {baris: [{bila: {jenis_paket: konsultansi, pemenang.penawaran.nilai_teknis: {ada: ya}}, maka: true}, {maka: false}]}
  sisa_penawaran: {sertakan: tanpa-pemenang}
