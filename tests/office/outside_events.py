"""Places and values of events outside the office."""

LETTER = "isian.ba-pemeriksaan-hasil.permohonan_tanggal"
HANDOVER = "isian.bast-pertama.tanggal"
LATE = {
    "penyedia[2].penawaran.harga_negosiasi": 178_000_000,
    "isian.kontrak.barang[1].harga_satuan": 890_000,
    "isian.kontrak.masa_hari": 42,
    "isian.kontrak.selesai": "2026-12-02",
    "isian.ba-pemeriksaan-hasil.tanggal": "2026-12-14",
    HANDOVER: "2026-12-14",
    LETTER: None,
}
