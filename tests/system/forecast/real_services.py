"""Compares forecasts with the outcome in labs that run nginx, Redis and PostgreSQL, with rules on node attributes.

A resource must end as predicted, unless a warning names it. The summary counts the predicted downtimes that are within a factor
of two, or 0.5 s, of those in the event history. The load of the machine can change a downtime, so only most of them must be.
"""
import argparse
import collections
import copy
import json
import random
import re
import shutil
import sys
import time
from typing import Any
from xml.etree import ElementTree

from compare import DOMAIN, Cluster, Running, Setup
from labkit import VIP, Lab, expect, main, wait_until

POWER = "relevo stonith create power fence_relevo_lab; relevo property set stonith-enabled=true stonith-action=off"
# The forecast does not know that this unit writes an attribute.
LICENSE_UNIT = r"""printf '[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=%s -n licensed -U 1\nExecStop=%s -n licensed -D\n' \
    $(command -v attrd_updater) $(command -v attrd_updater) > /etc/systemd/system/license.service; systemctl daemon-reload"""
NGINX = f"""{POWER}
    relevo resource create nginx systemd:nginx op monitor interval=2s meta migration-threshold=2
    relevo resource group add web VIP nginx
    relevo resource meta VIP resource-stickiness=0
    relevo constraint location web prefers nodo1{DOMAIN}=5000
    relevo resource create ping ocf:pacemaker:ping host_list=172.31.0.1 dampen=1s attempts=1 op monitor interval=5s clone
    relevo constraint location web rule score=-INFINITY pingd lt 1 or not_defined pingd
    relevo resource create link ocf:pacemaker:ifspeed iface=eth0 dampen=1 clone
    relevo constraint location web rule score=-INFINITY not_defined ifspeed
    relevo resource create flag ocf:pacemaker:attribute
    relevo resource create report ocf:heartbeat:Dummy
    relevo constraint location report rule score=-INFINITY opa-flag ne 1
    relevo resource create license systemd:license
    relevo resource create batch ocf:heartbeat:Dummy
    relevo constraint location batch rule score=-INFINITY not_defined licensed"""
FOLLOW_PRIMARY = """relevo constraint -f new.xml colocation add VIP with Promoted db-clone INFINITY
    relevo cluster cib-push new.xml diff-against=old.xml"""
REDIS = f"""relevo stonith sbd enable; relevo property set stonith-enabled=true
    relevo resource create flag ocf:pacemaker:attribute clone
    cd /var/tmp; relevo cluster cib old.xml; cp old.xml new.xml
    relevo resource -f new.xml create db ocf:heartbeat:redis op monitor interval=3s role=Promoted \
        op monitor interval=4s role=Unpromoted on-fail=stop promotable notify=true ordered=true
    relevo constraint -f new.xml location db-clone rule role=Promoted score=-INFINITY opa-flag ne 1
    relevo constraint -f new.xml order promote db-clone then start VIP
    {FOLLOW_PRIMARY}"""
PG_HOME = "PGBIN=$(pg_config --bindir); install -d -o postgres -g postgres /var/lib/pgsql /run/postgresql; cd /var/lib/pgsql"
PG_CREATE = rf"""{PG_HOME}; runuser -u postgres -- $PGBIN/initdb -N -D data
    printf "listen_addresses = '*'\nwal_keep_size = 256MB\n" >> data/postgresql.conf
    printf 'host %s postgres 172.31.0.0/16 trust\n' all replication >> data/pg_hba.conf
    runuser -u postgres -- $PGBIN/pg_ctl -D data -l startup.log start"""
PG_COPY = f"{PG_HOME}; rm -rf data tmp/PGSQL.lock; runuser -u postgres -- pg_basebackup -D data --checkpoint=fast -h"
POSTGRESQL = f"""{POWER}; {PG_HOME}; runuser -u postgres -- $PGBIN/pg_ctl -D data stop
    relevo cluster cib old.xml; cp old.xml new.xml
    relevo resource -f new.xml create db ocf:heartbeat:pgsql pgctl=$PGBIN/pg_ctl pgdata=/var/lib/pgsql/data rep_mode=sync \
        node_list="nodo1{DOMAIN} nodo2{DOMAIN}" master_ip={VIP} restore_command=false \
        primary_conninfo_opt="keepalives_idle=5 keepalives_interval=2 keepalives_count=3" \
        op monitor interval=4s op monitor interval=3s role=Promoted meta migration-threshold=1 promotable notify=true
    relevo resource -f new.xml create reader ocf:heartbeat:Dummy
    relevo constraint -f new.xml location reader rule score=-INFINITY db-status ne HS:sync
    relevo constraint -f new.xml order promote db-clone then start VIP symmetrical=false
    relevo constraint -f new.xml order demote db-clone then stop VIP symmetrical=false kind=Optional
    {FOLLOW_PRIMARY}"""

# ACTIVE is the node with the virtual IP, SPARE is another member, and SAME is the node of the previous event.
# `restore` is not an event. It copies the database to a former primary.
EVENTS = {
    "nginx": """standby ACTIVE, unstandby SAME, disable ping-clone, enable ping-clone, disable link-clone, enable link-clone,
        disable flag, enable flag, disable license, enable license, standby SPARE, unstandby SAME, fail nginx, fail nginx,
        cleanup nginx, stop ACTIVE, start SAME, kill ACTIVE, start SAME, standby ACTIVE, disable ping-clone, unstandby SAME,
        enable ping-clone, disable nginx, enable nginx, disable VIP, enable VIP, standby ACTIVE, unstandby SAME,
        maintenance ACTIVE, unmaintenance SAME, kill ACTIVE""",
    "redis": """switchover SPARE, switchover SPARE, standby SPARE, unstandby SAME, standby ACTIVE, unstandby SAME, disable VIP,
        enable VIP, disable flag-clone, enable flag-clone, fail db, cleanup db, stop SPARE, start SAME, switchover SPARE,
        disable db-clone, enable db-clone, kill ACTIVE""",
    "postgresql": """standby SPARE, unstandby SAME, disable reader, enable reader, switchover SPARE, restore SPARE,
        switchover SPARE, restore SPARE, stop SPARE, start SAME, fail db, restore SPARE, kill ACTIVE""",
}
CRASH = {"nginx": "systemctl kill -s KILL nginx", "redis": "kill -9 $(cat /run/redis/redis-server.pid)",
         "postgresql": f"{PG_HOME}; runuser -u postgres -- $PGBIN/pg_ctl -D data -m immediate stop"}


class ServiceCluster(Cluster):
    def __init__(self, lab: Lab, service: str, tally: collections.Counter[str]) -> None:
        super().__init__(lab, Setup(lab.count, "power"), random.Random(0))
        self.service, self.tally, self.token, self.last_node = service, tally, "", ""

    def configure(self) -> None:
        if self.service == "postgresql":
            self.sh(PG_CREATE)
            self.sh(f"{PG_COPY} 172.31.0.11", "nodo2")
        for node in self.lab.nodes():
            if self.service == "nginx":
                self.sh(LICENSE_UNIT, node)
            if self.service == "redis":
                self.sh(r"printf 'bind 0.0.0.0\nprotected-mode no\nrepl-diskless-sync-delay 0\n' >> /etc/redis/redis.conf", node)
        self.sh({"nginx": NGINX, "redis": REDIS, "postgresql": POSTGRESQL}[self.service])
        self.token = self.sh("relevo token create forecasts --role operating").strip()
        self.wait_until_all_run()

    def wait_until_all_run(self) -> None:
        wanted = {"nginx": {"nginx", "report", "batch"}, "redis": {"VIP", "db"}, "postgresql": {"VIP", "reader"}}[self.service]
        wait_until(f"{wanted} run", lambda: wanted <= self.settle().keys(), 120)

    def api(self, path: str, body: dict[str, str] | None = None) -> Any:
        url = f"https://172.31.0.1{min(self.members)[-1]}:2224/relevo/v1/{path}"
        data = ["-d", json.dumps(body)] if body else []
        return json.loads(self.lab.sh("client", "curl", "-sk", "--noproxy", "*", "-H", f"Authorization: Bearer {self.token}", *data, url))

    def running(self) -> Running:
        found: Running = {}
        for resource in ElementTree.fromstring(self.sh("crm_mon --output-as=xml")).iterfind("resources//resource[@failed='false']"):
            for node in resource.iterfind("node"):
                roles = found.setdefault(resource.attrib["id"], {"active": [], "promoted": []})
                for role in roles if resource.get("role") in ("Promoted", "Master") else ["active"]:
                    roles[role] = sorted([*roles[role], node.attrib["name"]])
        return found

    def settle(self) -> Running:
        """Returns the state once it has outlasted the monitor intervals and the dampening. It does not know the forecast."""
        def is_stable() -> bool:
            self.sh("relevo status wait 90")
            before = self.running()
            time.sleep(2.5 if self.service == "nginx" else 5)
            self.sh("relevo status wait 90")
            return self.running() == before
        wait_until("the cluster is stable", is_stable, 180)
        return self.running()

    def moves(self) -> list[tuple[int, str, int]]:
        return [(one["at"], one["move"]["resource"], one["move"]["out_ms"]) for one in self.api("events")["events"] if one["move"]]

    def predict(self, verb: str, subject: str, before: Running) -> tuple[dict[str, Any], dict[str, int] | None]:
        """Returns the forecast, and the downtimes if the API has a preview of this event."""
        downtimes: dict[str, int] | None = None
        if verb == "kill":
            downtimes = {one["id"]: case["about_ms"] for one in self.api("state")["resources"] for case in one["if_fails"]
                         if case["node"] == subject}
        if verb in ("standby", "unstandby", "switchover"):
            plan = self.api("plan", {"do": verb, "node": subject, **({"resource": "db-clone"} if verb == "switchover" else {})})
            downtimes = {one["resource"]: one["about_ms"] for one in plan["actions"] if one["about_ms"]}
            if verb == "switchover":
                return {"running": after_actions(before, plan["actions"]), "fenced": [],
                        "warnings": [one["text"] for one in plan["warnings"]]}, downtimes
        return json.loads(self.sh(f"relevo simulate --json --{verb} {subject}")), downtimes

    def act(self, verb: str, subject: str) -> None:
        node = subject.split("@")[-1].removesuffix(DOMAIN)
        if verb == "kill":
            fences = self.fences()
            self.crash([node])
            wait_until(f"{node} is fenced", lambda: self.fences() != fences, 90, 2)
        elif verb == "stop":
            self.stop(node)
        elif verb == "start":
            peer = min(self.members)
            self.start(node)
            wait_until(f"{node} joins", lambda: re.search(f"Online:.*{node}", self.sh("crm_mon -1", peer)), 90, 1)
        elif verb == "fail":
            self.sh(f"{CRASH[self.service]}; sleep 3", node)
        elif verb == "switchover":
            # A switchover that fails is an outcome, which the preview must have predicted.
            self.sh(f"relevo resource move db-clone {subject} --promoted || true")
        else:
            self.sh(f"relevo {'node' if subject.endswith(DOMAIN) else 'resource'} {verb} {subject}")

    def compare(self, verb: str, subject: str) -> None:
        if self.service == "postgresql" and verb in ("switchover", "fail", "kill"):
            self.wait_until_all_run()
        before = self.running()
        active = before.get("VIP", {"active": [""]})["active"][0].removesuffix(DOMAIN)
        if node := {"ACTIVE": active, "SPARE": max(self.members - {active}, default=""), "SAME": self.last_node}.get(subject):
            self.last_node, subject = node, node + DOMAIN
        if verb == "restore":
            self.sh(f"{PG_COPY} {VIP}; relevo resource cleanup db", self.last_node)
            self.wait_until_all_run()
            return
        subject += f"@{active}" if verb == "fail" else ""
        forecast, downtimes = self.predict(verb, subject, before)
        fences, began = self.fences(), int(time.time())
        self.act(verb, subject)
        actual = self.settle()
        differing = {name for name in {*actual, *forecast["running"]} if actual.get(name) != forecast["running"].get(name)}
        named = set(re.findall(r"[\w-]+", " ".join(forecast["warnings"])))
        is_wrong = differing - named or sorted(self.fences() - fences) != forecast["fenced"]
        self.count("forecast wrong" if is_wrong else "forecast warned" if differing else "forecast true",
                   f"{verb} {subject} " + " ".join(f"{name}: {forecast['running'].get(name)} became {actual.get(name)}" for name in differing))
        # A fence device has no downtime.
        for at, name, measured in self.moves():
            if downtimes is not None and at >= began and name != "power":
                predicted = downtimes.get(name, 0)
                is_close = abs(predicted - measured) <= 500 or measured / 2 <= predicted <= measured * 2
                self.count("downtime not estimated" if not predicted else "downtime close" if is_close else "downtime wrong",
                           f"{name}: predicted {predicted} ms, measured {measured} ms")

    def count(self, result: str, details: str) -> None:
        self.tally[result] += 1
        print(f"{self.service}: {result}: {details}", flush=True)


def after_actions(before: Running, actions: list[dict[str, Any]]) -> Running:
    """Returns the state that the actions of an API preview describe."""
    running = copy.deepcopy(before)
    for action in actions:
        roles = running.setdefault(action["resource"], {"active": [], "promoted": []})
        for role in roles:
            roles[role] = [node for node in roles[role] if node != action["from"]]
            if action["to"] and (role == "active" or action.get("role") == "Promoted"):
                roles[role] = sorted([*roles[role], action["to"]])
    return {name: roles for name, roles in running.items() if roles["active"]}


def test() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--service", action="append", choices=EVENTS, help="run only the lab of this service")
    services = parser.parse_args().service or EVENTS
    if missing := [name for name in ("nginx", "redis-server", "pg_config", "curl") if not shutil.which(name)]:
        print(f"skipped: not installed: {', '.join(missing)}")
        sys.exit(77)
    tally: collections.Counter[str] = collections.Counter()
    for service in services:
        is_redis = service == "redis"
        with Lab(nodes=3 if is_redis else 2, vip=f"{VIP}/16", systemd=service == "nginx", watchdog=is_redis) as lab:
            cluster = ServiceCluster(lab, service, tally)
            cluster.configure()
            for event in EVENTS[service].split(","):
                cluster.compare(*event.split())
    print(", ".join(f"{name}: {count}" for name, count in sorted(tally.items())))
    expect(tally["forecast wrong"] == 0, "every forecast is true, or has a warning that names the resource")
    expect(tally["downtime wrong"] < tally["downtime close"], "most predicted downtimes are within a factor of two, or 0.5 s")


if __name__ == "__main__":
    main(test)
