"""Checks that resmgr/model/relevo_attributes.cpp has a row for each of Relevo's own attributes and agent parameters.

The ACL check reads that table. The names come from the string literals of the sources, and from the metadata of the agents.

usage: attributes_are_listed.py SOURCE_DIRECTORY OCF_DIRECTORY
"""
import fnmatch
import re
import subprocess
import sys
import xml.etree.ElementTree as ET
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

TABLE = "resmgr/model/relevo_attributes.cpp"
# These literals look like attributes, but name something else.
OTHER_NAMES = {
    "programs and units": "relevo-arbiter relevo-hostd relevo-hostd-helper relevo-membershipd relevo-metrics relevo-resmgrd "
                          "relevo-stop-propagation relevo-update- relevo-update-job",
    "processes and logs": "relevo-disks relevo-dns relevo-init relevo-keeper relevo-lab relevo-standin relevo-super relevo-tracker "
                          "relevo-trial relevo-watchdog",
    "process groups": "relevo-departure relevo-keyring relevo-libcpg",
    "a set, and an Ansible variable": "relevo-run relevo_address",
    "words of Pacemaker": "#cluster-name #default #feature-set #id #is_dc #kind #site-name #uname",
    "the prefix of a private attribute": "#private-",
    "words in configuration files": "#include",
    "the prefix of a check that the keepalived import creates": "interface-",
}
# The distribution's IPaddr2 has these parameters too. ACLs treat them as Pacemaker does.
STANDARD_ADDRESS_PARAMETERS = """ip nic cidr_netmask netmask broadcast proto iflabel lvs_support lvs_ipv6_addrlabel lvs_ipv6_addrlabel_value
    clusterip_hash clusterip_firewall clusterip_hash_seed clusterip_table clusterip_chain clusterip_mac_mangle mac unique_clone_address
    arp_interval arp_count arp_count_refresh arp_bg arp_sender send_arp_opts flush_routes run_arping nodad noprefixroute preferred_lft
    network_namespace check_link_status""".split()
# For each kind of parameter: the agent, and the other directory of its sources.
AGENTS = {"address_parameter": ("heartbeat/IPaddr2", "agents/address"), "check_parameter": ("relevo/healthcheck", "common/health"),
          "tracker_parameter": ("relevo/tracker", "agents/tracker"),
          "mount_parameter": ("relevo/mirror-mount", "agents/ocf/resource.d/relevo/mirror-mount")}
LITERAL = re.compile(r'"(?:CRM_meta_)?(relevo[-_][a-z][a-z0-9_-]*|#[a-z][a-z_-]+)(?:\{\})?"')
PARAMETER_READ = re.compile(r'(?:call\.(?:parameter|parameter_or|boolean|number)|parameters\.(?:find|contains|at))\("([a-z_-]+)"'
                            r'|\bname\.starts_with\("([a-z]+-)"')


class Name(NamedTuple):
    kind: str  # empty if the source does not show it
    name: str
    origin: str


def sources(top: Path, *directories: str) -> Iterator[tuple[str, str]]:
    for directory in directories:
        for path in sorted((top / directory).rglob("*.[ch]pp")):
            if path != top / TABLE:
                yield str(path.relative_to(top)), path.read_text(encoding="utf-8")


def used_names(top: Path, ocf: Path) -> Iterator[Name]:
    others = " ".join(OTHER_NAMES.values()).split()
    for path, text in sources(top, "agents", "cli", "common", "membership", "resmgr"):
        kind = {"resmgr/model/meta_attributes.cpp": "meta", "resmgr/model/cluster_options.cpp": "property"}.get(path, "")
        yield from (Name(kind, name, path) for name in LITERAL.findall(text) if name not in others)
    for kind, (agent, directory) in AGENTS.items():
        metadata = subprocess.run([ocf / "resource.d" / agent, "meta-data"], check=True, capture_output=True).stdout
        names = [Name(kind, parameter.attrib["name"], f"the metadata of {agent}") for parameter in ET.fromstring(metadata).iter("parameter")]
        for path, text in sources(top, f"agents/ocf/resource.d/{agent}", directory):
            names += [Name(kind, exact or prefix, path) for exact, prefix in PARAMETER_READ.findall(text) if prefix not in others]
        yield from (one for one in names if kind != "address_parameter" or one.name not in STANDARD_ADDRESS_PARAMETERS)


def is_row_of(row: tuple[str, str], used: Name) -> bool:
    kind, pattern = row
    return used.kind in ("", kind) and fnmatch.fnmatchcase(used.name.replace("_", "-") if kind == "meta" else used.name, pattern)


def main() -> int:
    top, ocf = Path(sys.argv[1]), Path(sys.argv[2])
    rows = re.findall(r'^\s*\{(\w+), "([^"]+)",\s+\w+\}', (top / TABLE).read_text(encoding="utf-8"), re.MULTILINE)
    used = sorted(set(used_names(top, ocf)))
    findings = [f"{one.origin}: {one.name} has no row in {TABLE}. Add one, or add the name to OTHER_NAMES if it is not an attribute"
                for one in used if not any(is_row_of(row, one) for row in rows)]
    known_agents = {Path(agent).name for agent, _ in AGENTS.values()}
    findings += [f"ocf:relevo:{path.name} needs an AttributeKind, and an entry in AGENTS"
                 for path in (top / "agents/ocf/resource.d/relevo").iterdir() if path.name not in known_agents]
    # One example of each search proves that it still understands the sources.
    findings += [f"the search no longer finds {name}. Adapt this test to the sources"
                 for name in ("relevo-units", "#watchdog-state", "via_local", "url_path", "notify-", "scout") if name not in {one.name for one in used}]
    print("\n".join(findings) or f"the {len(rows)} rows cover all {len({one.name for one in used})} names")
    return int(bool(findings))


if __name__ == "__main__":
    sys.exit(main())
