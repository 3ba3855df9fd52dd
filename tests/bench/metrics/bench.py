"""Measures a scrape of 1,000 running resources on three nodes. The peer is ha_cluster_exporter with Relevo's tools."""
import contextlib
import os
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "support"))

from support.figures import Series

NAMES = ["metrics_scrape_1000"]
RESOURCES = 1000
TURNS = 5


def measure(build: str, names: list[str]) -> bool:
    """Prints the median time from the request to the end of the response."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    from labkit import Lab
    from metrics_client import EXPORTER, EXPORTER_PORT, PORT, client_network, exporter_on, fetch, wait_for_hosts
    series = Series(names[0], "ms", more_is_better=False)
    primitives = "".join(f'<primitive id="r{number}" class="ocf" provider="heartbeat" type="Dummy"/>' for number in range(RESOURCES))
    with Lab(nodes=3) as lab, client_network(lab), contextlib.ExitStack() as programs:
        lab.sh("nodo1", "pcs", "property", "set", "stonith-enabled=false")
        lab.sh("nodo1", "cibadmin", "--replace", "--scope", "resources", "--xml-text", f"<resources>{primitives}</resources>")
        lab.sh("nodo1", "crm_resource", "--wait", timeout=600)
        wait_for_hosts(lab)
        lab.sh("nodo1", "relevo", "metrics", "enable")
        ports = {"ours": PORT}
        if os.path.exists(EXPORTER) and os.environ.get("RELEVO_BENCH_PEER") != "0":
            programs.enter_context(exporter_on(lab, "nodo1"))
            ports["peer"] = EXPORTER_PORT
        for _ in range(TURNS):
            time.sleep(2)  # relevo-hostd delays a scrape that closely follows another one
            for side, port in ports.items():
                began = time.monotonic()
                text = fetch("nodo1", "/metrics", port)[1]
                series.add(side, (time.monotonic() - began) * 1000)
                if text.count('status="active"} 1') != RESOURCES:
                    print(f"{names[0]} ({side}): the scrape does not show {RESOURCES} active resources", file=sys.stderr)
                    return False
    print(series.line(), flush=True)
    return True
