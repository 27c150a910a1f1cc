"""A month of the treasurer's recap among 20,000 paid packages, compared with a package view."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from datetime import date, timedelta
from functools import partial
from pathlib import Path
from random import Random
from typing import Final

from sqlalchemy import insert, select

from benchmarks.listing import VIEW, Site
from benchmarks.measuring import Measurement, costs, here
from pbj_rules.runtime.resources import samples_directory
from pbj_rules.store.payments.table import PAYMENTS
from pbj_rules.store.tables import ISSUED

SIZE: Final = 20_000
MONTH: Final = "tahun=2026&bulan=10"
REQUESTS: Final = {
    "page": f"/rekap?{MONTH}",
    "page by supplier": f"/rekap?{MONTH}&menurut=penyedia",
    "API": f"/api/rekap?{MONTH}",
}


def recap() -> Iterator[Measurement]:
    with tempfile.TemporaryDirectory() as home:
        site = Site(Path(home, "kantor"), SIZE)
        copy_payments(site)
        paths = {**REQUESTS, "workbook": f"/api/rekap.xlsx?{MONTH}", VIEW: "/paket/1"}
        site.get(*paths.values())
        count = site.desk.recap.read(2026, 10).jumlah.banyak
        yield Measurement(
            "A month's payment recap",
            {name: here(partial(site.get, path)) for name, path in paths.items()},
            [costs(name, VIEW, 5) for name in paths if name != VIEW],
            unit="ms",
            note=f"Whole requests on SQLite. Each of {SIZE:,} packages has a copy of one issued receipt's rows, "
            f"with other amounts, a stand-in file of 4 kB and a date in one year. The month has {count:,} payments "
            "among 40 units and 2,000 suppliers. The package view is that of the sample tender.",
        )


def copy_payments(site: Site) -> None:
    desk, random = site.desk, Random(0)
    sample = desk.begin(samples_directory() / "pembelian-langsung/pembelian-lengkap-kuitansi.yaml", "Staf Contoh")
    desk.issue(sample.id, "Staf Contoh", "kuitansi")
    with desk.office().store.writing() as kept:
        paper, payment = (dict(kept.connection.execute(select(one)).mappings().one()) for one in (ISSUED, PAYMENTS))
        papers, payments = [], []
        for case in range(2, site.size + 1):
            day = date(2026, 1, 1) + timedelta(random.randrange(365))
            papers.append(paper | {"id": case, "kasus": case, "tanggal": day, "nomor": str(case), "isi": bytes(4096)})
            names = {"penyedia": f"CV {random.randrange(2_000)}", "perangkat_daerah": f"Dinas {case % 40}"}
            scale = random.randrange(1, 10_000)
            amounts = {name: sen // 10**6 * scale * 100 for name, sen in payment.items() if name.endswith("_sen")}
            payments.append(payment | names | amounts | {"terbit": case})
        kept.connection.execute(insert(ISSUED), papers)
        kept.connection.execute(insert(PAYMENTS), payments)
