"""The software that the user has before Relevo: nginx with TLS, the shop, PostgreSQL, and Postfix as a mail relay."""
from pathlib import Path

from fence_devices import CLIENT_ADDRESS
from key_pairs import CERTIFICATE, KEY, KeyPair
from labkit import Lab, wait_until
from systemd_lab import shell, write_file

EARLIER_ORDERS = 50_000
VERSION = max((path.parts[4] for path in Path("/usr/lib/postgresql").glob("*/bin/postgres")), key=int, default="")
DATABASE_SETTINGS = f"/etc/postgresql/{VERSION}/main"
SHOP_UNIT, SHOP_SETTINGS, SITE = "/etc/systemd/system/shop.service", "/etc/shop/environment", "/etc/nginx/conf.d/shop.conf"
REQUIREMENT = "Requires=postgresql.service\n"
UNIT_TEXT = f"""[Unit]
{REQUIREMENT}After=postgresql.service

[Service]
User=www-data
Environment=PSQL=/usr/lib/postgresql/{VERSION}/bin/psql
EnvironmentFile={SHOP_SETTINGS}
ExecStart=/usr/bin/python3 -S /var/www/shop.py

[Install]
WantedBy=multi-user.target
"""
SITE_TEXT = f"""server {{
    listen 80;
    listen 443 ssl;
    ssl_certificate {CERTIFICATE};
    ssl_certificate_key {KEY};
    location / {{ proxy_pass http://127.0.0.1:8000; }}
}}
"""
SMTP_PORT = 2525


def install_packages(lab: Lab, node: str, unit_text: str) -> None:
    """Leaves the services running and enabled, as Debian's packages do. The small WAL lets the database fit a disk of the lab."""
    write_file(lab, node, "/var/www/shop.py", Path(__file__).with_name("shop.py").read_text(encoding="utf-8"))
    write_file(lab, node, SHOP_UNIT, unit_text)
    shell(lab, node, f"""rm -rf {DATABASE_SETTINGS} /var/lib/postgresql/{VERSION}/main
        pg_createcluster {VERSION} main -o max_wal_size=8MB -o min_wal_size=2MB -o shared_buffers=16MB -- --no-sync --wal-segsize=1
        : > /etc/postfix/main.cf
        postconf compatibility_level=3 myhostname=$(hostname) mydestination= inet_protocols=ipv4 relayhost=[{CLIENT_ADDRESS}]:{SMTP_PORT}
        systemctl daemon-reload; systemctl enable --now postgresql nginx postfix""")


def install_standby(lab: Lab, node: str) -> None:
    """The new host has the packages and the application, but none of the site's configuration or data."""
    install_packages(lab, node, UNIT_TEXT.replace(REQUIREMENT, ""))


def install_existing_server(lab: Lab, node: str, keys: KeyPair) -> None:
    install_packages(lab, node, UNIT_TEXT)
    for path, text, mode in ((SHOP_SETTINGS, "DATABASE=127.0.0.1\n", "644"), (SITE, SITE_TEXT, "644"),
                             (CERTIFICATE, keys.certificate, "644"), (KEY, keys.key, "600")):
        write_file(lab, node, path, text, mode)
    wait_until("PostgreSQL answers", lambda: "accepting" in shell(lab, node, "pg_isready", check=False), 60, 0.5)
    shell(lab, node, f"""cd /; sed -i '1i host shop shop 127.0.0.1/32 trust' {DATABASE_SETTINGS}/pg_hba.conf
        runuser -u postgres -- psql -q -c 'CREATE USER shop' -c 'CREATE DATABASE shop OWNER shop' -c 'SELECT pg_reload_conf()'
        psql -q -h 127.0.0.1 -U shop -c 'CREATE TABLE orders AS SELECT generate_series(1, {EARLIER_ORDERS}) AS number'
        rm -f /etc/nginx/sites-enabled/default; systemctl reload nginx; systemctl enable --now shop""")
