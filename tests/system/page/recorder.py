"""Records the API responses that a browser receives, so that they can be validated against the OpenAPI document."""
import json
from collections.abc import Iterable

import api_schema

BINDING = "recordResponse"

# The DevTools protocol discards response bodies on navigation, so this script reads a copy of each body in the page.
# A body that is cut off is not recorded. Of a stream, each complete event is recorded.
SCRIPT = """{
  const realFetch = fetch;
  const read = async (target, {method = 'GET', body: request}, response) => {
    const type = response.headers.get('Content-Type') ?? '';
    const record = (body) => recordResponse(JSON.stringify([method, target, typeof request === 'string' ? request : 'null', response.status, type, body]));
    if (type !== 'text/event-stream') return record(await response.text());
    let rest = '';
    for await (const text of response.body.pipeThrough(new TextDecoderStream())) {
      const events = (rest + text).split('\\n\\n');
      rest = events.pop();
      for (const event of events) record(event + '\\n\\n');
    }
  };
  window.fetch = async (target, options = {}) => {
    const response = await realFetch(target, options);
    if (target.startsWith('/relevo/')) read(target, options, response.clone()).catch(() => {});
    return response;
  };
}"""


def validate(records: Iterable[str]) -> None:
    """Validates the records of SCRIPT. Every browser test logs in, so there must be both responses and events."""
    responses = events = 0
    for record in records:
        method, target, request, status, media_type, body = json.loads(record)
        api_schema.validate_response(method, target, json.loads(request), status, media_type, body)
        events += media_type == api_schema.EVENT_STREAM
        responses += media_type != api_schema.EVENT_STREAM
    assert responses and events, f"the browser recorded only {responses} API responses and {events} events"
    print(f"ok   {responses} distinct API responses and {events} events match the schema")
