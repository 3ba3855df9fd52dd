// ocf:relevo:healthcheck, which fails if a health check of a service fails.
//
// A state file records whether the resource is started. A probe reads only that file, because every node can reach a
// service behind a virtual IP, so an answer does not show where the resource runs.
// The file has one byte for each of the latest monitors whose attempt has failed.
#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>

#include "agents/lib/ocf.hpp"
#include "agents/ocf/resource.d/relevo/healthcheck/http.hpp"
#include "agents/ocf/resource.d/relevo/healthcheck/node_address.hpp"
#include "agents/probes/local.hpp"
#include "common/base/text.hpp"
#include "common/health/timing.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/health_check.hpp"
#include "common/net/tcp_probe.hpp"
#include "resmgr/model/service_units.hpp"

namespace {

using namespace relevo;
using namespace relevo::agents;

using Kind = health::Check::Kind;

Metadata metadata() {
  return {
      "healthcheck",
      "1.0",
      "Runs a health check of a service",
      "The start action waits until the check passes. By default, the monitor fails if three attempts in a row fail. "
      "Put this resource last in the group of the service.",
      {{"address", "string", "", "IP address", "The IP address of the service. Required with port."},
       {"port", "integer", "", "TCP port", "The TCP port of the service. Required unless relevo_check is set."},
       {"url_path", "string", "", "HTTP path", "The path to request. Without it, the agent only connects."},
       {"host", "string", "", "HTTP host", "The Host header of the request."},
       {health::check_parameter, "string", "", "Health check",
        "A health check such as 'timeout=10s https /health' or 'process nginx'. It replaces port, url_path and host. A "
        "command "
        "runs as root."}},
      {{"start", "30s"}, {"stop", "20s"}, {"monitor", "20s", "5s", "0"}, {"validate-all", "20s"}, {"meta-data", "5s"}}};
}

Result<health::Check> check_of(const Call& call) {
  return health::check_from_parameters([&](const char* name) { return call.parameter_or(name, ""); });
}

Duration attempt_timeout(const health::Check& check) { return health::service_timing(check).timeout; }

Status probe_command(const health::Check& check) {
  auto spec = shell_process_for(check.argument, "root");
  spec.timeout = attempt_timeout(check);
  spec.grace = 200ms;
  const auto failure = command_failure(io::run_and_wait(spec));
  return failure.empty() ? Status() : fail(failure);
}

Status probe_process(const health::Check& check) {
  // A process that is given by its path is left to pidof, as in the tracker.
  const bool passed = check.argument.find('/') != std::string::npos
                          ? probe_command({.kind = Kind::command,
                                           .argument = health::tracker_script(health::with_default_options(check)),
                                           .options = check.options})
                                .has_value()
                          : run_local_check({tracker::BuiltinCheck::Kind::process, check.argument});
  return passed ? Status() : fail(msg::health_check::process_missing(check.argument));
}

Status probe_file(const health::Check& check) {
  const bool passed = run_local_check({tracker::BuiltinCheck::Kind::file, check.argument});
  return passed ? Status() : fail(msg::health_check::file_missing(check.argument));
}

Status attempt(const Call& call, const health::Check& check) {
  auto target = parse_ip(check.address).value_or(Address());
  if (check.address == health::node_address) {
    const auto own = read_node_address(call);
    if (!own) return pass(own.error());
    target = *own;
  }
  target.port = check.port;
  switch (check.kind) {
    case Kind::http:
    case Kind::https:
      return probe_http(check, target, attempt_timeout(check));
    case Kind::tcp:
      return net::probe_tcp(target, attempt_timeout(check));
    case Kind::process:
      return probe_process(check);
    case Kind::file:
      return probe_file(check);
    case Kind::command:
      break;
  }
  return probe_command(check);
}

/// Returns the ID of the resource, without the number of a clone instance.
std::string resource_id(const Call& call) {
  const auto instance = call.instance();
  return instance.substr(0, instance.find(':'));
}

/// Returns whether a package upgrade has stopped the service. A marker that the resource manager left behind expires.
bool is_being_upgraded(const Call& call) {
  constexpr std::time_t lifetime_seconds = 60;
  struct stat marker{};
  return ::stat(model::upgrade_marker(resource_id(call)).c_str(), &marker) == 0 &&
         std::abs(std::time(nullptr) - marker.st_mtime) <= lifetime_seconds;
}

/// The agent has no event loop, and nothing else to do meanwhile.
void pause_between_attempts(std::chrono::milliseconds time) { ::poll(nullptr, 0, static_cast<int>(time.count())); }

std::string state_file(const Call& call) {
  return fmt::format("{}/healthcheck-{}.state", call.state_folder(), resource_id(call));
}

Answer file_error(const std::string& path) {
  return {model::ocf_error, msg::general::context(path, ::strerrordesc_np(errno))};
}

Answer validate(const Call& call) {
  const auto check = check_of(call);
  return check ? Answer{} : Answer{model::ocf_not_configured, check.error().reason};
}

Answer start(const Call& call) {
  const auto check = check_of(call);
  if (!check) return validate(call);
  // The last attempt must end before the operation times out, so that the failure has a reason.
  const std::chrono::milliseconds timeout(parse_int(call.meta("timeout").value_or("")).value_or(30'000));
  const auto timing = health::service_timing(*check);
  const auto time_to_pass = timing.timeout + (timing.rise - 1) * (timing.interval + timing.timeout);
  const auto last_attempt = std::chrono::steady_clock::now() + timeout - time_to_pass - 1s;
  for (std::uint32_t passes = 0;;) {
    const auto result = attempt(call, *check);
    passes = result ? passes + 1 : 0;
    if (passes == timing.rise) break;
    if (!result && std::chrono::steady_clock::now() >= last_attempt) return {model::ocf_error, result.error().reason};
    pause_between_attempts(result ? timing.interval : 250ms);
  }
  ::mkdir(call.state_folder().c_str(), 0755);
  const auto path = state_file(call);
  return io::Fd(::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644)).valid() ? Answer{}
                                                                                              : file_error(path);
}

Answer stop(const Call& call) {
  const auto path = state_file(call);
  return ::unlink(path.c_str()) == 0 || errno == ENOENT ? Answer{} : file_error(path);
}

/// Makes one attempt, and fails if it is the last of `fall` failures in a row.
Answer monitor_with_one_attempt(const Call& call, const health::Check& check) {
  const auto result = attempt(call, check);
  const auto path = state_file(call);
  const auto before = io::read_file(path).value_or("").size();
  const auto fall = health::service_timing(check).fall;
  const auto failures = result || is_being_upgraded(call) ? 0 : std::min<std::size_t>(before + 1, fall);
  // A failure that cannot be counted must not be lost, so it counts as the last one.
  const bool is_counted = failures == before || ::truncate(path.c_str(), static_cast<off_t>(failures)) == 0;
  if (failures == 0 || (failures < fall && is_counted)) return {};
  return {model::ocf_error, result.error().reason};
}

Answer monitor(const Call& call) {
  if (::access(state_file(call).c_str(), F_OK) != 0) return {model::ocf_not_running, {}};
  if (call.is_probe()) return {};
  const auto check = check_of(call);
  if (!check) return validate(call);
  if (health::counts_monitors(*check)) return monitor_with_one_attempt(call, *check);
  // A service that is being reloaded can refuse a connection, which must not cause a failover.
  auto result = attempt(call, *check);
  for (std::uint32_t made = 1; !result && made < health::service_timing(*check).fall; ++made) {
    pause_between_attempts(1s);
    result = attempt(call, *check);
  }
  return result || is_being_upgraded(call) ? Answer{} : Answer{model::ocf_error, result.error().reason};
}

}  // namespace

int main(int argc, char** argv) {
  if (argc >= 2 && std::string_view(argv[1]) == check_once_argument) {
    const auto call = Call::from_environment(argv[1]);
    const auto check = argc == 3 ? health::parse_check(argv[2], health::loopback_address) : check_of(call);
    const auto result = check.and_then([&](const health::Check& one) { return attempt(call, one); });
    if (!result) std::puts(result.error().reason.text().c_str());
    return result ? 0 : 1;
  }
  return run_agent(argc, argv, metadata(),
                   {{"start", start}, {"stop", stop}, {"monitor", monitor}, {"validate-all", validate}});
}
