"""A client of the HTTP API with one credential."""
import contextlib
import json
import subprocess
from collections.abc import Iterator
from typing import Any

import api_schema
from kit import Answer, Client
from labkit import Lab

ONE, TWO = "172.31.0.11", "172.31.0.12"


def outcome(answer: Answer) -> str:
    """Returns "200", or the status and the error ID, such as "403 role"."""
    return str(answer.status) if answer.status < 400 else f"{answer.status} {json.loads(answer.body)['error']['id']}"


class Caller:
    def __init__(self, client: Client, headers: dict[str, str | None]) -> None:
        self.client, self.headers = client, headers

    def send(self, path: str, body: Any = None, to: str = ONE, **more: Any) -> Answer:
        answer: Answer = self.client.api(path, body, to=to, **self.headers, **more)
        return answer

    def fetch(self, path: str, body: Any = None, **more: Any) -> Any:
        """Returns the JSON body of a request that must succeed."""
        answer = self.send(path, body, **more)
        assert answer.status == 200, f"{path} {body}: {answer.status} {answer.body}"
        return json.loads(answer.body)

    def planned(self, action: str, **members: Any) -> dict[str, Any]:
        """Returns a change request with the digest of its plan."""
        change = {"do": action, **members}
        return change | {"digest": self.fetch("plan", change)["digest"]}

    def apply(self, action: str, **members: Any) -> None:
        assert self.fetch("apply?wait=25", self.planned(action, **members))["settled"]

    @contextlib.contextmanager
    def live(self, to: str = ONE) -> Iterator[Iterator[str]]:
        """Yields the data of the events. The iteration ends if the server closes the stream, and fails after 30 s."""
        options = [word for name, value in self.headers.items() if value for word in ("-H", f"{name}: {value}")]
        with subprocess.Popen([*self.client.words, *options, f"https://{to}:2224/relevo/v1/live"], stdout=subprocess.PIPE, text=True) as curl:
            def events() -> Iterator[str]:
                assert curl.stdout
                for line in curl.stdout:
                    if line.startswith("event: "):
                        data = next(curl.stdout).removeprefix("data: ")
                        api_schema.validate_event(line.split()[1], json.loads(data))
                        yield data
                assert curl.wait() == 0, "the live stream timed out"

            try:
                yield events()
            finally:
                curl.kill()


def with_token(client: Client, token: str) -> Caller:
    return Caller(client, {"Authorization": f"Bearer {token}", "Origin": None})


def with_new_token(lab: Lab, client: Client, name: str, role: str, *options: str) -> Caller:
    return with_token(client, lab.sh("nodo1", "relevo", "token", "create", name, "--role", role, *options).strip())


def with_session(client: Client, user: str) -> Caller:
    login = client.log_in(user, to=ONE)
    return Caller(client, {"Cookie": login.cookie, "X-Relevo-Key": login.key})
