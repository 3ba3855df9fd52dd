// Asks the BMC with the interpreter, the HTTP library and the parameters of fence_redfish. The query thus trusts the
// same certificates, and reaches the same server, as a fence would.
#include "cli/diagnosis/doctor/redfish.hpp"

#include "common/base/text.hpp"
#include "common/io/file.hpp"

namespace relevo::cli::doctor {
namespace {

/// Reads the agent's `name=value` lines from standard input, so that no password is on a command line.
constexpr const char* list_systems_script = R"(
import subprocess, sys, requests
pairs = (line.strip().partition("=") for line in sys.stdin)
given = {name.replace("-", "_"): value for name, _, value in pairs}
def value(*names, default=""):
    return next((given[name] for name in names if given.get(name)), default)
host = value("ip", "ipaddr", "plug", "port")
if host.count(":") != 1:
    host += ":" + value("ipport", default="443")
script = value("password_script", "passwd_script")
password = subprocess.getoutput(script).rstrip() if script else value("password", "passwd")
verify = value("ssl_insecure").lower() not in ("1", "yes", "on", "true")
def get(path):
    return requests.get("https://" + host + path, auth=(value("username", "login"), password), verify=verify,
                        headers={"accept": "application/json", "OData-Version": "4.0"}).json()
for member in get(get(value("redfish_uri", default="/redfish/v1"))["Systems"]["@odata.id"])["Members"]:
    print(member["@odata.id"])
)";

}  // namespace

std::vector<std::string> read_redfish_systems(io::ChildSpec call) {
  const auto agent = io::read_file(call.program).value_or("");
  const auto interpreter = agent.starts_with("#!") ? words(agent.substr(2, agent.find('\n') - 2)) : words("");
  if (interpreter.empty()) return {};
  call.program = interpreter.front();
  call.arguments.assign(interpreter.begin() + 1, interpreter.end());
  // Without -I, Python would import modules from the current directory.
  call.arguments.insert(call.arguments.end(), {"-I", "-c", list_systems_script});
  const auto result = io::run_and_wait(call, call.input);
  return words(result.exit_code == 0 ? result.out : "");
}

}  // namespace relevo::cli::doctor
