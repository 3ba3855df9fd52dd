"""The web UI shows the declared files of a service, and each node's revision. It also shows both copies of a mirror.

The browser gets a generated list of services, so that every state appears. services.py declares files in a real cluster.
"""
import json
from typing import Any

import api_schema
import reading
from chromium import Chromium
from kit import OWN, cluster
from labkit import expect, main
from services import DESKTOP, FILE_PANEL, PANEL, inspect

PATHS = ["/etc/nginx", f"/srv/{reading.MARKUP}"]
REVISION_ID = "3fa9c2d41b07"
# The English and the Spanish text of each state.
STATES = {
    "current": ("Up to date", "Al día"),
    "old": ("Behind another node", "Por detrás de otro nodo"),
    "edited": ("Has edits that are not synced", "Tiene cambios sin sincronizar"),
    "conflict": ("Conflicts with the latest revision", "En conflicto con la última revisión"),
    "rejected": ("The service failed with the latest revision", "El servicio falló con la última revisión"),
    "none": ("Has no revision", "No tiene ninguna revisión"),
    "unknown": ("Offline, or has not reported", "Desconectado, o aún no ha informado"),
}
# Answers the request for the services with window.serviceList.
REPLACE_SERVICES = """{
  const realFetch = fetch;
  window.fetch = async (path, options) => path.endsWith('/services') ? Response.json(window.serviceList) : realFetch(path, options);
}"""


def service(name: str, **members: Any) -> dict[str, Any]:
    return {"name": name, "state": "stopped", "node": None, "unit_nodes": [], "units": [{"name": f"{name}.service", "members": []}],
            "addresses": [], "checks": [], "guarded": True, **members}


def revision(node: str, state: str) -> dict[str, Any]:
    values = {"revision": 3, "id": REVISION_ID, "time": 1767640000}
    return {"node": f"{node}.example.com", "state": state, **(dict.fromkeys(values) if state in ("none", "unknown") else values)}


def show(browser: Chromium, services: list[dict[str, Any]]) -> None:
    api_schema.validate({"services": services}, {"$ref": "#/components/schemas/Services"}, "the generated list")
    reading.go(browser, "nodes")
    browser.run(f"window.serviceList = {json.dumps({'services': services})}")
    reading.go(browser, "resources")
    browser.wait_text(services[0]["name"], PANEL)


def check_states(browser: Chromium) -> None:
    show(browser, [service(f"web-{state}", files=PATHS, file_revisions=[revision("nodo1", "current"), revision("nodo2", state)]) for state in STATES])
    for index, (language, label) in enumerate((("en", "Revision"), ("es", "Revisión"))):
        if language == "es":
            browser.click("button[lang=es]")
        browser.wait_text(f"{label} 3 ({REVISION_ID})", FILE_PANEL)
        for number, (state, texts) in enumerate(STATES.items(), 1):
            row = f"{FILE_PANEL} tbody tr:nth-child({number})"
            text = browser.text(row)
            expect(all(part in text for part in (*PATHS, f"nodo2: {texts[index]}")) and text.count(label) == 2 - (state in ("none", "unknown")),
                   f"{language}: the state '{state}' appears in words, with the paths and the revisions that exist")
            command = "" if state == "current" else f"relevo service sync web-{state}" + " --overwrite" * (state == "conflict")
            expect(browser.text(f"{row} code") == command, f"{language}: the state '{state}' names {command or 'no command'}")
        inspect(browser, f"service-files-{language}")


def check_mirror(browser: Chromium) -> None:
    copies = [{"node": "nodo1", "state": "current", "percent": 100}, {"node": "nodo2", "state": "synchronizing", "percent": 40}]
    show(browser, [service("database", mirror={"resource": "database-mirror", "device": "/dev/vdb", "redundant": False, "split": False, "copies": copies})])
    text = browser.text(FILE_PANEL.replace("files", "mirrors"))
    expect("nodo1: Current" in text and "nodo2: Synchronizing, 40% done" in text, "both copies of a mirror appear in words, with the progress")


def test() -> None:
    with cluster("chromium", "curl") as (lab, key), Chromium(f"{lab.name}-client", key, DESKTOP) as browser:
        reading.log_in(browser, OWN)
        browser.run(REPLACE_SERVICES)
        show(browser, [service("earlier-release"), service("plain", files=[], file_revisions=[])])
        expect(not browser.text(FILE_PANEL), "services without declared files, or from an earlier release, are listed without the panel")
        check_mirror(browser)
        check_states(browser)
        expect(browser.problems == [], f"the page reports no error {browser.problems or ''}")


if __name__ == "__main__":
    main(test)
