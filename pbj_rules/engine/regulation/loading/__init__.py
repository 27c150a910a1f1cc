"""Loads a regulation's folder of rule files into the model, or refuses it with everything wrong.

`loader` lists the steps. `sources` finds the folders, `overlays` lays them over each other, `names` collects what
they declare, `contents` reads what they say, and `assembly` makes the model.
"""

from pbj_rules.engine.regulation.amending.folders import read_folder
from pbj_rules.engine.regulation.files import Files
from pbj_rules.engine.regulation.loading.heads import named_folders
from pbj_rules.engine.regulation.loading.loader import load_parameters, load_regulation, survey_regulation

__all__ = ["Files", "load_parameters", "load_regulation", "named_folders", "read_folder", "survey_regulation"]
