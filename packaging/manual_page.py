"""Manual pages made of what programs say of themselves at --help, so that both tell the same. FOLDER is share/man.

usage: manual_page.py FOLDER SECTION PROGRAM...
       manual_page.py FOLDER SECTION GUIDE.md NAME ABOUT    of a page of the guide
"""
import os
import re
import subprocess
import sys

MORE = {
    "relevo": "Under the names of the field (pcs, crm, crm_mon, cibadmin ...) the same program understands the words of those tools; the links "
              "are in lib/relevo/compat. 'relevo COMMAND --help' tells the rest.",
    "relevo-membershipd": "Configuration: /etc/relevo/cluster.conf, else /etc/corosync/corosync.conf. SIGHUP takes a changed file over on all nodes.",
    "relevo-resmgrd": "State: /var/lib/relevo. SIGTERM hands the resources over first.",
    "relevo-hostd": "The web UI is at https://HOST:2224/manage. /etc/relevo/hostd.conf can set another port and address; see hostd-conf.md in the manual.",
    "relevo-arbiter": "It runs on a host that is no node; docs/guide/arbiter.md tells how nodes use it.",
}


FIELD_NAME = "This is Relevo, under the name that scripts and people know: the same program as relevo(1)."


def escaped(text):
    text = text.replace("\\", "\\e").replace("-", "\\-")
    return "\\&" + text if text.startswith((".", "'")) else text


def plain(text):
    """What markdown marks stands for itself in a terminal."""
    return escaped(re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", re.sub(r"\*\*|`|(?<!\w)\*(?=\w)|(?<=\w)\*(?!\w)", "", text.replace("\\|", "|"))).strip())


def page_of_guide(section, guide, name, about):
    out = [f'.TH {name.upper()} {section} "" Relevo', ".SH NAME", f"{escaped(name)} \\- {escaped(about)}", ".SH DESCRIPTION"]
    is_example = False
    headings = None  # of the table that is being read
    with open(guide, encoding="utf-8") as file:
        for line in file.read().splitlines()[1:]:
            if not line.startswith("|"):
                headings = None
            if line.startswith("```"):
                out.append(".fi" if is_example else ".PP\n.nf")
                is_example = not is_example
            elif is_example:
                out.append(escaped(line) or ".sp")
            elif line.startswith("#"):
                out.append(".SH " + plain(line.lstrip("# ")).upper())
            elif re.match(r"\| ?:?---", line):
                pass
            elif line.startswith("|"):
                cells = [plain(cell) for cell in re.split(r"(?<!\\)\|", line.strip("|"))]
                if headings is None:
                    headings = [cell[:1].upper() + cell[1:] for cell in cells]
                    continue
                labelled = [f"{heading}: {cell}" if heading and len(cells) > 2 else cell for heading, cell in zip(headings[1:], cells[1:]) if cell]
                out += [".TP", ".B " + (cells[0] or "\\&"), "\n.br\n".join(labelled) or "\\&"]
            else:
                out.append(plain(line) or ".PP")
    return out


def page_of_program(section, program):
    name = os.path.basename(program)
    done = subprocess.run([program, "--help"], text=True, capture_output=True, check=False)
    lines = (done.stdout or done.stderr).splitlines()
    usage = next((i for i, line in enumerate(lines) if line.startswith("Usage:")), None)
    if usage is None:  # a name that only answers a question or two
        usage, lines = 0, [f"Usage: {name}", *lines]
    about = " ".join(line.strip() for line in lines[:usage] if line.strip()) or "high-availability cluster"
    about = re.sub(rf"^{name}(: | - )", "", about).rstrip(".")
    out = [f'.TH {name.upper()} {section} "" Relevo', ".SH NAME", f"{escaped(name)} \\- {escaped(about)}", ".SH SYNOPSIS",
           ".B " + escaped(re.sub(r"^Usage: \S+", name, lines[usage]))]
    item = None
    for line in lines[usage + 1:]:
        if re.match(r"^[A-Z][a-z]+:$", line):
            out.append(".SH " + line[:-1].upper())
        elif found := re.match(r"^  (\S.*?)(?:\s{2,}(.*))?$", line):
            out += [".TP", ".B " + escaped(found[1]), escaped(found[2] or "")]
            item = True
        elif line.strip():
            out += [escaped(line.strip())] if item else [".PP", escaped(line.strip())]
    out += [".SH NOTES", escaped(MORE.get(name, FIELD_NAME)), ".SH SEE ALSO", "The manual in share/doc/relevo/guide. Start with README.md."]
    return [line for line in out if line]


def main():
    folder, section, *words = sys.argv[1:]
    is_guide = words[0].endswith(".md")
    pages = {words[1]: page_of_guide(section, *words)} if is_guide else {os.path.basename(word): page_of_program(section, word) for word in words}
    os.makedirs(f"{folder}/man{section}", exist_ok=True)
    for name, lines in pages.items():
        with open(f"{folder}/man{section}/{name}.{section}", "w", encoding="utf-8") as file:
            file.write("\n".join(lines) + "\n")


if __name__ == "__main__":
    main()
