"""Every command that reads a CIB file gives the same result for each encoding and line end that Pacemaker reads.

usage: cib_encodings.py BIN
"""
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from canonical_cib import canonical

BASE = (Path(__file__).resolve().parent / "differential/files/tools.xml").read_text(encoding="utf-8")
TEXT = BASE.replace("<resources>", '<resources>\n<!-- año -->\n<primitive id="N" class="lsb" type="n" description="señal"/>')
TIME_OF_DAY = re.compile(r'\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}')


def declared(encoding: str) -> str:
    return f'<?xml version="1.0" encoding="{encoding}"?>\n{TEXT}'


VARIANTS = {
    "UTF-8 with a byte order mark and CR LF": declared("UTF-8").replace("\n", "\r\n").encode("utf-8-sig"),
    "CR line ends": declared("UTF-8").replace("\n", "\r").encode(),
    "Latin-1": declared("ISO-8859-1").encode("latin-1"),
    "UTF-16LE": ("\ufeff" + TEXT).encode("utf-16-le"),
    "UTF-16BE": ("\ufeff" + declared("UTF-16")).encode("utf-16-be"),
}
# Each command reads in.xml, which is the default CIB. out.xml starts as another CIB in UTF-8.
COMMANDS = """
cibadmin -Q
cibadmin -B && cp in.xml out.xml
cibadmin -5 -x in.xml
CIB_file=- cibadmin -Q < in.xml
CIB_file=out.xml cibadmin -R -x in.xml
CIB_file=out.xml cibadmin -R -o resources -p < in.xml
crm_diff -o out.xml -n in.xml; [ $? = 1 ]
crm_diff -o in.xml -n out.xml > patch; crm_diff -o in.xml -p patch && cibadmin -P -x patch
crm_mon -1 -r --show-description
crm_mon --xml-file in.xml --output-as=xml
crm_verify -x in.xml
crm_verify -p < in.xml
crm_simulate -x in.xml -S -O out.xml
crm_simulate -p -R -I out.xml < in.xml
crm_resource -r N -q
crm_resource -r N -m -p priority -v 1 && cp in.xml out.xml
crm_attribute -N n1 -n site -v a && cp in.xml out.xml
crm_ticket -l && crmadmin -N && crm_failcount -G -r A -N n1 && crm_standby -G -N n1
crm_rule -c -r unknown -X - < in.xml; [ $? = 105 ]
crm_shadow -b -c s && CIB_file=out.xml crm_shadow -C s -f
cp in.xml shadow.s && CIB_file=out.xml crm_shadow -C s -f
cp in.xml shadow.s && CIB_shadow=s crm_shadow -d && CIB_shadow=s crm_shadow -p | grep -c señal
pcs -f in.xml status
pcs -f in.xml resource config N
pcs -f in.xml cluster verify
pcs -f in.xml resource disable N && cp in.xml out.xml
pcs -f out.xml cluster cib-push in.xml
pcs -f out.xml cluster cib-push in.xml --config
pcs -f out.xml cluster cib-push in.xml diff-against=out.xml
crm configure show N && crm status
CIB_file=out.xml crm -F configure load xml replace in.xml
CIB_file=out.xml crm -F configure load xml update in.xml
crm cib import in.xml s && crm -c s configure show N
relevo explain A -f in.xml
""".strip().splitlines()


def run(binaries: Path, command: str, content: bytes) -> tuple[int, str, list[str]]:
    """Returns the exit code, the output and the configuration in out.xml."""
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "in.xml").write_bytes(content)
        Path(directory, "out.xml").write_text(BASE, encoding="utf-8")
        environment = {"PATH": f"{binaries}:{binaries}/compat:/usr/bin:/bin", "CIB_file": "in.xml",
                       **dict.fromkeys(["HOME", "RELEVO_ROOT", "CIB_shadow_dir"], directory)}
        done = subprocess.run(["sh", "-c", command], cwd=directory, env=environment, stdin=subprocess.DEVNULL, check=False,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", errors="replace", timeout=60)
        written = Path(directory, "out.xml").read_text(encoding="utf-8", errors="replace")
        return done.returncode, TIME_OF_DAY.sub("", done.stdout.replace(directory, "")), canonical(written)


def main() -> int:
    binaries, failures = Path(sys.argv[1]).resolve(), 0
    for command in COMMANDS:
        expected = run(binaries, command, TEXT.encode())
        for name, content in VARIANTS.items():
            result = run(binaries, command, content)
            if result[0] != 0 or result != expected:
                failures += 1
                print(f"FAIL {name}: {command}: exit {result[0]}: {result[1][:200]!r}")
    print(f"{len(COMMANDS)} commands read {len(VARIANTS)} forms of a CIB; {failures} results are wrong")
    return int(failures > 0)


if __name__ == "__main__":
    sys.exit(main())
