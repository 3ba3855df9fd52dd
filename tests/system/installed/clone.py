"""From a clean clone, on a clean host: what a packager and an administrator type.

`dpkg-buildpackage` makes the packages, and lintian has nothing against them; installed below a folder of its own the programs work when the
checkout is gone, and `make uninstall` leaves nothing of them, and the services of the packages alone. Tests are not built here once more,
and nothing with a distribution's flags, which are only looked at: who runs this one has built all without them.
"""
import re
import shutil
import sys

from labkit import expect, main
from testhosts import QUICKLY, SOURCE, Bed, need_systemd

# GCC and CMake are newer than those of Debian 12, so they are not packages.
PACKAGES = f"""git clone -q file://{SOURCE} relevo
cd relevo
debian/rules override_dh_auto_configure > /dev/null
grep '^CMAKE_.*_FLAGS:' build/release/CMakeCache.txt
rm -r build
cmake --preset release -D RELEVO_TESTS=OFF
{QUICKLY} dpkg-buildpackage -b -us -uc --no-check-builddeps
lintian --allow-root ../*.deb"""
INSTALL = """cd relevo
make install PREFIX=/opt/relevo
cd ..
rm -rf relevo
/opt/relevo/bin/relevo demo"""
UNINSTALL = f"""dpkg -i relevo_*.deb relevo-hostd_*.deb
systemctl enable --now relevo-hostd
make -C {SOURCE} uninstall PREFIX=/opt/relevo
ls -d /opt/relevo || true
systemctl is-active relevo-hostd"""


def test():
    need_systemd()
    missing = [program for program in ("dh", "lintian") if not shutil.which(program)]
    if missing:
        print(f"skipped: {' and '.join(missing)} missing (packages debhelper and lintian)")
        sys.exit(77)
    with Bed(1) as host:
        def types(lines):
            return host.sh("nodo1", "bash", "-ec", f"cd /root; exec 2>&1\n{lines}", timeout=1500)
        said = types(PACKAGES)
        expect("-D_FORTIFY_SOURCE=2" in said and "-Wl,-z,now" in said, "packages are built with Debian's hardening flags")
        findings = re.findall("^[EW]:.*", said, re.M)
        expect("relevo_" in said and not findings, f"packages are built, and lintian has no error and no warning: {findings}")
        expect("Downtime after power-off" in types(INSTALL), "the demo runs from an installation in /opt/relevo without the checkout")
        said = types(UNINSTALL)
        expect("'/opt/relevo': No such file" in said and said.splitlines()[-1] == "active", "'make uninstall' takes all of it away, and nothing else")


if __name__ == "__main__":
    main(test)
