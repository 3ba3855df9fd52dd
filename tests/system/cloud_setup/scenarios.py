"""Creates and fences clusters on lab hosts that have the DMI names of a cloud.

usage: scenarios.py quick_start|timers|agents|pause_two|pause_three

Warning: a reboot of a host removes the stand-ins, and exposes the real agents. Never reboot a host that has a cloud device.
"""
import re
import shlex
import sys
import time
from pathlib import Path

from labkit import RELEVO, VIP, Lab, Ownership, expect, main, run, wait_until

FIRMWARE = {"aws": "echo Amazon EC2 > sys_vendor; echo i-0abc$n > board_asset_tag",
            "azure": "echo 7783-7084-3265-9085-8269-3286-77 > chassis_asset_tag",
            "digitalocean": "echo DigitalOcean > sys_vendor",
            "google": "echo Google Compute Engine > product_name",
            "hetzner": "echo Hetzner > sys_vendor; echo 470$n > product_serial",
            "openstack": "echo OpenStack Nova > product_name; echo 00000000-0000-4000-8000-00000000000$n > product_uuid",
            "scaleway": "echo Scaleway > sys_vendor",
            "oracle": "echo QEMU > sys_vendor; echo OracleCloud.com > chassis_asset_tag",
            "none": "echo Microsoft Corporation > sys_vendor"}
CONFIG = "/etc/corosync/corosync.conf"
SECRET = "lab-only-cloud-key"


def shell(lab: Lab, line: str, *texts: str, node: str = "nodo1", code: int = 0) -> str:
    done = run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "sh", "-ec", line, check=False, timeout=300, input="")
    output: str = done.stdout + done.stderr
    if texts or done.returncode != code:
        print(f"$ {line}\n{output}")
        expect(done.returncode == code and all(text in output for text in texts), f"it exits with {code} and says {texts}")
    return output


def move_to(lab: Lab, provider: str) -> None:
    for node in lab.nodes():
        shell(lab, f"n={node[-1]}; mkdir -p /sys/class/dmi/id; cd /sys/class/dmi/id; rm -f ./*; {FIRMWARE[provider]}", node=node)


def install_stand_ins(lab: Lab) -> None:
    script = shlex.quote(Path(__file__).with_name("stand_in_agent.sh").read_text())
    for node in lab.nodes():
        shell(lab, f"""mkdir /run/stand-ins; cd /run/stand-ins
            for name in aws azure_arm gce hetzner_cloud openstack; do printf %s {script} > fence_$name; done
            chmod +x ./*; mount -t overlay -o lowerdir=/run/stand-ins:/usr/sbin overlay /usr/sbin
            if [ -d /run/systemd/system ]; then systemctl try-restart 'relevo*'; fi
            for pid in 1 $(pgrep -u root relevo); do grep -q stand-in /proc/$pid/root/usr/sbin/fence_aws; done""", node=node)


def join_command(lab: Lab) -> str:
    return shell(lab, "relevo vip invite").splitlines()[-1]


def create(lab: Lab) -> None:
    """OpenStack is the cloud that accepts a plain address."""
    move_to(lab, "openstack")
    shell(lab, f"relevo vip add {VIP}", "token: 5000", "about 5 s")
    for node in lab.nodes()[1:]:
        shell(lab, join_command(lab), node=node)
    expect_token(lab, "5000")


def expect_token(lab: Lab, value: str) -> None:
    wait_until(f"every node has the token '{value}'", lambda: all(
        "".join(re.findall(r"token: (\d+)", lab.sh(node, "cat", CONFIG))) == value for node in lab.nodes()), 10)


def node_addresses(lab: Lab) -> None:
    """Each case has a network namespace of its own, whose interfaces lead nowhere."""
    base = ["link add docker0 up type bridge", "addr add 172.17.0.1/16 dev docker0",
            "link add public up type veth peer name private", "link set private up"]
    ipv4 = ["addr add 198.51.100.7/32 dev public", "route add default via 198.51.100.1 dev public onlink"]
    ipv6 = ["addr add 2001:db8::7/128 dev public nodad", "route add default via fe80::1 dev public"]
    private, anchor = "addr add 10.0.0.2/32 dev private", "addr add 10.19.0.5/16 dev public"
    for provider, commands, address, result in (
            ("none", [private, *ipv4], "203.0.113.10", "(198.51.100.7)"),
            ("none", ipv4, "2001:db8:1::10", "(198.51.100.7)"),
            ("none", [*ipv6, "addr add 2001:db8::99/128 dev public nodad preferred_lft 0"], "2001:db8:1::10", "(2001:db8::7)"),
            ("none", [*ipv4, "addr add 10.0.0.2/24 dev private"], "10.0.0.9", "(10.0.0.2)"),
            ("hetzner", [*ipv4, private], "203.0.113.10", "(10.0.0.2)"),
            ("hetzner", [*ipv4, "addr add 10.9.9.9/32 dev public"], "203.0.113.10", "(198.51.100.7)"),
            ("digitalocean", [*ipv4, anchor], "203.0.113.10", "(198.51.100.7)"),
            ("digitalocean", [*ipv4, anchor, private], "203.0.113.10", "(10.0.0.2)"),
            ("none", ipv4, "198.51.100.7", "198.51.100.7 is"),
            ("none", ["link set lo up"], "203.0.113.10", "no IP address")):
        move_to(lab, provider)
        script = "".join(f"ip {command}; " for command in base + commands) + f"relevo vip add {address} --via arp --plan"
        shell(lab, f"unshare --net sh -ec '{script}'", result, code=0 if result.startswith("(") else 1)


def quick_start() -> None:
    with Lab(nodes=2, bare=True) as lab:
        node_addresses(lab)
        shell(lab, f"cp /bin/sleep /tmp/corosync; /tmp/corosync 60 & trap \"kill $!\" EXIT; sleep 0.2; relevo vip || relevo vip add {VIP}",
              "Corosync", "Proxmox", code=1)
        for node in lab.nodes():
            shell(lab, f"ip route flush default; ip link add public up type veth peer name unused; ip link set unused up;"
                       f"ip addr add 198.51.100.1{node[-1]}/24 dev public; ip route add default via 198.51.100.1;"
                       f"ip -4 addr flush dev eth0; ip addr add 172.31.0.1{node[-1]}/32 dev eth0; ip route add 172.31.0.0/16 dev eth0", node=node)
        move_to(lab, "openstack")
        shell(lab, "relevo vip add 198.51.100.100", "token: 5000", ",172.31.0.11,")
        shell(lab, f"ip route add prohibit 172.31.0.11; {join_command(lab)}", "security group", "2224", "5405", node="nodo2", code=1)
        shell(lab, f"ip route del prohibit 172.31.0.11; {join_command(lab)}; cat {CONFIG}", "ring0_addr: 172.31.0.12", node="nodo2")
        expect_token(lab, "5000")
        for provider, via in (("aws", "aws"), ("azure", "probe:"), ("google", "probe:"), ("hetzner", "hetzner --token-file"),
                              ("digitalocean", "digitalocean --token-file"), ("scaleway", "hook:")):
            move_to(lab, provider)
            for command in ("vip add", "service add nginx --vip"):
                shell(lab, f"relevo {command} {VIP}/16", f"relevo vip add {VIP} --via {via}", "--via arp", code=1)
        move_to(lab, "oracle")
        shell(lab, "relevo vip add 198.51.100.101", "Oracle Cloud", "--via hook:PATH")


def timers() -> None:
    with Lab(nodes=3, bare=True, watchdog=1) as lab:
        install_stand_ins(lab)
        shell(lab, f"relevo vip add {VIP}")
        move_to(lab, "google")
        for node in lab.nodes()[1:]:
            shell(lab, join_command(lab), node=node)
        shell(lab, "relevo doctor --only hosts.stalls", "token=5000", code=1)
        shell(lab, "relevo fencing setup --plan", "rises to 20000")
        expect_token(lab, "")
        shell(lab, "relevo cluster config update totem token=5000")
        expect("rises" not in shell(lab, "relevo fencing setup --plan", "token=20000"), "a device keeps the administrator's token")
        move_to(lab, "digitalocean")
        shell(lab, "relevo resource create data Filesystem device=/dev/none directory=/mnt fstype=xfs --disabled --force")
        shell(lab, "relevo fencing setup --plan", "has no fence agent", "rises to 30000", "shared storage of data")
        shell(lab, "relevo cluster config update totem token=40000; relevo fencing setup --yes", "Fencing is enabled")
        expect_token(lab, "40000")
        for options, token in (("", "30000"), ("--fencing none", "5000"), ("totem token=4000 --fencing none", "4000")):
            shell(lab, f"relevo cluster destroy --all --yes; relevo cluster setup new nodo1 nodo2 nodo3 {options}")
            expect_token(lab, token)


def agents() -> None:
    with Lab(nodes=2, bare=True) as lab:
        install_stand_ins(lab)
        create(lab)
        move_to(lab, "aws")
        shell(lab, f"echo {SECRET} > /run/key; relevo fencing setup --yes", "1. Power off a failed node through the AWS", "region=", code=1)
        setup = "relevo fencing setup --yes --option region=eu-west-1"
        shell(lab, f"{setup} --vm nodo1=i-0abc2 --vm nodo2=i-0abc1", "nodo2", code=1)
        shell(lab, f"{setup} --option secret_key=x", "--password-file", code=1)
        shell(lab, "touch /run/agent-denied", node="nodo2")
        shell(lab, setup, "rises to 30000", "previous fencing configuration", code=1)
        expect_token(lab, "5000")
        shell(lab, "rm /run/agent-denied", node="nodo2")
        key = "--password-file /run/key"
        shell(lab, f"printf 'export HCLOUD_TOKEN=\"{SECRET}\"\\n  \\n' > /run/token")
        for provider, options, wanted in (
                ("aws", f"--option region=eu-west-1 --user AKID {key}", f"plug=i-0abc1 access_key=AKID secret_key={SECRET}"),
                ("hetzner", "--password-file /run/token", f"plug=nodo1 api_token={SECRET}"),
                ("openstack", f"--user u {key} --option auth_url=https://keystone.invalid --option project_name=p", f"password={SECRET}"),
                ("azure", "", "plug=nodo1 msi=true"),
                ("google", "", "plug=nodo1 method=onoff")):
            move_to(lab, provider)
            shell(lab, f"relevo fencing setup --yes --device {provider} {options}", "Fencing is enabled", "about 30 s")
            shell(lab, "grep action=status /run/agent-calls | tail -1", *wanted.split(), node="nodo2")
            expect("Device" not in shell(lab, "relevo fencing setup --plan"), "a second setup changes no device")
            expect_token(lab, "30000")
        expect("secret" not in shell(lab, "cibadmin -Q -o resources"), "no secret of a former agent remains")
        for node in lab.nodes():
            expect(not lab.sh(node, "grep", "-rlsF", SECRET, "/var/lib/relevo", "/var/lib/relevo-hostd", "/var/log/relevo", check=False),
                   f"no file on {node} has the key in plain text")


def pause_each_node(lab: Lab, seconds: int, has_fencing: bool) -> None:
    for node in lab.nodes():
        with Ownership(lab) as ownership:
            lab.lab("pause", node)
            time.sleep(seconds)
            lab.lab("resume", node)
            time.sleep(seconds * 0.6 + 2)  # until the token timeout has passed
            changes = {(owner, gained) for _, owner, gained in ownership.events}
        if node == "nodo2" and not has_fencing:
            # Without fencing, the lease ends during the pause. The address then restarts on the same node.
            changes.discard((node, False))
            lab.wait_owner(node)
        expect(changes == {("nodo2", True)}, f"nodo2 keeps the address during a {seconds} s pause of {node}: {changes}")
        calls = "".join(lab.sh(one, "cat", "/run/agent-calls", check=False) for one in lab.nodes())
        expect(not re.search("action=(off|reboot)", calls) and not any(lab.resets().values()), "no node is fenced")


def pauses(nodes: int, options: str) -> None:
    with Lab(nodes=nodes, bare=True, systemd=True, watchdog=int(options == "--watchdog")) as lab:
        install_stand_ins(lab)
        create(lab)
        shell(lab, "relevo vip take nodo2; crmadmin -D", "is: nodo1")
        lab.wait_owner("nodo2")
        pause_each_node(lab, 3, has_fencing=False)
        shell(lab, f"relevo fencing setup --yes {options}", "rises to 30000")
        time.sleep(2)  # The next renewal extends the lease.
        pause_each_node(lab, 20, has_fencing=True)
        expect("can pause" not in lab.sh("nodo1", "relevo", "doctor", check=False), "doctor accepts the timers")
        lab.lab("power-off", "nodo2")
        started = time.monotonic()
        wait_until("another node takes over after a power loss", lambda: set(lab.owners()) - {"nodo2"}, 150, 0.5)
        print(f"The takeover took {time.monotonic() - started:.0f} s.")


def pause_two() -> None:
    pauses(2, "--option cloud=lab --prefer nodo1")


def pause_three() -> None:
    pauses(3, "--watchdog")


main({one.__name__: one for one in (quick_start, timers, agents, pause_two, pause_three)}[sys.argv[1]])
