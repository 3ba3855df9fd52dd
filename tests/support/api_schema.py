"""Validates responses of the HTTP API against the OpenAPI document that `relevo api schema` prints."""
import functools
import json
import re
import sys
from typing import Any
from urllib.parse import urlsplit

from labkit import RELEVO, Lab, run
from skips import skip

# Debian's package must also be found if `python3` is not the system's interpreter.
sys.path.append("/usr/lib/python3/dist-packages")
try:
    import jsonschema  # type: ignore
except ImportError:
    skip("the Python module 'jsonschema' is missing")

PREFIX = "/relevo/v1/"
EVENT_STREAM = "text/event-stream"


def close_object(value: dict[str, Any]) -> dict[str, Any]:
    """The published schemas allow future members. The tests reject them, so that every member must be described."""
    if value.get("type") == "object" and "properties" in value:
        value.setdefault("additionalProperties", False)
    return value


@functools.cache
def document() -> Any:
    return json.loads(run(RELEVO, "api", "schema").stdout, object_hook=close_object)


def operations() -> dict[tuple[str, str], Any]:
    """Returns each operation by its method and its path below PREFIX, such as ("GET", "explain/{name}")."""
    return {(method.upper(), path.removeprefix(PREFIX)): operation
            for path, item in document()["paths"].items() for method, operation in item.items()}


def validate(value: Any, schema: dict[str, Any], subject: str) -> None:
    validator = jsonschema.Draft202012Validator(schema | {"components": document()["components"]})
    errors = [f"{list(error.absolute_path)}: {error.message[:300]}" for error in validator.iter_errors(value)]
    assert not errors, f"{subject} does not match cli/hostd/schema/schemas.json: {errors[:5]}"


def validate_change(change: dict[str, Any]) -> None:
    """Validates a difference between two states. Null removes a member, and an index stands for an unchanged element."""
    state = document()["components"]["schemas"]["State"]
    optional = state["properties"].keys() - state["required"]
    new = {name: [one for one in value if type(one) is not int] if isinstance(value, list) else value
           for name, value in change.items() if value is not None or name not in optional}
    validate(new, state | {"required": []}, "the event 'change'")


def validate_event(name: str, data: Any) -> None:
    """Validates an event of the live stream."""
    if name == "change":
        validate_change(data)
    else:
        schema = {"state": "State", "beat": "Heartbeat"}[name]
        validate(data, {"$ref": f"#/components/schemas/{schema}"}, f"the event '{name}'")


def validate_stream(text: str) -> None:
    """Validates the events in the body of a live stream. The last event is skipped if it is incomplete."""
    for event in text.split("\n\n")[:-1]:
        found = re.fullmatch(r"event: (\w+)\ndata: (.*)", event)
        assert found, f"the live stream has a malformed event: {event[:300]}"
        validate_event(found[1], json.loads(found[2]))


def validate_response(method: str, target: str, request: Any, status: int, media_type: str, body: str) -> None:
    """Validates the status, the media type and the body of a response, and the body of an accepted request."""
    if not target.startswith(PREFIX):
        return
    path, subject = target.removeprefix(PREFIX).partition("?")[0], f"response {status} to {method} {target}"
    operation = operations().get((method, path)) or next(
        (one for (verb, pattern), one in operations().items()
         if verb == method and pattern.endswith("{name}") and path.startswith(pattern.removesuffix("{name}"))), None)
    errors = document()["components"]["responses"]
    responses = operation["responses"] if operation else errors
    assert str(status) in responses, f"the schema has no {subject}"
    response = errors[str(status)] if status >= 400 else responses[str(status)]
    media_type = media_type.partition(";")[0]
    assert media_type in response["content"], f"the schema has no media type {media_type} for {subject}"
    value = json.loads(body) if media_type == "application/json" else body
    validate(value, response["content"][media_type]["schema"], subject)
    if media_type == EVENT_STREAM:
        validate_stream(body)
    if status >= 400:
        assert json.loads(body)["error"]["id"] in response["x-error-ids"], f"the schema lacks the error ID of {subject}: {body}"
    elif operation and isinstance(request, dict):
        validate(request, operation["requestBody"]["content"]["application/json"]["schema"], f"the body of {method} {target}")


def curl_status(lab: Lab, host: str, url: str, *options: str) -> str:
    """Runs curl on a lab host, and validates the response. Returns the status, or "000" if there was no response."""
    output: str = lab.sh(host, "curl", "-sk", "-w", "\n%{method} %{http_code} %{content_type}", *options, url, check=False)
    body, _, summary = output.rpartition("\n")
    method, status, media_type = summary.split(" ", 2)
    if status != "000":
        validate_response(method, urlsplit(url).path, None, int(status), media_type, body)
    return status
