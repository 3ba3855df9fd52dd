"""Checks the symbols of the libraries, and runs Debian's unmodified programs with them."""
import glob
import re
import shutil

from clusters import LIBRARIES, Relevo, host
from labkit import Lab, expect, main, run
from skips import has_program

# The soname, the header, the prefix of the functions, and the symbol version.
INTERFACES = [("libcpg.so.4", "cpg.h", "cpg_", "COROSYNC_CPG_1.0"),
              ("libquorum.so.5", "quorum.h", "quorum_", "COROSYNC_QUORUM_1.0"),
              ("libcmap.so.4", "cmap.h", "cmap_", "COROSYNC_CMAP_1.0"),
              ("libcfg.so.7", "cfg.h", "corosync_cfg_", "COROSYNC_CFG_0.82")]
# The package, a command that prints a text and exits, and that text.
COMMANDS = [("dlm-controld", "dlm_controld -V", "dlm_controld "), ("corosync-notifyd", "corosync-notifyd -h", "usage"),
            *(("ocfs2-tools", f"{tool} -V", tool) for tool in ("mkfs.ocfs2", "fsck.ocfs2", "tunefs.ocfs2", "o2cb"))]


def check_symbols(soname: str, expected: set[str]) -> None:
    expect(f"Library soname: [{soname}]" in run("readelf", "--dynamic", LIBRARIES / soname).stdout, f"{soname} has that soname")
    symbols = map(str.split, run("nm", "--dynamic", "--defined-only", "--with-symbol-versions", LIBRARIES / soname).stdout.splitlines())
    exported = {name for _, kind, name in symbols if kind != "A"}  # The version itself is an absolute symbol.
    expect(exported == expected, " ".join([f"{soname} exports exactly its {len(expected)} public functions", *exported ^ expected]))


def check_loading(cluster: Relevo, file: str, command: list[str], text: str) -> None:
    def output(*words: str) -> str:
        process = cluster.spawn(1, "env", "LD_BIND_NOW=1", *words)
        process.finish()
        return "\n".join(process.lines)
    used = re.findall(r"lib(?:cpg|quorum|cmap|cfg)\.so\.\d+ => (\S+)/", output("/usr/bin/ldd", file))
    printed = output(*command)
    is_clean = text in printed and not re.search("version information|symbol|not found", printed)
    expect(set(used) == {str(LIBRARIES)} and is_clean, f"{file} loads Relevo's libraries" + ("" if is_clean else f"\n{printed}"))


def check_notifyd(cluster: Relevo) -> None:
    notifyd = cluster.spawn(1, "stdbuf", "-oL", "/usr/sbin/corosync-notifyd", "-f", "-o", "-n")
    since = notifyd.wait_for("is now quorate")
    cluster.lab.lab("power-off", host(2))
    for event in (r"\[2\].* left", "has lost quorum", r"link 0.* disconnected"):
        notifyd.wait_for(event, since)
    since = len(notifyd.lines)
    cluster.lab.lab("power-on", host(2))
    cluster.start(2)
    for event in (r"\[2\].* joined", "is now quorate", r"link 0.* operational"):
        notifyd.wait_for(event, since)
    expect(notifyd.popen.poll() is None, "corosync-notifyd logs a departure, a return, and the changes of quorum and links")


def test() -> None:
    for soname, header, prefix, version in INTERFACES:
        declarations = run("cc", "-E", "-include", f"corosync/{header}", "-", input="").stdout
        check_symbols(soname, {f"{name}@@{version}" for name in re.findall(rf"cs_error_t\s+({prefix}\w+)\s*\(", declarations)})
    for soname in ("libstonithd.so.26", "libstonithd.so.56"):
        check_symbols(soname, {"stonith_api_kick", "stonith_api_time"})
    with Lab(nodes=2, bare=True, links=2) as lab:
        cluster = Relevo(lab)
        cluster.start_all()
        for package, command, text in COMMANDS:
            program, *arguments = command.split()
            if has_program(program, package):
                file = str(shutil.which(program, path="/usr/sbin:/sbin"))
                check_loading(cluster, file, [file, *arguments], text)
        if has_program("fence_virtd", "fence-virtd"):
            (plugin,) = glob.glob("/usr/lib/*/fence-virt/cpg.so")
            check_loading(cluster, plugin, [f"LD_PRELOAD={plugin}", "/usr/sbin/fence_virtd", "-h"], "Usage")
        if has_program("corosync-notifyd", "corosync-notifyd"):
            check_notifyd(cluster)


if __name__ == "__main__":
    main(test)
