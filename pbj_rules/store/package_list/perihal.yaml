# SOP yang kasusnya bukan paket pengadaan. Kasus SOP lain didaftar sebagai `paket`.
pendaftaran: [registrasi-auditor, registrasi-penyedia]
laporan: [analisa-pelaku-usaha, pengelolaan-kinerja, pengelolaan-risiko, laporan-pemilihan]
