"""The repository's own rules as a test: banned calls, file heads and top-level directories.

usage: tidy.py SOURCE_DIR        prints every finding with file and line; exit 1 on a finding
"""
import os
import re
import sys

TOP = {"membership", "resmgr", "agents", "cli", "common", "tests", "docs", "packaging"}

# The files that may call exec or posix_spawn, each with its reason.
MAY_EXEC = {
    "common/io/program.cpp": "implements the start of every program",
    "agents/address/delegate.cpp": "does not link common/io, to start quickly",
}

# The files that may fork, each with its reason. To run a program, the child process still uses common/io/program.hpp.
MAY_FORK = {
    "common/io/program.cpp": "detaches a program with an intermediate process",
    "membership/watchdog/host/local_watchdog.cpp": "crashes the kernel on time, which loading a program could delay",
    "agents/ocf/resource.d/heartbeat/IPaddr2/announcer.cpp": "repeats gratuitous ARP after the agent has exited",
    "agents/ocf/resource.d/heartbeat/IPaddr2/probe_port.cpp": "answers a load balancer after the agent has exited",
    "agents/ocf/resource.d/heartbeat/IPaddr2/route_guard.cpp": "monitors routes after the agent has exited",
    "cli/commands/drill/exit_guard.cpp": "removes the constraints of a drill after the command was killed",
    "cli/diagnosis/trial/sandbox/supervisor.cpp": "creates the first process of a new PID namespace",
    "cli/diagnosis/trial/sandbox/boot.cpp": "keeps an observer beside the nested systemd",
    "cli/compat/pacemaker/crm_mon/daemon.cpp": "continues in the background for --daemonize",
    "cli/hostd/main.cpp": "separates the unprivileged network process from the root helper",
    "cli/lab/enter.cpp": "joins the namespaces of a lab host",
    "cli/lab/guest.cpp": "creates the namespaces of a lab host, and the processes of its services",
    "cli/lab/power_switch.cpp": "serves each fencing request in its own process",
    "cli/lab/shared_disks.cpp": "serves the files behind the loop devices in another process",
    "cli/lab/start_cluster.cpp": "enters several lab hosts in parallel",
}

# The headers that may include nlohmann/json.hpp, each with the type that has a JSON value as a member. The library
# adds seconds to the compilation of every file that includes it.
MAY_INCLUDE_JSON = {
    "cli/hostd/api/change_request.hpp": "ChangeRequest",
    "cli/hostd/api/preview.hpp": "Preview",
    "cli/hostd/api/said.hpp": "MessageIndex",
    "cli/hostd/api/state_publisher.hpp": "StatePublisher",
    "cli/hostd/protocol/codec.hpp": "encode() and decode(), which are templates",
    "cli/hostd/protocol/reply.hpp": "Reply",
    "cli/hostd/daemon/shared_store.hpp": "SharedStore::Entry",
    "cli/hostd/metrics/render/render.hpp": "Scrape",
    "cli/hostd/metrics/service.hpp": "Service",
    "packaging/cmake/precompiled/json.hpp": "none; the build precompiles this header",
}

# The files that may read the membership attributes of a node_state element. Any file may write them.
MAY_READ_MEMBERSHIP = {"resmgr/cib/node_membership.cpp"}
READS_MEMBERSHIP = re.compile(r'\battribute(?:_or)?\([^"]*"(?:in_ccm|crmd|join)"|@(?:in_ccm|crmd|join)\b')

# Debian 13 has Catch2 3. The exceptions are its own names and those that tests/support/catch2_v3 adds.
# Its Matchers::Contains does not accept a string.
UNPORTABLE_CATCH_NAME = re.compile(r"\bCatch::(?:Matchers::Contains\b|(?!(?:Approx|Contains|EndsWith|Equals|Generators|Matchers|StartsWith)\b)\w+)")

# Pattern, where it is allowed, what to use instead.
BANNED = [
    (r"\b(?:system|popen|wordexp)\s*\(", (), "io::Child or io::run_and_wait"),
    (r"\b(?:exec(?:l|le|lp|v|ve|vp|vpe|veat)|fexecve|posix_spawnp?)\s*\(|\bSYS_execve", MAY_EXEC,
     "common/io/program.hpp"),
    # Rng::fork() has an argument, and Document::clone() has none.
    (r"\b(?:v?fork|_Fork)\s*\(\s*\)|\bforkpty\s*\(|(?<![\w.>:])(?:::)?daemon\s*\(\s*\d|(?<!\w)::clone\s*\("
     r"|\bSYS_(?:v?fork|clone3?)\b", MAY_FORK, "common/io/program.hpp"),
    (r"\bthread_local\b", (), "a value handed from function to function"),
    (r"\b(?:s|vs)printf\s*\(|\bstrcpy\s*\(|\bstrcat\s*\(", (), "fmt::format"),
    (r"\bato[il]\s*\(|\bstrto[a-z]+\s*\(|std::sto[a-z]+\s*\(", (), "relevo::parse_int and its kin"),
    (r"\brand\s*\(\)|std::random_device|std::mt19937", (), "relevo::Rng, or libsodium for secrets"),
    (r"\bassert\s*\(", (), "RELEVO_ASSERT"),
    (r"\bthrow\b", (), "Result and fail()"),
    (r"#include <(?:iostream|regex)>", (), "fmt, common/log; hand-written matching"),
    (r"#include [<\"]boost/", ("common/io/",), "common/io, the one door to Asio"),
    (r"std::this_thread::sleep|\busleep\s*\(", ("common/io/blocking_wait.hpp",), "io::Timer"),
    (r"\bproperty\([^)]*\)\s*\.value_or\b", (), "cib::text_option and its kin: a default stands only in the table"),
    (r"\bTODO\b|\bFIXME\b|\bXXX\b|\bHACK\b", (), "an issue, or the work itself"),
]


def sources(root):
    for top in sorted(TOP - {"docs"}):
        for folder, folders, names in os.walk(os.path.join(root, top)):
            folders.sort()
            for name in sorted(names):
                if name.endswith((".cpp", ".hpp")):
                    yield os.path.relpath(os.path.join(folder, name), root)


def code_only(line):
    """The line without its strings and its comment, so that words in them are not taken for calls."""
    line = re.sub(r'"(?:[^"\\]|\\.)*"', '""', line)
    return line.split("//")[0]


def check_file(path, text):
    """All findings of one file as (line, text)."""
    lines = text.split("\n")
    if not lines[0].startswith("//"):
        yield 1, "a file opens with two or three comment lines: what it is, what it is not"
    if path.endswith(".hpp") and "#pragma once" not in text:
        yield 1, "a header needs #pragma once"
    for number, line in enumerate(lines, 1):
        if not path.startswith("tests/"):
            code = line if line.lstrip().startswith("#include") or "TODO" in line or "FIXME" in line else code_only(line)
            for pattern, allowed, instead in BANNED:
                if re.search(pattern, code) and not path.startswith(tuple(allowed)):
                    yield number, f"'{re.search(pattern, code).group(0).strip()}' is banned here: use {instead}"
            if path not in MAY_READ_MEMBERSHIP and READS_MEMBERSHIP.search(line):
                yield number, "in_ccm, crmd and join have several formats: use cib::read_membership()"
            if path.endswith(".hpp") and path not in MAY_INCLUDE_JSON and re.match(r'\s*#include [<"]nlohmann/json\.hpp', line):
                yield number, "a header may not include nlohmann/json.hpp: use json_fwd.hpp, and move the code to a .cpp file"
        elif found := UNPORTABLE_CATCH_NAME.search(code_only(line)):
            yield number, f"Catch2 3 may lack '{found.group(0)}': use Catch::Contains for a substring, and take other names from Catch::Matchers or Catch::Generators"


def check_tree(root):
    findings = []
    for name in sorted(os.listdir(root)):
        if os.path.isdir(os.path.join(root, name)) and not name.startswith(".") and name not in TOP | {"build"} \
                and not os.path.islink(os.path.join(root, name)):
            findings.append(f"{name}/: no source folder stands beside {', '.join(sorted(TOP))}")
    for path in sources(root):
        text = open(os.path.join(root, path), encoding="utf-8").read()
        findings += [f"{path}:{number}: {what}" for number, what in check_file(path, text)]
    return findings


def main():
    findings = check_tree(sys.argv[1])
    for finding in findings:
        print(finding)
    print(f"{len(list(sources(sys.argv[1])))} files, {len(findings)} findings")
    sys.exit(1 if findings else 0)


if __name__ == "__main__":
    main()
