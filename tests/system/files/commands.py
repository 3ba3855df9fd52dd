"""Tests what `relevo service sync` deploys and what it refuses, with nginx.

usage: commands.py edits|privileges
"""
import base64
import json

from files_lab import (SAVED_FILES, add_nginx, check_files_now, command, contents, deploy, expect_no_failure, expect_same_files, listed, move,
                       revisions, run_scenario, saved_copies, served, sync, wait_served, wait_states)
from front_ends import Api
from key_pairs import KEY, SITE, make_key_pair, served_certificate, site
from labkit import VIP, Lab, expect, wait_until
from systemd_lab import shell, write_file
from trial_lab import ACTIVE, NODES, STANDBY, on_both, readiness, wait_readiness

USER = "files-operator"


def deployed_state(lab: Lab) -> tuple[object, ...]:
    """Returns what a refused sync must not change."""
    return served(lab), served_certificate(lab), contents(lab, STANDBY), revisions(lab), readiness(lab, "nginx").partition(":")[0]


def expect_unchanged(lab: Lab, before: tuple[object, ...], what: str) -> None:
    changed = [(then, now) for then, now in zip(before, deployed_state(lab)) if then != now]
    expect(not changed, f"{what} {changed or ''}")


def preview(lab: Lab) -> None:
    before = deployed_state(lab)
    write_file(lab, ACTIVE, SITE, site(2))
    plan = sync(lab, "--plan")
    expect(plan.is_accepted and SITE in plan.text and "ssl_certificate" not in plan.text, "--plan names the file, and omits its content")
    expect_unchanged(lab, before, "--plan changes nothing")
    expect(not sync(lab, node=STANDBY).is_accepted, "a node that does not run the service cannot sync")
    write_file(lab, ACTIVE, SITE, site(1))


def mistakes(lab: Lab, wrong_key: str) -> None:
    before, good_files = deployed_state(lab), contents(lab, ACTIVE)
    write_file(lab, ACTIVE, SITE, site(3) + "no_such_directive;\n")
    reply = sync(lab)
    expect(not reply.is_accepted and "no_such_directive" in reply.text, "a syntax error is refused with the message of nginx")
    expect("no_such_directive" in shell(lab, ACTIVE, f"cat {SITE}"), "the refused edit stays on the local disk")

    write_file(lab, ACTIVE, SITE, site(3))
    write_file(lab, ACTIVE, KEY, wrong_key, "600")
    shell(lab, ACTIVE, "nginx -t")
    reply = sync(lab)
    expect(not reply.is_accepted and "site.crt" in reply.text, "an RSA key with an EC certificate is refused, although nginx accepts it")
    expect_unchanged(lab, before, "the client, the standby and the readiness are unaffected")

    reply = sync(lab, "--revert --yes")
    expect(reply.is_accepted and contents(lab, ACTIVE) == good_files, "--revert discards the edits")
    expect(site(3).strip() in saved_copies(lab, ACTIVE, SITE) and SAVED_FILES in reply.text, "--revert saves the edits, and says where")


def size_limits(lab: Lab) -> None:
    before = deployed_state(lab)
    for what, script in (("2 MiB", "head -c 2100000 /dev/zero > large"), ("2,000 entries", "seq 2001 | xargs touch")):
        shell(lab, ACTIVE, f"mkdir /etc/nginx/extra; cd /etc/nginx/extra; {script}")
        expect(not sync(lab).is_accepted, f"more than {what} are refused")
        shell(lab, ACTIVE, "rm -r /etc/nginx/extra")
    expect_unchanged(lab, before, "sizes past the limits change nothing")


def links_and_conflict(lab: Lab) -> None:
    on_both(lab, "mkdir /var/outside; echo private file of $(hostname) > /var/outside/headers")
    outside = {node: contents(lab, node, "/var/outside") for node in NODES}
    shell(lab, ACTIVE, "cd /etc/nginx; ln -s /var/outside/headers file-link; ln -s /var/outside directory-link; mkdir extra; echo 1 > extra/headers")
    deploy(lab, 3)
    expect(shell(lab, STANDBY, "readlink /etc/nginx/file-link /etc/nginx/directory-link").split() == ["/var/outside/headers", "/var/outside"],
           "a link out of the path is copied as a link")
    expect(not shell(lab, STANDBY, f"grep -rl 'private file of {ACTIVE}' /etc/nginx /var/lib/relevo /var/outside", check=False),
           "the target of a link is not copied")

    # The next revision writes to a directory and to a file that the standby has replaced with links.
    shell(lab, STANDBY, f"""cd /etc/nginx; echo '# edited on the standby' >> {SITE}
        rm -r extra proxy_params; ln -s /var/outside extra; ln -s /var/outside/headers proxy_params""")
    edited = contents(lab, STANDBY)
    shell(lab, ACTIVE, "cd /etc/nginx; echo 2 > extra/headers; echo 2 > extra/new; echo '# 2' >> proxy_params")
    write_file(lab, ACTIVE, SITE, site(4))
    reply = sync(lab)
    expect(not reply.is_accepted and "--overwrite" in reply.text, "an edit on the standby gives a conflict, and the error names --overwrite")
    wait_served(lab, ACTIVE, 4)
    wait_states(lab, ("current", "conflict"))
    expect(contents(lab, STANDBY) == edited, "the standby keeps its edits")
    for report in ("status", "doctor --only takeover"):
        expect("relevo service sync" in shell(lab, ACTIVE, f"relevo {report}", check=False), f"relevo {report} names the remedy")

    reply = sync(lab, "--overwrite --yes")
    expect(reply.is_accepted and SAVED_FILES in reply.text, "--overwrite resolves the conflict, and says where the edits are")
    expect("edited on the standby" in saved_copies(lab, STANDBY, SITE), "the standby has saved its edit")
    expect_same_files(lab)
    expect(all(contents(lab, node, "/var/outside") == outside[node] for node in NODES), "nothing was written through a link")
    wait_states(lab)


def expect_no_key_in_reports(lab: Lab, keys: list[str]) -> None:
    shell(lab, ACTIVE, "cd /tmp; relevo report report")
    texts = {"the report": shell(lab, ACTIVE, "tar -xOf /tmp/report.tar.bz2 | tr -cd '\\n -~'"), "the CIB": shell(lab, ACTIVE, "cibadmin -Q"),
             **{f"the journal of {node}": shell(lab, node, "journalctl --all --no-pager") for node in NODES}}
    # The first line of a key is similar in all keys of an algorithm.
    parts = [key.splitlines()[2] for key in keys]
    # The nodes exchange files in Base64, whose text depends on the offset.
    parts += [base64.b64encode(part[offset:offset + 48].encode()).decode() for part in parts for offset in range(3)]
    for name, text in texts.items():
        expect("nginx" in text and "PRIVATE KEY" not in text and not any(part in text for part in parts), f"{name} contains no key")
    expect(shell(lab, STANDBY, "stat -c '%a %U' /var/lib/relevo/files/nginx") == "700 root", "only root can read the revisions")


def edits(lab: Lab) -> None:
    keys = add_nginx(lab)
    expect(listed(lab)["files"] == ["/etc/nginx"], "the list of services has the path")
    expect_same_files(lab)
    wait_states(lab)
    wait_readiness(lab, "nginx", "ready")
    preview(lab)
    wrong_key = make_key_pair("rsa").key
    mistakes(lab, wrong_key)
    size_limits(lab)

    deploy(lab, 2)
    wait_states(lab)
    expect(revisions(lab, "revision") == (2, 2), "both nodes have revision 2")
    expect_same_files(lab)
    links_and_conflict(lab)

    expect(sync(lab, "--revert --yes").is_accepted, "without edits, --revert syncs the previous revision")
    wait_served(lab, ACTIVE, 3)
    move(lab, STANDBY)
    wait_served(lab, STANDBY, 3)
    expect(served_certificate(lab) == keys.certificate, "the other node serves the same release and certificate")
    expect_no_failure(lab)
    expect_no_key_in_reports(lab, [keys.key, wrong_key])


def privileges(lab: Lab) -> None:
    """ACLs are off, so the user and the token may change everything else."""
    def expect_refused(what: str, line: str) -> None:
        reply = command(lab, ACTIVE, f"cd /var/tmp; {line}", USER)
        expect(not reply.is_accepted and "root" in reply.text and listed(lab)["files"] == declared, f"a member of haclient cannot {what}")

    on_both(lab, f"useradd --groups haclient {USER}; mkdir /etc/other; echo 1 > /etc/other/file")
    add_nginx(lab, "--files /etc/other")
    shell(lab, ACTIVE, """cd /var/tmp; relevo config backup both; relevo export > both.yaml; cibadmin -Q -o resources > both.xml
        chmod 644 both.*; relevo service update nginx --files /etc/nginx""")
    api, declared = Api(lab), ["/etc/nginx"]
    api.token = lab.sh(ACTIVE, "relevo", "token", "create", "files", "--role", "admin").strip()
    expect(listed(lab)["files"] == declared, "service update replaces the list of paths")

    expect_refused("undo a change of the paths", "relevo undo --yes")
    reply = api.undo(ACTIVE)
    expect(not reply.is_accepted and listed(lab)["files"] == declared, f"the API cannot undo a change of the paths: {reply.text[-300:]}")
    expect(command(lab, ACTIVE, "relevo resource meta nginx priority=1", USER).is_accepted, "the user can set another meta attribute")
    owner = shell(lab, ACTIVE, "cibadmin -Q --node-path --xpath \"//*[*/nvpair[@name='relevo-files']]\"").split("'")[-2]
    expect_refused("update the paths", "relevo service update nginx --files /etc/other")
    expect_refused("clear the paths", "relevo service update nginx --files none")
    expect_refused("set the meta attribute", f"relevo resource meta {owner} relevo-files=/etc/other")
    expect_refused("create a resource with paths", "relevo resource create other systemd:other meta relevo-service=other relevo-files=/etc/other --force")
    expect_refused("replace the resources", "cibadmin --replace -o resources -x both.xml")
    expect_refused("apply a file with other paths", "relevo apply both.yaml --yes")
    expect_refused("restore a backup with other paths", "relevo config restore both.tar.bz2")

    write_file(lab, ACTIVE, SITE, site(2))
    for options in ("", "--plan", "--revert --yes"):
        expect_refused(f"run sync {options}", f"relevo service sync nginx {options}")
    expect(served(lab) == (ACTIVE, 1) and shell(lab, ACTIVE, f"cat {SITE}") == site(2).strip(), "the edit is neither deployed nor discarded")

    exported = api.back_up(ACTIVE)
    expect(api.restore(ACTIVE, exported).is_accepted, "the API accepts a configuration with the same paths")
    update = json.dumps({"service": "nginx", "vips": [VIP], "files": ["/etc/other"]})
    for reply in (api.restore(ACTIVE, exported.replace("/etc/nginx", "/etc/other")), api.request(ACTIVE, "POST", "services/update", update)):
        expect(not reply.is_accepted and listed(lab)["files"] == declared, f"the API cannot change the paths: {reply.text[:300]}")

    shell(lab, ACTIVE, "ln -s /etc/other /etc/other-link")
    for path in ("/etc", "/etc/shadow", "/etc/relevo", "/etc/other-link/file", "/etc/missing", "other"):
        expect(not command(lab, ACTIVE, f"cd /etc; relevo service update nginx --files {path}").is_accepted, f"even root cannot declare {path}")
    expect(listed(lab)["files"] == declared, "a refused path is not recorded")

    shell(lab, ACTIVE, "relevo service update nginx --files none")
    check_files_now(lab, ACTIVE)
    wait_until("the service has no paths and no revisions", lambda: not listed(lab)["files"] and not revisions(lab), 60, 0.3)
    expect(not sync(lab).is_accepted, "a service without paths cannot be synced")


if __name__ == "__main__":
    run_scenario({"edits": edits, "privileges": privileges}, ("nginx", "nginx-light"), ("bzip2", "bzip2"))
