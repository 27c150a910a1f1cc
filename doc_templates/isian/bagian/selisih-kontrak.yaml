# `baris_selisih` (selisih.yaml) untuk tabel butir kontrak. Di atasnya naskah menurunkan jumlah_butir dan jumlah_akhir.
# Harga satuan dianggap belum termasuk PPN bila jumlahnya sama dengan nilai sebelum PPN, menurut adendum atau seperti ditandatangani.

turunan:
  awal_sebelum_ppn:
    judul: nilai semula sebelum PPN
    nilai: kontrak.nilai_sebelum_ppn kali kontrak.nilai_awal dibagi kontrak.nilai
    bulat_seperti: [kontrak.nilai_sebelum_ppn, kontrak.nilai]
    bila_pembagi_nol: 0
  permil_kini:
    judul: butir terhadap nilai sebelum PPN
    nilai: jumlah_butir kali 1000 dibagi kontrak.nilai_sebelum_ppn
    pembulatan: terdekat
    bila_pembagi_nol: 0
  permil_awal:
    judul: butir terhadap nilai semula sebelum PPN
    nilai: jumlah_butir kali 1000 dibagi awal_sebelum_ppn
    pembulatan: terdekat
    bila_pembagi_nol: 0
  # Bila yang diterima kurang, butir dan PPN-nya sama-sama sebagian.
  ppn_sebagian:
    judul: PPN dalam jumlah akhir
    nilai: kontrak.ppn kali jumlah_akhir dibagi kontrak.nilai
    bulat_seperti: [kontrak.ppn, kontrak.nilai]
    bila_pembagi_nol: 0
  akhir_sebelum_ppn: {judul: jumlah akhir sebelum PPN, nilai: jumlah_akhir dikurangi ppn_sebagian}
  permil_sebagian:
    judul: butir terhadap jumlah akhir sebelum PPN
    nilai: jumlah_butir kali 1000 dibagi akhir_sebelum_ppn
    pembulatan: terdekat
    bila_pembagi_nol: 0
  ppn_terpisah:
    judul: PPN di luar harga satuan
    tabel:
      baris:
        - {bila: {permil_kini: {ada: ya, sama: [1000]}}, maka: "{kontrak.ppn}"}
        - {bila: {permil_awal: {ada: ya, sama: [1000]}}, maka: "{kontrak.ppn}"}
        - {bila: {permil_sebagian: {ada: ya, sama: [1000]}}, maka: "{ppn_sebagian}"}
        - maka: 0
  butir_dengan_ppn: {judul: jumlah butir dengan PPN, nilai: jumlah_butir + ppn_terpisah}
  sebab_selisih:
    judul: sebab selisih
    tabel:
      baris:
        - {bila: {jumlah_akhir: {bukan: kontrak.nilai}}, maka: selisih terhadap nilai perolehan}
        - {bila: {butir_dengan_ppn: {bukan: jumlah_akhir, toleransi: 1000}}, maka: selisih terhadap nilai kontrak}
        - maka: pembulatan
  di_atas_butir: {judul: kekurangan jumlah butir, nilai: jumlah_akhir dikurangi jumlah_butir dikurangi ppn_terpisah}
  permil_tarif:
    judul: butir dengan PPN umum terhadap jumlah akhir
    nilai: (100 + kontrak.tarif_ppn) kali jumlah_butir kali 10 dibagi jumlah_akhir
    pembulatan: terdekat
    bila_pembagi_nol: 0
  selisih: {sertakan: selisih}
  sisa_tambah: # belanja bebas PPN tidak mendapat tambahan pengganti PPN; pemeriksaan menanyakan nilainya
    judul: kekurangan jumlah butir
    tabel:
      baris:
        - bila:
            sebab_selisih: selisih terhadap nilai kontrak
            kontrak.ppn: {ada: ya, sampai: 0}
            kontrak.bebas_ppn: {ada: ya, sama: [1]}
            permil_tarif: {ada: ya, sama: [1000]}
          maka: 0
        - maka: "{di_atas_butir}"
