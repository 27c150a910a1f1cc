# Ada tidaknya peserta yang kualifikasinya dibuktikan.

turunan:
  terbukti: {judul: peserta yang hasil pembuktiannya dicatat, saring: {dari: peserta_pembuktian, kolom: pembuktian.sesuai, ada: true}}
  banyak_terbukti: {banyak: {dari: terbukti}}
  banyak_diundang: {banyak: {dari: peserta_pembuktian}}
  ada_pembuktian:
    judul: ada peserta yang sampai pada pembuktian
    tabel:
      baris:
        - {bila: {banyak_diundang: {ada: ya, sampai: 0}}, maka: false}
        - {bila: {keputusan.tindak_lanjut_prakualifikasi: {ada: tidak}}, maka: true}
        - {bila: {banyak_terbukti: {ada: ya, di_atas: 0}}, maka: true}
        - {bila: {keputusan.tindak_lanjut_prakualifikasi: penyampaian-ulang}, maka: false}
        - maka: true
