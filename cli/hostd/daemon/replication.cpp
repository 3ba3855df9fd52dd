// Replicates the shared data. A host synchronizes with all other hosts after each change, and also once a minute.
#include "cli/hostd/daemon/host.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration sync_delay = std::chrono::milliseconds(20), sync_interval = 60s, initial_sync_timeout = 2s,
                   sync_timeout = 5s;

/// Returns whether every host generates this entry for itself at first. A joining host adopts the values of the
/// existing hosts, so that sessions stay valid and browsers show no new certificate warning.
bool is_locally_generated(const std::string& name) { return name == "web/certificate" || name == "session/key"; }

}  // namespace

std::string shared_store_file(const io::Root& root) { return root.hostd_dir() + "/hosts.json"; }

Destination Host::destination_for(const std::string& name, const nlohmann::json& entry) const {
  auto to = destination_of(name, entry);
  if (!entry.contains("port"))
    to.port = static_cast<std::uint16_t>(resmgr::number_of(shared_store_.get("host/" + name), "port", own_port()));
  return to;
}

std::vector<std::string> Host::other_hosts() const {
  auto names = shared_store_.names("host/");
  std::erase_if(names, [this](const std::string& name) {
    const auto to = destination_of(name, shared_store_.get("host/" + name));
    return to.key == identity_.key() || to.address.empty();
  });
  return names;
}

void Host::save() {
  if (auto written = io::write_file_durably(shared_store_file(settings_.root), shared_store_.text(), 0600); !written)
    log::write(Level::error, written.error().reason);
}

void Host::write(const std::string& name, nlohmann::json value) {
  if (is_locally_generated(name) && !shared_store_.contains_or_removed(name) && other_hosts().empty())
    shared_store_.put_provisional(name, std::move(value), identity_.key());
  else
    shared_store_.put(name, std::move(value), own_name());
  save();
  // The short delay combines consecutive writes into one synchronization.
  sync_delay_timer_.after(sync_delay, [this] { sync_with_all(); });
}

void Host::merge_shared_store(const std::string& text) {
  const auto theirs = SharedStore::parse(text);
  if (!theirs) return;
  const bool is_newer = shared_store_.merge(*theirs), confirmed = shared_store_.confirm_provisional(identity_.key());
  if (!is_newer && !confirmed) return;
  save();
  load_certificate();
  sync_delay_timer_.after(sync_delay, [this] { sync_with_all(); });
}

void Host::sync_with(const std::string& name, std::function<void(Reply)> done) {
  const auto to = destination_of(name, shared_store_.get("host/" + name));
  const auto on_reply = [this, done = std::move(done)](const Reply& reply) {
    if (reply.ok()) merge_shared_store(resmgr::text_of(reply.body, "text"));
    done(reply);
  };
  peers_.request(to, "book", {{"text", shared_store_.text()}}, sync_timeout,
                 {{}, [this, to, on_reply](const Reply& reply) {
                    if (reply.ok() || to.port == own_port()) return on_reply(reply);
                    // The port may have changed on all hosts at once.
                    auto fallback = to;
                    fallback.port = own_port();
                    peers_.request(fallback, "book", {{"text", shared_store_.text()}}, sync_timeout, {{}, on_reply});
                  }});
}

void Host::sync_with_all() {
  periodic_sync_timer_.after(sync_interval, [this] { sync_with_all(); });
  ensure_certificate();
  for (const auto& name : other_hosts()) sync_with(name, [](const Reply&) {});
}

void Host::initial_sync() {
  periodic_sync_timer_.after(sync_interval, [this] { sync_with_all(); });
  // Publish the current port, in case it changed in hostd.conf.
  if (auto own = shared_store_.get("host/" + own_name()); own.is_object() && own.value("port", 0) != own_port()) {
    own["port"] = own_port();
    write("host/" + own_name(), std::move(own));
  }
  const auto end = [this] {
    if (std::exchange(initial_sync_done_, true)) return;
    initial_sync_timer_.cancel();
    ensure_certificate();
    for (const auto& callback : std::exchange(after_sync_callbacks_, {})) callback();
  };
  initial_sync_timer_.after(initial_sync_timeout, end);
  request_all(
      other_hosts(),
      [this](const std::string& name, std::function<void(Reply)> done) { sync_with(name, std::move(done)); },
      [end](const std::map<std::string, Reply>&) { end(); });
}

void Host::after_initial_sync(std::function<void()> callback) {
  if (initial_sync_done_) return callback();
  after_sync_callbacks_.push_back(std::move(callback));
}

}  // namespace relevo::cli::hostd
