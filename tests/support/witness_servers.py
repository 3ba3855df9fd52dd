"""Real storage servers for the tests of the witness. `make deps-witness` installs MinIO and Azurite.

    with Minio(lab_network(lab.name)) as store, FaultProxy(store) as proxy:
        lab.sh("n1", "relevo", "quorum", "witness", "add", *store.arguments(proxy.url))

The constructor of a server that is not installed ends the test as skipped. witness_proxy.py has the proxy.
"""
import base64
import contextlib
import ctypes
import hashlib
import hmac
import http.client
import os
import secrets
import shutil
import socket
import ssl
import subprocess
import tempfile
import time
import xml.etree.ElementTree as ET
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple, TypeVar
from urllib.parse import quote, urlencode

from skips import exit_if_part_skipped, skip_part

INSTALLED = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "relevo-tests/witness-servers"
SEARCH_PATH = f"{INSTALLED}/bin:{os.environ.get('PATH', os.defpath)}:/usr/sbin"
BUCKET, REGION = "witness", "us-east-1"
STORE_NAME = "store.example.test"  # the certificate of MinIO is also valid for this name
AMZ_DATE = "%Y%m%dT%H%M%SZ"
START_LIMIT = 120
AnyServer = TypeVar("AnyServer", bound="Server")


class Network(NamedTuple):
    """The address on which a server listens, and the network namespace that has this address."""
    address: str = "127.0.0.1"
    namespace: str | None = None

    def open_socket(self, kind: socket.SocketKind = socket.SOCK_STREAM) -> socket.socket:
        def open_in_namespace() -> socket.socket:
            with open(f"/run/netns/{self.namespace}") as file:
                if ctypes.CDLL(None, use_errno=True).setns(file.fileno(), 0) != 0:
                    raise OSError(ctypes.get_errno(), f"cannot enter the network namespace {self.namespace}")
            return socket.socket(type=kind)

        if not self.namespace:
            return socket.socket(type=kind)
        with ThreadPoolExecutor(1) as thread:  # setns() affects only the calling thread
            return thread.submit(open_in_namespace).result()


def lab_network(lab_name: str) -> Network:
    """Returns the client namespace of a running lab, which all of its nodes reach."""
    return Network("172.31.0.1", f"{lab_name}-client")


class Reply(NamedTuple):
    status: int
    headers: dict[str, str]  # with names in lower case
    body: bytes


class Server:
    """A server with the empty bucket BUCKET, as a context manager. It speaks S3 unless a subclass overrides that."""
    program: str
    installed_by: str

    def __init__(self, network: Network = Network()) -> None:
        if not self.is_installed():
            exit_if_part_skipped()
        self.network = network
        self.key_id, self.secret = "testkey" + secrets.token_hex(4), secrets.token_hex(20)
        self.ca_file: Path | None = None
        self.process: subprocess.Popen[bytes] | None = None

    @classmethod
    def is_installed(cls) -> bool:
        """Returns whether the server is installed. If it is not, records a skipped part."""
        if shutil.which(cls.program, path=SEARCH_PATH):
            return True
        skip_part(f"the program {cls.program} is missing ({cls.installed_by})")
        return False

    def __enter__(self: AnyServer) -> AnyServer:
        with contextlib.ExitStack() as cleanup:
            self.directory = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="relevo-store-")))
            self.data = self.directory / "data"
            self.data.mkdir()
            self.credentials_file = self.directory / "credentials"
            self.credentials_file.touch(0o600)
            self.credentials_file.write_text(self.credentials())
            with self.network.open_socket() as unused:
                unused.bind((self.network.address, 0))
                self.port: int = unused.getsockname()[1]
            self.endpoint = f"{self.network.address}:{self.port}"
            self._command, self._environment = self._configure()
            cleanup.callback(self.stop)
            self.start()
            self.path = self._create_bucket(BUCKET)
            self.url = self._url_of(self.path)
            self._cleanup = cleanup.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._cleanup.close()

    def start(self) -> None:
        """Starts the server, and waits until it answers. The port and the objects are the same as before stop()."""
        prefix = ["ip", "netns", "exec", self.network.namespace] if self.network.namespace else []
        log = self.directory / "log"
        with log.open("ab") as output:
            self.process = subprocess.Popen([*prefix, self.program, *self._command], stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                            cwd=self.directory, env={"PATH": SEARCH_PATH, "HOME": str(self.directory), **self._environment})
        deadline = time.monotonic() + START_LIMIT
        while self.process.poll() is None and time.monotonic() < deadline:
            with contextlib.suppress(OSError, http.client.HTTPException):
                if self.request("GET", "/").status < 500:
                    return
            time.sleep(0.1)
        raise AssertionError(f"{self.program} did not start. Its output:\n{log.read_text()}")

    def stop(self) -> None:
        if self.process:
            self.process.terminate()
            with contextlib.suppress(subprocess.TimeoutExpired):
                self.process.wait(5)
            self.process.kill()
            self.process.wait()
            self.process = None

    def credentials(self) -> str:
        """Returns the text of a credentials file."""
        return f"[default]\naws_access_key_id = {self.key_id}\naws_secret_access_key = {self.secret}\n"

    def arguments(self, url: str | None = None) -> list[str]:
        """Returns the arguments of `relevo quorum witness add` for the bucket, or for another URL such as that of a proxy."""
        ca = ["--ca-file", str(self.ca_file)] if self.ca_file and (url or self.url).startswith("https:") else []
        return ["s3", url or self.url, "--region", REGION, "--key-file", str(self.credentials_file), *ca]

    def add_bucket(self, name: str) -> str:
        """Creates another bucket, and returns its URL."""
        return self._url_of(self._create_bucket(name))

    def send(self, method: str, target: str, headers: Mapping[str, str], body: bytes = b"") -> Reply:
        """Sends a request unchanged, on a new connection."""
        with contextlib.closing(http.client.HTTPConnection(self.endpoint)) as connection:
            connection.sock = self.network.open_socket()
            connection.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            connection.sock.settimeout(30)
            connection.sock.connect((self.network.address, self.port))
            if self.ca_file:
                connection.sock = ssl.create_default_context(cafile=self.ca_file).wrap_socket(connection.sock, server_hostname=self.network.address)
            connection.request(method, target, body or None, headers)
            response = connection.getresponse()
            return Reply(response.status, {name.lower(): value for name, value in response.getheaders()}, response.read())

    def request(self, method: str, target: str, body: bytes = b"") -> Reply:
        """Sends a request with the rights of the store's administrator. The parameters of a query must be sorted."""
        headers = {"host": self.endpoint, "x-amz-date": time.strftime(AMZ_DATE, time.gmtime()), "x-amz-content-sha256": hashlib.sha256(body).hexdigest()}
        return self.send(method, target, {**headers, "authorization": self.authorization(method, target, headers)}, body)

    def authorization(self, method: str, target: str, headers: Mapping[str, str]) -> str:
        """Returns the Authorization header of Signature Version 4 over all `headers`, whose names are in lower case."""
        names, (path, _, query) = sorted(headers), target.partition("?")
        canonical = "\n".join([method, path, query, *(f"{n}:{headers[n]}" for n in names), "", ";".join(names), headers["x-amz-content-sha256"]])
        scope = [headers["x-amz-date"][:8], REGION, "s3", "aws4_request"]
        text = "\n".join(["AWS4-HMAC-SHA256", headers["x-amz-date"], "/".join(scope), hashlib.sha256(canonical.encode()).hexdigest()])
        key = f"AWS4{self.secret}".encode()
        for part in [*scope, text]:
            key = hmac.digest(key, part.encode(), "sha256")
        return f"AWS4-HMAC-SHA256 Credential={self.key_id}/{'/'.join(scope)}, SignedHeaders={';'.join(names)}, Signature={key.hex()}"

    def names(self) -> list[str]:
        """Returns the sorted names of all objects in the bucket."""
        raise NotImplementedError

    def get(self, name: str) -> bytes | None:
        reply = self._checked("GET", f"{self.path}/{quote(name)}", may_be_missing=True)
        return None if reply.status == 404 else reply.body

    def put(self, name: str, content: bytes) -> None:
        self._checked("PUT", f"{self.path}/{quote(name)}", content)

    def delete(self, name: str) -> None:
        self._checked("DELETE", f"{self.path}/{quote(name)}", may_be_missing=True)

    def snapshot(self) -> dict[str, bytes]:
        return {name: content for name in self.names() if (content := self.get(name)) is not None}

    def restore(self, snapshot: Mapping[str, bytes]) -> None:
        """Restores the bucket, one object at a time. FaultProxy.paused() hides the intermediate states from the clients."""
        current = self.snapshot()
        for name in sorted(current.keys() - snapshot.keys()):
            self.delete(name)
        for name, content in sorted(snapshot.items() - current.items()):
            self.put(name, content)

    def _configure(self) -> tuple[list[str], dict[str, str]]:
        """Writes the server's files, and returns its arguments and environment."""
        raise NotImplementedError

    def _create_bucket(self, name: str) -> str:
        """Creates a bucket, and returns the path of its URL."""
        raise NotImplementedError

    def _url_of(self, path: str) -> str:
        return f"{'https' if self.ca_file else 'http'}://{self.endpoint}{path}"

    def _checked(self, method: str, target: str, body: bytes = b"", may_be_missing: bool = False) -> Reply:
        reply = self.request(method, target, body)
        assert reply.status < 300 or (may_be_missing and reply.status == 404), f"{self.program} refused {method} {target}: {reply}"
        return reply

    def _list(self, query: dict[str, str], element: str) -> list[str]:
        page = ET.fromstring(self._checked("GET", f"{self.path}?{urlencode(sorted(query.items()), quote_via=quote)}").body)
        marker = page.findtext("{*}NextMarker")
        return [name.text or "" for name in page.iterfind(element)] + (self._list({**query, "marker": marker}, element) if marker else [])


class Minio(Server):
    """An S3 server. With `tls`, a private CA signs its certificate, and `ca_file` has the certificate of that CA."""
    program, installed_by = "minio", "make deps-witness"

    def __init__(self, network: Network = Network(), tls: bool = False) -> None:
        super().__init__(network)
        self.tls = tls

    def names(self) -> list[str]:
        return self._list({}, "{*}Contents/{*}Key")

    def _configure(self) -> tuple[list[str], dict[str, str]]:
        certificates = self.directory / "certificates"
        certificates.mkdir()
        if self.tls:
            for options in ("-subj /CN=test-ca -keyout ca.key -out ca.pem -addext keyUsage=keyCertSign",
                            "-subj /CN=store -keyout private.key -out public.crt -CA ca.pem -CAkey ca.key "
                            f"-addext basicConstraints=CA:FALSE -addext subjectAltName=IP:{self.network.address},DNS:{STORE_NAME}"):
                subprocess.run(f"openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 {options}".split(),
                               cwd=certificates, check=True, capture_output=True)
            self.ca_file = certificates / "ca.pem"
        return (["server", "--quiet", "--address", self.endpoint, "--certs-dir", str(certificates), str(self.data)],
                {"MINIO_ROOT_USER": self.key_id, "MINIO_ROOT_PASSWORD": self.secret, "MINIO_SITE_REGION": REGION, "MINIO_UPDATE": "off",
                 "MINIO_BROWSER": "off"})

    def _create_bucket(self, name: str) -> str:
        self._checked("PUT", f"/{name}")
        return f"/{name}"


class Azurite(Server):
    """Microsoft's emulator of Azure Blob Storage. A bucket is a container, `key_id` is the account, and `secret` is its key."""
    program, installed_by = "azurite-blob", "make deps-witness"
    VERSION = "2021-08-06"

    def credentials(self, permissions: str = "rcwd", valid_for: float = 365 * 86400, container: str = BUCKET) -> str:
        """Returns a SAS token for a container. The token expires after `valid_for` seconds."""
        expiry = self._time_in(valid_for)
        signature = self._sign(permissions, "", expiry, f"/blob/{self.key_id}/{container}", "", "", "", self.VERSION, "c", *[""] * 7)
        return urlencode({"sp": permissions, "se": expiry, "sv": self.VERSION, "sr": "c", "sig": signature}) + "\n"

    def arguments(self, url: str | None = None) -> list[str]:
        return ["azure", url or self.url, "--sas-file", str(self.credentials_file)]

    def request(self, method: str, target: str, body: bytes = b"") -> Reply:
        token = {"sp": "rwdlc", "ss": "b", "srt": "sco", "se": self._time_in(3600), "sv": self.VERSION}
        token["sig"] = self._sign(self.key_id, token["sp"], token["ss"], token["srt"], "", token["se"], "", "", self.VERSION, "", "")
        headers = {"x-ms-version": self.VERSION, "x-ms-blob-type": "BlockBlob"}
        return self.send(method, target + ("&" if "?" in target else "?") + urlencode(token), headers, body)

    def names(self) -> list[str]:
        return self._list({"restype": "container", "comp": "list"}, "Blobs/Blob/Name")

    def _configure(self) -> tuple[list[str], dict[str, str]]:
        return (["--disableTelemetry", "--silent", "--blobHost", self.network.address, "--blobPort", str(self.port), "--location", str(self.data)],
                {"AZURITE_ACCOUNTS": f"{self.key_id}:{self.secret}"})

    def _create_bucket(self, name: str) -> str:
        self._checked("PUT", f"/{self.key_id}/{name}?restype=container")
        return f"/{self.key_id}/{name}"

    def _sign(self, *lines: str) -> str:
        return base64.b64encode(hmac.digest(base64.b64decode(self.secret), "\n".join(lines).encode(), "sha256")).decode()

    @staticmethod
    def _time_in(seconds: float) -> str:
        return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + seconds))


class WebDav(Server):
    """A web server that accepts the requests of S3 and ignores their signatures. It is not safe as a witness."""

    def names(self) -> list[str]:
        return sorted(str(path.relative_to(self.data / BUCKET)) for path in (self.data / BUCKET).rglob("*") if path.is_file())

    def _create_bucket(self, name: str) -> str:
        (self.data / name).mkdir()
        self.directory.chmod(0o711)
        for path in (self.data, self.data / name):
            path.chmod(0o777)  # the server gives up the rights of root
        return f"/{name}"


class Nginx(WebDav):
    """Ignores the condition of a PUT, and overwrites the object."""
    program, installed_by = "nginx", "package nginx-light"

    def _configure(self) -> tuple[list[str], dict[str, str]]:
        temporary = " ".join(f"{module}_temp_path {module};" for module in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        (self.directory / "nginx.conf").write_text(f"""
            daemon off; master_process off; pid pid; error_log stderr; events {{}}
            http {{
                access_log off; {temporary}
                server {{ listen {self.endpoint}; root data; dav_methods PUT DELETE; create_full_put_path on; }}
            }}""")
        return ["-p", str(self.directory), "-c", "nginx.conf"], {}


class Apache(WebDav):
    """Refuses a second creation, but lets several concurrent requests create one object.

    WebDAV creates no parent directory, so the server stores the object `a/b` as `a_b`.
    """
    program, installed_by = "apache2", "package apache2-bin"

    def _configure(self) -> tuple[list[str], dict[str, str]]:
        modules = ("mpm_event", "authz_core", "dav", "dav_fs", "rewrite")
        lines = [*(f"LoadModule {name}_module /usr/lib/apache2/modules/mod_{name}.so" for name in modules),
                 f"ServerName {self.network.address}", f"Listen {self.endpoint}", "User nobody", "Group nogroup", "PidFile pid", "ErrorLog log",
                 "DefaultRuntimeDir .", f"DocumentRoot {self.data}", f"DavLockDB {self.data}/locks",
                 "RewriteEngine on", "RewriteRule ^(/[^/]+/[^/]+)/(.+)$ $1_$2 [N]", "RewriteRule ^(.*)$ $1 [PT]",
                 f"<Directory {self.data}>", "Dav on", "</Directory>"]
        (self.directory / "apache.conf").write_text("\n".join(lines) + "\n")
        return ["-X", "-d", str(self.directory), "-f", "apache.conf"], {}
