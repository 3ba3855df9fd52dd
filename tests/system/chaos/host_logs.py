"""Reads what the daemons of a lab have logged, under systemd or under the built-in supervisor."""
from lab_hosts import read_text
from labkit import Lab


class HostLogs:
    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.offsets: dict[tuple[str, str], int] = {}

    def texts(self, node: str) -> dict[str, str]:
        """Returns the logs of a node by file name. The journal is empty while the host is off."""
        if self.lab.systemd:
            command = ("journalctl", "--no-pager", "--output=short-precise", "--unit=relevo-membershipd", "--unit=relevo-resmgrd")
            return {"journal.log": self.lab.sh(node, *command, check=False)}
        directory = f"/run/relevo-lab/{self.lab.name}/{node}.disk/var/up/log/relevo"
        return {name: read_text(f"{directory}/{name}") for name in ("membershipd.log", "resmgrd.log", "supervisor.log")}

    def new_lines(self, node: str) -> list[str]:
        """Returns the lines that were added since the last call."""
        lines: list[str] = []
        for name, text in self.texts(node).items():
            offset = self.offsets.get((node, name), 0)
            lines += text[offset if offset <= len(text) else 0:].splitlines()  # the log may have been rotated
            self.offsets[node, name] = len(text)
        return lines
