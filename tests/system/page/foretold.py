"""Who looks at the page over an address that is about to move hears where it goes, however the move was asked for.

usage: foretold.py [--rounds N]
"""
import argparse
import subprocess
import tempfile

from kit import VIP, Client, cluster
from labkit import expect, main, wait_until


def in_standby(lab, holder):
    lab.sh(holder, "pcs", "node", "standby", holder)
    return lambda: lab.sh(holder, "pcs", "node", "unstandby", holder)


def moved(lab, holder):
    lab.sh(holder, "pcs", "resource", "move", "VIP")
    return lambda: lab.sh(holder, "pcs", "resource", "clear", "VIP")


def stopped(lab, holder):
    lab.sh(holder, "relevo", "cluster", "stop")
    return lambda: lab.sh(holder, "relevo", "cluster", "start")


def is_told(lab, client, login, move):
    """Only what has come over the address counts: it is gone when the move is over."""
    holder = lab.wait_one_owner()
    with tempfile.TemporaryFile("w+") as told:
        words = [*client.words, "-H", f"Cookie: {login.cookie}", "-H", f"X-Relevo-Key: {login.key}", f"https://{VIP}:2224/relevo/v1/live"]
        with subprocess.Popen(words, stdout=told) as curl:
            def said():
                told.seek(0)
                return told.read()
            wait_until("the state of a cluster that runs", lambda: '"id":"VIP"' in said())
            back = move(lab, holder)
            successor = next(node for node in lab.nodes() if node != holder)
            lab.wait_owner(successor)
            text = said()
            curl.terminate()
    back()
    for node in lab.nodes():
        lab.sh(node, "crm_resource", "--wait")
    return '"moves_to":"' + successor in text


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
