"""`relevo mon` driven by keys in a terminal of 80x24: look, resize, choose, ask why, standby, undo, search, quit."""
import re
import shutil
import subprocess
import sys

from labkit import RELEVO, VIP, Lab, expect, main, wait_until

SOCKET = None


def tmux(*words):
    return subprocess.run(["tmux", "-L", SOCKET, *words], text=True, capture_output=True).stdout


def screen():
    return tmux("capture-pane", "-p", "-t", "mon")


def press(*keys):
    tmux("send-keys", "-t", "mon", *keys)


def wait_for(text, what=None):
    try:
        wait_until(what or f"{text!r} on the screen", lambda: text in screen())
    except AssertionError:
        print(screen())
        raise


def chosen():
    """Returns the row of the cursor, which is shown in reverse video."""
    lines = tmux("capture-pane", "-p", "-e", "-t", "mon").split("\n")
    return next((i for i, line in enumerate(lines[:-2]) if re.match(r"(\x1b\[[0-9;]*m)*\x1b\[([0-9]+;)*7[;m]", line)), None)


def choose(name):
    """Moves the cursor down to the row that starts with that name."""
    for _ in range(20):
        at = wait_until("a cursor", lambda: chosen())
        if screen().split("\n")[at].startswith(name):
            return
        press("Down")
        wait_until("the cursor moves", lambda before=at: chosen() not in (None, before))
    raise AssertionError(f"the cursor never came to {name}\n{screen()}")


def work(lab):
    wait_for("172.31.0.100/16", "the cluster stands on the screen, with the address")
    expect("OK" in screen().split("\n")[0] and "2 of 2 nodes" in screen(), "one word says that all is well")
    tmux("resize-window", "-t", "mon", "-x", "60", "-y", "14")
    wait_until("the display fits the smaller terminal", lambda: "RESOURCE " in screen() and len(screen().rstrip("\n").split("\n")) <= 14)
    tmux("resize-window", "-t", "mon", "-x", "80", "-y", "24")
    wait_for("Enter explain", "the console is redrawn after the terminal is resized")
    press("?")
    wait_for("simulate the failure of a node", "the longest line of the help fits into 80 columns")
    press("x")
    wait_for("RESOURCE ")
    owner = lab.wait_one_owner()
    choose("VIP")
    press("Enter")
    wait_for("VIP: it stays on", "Enter tells why a resource is where it is")
    press("x")
    wait_for("RESOURCE ")
    press("Home")
    wait_until("the cursor is on the first node", lambda: (at := chosen()) and screen().split("\n")[at].startswith("nodo1"))
    choose(owner)
    press("s")
    wait_for("move VIP", "s shows first what would happen")
    expect("Nothing was changed" not in screen(), "the confirmation does not report a result")
    press("n")
    wait_for("RESOURCE ")
    expect(lab.owners() == [owner], "another key than y leaves everything as it is")
    press("s")
    wait_for("move VIP")
    press("y")
    wait_for("standby", "y does it, and the screen shows it")
    lab.wait_owner(next(n for n in lab.nodes() if n != owner))
    press("u")
    wait_for("standby set to on", "u shows what it would take back")
    press("y")
    wait_until("the node is online again", lambda: "standby" not in lab.sh("nodo1", "crm_mon", "-1"))
    press("x")
    wait_for("RESOURCE ")
    press("/", "V", "I", "P", "Enter")
    wait_until("only what contains the word", lambda: "VIP" in screen() and "nodo1       online" not in screen())
    press("q")
    wait_for("BEFORE-THE-VIEW", "q gives the terminal back")


def test():
    global SOCKET
    if not shutil.which("tmux"):
        print("skipped: tmux is missing (make deps-tests)")
        sys.exit(77)
    with Lab(nodes=2, vip=f"{VIP}/16") as lab:
        SOCKET = lab.name
        lab.wait_one_owner()
        try:
            tmux("-f", "/dev/null", "new-session", "-d", "-s", "mon", "-x", "80", "-y", "24", "sh")
            press("echo BEFORE-THE-VIEW", "Enter")
            wait_for("BEFORE-THE-VIEW")
            press(f"{RELEVO} lab exec --name {lab.name} nodo1 -- relevo mon", "Enter")
            work(lab)
        finally:
            if "--show" in sys.argv:
                print(screen())
            tmux("kill-server")


main(test)
