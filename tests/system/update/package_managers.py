"""`relevo cluster update` with the manual's commands, real package managers, and packages in a directory of each host.

usage: package_managers.py apt|dnf|zypper
"""
import re
import shlex
import sys
from concurrent.futures import ThreadPoolExecutor

from cluster_update import hold_package_lock, standby_nodes, update, wait_for_progress
from labkit import VIP, Lab, expect, main
from skips import SOURCE, need_program
from systemd_lab import shell, wait_idle, write_file

# The package has an edited and an unedited conffile, an edited file of ucf, a question of debconf, and a library.
# /usr is read-only in the lab, so the loader finds that library in /var. Version 2 can kill dpkg during the unpacking.
DEBS = r"""
mkdir -p /var/repository /var/package/DEBIAN /var/package/etc /var/package/var/app; cd /var/package
cp -L "$(ldconfig -p | sed -n 's/.*libcrypto.so.3 .*=> //p' | head -n 1)" var/app
printf '/etc/edited.conf\n/etc/unedited.conf\n' > DEBIAN/conffiles
printf 'Template: app/restart\nType: boolean\nDefault: true\nDescription: Restart?\n' > DEBIAN/templates
printf '#!/bin/sh\nif rm /run/kill-dpkg 2>/dev/null; then kill -9 $PPID; fi\n' > DEBIAN/preinst
cat > DEBIAN/postinst <<END
#!/bin/sh -e
. /usr/share/debconf/confmodule
db_fset app/restart seen false; db_input critical app/restart || true; db_go
ucf --debconf-ok /var/app/ucf.conf /etc/ucf-edited.conf
END
chmod 755 DEBIAN/preinst DEBIAN/postinst
for version in 1 2; do
  echo "version $version" | tee etc/edited.conf etc/unedited.conf var/app/ucf.conf
  printf 'Package: app\nVersion: %s\nArchitecture: all\nMaintainer: Lab <lab@example.com>\nDescription: test\n' $version > DEBIAN/control
  dpkg-deb -Znone --build . /var/repository/app_$version.deb
done
cd /var/repository
{ cat /var/package/DEBIAN/control; echo "Filename: ./app_2.deb"; echo "Size: $(stat -c %s app_2.deb)"; echo "SHA256: $(sha256sum < app_2.deb | cut -c-64)"; } > Packages
rm -rf /etc/apt/sources.list.d/* /etc/apt/apt.conf.d/* /etc/dpkg/dpkg.cfg.d/* /var/lib/apt/lists/* /var/lib/dpkg/updates/* /var/lib/dpkg/triggers/File
: > /etc/dpkg/dpkg.cfg
dpkg-query --status ucf | grep -E '^(Package|Status|Version|Architecture|Maintainer|Description):' > /var/status; mv /var/status /var/lib/dpkg/status
echo 'deb [trusted=yes] file:/var/repository ./' > /etc/apt/sources.list
DEBIAN_FRONTEND=noninteractive dpkg --install app_1.deb
echo mine | tee -a /etc/edited.conf /etc/ucf-edited.conf
echo /var/app > /etc/ld.so.conf.d/00-app.conf; ldconfig -X; systemctl restart relevo-hostd
systemd-run --unit bystander --setenv LD_PRELOAD=/var/app/libcrypto.so.3 sleep infinity
"""
SPEC = """Name: %{package_name}
Version: %{package_version}
Release: 1
Summary: test
License: MIT
BuildArch: noarch
%description
%install
mkdir -p %{buildroot}/etc; echo "version %{version}" > %{buildroot}/etc/%{name}-test.conf
%files
%config(noreplace) /etc/%{name}-test.conf
"""
PATCH = """<update status="stable" type="security" version="1"><id>{name}-fix</id><title>test</title><pkglist><collection>
<package name="{name}" epoch="0" version="2" release="1" arch="noarch"><filename>{name}-2-1.noarch.rpm</filename><{flag}>1</{flag}></package>
</collection></pkglist></update>"""
REPOSITORY = "[local]\nname=local\nbaseurl=file:///var/rpms/noarch\ngpgcheck=0\nenabled=1\n"


def manual_command(manager: str) -> str:
    """Returns the options of the manual's command."""
    options: list[str] = re.findall(rf"^relevo cluster update (--run '{manager}.*)$", (SOURCE / "docs/guide/patching.md").read_text(), re.MULTILINE)
    assert len(options) == 1, f"the manual has one command for {manager}: {options}"
    return options[0]


def form_cluster(lab: Lab) -> None:
    shell(lab, "nodo2", shell(lab, "nodo1", f"relevo vip add {VIP} | grep '^relevo vip join'"))
    wait_idle(lab, "nodo1")


def progress(lab: Lab) -> str:
    return shell(lab, "nodo1", "relevo cluster update --status")


def daemons_that_map(lab: Lab, node: str, text: str) -> list[str]:
    names = shell(lab, node, f"grep -l {shlex.quote(text)} /proc/[0-9]*/maps 2>/dev/null | sed s/maps/comm/ | xargs -r cat", check=False)
    return [name for name in names.split() if name.startswith("relevo-")]


def apt(lab: Lab) -> None:
    for node in lab.nodes():
        shell(lab, node, DEBS)
    form_cluster(lab)
    expect(bool(daemons_that_map(lab, "nodo2", "/var/app/libcrypto")), "the daemons use the library of the package")
    hold_package_lock(lab, "nodo2")
    shell(lab, "nodo1", "touch /run/kill-dpkg")
    with ThreadPoolExecutor() as pool:
        first = pool.submit(update, lab, "nodo1", manual_command("apt") + " --reboot never", "Restarting the Relevo daemons", "status 100", status=1)
        try:
            wait_for_progress(lab, "nodo2", "for another package manager")
        finally:
            shell(lab, "nodo2", "systemctl stop other-manager")
        first.result()
    expect(standby_nodes(lab) == ["nodo1"], "the node whose dpkg was killed stays in standby")
    update(lab, "nodo1", "--resume --run 'apt-get update && apt-get -y dist-upgrade'", "dpkg was interrupted earlier", "is complete")
    for node in lab.nodes():
        expect(shell(lab, node, "dpkg-query -W -f '${Version} ${db:Status-Status}' app") == "2 installed", f"{node} has the new package")
        files = shell(lab, node, "tail -q -n 1 /etc/edited.conf /etc/ucf-edited.conf /etc/unedited.conf /etc/edited.conf.dpkg-dist /etc/ucf-edited.conf.ucf-dist")
        expect(files.splitlines() == ["mine"] * 2 + ["version 2"] * 3, f"{node} keeps only the edited files: {files}")
        expect(not daemons_that_map(lab, node, "libcrypto.so.3.* (deleted)"), f"no daemon of {node} runs the old library")
        expect(bool(re.search(rf"{node}\S*: . Warning: .*bystander.service", progress(lab))), f"a warning names the other service of {node}")


def install_rpms(lab: Lab, node: str, *names: str, root: str = "") -> None:
    """Installs version 1 of each package, edits its configuration file, and offers version 2."""
    write_file(lab, node, "/etc/rpm/macros", "%_dbpath /var/lib/rpm\n%_topdir /var/rpmbuild\n%_rpmdir /var/rpms\n")
    write_file(lab, node, "/var/test.spec", SPEC)
    for name in names:
        shell(lab, node, f"for version in 1 2; do rpmbuild -bb -D 'package_name {name}' -D \"package_version $version\" /var/test.spec; done;"
                         f"rpm --root {root}/ --install /var/rpms/noarch/{name}-1-1.noarch.rpm; echo mine >> {root}/etc/{name}-test.conf")
    shell(lab, node, "createrepo_c /var/rpms/noarch; rm -rf /etc/yum.repos.d/* /etc/zypp/repos.d/*")
    for directory in ("yum.repos.d", "zypp/repos.d"):
        write_file(lab, node, f"{root}/etc/{directory}/local.repo", REPOSITORY)


def expect_updated(lab: Lab, node: str, name: str, root: str = "") -> None:
    state = shell(lab, node, f"rpm --root {root}/ --query {name}; cd {root}/etc; tail -q -n 1 {name}-test.conf {name}-test.conf.rpmnew")
    expect(state.splitlines() == [f"{name}-2-1.noarch", "mine", "version 2"], f"{node} has the new {name}, and keeps the edited file: {state}")


def dnf(lab: Lab) -> None:
    packages = {"nodo1": "glibc", "nodo2": "app"}
    for node, name in packages.items():
        install_rpms(lab, node, name)
        shell(lab, node, "if program=$(command -v needs-restarting); then mount --bind /dev/null $program; fi")
    form_cluster(lab)
    update(lab, "nodo1", "--run 'dnf check-update && dnf -y upgrade' --reboot never", "status 100", "reports available updates", status=1)
    update(lab, "nodo1", "--resume " + manual_command("dnf"), "is complete")
    for node, name in packages.items():
        expect_updated(lab, node, name)
    expect(re.findall(r"(nodo.)\S*: Warning: the node needs a reboot", progress(lab)) == ["nodo1"], "a new glibc needs a reboot without needs-restarting")


def zypper(lab: Lab) -> None:
    root = "/var/target"  # zypper refuses the read-only root directory of a lab host.
    flags = {"manager": "restart_suggested", "core": "reboot_suggested"}
    patches = "".join(PATCH.format(name=name, flag=flag) for name, flag in flags.items())
    for node in lab.nodes():
        install_rpms(lab, node, "app", *flags, root=root)
        write_file(lab, node, "/var/bin/zypper", f'#!/bin/sh\nexec /usr/bin/zypper --root {root} "$@"\n', "755")
        shell(lab, node, "systemctl set-environment PATH=/var/bin:/usr/sbin:/usr/bin:/sbin:/bin")
        write_file(lab, node, "/var/updateinfo.xml", f"<updates>{patches}</updates>")
        shell(lab, node, "modifyrepo_c /var/updateinfo.xml /var/rpms/noarch/repodata")
    form_cluster(lab)
    update(lab, "nodo1", "--run 'zypper -n refresh && zypper -n patch --with-interactive' --reboot never", "status 103", "needs a reboot", "is complete")
    for node in lab.nodes():
        for name in flags:
            expect_updated(lab, node, name, root)
    update(lab, "nodo1", manual_command("zypper") + " --reboot never", "is complete")
    for node in lab.nodes():
        expect_updated(lab, node, "app", root)


RPM_PROGRAMS = {"rpmbuild": "rpm", "createrepo_c": "createrepo-c"}
SCENARIOS = {"apt": (apt, {"apt-get": "apt", "ucf": "ucf"}), "dnf": (dnf, {"dnf": "dnf", **RPM_PROGRAMS}),
             "zypper": (zypper, {"zypper": "zypper", **RPM_PROGRAMS})}


def test() -> None:
    scenario, programs = SCENARIOS[sys.argv[1]]
    for program, package in {"/lib/systemd/systemd": "systemd", **programs}.items():
        need_program(program, package)
    with Lab(nodes=2, bare=True, systemd=True) as lab:
        scenario(lab)


if __name__ == "__main__":
    main(test)
