"""The web UI operates Redis as a primary with a replica, and offers no action that fails on a clone."""
import json
import os
import re

import reading
from chromium import Chromium
from clone_setup import CLONES
from kit import ADDRESS, OWN, cluster
from labkit import VIP, Lab, expect, main, wait_until
from reading import SUBMIT, confirm, go
from skips import skip

REDIS_AGENT = "/usr/lib/ocf/resource.d/heartbeat/redis"
REDIS_CONFIGURATION = r"printf 'bind 0.0.0.0\nprotected-mode no\nrepl-diskless-sync-delay 0\n' >> /etc/redis/redis.conf"
DATABASE = """pcs resource create db ocf:heartbeat:redis op monitor interval=3s timeout=60s role=Promoted \
    op monitor interval=4s timeout=60s role=Unpromoted promotable notify=true ordered=true"""
LIMIT = 120


def shell(lab: Lab, script: str, node: str = "nodo1") -> str:
    return str(lab.sh(node, "sh", "-ec", script, timeout=LIMIT))


def constraints(lab: Lab) -> str:
    return shell(lab, "cibadmin -Q -o constraints")


def primary_and_replica(lab: Lab) -> tuple[str, str]:
    """Waits until Redis replicates and the cluster is idle."""
    def find() -> tuple[str, str] | None:
        for primary, replica in (lab.nodes(), lab.nodes()[::-1]):
            if re.search("role:master.*state=online", lab.sh(primary, "redis-cli", "info", "replication", check=False), re.S):
                return primary, replica
        return None
    found: tuple[str, str] = wait_until("Redis replicates", find, LIMIT, 0.5)
    wait_until("both nodes have a positive promotion score",
               lambda: len(re.findall(r'name="master-db" value="[1-9]', shell(lab, "crm_resource --wait; cibadmin -Q"))) == 2, LIMIT, 0.5)
    return found


def inspect(browser: Chromium, name: str) -> None:
    reading.look(browser, name)
    reading.picture(browser, name)


def close_dialogs(browser: Chromium) -> None:
    browser.wait("the dialogs to close", "(document.querySelector('dialog')?.dispatchEvent(new Event('cancel')), !document.querySelector('dialog'))")


def value_of(browser: Chromium, selector: str) -> str:
    browser.wait(selector, f"document.querySelector({json.dumps(selector)})")
    return str(browser.run(f"document.querySelector({json.dumps(selector)}).value"))


def check_constraint_dialogs(lab: Lab, browser: Chromium) -> None:
    go(browser, "resource/VIP")
    browser.click_text("Add colocation...")
    browser.fill("#input-other", "db-clone")
    expect(value_of(browser, "#input-other_role") == "Promoted" and not browser.run("!!document.querySelector('#input-role')"),
           "a colocation offers a role for the promotable clone only, and the default is Promoted")
    inspect(browser, "colocation-role")
    browser.click(SUBMIT)
    browser.wait_text("with Promoted db-clone", "dialog .same")
    inspect(browser, "colocation-preview")
    confirm(browser, "relevo constraint colocation add VIP with Promoted db-clone INFINITY")
    browser.click_text("Add order...")
    browser.fill("#input-other", "db-clone")
    expect(value_of(browser, "#input-other_action") == "promote", "an order waits for the promotion by default")
    inspect(browser, "order-action")
    browser.click(SUBMIT)
    confirm(browser, "relevo constraint order promote db-clone then VIP")
    lab.wait_owner(primary_and_replica(lab)[0], LIMIT)

    go(browser, "resource/db")
    browser.wait_text("VIP runs on the same node as db-clone Promoted", ".plain")
    browser.wait_text("VIP starts after db-clone is promoted", ".plain")
    inspect(browser, "database")
    browser.click("[aria-label^='Edit... colocation']")
    expect(value_of(browser, "dialog [name=other_role]") == "Promoted", "the dialog that edits a constraint shows its role")
    browser.fill("dialog [name=other_role]", "Unpromoted")
    browser.wait_text('with-rsc-role="Unpromoted"', "dialog .same")
    browser.wait_text("→", "dialog .actions")
    inspect(browser, "edit-role")
    close_dialogs(browser)
    browser.click_text("Add location...")
    expect((value_of(browser, "#input-resource"), value_of(browser, "#input-role")) == ("db-clone", "Promoted"), "a location defaults to the promoted role of the clone")
    inspect(browser, "location-role")
    close_dialogs(browser)


def check_switchover(lab: Lab, browser: Chromium) -> None:
    """The browser is connected through the virtual IP, which follows the primary."""
    primary, replica = primary_and_replica(lab)
    before = constraints(lab)
    lab.sh("client", "sh", "-c", f"printf 'set greeting hello\nwait 1 20000\n' | redis-cli -h {VIP}")
    go(browser, "resources")
    browser.click("[data-resource=db-clone] [aria-label^='Switch over']")
    browser.click(f"dialog [value='{replica}.example.com']")
    browser.wait_text(f"relevo resource move db-clone {replica}.example.com --promoted", "dialog .same")
    actions = " ".join(browser.text("dialog .actions").split())
    expect(all(text in actions for text in (f"db is demoted on {primary}", f"db is promoted on {replica}", f"VIP {primary} → {replica}")),
           f"the preview lists the demotion, the promotion and the move of the virtual IP: {actions}")
    expect(browser.run(f"document.querySelector(\"dialog [value='{primary}.example.com']\").disabled"), "the primary is not a target")
    inspect(browser, "switchover")
    browser.click(SUBMIT)
    browser.wait("the result", "document.querySelector('dialog .outcome .sign')", LIMIT)
    expect(browser.run("!!document.querySelector('dialog .outcome .good')") and constraints(lab) == before and lab.owners() == [replica],
           "when the dialog reports success, the virtual IP has moved and no constraint is left")
    expect(primary_and_replica(lab)[0] == replica and lab.sh("client", "redis-cli", "-h", VIP, "get", "greeting").strip() == "hello", "the new primary has the data")
    inspect(browser, "switchover-done")
    close_dialogs(browser)


def check_failed_switchover(lab: Lab, browser: Chromium) -> None:
    """A preference for the current primary reverts the switchover."""
    primary = re.findall(r"on: (nodo\d)\S* Promoted", shell(lab, "crm_resource --locate -r store-clone"))[0]
    go(browser, "resource/store")
    browser.click("[aria-labelledby=promotion] [aria-label^=Prefer]")
    browser.fill("dialog input", "500")
    confirm(browser, "score=500 role=Promoted")
    expect(primary not in re.findall(r"on: (nodo\d)\S* Promoted", shell(lab, "crm_resource --locate -r store-clone")), "'Prefer this node' promotes that node")
    before = constraints(lab)
    browser.click(f"[aria-labelledby=promotion] [aria-label='Switch over... {primary}']")
    browser.wait_text("will probably leave", "dialog .warnings")
    browser.click(SUBMIT)
    browser.wait("the result", "document.querySelector('dialog .outcome .sign')", LIMIT)
    expect("did not complete" in browser.text("dialog .outcome") and browser.text("dialog .note.bad") and constraints(lab) == before,
           "a switchover that is reverted is reported as a failure, and leaves no constraint")
    inspect(browser, "switchover-failed")
    close_dialogs(browser)
    browser.click(".plain [aria-label^=Delete]")
    confirm(browser, "relevo constraint delete location-store-clone")


def expect_preview(browser: Chromium, what: str) -> None:
    """Completes the open dialog with the first valid answers, and expects a preview."""
    browser.wait(f"the dialog of {what}", "document.querySelector('dialog[open]')")
    if browser.run("!!document.querySelector('#input-resource')"):
        if browser.run("!!document.querySelector('#input-other')"):
            browser.fill("#input-other", "app")
        browser.click(SUBMIT)
    elif browser.run("!!document.querySelector('dialog .choice') && !document.querySelector('dialog .choice :checked')"):
        browser.click("dialog .choice input")
    browser.wait(f"the preview of {what}", "document.querySelector('dialog .same, dialog [role=alert]')")
    assert not browser.text("dialog [role=alert]"), f"{what}: {browser.text('dialog')}"
    close_dialogs(browser)


def check_every_action(browser: Chromium) -> None:
    buttons = "[...document.querySelectorAll('main button')].filter((one) => one.innerText.endsWith('...') && one.checkVisibility())"
    offered = {}
    for name in ("ping-clone", "ping:1", "single-clone", "single", "worker-clone", "worker", "store-clone", "store", "base-clone", "base", "mount"):
        go(browser, f"resource/{name}")
        browser.wait(f"the page of {name}", f"document.querySelector('main[data-view=\"resource/{name}\"]:has(.why) #constraints')")
        offered[name] = browser.run(f"{buttons}.map((one) => one.innerText)")
        for index, label in enumerate(offered[name]):
            browser.run(f"{buttons}[{index}].click()")
            expect_preview(browser, f"'{label}' for {name}")
    expect(all("Restart..." in labels for labels in offered.values()), f"each of the {sum(map(len, offered.values()))} buttons of the clones opens a preview")
    movable = {label: [name for name, labels in offered.items() if label in labels] for label in ("Move...", "Switch over...")}
    expect(movable == {"Move...": ["single-clone", "single"], "Switch over...": ["store-clone", "store"]}, f"only a clone that can move offers it: {movable}")

    go(browser, "nodes")
    draggable = browser.run("[...document.querySelectorAll('.card[draggable=true]')].map((one) => one.innerText.split(/\\s+/).join(' ')).sort()")
    expect(draggable == ["VIP Started", "app Started", "single Started", "store Promoted"], f"only an instance that can move can be dragged: {draggable}")
    browser.run("""(() => {
      const data = new DataTransfer(), card = document.querySelector('.card[data-resource=store][draggable=true]');
      const target = document.querySelector('.card[data-resource=store][draggable=false]').closest('[data-drop]');
      for (const [name, element] of [['dragstart', card], ['drop', target]])
        element.dispatchEvent(new DragEvent(name, {dataTransfer: data, bubbles: true, cancelable: true})); })()""")
    browser.wait_text("--promoted", "dialog .same")
    close_dialogs(browser)
    for key, name in (("m", "store"), ("m", "single"), ("c", "worker"), ("c", "mount")):
        browser.focus(f".card[data-resource={name}]")
        browser.press(key)
        expect_preview(browser, f"the key {key} for {name}")


def check_actions_finish(lab: Lab, browser: Chromium) -> None:
    """The dialog must report each action as done, and the remedies must work."""
    for name in ("store", "worker", "mount"):
        go(browser, f"resource/{name}")
        browser.click_text("Restart...", "header.subject")
        confirm(browser, f"relevo resource restart {name}")
    go(browser, "resource/base")
    browser.click_text("Disable...", "header.subject")
    confirm(browser, "relevo resource disable base")
    go(browser, "resource/mount")
    browser.click_text("Enable...", "header.subject")
    confirm(browser, "relevo resource enable base")
    shell(lab, "pcs resource ban ping-clone nodo2 --wait")
    go(browser, "resource/ping")
    browser.click_text("Run here...")
    browser.wait_text("starts on nodo2", "dialog .actions")
    close_dialogs(browser)
    browser.click_text("Clear move constraints...")
    confirm(browser, "relevo resource clear ping-clone")
    for name, action in (("worker-clone", "Unclone"), ("mount", "Delete"), ("ping", "Delete")):
        go(browser, f"resource/{name}")
        browser.click_text(f"{action}...", "header.subject")
        confirm(browser, f"relevo resource {action.lower()} {name}")


def check_spanish(browser: Chromium) -> None:
    browser.click("button[lang=es]")
    go(browser, "resource/db")
    browser.wait_text("Primero db-clone se promueve", ".plain")
    for name, button, ready in (("switchover", "[aria-labelledby=promotion] [aria-label^=Cambiar]", "dialog .same"),
                                ("order", "[aria-label^='Editar... order']", "dialog .same")):
        browser.click(button)
        browser.wait(f"the dialog of the {name}", f"document.querySelector('{ready}') && !document.querySelector('.unsaid')")
        expect(reading.english_left(browser) == [], f"the {name} is in Spanish")
        inspect(browser, f"{name}-es")
        close_dialogs(browser)
    browser.click("button[lang=en]")


def test() -> None:
    if not os.path.exists(REDIS_AGENT):
        skip("the package resource-agents is missing. 'make deps-services' installs it")
    with cluster("chromium", "redis-server") as (lab, key), Chromium(f"{lab.name}-client", key, (1280, 900)) as browser:
        for node in lab.nodes():
            shell(lab, REDIS_CONFIGURATION, node)
        shell(lab, f"{CLONES}\npcs resource create app ocf:pacemaker:Dummy --wait")
        reading.log_in(browser, OWN)
        check_every_action(browser)
        check_failed_switchover(lab, browser)
        check_actions_finish(lab, browser)
        shell(lab, DATABASE)
        primary_and_replica(lab)
        check_constraint_dialogs(lab, browser)
        check_spanish(browser)
        reading.log_in(browser, ADDRESS)
        check_switchover(lab, browser)
        expect(browser.problems == [], f"the page reports no error {browser.problems or ''}")


if __name__ == "__main__":
    main(test)
