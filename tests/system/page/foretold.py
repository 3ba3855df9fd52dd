"""Who looks at the page over an address that is about to move hears where it goes, however the move was asked for.

usage: foretold.py [--rounds N]
"""
import argparse
import contextlib
import subprocess
import tempfile
from pathlib import Path

import api_schema
from kit import VIP, Client, cluster
from labkit import Lab, expect, main, wait_until


def in_standby(lab, holder):
    lab.sh(holder, "pcs", "node", "standby", holder)
    return lambda: lab.sh(holder, "pcs", "node", "unstandby", holder)


def moved(lab, holder):
    lab.sh(holder, "pcs", "resource", "move", "VIP")
    return lambda: lab.sh(holder, "pcs", "resource", "clear", "VIP")


def stopped(lab, holder):
    lab.sh(holder, "relevo", "cluster", "stop")
    return lambda: lab.sh(holder, "relevo", "cluster", "start")


def wait_until_settled(lab: Lab) -> None:
    """A node that has not joined yet is not a failover target, even if the cluster is already idle."""
    for node in lab.nodes():
        wait_until(f"{node} sees both nodes online", lambda: lab.sh(node, "crm_mon", "-1", "--output-as=xml", check=False).count(' online="true"') == 2)
        lab.sh(node, "crm_resource", "--wait")


def is_told(lab, client, login, move):
    """Only what has come over the address counts: it is gone when the move is over."""
    wait_until_settled(lab)
    holder = lab.wait_one_owner()
    successor = next(node for node in lab.nodes() if node != holder)
    announcement = f'"moves_to":"{successor}'
    words = [*client.words, "-H", f"Cookie: {login.cookie}", "-H", f"X-Relevo-Key: {login.key}", f"https://{VIP}:2224/relevo/v1/live"]
    with tempfile.NamedTemporaryFile() as output, subprocess.Popen(words, stdout=output) as curl:
        def received() -> str:
            # curl shares the offset of `output`. After a seek on it, curl would overwrite earlier events.
            return Path(output.name).read_bytes().decode(errors="replace").partition("\r\n\r\n")[2]
        try:
            wait_until("the state of a cluster that runs", lambda: '"id":"VIP"' in received())
            back = move(lab, holder)
            lab.wait_owner(successor)
            # The event can still be in the socket buffer of curl. The old node can no longer send anything.
            with contextlib.suppress(AssertionError):
                wait_until("curl has written the announcement", lambda: announcement in received(), 10)
            text = received()
        finally:
            curl.terminate()
    api_schema.validate_stream(text)
    back()
    return announcement in text


def test():
    parser = argparse.ArgumentParser()
    parser.add_argument("--rounds", type=int, default=4)
    rounds = parser.parse_args().rounds
    with cluster("curl") as (lab, key):
        client = Client(lab, key)
        login = client.log_in()
        for move in (in_standby, moved, stopped):
            told = [is_told(lab, client, login, move) for _ in range(rounds)]
            expect(all(told), f"{move.__name__}: whoever looks over the address hears where it goes, {sum(told)} times of {rounds}")


if __name__ == "__main__":
    main(test)
