#!/usr/bin/env python3
"""Plants 20 defects on a standby at once. After one round of scheduled checks and trials, the status must name 16 of them.

The services have their default settings, and the test runs neither the doctor nor a manual trial.
It needs the packages of `make deps-services`.
"""
import json
import time
from typing import Any, NamedTuple

from labkit import Lab, expect, main, wait_until
from skips import need_program
from systemd_lab import shell, wait_idle
from trial_lab import ACTIVE, STANDBY, check_periodically, on_both, pair

REQUIRED = 16
# Runs on the active node, whose certificates the standby then gets.
CERTIFICATES = r"""
mkdir -p /etc/letsencrypt/live; cd /etc/letsencrypt/live
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=old -days 90 -keyout old.key -out old.pem 2>/dev/null
openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop -keyout shop.key -out shop.csr 2>/dev/null
openssl x509 -req -in shop.csr -signkey shop.key -days 90 -out shop.pem 2>/dev/null
"""
# Runs on both nodes. Each defect gets a service of its own, so nginx, Redis and PostgreSQL have several instances.
PREPARATION = r"""
systemd-tmpfiles --create --prefix /run --prefix /var/run || true
ip route add default via 172.31.0.1; ip route add 10.9.0.0/24 via 172.31.0.2
echo ok > /var/www/html/index.html
cd /etc/systemd/system
web() {
  mkdir /etc/$1; echo "$2" > /etc/$1/site.conf
  echo "pid /run/$1.pid; daemon off; events {} http { server { root /var/www/html; include /etc/$1/site.conf; } }" > /etc/$1/nginx.conf
  printf '[Service]\nExecStart=/usr/sbin/nginx -c /etc/%s/nginx.conf\n' $1 > $1.service
}
tls() { echo "listen $1 ssl; ssl_certificate /etc/letsencrypt/live/$2.pem; ssl_certificate_key /etc/letsencrypt/live/$2.key;"; }
web portal 'listen 8001;'; printf '[Unit]\nRequires=secrets.service\n' >> portal.service
printf '[Service]\nType=oneshot\nExecStart=/bin/true\n' > secrets.service
web legacy "$(tls 8002 old)"; web wiki 'listen 8003;'; web shop "$(tls 8004 shop)"; web intranet 'listen 8005;'
web proxy 'listen 8006; location / { proxy_pass http://127.0.0.1:9000; }'
printf '[Service]\nExecStart=/usr/bin/python3 -m http.server 9000 --bind 127.0.0.1\n' > backend.service
port=7000
for name in queue sessions counters carts tokens; do
  port=$((port + 1)); useradd --system $name; mkdir /var/lib/$name /var/log/$name /etc/$name
  echo "tmpfs /var/lib/$name tmpfs size=2m,nr_inodes=50" >> /etc/fstab; mount /var/lib/$name; chmod 750 /var/lib/$name
  touch /var/log/$name/redis.log; chown -R $name: /var/lib/$name /var/log/$name
  printf '%s\n' "port $port" "dir /var/lib/$name" "logfile /var/log/$name/redis.log" 'appendonly yes' 'supervised systemd' > /etc/$name/redis.conf
  printf '[Service]\nType=notify\nUser=%s\nExecStart=/usr/bin/redis-server /etc/%s/redis.conf\n' $name $name > $name.service
done
version=$(ls /etc/postgresql); pg_createcluster --port 5440 $version orders -- --no-sync >/dev/null
# Debian's wrapper would delete an empty PID file, so this unit starts the server itself.
printf '%s\n' [Service] Type=notify User=postgres KillMode=mixed KillSignal=SIGINT \
  "ExecStart=/usr/lib/postgresql/$version/bin/postgres -c config_file=/etc/postgresql/$version/main/postgresql.conf" > ledger.service
printf '%s\n' '$TTL 60' '@ SOA ns root 1 60 60 60 60' '@ NS ns' 'ns A 192.0.2.1' 'www A 192.0.2.2' > /var/lib/bind/shop.zone
echo 'zone "shop.test" { type primary; file "/var/lib/bind/shop.zone"; };' >> /etc/bind/named.conf.local
echo 'options { directory "/var/cache/bind"; recursion no; dnssec-validation no; notify no; };' > /etc/bind/named.conf.options
printf '%s\n' 'import socket' 's = socket.socket(type=socket.SOCK_DGRAM); s.settimeout(4)' \
  's.sendto(b"id\0\0\0\1\0\0\0\0\0\0\3www\4shop\4test\0\0\1\0\1", ("127.0.0.1", 53))' 'assert bytes([192, 0, 2, 2]) in s.recv(512)' > /var/opt/query.py
echo 'sales@shop.test root' > /etc/postfix/virtual; postmap /etc/postfix/virtual; postconf virtual_alias_maps=hash:/etc/postfix/virtual
printf '[scans]\npath = /var/www/html\nguest ok = yes\n' >> /etc/samba/smb.conf
systemctl daemon-reload; systemctl start backend
"""


class Defect(NamedTuple):
    """The status names the defect if it contains `text` or, without one, if it shows the service as blocked."""
    what: str
    unit: str
    plant: str
    options: str = ""
    text: str = ""
    node: str = STANDBY


def defects(version: str) -> list[Defect]:
    data = f"/var/lib/postgresql/{version}"
    return [
        Defect("a required unit is masked", "portal", "ln -sf /dev/null /etc/systemd/system/secrets.service; systemctl daemon-reload"),
        Defect("the OpenSSL security level is raised", "legacy",
               r"printf '%s\n' openssl_conf=a [a] ssl_conf=b [b] system_default=c [c] CipherString=DEFAULT:@SECLEVEL=3 > /etc/ssl/openssl.cnf"),
        Defect("an included file has merge markers", "wiki", "echo '<<<<<<< HEAD' >> /etc/wiki/site.conf"),
        Defect("a zone file is cut", "named", "truncate -s 20 /var/lib/bind/shop.zone", "--check 'command python3 /var/opt/query.py'"),
        Defect("the store of Mosquitto is damaged", "mosquitto", "echo 'this is not a database' > /var/lib/mosquitto/mosquitto.db"),
        Defect("a disk is full", "queue", "cat /dev/zero > /var/lib/queue/core || true"),
        Defect("a disk has no inodes", "sessions", "cd /var/lib/sessions; touch $(seq 60) 2>/dev/null || true"),
        Defect("a file system is read-only", "counters", "mount -o remount,ro /var/lib/counters"),
        Defect("a user ID has changed", "carts", "sed -i 's/^carts:x:[0-9]*:/carts:x:777:/' /etc/passwd"),
        Defect("postmaster.pid is empty", "ledger", f"install -o postgres /dev/null {data}/main/postmaster.pid"),
        Defect("the WAL is deleted", f"postgresql@{version}-orders", f"rm {data}/orders/pg_wal/0*"),
        Defect("root owns a log", "tokens", "chown root: /var/log/tokens/redis.log"),
        Defect("a certificate has expired", "shop", "cd /etc/letsencrypt/live; openssl x509 -req -in shop.csr -signkey shop.key -days 0 -out shop.pem",
               text="shop.pem on nodo2.example.com expired"),
        Defect("a site is only on the active node", "nginx", "echo 'server { server_name new.test; }' > /etc/nginx/sites-enabled/new",
               text="sites-enabled/new (missing on nodo2", node=ACTIVE),
        Defect("a postmap file is missing", "postfix", "rm /etc/postfix/virtual.db", text="virtual.db (missing on nodo2"),
        Defect("the default route is lost", "", "ip route del default", text="no IPv4 default route"),
        Defect("the route to a back end is lost", "", "ip route del 10.9.0.0/24", text="route to 10.9.0.0/24"),
        Defect("a local application server is dead", "proxy", "systemctl stop backend"),
        Defect("the address of a client is banned", "intranet",
               "nft 'add table inet ban; add chain inet ban c { type filter hook input priority 0; }; add rule inet ban c ip saddr 172.31.0.1 tcp dport 8005 drop'"),
        Defect("a Samba share is removed", "smbd", r"sed -i '/^\[scans\]/,$d' /etc/samba/smb.conf", text="/etc/samba/smb.conf"),
    ]


def read_status(lab: Lab) -> Any:
    return json.loads(shell(lab, ACTIVE, "relevo status --json"))


def problems(lab: Lab) -> list[str]:
    status = read_status(lab)
    return [f"{one['resource']}: {one['reason']}" for one in status["failover"] if one["verdict"] != "ready"] + status.get("comparison_notes", [])


def let_a_day_pass(lab: Lab) -> None:
    """Makes the daily trials due, by moving the stored times of the standby one day back."""
    shell(lab, STANDBY, """flock /run/relevo/starts.lock python3 -c '
import json
path = "/var/lib/relevo/starts"
stored = json.load(open(path))
for one in stored["resources"].values():
    fields = one["evidence"].split(",")
    fields[3] = str(max(int(fields[3]) - 90000, 0))
    one.update(evidence=",".join(fields), tried_at=max(one["tried_at"] - 90000, 0))
open(path, "w").write(json.dumps(stored))'""")


def test() -> None:
    for program, package in (("nginx", "nginx"), ("redis-server", "redis-server"), ("pg_ctlcluster", "postgresql"), ("named", "bind9"),
                             ("mosquitto", "mosquitto"), ("postmap", "postfix"), ("smbd", "samba")):
        need_program(program, package)
    with pair() as lab:
        shell(lab, ACTIVE, CERTIFICATES)
        shell(lab, STANDBY, f"echo {shell(lab, ACTIVE, 'tar cz -C /etc letsencrypt/live | base64 -w0')} | base64 -d | tar xz -C /etc")
        on_both(lab, PREPARATION)
        planted = defects(shell(lab, ACTIVE, "ls /etc/postgresql"))
        shell(lab, ACTIVE, f"relevo node standby {STANDBY} --wait")
        for number, defect in enumerate(planted, 100):
            if defect.unit:
                said = shell(lab, ACTIVE, f"relevo service add {defect.unit} --name s{number} --vip 172.31.0.{number} {defect.options}")
                expect("trial start passed" in said, f"the trial of {defect.unit} passes")
        shell(lab, ACTIVE, f"relevo node unstandby {STANDBY} --wait")
        wait_idle(lab, ACTIVE)
        check_periodically(lab, STANDBY, hourly=True)
        expect(not problems(lab), f"all services are ready, and have no note: {problems(lab)}")
        resources = {one["name"]: one["resources"] for one in json.loads(shell(lab, ACTIVE, "relevo service list --json"))}

        for defect in planted:
            shell(lab, defect.node, defect.plant)
        let_a_day_pass(lab)
        began = int(time.time())
        for node in (ACTIVE, STANDBY):
            check_periodically(lab, node, hourly=True)

        def has_tried_all() -> bool:
            stored = json.loads(shell(lab, STANDBY, "cat /var/lib/relevo/starts"))["resources"]
            if all(max(stored[name]["tried_at"] for name in names) >= began for names in resources.values()):
                return True
            # One periodic run starts trials for only a few minutes. The next one continues the round.
            check_periodically(lab, STANDBY)
            return False
        wait_until("each service has had its daily trial", has_tried_all, 1200, 2)

        status = read_status(lab)
        blocked = {one["resource"] for one in status["failover"] if one["verdict"] == "blocked"}
        text = "\n".join(problems(lab))
        print(f"blocked: {sorted(blocked)}", *status.get("comparison_notes", []), sep="\n")
        missed = [defect.what for number, defect in enumerate(planted, 100)
                  if not (defect.text in text if defect.text else blocked.intersection(resources[f"s{number}"]))]
        expect(len(planted) - len(missed) >= REQUIRED, f"the status names {len(planted) - len(missed)} of {len(planted)} defects; missed: {missed}")


main(test)
