"""The samples, the input files of these tests, and the shipped office."""

from functools import cache
from pathlib import Path

from pbj_rules import Office
from pbj_rules.runtime.resources import samples_directory
from tests.support.yaml_files import load_yaml


@cache
def open_office():
    return Office.open()


def load_sample(name):
    return load_yaml(next(samples_directory().glob(f"*/{name}.yaml")).read_text(encoding="utf-8"))


def load_input(name):
    return load_yaml((Path(__file__).with_name("inputs") / f"{name}.yaml").read_text("utf-8"))
