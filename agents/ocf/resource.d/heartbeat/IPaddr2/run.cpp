// Polls an Action, and opens or closes the probe port around it.
#include "agents/ocf/resource.d/heartbeat/IPaddr2/run.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>

#include "agents/address/delegate.hpp"
#include "agents/address/handover.hpp"
#include "agents/address/presence.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/announcer.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/probe_port.hpp"
#include "common/io/fd.hpp"
#include "common/message/codes/general.hpp"
#include "common/net/local_route.hpp"
#include "common/net/netlink.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

Answer run_to_end(const Call& call) {
  ProcessAnnouncer announcer;
  Action action(call);
  action.release_lease();
  if (const auto* address = action.moving_address(); address != nullptr && enter_namespace(*address)) {
    net::Host host;
    begin_handover(host, {address});
  }
  for (;; ::poll(nullptr, 0, static_cast<int>(Action::poll_interval.count()))) {
    net::Host host;
    if (auto answer = action.advance(host, announcer)) return std::move(*answer);
  }
}

/// No interface has a translated address, so a file shows that it is active on this node.
Answer run_translated(const Call& call, const Settings& settings, const std::string& marker) {
  if (call.action() == "validate-all") return {};
  if (call.action() == "start") {
    ::mkdir(settings.state_folder.c_str(), 0755);
    if (!io::Fd(::open(marker.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600)).valid())
      return {model::ocf_error, msg::general::context(marker, net::errno_text(errno))};
  }
  if (::access(marker.c_str(), F_OK) != 0) return {model::ocf_not_running, {}};
  // Health checks connect to the address. Through the provider they would fail until it has moved the address.
  net::set_local_route(settings.ip, true);
  return {};
}

}  // namespace

Answer run_action(const Call& call) {
  exec_standard_agent(call);
  const auto marker = call.state_folder() + "/translated-" + call.instance();
  if (call.action() == "stop") {
    close_probe_port(call.state_folder(), call.instance());
    if (const auto ip = parse_ip(call.parameter_or("ip", "")); ip && ::access(marker.c_str(), F_OK) == 0)
      net::set_local_route(*ip, false);
    ::unlink(marker.c_str());
    return run_to_end(call);
  }
  const auto settings = read_settings(call);
  if (!settings) return settings.error();
  if (!settings->is_local) return run_translated(call, *settings, marker);
  auto answer = run_to_end(call);
  if (answer.code != model::ocf_ok || settings->via.probe_port == 0 || call.action() == "validate-all" ||
      call.is_probe())
    return answer;
  // A monitor replaces a process that has died. A failure would restart the services behind the address.
  const auto opened = open_probe_port(*settings);
  return opened ? answer : Answer{model::ocf_error, opened.error().reason};
}

}  // namespace relevo::agents::ipaddr2
