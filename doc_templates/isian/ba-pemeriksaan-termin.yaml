# Isian naskah ba-pemeriksaan-termin: lihat ../isian.yaml untuk arti kuncinya. Dibuat bila `isian` kasus memuat id ini, satu isian tiap termin.
# Baris `pekerjaan` menurut urutan isian.kontrak.barang: cukup `kini` yang diketik.

pelengkap:
  judul: Berita acara pemeriksaan kemajuan pekerjaan
  kapan: "setiap kali penyedia mengajukan pembayaran termin, selama pelaksanaan-kontrak/11"
  dasar: Pasal 53 Peraturan Presiden Nomor 16 Tahun 2018
kop: perangkat-daerah
tahap: kontrak
isian:
  tempat: {judul: tempat pemeriksaan, tipe: teks}
  permohonan: {judul: nomor dan tanggal surat permohonan penyedia, tipe: teks}
  permohonan_tanggal: {judul: tanggal surat permohonan penyedia, tipe: tanggal, wajib: false}
  pengawas:
    judul: pengawas pekerjaan
    tipe: kelompok
    kolom:
      nama: {judul: nama pengawas, tipe: teks, wajib: false}
      jabatan: {judul: jabatan pengawas, tipe: teks, wajib: false}
  pekerjaan:
    judul: kemajuan setiap pekerjaan
    tipe: daftar
    kolom:
      uraian: {judul: uraian pekerjaan, tipe: paragraf}
      bobot: {judul: bobot dalam persen, tipe: bilangan, wajib: false}
      lalu: {judul: kemajuan pada pemeriksaan sebelumnya dalam persen, tipe: bilangan, wajib: false}
      kini: {judul: kemajuan sampai kini dalam persen, tipe: bilangan, dinilai: true}
  kemajuan: {judul: kemajuan seluruh pekerjaan dalam persen, tipe: bilangan}
  rencana: {judul: kemajuan menurut jadwal dalam persen, tipe: bilangan}
  catatan_mutu: {judul: hasil pemeriksaan mutu, tipe: paragraf, dinilai: true}
turunan:
  ke: {nilai: naskah_ke}
  pekerjaan:
    setiap:
      dari: pekerjaan
      dengan: {butir: kontrak.barang, dahulu: sebelumnya.ba_pemeriksaan_termin.pekerjaan}
      turunan:
        uraian: {pakai: {yang_ada: [butir.uraian]}}
        lalu: {pakai: {yang_ada: [dahulu.kini, 0]}}
        berat: {pakai: {yang_ada: [bobot, butir.jumlah]}}
        berat_kini: {nilai: berat kali kini, desimal: 2}
  berat_seluruhnya: {jumlah: {dari: pekerjaan, kolom: berat}}
  berat_terpasang: {jumlah: {dari: pekerjaan, kolom: berat_kini}}
  kemajuan: {nilai: berat_terpasang dibagi berat_seluruhnya, desimal: 2, bila_pembagi_nol: 0}
  tabel_kemajuan:
    setiap:
      dari: pekerjaan
      turunan:
        persen_bobot: {nilai: berat kali 100 dibagi berat_seluruhnya, desimal: 2, bila_pembagi_nol: 0}
        tertimbang: {nilai: berat_kini dibagi berat_seluruhnya, desimal: 2, bila_pembagi_nol: 0}
  selisih: {nilai: kemajuan dikurangi rencana}
  tertinggal: {nilai: rencana dikurangi kemajuan}
  di_bawah_jadwal: {tabel: {baris: [{bila: {tertinggal: {ada: ya, di_atas: 0}}, maka: 1}, {maka: 0}]}}
  batas_kritis:
    tabel:
      baris:
        - {bila: {rencana: {ada: ya, di_atas: menurut_aturan.kritis_batas_periode_persen}}, maka: "{menurut_aturan.kritis_periode_kedua_persen}"}
        - maka: "{menurut_aturan.kritis_periode_pertama_persen}"
  lewat_batas: {nilai: tertinggal dikurangi batas_kritis dibagi 1%}
  kritis: {menurut: {nilai: lewat_batas, sejak: {"0": kritis}}}
  jumlah_butir: {judul: jumlah kemajuan tertimbang, jumlah: {dari: tabel_kemajuan, kolom: tertimbang}}
  jumlah_akhir: {judul: kemajuan seluruh pekerjaan, pakai: {yang_ada: [kemajuan]}}
  ppn_terpisah: {judul: PPN di luar butir, pakai: {yang_ada: [0]}}
  kemajuan_hitungan:
    judul: kemajuan menurut hitungan
    nilai: berat_terpasang dibagi berat_seluruhnya
    desimal: 2
    bila_pembagi_nol: 0
  sebab_selisih:
    judul: sebab selisih
    tabel: {baris: [{bila: {kemajuan: {bukan: kemajuan_hitungan}}, maka: selisih menurut penilaian pemeriksa}, {maka: pembulatan}]}
  penyesuaian: {sertakan: selisih}
  # Tanpa baris "Jumlah": jumlah angka yang dibulatkan dapat melebihi 100%.
  baris_penyesuaian: {judul: baris selisih, saring: {dari: baris_selisih, kolom: uraian, selain: [Jumlah]}}
