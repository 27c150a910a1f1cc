# Zona waktu untuk batas pemasukan penawaran dan perpanjangannya. Batas yang hanya menyebut tanggal tidak berzona.

turunan:
  zona_pemasukan: {tabel: {baris: [{bila: {tenggat_pemasukan: {ada: ya, kata: [pukul]}}, maka: "{zona_jam}"}]}}
  zona_perpanjangan: {tabel: {baris: [{bila: {tenggat_perpanjangan: {ada: ya, kata: [pukul]}}, maka: "{zona_jam}"}]}}
