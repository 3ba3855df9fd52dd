"""Checks the web UI with 2,000 resources. The browser gets a generated state, because 2,000 real agents would take minutes.

tests/bench/web measures the web UI with real resources.
"""
from chromium import Chromium
from labkit import expect
from reading import go

# Replaces the live stream. Half of the resources are in groups of five. sendResources() sends a new state.
LARGE_STATE = """{
  const realFetch = fetch;
  window.fetch = async (path, options) => {
    if (!path.endsWith('/live')) return realFetch(path, options);
    const state = await (await realFetch('/relevo/v1/state', {headers: options.headers})).json();
    const template = state.resources.find((one) => one.id === 'VIP');
    return new Response(new ReadableStream({start(stream) {
      const send = (name, data) => stream.enqueue(new TextEncoder().encode(`event: ${name}\\ndata: ${JSON.stringify(data)}\\n\\n`));
      window.sendResources = (failed) => send('state', {...state, resources: Array.from({length: 2000}, (_, index) => ({
        ...template, id: `app-${index}`, position: index, inside: index < 1000 ? `group-${Math.floor(index / 5)}` : '',
        state: index === failed ? 'failed' : 'started', nodes: [state.nodes[index % state.nodes.length].name]}))});
      sendResources();
      setInterval(() => send('beat', {}), 1000);
    }}));
  };
}"""


def draws_one_page_of_many_resources(browser: Chromium) -> None:
    browser.ask("Page.addScriptToEvaluateOnNewDocument", source=LARGE_STATE)
    browser.reload()
    for view in ("overview", "nodes", "failovers", "resources"):
        go(browser, view)
        elements = browser.run("document.querySelectorAll('main *').length")
        expect(elements < 2000, f"with 2,000 resources, {view} has only {elements} elements")
    browser.wait_text("1–50 of 1,200", ".pager")
    browser.click_text("Expand all")
    browser.click_text("Next")
    browser.wait_text("51–100 of 2,200", ".pager")
    for first in ("app-1000", "group-199", "group-0"):
        browser.click_text("Resource", "thead")
        expect(browser.text(".resources tbody a") == first, f"a click on the column header changes the order, and shows {first} first")
    browser.fill("[type=search]", "app-1999")
    expect(browser.run("document.querySelectorAll('.resources tbody tr').length") == 1, "a search finds the last resource")
    browser.fill("[type=search]", "")
    browser.run("sendResources(999)")
    browser.wait_text("Failed", "[data-resource=app-999]")
    expect("group-199" in browser.text(".resources tbody tr"), "a group with a failure moves to the top and expands")
