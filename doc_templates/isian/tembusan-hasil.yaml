# Isian naskah tembusan-hasil: lihat ../isian.yaml untuk arti kuncinya.

isian:
  sifat: {judul: sifat surat, tipe: teks, wajib: false}
  lampiran: {judul: lampiran surat, tipe: teks, wajib: false}
turunan:
  negosiasi_terdahulu: {judul: negosiasi sebelum naskah ini, pakai: {yang_ada: [1]}}
  penetapan: {sertakan: harga-penetapan}
  jabatan_penerima: {judul: jabatan penerima, pakai: {yang_ada: [pejabat_penandatangan_kontrak.jabatan]}}
