"""Write the records that a host keeps, once for each version of their format.

``python -m tests.releases.host_records FILE``
"""

import json
import lzma
import sys
from hashlib import sha256
from pathlib import Path

from tests.journeys.case_views.hosts import EARLIER, LISTED, Host, ask_correction


def dump_records():
    """The cheapest bidder is blacklisted, and one paper has been corrected."""
    host = Host()
    case = ask_correction(LISTED, host.issue(LISTED, EARLIER[:2])[-1])
    host.issue(case, ["bapp"])
    digests = {paper.id: sha256(paper.content).hexdigest() for paper in host.issue(case, EARLIER)}
    return json.dumps({"case": case, "records": host.records, "digests": digests}).encode()


if __name__ == "__main__":
    Path(sys.argv[1]).write_bytes(lzma.compress(dump_records()))
