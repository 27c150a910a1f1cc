"""Which firm a paper names: the n-th bidder, the winner whose turn it is, and its details after addenda."""

from __future__ import annotations

from copy import copy
from typing import Any

from pbj_rules.documents.fields.filling import Filler
from pbj_rules.documents.fields.supplier import Appointments, DetailChange, list_detail_changes
from pbj_rules.documents.papers.parties import (
    blank_bidder,
    blank_winner,
)
from pbj_rules.documents.papers.production import Production
from pbj_rules.documents.papers.variables.common import CommonVariables
from pbj_rules.engine.case.exits import has_exits


def list_appointments(common: CommonVariables) -> Appointments:
    """Return which winners have left, and whose turn it is on each paper."""
    return Appointments.of(common.typed, common.profile.templates.definitions.winner, common.score_bids().case)


def find_bidder(common: CommonVariables, number: int) -> Any:
    """Return the n-th firm for the n-th paper of a kind, so that a later firm changes no earlier paper."""
    if number <= len(common.case.penyedia):
        return common.values["peserta"][number - 1]
    prices = common.profile.templates.definitions.prices
    return common.build_once(("peserta", number), lambda filler: blank_bidder(filler, prices, number))


def find_successor(common: CommonVariables, paper: str, number: int) -> dict[str, Any]:
    """Return the winner, its reserves and those who left, for a paper after a winner left; else an empty mapping."""
    if not has_exits(common.case.penyedia):
        return {}
    appointments, bidders = list_appointments(common), common.values["peserta"]
    exits = appointments.count_left(paper, number)
    if not exits:
        return {}
    firms = [bidders[index] for index in appointments.succession.candidates]
    if exits == len(firms):
        reason = "pemenang telah keluar dan tidak ada cadangannya, sehingga pemilihan ini gagal"
        firms.append(blank_winner(Filler(common.blanks), common.profile.templates.definitions.prices, reason))
    return {"pemenang_keluar": firms[:exits], "pemenang": firms[exits], "cadangan": firms[exits + 1 :]}


def list_supplier_changes(common: CommonVariables, production: Production) -> list[DetailChange]:
    """Return what addenda changed of the supplier's details before a paper. Papers of the selection see none."""
    terms = common.profile.templates.definitions.winner
    if production.id in (*terms.selection, *terms.preparations):
        return []
    return list(list_detail_changes(common.typed, production.id, production.number))


def amend_supplier(firm: dict[str, Any], changes: list[DetailChange], filler: Filler) -> dict[str, Any]:
    """Return a firm with the details that addenda gave it. While a date is missing, they are blank."""
    amended = copy(firm)
    for change in changes:
        value = filler.value(change.entry, change.value, change.place)
        if change.doubt:
            unknown = filler.blanks.blank(change.doubt, "tanggal", reason="menunggu tanggalnya")
            value = dict.fromkeys(value, unknown) if isinstance(value, dict) else unknown
        if isinstance(value, dict):  # a new account keeps nothing of the old one
            value = dict.fromkeys(firm[change.name]) | value
        amended[change.name] = value
    amended["diubah"] = True
    return amended
