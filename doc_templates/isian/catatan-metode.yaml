# Isian naskah catatan-metode: lihat ../isian.yaml untuk arti kuncinya.

pelengkap:
  judul: Catatan penghentian metode pengadaan
  kapan: bila syarat metode yang direncanakan ternyata tidak terpenuhi
  dipicu:
    e-purchasing: [wajib]
    pembelian-katalog: [wajib]
    spk-katalog: [wajib]
    penunjukan-katalog: [wajib]
    cepat-katalog: [wajib]
    pengadaan-langsung: [pengadaan-langsung]
    katalog-ketersediaan: [tidak-tersedia, dikecualikan]
    penunjukan-kriteria: [tidak-terpenuhi]
    penunjukan-persetujuan: [tidak-disetujui]
    penunjukan-berulang: [tidak-boleh]
    cepat-syarat: [tidak-terpenuhi]
    swakelola-kesepakatan: [tanpa-kesepakatan]
  status: kembali # sejak 2025 Swakelola Tipe II berjalan juga tanpa kesepakatan
  diminta: tidak
kop: perangkat-daerah
isian:
  keterangan: {judul: keterangan lain, tipe: paragraf, wajib: false}
turunan:
  putusan:
    tabel:
      baris:
        - bila: {keputusan.e_purchasing: wajib}
          maka:
            sebab: E-purchasing wajib dilakukan untuk barang/jasa ini.
            langkah: Paket ini harus dilaksanakan melalui E-purchasing.
        - bila: {keputusan.pembelian_katalog: wajib}
          maka:
            sebab: E-purchasing wajib dilakukan untuk barang/jasa ini.
            langkah: Paket ini harus dilaksanakan melalui E-purchasing.
        - bila: {keputusan.spk_katalog: wajib}
          maka:
            sebab: E-purchasing wajib dilakukan untuk barang/jasa ini.
            langkah: Paket ini harus dilaksanakan melalui E-purchasing.
        - bila: {keputusan.penunjukan_katalog: wajib}
          maka:
            sebab: E-purchasing wajib dilakukan untuk barang/jasa ini.
            langkah: Paket ini harus dilaksanakan melalui E-purchasing.
        - bila: {keputusan.cepat_katalog: wajib}
          maka:
            sebab: E-purchasing wajib dilakukan untuk barang/jasa ini.
            langkah: Paket ini harus dilaksanakan melalui E-purchasing.
        - bila: {keputusan.pengadaan_langsung: pengadaan-langsung}
          maka:
            sebab: Menurut nilainya, paket ini termasuk Pengadaan Langsung dan tidak ditenderkan atau diseleksi.
            langkah: Paket ini harus dilaksanakan melalui Pengadaan Langsung.
        - bila: {keputusan.katalog_ketersediaan: tidak-tersedia}
          maka:
            sebab: Barang/jasa yang dibutuhkan tidak tersedia dalam katalog elektronik.
            langkah: Paket ini harus dilaksanakan dengan metode lain yang memenuhi syarat.
        - bila: {keputusan.katalog_ketersediaan: dikecualikan}
          maka:
            sebab: Barang/jasa tersedia dalam katalog elektronik, tetapi paket ini dinilai dikecualikan dari kewajiban E-purchasing.
            langkah: Paket ini harus dilaksanakan dengan metode lain yang memenuhi syarat.
        - bila: {keputusan.penunjukan_kriteria: tidak-terpenuhi}
          maka:
            sebab: Alasan yang diajukan tidak termasuk keadaan tertentu yang membolehkan Penunjukan Langsung.
            langkah: Paket ini harus dilaksanakan dengan metode lain yang memenuhi syarat.
        - bila: {keputusan.penunjukan_persetujuan: tidak-disetujui}
          maka:
            sebab: Pengguna Anggaran/Kuasa Pengguna Anggaran tidak menyetujui Penunjukan Langsung setelah tender/seleksi ulang gagal.
            langkah: Paket ini harus dilaksanakan dengan metode lain yang memenuhi syarat.
        - bila: {keputusan.penunjukan_berulang: tidak-boleh}
          maka:
            sebab: Syarat Penunjukan Langsung untuk permintaan berulang tidak terpenuhi.
            langkah: Paket ini harus dilaksanakan dengan metode lain yang memenuhi syarat.
        - bila: {keputusan.cepat_syarat: tidak-terpenuhi}
          maka:
            sebab: Syarat tender cepat tidak terpenuhi.
            langkah: Paket ini harus dilaksanakan dengan metode lain yang memenuhi syarat.
        - bila: {keputusan.swakelola_kesepakatan: tanpa-kesepakatan}
          maka:
            sebab: Belum ada kesepakatan kerja sama dengan instansi pelaksana Swakelola Tipe II.
            langkah: Swakelola tidak dimulai sebelum kesepakatan itu dibuat.
