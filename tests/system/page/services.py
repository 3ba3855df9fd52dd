"""The web UI adds a service under systemd, edits and operates it, shows its logs, and removes it."""
import clones
import reading
from chromium import Chromium
from clones import close_dialogs, shell, value_of
from kit import OWN, cluster
from labkit import Lab, expect, main
from reading import SUBMIT, go

SERVICE_ADDRESS = "172.31.0.120"
SECOND_ADDRESS = "172.31.0.121"
PANEL = "[aria-labelledby=services]"
FILE_PANEL = "[aria-labelledby=files]"
DESKTOP, PHONE = (1280, 900), (360, 740)
BROKEN_FILE = "/etc/nginx/conf.d/broken.conf"
LIMIT = 120


def inspect(browser: Chromium, name: str) -> None:
    clones.inspect(browser, name)
    browser.resize(*PHONE)
    browser.wait(f"{name} to fit on a phone", f"document.documentElement.scrollWidth <= {PHONE[0]}")
    reading.picture(browser, f"{name}-phone")
    browser.resize(*DESKTOP)


def open_form(browser: Chromium, label: str = "New service...", **values: str) -> None:
    go(browser, "resources")
    browser.click_text(label)
    for name, value in ({"units": "nginx", "vips": SERVICE_ADDRESS} | values).items():
        browser.fill(f"#input-{name}", value)


def preview(browser: Chromium) -> str:
    browser.click(SUBMIT)
    browser.wait("the preview", "document.querySelector('dialog .same, dialog [role=alert]')", LIMIT)
    return str(browser.text("dialog"))


def apply(browser: Chromium) -> str:
    browser.click(SUBMIT)
    browser.wait("the result", "document.querySelector('dialog .outcome .good, dialog [role=alert]')", LIMIT)
    assert not browser.text("dialog [role=alert]"), browser.text("dialog")
    return str(browser.text("dialog"))


def enabled_states(lab: Lab) -> list[str]:
    return [lab.sh(node, "systemctl", "is-enabled", "nginx", check=False).strip() for node in lab.nodes()]


def check_refusals(lab: Lab, browser: Chromium) -> None:
    open_form(browser, storage="shared", device="/dev/shared", directory="/srv/www", fstype="ext4")
    inspect(browser, "service-form-storage")
    expect("fencing" in preview(browser), "a shared file system is refused without fencing")
    close_dialogs(browser)
    shell(lab, f"echo nonsense > {BROKEN_FILE}", "nodo2")
    open_form(browser, units="nginx worker", vips=f"{SERVICE_ADDRESS}, {SECOND_ADDRESS}", checks="http /\ntcp 80")
    inspect(browser, "service-form")
    text = preview(browser)
    expect("nodo1 passed the checks" in text and "nodo2 failed a check" in text and browser.run(f"document.querySelector('{SUBMIT}').disabled"),
           "the preview names the node with a broken configuration, and offers no addition")
    inspect(browser, "service-refused")
    shell(lab, f"rm {BROKEN_FILE}", "nodo2")
    browser.click_text("Cancel", "dialog")
    browser.wait("the form to return with its values", "document.querySelector('dialog[open] #input-units')?.value === 'nginx worker'")


def check_addition(lab: Lab, browser: Chromium) -> None:
    text = preview(browser)
    command = browser.text("dialog .same code")
    expect(command == f"relevo service add nginx worker --vip {SERVICE_ADDRESS} --vip {SECOND_ADDRESS} --check 'http /' --check 'tcp 80'"
           and "nodo2 passed the checks" in text and enabled_states(lab) == ["enabled"] * 2, "the preview checks both nodes, and changes nothing")
    inspect(browser, "service-preview")
    text = apply(browser)
    [owner] = lab.owners(SERVICE_ADDRESS)
    expect(owner in text and "nginx" in lab.sh("client", "curl", "-si", f"http://{SERVICE_ADDRESS}/") and enabled_states(lab) == ["disabled"] * 2,
           "the result names the node, nginx answers on the address, and the unit is disabled at boot")
    inspect(browser, "service-added")
    browser.click(SUBMIT)
    browser.wait_text("Running", PANEL)
    expect(all(part in browser.text(PANEL) for part in ("worker.service", "worker-helper.service", SECOND_ADDRESS)), "the list shows the members and the addresses")
    inspect(browser, "service-list")
    before = shell(lab, "cibadmin -Q -o configuration")
    shell(lab, command)
    expect(shell(lab, "cibadmin -Q -o configuration") == before, "the equivalent command describes the same service")


def main_process(lab: Lab) -> str:
    [owner] = lab.owners(SERVICE_ADDRESS)
    return str(shell(lab, "systemctl show --value -p MainPID nginx", owner)).strip()


def check_edit(lab: Lab, browser: Chromium) -> None:
    process = main_process(lab)
    browser.click_text("Edit...", PANEL)
    expect(value_of(browser, "#input-units") == "nginx.service worker.service", "the form has the current settings")
    inspect(browser, "service-edit")
    for name, value in (("vips", SERVICE_ADDRESS), ("checks", ""), ("stop_timeout", "5min"), ("local_files", "/srv/my files\n*.db")):
        browser.fill(f"#input-{name}", value)
    text = preview(browser)
    expect(browser.text("dialog .same code") == f"relevo service update nginx --stop-timeout 5min --vip {SERVICE_ADDRESS} --check none"
           " --local-files '/srv/my files' --local-files '*.db'"
           and "nodo2 passed the checks" in text and lab.owners(SECOND_ADDRESS), "the preview has only the changed settings, and changes nothing")
    inspect(browser, "service-edit-preview")
    apply(browser)
    expect(not lab.owners(SECOND_ADDRESS) and main_process(lab) == process, "the edit removes the address without a restart")
    close_dialogs(browser)
    browser.wait("the list to lose the address", f"!document.querySelector('{PANEL}').innerText.includes('{SECOND_ADDRESS}')")
    browser.click_text("Edit...", PANEL)
    expect(value_of(browser, "#input-local_files") == "/srv/my files\n*.db", "the form has the new settings")
    close_dialogs(browser)


def act(browser: Chromium, action: str) -> None:
    browser.click_text(f"{action.title()}...", PANEL)
    browser.wait_text(f"relevo service {action} nginx", "dialog .same")
    inspect(browser, f"service-{action}")
    apply(browser)
    close_dialogs(browser)


def check_actions(lab: Lab, browser: Chromium) -> None:
    owners = lab.owners(SERVICE_ADDRESS)
    act(browser, "move")
    process = main_process(lab)
    expect(lab.owners(SERVICE_ADDRESS) != owners and process != "0", "the service moves")
    act(browser, "restart")
    expect(main_process(lab) not in (process, "0"), "the service restarts")
    act(browser, "stop")
    expect(main_process(lab) == "0", "the service stops")
    act(browser, "start")
    expect(main_process(lab) != "0", "the service starts")
    shell(lab, "relevo service override nginx", owners[0])
    browser.wait_text("override", PANEL, 60)
    inspect(browser, "service-notice")
    shell(lab, "relevo service override nginx --end", owners[0])


def check_logs(browser: Chromium) -> None:
    browser.click_text("Logs", PANEL)
    browser.wait_text("nginx.service", ".journal")
    expect(all(part in browser.text(".journal") for part in ("nodo1", "nodo2", "worker-helper")), "the log has all nodes and all members")
    inspect(browser, "service-logs")
    browser.fill(".filters select", "nodo2.example.com")
    browser.wait("the log of one node", "document.querySelector('.journal')?.innerText.includes('nodo1') === false")
    go(browser, "resources")


def check_declared_files(lab: Lab, browser: Chromium) -> None:
    [owner] = lab.owners(SERVICE_ADDRESS)
    shell(lab, "relevo service update nginx --files /etc/nginx", owner)
    for part in ("/etc/nginx", "nodo1: ", "nodo2: "):
        browser.wait_text(part, FILE_PANEL, LIMIT)
    shell(lab, "relevo service update nginx --files none", owner)
    browser.wait("the list of files to disappear", f"!document.querySelector('{FILE_PANEL}')", LIMIT)


def check_removal(lab: Lab, browser: Chromium) -> None:
    browser.click_text("Remove...", PANEL)
    browser.wait_text("relevo service remove nginx", "dialog .same")
    inspect(browser, "service-remove")
    apply(browser)
    expect(not lab.owners(SERVICE_ADDRESS) and "nginx" not in shell(lab, "cibadmin -Q -o resources"), "the removal stops and deletes the service")
    close_dialogs(browser)


def check_everywhere_in_spanish(lab: Lab, browser: Chromium) -> None:
    browser.click("button[lang=es]")
    open_form(browser, "Nuevo servicio...", mode="everywhere", checks="tcp 80", gateway="172.31.0.11")
    for name, step in (("form", None), ("preview", preview), ("added", apply)):
        if step:
            step(browser)
        browser.wait(f"the {name} to be translated", "!document.querySelector('.unsaid')")
        expect(reading.english_left(browser) == [], f"the dialog '{name}' is in Spanish")
        inspect(browser, f"service-{name}-es")
    expect(all(shell(lab, "systemctl is-active nginx", node).strip() == "active" for node in lab.nodes()), "the unit runs on all nodes")


def test() -> None:
    with cluster("chromium", "curl", "nginx", systemd=True) as (lab, key), Chromium(f"{lab.name}-client", key, DESKTOP) as browser:
        for node in lab.nodes():
            shell(lab, "systemctl enable --now nginx", node)
            for unit, relation in (("worker", "Wants=worker-helper.service"), ("worker-helper", "PartOf=worker.service")):
                shell(lab, f"printf '[Unit]\\n{relation}\\n[Service]\\nExecStart=/bin/sleep infinity\\n' > /etc/systemd/system/{unit}.service", node)
        reading.log_in(browser, OWN)
        check_refusals(lab, browser)
        check_addition(lab, browser)
        check_edit(lab, browser)
        check_actions(lab, browser)
        check_logs(browser)
        check_declared_files(lab, browser)
        check_removal(lab, browser)
        check_everywhere_in_spanish(lab, browser)
        expect(browser.problems == [], f"the page reports no error {browser.problems or ''}")


if __name__ == "__main__":
    main(test)
