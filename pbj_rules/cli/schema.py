"""``pbj schema``: the JSON Schemas, on the screen or as files."""

from __future__ import annotations

import argparse
import json
from pathlib import Path
from typing import Final

from pbj_rules.app.packages.endings import Endings
from pbj_rules.app.packages.policy import Policy
from pbj_rules.bulk.plan_rules import PlanRules
from pbj_rules.cli.argument_parser import Parser
from pbj_rules.inputs.declarations import Made
from pbj_rules.inputs.shapes import Shape
from pbj_rules.office.parts import OfficeParts
from pbj_rules.office.schemas import schemas, write_schemas

__all__ = ["arguments", "run"]

DATA_FILES: Final[dict[str, Shape]] = {
    "rencana": Made(PlanRules),
    "tindak-lanjut": Made(Endings),
    "wewenang": Made(Policy),
}


def arguments(command: Parser) -> None:
    command.add_argument("--out", metavar="FOLDER", help="tulis skema ke folder ini, bukan ke layar")


def run(options: argparse.Namespace, office: OfficeParts) -> int:
    """Prints all schemas as one JSON object by file name, or writes them into a folder."""
    engine = office.engine
    if options.out is None:
        print(json.dumps(schemas(engine, DATA_FILES), ensure_ascii=False, indent=2))
        return 0
    for file in write_schemas(Path(options.out), engine, DATA_FILES):
        print(file)
    return 0
