"""Load test data with libyaml: `yaml.safe_load` is ten times slower."""

import yaml


def load_yaml(text):
    return yaml.load(text, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))
