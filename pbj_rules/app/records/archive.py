"""The auditor's ZIP of a package: an index, a folder for each round, the history and checksums."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from hashlib import sha256
from typing import Any

from attrs import evolve

from pbj_rules.app.packages import places
from pbj_rules.app.packages.issued import IssuedCopy
from pbj_rules.app.packages.package import Package
from pbj_rules.app.permissions.loading import StaleError
from pbj_rules.app.permissions.session import Session
from pbj_rules.app.records.package_files import PackageFiles
from pbj_rules.app.records.points import read_points
from pbj_rules.app.workflow.rounds import describe_decisions
from pbj_rules.engine.case.writer import case_text
from pbj_rules.review.filing.bundling import INDEX, index_page, load_page, stream_bundle
from pbj_rules.store.attachments import Attachment
from pbj_rules.store.rounds import RoundBook
from pbj_rules.values.formatting import tanggal_panjang
from pbj_rules.values.parse import format_value


def stream_archive(loaded: PackageFiles) -> Iterator[bytes]:
    """Return the ZIP in chunks, even of a package that cannot be evaluated. Raises StaleError if it changes meanwhile.

    One attachment is held at a time. Only one that is removed meanwhile fails later.
    """
    session, number = loaded.session, loaded.package.id
    package, history = loaded.package, session.history(number)
    copies, attachments = loaded.copies, loaded.attachments
    rounds, files = _load_rounds(session, package)
    round_of = {copy.paper.kode: copy.ended_round or len(rounds) for copy in copies}
    names, digests = {}, {}
    unread: dict[str, Callable[[], memoryview]] = {}
    for position, copy in enumerate(copies, 1):
        own = rounds[(copy.ended_round or len(rounds)) - 1]
        names[copy.paper.kode] = f"{position:02}-{copy.paper.name}"
        path = f"putaran-{own['nomor']}/{names[copy.paper.kode]}"
        files[path], own["naskah"][path] = copy.paper.content, copy
    for one in attachments:
        own = rounds[round_of.get(one.kode, one.putaran) - 1]
        path = f"putaran-{own['nomor']}/lampiran/{one.id}-{one.nama}"
        own["lampiran"][path], digests[path] = one, one.sha256
        unread[path] = partial(_read_content, session, number, one)
    if not package.faults:
        files[f"putaran-{len(rounds)}/rincian.html"] = _render_details(package, copies, names)
        files[f"putaran-{len(rounds)}/hasil.json"] = package.result.to_json().encode()
    files["riwayat.json"] = json.dumps([one.to_dict() for one in history], ensure_ascii=False, indent=1).encode()
    files[INDEX] = _render_index(
        session, package, kurang=loaded.missing, putaran=rounds, riwayat=history[::-1], butir=read_points(history)
    )
    if session.package(number).revision != package.revision:
        raise StaleError
    digests |= {name: sha256(content).hexdigest() for name, content in files.items()}
    files["SHA256SUMS"] = "".join(f"{digests[name]}  {name}\n" for name in sorted(digests)).encode()
    return stream_bundle({**files, **unread})


def _load_rounds(session: Session, package: Package) -> tuple[list[dict[str, Any]], dict[str, bytes]]:
    """Return every round, the current one last, and their case files by path."""
    with session.open_access() as access:
        book, redaction = RoundBook(access.kept.connection, package.id), access.find_redaction(package.stored)
        rounds = [one.to_dict() for one in book.list()]
        cases = [redaction.redact_case(evolve(package.stored, file=book.load_file(one["nomor"])[0])) for one in rounds]
    decisions = [] if package.faults else [*describe_decisions(package)]
    rounds.append({"nomor": len(rounds) + 1, "keputusan": decisions})
    numbered = enumerate((*cases, package.stored), 1)
    files = {f"putaran-{position}/kasus.yaml": case_text(case.file).encode() for position, case in numbered}
    return [{**one, "naskah": {}, "lampiran": {}} for one in rounds], files


def _read_content(session: Session, number: int | str, attachment: Attachment) -> memoryview:
    with session.office().store.reading() as kept:  # one transaction a file, and none while a slow client reads
        content = kept.attachments.load(int(number), attachment)
    if content is None:
        raise StaleError
    return content


def _render_details(package: Package, copies: Sequence[IssuedCopy], names: dict[str, str]) -> bytes:
    """The same index that `pbj run` writes, linked to the issued files."""
    current = {copy.paper.kode for copy in copies if not copy.ended_round}
    papers = [
        evolve(package.drafts[one.id].paper, name=names[one.kode], kode=one.kode, kosong=())
        for one in package.papers
        if one.kode in current and one.id in package.drafts
    ]
    return index_page(package.case, package.result, papers, package.regulation, package.office.templates)


def _render_index(session: Session, package: Package, **values: Any) -> bytes:
    with session.open_access() as access:
        reviews = () if package.withheld else access.kept.signoffs.list_all(package.id)
    text = load_page(package.home.templates.shipped, "arsip.html").render(
        values,
        paket=package,
        kasus=package.stored.file["kasus"] if package.faults else package.title,
        status=package.stored.closed or ("tidak terbaca" if package.faults else package.result.status),
        tinjauan=reviews,
        kini=session.now(),
        hari=tanggal_panjang,
        sebut=str if package.faults else partial(places.called, package),
        bunyi=partial(format_value, ""),
    )
    return package.home.templates.definitions.cite_as_amended(text).encode()
