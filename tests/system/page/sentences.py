"""Whatever the page may have to show is in the server's table of sentences, and has Spanish words; what is wrong has a next step.

usage: sentences.py SOURCE_DIR

All texts in the sources of those who speak to the page are looked at. What is no sentence for it stands below, with the reason.
"""
import glob
import os
import re
import sys

from rules import read_words

SPEAKERS = """
cli/hostd/api/*.cpp cli/hostd/daemon/peers.cpp cli/hostd/daemon/host.cpp cli/hostd/helper/helper.cpp cli/hostd/daemon/multi_host.cpp
resmgr/edit/addresses.cpp resmgr/edit/change.hpp resmgr/edit/constraint_checks.cpp resmgr/edit/create.cpp resmgr/edit/groups.cpp resmgr/edit/location.cpp
resmgr/edit/lookup.cpp resmgr/edit/nodes.cpp resmgr/edit/operations.cpp resmgr/edit/pairs.cpp resmgr/edit/parameters.cpp resmgr/edit/move_constraints.cpp
resmgr/edit/properties.cpp resmgr/edit/references.cpp resmgr/edit/constraints.cpp resmgr/edit/constraint_removal.cpp resmgr/edit/removal.cpp
resmgr/edit/enable_manage.cpp resmgr/edit/update.cpp
cli/session/move_simulation.cpp resmgr/metadata/catalogue.cpp cli/session/address_conflicts.cpp resmgr/status/dashboard.cpp resmgr/status/cluster_view.cpp
common/net/find_interface.cpp membership/quorum/quorum.cpp membership/quorum/quorum.hpp membership/quorum/reason.cpp
resmgr/explain/explain.cpp resmgr/explain/text.cpp resmgr/explain/remedy.cpp resmgr/explain/remedy_steps.cpp resmgr/explain/verify_constraints.cpp
resmgr/explain/verify_safety.cpp resmgr/events/log/event_log.cpp resmgr/events/log/undo.cpp
resmgr/events/alerts/run/child.cpp resmgr/cib/notices.cpp resmgr/controller/*.[ch]pp resmgr/controller/*/*.[ch]pp resmgr/executor/core.cpp resmgr/executor/devices.cpp resmgr/executor/finish.cpp
resmgr/executor/outcome.cpp resmgr/executor/urgent.cpp resmgr/fencer/*.cpp resmgr/events/log/describe.cpp resmgr/model/secret.cpp
resmgr/model/meta_attributes.cpp resmgr/planner/*.cpp resmgr/scheduler/*.cpp resmgr/scheduler/*/*.cpp
""".split()

# Texts begin so.
NOT_FOR_THE_PAGE = {
    "commands, XML and headers": ["pcs ", "relevo ", "<", "default-src", "text/plain", "Warning: {}", "event: "],
    "it has an id of its own": [
        "A value is needed", "This must be ", "{} of several resources", "{} goes where", "{} if it can", "{} {}s after {}", "{} needs the ticket",
        "{} of {} links", "This page comes from", "No other node can run", "{} loses its power", "Continue only if", "Afterwards only", "Browsers will ask",
        "lost, and may still", "{} has failed: {}", "{} runs nowhere", "Fencing is ", "This reverts: ", "This deletes "],
    "the table has it as a part of others, or in parts": [
        "{} of {} on {} failed: rc", "quorate: ", "not quorate: ", "{}: {} of {} expected votes", "not allowed by name", "wish of a part",
        "member list", ": target-role is Stopped", "wish of the whole", "no place", "'{}' is not a valid {} value, use time interval"],
    "only programs ask so": [
        "There is no such address", "This address takes", "Changes are taken from", "'nodes' is a list", "'{}' is a number", "'do' does not say",
        "'{}' has no '{}'", "an object of texts", "'{}' needs '{}'", "the address has a wrong", "the JSON is", "a key occurs twice", "the body is no",
        "'{}' is not known here", "unknown kind of command", "messages of type", "a message of type", "the resource's name", "the node's name",
        "the client's name", "the attribute's "],
    "hosts and commands among themselves": [
        "a set-up could not", "the cluster that was here", "the host that led", "there is no cluster's key", "a cluster is configured here", "unknown word",
        "{}; it is kept as", "no id", "too many wrong passwords", "this account may not", "asked on this host", "no token is", "relevo-hostd does not know",
        "Successfully destroyed", "Runs what is", "'{}' is nothing that hosts",
        "Warning: who was removed"],
    "the page has no form for that": [
        ", use --force", "bundle '{}'", "{0} runs where", "Cannot put resource", "Resources to add or remove", "There is no resource '{}' in the group",
        "group '{0}' would be", "Group '{}' does not", "Resource '{}' does not exist in group", "Cannot remove all", "Unable to find constraint: ",
        "Value of utilization", "attribute: '{}' doesn't", "the agent has no action", "operation {} ", "Unable to find operation", "unable to find operation",
        "Removing ", "Deleting ", "the ticket is missing", "invalid ticket name", "a set needs", "no such constraint", "no colocation of", "no monitor of",
        "Unable to find a resource: ", "there is no standard", "{}: only agents", "{} did not end in time", "{} was ended by signal",
        "the {} of {} on node '{}' failed"],
    "only 'relevo explain' says it": [
        " ({}; next: {} with {})", "{} on {} said: ", "timed out", "another instance is there", "it waits for {}, which was", "nothing that could be",
        "it cannot be started", "{} has not enough", "{} is shutting down", "what other resources need"],
    "in logs, or while something is read": [
        "the cluster's CIB", "no agent metadata", "listing the routes", "interface number", "the node list has changed", "connected to the membership",
        "the membership daemon answers", "the CIB sent by another", "'{}' is no step", "a trail of", "an agent run that nobody", "the scheduler does not know", "only root can run", "there is no user",
        "passwd password", "could not complete the ", "could not wait for the cluster", "the resource has not stopped"],
    "what the page does not offer": [
        "Whose attributes", "The address of the remote", "The remote node that it makes", "How long a connection to the remote", "The name of the remote",
        "The port of the remote", "What the cluster keeps it in"],
}

TEXT = r'"(?:[^"\\\n]|\\.)*"'
TEXTS = re.compile(rf"{TEXT}(?:\s*{TEXT})*")
ROW = re.compile(rf'\{{"(\w+)",\s*({TEXT}(?:\s*{TEXT})*)\}}')
TROUBLE = re.compile(r'add_problem\(\s*"(\w+)"|\{"id", (?:\w+ \? )?"(\w+)"(?: : "(\w+)")?\}')
WARNING = re.compile(rf'(?:push_back\(|return(?= fmt::format\(\s*"(?:an earlier|the cluster repeats)))\s*fmt::format\(\s*({TEXT}(?:\s*{TEXT})*)')
COMMENT = re.compile(r"(?m)^\s*(?:///?[^\n]*|#include[^\n]*)$|(?<=[;{},)])\s+//[^\n]*$")


def unquoted(texts):
    return "".join(one[1:-1] for one in re.findall(TEXT, texts)).replace('\\"', '"')


def read_table(folder):
    """By id the patterns."""
    table = {}
    for path in glob.glob(f"{folder}/cli/hostd/api/said_*.cpp"):
        for name, texts in ROW.findall(open(path, encoding="utf-8").read()):
            table.setdefault(name, []).append(unquoted(texts))
    return table


def as_said(table):
    """Each pattern with and without what may be missing, as one text to search in."""
    patterns = [pattern for patterns in table.values() for pattern in patterns]
    patterns += [re.sub(r"\{\w+\?\}", "", pattern) for pattern in patterns]
    return "\n".join(re.sub(r"\{\w+[*+!?]?\}", "{}", pattern) for pattern in patterns)


def is_known(text, said):
    """The sources have other parts than the table, and often only a piece of a sentence."""
    pieces = [re.escape(piece) for piece in re.split(r"\{[^{}]*\}", text.strip())]
    return re.search(".*".join(pieces).strip(), said) is not None


def check_sources(folder, table):
    said = as_said(table)
    left_out = tuple(beginning for group in NOT_FOR_THE_PAGE.values() for beginning in group)
    files = [path for speaker in SPEAKERS for path in sorted(glob.glob(f"{folder}/{speaker}")) if "/said" not in path]
    for path in files:
        source = COMMENT.sub("", open(path, encoding="utf-8").read())
        for match in TEXTS.finditer(source):
            text = unquoted(match.group())
            is_sentence = re.search(r"[A-Za-z]{2,}[,:;]? [a-z('{]", text)
            if is_sentence and not text.startswith(left_out) and not is_known(text, said):
                yield f"{os.path.relpath(path, folder)}: no words for \"{text}\": see cli/hostd/api/said_table.hpp, or say here why no page shows it"
    if len(files) < 80:
        yield f"only {len(files)} files were looked at"


def check_words(folder, table):
    files = {one: read_words(f"{folder}/cli/hostd/web", one) for one in ("said.en", "said.es", "refused.es")}
    yield from (f"said.es.json: {name} is missing" for name in table if name not in files["said.es"] | files["refused.es"])
    for file, words in files.items():
        yield from (f"{file}.json: no sentence has the id {name}" for name in words if name not in table)
        for name, text in words.items():
            for pattern in table.get(name, []):
                for part in set(re.findall(r"\{(\w+)\}", text)) - set(re.findall(r"\{(\w+)[*+!?]?\}", pattern)):
                    yield f"{file}.json: {name} names {{{part}}}, which \"{pattern}\" does not have"


def check_troubles(folder, table):
    """`What to do` stands under each of them. Warnings of the cluster have the ids of their sentences; rules.py compares the languages."""
    def found(pattern, *paths):
        return [match for path in paths for match in pattern.findall(open(f"{folder}/{path}", encoding="utf-8").read())]

    words = read_words(f"{folder}/cli/hostd/web", "en")
    troubles = {name for names in found(TROUBLE, "cli/hostd/api/state.cpp", "cli/hostd/api/links.cpp") for name in names} - {"", "warning"}
    yield from (f"en.json: trouble.{name} is missing" for name in sorted(troubles) if f"trouble.{name}" not in words)
    warnings = set()
    for text in map(unquoted, found(WARNING, "resmgr/status/cluster_view.cpp", "resmgr/cib/notices.cpp", "resmgr/explain/verify_safety.cpp")):
        names = [name for name, patterns in table.items() if is_known(text, as_said({name: patterns}))]
        warnings.update(names)
        if len(names) != 1:
            yield f"the warning \"{text}\" has the ids {names}, and needs one"
    advised = {key.removeprefix("advice.") for key in words if key.startswith("advice.")}
    yield from (f"en.json: advice.{name} is missing: what is the next step?" for name in sorted((troubles | warnings) - advised))
    yield from (f"en.json: advice.{name} is for nothing that the server sends" for name in sorted(advised - troubles - warnings))
    if len(troubles) < 10 or len(warnings) < 6:
        yield f"only {len(troubles)} troubles and {len(warnings)} warnings were found"


def main():
    folder = sys.argv[1]
    table = read_table(folder)
    findings = [*check_sources(folder, table), *check_words(folder, table), *check_troubles(folder, table)]
    print("\n".join(findings))
    print(f"{len(table)} sentences, {len(findings)} findings")
    sys.exit(1 if findings or len(table) < 100 else 0)


if __name__ == "__main__":
    main()
