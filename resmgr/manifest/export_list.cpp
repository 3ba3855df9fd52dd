// Hashes the names of objects and settings. Files keep these hashes, so their format must not change.
#include "resmgr/manifest/export_list.hpp"

#include "common/base/text.hpp"
#include "resmgr/manifest/state/agent_state.hpp"
#include "resmgr/manifest/state/compare.hpp"
#include "resmgr/model/digest.hpp"

namespace relevo::manifest {
namespace {

/// The hash has only capital consonants, so a search for a name or a number does not match it.
std::string export_hash(const Key& key, std::string_view setting) {
  constexpr std::size_t length = 12;
  constexpr std::string_view digits = "0123456789abcdef", letters = "BCDFGHJKLMNPQRST";
  auto hash = model::md5_hex(fmt::format("{} {} {} {}", static_cast<int>(key.kind), key.occurrence, key.name, setting));
  hash.resize(length);
  for (auto& digit : hash) digit = letters[digits.find(digit)];
  return hash;
}

}  // namespace

void ExportList::add(const Object& object) {
  if (is_prunable(object)) hashes_.insert(export_hash(object.key, {}));
  for (const auto& [setting, pairs] : shared_settings(object))
    if (!is_operational_setting(pairs.front().attribute("name").value()))
      hashes_.insert(export_hash(object.key, setting));
}

void ExportList::read(const pugi::xml_node& item) {
  if (!has_tag(item, {"tags"})) return;
  for (auto& hash : words(item.attribute("exported").value())) hashes_.insert(std::move(hash));
}

bool ExportList::contains(const Key& key, std::string_view setting) const {
  return hashes_.contains(export_hash(key, setting));
}

std::string ExportList::xml_text() const {
  return fmt::format(R"(<tags exported="{}"/>)", join(std::vector(hashes_.begin(), hashes_.end()), " "));
}

}  // namespace relevo::manifest
