"""The tidy test must find what it exists for: each planted line here gives a finding, each clean one none."""
import sys

import tidy

HEAD = "// A file.\n"
BAD = [
    ("membership/daemon/a.cpp", "#include <boost/asio.hpp>\n"),
    ("cli/compat/pcs/a.cpp", 'int x() { return system("ls"); }\n'),
    ("cli/compat/pcs/a.cpp", 'auto* x = popen("ls", "r");\n'),
    ("cli/compat/pcs/a.cpp", "const auto child = ::fork();\n"),
    ("cli/compat/pcs/a.cpp", "if (::daemon(0, 0) != 0) return;\n"),
    ("cli/compat/pcs/a.cpp", "::syscall(SYS_clone, flags);\n"),
    ("common/io/a.cpp", "::posix_spawnp(&pid, name, nullptr, nullptr, argv, environ);\n"),
    ("cli/lab/enter.cpp", "::execvp(argv[0], argv);\n"),
    ("cli/compat/pcs/a.cpp", "thread_local int who;\n"),
    ("cli/compat/pcs/a.cpp", "// TODO: later\n"),
    ("resmgr/status/a.cpp", 'auto x = cib::property(document, "no-quorum-policy").value_or("stop");\n'),
    ("cli/hostd/api/a.hpp", "#pragma once\n#include <nlohmann/json.hpp>\n"),
    ("resmgr/status/a.cpp", 'bool up = xml::attribute_or(state, "in_ccm") == "true";\n'),
    ("resmgr/status/a.cpp", 'auto up = state.attribute("crmd");\n'),
]
GOOD = [
    ("resmgr/explain/a.cpp", 'xml::set_attribute(state, "in_ccm", "false");\n'),
    ("cli/hostd/api/a.hpp", "#pragma once\n#include <nlohmann/json_fwd.hpp>\n"),
    ("cli/hostd/api/a.cpp", "#include <nlohmann/json.hpp>\n"),
    ("cli/hostd/protocol/reply.hpp", "#pragma once\n#include <nlohmann/json.hpp>\n"),
    ("cli/lab/enter.cpp", "const auto child = ::fork();\n"),
    ("common/io/program.cpp", "::execve(path, argv, envp);\n"),
    ("resmgr/cib/a.cpp", "Document Document::clone() const { return make(rng.fork(1)); }\n"),
    ("common/io/a.cpp", "#include <boost/asio.hpp>\n"),
    ("cli/compat/pcs/a.cpp", 'const char* x = "system(1)";  // a system (in words)\n'),
]

wrong = [f"not found: {path}: {text!r}" for path, text in BAD if not list(tidy.check_file(path, HEAD + text))]
wrong += [f"found for nothing: {path}: {text!r}" for path, text in GOOD if list(tidy.check_file(path, HEAD + text))]
if not list(tidy.check_file("common/base/a.cpp", "int x;\n")):
    wrong.append("a file without its head comment was not found")
print("\n".join(wrong) or f"{len(BAD) + 1} planted findings found, {len(GOOD)} clean files clean")
sys.exit(1 if wrong else 0)
