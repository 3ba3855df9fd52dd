"""A mock of the Hetzner and DigitalOcean APIs, limited to servers and movable addresses. lab_cloud.py connects it to a lab."""
import ctypes
import ipaddress
import json
import re
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl, unquote, urlsplit

TOKEN = "lab-token-4f9c2e7a1b8d"
NO_ANSWER = 0
NETWORK_ID = 77
ERROR_CODES = {401: "unauthorized", 403: "forbidden", 404: "not_found", 423: "locked", 429: "rate_limit_exceeded"}
Reply = tuple[int, Any]  # the status, and the body as bytes or as a JSON value


@dataclass
class Server:
    id: int
    name: str
    public: str
    private: str
    has_gpu: bool = False


@dataclass
class Request:
    node: str | None
    method: str
    path: str
    query: dict[str, str]
    body: dict[str, Any]


def error(status: int, code: str = "", message: str = "simulated error") -> Reply:
    """Returns an error that has the fields of both providers."""
    code = code or ERROR_CODES.get(status, "server_error")
    return status, {"error": {"code": code, "message": message}, "id": code, "message": message}


class CloudApi:
    """The state of one project. A test may change the public attributes at any time."""

    def __init__(self, servers: list[Server], network: str, delay: float = 0.0) -> None:
        self.servers, self.network = servers, network
        self.delay = delay  # seconds until an assignment takes effect
        self.floating: list[str] = []  # Hetzner: IPv4 addresses and IPv6 /64 networks. The ID is the index plus 1.
        self.reserved: list[str] = []  # DigitalOcean
        self.read_only = False  # the token may not write
        self.needs_unassign = False  # Hetzner answers 422 floating_ip_assigned
        self.intercept: Callable[[Request], Reply | None] = lambda request: None
        self.log: list[Request] = []
        self.endpoint = ""
        self._owners: dict[str, str | None] = {}
        self._faults: dict[str | None, int] = {}
        self._late: dict[str | None, float] = {}
        self._running: dict[int, str] = {}  # the object that each running action locks
        self._lock = threading.RLock()
        self._closed = threading.Event()

    def fail(self, status: int, node: str | None = None) -> None:
        """Answers each request of one node, or of all nodes, with an HTTP status or with NO_ANSWER."""
        self._faults[node] = status

    def recover(self) -> None:
        """Undoes all calls of fail()."""
        self._faults.clear()

    def delay_next_assignment(self, node: str, seconds: float) -> None:
        """Accepts the node's next change, but applies it late. Other changes can overtake it."""
        self._late[node] = seconds

    def assign(self, address: str, node: str | None) -> None:
        """Moves an address at once, as the provider's console would. None unassigns it."""
        with self._lock:
            self._route(address, node)
            self._owners[address] = node

    def owner(self, address: str) -> str | None:
        return self._owners.get(address)

    def requests(self, node: str | None = None, method: str | None = None) -> int:
        """Counts the requests in `log`, including the failed ones."""
        return sum(node in (None, request.node) and method in (None, request.method) for request in self.log)

    def listen(self, namespace: str, address: str) -> None:
        """Serves the API in a network namespace, and sets `endpoint`."""
        api = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                api._serve(self)

            do_POST = do_GET

            def log_message(self, *_: Any) -> None:
                pass

        class Listener(ThreadingHTTPServer):
            request_queue_size = 256

            def server_bind(self) -> None:
                self.socket.bind(self.server_address)  # The base class would also query the DNS.

        def bind() -> Listener:
            with open(f"/run/netns/{namespace}") as file:
                if ctypes.CDLL(None).setns(file.fileno(), 0) != 0:
                    raise OSError(f"cannot enter the network namespace {namespace}")
            return Listener((address, 0), Handler)

        with ThreadPoolExecutor(1) as thread:  # setns() affects only the calling thread
            self.listener = thread.submit(bind).result()
        self.endpoint = f"http://{address}:{self.listener.socket.getsockname()[1]}"
        threading.Thread(target=self.listener.serve_forever, args=(0.05,), daemon=True).start()

    def close(self) -> None:
        with self._lock:
            self._closed.set()
        self.listener.shutdown()
        self.listener.server_close()

    def _route(self, address: str, node: str | None) -> None:
        """Lets a subclass move the traffic."""

    def _serve(self, http: BaseHTTPRequestHandler) -> None:
        url = urlsplit(http.path)
        node = next((s.name for s in self.servers if http.client_address[0] in (s.public, s.private)), None)
        body = json.loads(http.rfile.read(int(http.headers.get("Content-Length", 0))) or "{}")
        request = Request(node, http.command, unquote(url.path), dict(parse_qsl(url.query)), body)
        with self._lock:
            self.log.append(request)
            status, reply = self.intercept(request) or self._answer(request, http.headers.get("Authorization", ""))
        data = reply if isinstance(reply, bytes) else json.dumps(reply).encode()
        try:
            if status == NO_ANSWER:
                http.rfile.read()  # until the client closes the connection
                return
            http.send_response(status)
            http.send_header("Content-Length", str(len(data)))
            if 300 <= status < 400:
                http.send_header("Location", f"{self.endpoint}/redirected")
            http.end_headers()
            http.wfile.write(data)
        except ConnectionError:
            pass

    def _answer(self, request: Request, authorization: str) -> Reply:
        if (fault := self._faults.get(request.node, self._faults.get(None))) is not None:
            return error(fault)
        if authorization != f"Bearer {TOKEN}":
            return error(401)
        hetzner = request.path.startswith("/v1/")
        if self.read_only and request.method != "GET":
            return error(403, "token_readonly" if hetzner else "forbidden")
        return self._hetzner(request) if hetzner else self._digitalocean(request)

    def _start_action(self, request: Request, target: str, owners: dict[str, str | None], status: str = "running") -> Reply:
        number = len(self.log) + max(self._running, default=0)
        late = self._late.pop(request.node, None)
        self._running[number] = "" if late else target

        def finish() -> None:
            with self._lock:
                del self._running[number]
                if not self._closed.is_set():
                    for address, node in owners.items():
                        self.assign(address, node)

        if late or self.delay:
            timer = threading.Timer(late or self.delay, finish)
            timer.daemon = True
            timer.start()
        else:
            finish()
        return 201, {"action": {"id": number, "status": status}}

    def _owner_id(self, address: str) -> int | None:
        return next((s.id for s in self.servers if s.name == self.owner(address)), None)

    def _name(self, server_id: Any) -> str | None:
        return next((s.name for s in self.servers if s.id == server_id), None)

    def _aliases(self, node: str | None) -> list[str]:
        return [a for a, owner in self._owners.items() if owner == node and a not in self.floating + self.reserved]

    @staticmethod
    def _page(request: Request, items: list[Any], largest: int) -> tuple[list[Any], int | None]:
        page, size = int(request.query.get("page", 1)), min(int(request.query.get("per_page", 25)), largest)
        return items[(page - 1) * size:page * size], page + 1 if page * size < len(items) else None

    def _hetzner(self, request: Request) -> Reply:
        lists: dict[str, list[dict[str, Any]]] = {
            "floating_ips": [{"id": n, "ip": a, "server": self._owner_id(a)} for n, a in enumerate(self.floating, 1)],
            "networks": [{"id": NETWORK_ID, "ip_range": self.network}],
            "servers": [{"id": s.id, "name": s.name, "public_net": {"ipv4": {"ip": s.public}, "ipv6": None},
                         "private_net": [{"network": NETWORK_ID, "ip": s.private, "alias_ips": self._aliases(s.name)}]}
                        for s in self.servers]}
        if not (found := re.fullmatch(r"/v1/(floating_ips|networks|servers|actions)(?:/(\d+)(?:/actions/(\w+))?)?", request.path)):
            return error(404)
        kind, number, action = found.groups()
        if kind == "actions":
            return 200, {"action": {"id": int(number), "status": "running" if int(number) in self._running else "success"}}
        if not number:
            items, following = self._page(request, lists[kind], 50)
            return 200, {kind: items, "meta": {"pagination": {"next_page": following}}}
        if not (item := next((item for item in lists[kind] if item["id"] == int(number)), None)):
            return error(404)
        if not action:
            return 200, {kind[:-1]: item}
        if (target := kind + number) in self._running.values():
            return error(423)
        if action == "change_alias_ips":
            wanted = request.body["alias_ips"]
            if any(ipaddress.ip_address(a) not in ipaddress.ip_network(self.network) for a in wanted):
                return error(422, "invalid_input")
            if any(self.owner(a) not in (None, item["name"]) for a in wanted):
                return error(422, "ip_not_available")
            return self._start_action(request, target, dict.fromkeys(self._aliases(item["name"])) | dict.fromkeys(wanted, item["name"]))
        node = self._name(request.body.get("server"))
        if action == "assign" and not node:
            return error(404)
        if action == "assign" and self.needs_unassign and item["server"]:
            return error(422, "floating_ip_assigned")
        return self._start_action(request, target, {item["ip"]: node})

    def _digitalocean(self, request: Request) -> Reply:
        if request.path.startswith("/v2/droplets"):
            droplets = [{"id": s.id, "name": s.name, "region": {"slug": "ams3"},
                         "networks": {"v4": [{"ip_address": s.public, "type": "public"}, {"ip_address": s.private, "type": "private"}]}}
                        for s in self.servers if request.path != "/v2/droplets" or s.has_gpu == (request.query.get("type") == "gpus")]
            if request.path != "/v2/droplets":
                return next(((200, {"droplet": d}) for d in droplets if request.path.endswith(f"/{d['id']}")), error(404))
            items, following = self._page(request, droplets, 200)
            links = {"pages": {"next": f"{self.endpoint}/v2/droplets?page={following}"}} if following else {}
            return 200, {"droplets": items, "links": links}
        found = re.fullmatch(r"/v2/reserved_ips/([^/]+)(/actions)?", request.path)
        if not found or (address := found[1]) not in self.reserved:
            return error(404)
        locked, owner = address in self._running.values(), self._owner_id(address)
        if not found[2]:
            return 200, {"reserved_ip": {"ip": address, "locked": locked, "region": {"slug": "ams3"}, "droplet": owner and {"id": owner}}}
        if not (node := self._name(request.body.get("droplet_id"))):
            return error(404)
        if locked or node == self.owner(address):
            return error(422, "unprocessable_entity", "The reserved IP has a pending event, or is already assigned to this Droplet.")
        return self._start_action(request, address, {address: node}, "in-progress")
