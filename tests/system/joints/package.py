"""Builds and installs the Debian package of the test's units. Its scripts stop and start them, as those of debhelper do."""
import base64
import tempfile
from pathlib import Path

from labkit import RELEVO, Lab, run

APP, WORKER = "storefront", "mailer"
PORTS = {APP: 8080, WORKER: 8081}
# A lab host can write only to /etc and /var.
SERVER = "/var/lib/joints-shop/server.py"
UNIT = """[Service]
ExecStartPre=/bin/test ! -e /run/%N.broken
ExecStart=/usr/bin/python3 -IS {server} {port} {version}
[Install]
WantedBy=multi-user.target
"""
CONTROL = "Package: joints-shop\nVersion: {version}\nArchitecture: all\nMaintainer: Test <test@example.com>\nDescription: test units\n"
PRERM = "#!/bin/sh -e\nsystemctl stop $(cat /etc/joints-shop.units)\n"
POSTINST = """#!/bin/sh -e
systemctl daemon-reload
[ -n "$2" ] || systemctl enable $(cat /etc/joints-shop.units)
sleep "$MIGRATION_SECONDS"
systemctl start $(cat /etc/joints-shop.units)
"""


def build(version: int) -> bytes:
    files = {"DEBIAN/control": CONTROL.format(version=version), "DEBIAN/prerm": PRERM, "DEBIAN/postinst": POSTINST,
             SERVER[1:]: Path(__file__).with_name("server.py").read_text()}
    for unit, port in PORTS.items():
        files[f"etc/systemd/system/{unit}.service"] = UNIT.format(server=SERVER, port=port, version=version)
    with tempfile.TemporaryDirectory() as directory:
        for name, text in files.items():
            path = Path(directory, "tree", name)
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
            path.chmod(0o755 if text.startswith("#!") else 0o644)
        run("sh", "-ec", "find tree -type d -exec chmod 00755 {} +; dpkg-deb --build tree package.deb", cwd=directory)
        return Path(directory, "package.deb").read_bytes()


def install(lab: Lab, node: str, version: int, units: list[str], migration_seconds: int = 0) -> None:
    """Installs or upgrades the package, which controls `units`. An upgrade keeps them stopped for `migration_seconds`."""
    run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "sh", "-ec",
        f"base64 -d > /tmp/package.deb; echo {' '.join(units)} > /etc/joints-shop.units;"
        f"MIGRATION_SECONDS={migration_seconds} dpkg --force-unsafe-io --install /tmp/package.deb",
        input=base64.b64encode(build(version)).decode(), timeout=240)
