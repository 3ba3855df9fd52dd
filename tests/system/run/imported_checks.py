"""`relevo run` performs the checks that `relevo import keepalived --run-file` has converted, and each causes a failover."""
import tempfile
from pathlib import Path

from labkit import RELEVO, VIP, expect, main, run, wait_until
from run_command import FILE, IN_EFFECT, hosts_of

CONFIGURATION = """global_defs {
    script_user nobody
}
vrrp_script process {
    script 'pgrep -f "sleep 4711"'
}
vrrp_script script {
    script "/bin/sh /tmp/check.sh 'a b' $HOME"
    timeout 20
}
vrrp_instance VI {
    interface %(interface)s
    virtual_router_id 1
    priority %(priority)d
    unicast_src_ip 172.31.0.1%(number)d
    virtual_ipaddress { %(address)s/16 }
    track_script {
        process
        script
    }
}
"""
SCRIPT = 'echo "$(id -un) $(id -G | wc -w) [$1] [$2]" >> /tmp/calls; test -e /tmp/healthy'


def test() -> None:
    with hosts_of(2) as (lab, hosts), tempfile.TemporaryDirectory() as directory:
        files = []
        # No host has the second interface, so the address can start only if the file has no `nic`.
        for number, interface in ((1, "eth0"), (2, "enp2s0")):
            path = Path(directory) / f"{number}.conf"
            path.write_text(CONFIGURATION % {"interface": interface, "priority": 102 - number, "number": number, "address": VIP})
            files.append(f"nodo{number}={path}")
        output = run(RELEVO, "import", "keepalived", *files, "--run-file", f"{directory}/run.yaml").stderr
        expect("PID namespace" in output and "runs as the user nobody" in output, f"the import says what the checks need: {output}")
        for host in hosts:
            host.shell(f"cat > {FILE} <<'END'\n{Path(directory, 'run.yaml').read_text()}END")
            host.shell(f"cat > /tmp/check.sh <<'END'\n{SCRIPT}\nEND\ninstall -m 666 /dev/null /tmp/calls; chmod 644 /tmp/check.sh")
            host.shell("setsid -f sh -c 'echo $$ > /tmp/pid; exec sleep 4711' >/dev/null 2>&1")
            host.start(container=())
        hosts[0].wait_for(IN_EFFECT)
        hosts[0].wait_for_check_results(2)
        lab.wait_owner("nodo1")
        call = wait_until("the script has run", lambda: hosts[0].shell("head -n 1 /tmp/calls").strip(), 60)
        expect(call == "nobody 1 [a b] [$HOME]", f"the script runs as its script_user, with the arguments that keepalived passes: {call}")
        hosts[0].shell("rm /tmp/healthy")
        lab.wait_owner("nodo2")
        hosts[0].shell("touch /tmp/healthy")
        lab.wait_owner("nodo1")
        hosts[0].shell("kill $(cat /tmp/pid)")
        lab.wait_owner("nodo2")
        expect(lab.owners() == ["nodo2"], "the address leaves the node on which the script or the process check fails")


if __name__ == "__main__":
    main(test)
