"""Compares ACL decisions with those of Pacemaker's cibadmin on a file. Relevo runs each case on a file and on a cluster."""
from pathlib import Path
from xml.etree import ElementTree

from acl_kit import configuration, main_in_lab, run_as, succeed
from labkit import expect
from skips import skip

PEER = "/usr/sbin/cibadmin"
READ_ALL = ("read", 'xpath="/cib"')
ROLES = {
    "reads": [READ_ALL],
    "writes": [("write", 'xpath="/cib"')],
    "denied": [("write", 'xpath="/cib"'), ("deny", 'xpath="/cib"')],
    "by-reference": [READ_ALL, ("write", 'reference="web"')],
    "by-type": [READ_ALL, ("write", 'object-type="resources"'), ("deny", 'reference="vault"')],
    "by-attribute": [READ_ALL, ("write", 'object-type="nvpair" attribute="value"')],
    "by-xpath": [READ_ALL, ("write", '''xpath="//nvpair[@name='priority']"'''), ("deny", '''xpath="//nvpair[@name='fake']"''')],
    "deeper": [("deny", 'xpath="/cib"'), ("write", 'xpath="//resources"'), ("read", 'reference="web"')],
}
COMMANDS = (
    "-Q -o resources",
    """-M -X '<primitive id="web" description="new"/>'""",
    """-M -X '<primitive id="vault" description="new"/>'""",
    """-M -X '<primitive id="db"><meta_attributes id="m"><nvpair id="p" name="priority" value="1"/></meta_attributes></primitive>'""",
    """-C -o resources -X '<template id="new" class="lsb" type="x"/>'""",
    """-D -X '<nvpair id="web-instance_attributes-fake"/>'""",
)


def canonical(text: str) -> str:
    return ElementTree.canonicalize(text, strip_text=True)


def outcome(user: str, program: str, arguments: str, on_file: bool) -> tuple[int, str, str]:
    """Returns the exit status, the result of a query, and the resulting configuration."""
    prefix = "cp original.xml case.xml; CIB_file=case.xml" if on_file else ""
    status, output = run_as("root", f"{prefix} CIB_user={user} {program} {arguments}")
    after = succeed("root", "CIB_file=case.xml cibadmin -Q -o configuration") if on_file else configuration()
    if not on_file:
        succeed("root", "cibadmin -R -o configuration -x original.xml")
    return status, canonical(output) if status == 0 and output else "", canonical(after)


def test() -> None:
    acls = ""
    for user, permissions in ROLES.items():
        acls += f'<acl_target id="{user}"><role id="{user}-role"/></acl_target><acl_role id="{user}-role">'
        acls += "".join(f'<acl_permission id="{user}-{i}" kind="{kind}" {selector}/>' for i, (kind, selector) in enumerate(permissions))
        acls += "</acl_role>"
    Path("/tmp/acl/root/acls.xml").write_text(f"<acls>{acls}</acls>")
    succeed("root", f"""cibadmin -R -o acls -x acls.xml
        {{ {PEER} --empty | head -n 1; cibadmin -Q -o configuration; echo '<status/></cib>'; }} > original.xml""")
    statuses, differences = [], 0
    for user in [*ROLES, "norole"]:
        for arguments in COMMANDS:
            wanted = outcome(user, PEER, arguments, on_file=True)
            statuses.append(wanted[0])
            for on_file in (True, False):
                if (got := outcome(user, "relevo cibadmin", arguments, on_file)) != wanted:
                    differences += 1
                    print(f"{user}: {arguments} (on_file={on_file}): exit {got[0]}, and Pacemaker {wanted[0]}\n{got[1]}\n{wanted[1]}")
    expect(set(statuses) == {0, 4}, "Pacemaker allows some cases and denies the others")
    expect(differences == 0, f"{len(statuses)} cases agree with Pacemaker, on a file and on the cluster")


if not Path(PEER).exists() or Path(PEER).resolve().name == "relevo":
    skip("Pacemaker's cibadmin is missing (package pacemaker-cli-utils)")
main_in_lab(test)
