"""The same operations through the `relevo` command and through the HTTP API."""
import json
import shlex
from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import Any

from labkit import RELEVO, Lab, run

# The options of a service, under their names in the API.
Options = dict[str, str | bool | list[str]]
BACKUP = "/var/backups/cluster"


@dataclass(frozen=True)
class Reply:
    request: str
    is_accepted: bool
    text: str


def address_of(node: str) -> str:
    return f"172.31.0.1{node[-1]}"


def execute(lab: Lab, host: str, line: str, user: str = "root", stdin: str = "") -> Reply:
    """Runs a shell command on a lab host. The reply has its standard output, followed by its standard error."""
    switch_user = [] if user == "root" else ["setpriv", "--reuid", user, "--regid", "haclient", "--init-groups"]
    done = run(RELEVO, "lab", "exec", "--name", lab.name, host, "--", *switch_user, "sh", "-ec", line,
               check=False, timeout=300, input=stdin)
    return Reply(f"{user}@{host}$ {line}", done.returncode == 0, str(done.stdout + done.stderr).strip())


class FrontEnd(ABC):
    """Each operation goes to `node`."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab

    @abstractmethod
    def service(self, node: str, action: str, name: str, options: Options, preview: bool = False) -> Reply:
        """Performs or previews `relevo service ACTION`."""

    @abstractmethod
    def services(self, node: str) -> Any:
        """Returns the list of services, or the text of an error."""

    @abstractmethod
    def undo(self, node: str) -> Reply:
        """Reverts the last change."""

    @abstractmethod
    def back_up(self, node: str) -> str:
        """Returns a backup of the configuration."""

    @abstractmethod
    def restore(self, node: str, backup: str) -> Reply:
        """Replaces the configuration with a result of back_up()."""


class Command(FrontEnd):
    operator = "root"  # the user who moves the service

    def service(self, node: str, action: str, name: str, options: Options, preview: bool = False) -> Reply:
        words = ["relevo", "service", action, *(["--name"] if action == "add" else []), name]
        for key, value in options.items():
            option = key.replace("_", "-")
            if isinstance(value, list) and key != "files":
                option = option.removesuffix("s")
            if isinstance(value, bool):
                words.append(f"--{option}" if value else f"--no-{option}")
                continue
            is_operand = key == "node" or (key == "units" and action == "add")
            for one in value if isinstance(value, list) else [value]:
                words += [one] if is_operand else [f"--{option}", one]
        return execute(self.lab, node, shlex.join(words + ["--plan"] * preview), self.operator if action == "move" else "root")

    def services(self, node: str, user: str = "root") -> Any:
        reply = execute(self.lab, node, "relevo service list --json", user)
        return json.JSONDecoder().raw_decode(reply.text)[0] if reply.text.startswith("[") else reply.text

    def undo(self, node: str) -> Reply:
        return execute(self.lab, node, "relevo undo --yes")

    def back_up(self, node: str) -> str:
        reply = execute(self.lab, node, f"relevo config backup {BACKUP} > /dev/null 2>&1; base64 {BACKUP}.tar.bz2")
        assert reply.is_accepted, reply
        return reply.text

    def restore(self, node: str, backup: str) -> Reply:
        return execute(self.lab, node, f"base64 -d > {BACKUP}.tar.bz2; relevo config restore {BACKUP}.tar.bz2", stdin=backup)


class Api(FrontEnd):
    token = ""

    def request(self, node: str, method: str, path: str, body: str = "") -> Reply:
        url = f"https://{address_of(node)}:2224/relevo/v1/{path}"
        data = "-H 'Content-Type: application/json' --data-binary @-" if body else ""
        reply = execute(self.lab, "client", f"curl -sSk --noproxy '*' -m 280 -w '\\n%{{http_code}}' -X {method} "
                                            f"-H 'Authorization: Bearer {self.token}' {data} '{url}'", stdin=body)
        text, _, status = reply.text.rpartition("\n")
        # Without a response, the API has neither accepted nor refused the request.
        assert reply.is_accepted, f"{method} {url}: {reply.text}"
        return Reply(f"{method} {url} {body if method == 'POST' else ''}", status == "200", text)

    def service(self, node: str, action: str, name: str, options: Options, preview: bool = False) -> Reply:
        path = "services" + ("" if action == "add" else f"/{action}") + "/plan" * preview
        reply = self.request(node, "POST", path, json.dumps({"service_name" if action == "add" else "service": name, **options}))
        return Reply(reply.request, reply.is_accepted and not json.loads(reply.text).get("refusal"), reply.text)

    def services(self, node: str) -> Any:
        reply = self.request(node, "GET", "services")
        return json.loads(reply.text)["services"] if reply.is_accepted else reply.text

    def undo(self, node: str) -> Reply:
        plan = self.request(node, "POST", "plan", json.dumps({"do": "undo"}))
        if not plan.is_accepted:
            return plan
        reply = self.request(node, "POST", "apply?wait=120", json.dumps({"do": "undo", "digest": json.loads(plan.text)["digest"]}))
        return Reply(reply.request, reply.is_accepted, plan.text + reply.text)

    def back_up(self, node: str) -> str:
        reply = self.request(node, "GET", "config")
        assert reply.is_accepted, reply
        return reply.text

    def restore(self, node: str, backup: str) -> Reply:
        return self.request(node, "PUT", "config?prune=1", backup)
