"""Draws docs/guide/pictures/failover.svg from the output of a failover in the lab.

usage, as root: RELEVO_BIN=build/release/bin PYTHONPATH=tests/support python3 tests/docs/pictures/failover.py
"""
import html
import re
from pathlib import Path

from labkit import VIP, Lab, main, wait_until

PICTURE = Path(__file__).resolve().parents[3] / "docs/guide/pictures/failover.svg"
REQUEST = f"curl -s http://{VIP}/"
WIDTH, MARGIN, LINE_HEIGHT = 920, 20, 21
STYLE = """text { font: 14px "DejaVu Sans Mono", Menlo, Consolas, monospace; fill: #e6edf3; white-space: pre }
.prompt { fill: #9198a1 } .heading { font-weight: bold; fill: #ffffff }
.nodo1 { fill: #ffa657; font-weight: bold } .nodo2 { fill: #56d364; font-weight: bold }"""


def create_service(lab: Lab) -> None:
    """Follows docs/guide/tutorial-nginx.md."""
    lab.sh("nodo2", *lab.sh("nodo1", "relevo", "vip", "add", VIP).splitlines()[-1].split())
    for node in lab.nodes():
        lab.sh(node, "sh", "-c", 'echo "Hello from $(hostname -s)" > /var/www/html/index.html')
    lab.sh("nodo1", "sh", "-ec", f"""relevo stonith create power fence_relevo_lab; relevo fencing setup --yes
        relevo property set stonith-action=off; relevo service add nginx --vip {VIP}""")


def session(lab: Lab, active: str, *commands: str) -> list[str]:
    """Waits until `active` serves the client. Returns the commands and their output as SVG text."""
    wait_until(f"{active} answers", lambda: active in lab.sh("client", *REQUEST.split(), "-m", "1", check=False), 60)
    lab.sh("nodo2", "relevo", "status", "wait")
    lines = []
    for host, command in (("client", REQUEST), *(("nodo2", command) for command in commands)):
        lines.append(f'<tspan class="prompt">{host}# </tspan>{html.escape(command)}')
        output = html.escape(lab.sh(host, "sh", "-c", command))
        lines += re.sub(r"(nodo\d)[\w.]*", r'<tspan class="\1">\g<0></tspan>', output).splitlines()
    return lines


def draw(sections: dict[str, list[str]]) -> str:
    shapes, y = [], 0
    for heading, lines in sections.items():
        shapes.append(f'<rect y="{y}" width="{WIDTH}" height="34" fill="#30363d"/>')
        shapes.append(f'<text class="heading" x="{MARGIN}" y="{y + 22}">{heading}</text>')
        y += 38
        for line in lines:
            y += LINE_HEIGHT
            shapes.append(f'<text x="{MARGIN}" y="{y}">{line}</text>')
        y += MARGIN
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{y}" viewBox="0 0 {WIDTH} {y}">',
                      f"<style>{STYLE}</style>", f'<rect width="{WIDTH}" height="{y}" fill="#0d1117"/>', *shapes, "</svg>\n"])


def record() -> None:
    with Lab(nodes=2, bare=True, systemd=True) as lab:
        create_service(lab)
        before = session(lab, "nodo1", "relevo service list")
        lab.lab("power-off", "nodo1")
        after = session(lab, "nodo2", "relevo history | tail -n 6")
    PICTURE.write_text(draw({"nodo1 runs nginx": before, "nodo1 loses power, and nodo2 takes over": after}), encoding="utf-8")


if __name__ == "__main__":
    main(record)
