"""The web page while nodes are lost: they are fenced, or a person vouches for them; and whose view it is when quorum is gone.

The page comes from a host's own address, which stays where it is.
"""
import re

import reading
from chromium import Chromium
from kit import OWN, cluster
from labkit import expect, main, wait_until

# The distinct digests of the same preview over four seconds, which is longer than one retry of the fence device.
CONFIRMATION_DIGESTS = """(async () => {
  const digests = new Set();
  for (let round = 0; round < 16; round++) {
    const answer = await fetch('/relevo/v1/plan', {method: 'POST', body: JSON.stringify({do: 'fence_confirm', node: 'nodo2'}),
      headers: {'Content-Type': 'application/json', 'X-Relevo-Key': localStorage.getItem('relevo.key')}});
    digests.add((await answer.json()).digest.toString());
    await new Promise((done) => setTimeout(done, 250));
  }
  return [...digests]; })()"""


def open_map(browser):
    browser.run("location.hash = '#/nodes'")
    browser.wait("the map", "document.querySelector('.board')")


def confirm(browser, node, warning):
    """Whoever goes on types the name of the node."""
    browser.wait_text(warning, "dialog .warnings")
    expect(browser.run("document.querySelector('dialog footer .main').disabled"), f"'{warning}': the name of the node has to be typed")
    browser.focus("dialog form input")
    browser.type(node)
    reading.look(browser, warning)
    browser.click("dialog footer .main")
    browser.wait("the sheet to say that it is done", "document.querySelector('dialog .outcome .good')", 90)
    browser.press("Escape")


def fences_what_hangs(lab, browser):
    lab.sh("nodo1", "pcs", "stonith", "create", "power", "fence_relevo_lab", "--wait")
    head = "[data-node='nodo3.example.com']"
    open_map(browser)
    browser.wait("a way to fence what counts as online", f"document.querySelector(`{head} .good`) && document.querySelector(`{head} [aria-label^='Fence']`)")
    lab.lab("pause", "nodo3")
    # The loss of the node can change the plan, and the server would then refuse the confirmation of an earlier preview.
    browser.wait_text("offline", head)
    lab.sh("nodo1", "crm_resource", "--wait")
    browser.wait("a way to fence it", f"document.querySelector(`{head} [aria-label^='Fence']`)")
    reading.picture(browser, "fence")
    browser.click(f"{head} [aria-label^='Fence']")
    confirm(browser, "nodo3", "will be reset or powered off immediately")
    browser.run("location.hash = '#/events'")
    browser.wait_text("nodo3 was fenced", ".timeline")
    browser.wait_text("hacluster (web UI)", ".timeline")
    reading.go(browser, "fencing")
    browser.wait_text("Succeeded", ".fences")
    open_map(browser)
    browser.wait("the node to be back", f"document.querySelector(`{head} .good`)", 60)


def vouches_for_what_is_off(lab, browser):
    """The device fails, so only a person can know."""
    lab.sh("nodo1", "pcs", "resource", "move", "VIP", "nodo2")
    lab.wait_owner("nodo2")
    lab.sh("nodo1", "pcs", "stonith", "update", "power", "pcmk_host_map=nodo2.example.com:nowhere")
    lab.sh("nodo1", "pcs", "property", "set", "stonith-enabled=true")
    lab.lab("power-off", "nodo2")
    browser.run("location.hash = '#/overview'")
    browser.wait_text("nodo2 could not be fenced", "[aria-labelledby=urgent]", 60)
    browser.wait_text("Unknown", "[data-resource=VIP] .state")
    urgent = browser.text("[aria-labelledby=urgent]")
    expect(not re.search(r"\d\sd\s", urgent), f"nobody is said to be silent for days who has just been lost")
    reading.look(browser, "not fenced")
    reading.picture(browser, "not-fenced")
    browser.click("[aria-labelledby=urgent] [aria-label^='Confirm power-off']")
    browser.wait_text("VIP", "dialog .actions")
    digests = browser.run(CONFIRMATION_DIGESTS)
    expect(len(digests) == 1, f"the preview stays valid while the cluster retries the fence device {digests}")
    confirm(browser, "nodo2", "is powered off")
    wait_until("the address to be elsewhere", lambda: lab.wait_one_owner() != "nodo2")
    lab.sh("nodo1", "pcs", "property", "set", "stonith-enabled=false")
    lab.lab("power-on", "nodo2")
    browser.wait("all nodes to be online", "document.querySelectorAll('.nodes .good').length === 3", 60)


def tells_whose_view(lab, browser):
    expect(not browser.text(".alone-here"), "with quorum nothing is said of it")
    for node in ("nodo2", "nodo3"):
        lab.lab("power-off", node)
    browser.wait_text("No quorum since", ".alone-here")
    browser.wait_text("as seen from nodo1", ".alone-here")
    for view in ("overview", "nodes"):
        browser.run(f"location.hash = '#/{view}'")
        browser.wait_text("No quorum since", ".alone-here")
        reading.look(browser, f"alone-{view}")
        reading.picture(browser, f"alone-{view}")
    browser.wait_text("lost", "[data-node='nodo2.example.com']")


def says_how_old_it_is(lab, browser):
    """The host that the page comes from hangs; the browser's clock is put forward, so nobody has to wait."""
    lab.lab("pause", "nodo1")
    try:
        browser.wait_text("No response for", ".lost")
        browser.wait_text("old", ".live")
        reading.look(browser, "old")
        browser.run("window.clock = Date.now; Date.now = () => clock() + 15_000; 0")
        browser.wait("the nodes' own addresses", "document.querySelectorAll('.lost a').length === 3")
        reading.picture(browser, "old")
        browser.run("Date.now = () => clock() + (12 * 3600 - 100) * 1000; 0")
        browser.wait_text("This session expires at", "main [role=alert]")
        # Setting the clock back during a connection attempt must not delay the next attempt.
        browser.run("window.attempts = 0; window.realFetch = fetch; window.fetch = (...all) => (attempts++, realFetch(...all)); 0")
        browser.wait("a new connection attempt", "attempts > 0")
        browser.run("Date.now = clock; attempts = 0")
        browser.wait("another connection attempt after the clock was set back", "attempts > 0")
    finally:
        lab.lab("resume", "nodo1")
    browser.wait("the page to be live again", "!document.querySelector('.lost, .live.stale')")


def rests_while_hidden(browser):
    """A browser has six connections to a host."""
    reading.set_hidden(browser, True)
    browser.wait("nothing to be heard any more", "document.querySelector('.live.stale')")
    expect(browser.run("!document.querySelector('.verdict.good')"), "the header is not green while the data is out of date")
    reading.set_hidden(browser, False)
    browser.wait("the page to be live again", "!document.querySelector('.lost, .live.stale')")


def lost():
    with cluster("chromium", "curl", nodes=3) as (lab, key), Chromium(f"{lab.name}-client", key) as browser:
        reading.log_in(browser, OWN)
        fences_what_hangs(lab, browser)
        vouches_for_what_is_off(lab, browser)
        rests_while_hidden(browser)
        tells_whose_view(lab, browser)
        says_how_old_it_is(lab, browser)
        expect(browser.problems == [], f"no error in the page, no report of the policy {browser.problems or ''}")


main(lost)
