"""`crm configure load` accepts the properties that Pacemaker writes into every dump, and still reports a typo.

usage: crm_dump.py BIN
"""
import shutil
import tempfile
from pathlib import Path

from crm_manual import HERE, crm

with tempfile.TemporaryDirectory() as directory:
    shutil.copy(HERE / "differential/files/crm.xml", directory)
    Path(directory, "dump").write_text(
        "property cib-bootstrap-options: dc-version=2.1.5-a cluster-infrastructure=other last-lrm-refresh=17 batch-limt=3\n")
    said = crm(directory, ["configure", "load", "update", "dump"]).stdout
    assert "batch-limt" in said, said
    assert not any(name in said for name in ("dc-version", "cluster-infrastructure", "last-lrm-refresh")), said
