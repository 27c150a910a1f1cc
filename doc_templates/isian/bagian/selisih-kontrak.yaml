# `baris_selisih` (selisih.yaml) untuk tabel butir kontrak. Di atasnya naskah menurunkan jumlah_butir dan jumlah_akhir.
# Harga satuan dianggap belum termasuk PPN bila jumlahnya sama dengan nilai sebelum PPN, menurut adendum atau seperti ditandatangani.

turunan:
  awal_sebelum_ppn: {judul: nilai semula sebelum PPN, hitung: {tambah: [kontrak.nilai_sebelum_ppn], kali: [kontrak.nilai_awal], bagi: [kontrak.nilai]}}
  permil_kini: {judul: butir terhadap nilai sebelum PPN, hitung: {tambah: [jumlah_butir], kali: [1000], bagi: [kontrak.nilai_sebelum_ppn], desimal: 0}}
  permil_awal: {judul: butir terhadap nilai semula sebelum PPN, hitung: {tambah: [jumlah_butir], kali: [1000], bagi: [awal_sebelum_ppn], desimal: 0}}
  # Bila yang diterima kurang, butir dan PPN-nya sama-sama sebagian.
  ppn_sebagian: {judul: PPN dalam jumlah akhir, hitung: {tambah: [kontrak.ppn], kali: [jumlah_akhir], bagi: [kontrak.nilai]}}
  akhir_sebelum_ppn: {judul: jumlah akhir sebelum PPN, hitung: {tambah: [jumlah_akhir], kurang: [ppn_sebagian]}}
  permil_sebagian: {judul: butir terhadap jumlah akhir sebelum PPN, hitung: {tambah: [jumlah_butir], kali: [1000], bagi: [akhir_sebelum_ppn], desimal: 0}}
  ppn_terpisah:
    judul: PPN di luar harga satuan
    tabel:
      baris:
        - {bila: {permil_kini: {ada: ya, sama: [1000]}}, maka: "{kontrak.ppn}"}
        - {bila: {permil_awal: {ada: ya, sama: [1000]}}, maka: "{kontrak.ppn}"}
        - {bila: {permil_sebagian: {ada: ya, sama: [1000]}}, maka: "{ppn_sebagian}"}
        - maka: 0
  butir_dengan_ppn: {judul: jumlah butir dengan PPN, hitung: {tambah: [jumlah_butir, ppn_terpisah]}}
  sebab_selisih:
    judul: sebab selisih
    tabel:
      baris:
        - {bila: {jumlah_akhir: {bukan: kontrak.nilai}}, maka: selisih terhadap nilai perolehan}
        - {bila: {butir_dengan_ppn: {bukan: jumlah_akhir, toleransi: 1000}}, maka: selisih terhadap nilai kontrak}
        - maka: pembulatan
  selisih: {sertakan: selisih}
