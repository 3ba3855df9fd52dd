"""Generates manual pages from the --help output of programs, or from a page of the guide. DIRECTORY is share/man.

usage: manual_page.py DIRECTORY SECTION PROGRAM...
       manual_page.py DIRECTORY SECTION GUIDE.md NAME ABOUT

RELEVO_EMULATOR is the command that runs programs for another processor.
"""
import os
import re
import subprocess
import sys

NOTES = {
    "relevo": "When it is called as pcs, crm, crm_mon, cibadmin or another compatible tool, relevo accepts the arguments of that tool. "
              "The links with these names are in lib/relevo/compat under the installation prefix.",
    "relevo-membershipd": "The daemon reads /etc/relevo/cluster.conf, or /etc/corosync/corosync.conf if that file does not exist. "
                          "SIGHUP applies a changed file to all nodes.",
    "relevo-resmgrd": "The daemon stores its state in /var/lib/relevo. On SIGTERM, it moves the resources off this node before it exits.",
    "relevo-hostd": "The web UI is at https://HOST:2224/manage. To change the port or address, edit /etc/relevo/hostd.conf. "
                    "See hostd-conf.md in the manual.",
    "relevo-witness": "The cluster starts this program when it needs it. See witness.md in the manual.",
    "relevo-metrics": "The command 'relevo run' starts this program. See run.md in the manual.",
    "relevo-arbiter": "Run the arbiter on a host that is not a cluster node. To connect a cluster to it, see arbiter.md in the manual.",
}
COMPATIBLE_TOOL_NOTE = "This command is part of Relevo. It is a link to relevo(1), and is compatible with the tool of the same name."

# Sections that the manual page of relevo has in addition to its help.
RELEVO_SECTIONS = {
    "EXIT STATUS": {
        "0": "The command succeeded.",
        "1": "The command failed.",
        "2": "The arguments are invalid.",
        "3": "This version does not support the command.",
        "4": "The cluster is not running on this node.",
        "5": "The command timed out. The change may still have been applied.",
        "": "Commands that imitate pcs or a Pacemaker or Corosync tool use the exit statuses of the original.",
    },
    "FILES": {
        "/etc/relevo/cluster.conf": "The nodes, links and quorum options of the cluster. See cluster.conf(5).",
        "/etc/relevo/authkey": "The cluster key, which encrypts and authenticates cluster traffic.",
        "/var/lib/relevo": "The state of this node, including the CIB.",
    },
}


def escaped(text):
    text = text.replace("\\", "\\e").replace("-", "\\-")
    return "\\&" + text if text.startswith((".", "'")) else text


def plain(text):
    """Removes Markdown links and emphasis, and escapes the rest for roff."""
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
    options = ["--help", "--all"] if name == "relevo" else ["--help"]
    done = subprocess.run([*os.environ.get("RELEVO_EMULATOR", "").split(), program, *options], text=True, capture_output=True, check=False)
    lines = (done.stdout or done.stderr).splitlines()
    usage = next((i for i, line in enumerate(lines) if line.startswith("Usage:")), None)
    if usage is None:  # some compatible tools print no usage line
        usage, lines = 0, [f"Usage: {name}", *lines]
    about = " ".join(line.strip() for line in lines[:usage] if line.strip()) or "manage a high-availability cluster"
    about = re.sub(rf"^{name}(: | - )", "", about).rstrip(".")
    out = [f'.TH {name.upper()} {section} "" Relevo', ".SH NAME", f"{escaped(name)} \\- {escaped(about)}", ".SH SYNOPSIS",
           ".B " + escaped(re.sub(r"^Usage: \S+", name, lines[usage]))]
    heading, in_list = "SYNOPSIS", False
    for line in lines[usage + 1:]:
        if f"'man {name}'" in line:  # the pointer to this page
            continue
        if re.match(r"^[A-Z][a-z]+:$", line):
            heading = line[:-1].upper()
            out.append(".SH " + heading)
        elif heading == "COMMANDS" and re.match(r"^[A-Z][A-Za-z ]+:$", line):  # the title of a group of commands
            out.append(".SS " + line[:-1])
        elif found := re.match(r"^  (\S.*?)(?:\s{2,}(.*))?$", line):
            out += [".TP", ".B " + escaped(found[1]), escaped(found[2] or "")]
            in_list = True
        elif not line.strip():
            in_list = False
        elif name == "relevo" and heading == "SYNOPSIS":
            heading = "DESCRIPTION"
            out += [".SH " + heading, escaped(line)]
        else:
            out += [escaped(line.strip())] if in_list else [".PP", escaped(line.strip())]
    if name == "relevo":
        for heading, entries in RELEVO_SECTIONS.items():
            out.append(".SH " + heading)
            for term, text in entries.items():
                out += [".TP", ".B " + escaped(term), escaped(text)] if term else [".PP", escaped(text)]
    out += [".SH NOTES", escaped(NOTES.get(name, COMPATIBLE_TOOL_NOTE)), ".SH SEE ALSO",
            "The full manual is in share/doc/relevo/guide under the installation prefix. Start with README.md."]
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
