"""Checks that forms, dialogs and lists of the web UI stay correct while the cluster changes."""
import time

import reading
from chromium import Chromium
from kit import OWN, PASSWORD, Client, cluster
from labkit import Lab, expect, main, wait_until
from reading import SUBMIT, confirm, go

# The start and the stop of `slow` wait while /run/hold exists on the node.
SLOW_AGENT = """#!/bin/sh
case $1 in start|stop) while [ -e /run/hold ]; do sleep 0.1; done;; esac
case $1 in start) touch /run/slow;; stop) rm -f /run/slow;; status) [ -e /run/slow ] || exit 3;; esac
"""

# Answers each download as the server does after the time for changes has expired.
EXPIRE_PASSWORD = """window.realFetch = fetch; window.isConfirmed = false;
  window.fetch = async (path, options) => {
    if (path.endsWith('/config') && !isConfirmed) return Response.json({error: {id: 'confirm'}}, {status: 403});
    if (/confi(g|rm)$/.test(path)) isConfirmed = path.endsWith('/confirm');
    return realFetch(path, options);
  }; 0"""

# Records whether the name field has the keyboard at the moment when the login form appears.
WATCH_LOGIN_FORM = """new MutationObserver((_, observer) => {
    if (!document.querySelector('[name=user]')) return;
    window.focusOfLoginForm = document.activeElement.name ?? '';
    observer.disconnect();
  }).observe(document.body, {childList: true, subtree: true}); 0"""

# Delays one request for the user's role until sendDelayedRequest() is called, and the response to a logout until endLogout().
DELAY_REQUESTS = """window.realFetch = fetch;
  window.fetch = (path, options) => {
    if (path.endsWith('/logout')) return realFetch(path, options).then((response) => new Promise((resolve) => window.endLogout = () => resolve(response)));
    if (!path.endsWith('/me') || window.sendDelayedRequest) return realFetch(path, options);
    return new Promise((resolve) => window.sendDelayedRequest = async () => {
      const response = await realFetch(path, {...options, signal: null});
      resolve(response);
      return response.status;
    });
  }; 0"""


def prepare(lab: Lab) -> None:
    for node in lab.nodes():
        lab.sh(node, "sh", "-c", 'printf %s "$1" > /etc/init.d/slow; chmod +x /etc/init.d/slow', "-", SLOW_AGENT)
    lab.sh("nodo1", "sh", "-ec", """pcs resource create constructor ocf:pacemaker:Dummy fake=one meta constructor=x __proto__=y --force --disabled
        pcs resource create web ocf:pacemaker:Dummy state=/run/web fake=one op monitor interval=1s meta migration-threshold=1 --group shop --disabled
        pcs resource create slow lsb:slow --group shop
        pcs constraint location shop prefers nodo1.example.com=100
        pcs resource enable web --wait""")


def wait_for_value(browser: Chromium, field: str, value: str) -> None:
    browser.wait(f"'{value}' in {field}", f"document.querySelector('{field}')?.value === '{value}'")


def form_follows_later_changes(lab: Lab, browser: Chromium) -> None:
    go(browser, "resource/constructor")
    browser.fill("#field-fake", "two")
    browser.click_text("Preview change")
    confirm(browser, "fake=two")
    lab.sh("nodo1", "pcs", "resource", "update", "constructor", "fake=three")
    wait_for_value(browser, "#field-fake", "three")
    expect("Preview change" not in browser.text("main"), "after its change is applied, a form shows the next change of another user")


def edits_custom_attributes(lab: Lab, browser: Chromium) -> None:
    go(browser, "resource/constructor")
    wait_for_value(browser, "#meta-constructor", "x")
    browser.fill("#meta-__proto__", "typed")
    lab.sh("nodo1", "pcs", "resource", "meta", "constructor", "constructor=z")
    wait_for_value(browser, "#meta-constructor", "z")
    browser.click_text("Preview change")
    confirm(browser, "relevo resource meta constructor __proto__=typed")
    expect("__proto__=typed" in lab.sh("nodo1", "pcs", "resource", "config", "constructor"),
           "a custom meta attribute of any name can be edited, and the input survives a live update")


def omits_parameters_of_previous_agent(_: Lab, browser: Chromium) -> None:
    go(browser, "new")
    browser.fill("#new-id", "second")
    browser.fill("#new-agent", "ocf:heartbeat:IPaddr2")
    browser.fill("#field-ip", "172.31.0.200")
    browser.fill("#new-agent", "ocf:pacemaker:Dummy")
    wait_for_value(browser, "#field-fake", "")
    browser.click_text("Preview change")
    browser.wait_text("relevo resource create second", "dialog .same")
    expect("ip=" not in browser.text("dialog .same"), "a new resource gets no parameter of an agent that was selected earlier")


def expect_progress_while_stopping(lab: Lab, browser: Chromium, command: str) -> None:
    """Applies the open preview. Its change must stop `slow`."""
    lab.sh("nodo1", "touch", "/run/hold")
    browser.wait_text(command, "dialog .same")
    browser.click(SUBMIT)
    browser.wait_text("slow: Stopping", "main > .unseen")
    browser.wait("the response", "document.querySelector('dialog .outcome .sign')")
    done = browser.run("document.querySelectorAll('dialog .good').length")
    lab.sh("nodo1", "rm", "/run/hold")
    browser.wait("the change to finish", "document.querySelector('dialog .outcome .good')")
    expect(done == 0, f"no action of '{command}' is reported as done while the first stop is running")
    browser.click(SUBMIT)


def waits_for_restart(lab: Lab, browser: Chromium) -> None:
    go(browser, "resource/web")
    browser.fill("#field-state", "/run/web2")
    browser.click_text("Preview change")
    expect_progress_while_stopping(lab, browser, "relevo resource update web")


def waits_for_stop(lab: Lab, browser: Chromium) -> None:
    go(browser, "resource/slow")
    browser.click_text("Disable...")
    expect_progress_while_stopping(lab, browser, "relevo resource disable slow")
    lab.sh("nodo1", "pcs", "resource", "enable", "slow", "--wait")


def lists_move_below_its_cause(lab: Lab, browser: Chromium) -> None:
    go(browser, "events")
    lab.sh("nodo2", "touch", "/run/hold")
    lab.sh("nodo1", "sh", "-c", "rm /run/web*")
    browser.wait_text("web nodo1 → nodo2", ".timeline")
    lab.sh("nodo2", "sh", "-ec", "pcs resource meta constructor priority=3; rm /run/hold")
    browser.wait_text("slow nodo1 → nodo2", ".timeline")
    heading = browser.text(".timeline tr:has(.move [href$='/slow']) b")
    expect("of web on nodo1 failed" in heading, f"a failover is listed below the failure, and not below a change that was made during it: {heading}")


def offers_cleanup_only_while_needed(_: Lab, browser: Chromium) -> None:
    go(browser, "resources")
    browser.click_text("Clean up...", "[data-resource=web]")
    confirm(browser, "relevo resource cleanup web")
    browser.wait("a green header", "document.querySelector('.verdict.good')")
    go(browser, "events")
    expect("Clean up" not in browser.text(".timeline"), "a cleanup is offered until the failure is cleared")


def event_list_has_no_gap(lab: Lab, browser: Chromium) -> None:
    go(browser, "events")
    reading.set_hidden(browser, True)
    browser.wait("the stream to close", "document.querySelector('.live.stale')")
    lab.sh("nodo1", "pcs", "resource", "meta", "constructor", "note=missed")
    second = int(time.time())
    wait_until("the next second", lambda: int(time.time()) > second)  # the stream does not split the events of one second
    lab.sh("nodo1", "sh", "-ec", "for i in $(seq 101 205); do crm_attribute -n stonith-timeout -v ${i}s; done")
    reading.set_hidden(browser, False)
    browser.wait_text("205s", ".timeline")
    browser.click_text("Show older events")
    browser.wait_text("note set to missed", ".timeline")
    expect(browser.text(".timeline").count("VIP created") == 1, "after more than 100 events in a hidden tab, no event is missing or repeated")


def forgets_password(_: Lab, browser: Chromium) -> None:
    go(browser, "settings/backup")
    browser.ask("Page.setDownloadBehavior", behavior="deny")
    browser.run(EXPIRE_PASSWORD)
    browser.click_text("Download backup")
    browser.fill("[type=password]", PASSWORD)
    browser.click_text("Download backup")
    browser.wait("the prompt to close", "!document.querySelector('[type=password]')")
    browser.click_text("Download backup")
    browser.focus("[type=password]")
    expect(browser.run("window.fetch = realFetch; document.activeElement.value") == "", "the next password prompt is empty")


def warns_without_promoted_instance(lab: Lab, browser: Chromium) -> None:
    go(browser, "overview")
    lab.sh("nodo1", "sh", "-ec", """pcs resource create database ocf:pacemaker:Stateful promotable
        pcs constraint location database-clone rule role=Promoted score=-INFINITY not_defined site""")
    browser.wait_text("database-clone has no promoted instance", "main")
    expect(browser.run("!document.querySelector('.verdict.good, [data-resource=database-clone] .good')"), "a clone without a promoted instance is not green")


def changes_user(lab: Lab, browser: Chromium) -> None:
    lab.sh("nodo1", "sh", "-ec", f"useradd -M -G haclient olga; echo olga:{PASSWORD} | chpasswd")
    go(browser, "nodes")
    browser.run(WATCH_LOGIN_FORM)
    browser.run(DELAY_REQUESTS)
    browser.wait("a request for the role", "window.sendDelayedRequest")
    browser.click(".bar .tools button:last-child")
    browser.fill("[name=user]", "olga")
    expect(browser.run("focusOfLoginForm") == "user", "the name field has the keyboard as soon as the login form appears")
    browser.fill("[type=password]", PASSWORD)
    browser.press("Enter")
    browser.wait_text("Standby...", ".nodes")
    expect(browser.run("sendDelayedRequest()") == 401, "the server refuses a late request of the previous user")
    browser.run("window.fetch = realFetch; endLogout()")
    lab.sh("nodo1", "pcs", "resource", "create", "after_login", "ocf:pacemaker:Dummy")
    browser.wait("the new resource or the login form", "document.querySelector('.login') || document.body.innerText.includes('after_login')")
    expect(browser.run("!document.querySelector('.login')"), "neither that refusal nor a late response to the logout ends the new session")


def follows_role_change(lab: Lab, browser: Chromium) -> None:
    expect("Stop..." not in browser.text(".nodes"), "an operator has no button of an administrator")
    client = Client(lab, browser.key)
    assert client.api("roles", {"user": "olga", "role": "viewer"}, client.log_in()).status == 200
    browser.wait("the buttons to disappear", "!document.querySelector('.nodes button')", 40)
    expect("online" in browser.text(".nodes"), "an operator who becomes a viewer loses the buttons without a reload")


STEPS = (form_follows_later_changes, edits_custom_attributes, waits_for_restart, omits_parameters_of_previous_agent, forgets_password,
         event_list_has_no_gap, waits_for_stop, lists_move_below_its_cause, offers_cleanup_only_while_needed, warns_without_promoted_instance,
         changes_user, follows_role_change)


def updates() -> None:
    with cluster("chromium", "curl") as (lab, key), Chromium(f"{lab.name}-client", key) as browser:
        prepare(lab)
        reading.log_in(browser, OWN)
        for step in STEPS:
            step(lab, browser)
        expect(browser.problems == [], f"the browser reports no script error or policy violation {browser.problems or ''}")


if __name__ == "__main__":
    main(updates)
