"""crm's prompt at a real terminal: TAB and the arrow keys work, and the terminal is given back as it was.

usage: prompt.py BIN_FOLDER
"""
import os
import pty
import select
import sys
import tempfile
import termios
import time

CIB = """<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/><nodes/>
<resources><primitive id="address" class="ocf" provider="heartbeat" type="Dummy"/></resources><constraints/></configuration><status/></cib>"""


def read_until(terminal, text, limit=30):
    """What the program writes until that comes."""
    seen, end = "", time.monotonic() + limit
    while text not in seen:
        if not select.select([terminal], [], [], max(0, end - time.monotonic()))[0]:
            sys.exit(f"FAILED: {text!r} did not come:\n{seen!r}")
        seen += os.read(terminal, 4096).decode()
    return seen


def main():
    program = os.path.join(sys.argv[1], "compat", "crm")
    with tempfile.TemporaryDirectory() as folder:
        file = os.path.join(folder, "cib.xml")
        with open(file, "w", encoding="utf-8") as out:
            out.write(CIB)
        ours, theirs = pty.openpty()
        before = termios.tcgetattr(theirs)
        child = os.fork()
        if child == 0:
            for descriptor in (0, 1, 2):
                os.dup2(theirs, descriptor)
            os.execve(program, [program], {**os.environ, "CIB_file": file, "TERM": "xterm"})
        read_until(ours, "crm(live)# ")
        for keys, answer in (("conf\t\r", "crm(live)configure# "),
                             ("show addr\t\r", "primitive address Dummy"),
                             ("\x1b[A", "show address "),
                             ("\x15primitive more Dummy\r", "configure# "),
                             ("quit\r", "Commit them? [y/N] "),
                             ("y\r", "y")):
            os.write(ours, keys.encode())
            read_until(ours, answer)
            print(f"ok   {keys!r}: {answer!r}")
        _, status = os.waitpid(child, 0)
        with open(file, encoding="utf-8") as changed:
            if 'id="more"' not in changed.read():
                sys.exit("FAILED: what was changed is not in the file")
        if status != 0 or termios.tcgetattr(theirs) != before:
            sys.exit(f"FAILED: exit status {status}, terminal {termios.tcgetattr(theirs)}, before {before}")


if __name__ == "__main__":
    main()
