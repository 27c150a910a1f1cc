"""Write what a host keeps: ``python -m tests.releases.host_records records|pickles FILE``.

Records are written once for each version of their format; pickles with a release's package first on the path.
"""

import json
import lzma
import pickle
import sys
from hashlib import sha256
from pathlib import Path

from tests.journeys.case_views.hosts import EARLIER, EXAMPLE, LISTED, TENDER, Host, ask_correction


def dump_records():
    """The cheapest bidder is blacklisted, and one paper has been corrected."""
    host = Host()
    case = ask_correction(LISTED, host.issue(LISTED, EARLIER[:2])[-1])
    host.issue(case, ["bapp"])
    digests = {paper.id: sha256(paper.content).hexdigest() for paper in host.issue(case, EARLIER)}
    return json.dumps({"case": case, "records": host.records, "digests": digests}).encode()


def dump_pickles():
    prepared = EXAMPLE.prepare(TENDER)
    return pickle.dumps((EXAMPLE.engine.read(TENDER), prepared.result, prepared.render(["bapp"])[0]))


if __name__ == "__main__":
    dump = {"records": dump_records, "pickles": dump_pickles}[sys.argv[1]]
    Path(sys.argv[2]).write_bytes(lzma.compress(dump()))
