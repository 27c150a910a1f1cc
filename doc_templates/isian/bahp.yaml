# Isian naskah bahp: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [kuorum-penawaran, penetap-pemenang]
mungkin: [kuorum-penawaran-perpanjangan, cepat-penawaran]
tanpa_keputusan_bila: [cepat-penawaran]
keputusan_setara: {penetap-pemenang: cepat-penetap}
fakta: [jumlah_penawaran, jumlah_penawaran_perpanjangan]
parameter: [ambang_pa_umum, ambang_pa_konsultansi]
lanjutan: [jawaban-pa, negosiasi-biaya]
premis:
  kuorum-penawaran: [{nilai: terpenuhi, tiada_bila: tanpa_pemenang}, {nilai: kurang, tiada_bila: tanpa_pemenang}]
  penetap-pemenang: [pokja, pa-kpa, pa]
  cepat-penetap: [pokja, pa]
  negosiasi-biaya: [tercapai, tidak-tercapai] # pada seleksi ia memuat negosiasinya
isian:
  tempat: {judul: tempat, tipe: teks}
  ringkasan: # bila tidak diketik: naskah pemilihan yang sudah dibuat
    judul: ringkasan tahapan
    tipe: daftar
    kolom:
      tahapan: {judul: tahapan, tipe: teks}
      tanggal: {judul: tanggal, tipe: tanggal}
      hasil: {judul: hasil tahapan, tipe: paragraf}
  kewajaran_harga: {judul: hasil pemeriksaan kewajaran harga dalam tender cepat, tipe: paragraf, wajib: false, dinilai: true}
  hal_khusus: # [] bila tidak ada
    judul: hal khusus
    tipe: daftar
    boleh_kosong: true
    kolom:
      uraian: {judul: uraian, tipe: paragraf}
turunan:
  nama_berkas: {sertakan: berkas}
  urutan_berkas: {sertakan: berkas-berurutan}
  naskah_pemilihan:
    judul: naskah pemilihan
    saring:
      dari: berkas_berurutan
      kolom: naskah
      sama:
        - pengumuman-prakualifikasi
        - pengumuman-kualifikasi
        - pengumuman-tender
        - undangan-tender-cepat
        - bapp
        - adendum
        - ba-evaluasi
        - ba-pembuktian
        - ba-klarifikasi-negosiasi
  ringkasan:
    setiap:
      dari: naskah_pemilihan
      turunan:
        tahapan: {judul: tahapan, pakai: {yang_ada: [nama]}}
        hasil: {judul: nomor naskah, pakai: {yang_ada: [nomor]}}
  banyak_penawar: {judul: jumlah penawaran, banyak: {dari: penawar}}
  belum_dinilai: {judul: penawaran yang belum dinilai, saring: {dari: penawar, kolom: hasil, selain: [Lulus, Gugur]}}
  banyak_belum_dinilai: {judul: jumlah penawaran yang belum dinilai, banyak: {dari: belum_dinilai}}
  yang_gugur: {judul: penawaran yang gugur, saring: {dari: penawar, kolom: hasil, sama: [Gugur]}}
  tanpa_tahap: {judul: gugur tanpa tahap, saring: {dari: yang_gugur, kolom: penawaran.tahap_gugur, kosong: true}}
  banyak_tanpa_tahap: {judul: jumlah yang gugur tanpa tahap, banyak: {dari: tanpa_tahap}}
  tak_tercatat: {judul: penawaran yang tahapnya tidak tercatat, saring: {dari: penawar, kolom: tahap_tercatat, sama: [false]}}
  banyak_tak_tercatat: {banyak: {dari: tak_tercatat}}
  # Tanpa tahap gugurnya, jumlah yang lulus di setiap tahap tidak diketahui.
  belum_jelas:
    judul: penawaran yang hasilnya belum jelas
    nilai: banyak_belum_dinilai + banyak_tanpa_tahap + banyak_tak_tercatat
  semua_dinilai: {judul: selesainya penilaian, menurut: {nilai: belum_jelas, isi: {"0": 1}, lain: 0}}
  sampai_teknis: {judul: lulus administrasi, saring: {dari: penawar, kolom: penawaran.tahap_gugur, selain: [administrasi]}}
  sampai_harga: {judul: lulus teknis, saring: {dari: sampai_teknis, kolom: penawaran.tahap_gugur, selain: [teknis]}}
  sampai_kualifikasi: {judul: lulus harga, saring: {dari: sampai_harga, kolom: penawaran.tahap_gugur, selain: [harga]}}
  sampai_akhir: {judul: lulus semua tahap, saring: {dari: penawar, kolom: hasil, sama: [Lulus]}}
  lulus_administrasi: {judul: jumlah lulus administrasi, banyak: {dari: sampai_teknis}}
  lulus_teknis: {judul: jumlah lulus teknis, banyak: {dari: sampai_harga}}
  lulus_harga: {judul: jumlah lulus harga, banyak: {dari: sampai_kualifikasi}}
  lulus_kualifikasi: {judul: jumlah lulus kualifikasi, banyak: {dari: sampai_akhir}}
  tempat: {cadangan: true, pakai: {yang_ada: [sebelumnya.ba_reviu_dpp.tempat]}}
  sesudah_penetapan: # pada seleksi, BAHP menunggu negosiasi yang dilakukan setelah masa sanggah
    judul: penetapan pemenang sebelum naskah ini
    tabel:
      baris:
        - {bila: {tanggal: {ada: tidak}}, maka: false}
        # Selama PA belum menjawab belum ada penetapan, sehingga usulan tanggalnya tidak ikut dipastikan.
        - {bila: {keputusan.penetap_pemenang: pa, keputusan.jawaban_pa: {ada: tidak}, kasus_menunggu: ya}, maka: false}
        - {bila: {sebelumnya.ba_penetapan_pemenang.tanggal: {ada: ya, sebelum: tanggal}}, maka: true}
        - maka: false
  tanggal_penetapan: {judul: tanggal penetapan pemenang, ambil: {dari: sebelumnya.ba_penetapan_pemenang, kolom: tanggal}}
  hari_penetapan: {judul: tanggal penetapan pemenang, tabel: {baris: [{bila: {sesudah_penetapan: ya}, maka: "{tanggal_penetapan}"}]}}
  masih_calon:
    judul: belum ditetapkannya pemenang
    tabel: {baris: [{bila: {sesudah_penetapan: tidak}, maka: true}, {bila: {keputusan.jawaban_pa: ditolak}, maka: true}, {maka: false}]}
  ambang: {sertakan: ambang-pa}
  ada_negosiasi:
    judul: harga pemenang dinegosiasikan
    tabel: {baris: [{bila: {pemenang.penawaran.harga_negosiasi: {ada: ya}}, maka: true}, {maka: false}]}
  dasar_ambang:
    judul: dasar ambang milik kantor
    tabel:
      baris:
        - {bila: {jenis_paket: {ada: ya, sama: [konsultansi]}}, maka: "{dasar_setelan.ambang_pa_konsultansi}"}
        - {maka: "{dasar_setelan.ambang_pa_umum}"}
  harga_atau_biaya:
    judul: sebutan harga penawaran
    tabel: {baris: [{bila: {jenis_paket: {ada: ya, sama: [konsultansi]}}, maka: biaya}, {maka: harga}]}
  sisa_penawaran: {sertakan: tanpa-pemenang}
