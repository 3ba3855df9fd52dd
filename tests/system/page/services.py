"""The form of the web UI makes nginx highly available under systemd, and removes the service again."""
import reading
from chromium import Chromium
from clones import close_dialogs, inspect, shell
from kit import OWN, cluster
from labkit import Lab, expect, main
from reading import SUBMIT, go

SERVICE_ADDRESS = "172.31.0.120"
BROKEN_FILE = "/etc/nginx/conf.d/broken.conf"
LIMIT = 120


def open_form(browser: Chromium, label: str = "New service...", **values: str) -> None:
    go(browser, "resources")
    browser.click_text(label)
    for name, value in ({"unit": "nginx", "vip": SERVICE_ADDRESS} | values).items():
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
    open_form(browser, check="http", http="/")
    inspect(browser, "service-form")
    text = preview(browser)
    expect("nodo1 passed the checks" in text and "nodo2 failed a check" in text and browser.run(f"document.querySelector('{SUBMIT}').disabled"),
           "the preview names the node with a broken configuration, and offers no addition")
    inspect(browser, "service-refused")
    shell(lab, f"rm {BROKEN_FILE}", "nodo2")
    browser.click_text("Cancel", "dialog")
    browser.wait("the form to return with its values", "document.querySelector('dialog[open] #input-http')?.value === '/'")


def check_addition(lab: Lab, browser: Chromium) -> None:
    text = preview(browser)
    command = browser.text("dialog .same code")
    expect(command == f"relevo service add nginx --vip {SERVICE_ADDRESS} --http /" and "nodo2 passed the checks" in text
           and enabled_states(lab) == ["enabled"] * 2, "the preview checks both nodes, and changes nothing")
    inspect(browser, "service-preview")
    text = apply(browser)
    [owner] = lab.owners(SERVICE_ADDRESS)
    expect(owner in text and "nginx" in lab.sh("client", "curl", "-si", f"http://{SERVICE_ADDRESS}/") and enabled_states(lab) == ["disabled"] * 2,
           "the result names the node, nginx answers on the address, and the unit is disabled at boot")
    inspect(browser, "service-added")
    browser.click(SUBMIT)
    browser.wait_text("Running", "[aria-labelledby=services]")
    inspect(browser, "service-list")
    before = shell(lab, "cibadmin -Q -o configuration")
    shell(lab, command)
    expect(shell(lab, "cibadmin -Q -o configuration") == before, "the equivalent command describes the same service")


def check_removal(lab: Lab, browser: Chromium) -> None:
    browser.click("[aria-labelledby=services] button")
    browser.wait_text("relevo service remove nginx", "dialog .same")
    inspect(browser, "service-remove")
    apply(browser)
    expect(not lab.owners(SERVICE_ADDRESS) and "nginx" not in shell(lab, "cibadmin -Q -o resources"), "the removal stops and deletes the service")
    close_dialogs(browser)


def check_everywhere_in_spanish(lab: Lab, browser: Chromium) -> None:
    browser.click("button[lang=es]")
    open_form(browser, "Nuevo servicio...", mode="everywhere", check="tcp", tcp="80", gateway="172.31.0.11")
    for name, step in (("form", None), ("preview", preview), ("added", apply)):
        if step:
            step(browser)
        browser.wait(f"the {name} to be translated", "!document.querySelector('.unsaid')")
        expect(reading.english_left(browser) == [], f"the dialog '{name}' is in Spanish")
        inspect(browser, f"service-{name}-es")
    expect(all(shell(lab, "systemctl is-active nginx", node).strip() == "active" for node in lab.nodes()), "the unit runs on all nodes")


def test() -> None:
    with cluster("chromium", "curl", "nginx", systemd=True) as (lab, key), Chromium(f"{lab.name}-client", key, (1280, 900)) as browser:
        for node in lab.nodes():
            shell(lab, "systemctl enable --now nginx", node)
        reading.log_in(browser, OWN)
        check_refusals(lab, browser)
        check_addition(lab, browser)
        check_removal(lab, browser)
        check_everywhere_in_spanish(lab, browser)
        expect(browser.problems == [], f"the page reports no error {browser.problems or ''}")


if __name__ == "__main__":
    main(test)
