// The record is a list of words. The first is a configuration version. Each other word is `KEY:DIGEST:SETTING...`,
// where a `+` follows an owned key or setting.
#include "resmgr/manifest/state/ownership.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/manifest/state/agent_state.hpp"
#include "resmgr/manifest/state/compare.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::manifest {
namespace {

constexpr std::string_view ownership_id = "relevo-apply-objects";
constexpr std::size_t hash_length = 16;

std::string short_hash(std::string_view text) { return model::md5_hex(text).substr(0, hash_length); }

std::string key_hash(const Key& key) {
  return short_hash(fmt::format("{} {} {}", static_cast<int>(key.kind), key.occurrence, key.name));
}

}  // namespace

Ownership::Ownership(const cib::Document& document) {
  for (const auto& word : words(read_record(document, ownership_id))) {
    const auto fields = split(word, ':');
    if (fields.size() < 2) continue;
    Entry entry{fields[1], fields[0].ends_with('+')};
    for (std::size_t i = 2; i < fields.size(); ++i)
      entry.settings[fields[i].substr(0, hash_length)] = fields[i].ends_with('+');
    entries_[fields[0].substr(0, hash_length)] = std::move(entry);
  }
}

bool Ownership::owns(const Key& key) const {
  const auto entry = entries_.find(key_hash(key));
  // An earlier release sets the flag only for what an apply has created.
  return entry != entries_.end() && (entry->second.is_owned || !is_temporary_constraint(key));
}

std::optional<bool> Ownership::find_setting(const Key& key, const std::string& setting) const {
  const auto entry = entries_.find(key_hash(key));
  if (entry == entries_.end()) return std::nullopt;
  const auto found = entry->second.settings.find(short_hash(setting));
  if (found == entry->second.settings.end()) return std::nullopt;
  return found->second;
}

bool Ownership::lists(const Key& key, const std::string& setting) const {
  return find_setting(key, setting).has_value();
}

bool Ownership::owns(const Key& key, const std::string& setting) const {
  return find_setting(key, setting).value_or(false);
}

std::string Ownership::digest_of(const Object& object, const Entry& entry) {
  pugi::xml_document holder;
  const Object copy{object.key, holder.append_copy(object.element)};
  remove_shared_settings(
      copy, [&](const std::string& key, std::string_view) { return !entry.settings.contains(short_hash(key)); });
  // A report contains the record, and a digest of a password would allow guessing it.
  model::hide_secrets(copy.element);
  return short_hash(canonical_text(copy.element));
}

void Ownership::add(const Object& wanted, const Object* existing, const Ownership& previous, const IdSet& exported) {
  Entry entry{"", !is_temporary_constraint(wanted.key) || existing == nullptr || previous.owns(wanted.key)};
  const auto settings = shared_settings(wanted);
  const auto old_settings = existing != nullptr ? shared_settings(*existing) : SharedSettings();
  for (const auto& [key, pairs] : settings)
    entry.settings[short_hash(key)] =
        (!is_operational_setting(pairs.front().attribute("name").value()) && !exported.contains(key)) ||
        previous.owns(wanted.key, key) || values_of(settings, key) != values_of(old_settings, key);
  entry.digest = digest_of(wanted, entry);
  entries_[key_hash(wanted.key)] = std::move(entry);
}

std::size_t Ownership::count_drifted(const Objects& objects) const {
  const AgentState state(objects);
  auto drifted = entries_.size();
  for (const auto& object : state.without_values(objects)) {
    const auto entry = entries_.find(key_hash(object.key));
    if (entry == entries_.end()) {
      if (is_prunable(object)) ++drifted;
      continue;
    }
    // A digest can include state: an earlier release has written it, or the agent has first written the name later.
    // The values of that time are unknown, so such a digest proves no drift. The next apply replaces it.
    const auto& stored = *objects.find(object.key);
    const auto is_listed = [&](const pugi::xml_node& pair) {
      return lists(object.key, fmt::format("{} {}", pair.parent().name(), pair.attribute("name").value()));
    };
    const auto& digest = entry->second.digest;
    if (digest_of(object, entry->second) == digest || digest_of(stored, entry->second) == digest ||
        is_state_object(object) || std::ranges::any_of(state.values_in(stored), is_listed))
      --drifted;
  }
  return drifted;
}

void Ownership::store(cib::Document& document) const {
  auto text = cib::configuration_version(document.version());
  for (const auto& [key, entry] : entries_) {
    text += fmt::format(" {}{}:{}", key, entry.is_owned ? "+" : "", entry.digest);
    for (const auto& [setting, is_owned] : entry.settings) text += fmt::format(":{}{}", setting, is_owned ? "+" : "");
  }
  write_record(document, ownership_id, ownership_id, text);
}

std::size_t count_drifted(const cib::Document& document) {
  const Ownership ownership(document);
  return ownership.empty() ? 0 : ownership.count_drifted(Objects(document));
}

std::string last_apply(const cib::Document& document) {
  const auto text = read_record(document, ownership_id);
  return std::string(text.substr(0, text.find(' ')));
}

std::string_view read_record(const cib::Document& document, std::string_view id) {
  return xml::child(document.section("crm_config"), "cluster_property_set", id)
      .child("nvpair")
      .attribute("value")
      .value();
}

void write_record(cib::Document& document, std::string_view id, std::string_view name, std::string_view value) {
  auto section = document.section("crm_config");
  // Other tools add a property to the first set, so that set must not be a record.
  if (!section.first_child())
    xml::set_attribute(section.append_child("cluster_property_set"), "id", "cib-bootstrap-options");
  auto set = xml::child(section, "cluster_property_set", id);
  if (!set) set = section.append_child("cluster_property_set");
  xml::set_attribute(set, "id", id);
  const auto pair = set.child("nvpair") ? set.child("nvpair") : set.append_child("nvpair");
  xml::set_attribute(pair, "id", fmt::format("{}-value", id));
  xml::set_attribute(pair, "name", name);
  xml::set_attribute(pair, "value", value);
}

}  // namespace relevo::manifest
