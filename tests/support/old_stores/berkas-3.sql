CREATE TABLE kasus (
    id INTEGER NOT NULL,
    nama TEXT NOT NULL,
    perihal TEXT NOT NULL,
    kode TEXT,
    sebutan TEXT,
    PRIMARY KEY (id),
    UNIQUE (nama)
);
CREATE TABLE nomor (
    kantor TEXT NOT NULL,
    naskah TEXT NOT NULL,
    tahun INTEGER NOT NULL,
    urut INTEGER NOT NULL,
    kasus INTEGER NOT NULL,
    pembuatan INTEGER NOT NULL,
    tanggal DATE NOT NULL,
    PRIMARY KEY (kantor, naskah, tahun, urut),
    UNIQUE (kasus, kantor, naskah, tahun, pembuatan),
    FOREIGN KEY (kasus) REFERENCES kasus (id)
);
CREATE TABLE pbj_rules (versi INTEGER NOT NULL);
INSERT INTO kasus (nama, perihal, kode, sebutan) VALUES ('gedung', 'paket', '1', 'Gedung'), ('jalan', 'paket', '2', 'Jalan');
INSERT INTO nomor VALUES
    ('Kantor', 'bapp', 2020, 1, 1, 1, '2020-04-01'),
    ('Kantor', 'bapp', 2020, 2, 1, 2, '2020-04-01'),
    ('Kantor', 'bapp', 2020, 3, 2, 1, '2020-04-01'),
    ('Kantor', 'adendum', 2020, 1, 2, 1, '2020-04-01');
INSERT INTO pbj_rules VALUES (3)
