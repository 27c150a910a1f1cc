"""``pbj version``."""

from __future__ import annotations

import argparse
import os
import platform
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING

from pbj_rules.runtime import cache
from pbj_rules.version import VERSION

if TYPE_CHECKING:
    from pbj_rules.cli.argument_parser import Parser
    from pbj_rules.engine.model import Engine
    from pbj_rules.office.parts import OfficeParts

__all__ = ["arguments", "run"]


def arguments(_command: Parser) -> None:
    """None."""


def run(_options: argparse.Namespace, office: OfficeParts) -> int:
    """Prints the versions of the program, the regulation and what evaluates."""
    # What was said stays true until the rules, this Python or its evaluator change: no rules are read to say it again.
    core = find_spec("durable_rules_engine")
    build = [Path(core.origin)] if core and core.origin else []  # two builds of one version may differ
    key = cache.make_key([f"versi {os.environ.get('PBJ_EVALUATOR')}".encode(), *build, office.library.key])
    told = cache.get(key)
    if told is None:
        told = [*_regulations(office.engine), _evaluator(office.engine)]
        cache.put(key, told)
    print(f"pbj-rules {VERSION}", *told, sep="\n", end=f", Python {platform.python_version()}\n")
    return 0


def _regulations(engine: Engine) -> list[str]:
    said = [f"peraturan {engine.regulation.id} (berlaku sejak {engine.regulation.berlaku_sejak.isoformat()})"]
    others = [each for each in engine.regulations.values() if each is not engine.regulation]
    for other in sorted(others, key=lambda each: each.berlaku_sejak):
        last = other.keberlakuan[0].sampai
        until = f" sampai {last.isoformat()}" if last is not None else ""
        said.append(f"lapisan {other.id} (berlaku sejak {other.berlaku_sejak.isoformat()}{until})")
    return said


def _evaluator(engine: Engine) -> str:
    if type(engine.evaluator).__name__ == "PlainEvaluator":
        return "mesin Python murni (tanpa durable-rules)"
    from importlib import metadata

    return f"mesin durable-rules {metadata.version('durable-rules')}"
