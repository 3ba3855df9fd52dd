"""The web page against a real cluster, with a browser in the client's host: numbers 1 to 6, 8, 13 and 14 of its specification.

What keeps others out is in guards.py, whether everybody can read and use the page in reading.py.
And when the node that serves the page loses power, the page is live again by itself, with everybody still logged in and
nothing typed lost.

RELEVO_PICTURES=FOLDER keeps pictures of the views. RELEVO_AXE=axe.min.js looks for more barriers.
"""
import json
import re
import time

import reading
from chromium import Chromium
from kit import ADDRESS, VIP, Client, Login, changes, cluster
from labkit import expect, main, wait_until
from reading import go, look


def loads(browser):
    begun = time.monotonic()
    reading.log_in(browser)
    # The icon is loaded last, by the browser itself.
    expect(all(one.startswith(f"{ADDRESS}/") for one in browser.requests), f"1: all {len(browser.requests)} requests go to the page's own address")
    # API responses do not count, because it depends on the timing how many of them have arrived by now.
    files = {address: size for address, size in browser.sizes.items() if address.startswith(f"{ADDRESS}/manage")}
    expect(f"{ADDRESS}/manage/app.js" in files and sum(files.values()) <= 75_000, f"1: the page's files have at most 75 kB: {files}")
    print(f"     first data {time.monotonic() - begun:.1f} s after the first request, two logins among them")


def other(lab, holder):
    return next(node for node in lab.nodes() if node != holder)


def tells_what_is_where(lab, browser):
    holder = lab.wait_one_owner()
    browser.wait_text(holder, "[data-resource=VIP] .where")
    browser.wait("the uptime", "/^\\d/.test(document.querySelector('[data-resource=VIP] .uptime').innerText)")
    answer = json.loads(lab.sh("nodo1", "relevo", "simulate", "--kill", f"{holder}.example.com", "--json"))
    after = next(one["after"] for one in answer["resources"] if one["resource"] == "VIP")
    successor = re.fullmatch(r"Started (\w+)\.example\.com", after).group(1)
    browser.wait_text(successor, "[data-resource=VIP] .target")


def follows_the_shell(lab, browser):
    holder = lab.wait_one_owner()
    successor = other(lab, holder)
    browser.run("window.mark = 1")
    lab.sh(holder, "pcs", "node", "standby", f"{holder}.example.com")
    browser.wait_text(successor, "[data-resource=VIP] .where")
    browser.run("location.hash = '#/events'")
    browser.wait(f"the move from {holder} with its duration, its reasons and who wanted it", f"""
      [...document.querySelectorAll('.timeline tbody tr')].map((one) => one.innerText).some((text) =>
        /standby[^]*VIP {holder} → {successor}\\s(Cause\\s.*standby\\s)?Placement\\s{successor} was the only eligible node\\sDowntime\\s[\\d.]+\\sm?s/.test(text) && text.includes('root'))""")
    asked = [one for one in browser.requests if "/events" in one]
    expect(browser.run("window.mark") == 1 and not asked, f"4: after 'pcs node standby' card and timeline follow without a reload or a request {asked or ''}")
    lab.sh(holder, "pcs", "node", "unstandby", f"{holder}.example.com")


def changes_from_the_page(lab, browser):
    holder = lab.wait_one_owner()
    # Without a delay, the move can end between two updates of the page.
    lab.sh(holder, "pcs", "resource", "update", "VIP", "op", "start", "timeout=20s", "start-delay=2s")
    successor, before = other(lab, holder), changes(lab)
    go(browser, "nodes")
    browser.wait_text("online", f"[data-node='{successor}.example.com']")
    planned = re.findall(r"~ move (\S+) from (\w+)\S* to (\w+)", lab.sh(holder, "pcs", "node", "standby", holder, "--plan"))
    browser.click(f"[data-node='{holder}.example.com'] button")
    browser.wait_text(f"relevo node standby {holder}", "dialog")
    seen = [tuple(re.findall(r"[\w-]+", text)[:3]) for text in browser.run("[...document.querySelectorAll('dialog .actions li')].map((one) => one.innerText)")]
    expect(planned == seen and len(seen) > 0, f"5: the preview lists what 'pcs node standby --plan' lists: {seen} {'' if planned == seen else planned}")
    look(browser, "preview")
    browser.press("Escape")
    browser.wait("the preview to close", "!document.querySelector('dialog')")
    expect(changes(lab) == before, "5: looked at and cancelled: the configuration is as it was")
    browser.click(f"[data-node='{holder}.example.com'] button")
    browser.wait_text("VIP", "dialog .actions")
    browser.run("""{ const send = window.fetch;
      window.fetch = (path, options) => path.endsWith('/apply') ? (window.fetch = send, Promise.reject(new TypeError())) : send(path, options); } 0""")
    browser.click("dialog footer .main")
    browser.wait_text("may not have been applied", "dialog")
    browser.wait("the new preview", "document.querySelector('dialog footer .main')?.disabled === false")
    expect("is moving" not in browser.run("document.getElementById('main').innerText"), "after a lost request, the web UI announces no move")
    browser.run("""window.told = ''; new MutationObserver(() => window.told += document.getElementById('main').innerText)
      .observe(document.getElementById('main'), {childList: true, subtree: true}); 0""")
    browser.click("dialog footer .main")
    browser.wait("the web UI to show the destination node of its virtual IP", f"window.told.includes('The virtual IP is moving to {successor}')")
    lab.wait_owner(successor)
    browser.wait("the same sheet to say that it is done", "document.querySelector('dialog .outcome .good')", 30)
    expect(changes(lab) == before + 1, "5: confirmed: the address moves, the sheet says when it is done, and the configuration has changed once")
    browser.click("dialog footer .main")
    lab.sh(holder, "pcs", "resource", "update", "VIP", "op", "start", "timeout=20s")
    lab.sh(holder, "pcs", "node", "unstandby", f"{holder}.example.com")


def moves_by_dragging(lab, browser):
    successor = other(lab, lab.wait_one_owner())
    go(browser, "nodes")
    browser.run(f"""(() => {{
      const data = new DataTransfer();
      for (const [name, where] of [['dragstart', ".card[data-resource=VIP]"], ['drop', "[data-drop='{successor}.example.com']"]])
        document.querySelector(where).dispatchEvent(new DragEvent(name, {{dataTransfer: data, bubbles: true, cancelable: true}})); }})()""")
    browser.wait_text(f"relevo resource move VIP {successor}", "dialog .same")
    browser.press("Escape")


def notices_other_changes(lab, browser):
    """What was looked at is what is done, or nothing is."""
    holder = lab.wait_one_owner()
    successor = other(lab, holder)
    browser.wait_text("online", f"[data-node='{successor}.example.com']")
    browser.click(f"[data-node='{holder}.example.com'] button")
    browser.wait_text(successor, "dialog .actions")
    lab.sh(holder, "pcs", "node", "standby", f"{successor}.example.com")
    before = changes(lab)
    browser.click("dialog footer .main")
    browser.wait("another preview, with the reason", "document.querySelector('dialog [role=alert]')")
    browser.wait_text("No other node can run", "dialog .warnings")
    expect(browser.run("document.querySelector('dialog footer .main').disabled"), "what would end the service asks for the node's name")
    expect(changes(lab) == before, "6: somebody else's change between preview and confirmation: nothing is done, the new outcome is shown")
    browser.press("Escape")
    lab.sh(holder, "pcs", "node", "unstandby", f"{successor}.example.com")


def makes_resources(lab, browser):
    """One that cannot start, while fencing is on by mistake."""
    lab.sh("nodo1", "pcs", "property", "set", "stonith-enabled=true")
    go(browser, "overview")
    browser.wait_text("no fence device is configured", "[aria-labelledby=urgent]")
    browser.click("[aria-labelledby=urgent] .acts button")
    browser.wait_text("relevo property set stonith-enabled=false", "dialog")
    browser.click("dialog footer .main")
    browser.wait("the trouble to be over", "!document.querySelector('[aria-labelledby=urgent]')")
    browser.press("Escape")
    go(browser, "new")
    browser.click("main form .main")
    browser.wait("the field without an agent", "document.activeElement.id === 'new-agent' && document.activeElement.ariaInvalid === 'true'")
    browser.type("ocf:pacemaker:Dummy")
    browser.wait("the agent's own fields", "document.getElementById('field-state')")
    for field, text in (("new-id", "broken"), ("field-state", "/no/such/folder/state")):
        browser.run(f"document.getElementById('{field}').closest('details')?.setAttribute('open', ''); document.getElementById('{field}').focus()")
        browser.type(text)
    browser.click("main form .main")
    browser.wait_text("relevo resource create broken", "dialog")
    browser.click("dialog footer .main")
    browser.wait("the sheet to say that it has failed", "document.querySelector('dialog .outcome .bad')", 30)
    browser.run("history.back()")
    browser.wait("the way back to close the sheet", "!document.querySelector('dialog')")
    go(browser, "events")
    browser.run("""(() => { const kind = document.querySelector('.filters select'); kind.value = 'failure';
      kind.dispatchEvent(new Event('change', {bubbles: true})); })()""")
    browser.wait("nothing but failures", "[...document.querySelectorAll('.timeline tbody tr')].every((one) => /failed|lost/.test(one.innerText))")
    look(browser, "failures")
    reading.picture(browser, "failures")
    browser.click(".timeline tbody tr button")
    browser.wait_text("relevo resource cleanup broken", "dialog")
    browser.press("Escape")
    lab.sh("nodo1", "pcs", "resource", "delete", "broken")


def counts_failures(lab, browser):
    lab.sh("nodo1", "pcs", "resource", "create", "shaky", "ocf:pacemaker:Dummy", "state=/run/shaky", "op", "monitor", "interval=1s", "meta", "migration-threshold=3", "--wait")
    go(browser, "events")
    for numbers in ("1", "2.*1"):
        for node in lab.nodes():
            lab.sh(node, "rm", "-f", "/run/shaky")
        browser.wait(f"the failures {numbers}", f"""/^{numbers}$/.test([...document.querySelector('.timeline').innerText
          .matchAll(/shaky on \\S+ failed: .* \\(failure (\\d), migration-threshold 3\\)/g)].map((one) => one[1]).join(' '))""")
    lab.sh("nodo1", "pcs", "resource", "delete", "shaky")


def binds_resources(lab, browser):
    """Two resources that belong together; then the opposite is looked at."""
    for name in ("database", "shop"):
        lab.sh("nodo1", "pcs", "resource", "create", name, "ocf:pacemaker:Dummy")
    for one, score, another in (("shop", "INFINITY", "database"), ("database", "-INFINITY", "shop")):
        go(browser, f"resource/{one}")
        browser.click_text("Add colocation...")
        browser.fill("#input-score", score)
        browser.fill("#input-other", another)
        browser.click("dialog footer .main")
        browser.wait_text(f"relevo constraint colocation add {one} with {another}", "dialog")
        if score == "INFINITY":
            browser.click("dialog footer .main")
            browser.wait("the resources to be bound", "document.querySelector('dialog .outcome .good')", 30)
            browser.click("dialog footer .main")
    browser.wait_text("contradict each other", "dialog .warnings")
    browser.press("Escape")
    browser.wait("the form to return with its values", "document.querySelector('dialog[open] #input-other')?.value === 'shop'")
    browser.click_text("Cancel", "dialog")
    browser.click_text("Prefer this node...")
    browser.wait_text("=INFINITY", "dialog .same")
    browser.type("50")
    browser.wait_text(".example.com=50", "dialog .same")
    browser.press("Escape")


def edits_constraints(lab, browser):
    """The one that binds the shop to its database."""
    def bond():
        element = re.search(r'<rsc_colocation [^>]*rsc="shop"[^>]*>', lab.sh("nodo1", "cibadmin", "-Q")).group(0)
        return dict(re.findall(r'([\w-]+)="([^"]*)"', element))

    before = bond()
    go(browser, "resource/shop")
    browser.click(".plain button")
    browser.wait("the score that it has", "document.querySelector('dialog input')?.value === 'INFINITY'")
    browser.focus("dialog input")
    browser.type("much")
    browser.wait("what is wrong with it, at the field", "document.querySelector('dialog input[aria-invalid=true]') && document.querySelector('#score-fault b')")
    expect(browser.run("document.querySelectorAll('dialog [role=alert]').length") == 1, "a score that is none is told at its field, and nowhere else")
    browser.run("document.querySelector('dialog input').select()")
    browser.type("50")
    browser.wait_text('score="50"', "dialog .same")
    reading.picture(browser, "constraint")
    look(browser, "constraint")
    command = browser.text("dialog .same code")
    browser.press("Escape")
    lab.sh("nodo1", "sh", "-c", command)
    expect(bond() == before | {"score": "50"}, "the command that the page shows does the same")
    browser.wait_text("(score 50)", ".plain")
    browser.click(".plain button")
    browser.focus("dialog input")
    browser.type("INFINITY")
    browser.wait_text('score="INFINITY"', "dialog .same")
    browser.click("dialog footer .main")
    browser.wait("the change to be done", "document.querySelector('dialog .outcome .good')", 30)
    browser.press("Escape")
    expect(bond() == before, "a constraint gets another score, and keeps its id")


# Keeps what is asked of the server, and how many of these questions are open at once: answers take their time.
SLOW_PLANS = """(() => {
  let open = 0;
  Object.assign(window, {asked: [], most: 0, quick: fetch});
  window.fetch = async (path, more) => {
    if (!path.endsWith('/plan')) return quick(path, more);
    asked.push(JSON.parse(more.body).parameters.ip);
    most = Math.max(most, ++open);
    const answer = await quick(path, more);
    await new Promise((done) => setTimeout(done, 1500));
    open--;
    return answer; }; })()"""


def tells_faults_at_fields(browser):
    """What only the server can know: an address that a host has. It says so while somebody types, and in the preview."""
    go(browser, "new")
    browser.run("document.getElementById('new-agent').focus()")
    browser.type("ocf:heartbeat:IPaddr2")
    browser.wait("the agent's own fields", "document.getElementById('field-ip')")
    browser.run(SLOW_PLANS)
    for field, text in (("new-id", "second"), ("field-ip", "172.31.0.119")):
        browser.run(f"document.getElementById('{field}').focus()")
        browser.type(text)
    browser.wait("the first question", "asked.length === 1")
    browser.run("document.getElementById('field-ip').select()")
    browser.type("172.31.0.11")
    browser.wait_text("172.31.0.11", "#field-ip-about .alarm")
    asked = browser.run("[most, ...asked]")
    expect(asked == [1, "172.31.0.119", "172.31.0.11"], f"what is typed is checked by the server, one question at a time {asked}")
    expect(browser.run("!document.querySelector('dialog') && document.activeElement.id === 'field-ip'"), "its answer stands at the field, and disturbs nobody")
    browser.run("window.fetch = quick; 0")
    browser.focus("#new-id")
    browser.click("main form .main")
    browser.wait("the preview to lead back to the field", "!document.querySelector('dialog') && document.activeElement.id === 'field-ip'")
    reading.picture(browser, "fault")
    expect("172.31.0.11" in browser.text("#field-ip-about .alarm"), "what the server has against a value stands at its field, and the field is ready")
    browser.type("9")
    browser.wait("the fault to be over with another value", "!document.querySelector('#field-ip-about .alarm')")
    browser.run("document.getElementById('field-ip').select()")
    browser.type("172.31.0.200")
    browser.click("main form .main")
    browser.wait_text("certificate does not cover 172.31.0.200", "dialog .warnings")
    browser.press("Escape")


def changes_options(browser):
    go(browser, "resource/VIP")
    field = "document.getElementById('meta-resource-stickiness')"
    browser.wait("what the cluster can be told of it", field)
    browser.run(f"{field}.closest('details')?.setAttribute('open', ''); {field}.focus()")
    browser.type("50")
    browser.click("form:has(#meta-resource-stickiness) > .main")
    browser.wait_text("relevo resource meta VIP resource-stickiness=50", "dialog")
    browser.press("Escape")
    # It gives the keyboard back to where it was.
    browser.wait("the preview to close", "!document.querySelector('dialog')")
    browser.run("document.querySelector('.code').closest('details').open = true; document.querySelector('.code input').select()")
    browser.type("soon")
    browser.click(".code button")
    browser.wait_text("The value must be a duration", ".code .alarm")
    browser.wait("the field to be ready for another one", "!document.querySelector('dialog') && document.activeElement.matches('.code input[aria-invalid=true]')")
    browser.run("document.activeElement.select()")
    browser.type("7s")
    browser.wait("the fault to be over with another value", "!document.querySelector('.code .alarm')")
    browser.click(".code button")
    browser.wait_text("relevo resource update VIP op monitor interval=7s", "dialog")
    reading.look(browser, "operation")
    browser.press("Escape")
    browser.click("header.subject > a")
    browser.wait("the timeline of this resource alone", "document.querySelector('.filters input')?.value === 'VIP' && document.querySelector('.timeline tbody tr')")


def tells_broken_links(lab, browser):
    """The cluster itself has nothing to say of it: everything runs."""
    node = other(lab, lab.wait_one_owner())
    go(browser, "nodes")
    browser.wait_text("2 of 2 up", f"[data-node='{node}.example.com']")
    lab.lab("link-down", node, "1")
    browser.wait_text("1 of 2 up", f"[data-node='{node}.example.com']")
    go(browser, "overview")
    browser.wait_text(f"No connection to {node}", "[aria-labelledby=risks]")
    lab.lab("link-up", node, "1")
    browser.wait("the link to be back", "!document.querySelector('[aria-labelledby=risks]').innerText.includes('No connection')")


def advises_on_warnings(lab, browser):
    """One that is rare: the program of an alert is missing."""
    lab.sh("nodo1", "pcs", "alert", "create", "id=nobody", "path=/no/such/program")
    risk = "[...document.querySelectorAll('[aria-labelledby=risks] li')].find((one) => one.innerText.includes('/no/such/program'))"
    browser.wait("the warning, with its next step", f"{risk}?.querySelector('details')")
    browser.run(f"{risk}.querySelector('summary').click()")
    browser.wait("what to do", f"{risk}?.innerText.includes('relevo alert test')")
    lab.sh("nodo1", "pcs", "alert", "delete", "nobody")
    browser.wait("the warning to end by itself", f"!{risk}")


def shows_a_whole_span(lab, browser):
    """The newest 100 events come by themselves, the others are asked for."""
    known = browser.run("""fetch('/relevo/v1/events?limit=1000', {headers: {'X-Relevo-Key': localStorage.getItem('relevo.key')}})
      .then((answer) => answer.json()).then((answer) => answer.events.length)""")
    lab.sh("nodo1", "sh", "-c", f"for i in $(seq {known} 130) 999; do pcs property set stonith-timeout=${{i}}s; done")
    go(browser, "events")
    browser.wait("the newest change", "document.querySelector('.timeline').innerText.includes('999s')")
    go(browser, "overview")  # an open view would keep its previous state
    go(browser, "events")
    expect("VIP created" not in browser.text(".timeline"), "the timeline begins with the newest events")
    browser.click(".spans button")
    browser.wait_text("VIP created", ".timeline")


def gives_roles(browser):
    go(browser, "settings/users")
    browser.click_text("Assign role...")
    browser.wait("the field for the name", "document.activeElement.matches('dialog input')")
    for role in ("admin", "viewer"):
        browser.run(f"""(() => {{ const field = document.querySelector('dialog select'); field.value = '{role}';
          field.dispatchEvent(new Event('change', {{bubbles: true}})); }})()""")
        if role == "admin":
            browser.wait_text("can run programs as root on every node", "dialog")
    browser.type("vera")
    look(browser, "roles")
    browser.click("dialog footer .main")
    browser.wait_text("vera", ".users")
    expect(browser.text(".users tbody").split() == ["vera", "Viewer", "Edit..."], "an administrator assigns the Viewer role")


def lets_hosts_in(browser):
    go(browser, "settings/hosts")
    browser.wait("what both hosts say", "document.querySelectorAll('.hosts .good').length === 2")
    browser.click_text("Add host...")
    browser.focus("#input-address")
    look(browser, "hosts")
    browser.click("dialog footer .main")
    browser.wait_text("relevo vip join nodo", "dialog .same")
    reading.picture(browser, "hosts")
    browser.press("Escape")


def stops_and_starts_a_host(lab, browser):
    """The very host that the page comes from."""
    node = lab.wait_one_owner()
    go(browser, "nodes")
    browser.click(f"[data-node='{node}.example.com'] [aria-label^=Stop]")
    browser.wait_text("VIP", "dialog .actions")
    look(browser, "stop")
    expect(browser.run("document.querySelector('dialog footer .main').disabled"), "who stops the cluster on a host types its name")
    browser.focus("dialog form input")
    browser.type(node)
    browser.click("dialog footer .main")
    browser.wait_text("Stopped", "dialog .outcome", 60)
    lab.wait_owner(other(lab, node))
    browser.press("Escape")
    go(browser, "overview")
    browser.wait_text(node, "[aria-labelledby=urgent]")
    browser.click("[aria-labelledby=urgent] .acts button")
    browser.click("dialog footer .main")
    browser.wait("the host to be online again", f"document.querySelector('[data-node=\"{node}.example.com\"] .good')", 60)
    browser.press("Escape")


def survives_its_host(lab, browser):
    holder = lab.wait_one_owner()
    go(browser, "resource/VIP")
    browser.wait("the form", "document.getElementById('field-nic')")
    browser.run("document.getElementById('field-nic').closest('details')?.setAttribute('open', ''); document.getElementById('field-nic').focus()")
    browser.type("typed before")
    lab.lab("power-off", holder)
    # Where the other host is quick, the page never has to say that it has no answer.
    browser.wait_text(other(lab, holder), ".status .where", 60)
    browser.wait("the page to be live again", "!document.querySelector('.lost')")
    expect(browser.run("document.getElementById('field-nic').value") == "typed before",
           "the holder loses power: live again by itself, still logged in, and nothing typed is lost")
    go(browser, "overview")
    browser.wait_text(holder, "[aria-labelledby=urgent]")
    look(browser, "node-lost")
    lab.lab("power-on", holder)


def logs_out(lab, browser, client):
    browser.reload()
    browser.wait("the page after a reload, still logged in", "document.querySelector('.bar .verdict')")
    with browser.other_tab(f"{ADDRESS}/manage"):
        browser.wait("a second tab, logged in, too", "document.querySelector('.bar .verdict')")
    cookie = next(one for one in browser.ask("Network.getCookies", urls=[ADDRESS])["cookies"] if one["name"] == "__Host-relevo")
    login = Login(f"__Host-relevo={cookie['value']}", browser.run("localStorage.getItem('relevo.key')"))
    expect(client.api("me", login=login).status == 200, "2: a reload and a second tab keep the login")
    browser.click(".bar .tools button:last-child")
    browser.wait("the login page", "document.querySelector('.login')")
    browser.resize(360, 740)
    look(browser, "login-360")
    wait_until("the old cookie and key to be refused", lambda: all(client.api("me", login=login, to=host).status == 401 for host in (VIP, "172.31.0.11", "172.31.0.12")))


def shows_all_and_changes_nothing(lab, browser):
    """To who may only look; the role was given above."""
    for node in lab.nodes():
        lab.sh(node, "sh", "-c", "useradd -M vera 2>/dev/null; echo vera:veravera | chpasswd")
    browser.resize(*browser.size)
    browser.focus("[name=user]")
    browser.type("vera")
    browser.press("Tab")
    browser.type("veravera")
    browser.press("Enter")
    browser.wait("the cluster state", "document.querySelector('.verdict')")
    for view in ("overview", "resources", "nodes", "constraints", "fencing", "settings/properties", "settings/alerts", "settings/tokens", "resource/VIP"):
        go(browser, view)
        open_for_changes = browser.run("[...document.querySelectorAll('main :is(button:not(.spans *, .pager *, .sort), input:not([readonly], [type=search]), select:enabled)')].map((one) => one.outerHTML)")
        expect(open_for_changes == [], f"a viewer finds nothing to change in {view} {open_for_changes or ''}")


def page():
    with cluster("chromium", "curl", links=2) as (lab, key), Chromium(f"{lab.name}-client", key) as browser:
        loads(browser)
        tells_what_is_where(lab, browser)
        follows_the_shell(lab, browser)
        changes_from_the_page(lab, browser)
        moves_by_dragging(lab, browser)
        notices_other_changes(lab, browser)
        reading.works_by_keyboard(browser, lab.wait_one_owner())
        reading.has_keys(browser)
        binds_resources(lab, browser)
        edits_constraints(lab, browser)
        tells_faults_at_fields(browser)
        changes_options(browser)
        makes_resources(lab, browser)
        counts_failures(lab, browser)
        reading.shows_text_as_text(lab, browser)
        reading.speaks_spanish(browser)
        tells_broken_links(lab, browser)
        advises_on_warnings(lab, browser)
        shows_a_whole_span(lab, browser)
        gives_roles(browser)
        lets_hosts_in(browser)
        stops_and_starts_a_host(lab, browser)
        survives_its_host(lab, browser)
        logs_out(lab, browser, Client(lab, key))
        shows_all_and_changes_nothing(lab, browser)
        expect(browser.problems == [], f"no error in the page, no report of the policy {browser.problems or ''}")


main(page)
