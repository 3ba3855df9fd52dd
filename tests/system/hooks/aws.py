"""Tests the AWS hook with the aws command and the simulator moto. usage: aws.py BUILD"""
import os
import shutil
from pathlib import Path

from hook_runner import API_ADDRESS, NODES, PERMANENT, TEMPORARY, Hook, create_hosts
from netkit import Daemon, Network, main, must, run, wait_until
from skips import SOURCE, skip

AWS = "/usr/bin/aws"
ENDPOINT = f"http://{API_ADDRESS}:5000"
ROUTED, SECONDARY = "192.168.50.1", "10.0.0.100"
# Counts the calls, and simulates the errors that moto cannot produce.
WRAPPER = f"""#!/bin/sh
echo "$2" >> "$HOME/calls"
[ "$2" = "$FAILING" ] || exec {AWS} "$@"
printf '\\nAn error occurred (%s) when calling the operation: %s\\n' "$CODE" "$AWS_SECRET_ACCESS_KEY" >&2
exit 254
"""


class Account:
    """A VPC with one instance for each node."""

    def __init__(self, hook: Hook) -> None:
        self.hook = hook
        self.vpc = self.ec2("create-vpc --cidr-block 10.0.0.0/16 --query Vpc.VpcId")
        subnet = self.ec2(f"create-subnet --vpc-id {self.vpc} --cidr-block 10.0.0.0/24 --query Subnet.SubnetId")
        self.interfaces = {node: self.ec2(f"run-instances --image-id ami-12c6146b --subnet-id {subnet} --private-ip-address {address} "
                                          "--query Instances[0].NetworkInterfaces[0].NetworkInterfaceId") for node, address in NODES.items()}

    def ec2(self, command: str) -> str:
        words = self.hook.net.inside("api", AWS, "ec2", *command.split(), "--endpoint-url", ENDPOINT, "--output", "text")
        return str(run(*words, env=self.hook.environment).stdout.strip())


def moves(account: Account, hook: Hook, address: str, local: str, read_interfaces: str) -> None:
    for node in NODES:
        hook.succeeds(node, "assign", address)
        must(set(account.ec2(read_interfaces).split()) == {account.interfaces[node]}, f"moto sends {address} to {node}")
    calls = Path(hook.net.top, "calls")
    for node, verb, output, limit in ("n1", "check", local, 3), ("n1", "owner", "other", 1), ("n2", "owner", "self", 1):
        calls.unlink()
        hook.succeeds(node, verb, address, output)
        must(len(calls.read_text().split()) <= limit, f"{verb} takes at most {limit} requests")


def moves_a_route(account: Account, hook: Hook) -> None:
    hook.fails("n1", "check", ROUTED, PERMANENT, "create-route")
    for interface in account.interfaces.values():
        table = account.ec2(f"create-route-table --vpc-id {account.vpc} --query RouteTable.RouteTableId")
        account.ec2(f"create-route --route-table-id {table} --destination-cidr-block {ROUTED}/32 --network-interface-id {interface}")
    hook.succeeds("n1", "owner", ROUTED, "other")
    hook.fails("n1", "check", ROUTED, PERMANENT, "--no-source-dest-check")
    for interface in account.interfaces.values():
        account.ec2(f"modify-network-interface-attribute --network-interface-id {interface} --no-source-dest-check")
    moves(account, hook, ROUTED, "local=yes", "describe-route-tables --query RouteTables[].Routes[].NetworkInterfaceId")
    hook.fails("n1", "check", ROUTED, PERMANENT, FAILING="replace-route", CODE="UnauthorizedOperation")


def moves_an_elastic_ip(account: Account, hook: Hook) -> None:
    address = account.ec2("allocate-address --domain vpc --query PublicIp")
    hook.succeeds("n1", "check", address, "local=no")
    Path(hook.environment["HA_RSCTMP"], f"relevo-hook-aws/n1-{address}").write_text("route eni-0 vpc-0 subnet-0\n")
    hook.succeeds("n1", "owner", address, "none")
    moves(account, hook, address, "local=no", "describe-addresses --query Addresses[].NetworkInterfaceId")
    hook.fails("n2", "assign", account.ec2("allocate-address --domain vpc --query PublicIp"), PERMANENT, address)


def assigns_a_secondary_address(hook: Hook) -> None:
    """moto does not remove such an address from its old interface, so it cannot judge a move."""
    hook.net.ip("n2", "addr", "add", f"{SECONDARY}/32", "dev", "eth0")
    hook.succeeds("n1", "owner", SECONDARY, "none")
    hook.succeeds("n1", "assign", SECONDARY)
    hook.succeeds("n1", "owner", SECONDARY, "self")
    hook.succeeds("n2", "owner", SECONDARY, "other", HA_RSCTMP="")
    hook.fails("n1", "check", NODES["n2"], PERMANENT, "primary")


def classifies_errors(hook: Hook) -> None:
    for code, status in ("RequestLimitExceeded", TEMPORARY), ("InternalError", TEMPORARY), ("AuthFailure", PERMANENT):
        hook.fails("n1", "assign", ROUTED, status, code, FAILING="describe-network-interfaces", CODE=code)
    hook.fails("n1", "assign", ROUTED, TEMPORARY, RELEVO_ENDPOINT=f"http://{API_ADDRESS}:9")
    hook.fails("n1", "check", "10.0.0.256", PERMANENT)
    hook.fails("api", "check", ROUTED, PERMANENT, "identify")


def story(net: Network) -> None:
    moto = shutil.which("moto_server", path=f"{SOURCE}/build/moto/bin:{os.environ['PATH']}") or skip("moto is missing (make deps-moto)")
    if not os.path.exists(AWS):
        skip("the program aws is missing (package awscli)")
    create_hosts(net)
    wrapper = Path(net.top, "aws")
    wrapper.write_text(WRAPPER)
    wrapper.chmod(0o755)
    hook = Hook(net, "aws", ENDPOINT, PATH=f"{net.top}:/usr/sbin:/usr/bin", AWS_DEFAULT_REGION="us-east-1",
                AWS_ACCESS_KEY_ID="testing", AWS_SECRET_ACCESS_KEY="dummy-secret")
    server = Daemon(net, "api")
    server.launch("env", "-i", *(f"{name}={value}" for name, value in hook.environment.items()), moto, "-H", API_ADDRESS, "-p", "5000")
    wait_until("moto listens", lambda: "Running on" in server.said(), 120)
    account = Account(hook)
    moves_a_route(account, hook)
    moves_an_elastic_ip(account, hook)
    assigns_a_secondary_address(hook)
    classifies_errors(hook)


main(story, "aw")
