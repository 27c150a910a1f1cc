"""A host's records as earlier releases wrote them."""

import json
from hashlib import sha256

LACKED_KEYS = {"today": (), "0.9.0": ("dasar", "regulasi"), "0.8.0": ("dasar", "regulasi", "keputusan")}


def list_records(papers, release):
    return [_strip(paper.record, LACKED_KEYS[release]) for paper in papers]


def _strip(record, keys):
    parts = json.loads(record)
    del parts["sidik"]
    parts["nilai"] = json.dumps({key: value for key, value in json.loads(parts["nilai"]).items() if key not in keys})
    return json.dumps(parts | {"sidik": sha256(json.dumps(parts, sort_keys=True).encode()).hexdigest()})
