"""What is installed beside a cluster that runs: an update over the package of before, the arbiter on a third host, the client library.

Steps of readme.py, on its hosts. The lines are those of the guide.
"""
import glob
import os
import re
import tempfile

from labkit import BIN, expect, run, wait_until
from testhosts import SOURCE

FORMER_UNIT = """[Service]
Type=exec
ExecStart=/usr/sbin/relevo-hostd
Restart=always
KillMode=mixed
[Install]
WantedBy=multi-user.target
"""
DEB = os.path.join(os.path.dirname(BIN), "deb")


def code_block(page, start):
    """Returns the first code block of a Markdown page that begins with `start`."""
    with open(f"{SOURCE}/{page}", encoding="utf-8") as file:
        found = re.search(rf"^```\w*\n({re.escape(start)}.*?)^```", file.read(), re.S | re.M)
    assert found, f"{page} has no code block that begins with '{start}'"
    return found[1]


def take_former_package(servers, node, lines):
    """Until 0.1 `relevo` was one package, and relevo-hostd one unit. Whoever updates it alone hears what is missing; by README's lines nothing is lost."""
    with tempfile.TemporaryDirectory(dir=DEB) as folder:
        for name, how in (("relevo", "--raw-extract"), ("relevo-hostd", "--extract"), ("relevo-arbiter", "--extract")):
            run("dpkg-deb", how, glob.glob(f"{DEB}/{name}_*.deb")[0], f"{folder}/all")
        run("sed", "-i", "s/^Version:.*/Version: 0.1.0/; /^Recommends:/d", f"{folder}/all/DEBIAN/control")
        with open(f"{folder}/all/lib/systemd/system/relevo-hostd.service", "w", encoding="utf-8") as file:
            file.write(FORMER_UNIT)
        os.unlink(f"{folder}/all/lib/systemd/system/relevo-hostd-helper.service")
        run("dpkg-deb", "-Znone", "--build", f"{folder}/all", f"{folder}/former.deb")
        servers.type(node, f"dpkg -i {folder}/former.deb; systemd-sysusers; systemctl enable --now relevo-hostd")
    before = servers.sh(node, "pidof", "relevo-hostd")
    said = servers.type(node, f"dpkg -i {DEB}/relevo_*.deb")
    expect("relevo-hostd is now a separate package" in said and "relevo-arbiter" not in said and servers.sh(node, "pidof", "relevo-hostd") == before,
           "an upgrade of only the relevo package reports that relevo-hostd is a separate package, and does not restart the daemon")
    said = servers.type(node, lines, folder=DEB)
    is_there = servers.sh(node, "systemctl", "is-enabled", "relevo-hostd").strip() == "enabled"
    expect(is_there and set(before.split()) <= set(servers.sh(node, "pidof", "relevo-hostd").split()) and "separate package" not in said, "after its package is installed, relevo-hostd is still enabled and has not restarted")
    now = servers.type(node, "systemctl restart relevo-hostd; systemctl is-active relevo-hostd relevo-hostd-helper; pidof relevo-hostd").split()
    expect(now[:2] == ["active"] * 2 and not set(now) & set(before.split()), "restarted it is the new one, in two units")


def ask_third_host(servers, third):
    """The arbiter's package, its service, its removal."""
    install, add, start = code_block("docs/guide/arbiter.md", "apt install ./relevo-arbiter_").splitlines()
    cluster = re.search(r"cluster_name: (\S+)", servers.sh("nodo1", "cat", "/etc/corosync/corosync.conf"))[1]
    servers.type(third, install, folder=DEB)
    state = "systemctl is-active relevo-arbiter; systemctl is-enabled relevo-arbiter"
    expect(servers.sh(third, "sh", "-c", state, check=False).split() == ["inactive", "disabled"], "the arbiter's package starts nothing")
    token = re.match(r"\S+", servers.type(third, add.replace(" web ", f" {cluster} ")))[0]
    servers.type(third, start)
    for node in ("nodo1", "nodo2"):
        servers.sh(node, "sh", "-c", "umask 077; mkdir -p /etc/relevo; cat > /etc/relevo/arbiter.token", input=servers.sh(third, "cat", token))
    servers.type("nodo1", f"relevo quorum device add model net host=172.31.0.1{third[4:]} algorithm=ffsplit")

    def votes():
        return [re.search(r"Total votes:\s+(\d+)", servers.sh(node, "relevo", "corosync-quorumtool", "-s", check=False)) for node in ("nodo1", "nodo2")]

    wait_until("both nodes have its vote", lambda: all(found and found[1] == "3" for found in votes()))
    owner = servers.sh(third, "ps", "-o", "user:20=", "-C", "relevo-arbiter").strip()
    score = float(re.search(r": ([0-9.]+)", servers.type(third, "systemd-analyze security relevo-arbiter --no-pager | tail -n 1"))[1])
    expect(owner == "relevo-arbiter" and score <= 2, f"as a service it votes, as the user {owner}, shut in ({score})")
    servers.type(third, "relevo-arbiter add-cluster other; systemctl reload relevo-arbiter; systemctl restart relevo-arbiter")
    wait_until("both clusters are known", lambda: '"other"' in servers.sh(third, "relevo-arbiter", "status"))
    wait_until("the vote is back", lambda: all(found and found[1] == "3" for found in votes()))
    expect("cannot" not in servers.sh(third, "journalctl", "--unit", "relevo-arbiter"), "also started anew, with a token that was added meanwhile")
    servers.type("nodo1", "relevo quorum device remove")
    servers.type(third, "apt-get purge -y relevo-arbiter")
    left = servers.sh(third, "sh", "-c", "ls -d /etc/relevo /var/lib/relevo /run/relevo/arbiter; pidof relevo-arbiter", check=False)
    expect(left == "", f"purged, it has left nothing {left}")


def compile_client(servers):
    """The guide's program, made and run where nobody sees a checkout."""
    install, rest = code_block("docs/client-library.md", "apt install ./librelevo-dev_").split("\n", 1)
    servers.type("nodo1", install, folder=DEB)
    said = servers.sh("nodo1", "unshare", "--mount", "bash", "-ec", f"mount -t tmpfs none {SOURCE}; ! ls {SOURCE}/* 2>/dev/null; cd /root\n{rest}")
    expect(said.count("says line ") == 3 and "line 3 of 3" in said, "a program compiled against the installed library talks to the cluster")
