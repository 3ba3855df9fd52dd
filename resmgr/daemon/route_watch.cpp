// Collects the source addresses of new routes, and runs IPaddr2 as the route guard when one of them is leased.
#include "resmgr/daemon/route_watch.hpp"

#include <algorithm>
#include <utility>

#include "common/log/log.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "common/net/lease.hpp"
#include "common/net/source_routes.hpp"

namespace relevo::resmgr {

RouteWatch::RouteWatch(io::Loop& loop, std::string agent, std::string record_dir)
    : loop_(loop), agent_(std::move(agent)), record_dir_(std::move(record_dir)), timer_(loop) {
  if (io::Fd socket(net::open_route_events(false)); socket.valid()) {
    events_.emplace(loop_, std::move(socket));
    wait_for_events();
  }
}

void RouteWatch::on_active(const std::string& resource) {
  if (must_check_all_ || !net::read_lease(record_dir_, resource)) return;
  must_check_all_ = true;
  schedule_check();
}

void RouteWatch::wait_for_events() {
  if (!events_) return;
  events_->wait([this, socket = events_->fd()] {
    const auto sources = net::read_route_events(socket);
    must_check_all_ = must_check_all_ || !sources;
    for (const auto& source : sources.value_or(std::vector<Address>()))
      if (std::ranges::find(new_sources_, source) == new_sources_.end()) new_sources_.push_back(source);
    if (must_check_all_ || !new_sources_.empty()) schedule_check();
    wait_for_events();
  });
}

void RouteWatch::schedule_check() {
  // The delay lets one check cover a burst of changes, and keeps the check from slowing down a failover.
  constexpr auto delay = std::chrono::milliseconds(200);
  if (!std::exchange(is_check_scheduled_, true)) timer_.after(delay, [this] { check(); });
}

void RouteWatch::check() {
  is_check_scheduled_ = false;
  if (is_starter_running_) return schedule_check();
  const bool is_needed = std::ranges::any_of(net::leased_resources(record_dir_), [&](const std::string& resource) {
    const auto record = net::read_lease(record_dir_, resource);
    return record && record->ip.family == Address::Family::v4 &&
           (must_check_all_ || std::ranges::find(new_sources_, record->ip) != new_sources_.end());
  });
  must_check_all_ = false;
  new_sources_.clear();
  if (!is_needed) return;
  // The guard keeps this daemon's OOM score: the node's routes depend on it.
  is_starter_running_ = true;
  starter_ = io::Child::run(
      loop_, {agent_, {net::route_guard_option, record_dir_}, {}}, [this](const io::ChildResult& result) {
        is_starter_running_ = false;
        if (result.exit_code != 0)
          log::write(Level::warning,
                     msg::resmgrd::route_guard_failed(
                         agent_, result.started ? msg::resmgrd::exit_code(result.exit_code) : result.error));
      });
}

}  // namespace relevo::resmgr
