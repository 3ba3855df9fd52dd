// The actions that look or remove: monitor, validate-all, stop. Start is in start.cpp.
#include "agents/address/actions.hpp"

#include <unistd.h>

#include <algorithm>

#include "agents/address/handover.hpp"
#include "agents/address/presence.hpp"
#include "agents/address/record.hpp"
#include "common/message/codes/agent.hpp"
#include "common/net/lease.hpp"
#include "resmgr/model/moving_address.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::agents::ipaddr2 {
namespace {

/// Only what says which address it is: a mistake in anything else must not keep a stop from removing it.
Call bare(const Call& call) {
  std::map<std::string, std::string> kept;
  const std::string prefix = "OCF_RESKEY_";
  for (const auto& [name, value] : call.environment()) {
    bool keep = !name.starts_with(prefix);
    for (const auto* known :
         {"ip", "nic", "cidr_netmask", "netmask", "network_namespace", "unique_clone_address", model::via_parameter}) {
      keep = keep || name == prefix + known;
    }
    if (keep) kept.emplace(name, value);
  }
  return {call.action(), std::move(kept)};
}

}  // namespace

Action::Action(const Call& call, std::shared_ptr<RaisedLinks> raised_links)
    : task_(call.action() == "start"          ? Task::start
            : call.action() == "stop"         ? Task::stop
            : call.action() == "validate-all" ? Task::validate
            : call.is_probe()                 ? Task::probe
                                              : Task::monitor),
      is_moving_(task_ == Task::stop && call.meta(model::moving_address_attribute) == "true"),
      settings_(task_ == Task::stop ? read_settings(bare(call)) : read_settings(call)),
      raised_links_(std::move(raised_links)) {}

std::optional<Answer> Action::advance(net::Host& host, Announcer& announcer) {
  // This agent cannot have started an address whose parameters it cannot read.
  if (!settings_) return task_ == Task::stop ? Answer{} : settings_.error();
  if (task_ == Task::start) return start(host, announcer);
  if (task_ == Task::stop) return stop(host, announcer);
  if (task_ == Task::validate) return validate(host);
  auto answer = monitor(host, announcer);
  // For a probe, a stopped resource is not a problem.
  if (answer && task_ == Task::probe && answer->code == model::ocf_not_running) answer->reason = {};
  return answer;
}

bool Action::removes_primary(net::Host& host) const {
  if (task_ != Task::stop || !settings_) return false;
  const auto found = copies(host, *settings_);
  return found && std::ranges::any_of(*found, net::is_primary);
}

void Action::release_lease() const {
  if (task_ == Task::stop && settings_) net::remove_lease(settings_->state_folder, settings_->resource);
}

std::optional<Answer> Action::monitor(net::Host& host, Announcer& announcer) const {
  const auto& s = *settings_;
  const bool is_probe = task_ == Task::probe;
  if (const auto entered = enter_namespace(s); !entered) return Answer{model::ocf_not_running, entered.error().reason};
  const auto presence = find_presence(host, s);
  if (!presence) return Answer{model::ocf_error, presence.error().reason};
  const auto* link = presence->link;
  switch (presence->condition) {
    case Condition::absent:
      // The resource manager restores an address that a network manager has removed.
      if (!is_probe && Clock::now() - stage_start_ < net::restoration_time &&
          net::read_lease(s.state_folder, s.resource))
        return std::nullopt;
      return Answer{model::ocf_not_running, msg::agent::address_missing(ip_text(s.ip))};
    case Condition::link_down:
      // The address returns with the carrier. After a probe with "not running", the cluster would never remove it.
      return Answer{is_probe ? model::ocf_error : model::ocf_not_running,
                    msg::agent::address_unreachable(msg::agent::link_down(link->name), ip_text(s.ip))};
    case Condition::duplicate:
      return Answer{model::ocf_error, msg::agent::address_in_use(link->name, ip_text(s.ip))};
    case Condition::unlabelled:
      return Answer{model::ocf_error, msg::agent::label_missing(ip_text(s.ip), link->name, s.label)};
    case Condition::unrouted:
      return Answer{model::ocf_error, msg::agent::handover_unfinished(ip_text(s.ip))};
    case Condition::good:
      break;
  }
  adopt_address(s, presence->address, link->name);
  // The address works even if this announcement fails.
  if (s.arp_count_refresh > 0 && !is_probe) (void)announcer.begin(s, *link, s.arp_count_refresh);
  return Answer{};
}

Answer Action::validate(net::Host& host) const {
  if (const auto entered = enter_namespace(*settings_); !entered)
    return {model::ocf_not_installed, entered.error().reason};
  const auto place = find_place(host, *settings_);
  if (!place) return {model::ocf_not_installed, place.error().reason};
  return check_label(*settings_, place->link.name).value_or(Answer{});
}

Answer Action::stop(net::Host& host, Announcer& announcer) const {
  const auto& s = *settings_;
  if (::geteuid() != 0) return {model::ocf_no_permission, msg::agent::remove_requires_root()};
  if (const auto entered = enter_namespace(s); !entered) return {};
  announcer.cancel(s);
  const auto found = copies(host, s);
  if (!found) return {model::ocf_error, found.error().reason};
  for (const auto& address : *found) {
    const auto& link = *host.find_link(address.interface);
    if (s.ip.family == Address::Family::v4) host.promote_secondaries(link);
    detach_routes(host, s, address);
    const auto removed = host.remove_address(address, msg::agent::interface_by_index(link.index).text());
    if (!removed && removed.error().kind != ErrorKind::not_found) return {model::ocf_error, removed.error().reason};
  }
  end_handover(s);
  return {};
}

}  // namespace relevo::agents::ipaddr2
