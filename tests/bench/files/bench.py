"""How long `relevo service sync` takes for 200 changed files of nginx on two nodes, with its trial start.

The peer is the usual script: `nginx -t`, rsync over SSH, `nginx -t` on the standby, and a reload. It has no trial and no health check.
RELEVO_BENCH_TURNS sets the number of syncs.
"""
import contextlib
import os
import shutil
import sys
import time
from pathlib import Path

from support.figures import Series

TESTS = Path(__file__).resolve().parents[2]
TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "5"))
FILES = 200
NAMES = [f"files.sync_{FILES}"]
EDIT = """for number in $(seq {files}); do
    echo "server {{ listen 80; server_name site$number.example.com; return 200 {release}; }}" > /etc/nginx/conf.d/zone-$number.conf; done"""
SSH = "ssh -F /dev/null -i /etc/bench-key -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=error"
SCRIPT = f"nginx -tq; rsync -ac --delete -e '{SSH}' /etc/nginx/ 172.31.0.12:/etc/nginx/; {SSH} 172.31.0.12 nginx -tq; systemctl reload nginx"


def run_turns(series: Series) -> None:
    from files_lab import add_nginx, expect_same_files
    from systemd_lab import shell, write_file
    from trial_lab import ACTIVE, STANDBY, pair

    def time_turns(side: str, line: str, expected: str = "") -> None:
        for turn in range(TURNS):
            shell(lab, ACTIVE, EDIT.format(files=FILES, release=f"{side}-{turn}"))
            began = time.monotonic()
            output = shell(lab, ACTIVE, line)
            series.add(side, time.monotonic() - began)
            assert expected in output, output
            expect_same_files(lab)

    with pair() as lab:
        add_nginx(lab)
        time_turns("ours", "relevo service sync nginx", "The trial passed")
        if not all(shutil.which(program) for program in ("rsync", "ssh", "/usr/sbin/sshd")):
            print(f"{series.name}: the peer needs rsync and openssh-server")
            return
        shell(lab, ACTIVE, "relevo service update nginx --files none")
        write_file(lab, STANDBY, "/etc/bench-key.pub", shell(lab, ACTIVE, "ssh-keygen -qt ed25519 -N '' -f /etc/bench-key; cat /etc/bench-key.pub"))
        shell(lab, STANDBY, """ssh-keygen -qt ed25519 -N '' -f /etc/bench-host-key; mkdir -p /run/sshd
            /usr/sbin/sshd -f /dev/null -h /etc/bench-host-key -o AuthorizedKeysFile=/etc/bench-key.pub""")
        time_turns("peer", SCRIPT)


def measure(build: str, names: list[str]) -> bool:
    """Prints the medians. Returns False if a sync has failed."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path[:0] = [str(TESTS / directory) for directory in ("support", "system/services", "system/trial", "system/joints", "system/files")]
    series = Series(names[0], "s", more_is_better=False)
    try:
        with contextlib.redirect_stdout(sys.stderr):
            run_turns(series)
    except AssertionError as error:
        print(f"{names[0]}: {error}", file=sys.stderr)
        return False
    print(series.line(), flush=True)
    return True
