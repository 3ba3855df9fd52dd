"""Reads the output of `relevo doctor --json` for the tests that follow a tutorial."""
import json

# These warnings depend on the load and the disk of the machine.
MACHINE_WARNINGS = {("WARN", "hosts.stalls"), ("WARN", "hosts.disk"), ("WARN", "network.mtu")}


def problems_in(output: str) -> set[tuple[str, str]]:
    """Prints the findings other than PASS and MACHINE_WARNINGS, and returns the status and the ID of each."""
    found = [one for one in json.loads(output)["findings"] if one["status"] != "PASS" and (one["status"], one["id"]) not in MACHINE_WARNINGS]
    print(*(f"{one['status']} {one['id']} {one['host']} {one['resource']}: {one['evidence']}\n" for one in found), sep="", end="")
    return {(one["status"], one["id"]) for one in found}
