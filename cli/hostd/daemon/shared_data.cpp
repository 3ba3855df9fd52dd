// Loads, changes and saves this host's copy of the shared data.
#include "cli/hostd/daemon/shared_data.hpp"

#include <utility>

#include <nlohmann/json.hpp>

#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

/// Returns whether every host generates this entry for itself at first. A joining host adopts the values of the
/// existing hosts, so that sessions stay valid and browsers show no new certificate warning.
bool is_locally_generated(const std::string& name) { return name == "web/certificate" || name == "session/key"; }

}  // namespace

std::string shared_store_file(const io::Root& root) { return root.hostd_dir() + "/hosts.json"; }

Result<SharedStore> load_shared_store(const io::Root& root) {
  const auto file = shared_store_file(root);
  if (!io::file_exists(file)) return SharedStore();
  const auto text = io::read_file(file);
  auto store = text ? SharedStore::parse(*text) : pass(text.error());
  if (store) return store;
  // The other hosts have a copy, so it is better to start with empty data than not to start.
  log::write(Level::error, msg::hostd::shared_data_discarded(store.error().reason, file));
  if (auto kept = io::rename_durably(file, file + ".bad"); !kept) return pass(kept.error());
  return SharedStore();
}

SharedData::SharedData(std::string file, SharedStore store, LocalHost local, std::function<void(Change)> on_change)
    : file_(std::move(file)), store_(std::move(store)), local_(std::move(local)), on_change_(std::move(on_change)) {}

void SharedData::save() const {
  if (auto written = io::write_file_durably(file_, store_.text(), 0600); !written)
    log::write(Level::error, written.error().reason);
}

void SharedData::write(const std::string& name, nlohmann::json value, Change cause) {
  if (is_locally_generated(name) && !store_.contains_or_removed(name) && other_hosts().empty())
    store_.put_provisional(name, std::move(value), local_.key);
  else
    store_.put(name, std::move(value), own_name());
  save();
  on_change_(cause);
}

void SharedData::merge(const std::string& text) {
  const auto theirs = SharedStore::parse(text);
  if (!theirs) return;
  const bool is_newer = store_.merge(*theirs), confirmed = store_.confirm_provisional(local_.key);
  if (!is_newer && !confirmed) return;
  save();
  on_change_(Change::merged);
}

std::string SharedData::own_name() const {
  if (text_of(store_.get("host/" + local_.system_name), "key") == local_.key) return local_.system_name;
  const auto known = name_of(local_.key);
  return known.empty() ? local_.system_name : known;
}

std::string SharedData::name_of(const std::string& key) const {
  for (const auto& name : store_.names("host/"))
    if (text_of(store_.get("host/" + name), "key") == key) return name;
  return {};
}

std::vector<std::string> SharedData::other_hosts() const {
  auto names = store_.names("host/");
  std::erase_if(names, [this](const std::string& name) {
    const auto to = destination_of(name, store_.get("host/" + name));
    return to.key == local_.key || to.address.empty();
  });
  return names;
}

Destination SharedData::destination_for(const std::string& name, const HostAddress& given) const {
  const auto stored_port = decode<HostAddress>(store_.get("host/" + name)).port;
  return {name, given.address, given.port.value_or(stored_port.value_or(own_port())), given.key};
}

}  // namespace relevo::cli::hostd
