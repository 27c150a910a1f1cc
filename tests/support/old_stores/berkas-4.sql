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
    koreksi TEXT NOT NULL,
    tanggal DATE NOT NULL,
    PRIMARY KEY (kantor, naskah, tahun, urut),
    UNIQUE (kasus, kantor, naskah, tahun, pembuatan, koreksi),
    FOREIGN KEY (kasus) REFERENCES kasus (id)
);
CREATE TABLE terbit (
    id INTEGER NOT NULL,
    kasus INTEGER NOT NULL,
    kantor TEXT NOT NULL,
    naskah TEXT NOT NULL,
    pembuatan INTEGER NOT NULL,
    koreksi TEXT NOT NULL,
    nomor TEXT NOT NULL,
    tanggal DATE NOT NULL,
    kode TEXT NOT NULL,
    alasan JSON NOT NULL,
    isi BLOB NOT NULL,
    PRIMARY KEY (id),
    UNIQUE (kasus, naskah, pembuatan, koreksi),
    FOREIGN KEY (kasus) REFERENCES kasus (id)
);
CREATE TABLE pbj_rules (versi INTEGER NOT NULL);
INSERT INTO kasus (nama, perihal, kode, sebutan) VALUES ('gedung', 'paket', '1', 'Gedung');
INSERT INTO nomor VALUES ('Kantor', 'bapp', 2020, 1, 1, 1, '', '2020-04-01');
INSERT INTO terbit (kasus, kantor, naskah, pembuatan, koreksi, nomor, tanggal, kode, alasan, isi)
VALUES (1, 'Kantor', 'bapp', 1, '', '027/1/BAPP/PBJ/IV/2020', '2020-04-01', 'AB12', '{}', CAST('naskah' AS BLOB));
INSERT INTO pbj_rules VALUES (4)
