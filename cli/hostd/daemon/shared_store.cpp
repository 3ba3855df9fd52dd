// Serialization and merging of the data that all hosts share.
#include "cli/hostd/daemon/shared_store.hpp"

#include <nlohmann/json.hpp>

#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {
constexpr int store_format = 1;
}

Result<SharedStore> SharedStore::parse(std::string_view text) {
  const auto json = resmgr::read_json(text);
  if (!json || !json->contains("entries") || !(*json)["entries"].is_object())
    return fail(ErrorKind::invalid, msg::hostd::shared_data_invalid());
  SharedStore store;
  for (const auto& [name, value] : (*json)["entries"].items()) {
    if (!value.is_object() || !value.contains("count") || !value["count"].is_number_unsigned() ||
        !value.contains("by") || !value["by"].is_string())
      return fail(ErrorKind::invalid, msg::hostd::shared_data_entry_invalid(name));
    store.entries_[name] = {value["count"].get<std::uint64_t>(), value["by"].get<std::string>(),
                            value.value("value", nlohmann::json())};
  }
  return store;
}

std::string SharedStore::text() const {
  auto entries = nlohmann::json::object();
  for (const auto& [name, entry] : entries_)
    entries[name] = {{"count", entry.count}, {"by", entry.writer}, {"value", entry.value}};
  return nlohmann::json{{"format", store_format}, {"entries", std::move(entries)}}.dump(
      1, ' ', false, nlohmann::json::error_handler_t::replace);
}

const nlohmann::json& SharedStore::get(const std::string& name) const {
  static const nlohmann::json null_value;
  const auto found = entries_.find(name);
  return found == entries_.end() ? null_value : found->second.value;
}

std::vector<std::string> SharedStore::names(std::string_view prefix) const {
  std::vector<std::string> out;
  for (const auto& [name, entry] : entries_)
    if (name.starts_with(prefix) && !entry.value.is_null()) out.push_back(name.substr(prefix.size()));
  return out;
}

void SharedStore::put(const std::string& name, nlohmann::json value, const std::string& writer) {
  auto& entry = entries_[name];
  entry = {entry.count + 1, writer, std::move(value)};
}

void SharedStore::put_provisional(const std::string& name, nlohmann::json value, const std::string& writer) {
  entries_[name] = {0, writer, std::move(value)};
}

bool SharedStore::confirm_provisional(const std::string& writer) {
  bool changed = false;
  for (auto& [name, entry] : entries_) {
    if (entry.count != 0 || entry.writer != writer) continue;
    entry.count = 1;
    changed = true;
  }
  return changed;
}

bool SharedStore::merge(const SharedStore& other) {
  bool changed = false;
  for (const auto& [name, theirs] : other.entries_) {
    const auto [mine, is_new] = entries_.try_emplace(name, theirs);
    // Comparing the writer as well makes every host choose the same entry when the counts are equal.
    if (!is_new && std::pair(theirs.count, theirs.writer) <= std::pair(mine->second.count, mine->second.writer))
      continue;
    mine->second = theirs;
    changed = true;
  }
  return changed;
}

std::set<std::string> unique_host_names(const SharedStore& store, const std::set<std::string>& nodes) {
  std::map<std::string, std::string> by_key;
  for (const auto& name : store.names("host/")) {
    auto& preferred = by_key[resmgr::text_of(store.get("host/" + name), "key")];
    if (std::pair(nodes.contains(name), name.size()) > std::pair(nodes.contains(preferred), preferred.size()))
      preferred = name;
  }
  std::set<std::string> names;
  for (const auto& [key, name] : by_key) names.insert(name);
  return names;
}

}  // namespace relevo::cli::hostd
