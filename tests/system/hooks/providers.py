"""Tests the Hetzner and DigitalOcean hooks against the mock API. usage: providers.py BUILD"""
import contextlib
import ssl
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cloud_api import NO_ANSWER, TOKEN, CloudApi, Reply, Server, error
from hook_runner import API_ADDRESS, NODES, PERMANENT, TEMPORARY, Hook, create_hosts
from netkit import Network, main, must, run, wait_until

FLOATING, RESERVED, ALIAS = "203.0.113.10", "203.0.113.20", "10.0.0.100"


@contextlib.contextmanager
def project(net: Network, provider: str) -> Iterator[tuple[CloudApi, Hook]]:
    api = CloudApi([Server(n, name, f"192.0.2.{n}", address) for n, (name, address) in enumerate(NODES.items(), 1)], "10.0.0.0/16")
    api.floating, api.reserved = [FLOATING, "2001:db8:5::/64"], [RESERVED]
    api.listen(net.tag + "api", API_ADDRESS)
    with contextlib.closing(api):
        yield api, Hook(net, provider, api.endpoint, RELEVO_TOKEN=TOKEN)


def moves_within_budget(api: CloudApi, hook: Hook, address: str) -> None:
    local = "local=no" if address == RESERVED else "local=yes"
    hook.succeeds("n1", "check", address, local)
    hook.succeeds("n1", "owner", address, "none")
    for node, other in ("n1", "n2"), ("n2", "n1"):
        hook.succeeds(node, "assign", address)
        hook.succeeds(node, "assign", address)
        hook.succeeds(other, "owner", address, "other")
        api.log.clear()
        hook.succeeds(other, "check", address, local)
        hook.succeeds(node, "owner", address, "self")
        must(api.owner(address) == node and api.requests(node) == 1 and api.requests(other) <= 3, "owner takes one request, and check at most three")


def reads_all_pages(api: CloudApi, hook: Hook, address: str) -> None:
    api.servers[:0] = [Server(1000 + n, f"s{n}", f"198.51.100.{n}", f"10.0.1.{n}") for n in range(220)]
    api.floating[:0] = [f"198.18.0.{n}" for n in range(70)]
    moves_within_budget(api, hook, address)


def finds_a_gpu_droplet(api: CloudApi, hook: Hook) -> None:
    next(server for server in api.servers if server.name == "n1").has_gpu = True
    hook.succeeds("n1", "assign", RESERVED)
    hook.succeeds("n1", "owner", RESERVED, "self")
    hook.succeeds("n2", "owner", RESERVED, "other")


def recovers_from_a_bad_cache(api: CloudApi, hook: Hook, address: str) -> None:
    hook.succeeds("n1", "assign", address)
    api.floating.reverse()
    hook.succeeds("n1", "owner", address, "self")
    for content in "damaged", "999 999 999 1":
        for file in Path(hook.environment["HA_RSCTMP"]).glob(f"*/{address}"):
            file.write_text(content)
        api.assign(address, "n2")
        hook.succeeds("n1", "assign", address)
        hook.succeeds("n1", "owner", address, "self")
    for directory in "", "/dev/null/missing":
        api.assign(address, "n2")
        hook.succeeds("n1", "assign", address, HA_RSCTMP=directory)
        hook.succeeds("n1", "owner", address, "self", HA_RSCTMP=directory)


def classifies_errors(api: CloudApi, hook: Hook, address: str) -> None:
    temporary: list[Reply] = [error(429), error(500), error(403, "maintenance"), (403, b"<html>"), (404, b""), (302, b""), (200, b""),
                              (200, {"servers": [None], "reserved_ip": {"droplet": "x"}}), (200, b"[" * 100000 + b"]" * 100000),
                              (200, b" " * (9 << 20))]
    permanent = [error(401, message=f"bad\n{TOKEN}"), error(403, message="x" * 190 + TOKEN), error(404)]
    for reply in temporary + permanent:
        api.intercept = lambda _: reply
        hook.fails("n1", "assign", address, PERMANENT if reply in permanent else TEMPORARY)
    must(all(request.path != "/redirected" for request in api.log), "the hook follows no redirect")
    api.intercept = lambda request: (201, {"action": {"status": "error"}}) if request.method == "POST" else None
    hook.fails("n1", "assign", address, TEMPORARY)
    api.intercept = lambda _: None
    api.read_only = True
    for verb in "check", "assign":
        hook.fails("n1", verb, address, PERMANENT, "403")


def refuses_bad_input(api: CloudApi, hook: Hook, address: str) -> None:
    hook.fails("n1", "move", address, PERMANENT)
    hook.fails("n1", "check", "../x", PERMANENT)
    hook.fails("n1", "check", address, PERMANENT, RELEVO_TOKEN=f"{TOKEN}\nsecond line")
    hook.fails("n1", "check", address, PERMANENT, RELEVO_ENDPOINT=api.endpoint.removeprefix("http://"))
    must(api.requests() == 0, "invalid input causes no request")
    for unusable in "192.0.2.2", NODES["n2"], "10.1.0.5", "203.0.113.99":
        hook.fails("n1", "check", unusable, PERMANENT, unusable)
    hook.fails("api", "check", address, PERMANENT)
    api.servers.insert(0, Server(9, "twin", "192.0.2.9", NODES["n1"]))
    hook.fails("n1", "assign", address, PERMANENT, "unnamed", RELEVO_NODE="unnamed")
    hook.succeeds("n1", "assign", address)
    must(api.owner(address) == "n1", "the name decides between two servers with the same private address")


def handles_slow_actions(api: CloudApi, hook: Hook) -> None:
    api.delay, api.needs_unassign = 0.1, True
    api.assign("2001:db8:5::/64", "n2")
    hook.succeeds("n1", "assign", "2001:db8:5::7")
    wait_until("an IPv6 network moves after floating_ip_assigned", lambda: api.owner("2001:db8:5::/64") == "n1")
    moved, kept = [f"10.0.0.{n}" for n in range(100, 104)], {"10.0.0.201": "n1", "10.0.0.202": "n2"}
    for alias, node in (dict.fromkeys(moved, "n2") | kept).items():
        api.assign(alias, node)
    with ThreadPoolExecutor(len(moved)) as pool:
        list(pool.map(lambda alias: hook.succeeds("n1", "assign", alias), moved))
    must(all(api.owner(a) == node for a, node in (dict.fromkeys(moved, "n1") | kept).items()), "concurrent assignments lose no alias")
    api.delay = 60
    for provider, address in ("hetzner", FLOATING), ("digitalocean", RESERVED):
        hook.provider = provider
        hook.succeeds("n1", "assign", address)
        hook.fails("n2", "assign", address, TEMPORARY)
    api.fail(NO_ANSWER)
    hook.fails("n1", "owner", RESERVED, TEMPORARY)


def uses_proxy_and_tls(api: CloudApi, hook: Hook) -> None:
    closed_port = f"http://{API_ADDRESS}:9"
    hook.fails("n1", "owner", FLOATING, TEMPORARY, RELEVO_ENDPOINT=closed_port)
    hook.succeeds("n1", "owner", FLOATING, "none", RELEVO_ENDPOINT=closed_port, http_proxy=api.endpoint)
    key, certificate = f"{hook.net.top}/key.pem", f"{hook.net.top}/certificate.pem"
    run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=api", "-addext", f"subjectAltName=IP:{API_ADDRESS}",
        "-keyout", key, "-out", certificate)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    api.listener.socket = context.wrap_socket(api.listener.socket, server_side=True)
    hook.environment["RELEVO_ENDPOINT"] = api.endpoint.replace("http", "https")
    hook.fails("n1", "owner", FLOATING, TEMPORARY, "certificate")
    hook.succeeds("n1", "owner", FLOATING, "none", CURL_CA_BUNDLE=certificate)
    Path(hook.net.top, "libcurl.so.4").touch()
    hook.fails("n1", "check", FLOATING, PERMANENT, "libcurl", LD_LIBRARY_PATH=hook.net.top)


def story(net: Network) -> None:
    create_hosts(net)
    for provider, address in ("hetzner", FLOATING), ("hetzner", ALIAS), ("digitalocean", RESERVED):
        for node in NODES:  # A virtual IP on the host must not change its identity.
            net.ip(node, "addr", "add", f"{address}/32", "dev", "eth0")
        for test in moves_within_budget, reads_all_pages, recovers_from_a_bad_cache, classifies_errors, refuses_bad_input:
            with project(net, provider) as (api, hook):
                test(api, hook, address)
    for general_test in handles_slow_actions, uses_proxy_and_tls:
        with project(net, "hetzner") as (api, hook):
            general_test(api, hook)
    with project(net, "digitalocean") as (api, hook):
        finds_a_gpu_droplet(api, hook)


main(story, "hk")
