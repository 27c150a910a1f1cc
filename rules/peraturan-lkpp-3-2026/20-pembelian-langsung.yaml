# Pedoman LKPP menyebut tahapan pembelian langsung; bentuk naskahnya tetap tafsir.

pengecualian:
  - id: tahapan-pembelian-langsung
    pokok: Tahapan pengadaan langsung dengan bukti pembelian atau kuitansi
    sifat: melengkapi
    menurut:
      - {tempat: Lampiran I 5.3.3 huruf a, kutipan: Pejabat Pengadaan melakukan pemesanan barang/jasa lainnya ke pelaku usaha}
      - {tempat: Lampiran I 5.3.3 huruf a, kutipan: Penyedia dan PPK melakukan serah terima barang/jasa lainnya}
      - {tempat: Lampiran I 5.3.3 huruf a, kutipan: Penyedia menyerahkan bukti pembelian/pembayaran atau kuitansi kepada PPK}
    isi: Pejabat Pengadaan memesan; PPK menerima barang/jasa beserta bukti pembelian atau kuitansinya, lalu membayar.
    ubah:
      sop:
        - sop: pembelian-langsung
          baris:
            - label: "5"
              menurut:
                kutipan: Pejabat Pengadaan melakukan pemesanan
                dasar: tafsir
                anomali: [AN-120]
                penjelasan: Pesanan dicatat dalam nota pesanan, yang juga memuat spesifikasinya.
            - {label: "6", menurut: {kutipan: Penyedia dan PPK melakukan serah terima}}
            - label: "7"
              menurut:
                kutipan: Penyedia menyerahkan bukti pembelian/pembayaran atau kuitansi
                dasar: tafsir
                anomali: [AN-120]
                penjelasan: Kuitansi mencatat pembayaran dan pajaknya; bukti pembelian dari Penyedia dilampirkan.
