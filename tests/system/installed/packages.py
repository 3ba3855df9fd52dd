"""`make deb` builds all packages; beside Corosync and Pacemaker `relevo` takes nothing away. What lintian says is in clone.py.

The RPM packages have the same in them.
"""
import glob
import os
import shutil
import sys
import tempfile

from labkit import BIN, expect, main, run
from skips import has_program, skip_part
from testhosts import INSTALL_LOCK, SOURCE, todays_package

BUILD = os.path.dirname(BIN)


def makes_rpm():
    if not has_program("rpmbuild", "rpm"):
        return
    if BUILD != f"{SOURCE}/build/release":
        skip_part("the RPM spec file needs a build in build/release")
        return
    with tempfile.TemporaryDirectory() as folder:
        # With -n, ninja leaves the build directory to the build of the other tests.
        settings = {"_smp_mflags": "-n", "_topdir": folder, "debug_package": "%{nil}", "_binary_payload": "w1.gzdio"}
        defines = [word for name, value in settings.items() for word in ("--define", f"{name} {value}")]
        run("flock", INSTALL_LOCK, "rpmbuild", "-bb", "--build-in-place", "--nodeps", *defines, "packaging/rpm/relevo.spec", cwd=SOURCE, timeout=900)
        made = sorted(glob.glob(f"{folder}/RPMS/*/*.rpm"), key=os.path.basename)
        names = [os.path.basename(file).rsplit("-", 2)[0] for file in made]
        expect(names == ["relevo", "relevo-arbiter", "relevo-compat", "relevo-devel", "relevo-hostd"], f"rpmbuild makes {', '.join(names)}")
        scripts = run("rpm", "-qp", "--scripts", made[0]).stdout
        stop = '[ "$1" != 0 ] || systemctl --no-reload disable --now relevo-resmgrd.service relevo-membershipd.service'
        expect(stop in scripts and "restart" not in scripts, "a removal stops the cluster, an update restarts nothing")
        expect(".so" not in run("rpm", "-qp", "--provides", made[0]).stdout, "the RPM does not offer its private libraries to other packages")
        for file in made:
            run("sh", "-c", f"rpm2cpio {file} | cpio -idm --quiet", cwd=folder)
        expect(run(f"{folder}/usr/bin/relevo", "--version").stdout == run(f"{BIN}/relevo", "--version").stdout, "what is in them runs")
        expect(os.path.exists(f"{folder}/usr/lib/relevo-compat/corosync/libcpg.so.4"), "the link of relevo-compat leads to the libraries")
        expect("/etc/pam.d/relevo" in run("rpm", "-qp", "--configfiles", made[-1]).stdout, "the RPM relevo-hostd has a PAM file")


def test():
    if not shutil.which("dh"):
        print("skipped: no packages can be made (package debhelper)")
        sys.exit(77)
    todays_package()
    # The packages can come from a plain `make deb`, which also builds those with the debug symbols.
    made = sorted(file for file in glob.glob(f"{BUILD}/deb/relevo*.deb") if "-dbgsym_" not in file)
    names = [os.path.basename(file).split("_")[0] for file in made]
    expect(names == ["relevo-arbiter", "relevo-compat", "relevo-hostd", "relevo"], f"'make deb' makes {', '.join(names)}")
    modes = [line.split()[0] for one in made for line in run("dpkg-deb", "-c", one).stdout.splitlines()]
    expect(len(modes) > 100 and not any("s" in mode.lower() for mode in modes), "no program takes rights that its caller lacks (setuid, setgid)")
    expect(run("dpkg-deb", "-f", made[-1], "Version").stdout.strip() in run(f"{BIN}/relevo", "--version").stdout, "the package has the version of its programs")
    expect("0 to remove" in run("apt-get", "--simulate", "install", made[-1], made[-2]).stdout, "installing relevo removes no package")
    expect("/etc/pam.d/relevo" in run("dpkg-deb", "--info", made[-2], "conffiles").stdout, "relevo-hostd installs its PAM file as a configuration file")
    control_files = run("dpkg-deb", "--info", made[-1]).stdout.partition("Package:")[0]
    expect("postinst" in control_files and "shlibs" not in control_files, "the package does not offer its private libraries to other packages")
    pictures = [line for line in run("dpkg-deb", "-c", made[-1]).stdout.splitlines() if ".webp" in line]
    expect(pictures and all(line.endswith(".webp") for line in pictures), "the manual's pictures are not compressed, so the links to them work")
    makes_rpm()


if __name__ == "__main__":
    main(test)
