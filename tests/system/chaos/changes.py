"""Changes of the configuration from every host, all the while; what the cluster acknowledged must be there in the end.

Each host writes a growing number into a few places of its own. So the place must hold the last number that was acknowledged,
or a later one that was asked for and whose answer got lost.
"""
import itertools
import threading

PLACES = {  # name: (the command that writes number {v} for host {n}, where the CIB has it)
    "option": ("crm_attribute -t crm_config -n chaos-{n} -v {v}", ".//crm_config//nvpair[@name='chaos-{n}']"),
    "node": ("crm_attribute -N {n}.example.com -n chaos -v {v}", ".//node[@uname='{n}.example.com']//nvpair[@name='chaos']"),
    "default": ("pcs resource defaults update chaos-{n}={v}", ".//rsc_defaults//nvpair[@name='chaos-{n}']"),
}


class Changes:
    def __init__(self, attempt):
        """attempt(node, *words): runs a command on a host, which may fail."""
        self.attempt, self.numbers = attempt, itertools.count(1)
        self.acknowledged, self.asked = {}, {}  # {(host, place): number}
        self.count, self.refusals = 0, {}

    def going_on(self, nodes):
        """`with changes.going_on(nodes):` these hosts change things until the block ends."""
        return Writers(self, nodes)

    def write(self, node, place):
        number = next(self.numbers)
        self.asked[node, place] = number
        done = self.attempt(node, *PLACES[place][0].format(n=node, v=number).split())
        if done.returncode == 0:
            self.acknowledged[node, place] = number
            self.count += 1
        else:
            said = (done.stderr or done.stdout).strip().split("\n")[-1]
            self.refusals[said] = self.refusals.get(said, 0) + 1

    def lost(self, cib, acknowledged=None):
        """Returns the acknowledged changes that this CIB lacks.

        While the writers run, pass a copy of `acknowledged` that was taken before the CIB was read.
        """
        wrong = []
        for (node, place), number in (self.acknowledged if acknowledged is None else acknowledged).items():
            found = cib.find(PLACES[place][1].format(n=node))
            there = int(found.get("value")) if found is not None else 0
            if not number <= there <= self.asked[node, place]:
                wrong.append(f"LOST: {node} had {number} acknowledged for its {place}, and {there or 'nothing'} is there")
        return wrong


class Writers:
    def __init__(self, changes, nodes):
        self.changes, self.ended = changes, threading.Event()
        self.threads = [threading.Thread(target=self.write, args=(node,), daemon=True) for node in nodes]

    def __enter__(self):
        for thread in self.threads:
            thread.start()

    def __exit__(self, *_):
        self.ended.set()
        for thread in self.threads:
            thread.join()

    def write(self, node):
        for place in itertools.cycle(PLACES):
            if self.ended.wait(0.1):
                return
            self.changes.write(node, place)
