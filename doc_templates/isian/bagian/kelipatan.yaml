# Sampai ke mana `nilai` mungkin dibulatkan: ribuan, puluhan ribu, atau ratusan ribu. Pemeriksaan membacanya sebagai `kelipatan`.

turunan:
  ribuan: {nilai: nilai dibagi 1000, pembulatan: terdekat}
  puluhan_ribu: {nilai: nilai dibagi 10000, pembulatan: terdekat}
  ratusan_ribu: {nilai: nilai dibagi 100000, pembulatan: terdekat}
  bulat_ribuan: {nilai: ribuan kali 1000}
  bulat_puluhan_ribu: {nilai: puluhan_ribu kali 10000}
  bulat_ratusan_ribu: {nilai: ratusan_ribu kali 100000}
  kelipatan:
    judul: kelipatan nilai
    tabel:
      baris:
        - {bila: {nilai: {ada: ya, sampai: bulat_ratusan_ribu}, bulat_ratusan_ribu: {sampai: nilai}}, maka: 100000}
        - {bila: {nilai: {ada: ya, sampai: bulat_puluhan_ribu}, bulat_puluhan_ribu: {sampai: nilai}}, maka: 10000}
        - {bila: {nilai: {ada: ya, sampai: bulat_ribuan}, bulat_ribuan: {sampai: nilai}}, maka: 1000}
        - maka: 0
