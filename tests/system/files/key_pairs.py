"""Certificates and keys for the tests of `relevo service sync`, and the nginx site that uses them."""
import tempfile
from pathlib import Path
from typing import NamedTuple

from labkit import VIP, Lab, run

SITE, CERTIFICATE, KEY = "/etc/nginx/conf.d/site.conf", "/etc/nginx/tls/site.crt", "/etc/nginx/tls/site.key"
KEY_OPTIONS = {"ec": ["ec", "-pkeyopt", "ec_paramgen_curve:P-256"], "rsa": ["rsa:2048"]}


class KeyPair(NamedTuple):
    certificate: str
    key: str


def make_key_pair(algorithm: str = "ec") -> KeyPair:
    with tempfile.TemporaryDirectory() as directory:
        run("openssl", "req", "-x509", "-config", "/dev/null", "-addext", "basicConstraints=CA:FALSE", "-subj", "/CN=www.example.com",
            "-days", 90, "-nodes", "-newkey", *KEY_OPTIONS[algorithm], "-out", "certificate", "-keyout", "key", cwd=directory)
        return KeyPair(Path(directory, "certificate").read_text(), Path(directory, "key").read_text())


def site(release: int, status: int = 200, certificate: str = CERTIFICATE, key: str = KEY) -> str:
    """Returns a configuration that answers with the host, the process and the release."""
    return f"""server {{
    listen 80;
    listen 443 ssl;
    ssl_certificate {certificate};
    ssl_certificate_key {key};
    location /.well-known/ {{ root /var/www/html; }}
    location / {{ return {status} "$hostname $pid {release}"; }}
}}
"""


def site_files(release: int, keys: KeyPair) -> list[tuple[str, str, str]]:
    """Returns the path, the content and the mode of each file."""
    return [(SITE, site(release), "644"), (CERTIFICATE, keys.certificate, "644"), (KEY, keys.key, "600")]


def served_certificate(lab: Lab) -> str:
    """Returns the certificate that a client gets from the virtual IP. It is empty unless the server has the matching key."""
    done = run("ip", "netns", "exec", f"{lab.name}-client", "sh", "-c",
               f'session=$(timeout 30 openssl s_client -connect {VIP}:443) && echo "$session" | openssl x509', input="", check=False)
    return str(done.stdout)
