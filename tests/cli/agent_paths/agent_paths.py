"""Commands never run a program that an agent name in the CIB reaches through `..`.

usage: agent_paths.py BIN
"""
import os
import subprocess
import sys
import tempfile
from pathlib import Path

CIB = """<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.9"><configuration><crm_config/><nodes/>
<resources><primitive id="service" class="ocf" provider="heartbeat" type="{path}"/>
<primitive id="device" class="stonith" type="{path}"/></resources><constraints/></configuration><status/></cib>"""
COMMANDS = ("pcs -f cib.xml resource update service a=b", "pcs -f cib.xml stonith update device a=b --force --agent-validation",
            "crm_resource --validate -r service", "crm_resource --validate -r device", "crm_resource --force-check -r service")


def runs_program(command: str) -> bool:
    with tempfile.TemporaryDirectory() as directory:
        program, marker, cib = (Path(directory, name) for name in ("program", "marker", "cib.xml"))
        program.write_text(f"#!/bin/sh\ntouch {marker}\n")
        program.chmod(0o755)
        cib.write_text(CIB.format(path="../" * 20 + str(program)))
        tool, *arguments = command.split()
        subprocess.run([Path(sys.argv[1], "compat", tool), *arguments], cwd=directory, check=False,
                       env={**os.environ, "CIB_file": str(cib), "RELEVO_ROOT": directory})
        return marker.exists()


if failed := list(filter(runs_program, COMMANDS)):
    sys.exit(f"These commands ran the program: {failed}")
