# Sampai ke mana `nilai` mungkin dibulatkan: ribuan, puluhan ribu, atau ratusan ribu. Pemeriksaan membacanya sebagai `kelipatan`.

turunan:
  ribuan: {hitung: {tambah: [nilai], bagi: [1000], desimal: 0}}
  puluhan_ribu: {hitung: {tambah: [nilai], bagi: [10000], desimal: 0}}
  ratusan_ribu: {hitung: {tambah: [nilai], bagi: [100000], desimal: 0}}
  bulat_ribuan: {hitung: {tambah: [ribuan], kali: [1000]}}
  bulat_puluhan_ribu: {hitung: {tambah: [puluhan_ribu], kali: [10000]}}
  bulat_ratusan_ribu: {hitung: {tambah: [ratusan_ribu], kali: [100000]}}
  kelipatan:
    judul: kelipatan nilai
    tabel:
      baris:
        - {bila: {nilai: {ada: ya, sampai: bulat_ratusan_ribu}, bulat_ratusan_ribu: {sampai: nilai}}, maka: 100000}
        - {bila: {nilai: {ada: ya, sampai: bulat_puluhan_ribu}, bulat_puluhan_ribu: {sampai: nilai}}, maka: 10000}
        - {bila: {nilai: {ada: ya, sampai: bulat_ribuan}, bulat_ribuan: {sampai: nilai}}, maka: 1000}
        - maka: 0
