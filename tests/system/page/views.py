"""Opens every view of the web UI in light, in dark, at phone width and in Spanish, on a cluster that has had failovers.

RELEVO_PICTURES=FOLDER saves a screenshot of each view. The pictures in the manual come from there.
"""
import re

import large
import reading
from chromium import Chromium
from kit import OWN, cluster
from labkit import Lab, expect, main
from reading import go

VIEWS = ("overview", "resources", "nodes", "constraints", "fencing", "events", "failovers", "doctor", "resource/web", "new",
         *(f"settings/{tab}" for tab in ("properties", "alerts", "users", "tokens", "hosts", "backup")))
LOOKS = (("light", "light", (1280, 1030)), ("dark", "dark", (1280, 1030)), ("phone", "light", (360, 740)))

SETUP = """
pcs stonith create power fence_relevo_lab
pcs stonith level add 1 nodo3.example.com power
pcs property set stonith-enabled=true
pcs resource create storage ocf:pacemaker:Dummy --group shop --disabled
pcs resource create web ocf:pacemaker:Dummy state=/run/web op monitor interval=1s meta migration-threshold=1 --group shop
pcs resource create database ocf:pacemaker:Stateful promotable
pcs constraint location shop prefers nodo2.example.com=100
pcs constraint location database-clone rule score=10 defined site
pcs constraint colocation add VIP with shop
pcs constraint order shop then VIP
pcs alert create id=mail path=/bin/true
pcs alert recipient add mail value=ops@example.com
relevo token create prometheus --role viewer
pcs resource enable storage --wait
"""


def latest_move(resource: str) -> str:
    """Returns an expression for the newest row of the resource in the table of failovers."""
    return f"document.querySelector('.failovers tr:has(th [href$=\"/{resource}\"])')"


def milliseconds(text: str) -> float:
    found = re.fullmatch(r"([\d.]+)\s(m?)s", text.strip())
    return float(found[1]) * (1 if found[2] else 1000) if found else 0


def record_takeover_checks(lab: Lab) -> None:
    """Publishes the results now, so that the periodic checks do not change the views in the middle of a step."""
    lab.sh("nodo1", "relevo", "doctor", "--record", check=False)  # the exit code reports the worst finding


def old_addresses_still_work(browser: Chromium) -> None:
    for old, title in (("map", "Nodes"), ("settings/doctor", "Doctor"), ("now", "Overview"), ("timeline/VIP", "Events")):
        browser.run(f"location.hash = '#/{old}'")
        browser.wait_text(title, ".sidebar [aria-current]")
    expect(browser.run("document.querySelector('.filters input').value") == "VIP", "the addresses of earlier releases open the same views")


def groups_and_clones_collapse(browser: Chromium) -> None:
    go(browser, "resources")
    browser.wait_text("Group, 2 of 2 active", "[data-resource=shop]")
    browser.wait_text("Promotable clone, 3 of 3 active", "[data-resource=database-clone]")
    members = "[...document.querySelectorAll('.member')].map((one) => one.dataset.resource)"
    expect(browser.run(members) == [], "a healthy group or clone is one row")
    browser.click("[data-resource=shop] .toggle")
    expect(browser.run(members) == ["storage", "web"], "a group expands to its members in start order")
    browser.click_text("Collapse all")
    browser.fill("[type=search]", "web")
    expect(browser.run(members) == ["web"], "a search finds a member of a collapsed group")


def failure_stays_visible_until_cleanup(lab: Lab, browser: Chromium) -> None:
    go(browser, "overview")
    browser.wait_text("nodo2", "[data-resource=shop] .where")
    browser.wait("a green header", "document.querySelector('.verdict.good')")
    lab.sh("nodo1", "pcs", "constraint", "location", "shop", "prefers", "nodo3.example.com=50")
    lab.sh("nodo2", "rm", "/run/web")
    lab.wait_owner("nodo3")
    for resource in ("web", "storage", "VIP"):
        browser.wait(f"the cause of the move of {resource}", f"{latest_move(resource)}?.innerText.includes('of web on nodo2 failed')")
    browser.wait_text("Failed on nodo2", "[data-resource=web] .state")
    expect(browser.run("!document.querySelector('.verdict.good')"), "the header is not green after the recovery, because the failure is not cleared")
    for colours in ("dark", "light"):
        set_look(browser, colours, browser.size)
        browser.run("document.activeElement.blur()")
        reading.picture(browser, f"failure-{colours}")
        reading.look(browser, f"failure-{colours}")
    lab.sh("nodo1", "pcs", "resource", "meta", "shop", "resource-stickiness=200")
    lab.sh("nodo1", "pcs", "resource", "cleanup", "web")
    browser.wait("a green header after the cleanup", "document.querySelector('.verdict.good')")


def failover_is_split_into_phases(lab: Lab, browser: Chromium) -> None:
    go(browser, "failovers")
    lab.lab("pause", "nodo3")
    browser.wait("the failover of web", f"{latest_move('web')}?.innerText.includes('nodo3 → nodo2')", 60)
    detection, fencing, stop, start, total = map(milliseconds, browser.run(f"[...{latest_move('web')}.querySelectorAll('.number')].map((one) => one.innerText)"))
    # Each value is rounded to 10 ms for display.
    expect(min(detection, fencing, start) > 0 and stop == 0 and abs(detection + fencing + start - total) <= 20,
           f"the downtime after a node loss is detection, fencing and start: {detection} + {fencing} + {start} = {total} ms")
    periods = browser.run("document.querySelector('.placement [href$=\"/web\"] + svg').ariaLabel")
    expect(re.findall(r"nodo\d", periods) == ["nodo2", "nodo3", "nodo2"], f"the chart shows where web ran: {periods}")
    go(browser, "nodes")
    browser.wait("all nodes to be online", "document.querySelectorAll('.nodes .good').length === 3", 60)
    browser.wait("a line for each link", "document.querySelectorAll('.latency [class^=series][d*=L]').length === 2")


def set_look(browser: Chromium, colours: str, size: tuple[int, int]) -> None:
    browser.resize(*size)
    browser.prefer(colours)
    browser.wait(f"the {colours} theme", f"document.documentElement.dataset.colours === '{colours}'")


def check_looks(browser: Chromium, name: str) -> None:
    for look, colours, size in LOOKS:
        set_look(browser, colours, size)
        browser.run("document.activeElement.closest('dialog') || document.activeElement.blur()")
        reading.picture(browser, f"{name}-{look}")
        reading.look(browser, f"{name}-{look}")
        wrapped = browser.run("[...document.querySelectorAll('.nodes .acts')].filter((one) => one.firstChild.offsetTop !== one.lastChild.offsetTop).length")
        assert not wrapped, f"{name}-{look}: the buttons of a node do not fit on one line"
        clipped = browser.run("[...document.querySelectorAll('.panel')].filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.innerText)")
        assert not clipped, f"{name}-{look}: these panels are wider than the window: {clipped}"


def check_spanish(browser: Chromium, view: str) -> None:
    browser.click("button[lang=es]")
    browser.wait("the Spanish messages", "performance.getEntriesByName(`${origin}/manage/sentences.es.json`).length")
    browser.wait(f"{view} to have no untranslated message", "!document.querySelector('.unsaid, .properties [lang=en]')")
    assert not (left := reading.english_left(browser)), f"{view} has English labels: {left}"
    assert browser.run("document.documentElement.scrollWidth") <= 360, f"{view} is wider than a phone in Spanish"
    browser.click("button[lang=en]")


def every_view_is_accessible(lab: Lab, browser: Chromium) -> None:
    record_takeover_checks(lab)
    for view in VIEWS:
        go(browser, view)
        assert not (error := browser.text("main [role=alert]")), f"{view} shows an error: {error}"
        if view == "resources":
            browser.click_text("Expand all")
        check_looks(browser, view.removeprefix("settings/").split("/")[0])
        check_spanish(browser, view)
    go(browser, "nodes")
    browser.click("[data-node='nodo2.example.com'] button")
    browser.wait("the plan", "document.querySelector('dialog .same')")
    check_looks(browser, "preview")
    browser.press("Escape")
    set_look(browser, "light", browser.size)


def views() -> None:
    with cluster("chromium", nodes=3) as (lab, key), Chromium(f"{lab.name}-client", key) as browser:
        browser.ask("Emulation.setScrollbarsHidden", hidden=True)
        reading.log_in(browser, OWN)
        lab.sh("nodo1", "sh", "-ec", SETUP)
        record_takeover_checks(lab)
        old_addresses_still_work(browser)
        groups_and_clones_collapse(browser)
        failure_stays_visible_until_cleanup(lab, browser)
        failover_is_split_into_phases(lab, browser)
        every_view_is_accessible(lab, browser)
        large.draws_one_page_of_many_resources(browser)
        expect(browser.problems == [], f"the browser reports no script error or policy violation {browser.problems or ''}")


main(views)
