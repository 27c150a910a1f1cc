# Isian naskah ba-penetapan-pemenang: lihat ../isian.yaml untuk arti kuncinya.

keputusan: [penetap-pemenang]
mungkin: [cepat-penawaran]
keputusan_setara: {penetap-pemenang: cepat-penetap}
kop_menurut: {jawaban-pa: {dianggap-setuju: kantor}, penetap-pemenang: {pa-kpa: perangkat-daerah, pa: perangkat-daerah}}
parameter: [ambang_pa_umum, ambang_pa_konsultansi]
lanjutan: [jawaban-pa, negosiasi-biaya]
premis:
  kuorum-penawaran: [{nilai: terpenuhi, tiada_bila: tanpa_pemenang}, {nilai: kurang, tiada_bila: tanpa_pemenang}]
  penetap-pemenang: [pokja, pa-kpa, pa]
  cepat-penetap: [pokja, pa]
  jawaban-pa: [ditetapkan, {nilai: dianggap-setuju, bercabang: ya}, {nilai: ditolak, bercabang: ya}]
isian:
  tempat: {judul: tempat penetapan, tipe: teks}
  alasan_penolakan: {judul: alasan PA menolak usulan, tipe: paragraf, dinilai: true, wajib: false}
  # Tidak dihitung: waktunya berjalan sejak PA menerima usulan, dan hari itu tidak tercatat.
  batas_jawaban_pa: {judul: batas waktu yang lewat tanpa jawaban PA, tipe: tanggal, wajib: false}
turunan: # negosiasi jasa konsultansi dilakukan setelah masa sanggah (Pasal 50 ayat (3) Perpres 16/2018), menurut Perbup sebelumnya
  banyak_negosiasi: {banyak: {dari: sebelumnya.ba_klarifikasi_negosiasi}}
  negosiasi_terdahulu:
    judul: negosiasi sebelum naskah ini
    tabel: {baris: [{bila: {keputusan.negosiasi_biaya: tidak-tercapai}, maka: 0}, {maka: "{banyak_negosiasi}"}]}
  tempat: # PA/KPA menetapkan di kantornya sendiri; `lazim` menyebut ruang Pokja
    tabel:
      baris:
        - bila: {keputusan.penetap_pemenang: [pa-kpa, pa], keputusan.jawaban_pa: {ada: tidak}}
          maka: Kantor {perangkat_daerah}
        - bila: {keputusan.penetap_pemenang: [pa-kpa, pa], keputusan.jawaban_pa: [ditetapkan, ditolak]}
          maka: Kantor {perangkat_daerah}
        - bila: {lazim.tempat: {ada: tidak}, sebelumnya.ba_reviu_dpp.tempat: {ada: ya}}
          maka: "{sebelumnya.ba_reviu_dpp.tempat}"
  bahp_dirujuk: {saring: {dari: sebelumnya.bahp, kolom: tanggal, ada: true}}
  menurut_pasal_9: # kantor boleh memakai ambang yang lebih rendah, tetapi dasarnya bukan pasal itu
    tabel:
      baris:
        - {bila: {pagu: {ada: ya, di_atas: 100000000000}}, maka: 1}
        - {bila: {pagu: {ada: ya, di_atas: 10000000000}, jenis_paket: konsultansi}, maka: 1}
        - maka: 0
  # Nama yang lebih jelas bagi kedua nilai di atas. Salinan lama milik kantor masih memakai nama asalnya.
  sudah_ada_bahp_bertanggal:
    judul: BAHP yang dibuat sebelum naskah ini dan sudah bertanggal
    saring: {dari: bahp_dirujuk, kolom: tanggal, ada: true}
  pagu_di_atas_ambang_pasal_9:
    judul: pagu di atas ambang Pasal 9 Perpres 16/2018, juga bila paket hanya mengikuti Perbup
    tabel: {baris: [{bila: {menurut_pasal_9: 1}, maka: true}, {maka: false}]}
  sebutan_perpres: {sertakan: perpres}
  penetapan: {sertakan: harga-penetapan}
  sebutan_pemilihan: {sertakan: tender-atau-seleksi}
  tanggal_bahp: {judul: tanggal BAHP, ambil: {dari: bahp_dirujuk, kolom: tanggal}}
  ambang: {sertakan: ambang-pa}
  dasar_ambang:
    judul: dasar ambang milik kantor
    tabel:
      baris:
        - {bila: {jenis_paket: {ada: ya, sama: [konsultansi]}}, maka: "{dasar_setelan.ambang_pa_konsultansi}"}
        - {maka: "{dasar_setelan.ambang_pa_umum}"}
  nomor_bahp: {judul: nomor BAHP, ambil: {dari: bahp_dirujuk, kolom: nomor}}
  ditetapkan_atas_usulan:
    judul: Pokja mengusulkan pemenang, dan PA/KPA yang berwenang menetapkannya
    tabel: {baris: [{bila: {keputusan.penetap_pemenang: [pa-kpa, pa]}, maka: true}, {maka: false}]}
  usulan_tidak_ditetapkan:
    judul: PA/KPA menolak usulan pemenang, atau tidak menjawabnya
    tabel: {baris: [{bila: {keputusan.jawaban_pa: [ditolak, dianggap-setuju]}, maka: true}, {maka: false}]}
  yang_menetapkan:
    judul: yang berwenang menetapkan pemenang
    tabel: {baris: [{bila: {ditetapkan_atas_usulan: ya}, maka: "{penetap.sebutan}"}, {maka: Kelompok Kerja Pemilihan}]}
  kewenangan_menurut_pasal_9: # pasal itu hanya menyebut PA
    judul: kewenangan PA menetapkan pemenang berasal dari Pasal 9 Perpres 16/2018
    tabel:
      baris:
        - {bila: {penetap.sebutan: {ada: ya, sama: [Kuasa Pengguna Anggaran]}}, maka: false}
        - {bila: {ditetapkan_atas_usulan: ya, pagu_di_atas_ambang_pasal_9: ya}, maka: true}
        - {maka: false}
  sisa_penawaran: {sertakan: tanpa-pemenang}
