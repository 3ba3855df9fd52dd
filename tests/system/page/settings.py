"""Administers a real cluster from the web UI, and checks each result with the commands."""
import json
from pathlib import Path

import reading
from chromium import Chromium
from kit import OWN, Client, changes, cluster
from labkit import Lab, expect, main, wait_until
from reading import SUBMIT, confirm, go


def submit_form(browser: Chromium, **values: str) -> None:
    for name, value in values.items():
        browser.fill(f"#input-{name}", value)
    browser.click(SUBMIT)


def configuration(lab: Lab) -> str:
    return str(lab.sh("nodo1", "cibadmin", "-Q", "-o", "configuration"))


def edits_properties(lab: Lab, browser: Chromium) -> None:
    go(browser, "settings/properties")
    browser.fill("[type=search]", "stonith-timeout")
    browser.click_text("Edit...")
    submit_form(browser, value="soon")
    browser.wait("the reason for the refusal", "document.querySelector('dialog[open] [role=alert]')")
    browser.click_text("Cancel", "dialog")
    browser.wait("the form with the refused value", "document.querySelector('dialog[open] #input-value')?.value === 'soon'")
    reading.look(browser, "property form")
    submit_form(browser, value="77s")
    confirm(browser, "relevo property set stonith-timeout=77s")
    browser.wait_text("77s", ".properties")
    browser.click_text("Edit...")
    submit_form(browser, value="")
    confirm(browser, "relevo property set stonith-timeout=")
    expect("stonith-timeout" not in configuration(lab), "a property is validated, set and reset")


def switches_maintenance_mode(lab: Lab, browser: Chromium) -> None:
    browser.click_text("Enter maintenance mode...")
    confirm(browser, "maintenance-mode=true")
    go(browser, "resources")
    browser.wait_text("Maintenance mode", ".verdict.warn")
    browser.click_text("Exit maintenance mode...", ".banner")
    confirm(browser, "maintenance-mode=")
    expect('name="maintenance-mode" value="true"' not in configuration(lab), "the header shows maintenance mode, and the button in the banner disables it")


def restarts_and_clones(lab: Lab, browser: Chromium) -> None:
    go(browser, "resource/app")
    browser.click_text("Restart...")
    confirm(browser, "relevo resource restart app")
    wait_until("the second start of app", lambda: lab.sh("nodo1", "relevo", "history").count("app started on") == 2)
    browser.click_text("Clone...")
    submit_form(browser, **{"clone-max": "2"})
    confirm(browser, "relevo resource clone app")
    go(browser, "resource/app-clone")
    browser.wait_text("Clone, 2 of 2 active", ".resources")
    browser.click_text("Unclone...")
    confirm(browser, "relevo resource unclone")
    expect("<clone" not in configuration(lab), "a resource is restarted, cloned and uncloned")


def edits_constraints(lab: Lab, browser: Chromium) -> None:
    go(browser, "constraints")
    browser.click_text("Add location...")
    submit_form(browser, resource="app", score="-INFINITY", node="nodo2.example.com")
    confirm(browser, "nodo2.example.com=-INFINITY")
    browser.wait_text("-INFINITY", "table.location")
    browser.click_text("Add order...")
    submit_form(browser, resource="app", other="VIP")
    confirm(browser, "relevo constraint order VIP then app")
    browser.click_text("Delete...", "table.order")
    confirm(browser, "relevo constraint delete")
    expect("<rsc_order" not in configuration(lab), "constraints are added and deleted")


def edits_fencing_levels(lab: Lab, browser: Chromium) -> None:
    lab.sh("nodo1", "pcs", "stonith", "create", "power", "fence_relevo_lab", "--wait")
    go(browser, "resources")
    browser.wait_text("nodo", "[data-resource=power] .target")
    expect(browser.text("[data-resource=power] .target + td") == "", "a fence device has no expected downtime")
    expect(browser.text(".heading .main") == "New service...", "the main button adds a service")
    go(browser, "fencing")
    browser.click_text("Add level...")
    submit_form(browser, target="nodo2.example.com", level="2", devices="power")
    confirm(browser, "relevo stonith level add 2 nodo2.example.com power")
    browser.click_text("Delete...", ".levels")
    confirm(browser, "")
    expect("<fencing-level" not in configuration(lab), "a fencing level is added and deleted")


def edits_alerts(lab: Lab, browser: Chromium) -> None:
    go(browser, "settings/alerts")
    browser.click_text("Add alert...")
    submit_form(browser, id="mail", path="/bin/true")
    confirm(browser, "relevo alert create")
    browser.click_text("Add recipient...")
    submit_form(browser, value="ops@example.com")
    confirm(browser, "relevo alert recipient add")
    browser.click_text("Edit...")
    submit_form(browser, description="on call")
    confirm(browser, "relevo alert update")
    expect(all(text in configuration(lab) for text in ("ops@example.com", "on call")), "an alert gets a recipient and a description")
    for label in ("Remove...", "Delete..."):
        browser.click_text(label)
        confirm(browser, "relevo alert")
    expect("<alert " not in configuration(lab), "the recipient and the alert are deleted")


def manages_tokens(browser: Chromium, client: Client) -> None:
    go(browser, "settings/tokens")
    browser.click_text("Create token...")
    submit_form(browser, name="backup-job")
    browser.wait_text("Copy the token now", "dialog")
    reading.look(browser, "new token")
    token = browser.text("dialog code")
    browser.click(SUBMIT)
    browser.wait_text("backup-job", ".tokens")

    def status() -> int:
        return int(client.api("state", to="172.31.0.11", Authorization=f"Bearer {token}").status)

    expect(status() == 200 and token not in browser.text(), "a new token works, and is shown only once")
    browser.click_text("Revoke...")
    browser.click(SUBMIT)
    browser.wait_text("No API tokens exist", "main")
    expect(status() == 401, "a revoked token is refused")


def backs_up_and_restores(lab: Lab, browser: Chromium) -> None:
    folder = Path(browser.folder, "downloads")
    browser.ask("Page.setDownloadBehavior", behavior="allow", downloadPath=str(folder))
    go(browser, "settings/backup")
    browser.click_text("Download backup")
    backup = wait_until("the download", lambda: next((one for one in folder.glob("*.yaml") if one.stat().st_size), None))
    expect(backup.read_text().strip() == lab.sh("nodo1", "relevo", "export").strip(), "the backup is the output of 'relevo export'")
    lab.sh("nodo1", "pcs", "resource", "delete", "app")
    before = changes(lab)
    invalid = folder / "invalid.yaml"
    invalid.write_text("relevo: 1\nresorces: {}\n")
    browser.choose_file("[type=file]", str(invalid))
    browser.wait_text("resorces", "dialog [role=alert]")
    browser.click_text("Cancel", "dialog")
    browser.choose_file("[type=file]", str(backup))
    browser.wait_text("app\nstarts on nodo1", "dialog")
    reading.look(browser, "restore")
    reading.picture(browser, "restore")
    expect(changes(lab) == before and browser.run(f"document.querySelector('{SUBMIT}').disabled"), "a restore changes nothing until the user types the cluster name")
    browser.fill("dialog input", browser.text(".bar .cluster"))
    browser.click(SUBMIT)
    browser.wait("the restore to finish", "document.querySelector('dialog .outcome .good')", 30)
    browser.click(SUBMIT)
    expect('id="app"' in configuration(lab), "a restore brings back a deleted resource")


def shows_blocked_takeover(lab: Lab, browser: Chromium) -> None:
    lab.sh("nodo1", "sh", "-ec", """echo x > /etc/reports.conf
        pcs resource create reports ocf:pacemaker:Dummy fake=/etc/reports.conf --disabled
        pcs constraint location reports prefers nodo1.example.com
        pcs resource enable reports --wait""")
    lab.sh("nodo1", "relevo", "doctor", "--record", check=False)  # the exit code reports the worst finding
    go(browser, "resources")
    browser.wait_text("Not ready", "[data-resource=reports] .target")
    reading.look(browser, "blocked takeover")
    expect("Needs attention" in browser.text(".verdict"), "a file that the failover target lacks is reported before any failure")


def shows_doctor_findings(lab: Lab, browser: Chromium) -> None:
    go(browser, "doctor")
    findings = json.loads(lab.sh("nodo1", "relevo", "doctor", "--json", check=False))["findings"]
    shown = browser.run("[...document.querySelectorAll('.findings tbody th > .name')].map((one) => one.innerText)")
    expect(len(shown) > 0 and set(shown) == {one["id"] for one in findings}, "the web UI lists the same checks as 'relevo doctor'")
    expect(browser.run("!document.querySelector('.findings tbody tr:first-child .good')"), "a problem is listed first")
    expect(browser.run("getComputedStyle(document.querySelector('.findings thead th:last-child')).overflowWrap") != "anywhere",
           "a column is at least as wide as its heading")


def settings() -> None:
    with cluster("chromium", "curl") as (lab, key), Chromium(f"{lab.name}-client", key) as browser:
        lab.sh("nodo1", "pcs", "resource", "create", "app", "ocf:pacemaker:Dummy", "--wait")
        reading.log_in(browser, OWN)
        edits_properties(lab, browser)
        switches_maintenance_mode(lab, browser)
        restarts_and_clones(lab, browser)
        edits_constraints(lab, browser)
        edits_fencing_levels(lab, browser)
        edits_alerts(lab, browser)
        manages_tokens(browser, Client(lab, key))
        backs_up_and_restores(lab, browser)
        shows_blocked_takeover(lab, browser)
        shows_doctor_findings(lab, browser)
        expect(browser.problems == [], f"the browser reports no script error or policy violation {browser.problems or ''}")


main(settings)
