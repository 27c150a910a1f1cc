"""Small cases, and the two ways to their doubts: from drafts, and through the gate."""

from datetime import UTC, date, datetime

from pbj_rules import Office, with_values
from pbj_rules.office.binding.model import Binding
from pbj_rules.office.issuing.doubts import Candidate, Subject
from pbj_rules.office.issuing.finders.listing import list_doubts
from pbj_rules.office.issuing.gate import Request, issue
from pbj_rules.office.model import get_parts
from pbj_rules.runtime.resources import samples_directory
from tests.support.internals import get_view
from tests.support.yaml_files import load_yaml

OFFICE = Office.open()
WHO = "Staf"
TODAY = date(2027, 6, 1)
NOW = datetime(2027, 6, 1, tzinfo=UTC)

PURCHASE = "pembelian-langsung/pembelian-lengkap-kuitansi"
CATALOGUE = "e-purchasing/katalog-lengkap-tanpa-hps"
REGISTRATION = "mulai/daftar-hitam-bersih"
TENDER = "mulai/pemenang-oleh-pa"

ORDER = "nota-pesanan"
PRICE = "isian.nota-pesanan.rincian[1].harga_satuan"


def load(sample, values=None):
    """Return a sample with other values at some places."""
    text = (samples_directory() / f"{sample}.yaml").read_text("utf-8")
    return with_values(load_yaml(text), values or {})


def purchase(price=4_000_000, name="belanja"):
    """Return the purchase of one item, ordered on 6 October 2026. The register numbers its papers."""
    item = {"uraian": "Kursi", "volume": "1 unit", "harga_satuan": price}
    papers = {
        ORDER: {"tanggal": "2026-10-06", "batas_penyerahan": "2026-10-13", "rincian": [item]},
        "bast-pembelian": {"tanggal": "2026-10-12"},
        "kuitansi": {"tanggal": "2026-10-13"},
        "belanja": {"jenis": "barang biasa"},
    }
    package = {"paket.nama": f"Kursi {name}", "paket.pagu": 10_000_000, "paket.hps": None, "paket.kode_rup": None}
    return load(PURCHASE, {"kasus": name, "fakta.katalog_elektronik": "tidak-tersedia", "isian": papers, **package})


def find_doubts(kind, case, *papers, issued=(), today=TODAY, office=OFFICE, **subject):
    """Return the doubts of one kind about a case's drafts. ``subject``: further attributes of `Subject`."""
    binding = Binding(get_view(office.prepare(case)), issued)
    candidates = []
    for name in papers:
        (draft,) = binding.corrected.render_drafts([name])
        candidates.append(Candidate.of(draft, name))
    doubts = list_doubts(Subject(binding, candidates, today, **subject))
    return [doubt for doubt in doubts if doubt.kind == kind]


def save(kept, case):
    """Store a case as a new package, or as the next revision of the package with its name."""
    typed = OFFICE.engine.read(case)
    stored = kept.cases.find(typed.kasus)
    if stored is None:
        return kept.cases.begin(typed, WHO, NOW, kept.snapshots.save(get_parts(OFFICE).snapshot))
    return kept.cases.change(stored, typed, WHO, NOW)


def pass_gate(kept, case, *papers):
    """Save a case and return its final papers. Raises InputError."""
    stored = save(kept, case)
    request = Request(papers, TODAY)
    view = get_view(OFFICE.prepare(stored.file))
    return list(issue(view, kept.numbers, request).values())


def issue_first(kept, case, *papers):
    """Issue papers, and return the store's records of all that the package has issued."""
    pass_gate(kept, case, *papers)
    return kept.numbers.issued_in(kept.cases.find(case["kasus"]).id)


def begin_correction(case, issued, values=None):
    """Return a case that asks for the correction of an issued paper."""
    place = f"isian.{issued.letter.paper}"
    correction = {f"{place}.nomor": None, f"{place}.koreksi": {"nomor": issued.number, "sebab": "Salah ketik"}}
    return with_values(case, correction | (values or {}))
