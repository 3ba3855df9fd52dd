"""A package manager installs, upgrades and removes the portable packages from a signed repository, under a running cluster.

usage: repositories.py apt|dnf|zypper|lint

Each host is a copy-on-write view of this machine, with systemd. For dnf and zypper it gets the os-release file of their
family, and stand-in packages for the base system and for Pacemaker. Run `make dist` first.
"""
import os
import re
import sys
from pathlib import Path
from typing import NamedTuple

from labkit import expect, main, run, wait_until
from publisher import DIST, SOURCE, Publisher, published_packages
from skips import need_program
from testhosts import Bed, need_systemd

ADDRESS = "172.31.0.100"
DAEMONS = "relevo-membershipd relevo-resmgrd relevo-hostd"
BASE_SPEC = """Name: base
Version: 1
Release: 1
Summary: Stands for the base system
License: Apache-2.0
Provides: {provides}
%description
%package -n pacemaker
Summary: Stands for Pacemaker
AutoReq: no
Requires: pacemaker-libs, corosync >= 3.1.1
%description -n pacemaker
%package -n corosync
Summary: Stands for Corosync
Version: 3.1.8
%description -n corosync
%package -n pacemaker-libs
Summary: Stands for Pacemaker's libraries
Provides: libstonithd.so.26()(64bit)
Conflicts: sbd < 1.5.0, pcs < 0.11
%description -n pacemaker-libs
%package -n dlm
Summary: Stands for DLM
Requires: libstonithd.so.26()(64bit), corosync >= 3.1.0
%description -n dlm
%install
cd %buildroot
for file in etc/sysconfig/sbd usr/sbin/crm_mon usr/lib/ocf/resource.d/pacemaker/SysInfo; do install -D /dev/null $file; done
mkdir -p usr/lib/systemd/system
printf '[Service]\\nExecStart=/bin/true\\n' > usr/lib/systemd/system/pacemaker.service
%preun -n pacemaker
systemctl daemon-reload
systemctl disable --now pacemaker.service
%files
%files -n corosync
%files -n pacemaker-libs
%files -n dlm
%files -n pacemaker
%config(noreplace) /etc/sysconfig/sbd
/usr/sbin/crm_mon
/usr/lib/ocf/resource.d/pacemaker/SysInfo
/usr/lib/systemd/system/pacemaker.service
"""


class Manager(NamedTuple):
    os_release: str
    replace: str  # installs packages, and removes those that conflict
    upgrade: str
    remove: str
    pam_stack: str
    user_id: str = ""


MANAGERS = {
    "apt": Manager("", "apt-get install -y", "apt-get update; apt-get install -y relevo", "apt-get purge -y", "@include common-auth"),
    "dnf": Manager('ID="rocky"\nID_LIKE="rhel centos fedora"', "dnf install -y --allowerasing", "dnf upgrade -y --refresh", "dnf remove -y",
                   "include  password-auth", "189"),
    "zypper": Manager('ID="sles"\nID_LIKE="suse"', "zypper -n install --force-resolution", "zypper -n refresh; zypper -n update", "zypper -n remove",
                      "include  common-auth", "90"),
}


def build_stand_ins(directory: Path) -> None:
    needs = run("rpm", "--query", "--package", "--requires", *DIST.glob("*.x86_64.rpm")).stdout.split()
    provides = {"/bin/sh", "/bin/bash", "systemd", "coreutils", "sed", "rtld(GNU_HASH)", *(name for name in needs if ".so." in name)}
    (directory / "base.spec").write_text(BASE_SPEC.format(provides=", ".join(provides)), encoding="ascii")
    run("rpmbuild", "-bb", "--define", f"_topdir {directory}", directory / "base.spec")


def build_next_version(directory: Path) -> Path:
    """Returns a directory with the same programs in packages of a higher version."""
    output = directory / "next"
    (directory / ".rpmmacros").write_text("%dist .next\n", encoding="ascii")
    run(SOURCE / "packaging/dist/make_packages.sh", "amd64", output, env={**os.environ, "HOME": str(directory), "DPKG_DEB_COMPRESSOR_LEVEL": "0"}, timeout=900)
    for package in output.glob("*.deb"):
        run("sh", "-ec", f"""dpkg-deb --raw-extract {package} tree; rm {package}; version=$(sed -n 's/^Version: //p' tree/DEBIAN/control)
            sed -i "s/ $version/&.1/g" tree/DEBIAN/control; dpkg-deb -Zgzip -z1 --build tree .; rm -r tree""", cwd=output)
    run("sh", "-c", "sha256sum *.deb *.rpm > SHA256SUMS", cwd=output)
    return output


def check_life_cycle(name: str, publisher: Publisher, bed: Bed) -> None:
    manager = MANAGERS[name]

    def shell(script: str) -> str:
        return str(bed.sh("nodo1", "env", "PATH=/usr/sbin:/usr/bin", "DEBIAN_FRONTEND=noninteractive", "sh", "-ec", f"exec 2>&1; {script}", timeout=600))

    def running() -> str:
        return shell(f"pidof {DAEMONS}; ip -o address show to {ADDRESS} | cut -d' ' -f2; relevo resource failcount show")

    # The console of a test host is its /dev/null. A getty makes that file private, and apt then cannot verify a signature.
    shell("systemctl mask --now console-getty; chmod 666 /dev/null; rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*")
    if manager.os_release:
        build_stand_ins(publisher.directory)
        shell(f"""dpkg --force-all --purge corosync pacemaker pacemaker-cli-utils pcs sbd; userdel hacluster || true; groupdel haclient || true
            echo '{manager.os_release}' > /etc/os-release; rm /etc/debian_version; mkdir -p /etc/dnf/vars; echo 9 > /etc/dnf/vars/releasever
            mkdir -p /var/lib/rpm; echo '%_dbpath /var/lib/rpm' > /root/.rpmmacros
            rpm --install {publisher.directory}/RPMS/*/*.rpm; echo SBD_WATCHDOG_TIMEOUT=7 > /etc/sysconfig/sbd""")
    install = f"sh < {publisher.repository}/install.sh"
    index = publisher.repository / ("deb/dists/stable/InRelease" if name == "apt" else "rpm/repodata/repomd.xml")
    signed = index.read_text(encoding="utf-8")
    index.write_text(signed.replace("Relevo", "Forged").replace("<revision>", "<revision>1"), encoding="utf-8")
    expect("refused" in shell(f"{install} || test -e /usr/bin/relevo || echo refused"), "a repository that was changed after signing is refused")
    index.write_text(signed, encoding="utf-8")
    shell(install)
    states = shell(f"systemctl is-active {DAEMONS} || true; systemctl is-enabled {DAEMONS} || true").split()
    expect(states == ["inactive"] * 3 + ["disabled"] * 3, "the script installs the packages, and nothing is started or enabled")
    expect(manager.pam_stack in shell("cat /etc/pam.d/relevo"), "the PAM service uses the stack of the family")
    expect(re.match(rf"uid={manager.user_id or '[0-9]+'}\(hacluster\) gid=\d+\(haclient\)", shell("id hacluster")), "hacluster has the ID of the family")

    shell(f"systemctl enable --now relevo-hostd; relevo vip add {ADDRESS}")
    before = running()
    shell(f"{manager.replace} relevo-compat")
    expect(running() == before and "eth0" in before, "relevo-compat replaces Pacemaker while the cluster keeps running")
    expect("relevo-compat" in shell("ldconfig -p | grep -m 1 libcpg.so.4"), "the loader prefers Relevo's libcpg")
    shell("""systemctl start pacemaker corosync pcsd; pcs status; pcsd --version --full; test "$(realpath /usr/sbin/crm_mon)" = /usr/bin/relevo
        test -d /etc/corosync -a -d /etc/pacemaker -a -d /var/lib/pacemaker/cib; test -x /usr/lib/ocf/resource.d/pacemaker/SysInfo
        pcs resource describe ocf:pacemaker:ping; pcs resource describe ocf:pacemaker:attribute""")
    if manager.os_release:
        expect("=7" in shell("cat /etc/sysconfig/sbd"), "the settings of SBD are kept")
        shell("rpm --query dlm pacemaker-libs")
        expect(shell("rpm --query --whatprovides pcs corosync pacemaker").count("relevo-compat") == 3, "relevo-compat provides the replaced packages")

    expect(publisher.publish(build_next_version(publisher.directory)) == "", "a second version is published")
    shell(manager.upgrade)
    expect(running() == before and "old version" in shell("relevo cluster status"), "an upgrade replaces the programs, and restarts nothing")
    shell("relevo cluster renew")
    expect("old version" not in shell("relevo cluster status") and running().endswith(before.partition("\n")[2]), "the daemons restart without a failure")

    shell(f"{manager.remove} relevo")
    wait_until("the removal stops the cluster", lambda: not shell(f"pidof {DAEMONS} || true; ip -o address show to {ADDRESS}"))
    left = shell("ls -d /usr/lib/relevo* /usr/sbin/pcs /usr/lib/systemd/system/pacemaker.service 2>/dev/null || true")
    expect(not left, f"no program is left {left}")
    expect("relevo" not in shell("ldconfig -p"), "the loader no longer lists Relevo's libraries")


def check_refusals(publisher: Publisher) -> None:
    publisher.create_key("other@example.org")
    publisher.create_key("curve@example.org", "ed25519")
    for key, reason in (("missing", "has no secret key"), ("example.org", "several keys"), ("curve@", "RSA"), ("other@", "another key")):
        expect(reason in publisher.publish(DIST, key), f"the key '{key}' is refused: {reason}")


def lint() -> None:
    need_program("lintian", "lintian")
    need_program("rpmlint", "rpmlint")
    with published_packages() as publisher:
        check_refusals(publisher)
        # rpmlint checks the signatures against the keys in the RPM database, which Debian keeps in the home directory.
        environment = {**os.environ, "HOME": str(publisher.home)}
        run("rpm", "--import", publisher.repository / "relevo.asc", env=environment)
        for command in (["lintian", "--fail-on", "error", *DIST.glob("*.deb")], ["rpmlint", *publisher.repository.glob("rpm/*.rpm")]):
            done = run(*command, env=environment, check=False, timeout=900)
            print(done.stdout, done.stderr)
            expect(done.returncode == 0 and not re.search(r"(^| )E: ", done.stdout, re.MULTILINE), f"{command[0]} reports no error")


def test() -> None:
    name = sys.argv[1]
    if name == "lint":
        lint()
        return
    need_systemd()
    need_program(name, name)
    with published_packages() as publisher, Bed(1) as bed:
        check_life_cycle(name, publisher, bed)


if __name__ == "__main__":
    main(test)
