"""The page in Spanish while the cluster has a lot to say: no sentence of ours stays English, whatever has happened.

What has no words is marked in the page. What agents and programs say of themselves stays as they say it.
"""
import json

import reading
from chromium import Chromium
from kit import cluster
from labkit import expect, main

OWN = "https://172.31.0.11:2224"
HASH = {"overview": ".tiles, .troubles", "nodes": ".board", "events": ".timeline tbody tr"}

# Orders that are refused, each for another reason.
REFUSED = [
    {"do": "standby", "node": "nodo9"},
    {"do": "move", "resource": "VIPP", "node": "nodo2"},
    {"do": "move", "resource": "VIP", "node": "nodo2"},
    {"do": "create", "id": "9web", "agent": "ocf:pacemaker:Dummy"},
    {"do": "create", "id": "VIP", "agent": "ocf:pacemaker:Dummy"},
    {"do": "create", "id": "web", "agent": "nothing"},
    {"do": "create", "id": "web", "agent": "ocf:pacemaker:Dummy", "group": "VIP"},
    {"do": "create", "id": "web", "agent": "ocf:pacemaker:Dummy", "parameters": {"stat": "1"}},
    {"do": "create", "id": "web", "agent": "ocf:heartbeat:IPaddr2", "parameters": {"ip": "172.31.0.11"}},
    {"do": "create", "id": "web", "agent": "ocf:heartbeat:IPaddr2", "parameters": {"ip": "172.31.0.100"}},
    {"do": "create", "id": "web", "agent": "ocf:heartbeat:IPaddr2", "parameters": {"ip": "172.31.0.300"}},
    {"do": "create", "id": "web", "agent": "ocf:heartbeat:IPaddr2", "parameters": {"ip": "10.1.2.3"}},
    {"do": "prefer", "resource": "VIP", "node": "nodo2", "score": "much"},
    {"do": "together", "resource": "VIP", "other": "VIPP"},
    {"do": "after", "resource": "VIP", "other": "VIPP", "kind": "Often"},
    {"do": "operation", "resource": "VIP", "name": "monitor", "parameters": {"role": "Head"}},
    {"do": "constraint", "id": "nothing", "score": "5"},
    {"do": "constraint_delete", "id": "nothing"},
    {"do": "property", "name": "no-quorum-polic", "value": "stop"},
    {"do": "property", "name": "no-quorum-policy", "value": "stopp"},
    {"do": "property", "name": "stonith-enabled", "value": "perhaps"},
    {"do": "delete", "resource": "VIPP"},
]

# What the answer does not explain. `field.NAME` and the like are words of the page's own.
ASK = """fetch('/relevo/v1/plan', {method: 'POST', body: JSON.stringify(ORDER),
    headers: {'Content-Type': 'application/json', 'X-Relevo-Key': localStorage.getItem('relevo.key')}})
  .then((answer) => answer.json()).then(({error}) => {
    if (!error) return ['it is not refused'];
    const fields = Object.values(error.details.fields ?? {}), said = error.said.map((one) => one.text);
    return (fields.length ? [error.details.rest, ...fields.filter((one) => one.id === 'said').map((one) => one.text)] : [error.message])
      .filter((text) => text && !said.includes(text)); })"""

# Of the whole history; the timeline leaves out what only announces something else.
PAST = """fetch('/relevo/v1/events?limit=1000', {headers: {'X-Relevo-Key': localStorage.getItem('relevo.key')}})
  .then((answer) => answer.json()).then(({events}) => events.flatMap(({what, move, said}) =>
    [...what, ...(move?.why ? [move.why] : [])].filter((text) => !said.some((one) => one.text === text))))"""


def look(browser, what, *views):
    """Each of them is Spanish throughout, also what is folded up."""
    for view in views or HASH:
        browser.run(f"location.hash = '#/{view}'")
        browser.wait(f"the view {view}", f"document.querySelector('{HASH.get(view, 'main:has(.why) .field')}')")
        left = browser.run("[...document.querySelectorAll('.unsaid')].map((one) => one.textContent)") + reading.english_left(browser)
        assert not left, f"{what}: in {view} this is English: {left}"
    left = browser.run(PAST)
    assert not left, f"{what}: these events are English: {left}"


def refuses(lab, browser):
    lab.sh("nodo1", "pcs", "constraint", "location", "VIP", "avoids", "nodo2.example.com=INFINITY")
    left = {json.dumps(order): found for order in REFUSED if (found := browser.run(ASK.replace("ORDER", json.dumps(order))))}
    expect(left == {}, f"{len(REFUSED)} refusals come with ids and values {left or ''}")
    browser.run("location.hash = '#/overview'")
    browser.click("[data-resource=VIP] .acts button")
    browser.click("dialog .choice [value='nodo2.example.com']")
    browser.wait_text("No se puede mover", "dialog [role=alert]")
    expect(browser.run("!document.querySelector('.unsaid')"), "a move that is refused says so in Spanish")
    browser.click("dialog .choice input:not(:disabled, [value='nodo2.example.com'])")
    browser.wait("what it would do, and why", "document.querySelector('dialog .actions li')?.title.startsWith('se mueve de ')")
    browser.press("Escape")


def changes(lab, browser):
    """Many kinds of them; one resource fails."""
    for command in ("resource create one ocf:pacemaker:Dummy --group both", "resource create two ocf:pacemaker:Dummy --group both",
                    "resource create broken ocf:pacemaker:Dummy state=/no/such/folder/state", "resource create copies ocf:pacemaker:Dummy clone",
                    "constraint colocation add both with VIP 50", "constraint order VIP then both", "resource meta one resource-stickiness=5",
                    "resource update two op monitor interval=7s", "property set cluster-recheck-interval=10min", "node standby nodo3.example.com",
                    "node maintenance nodo2.example.com", "node unmaintenance nodo2.example.com", "resource disable both", "resource enable both",
                    "resource ban copies-clone nodo2.example.com", "resource cleanup broken"):
        lab.sh("nodo1", "pcs", *command.split(), check=False)
    browser.wait("the failure to appear in the event log", "location.hash = '#/events', document.querySelector('.timeline')?.innerText.includes('broken falló')")
    browser.run("location.hash = '#/nodes'")
    browser.wait_text("en standby", "[data-node='nodo3.example.com']")
    look(browser, "after many changes and a failure")
    look(browser, "why something runs where it runs", *(f"resource/{one}" for one in ("VIP", "both", "broken", "copies", "two")))
    lab.sh("nodo1", "pcs", "node", "unstandby", "nodo3.example.com")
    lab.sh("nodo1", "pcs", "resource", "delete", "broken")


def fences(lab, browser):
    """A node that hangs, and one whose device fails."""
    lab.sh("nodo1", "pcs", "stonith", "create", "power", "fence_relevo_lab")
    lab.lab("pause", "nodo3")
    lab.sh("nodo1", "pcs", "stonith", "fence", "nodo3.example.com")
    browser.run("location.hash = '#/events'")
    browser.wait_text("aplicó fencing a nodo3", ".timeline", 60)
    look(browser, "after fencing")
    browser.run("location.hash = '#/nodes'")
    browser.wait("the node to be back", "document.querySelector(`[data-node='nodo3.example.com'] .good`)", 60)
    lab.sh("nodo1", "pcs", "stonith", "update", "power", "pcmk_host_map=nodo2.example.com:nowhere")
    lab.sh("nodo1", "pcs", "property", "set", "stonith-enabled=true")
    lab.lab("power-off", "nodo2")
    browser.run("location.hash = '#/overview'")
    browser.wait_text("No se pudo aplicar fencing a nodo2", "[aria-labelledby=urgent]", 60)
    look(browser, "with a node that is lost and could not be fenced")
    look(browser, "why nothing of it starts", "resource/copies")


def is_alone(lab, browser):
    lab.lab("power-off", "nodo3")
    browser.wait_text("Sin quórum", ".alone-here", 60)
    look(browser, "without quorum")
    browser.run("location.hash = '#/nodes'")
    browser.click("[data-node='nodo1.example.com'] button")
    browser.wait("the preview, which may ask for the node's name", "document.querySelector('dialog .same')")
    if browser.run("!!document.querySelector('dialog form input')"):
        browser.focus("dialog form input")
        browser.type("nodo1")
    browser.click("dialog footer .main")
    browser.wait_text("No se puede aplicar el cambio: el clúster no tiene quórum", "dialog [role=alert]")
    expect(browser.run("!document.querySelector('.unsaid')"), "so is the answer to who wants to change something then")


def spanish():
    with cluster("chromium", nodes=3) as (lab, key), Chromium(f"{lab.name}-client", key, language="es") as browser:
        reading.log_in(browser, OWN)
        expect(browser.run("document.documentElement.lang") == "es", "the page has the browser's language")
        refuses(lab, browser)
        changes(lab, browser)
        fences(lab, browser)
        is_alone(lab, browser)
        expect(browser.problems == [], f"no error in the page, no report of the policy {browser.problems or ''}")


main(spanish)
