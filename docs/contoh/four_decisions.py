"""From an application's own data to a final paper, for each of the four decisions.

Run `python four_decisions.py`. It makes an office in `kantor-kecil/`, and writes the papers to `terbit/`.
If you put a slip into a case, it asks you for the right value or a reason.
All names and numbers are made up. docs/integration/guide.md explains the calls.
"""

from collections.abc import Iterable
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path

from pbj_rules import InputError, Office, Problem, with_values
from pbj_rules.documents import write_papers

# An office is a folder with this text as its profil.yaml.
PROFILE = """\
kantor: {nama: Bagian Pengadaan Kabupaten Contoh, tempat: Contohsari}  # the office's name and town
zona_waktu: WITA  # time zone: WIB, WITA or WIT
kop: {induk: [PEMERINTAH KABUPATEN CONTOH], nama: BAGIAN PENGADAAN, alamat: [Jalan Meranti 8]}  # letterhead
nomor: {pola: "027/{urut}/{kode}/{tahun}"}  # pattern of a paper's number: serial, the paper's code, year
dasar_hukum:  # the legal basis that papers cite: each text, and the day from which it applies
  - {teks: Peraturan Presiden Nomor 16 Tahun 2018 beserta perubahannya, berlaku_sejak: 2018-03-22}
"""

# The head of procurement. An official has a name, a civil service number (nip), a post (jabatan) and a rank (pangkat).
HEAD = {"nama": "Bambang Contoh", "nip": "197504121998031007", "jabatan": "Kepala Bagian", "pangkat": "Pembina (IV/a)"}

BUDGET_HOLDER = {  # the PA
    "nama": "Hendra Contoh",
    "nip": "197002101995031002",
    "jabatan": "Kepala Dinas Pekerjaan Umum",
    "pangkat": "Pembina Utama Muda (IV/c)",
}
WORKING_GROUP = [  # one chair (Ketua), and members (Anggota)
    {"nama": "Rina Contoh", "nip": "198203142006042011", "jabatan": "Ketua", "pangkat": "Penata (III/c)"},
    {"nama": "Yusuf Contoh", "nip": "198507212009031004", "jabatan": "Anggota", "pangkat": "Penata (III/c)"},
    {"nama": "Dewi Contoh", "nip": "199001052014022003", "jabatan": "Anggota", "pangkat": "Penata (III/c)"},
]

# 1. Quorum: too few bids, also after an extension. The paper is the minutes of a failed tender.
QUORUM = {
    "kasus": "pompa-air",  # your own id of the case
    "sop": "tender-seleksi",  # the procedure
    "regulasi": "perbup-balangan-21-2020",  # the law: the regulation alone; "berlaku" adds national law
    "tanggal": date(2026, 3, 2),  # the day the case starts
    "paket": {  # what is procured
        "nama": "Pengadaan Pompa Air",
        "jenis": "barang",  # kind: barang (goods), konstruksi (works), konsultansi or jasa-lainnya (other services)
        "pagu": 900_000_000,  # budget ceiling, in rupiah
        "hps": 880_000_000,  # the owner's price estimate
        "perangkat_daerah": "Dinas Pekerjaan Umum",  # the agency that buys
        "sumber_dana": "APBD",  # source of funds
        "metode_pemilihan": "Tender",  # the method, as printed; "Seleksi" for consulting
        "kelompok_kerja": "Pokja III",  # the working group's name
        "kode_rup": "58120934",  # id in the procurement plan
        "kode_tender": "10458821",  # id in the tender system
    },
    "fakta": {  # answers to the rules' questions
        "perubahan_dokumen": [],  # changes to the tender documents: none
        "jumlah_penawaran": 2,  # bids by the deadline
        "jumlah_penawaran_perpanjangan": 2,  # all bids by the extended deadline
    },
    "pejabat": {"pokja": WORKING_GROUP, "kepala_ukpbj": HEAD},  # officials: working group, head of procurement
    "isian": {  # the papers' fields, by paper
        # An earlier paper that was made elsewhere is cited by its number and date.
        "sk-pokja": {"nomor": "027/88/SK/2026", "tanggal": date(2026, 2, 23)},  # decree that appoints the group
        "ba-tender-gagal": {
            "tanggal": date(2026, 3, 16),  # the day the tender is declared failed; the minutes state it
            "tempat": "Ruang Pokja",  # place of the meeting
            "tindak_lanjut": [{"uraian": "mengumumkan tender ulang"}],  # next steps, each with its description
        },
    },
}

# 2. Who names the winner: above Rp100 billion (consulting: Rp10 billion) the PA does, else the Pokja.
# The papers are the minutes of the selection's result (bahp), and those that name the winner.
AWARD = {
    "kasus": "bendung-hulu",
    "sop": "tender-seleksi",
    "regulasi": "perbup-balangan-21-2020",
    "tanggal": date(2026, 3, 2),
    "paket": {  # the keys without a comment are explained in QUORUM
        "nama": "Pembangunan Bendung Hulu",
        "jenis": "konstruksi",
        "metode": "tender",  # the method, as the rules read it; "seleksi" for consulting
        "pagu": 120_000_000_000,  # this decides who names the winner
        "hps": 99_500_000_000,
        "perangkat_daerah": "Dinas Pekerjaan Umum",
        "alamat_perangkat_daerah": "Jalan Meranti 10",  # the agency's address, for the PA's letterhead
        "sumber_dana": "APBD",
        "tahun_anggaran": 2026,  # budget year
        "kode_rekening": "5.2.04.02.01.0001",  # budget account
        "metode_pemilihan": "Tender",
        "kelompok_kerja": "Pokja III",
        "kode_rup": "58120935",
        "kode_tender": "10458822",
    },
    "fakta": {"perubahan_dokumen": [], "jumlah_penawaran": 3},
    "pejabat": {"pokja": WORKING_GROUP, "kepala_ukpbj": HEAD, "pa": BUDGET_HOLDER},
    "penyedia": [  # the bidders, one for each bid
        {
            "nama": "PT Contoh Meratus",
            "npwp": "00.111.222.3-735.000",  # tax number
            "alamat": "Jalan Ulin 1",  # address
            "wakil": {"nama": "Lina Contoh", "jabatan": "Direktur"},  # its representative; no two bidders may share one
            "penawaran": {  # the bid
                "nomor": "11/CM/2026",  # number and date of the bid's letter
                "tanggal": date(2026, 3, 12),
                "harga": Decimal("95000000000.50"),  # price
                "memenuhi": True,  # it passed the evaluation
                "peringkat": 1,  # its rank: 1 wins. Consulting also needs its score, as "nilai_teknis": 90
            },
        },
        {
            "nama": "PT Contoh Banua",
            "npwp": "00.222.333.4-731.000",
            "alamat": "Jalan Galam 2",
            "wakil": {"nama": "Joko Contoh", "jabatan": "Direktur"},
            "penawaran": {
                "nomor": "7/CB/2026",
                "tanggal": "2026-03-12",  # dates and amounts may also be text
                "harga": "Rp96.500.000.000",
                "memenuhi": True,
                "peringkat": 2,
            },
        },
        {
            "nama": "PT Contoh Tabalong",
            "npwp": "00.333.444.5-735.000",
            "alamat": "Jalan Kasturi 3",
            "wakil": {"nama": "Tono Contoh", "jabatan": "Direktur"},
            "penawaran": {
                "nomor": "4/CT/2026",
                "tanggal": date(2026, 3, 12),
                "harga": 98_000_000_000,  # leave it out for consulting, where such a price is never opened
                "memenuhi": False,  # a bid that failed has no rank
                "tahap_gugur": "teknis",  # the stage it failed: administrasi, teknis, harga or kualifikasi
                "gugur": "peralatan utama tidak lengkap",  # why it failed
            },
        },
    ],
    "daftar_hitam": [],  # your blacklist's entries, as in BLACKLIST; the office's imported list counts too
    "isian": {
        "sk-pokja": {"nomor": "027/88/SK/2026", "tanggal": date(2026, 2, 23)},
        "dok-pemilihan": {"nomor": "90/PP3/2026", "tanggal": date(2026, 2, 27)},  # tender documents
        "pengumuman-tender": {"nomor": "91/PP3/2026", "tanggal": date(2026, 3, 2)},  # announcement
        "bapp": {"nomor": "92/PP3/2026", "tanggal": date(2026, 3, 6)},  # minutes of the briefing for bidders
        "ba-evaluasi": {"nomor": "93/PP3/2026", "tanggal": date(2026, 4, 6)},  # minutes of the evaluation
        "ba-klarifikasi-negosiasi": {"nomor": "94/PP3/2026", "tanggal": date(2026, 4, 7)},  # of the clarification
        "bahp": {"tanggal": date(2026, 4, 8), "tempat": "Ruang Pokja", "hal_khusus": []},  # special remarks: none
        "ba-penetapan-pemenang": {
            "tanggal": date(2026, 4, 9),  # the day the winner is named; the minutes state it
            "tempat": "Kantor Dinas Pekerjaan Umum",
        },
    },
}

# 3. Blacklist: a firm applies for an account. The paper is the result of the check.
BLACKLIST = {
    "kasus": "pendaftar-17",
    "sop": "registrasi-penyedia",
    "regulasi": "perbup-balangan-21-2020",
    "tanggal": date(2026, 3, 2),
    "penyedia": [  # the applicant
        {
            "nama": "CV Contoh Rimba",
            "npwp": "00.444.555.6-735.000",
            "alamat": "Jalan Rotan 4",
            "wakil": {"nama": "Sari Contoh", "jabatan": "Direktur"},  # who represents the firm
        },
    ],
    "daftar_hitam": [  # your blacklist, with any number of firms; it adds to the office's imported list
        {
            "nama": "CV Contoh Rimba",
            "npwp": "00.444.555.6-735.000",
            "mulai": date(2026, 3, 5),  # first day of the sanction
            "selesai": date(2027, 3, 4),  # its last day
            "nomor_sk": "800/14/2026",  # number of the decree that imposed it
        },
    ],
    "pejabat": {  # the verifier of the e-procurement service signs
        "verifikator_lpse": {
            "nama": "Lina Contoh",
            "nip": "199203032016012002",
            "jabatan": "Verifikator LPSE",
            "pangkat": "Penata Muda (III/a)",
        },
    },
    "isian": {
        "hasil-daftar-hitam": {
            # The list is checked as of this day. On the case's first day, the sanction had not yet begun.
            "tanggal": date(2026, 3, 9),
            "jam": datetime(2026, 3, 9, 2, 15, tzinfo=UTC),  # time of the check, printed in the office's zone
            "sumber": "portal daftar hitam nasional",  # where the list comes from
            "tangkapan_layar": "cek.png (terlampir)",  # words that refer to your screenshot of the check
        },
    },
}

# 4. Audit period: an auditor asks for an account. The paper is the letter that says how long it lasts.
AUDIT = {
    "kasus": "auditor-4",  # your own id of the case
    "sop": "registrasi-auditor",  # the procedure
    "regulasi": "perbup-balangan-21-2020",  # the law
    "tanggal": date(2026, 3, 2),  # the day the case starts
    "fakta": {"berkas_lengkap": True, "sudah_pelatihan": True},  # answers: file complete, auditor trained
    "pejabat": {  # officials, by role; `instansi` is the auditor's agency
        "kepala_ukpbj": HEAD,
        "auditor": {"nama": "Agus", "nip": "198011112005011003", "jabatan": "Auditor", "instansi": "Inspektorat"},
    },
    "isian": {  # the papers' fields, by paper
        "surat-tugas-audit": {"nomor": "700/40/2026", "tanggal": date(2026, 2, 25)},  # cited: the assignment
        "permohonan-akun-auditor": {"nomor": "700/41/2026", "tanggal": date(2026, 3, 2)},  # cited: the request
        "surat-info-akun": {"tanggal": date(2026, 3, 9), "user_id": "AUD-0412"},  # the 30 days count from this day
    },
}

CASES = {  # by the id of the decision
    "kuorum-penawaran-perpanjangan": QUORUM,
    "penetap-pemenang": AWARD,
    "daftar-hitam": BLACKLIST,
    "masa-audit": AUDIT,
}


def create_office(folder: Path) -> Office:
    """Write the profile into the folder and open it. The office also keeps its issued papers there."""
    folder.mkdir(exist_ok=True)
    (folder / "profil.yaml").write_text(PROFILE, encoding="utf-8")
    return Office.open(folder)


def ask_user(problems: Iterable[Problem]) -> dict[str, str]:
    """Show the problems, and return the user's answers by their places in the case. Exit if there is none."""
    answers = {}
    for problem in problems:
        print(problem)
        wanted = "Reason" if problem.kode == "belum-dipastikan" else "Right value"
        if problem.path and (answer := input(f"{wanted} for {problem.path} (Enter skips): ")):
            answers[problem.path] = answer
    if not answers:
        raise SystemExit("Not issued. Change the case, and run again.")
    return answers


def issue(office: Office, case, decision_id: str):
    """Return a decision and its final papers, once every problem is answered."""
    while True:
        prepared = office.prepare(case)
        decision = prepared.result.get_decision(decision_id)
        try:
            return decision, prepared.render(decision, final=True)
        except InputError as error:  # no number was used
            answers = ask_user(error.problems)
            case = with_values(case, answers)  # your application stores this case


def main() -> None:
    office = create_office(Path("kantor-kecil"))
    for decision_id, case in CASES.items():
        decision, papers = issue(office, case, decision_id)
        write_papers(papers, Path("terbit", decision_id))
        print(decision_id, decision.nilai)
        for paper in papers:
            print(" ", paper.nomor, paper.name)
            for warning in paper.peringatan:  # show these to the signer
                print("   ", warning.tingkat, warning.pesan)


if __name__ == "__main__":
    main()
