turunan:
  ambang_pa:
    judul: ambang penetapan pemenang oleh PA
    tabel:
      baris:
        - {bila: {jenis_paket: {ada: ya, sama: [konsultansi]}}, maka: "{parameter.ambang_pa_konsultansi}"}
        - {maka: "{parameter.ambang_pa_umum}"}
