// Sends the shared data to the other hosts, and merges the copies that they return.
#include "cli/hostd/daemon/replicator.hpp"

#include <algorithm>
#include <utility>

#include "cli/hostd/daemon/fan_out.hpp"
#include "cli/hostd/daemon/host_client.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration sync_delay = std::chrono::milliseconds(20), initial_sync_timeout = 2s, relay_delay = 2s;

}  // namespace

Replicator::Replicator(io::Loop& loop, SharedData& shared_data, Peers& peers, std::function<void()> on_sync,
                       SyncIntervals intervals)
    : shared_data_(shared_data),
      peers_(peers),
      on_sync_(std::move(on_sync)),
      intervals_(intervals),
      sync_delay_timer_(loop),
      periodic_sync_timer_(loop),
      initial_sync_timer_(loop),
      retry_timer_(loop) {}

void Replicator::start() {
  periodic_sync_timer_.after(intervals_.full, [this] { sync_with_some(); });
  // Publish the current port, in case it changed in hostd.conf.
  if (auto own = shared_data_.store().get("host/" + shared_data_.own_name());
      own.is_object() && own.value("port", 0) != shared_data_.own_port()) {
    own["port"] = shared_data_.own_port();
    shared_data_.write("host/" + shared_data_.own_name(), std::move(own));
  }
  const auto end = [this] {
    if (std::exchange(initial_sync_done_, true)) return;
    initial_sync_timer_.cancel();
    on_sync_();
    for (const auto& callback : std::exchange(after_sync_callbacks_, {})) callback();
  };
  initial_sync_timer_.after(initial_sync_timeout, end);
  sync_once([end](const std::map<std::string, Reply>&) { end(); });
}

void Replicator::after_initial_sync(std::function<void()> callback) {
  if (initial_sync_done_) return callback();
  after_sync_callbacks_.push_back(std::move(callback));
}

void Replicator::schedule_sync(SharedData::Change cause) {
  // The author of a change sends it to all hosts. A relay only serves the hosts that the author has not reached.
  if (cause == SharedData::Change::written || shared_data_.other_hosts().size() <= max_fan_out)
    sync_delay_timer_.after(sync_delay, [this] { sync_with_all(); });
  else if (!std::exchange(is_relay_scheduled_, true))
    periodic_sync_timer_.after(relay_delay, [this] { sync_with_some(); });
}

void Replicator::sync_with_all() { start_round(shared_data_.other_hosts()); }

void Replicator::sync_with_some() { start_round(limit_fan_out(shared_data_.other_hosts())); }

void Replicator::start_round(const std::vector<std::string>& names) {
  is_relay_scheduled_ = false;
  periodic_sync_timer_.after(intervals_.full, [this] { sync_with_some(); });
  if (initial_sync_done_) on_sync_();
  for (const auto& name : names) sync_with(name);
}

void Replicator::sync_once(std::function<void(std::map<std::string, Reply>)> done) {
  request_all(
      shared_data_.other_hosts(),
      [this](const std::string& name, std::function<void(Reply)> end) { sync_with(name, std::move(end)); },
      std::move(done));
}

void Replicator::sync_with(const std::string& name, std::function<void(Reply)> done) {
  const auto to = destination_of(name, shared_data_.store().get("host/" + name));
  const auto on_reply = [this, name, done = std::move(done)](const Answered<Text>& reply) {
    // A success does not cancel a retry, because it can be the late answer to a request with older data.
    reply.ok() ? shared_data_.merge(reply.answer.text) : retry_later(name);
    done(reply);
  };
  peers_.request(to, ops.exchange_shared_data, {shared_data_.store().text()}, [this, to, on_reply](const auto& reply) {
    if (reply.ok() || to.port == shared_data_.own_port()) return on_reply(reply);
    // The port may have changed on all hosts at once.
    auto fallback = to;
    fallback.port = shared_data_.own_port();
    peers_.request(fallback, ops.exchange_shared_data, {shared_data_.store().text()}, on_reply);
  });
}

void Replicator::retry_later(const std::string& name) {
  if (missed_.empty()) retry_timer_.after(intervals_.retry, [this] { retry(); });
  missed_.insert(name);
}

void Replicator::retry() {
  // A host may have been removed since its failure.
  auto names = shared_data_.other_hosts();
  std::erase_if(names, [this](const std::string& name) { return !missed_.contains(name); });
  missed_.clear();
  const auto chosen = limit_fan_out(names);
  for (const auto& name : names) std::ranges::count(chosen, name) != 0 ? sync_with(name) : retry_later(name);
}

}  // namespace relevo::cli::hostd
