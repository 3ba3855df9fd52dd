// ocf:relevo:healthcheck, which fails if a service does not answer. It needs no other program.
//
// A state file records whether the resource is started. A probe reads only that file, because every node can reach a
// service behind a virtual IP, so an answer does not show where the resource runs.
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <thread>

#include "agents/lib/ocf.hpp"
#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/service.hpp"
#include "common/net/tcp_probe.hpp"

namespace {

using namespace relevo;
using namespace relevo::agents;

constexpr Duration attempt_timeout = 3s;

Metadata metadata() {
  return {
      "healthcheck",
      "1.0",
      "Checks that a TCP or HTTP service answers",
      "The start action waits until the service answers. The monitor fails if three attempts in a row fail. "
      "Put this resource last in the group of the service.",
      {{"address", "string", "", "IP address", "The IP address of the service.", false, true},
       {"port", "integer", "", "TCP port", "The TCP port of the service.", false, true},
       {"url_path", "string", "", "HTTP path", "The path to request. Without it, the agent only connects."},
       {"host", "string", "", "HTTP host", "The Host header of the request."}},
      {{"start", "30s"}, {"stop", "20s"}, {"monitor", "20s", "5s", "0"}, {"validate-all", "20s"}, {"meta-data", "5s"}}};
}

/// Returns the address with its port, after validating all parameters.
Result<Address> target_of(const Call& call) {
  const auto port = parse_uint(call.parameter_or("port", "")).value_or(0);
  if (port == 0 || port > UINT16_MAX) return fail(msg::service::parameter_invalid("port"));
  const auto address = parse_ip(call.parameter_or("address", ""), static_cast<std::uint16_t>(port));
  if (!address) return fail(msg::service::parameter_invalid("address"));
  if (!call.parameter_or("url_path", "/").starts_with('/')) return fail(msg::service::parameter_invalid("url_path"));
  // Other characters could add lines to the request.
  for (const auto* name : {"url_path", "host"})
    if (std::ranges::any_of(call.parameter_or(name, ""), [](char c) { return c <= ' ' || c > '~'; }))
      return fail(msg::service::parameter_invalid(name));
  return *address;
}

Status attempt(const Call& call, const Address& target) {
  const auto path = call.parameter("url_path");
  return path ? net::probe_http(target, call.parameter_or("host", ""), *path, attempt_timeout)
              : net::probe_tcp(target, attempt_timeout);
}

std::string state_file(const Call& call) {
  const auto instance = call.instance();
  return fmt::format("{}/healthcheck-{}.state", call.state_folder(), instance.substr(0, instance.find(':')));
}

Answer file_error(const std::string& path) {
  return {model::ocf_error, msg::general::context(path, ::strerrordesc_np(errno))};
}

Answer validate(const Call& call) {
  const auto target = target_of(call);
  return target ? Answer{} : Answer{model::ocf_not_configured, target.error().reason};
}

Answer start(const Call& call) {
  const auto target = target_of(call);
  if (!target) return validate(call);
  // The last attempt must end before the operation times out, so that the failure has a reason.
  const std::chrono::milliseconds timeout(parse_int(call.meta("timeout").value_or("")).value_or(30'000));
  const auto last_attempt = std::chrono::steady_clock::now() + timeout - attempt_timeout - 1s;
  for (auto result = attempt(call, *target); !result; result = attempt(call, *target)) {
    if (std::chrono::steady_clock::now() >= last_attempt) return {model::ocf_error, result.error().reason};
    std::this_thread::sleep_for(250ms);
  }
  ::mkdir(call.state_folder().c_str(), 0755);
  const auto path = state_file(call);
  return io::Fd(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644)).valid() ? Answer{} : file_error(path);
}

Answer stop(const Call& call) {
  const auto path = state_file(call);
  return ::unlink(path.c_str()) == 0 || errno == ENOENT ? Answer{} : file_error(path);
}

Answer monitor(const Call& call) {
  if (::access(state_file(call).c_str(), F_OK) != 0) return {model::ocf_not_running, {}};
  if (call.is_probe()) return {};
  const auto target = target_of(call);
  if (!target) return validate(call);
  // A service that is being reloaded can refuse a connection, which must not cause a failover.
  constexpr int attempts = 3;
  auto result = attempt(call, *target);
  for (int made = 1; !result && made < attempts; ++made) {
    std::this_thread::sleep_for(1s);
    result = attempt(call, *target);
  }
  return result ? Answer{} : Answer{model::ocf_error, result.error().reason};
}

}  // namespace

int main(int argc, char** argv) {
  return run_agent(argc, argv, metadata(),
                   {{"start", start}, {"stop", stop}, {"monitor", monitor}, {"validate-all", validate}});
}
