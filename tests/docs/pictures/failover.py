"""Draws docs/guide/pictures/failover.svg from the README: the commands of its quick start, and one gap of its table.

usage: failover.py [--write]    without --write, it fails if the picture is out of date
"""
import html
import re
import sys
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[3]
PICTURE = SOURCE / "docs/guide/pictures/failover.svg"
MEASURED_ROW = r"^\| A node loses power \| BMC \| ([\d.]+ s) \|"
WIDTH, MARGIN, LINE_HEIGHT, HEADING_HEIGHT, BAR_HEIGHT, GAP_WIDTH = 760, 20, 22, 34, 40, 60
COLORS = {"node1": "#ffa657", "node2": "#56d364"}
STYLE = """text { font: 14px "DejaVu Sans Mono", Menlo, Consolas, monospace; fill: #e6edf3; white-space: pre }
.heading { font-weight: bold; fill: #ffffff } .middle { text-anchor: middle } .dark { fill: #0d1117; font-weight: bold }"""


def find(pattern: str, readme: str) -> str:
    found = re.search(pattern, readme, re.M)
    assert found, f"the README has no line that matches {pattern}"
    return found[1]


def commands_of(readme: str) -> list[tuple[str, str]]:
    """Returns the node and the command of each step. The benchmark's service has the name "app"."""
    return [("node1", find(r"^(relevo vip add .*)", readme)), ("node2", find(r"^(relevo vip join) ", readme) + " ..."),
            ("node1", find(r"^(relevo fencing setup)", readme)), ("node1", find(r"^(relevo service add .*)", readme).replace("nginx", "app"))]


def heading(y: int, text: str) -> list[str]:
    return [f'<rect y="{y}" width="{WIDTH}" height="{HEADING_HEIGHT}" fill="#30363d"/>',
            f'<text class="heading" x="{MARGIN}" y="{y + 22}">{text}</text>']


def timeline(y: int, gap: str) -> list[str]:
    middle, length = WIDTH // 2, (WIDTH - GAP_WIDTH) // 2 - MARGIN
    shapes = [f'<text class="middle" x="{middle}" y="{y}">node1 loses power, and node2 confirms that through its BMC</text>']
    for (node, color), x in zip(COLORS.items(), (MARGIN, middle + GAP_WIDTH // 2)):
        shapes += [f'<rect x="{x}" y="{y + 14}" width="{length}" height="{BAR_HEIGHT}" rx="4" fill="{color}"/>',
                   f'<text class="middle dark" x="{x + length // 2}" y="{y + 39}">{node} answers</text>']
    return [*shapes, f'<text class="middle heading" x="{middle}" y="{y + BAR_HEIGHT + 38}">no answer for {gap}</text>']


def draw(readme: str) -> str:
    shapes, y = heading(0, "Four commands make a service highly available"), HEADING_HEIGHT + 4
    for node, command in commands_of(readme):
        y += LINE_HEIGHT
        shapes.append(f'<text x="{MARGIN}" y="{y}"><tspan fill="{COLORS[node]}">{node}# </tspan>{html.escape(command)}</text>')
    y += MARGIN
    shapes += heading(y, "What a client sees at the virtual IP") + timeline(y + HEADING_HEIGHT + 28, find(MEASURED_ROW, readme))
    height = y + HEADING_HEIGHT + BAR_HEIGHT + 66 + MARGIN
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{height}" viewBox="0 0 {WIDTH} {height}">',
                      f"<style>{STYLE}</style>", f'<rect width="{WIDTH}" height="{height}" fill="#0d1117"/>', *shapes, "</svg>\n"])


if __name__ == "__main__":
    picture = draw((SOURCE / "README.md").read_text(encoding="utf-8"))
    if sys.argv[1:] == ["--write"]:
        PICTURE.write_text(picture, encoding="utf-8")
    elif PICTURE.read_text(encoding="utf-8") != picture:
        sys.exit(f"{PICTURE.name} does not match the README. Run 'python3 tests/docs/pictures/failover.py --write'.")
