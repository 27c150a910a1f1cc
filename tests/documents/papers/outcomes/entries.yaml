# What staff type in the book's cases. All people and firms are fictitious. `$name` is an amount of the case: see composing.py.
# A blank that is not filled here gets a value by its type; a text gets its own title, as ‹title›.

by_type: {ya-tidak: true, jumlah: 1, bilangan: 1, rupiah: 1_000_000, ukuran: 4 unit, nip: "000000000000000199", npwp: "000000000000009"}

package:
  kode_rup: "25100009"
  kode_tender: "7100009"
  perangkat_daerah: Dinas Kesehatan
  sumber_dana: APBD Kabupaten Balangan
  lokasi: Paringin
  kelompok_kerja: Kelompok Kerja Pemilihan 1
package_by_kind:
  barang: {nama: Pengadaan Genset Puskesmas, kode_rekening: 5.2.02.01.03.0004}
  konstruksi: {nama: Pembangunan Gedung Puskesmas, kode_rekening: 5.2.03.01.01.0006}
  konsultansi: {nama: Kajian Layanan Puskesmas, kode_rekening: 5.1.02.02.09.0012, konsultansi_konstruksi: false}
  jasa-lainnya: {nama: Jasa Kebersihan Puskesmas, kode_rekening: 5.1.02.02.01.0030}

evaluation: # of a tender or seleksi
  barang: &lowest {metode_evaluasi: Harga terendah, metode_penyampaian: Satu file}
  konstruksi: *lowest
  konsultansi: {metode_evaluasi: Kualitas dan biaya, metode_penyampaian: Dua file}

officials: # those that the example profile lacks
  kpa: {nama: Nama KPA Contoh, nip: "000000000000000105", pangkat: Pembina (IV/a), jabatan: Kuasa Pengguna Anggaran}
  pptk: {nama: Nama PPTK Contoh, nip: "000000000000000141"}
  bendahara: {nama: Nama Bendahara Contoh, nip: "000000000000000142"}
  auditor: {nama: Nama Auditor Contoh, nip: "000000000000000013", pangkat: Penata (III/c), jabatan: Auditor Muda, instansi: Inspektorat Contoh}
  pimpinan_instansi_auditor: {nama: Nama Inspektur Contoh, jabatan: Inspektur Kabupaten Contoh}

reasons:
  pembayaran-tanpa-denda: Jadwal menggeser serah terima ke hari kerja berikutnya.

shared_by: {spk: [kontrak], surat-pesanan: [kontrak], sk-tim-swakelola: [penyelenggara]}

usual: # by paper, whenever it is produced
  hps:
    sumber_data: [{uraian: harga pasar setempat}]
    rincian: [{uraian: $item, volume: 4 unit, harga_satuan: $unit_estimate}]
  laporan-reviu-spek-rab: {nilai_rab: $estimate}
  kontrak:
    masa_hari: 29 # ends on the weekday on which it starts, so the handover is not late
    barang: [{uraian: $item, kuantitas: 4, satuan: unit, harga_satuan: $unit_price}]
    rekening: {bank: Bank Contoh, nomor: "0000000001"}
  nota-pesanan: {rincian: [{uraian: $item, volume: 4 unit, harga_satuan: $unit_price}]}
  penilaian-katalog: {produk: [{nama: $item, penyedia: PT Contoh Satu, harga: $unit_price}]}
  ba-pemeriksaan-hasil:
    hasil_periksa: [{uraian: $item, volume_kontrak: 4 unit, volume_diterima: 4 unit, mutu: Sesuai dengan spesifikasi, sesuai: true}]
  ba-klarifikasi-negosiasi: {klarifikasi: []}
  surat-pesanan: {cara_pembelian: negosiasi}
  bast-pertama: {cacat_kecil: []}
  laporan-hasil-pemilihan: {sanggah: []}
  bahp: {hal_khusus: []}
  bapp: {tanya_jawab: []}
  penyelenggara:
    tim_persiapan: [{nama: Nama Perencana Contoh}]
    tim_pelaksana: [{nama: Nama Pelaksana Contoh}]
    tim_pengawas: [{nama: Nama Pengawas Contoh}]
  kak-swakelola: {rab: [{uraian: Bahan dan upah, volume: 4 paket, harga_satuan: $unit_estimate}]}

after: # by decision, value and paper: what agrees with that outcome
  ketersediaan-pelaku-usaha:
    tidak-tersedia:
      laporan-analisa-penyedia: {pelaku_usaha: [{nama: PT Contoh Satu, memenuhi: false}]}
  persetujuan-spek-rab:
    ditolak:
      laporan-reviu-spek-rab:
        butir_reviu: [{uraian: Kewajaran RAB, sesuai: false, temuan: Harga satuan terlalu tinggi, rekomendasi: RAB dihitung ulang}]
  reviu-dokumen-persiapan:
    tidak-lengkap:
      ba-reviu-dpp:
        butir_reviu: [{uraian: Harga Perkiraan Sendiri, sesuai: false, catatan: Sumber harga belum disebut, tindak_lanjut: Dilengkapi PPK}]
  kewajiban-jaminan-pelaksanaan:
    wajib: {surat-pesanan: {jaminan_nilai: $bond}}
  negosiasi-biaya:
    tercapai: &negotiated
      ba-klarifikasi-negosiasi: {rincian_negosiasi: [{uraian: $item, semula: $offer, menjadi: $price}]}
  harga-penawaran: {negosiasi: *negotiated}
  sanggah:
    ada:
      laporan-hasil-pemilihan: {sanggah: [{penyanggah: PT Contoh Dua, pokok: Hasil evaluasi teknis, jawaban: Sanggah tidak benar}]}
  hasil-sanggah:
    ditolak:
      jawaban-sanggah: &rejected {penyanggah: PT Contoh Dua, benar: false, pokok_sanggah: [{benar: false}]}
    diterima:
      jawaban-sanggah: &upheld {penyanggah: PT Contoh Dua, benar: true, pokok_sanggah: [{benar: true}]}
  sanggah-banding:
    ditolak: {jawaban-sanggah-banding: *rejected}
    diterima: {jawaban-sanggah-banding: *upheld}
  sanggah-kualifikasi:
    ditolak: {jawaban-sanggah-kualifikasi: *rejected}
    diterima: {jawaban-sanggah-kualifikasi: *upheld}
  reviu-hasil-pemilihan:
    disetujui: &bonded
      sppbj: {jaminan_nilai: $bond}
    ditolak: &refused
      keputusan-reviu-hasil:
        butir_reviu: [{uraian: Kebenaran hasil evaluasi, sesuai: false, catatan: Izin usaha pemenang telah berakhir}]
  pembahasan-perselisihan: {sepakat: *bonded}
  keputusan-pa: {menerima: *bonded}
  kontrak-reviu: {ditolak: *refused}
  pemeriksaan-hasil:
    tidak-sesuai: &defective
      ba-pemeriksaan-hasil:
        hasil_periksa:
          - {uraian: $item, volume_kontrak: 4 unit, volume_diterima: 4 unit, mutu: Gagal uji fungsi, sesuai: false, cacat: Satu unit rusak}
  kontrak-pemeriksaan: {tidak-sesuai: *defective}
  pemeriksaan-administratif:
    tidak-sesuai: &incomplete
      hasil-periksa-administratif: {dokumen_diperiksa: [{tahap: Serah terima, dokumen: Berita acara serah terima, ada: false}]}
  kontrak-administrasi: {tidak-sesuai: *incomplete}
  kelengkapan-berkas-auditor:
    tidak-lengkap:
      checklist-berkas-auditor: {surat_tugas: {ada: false}, kekurangan: [{uraian: surat tugas pemeriksaan}]}
  verifikasi-berkas:
    tidak-sesuai:
      checklist-penyedia: {akta: {ada: false}}
  swakelola-kemajuan:
    selesai: {laporan-swakelola: {kemajuan: 100}}
    berlanjut: {laporan-swakelola: {kemajuan: 60}}
