// Encodes and decodes the published results.
#include "resmgr/takeover/record.hpp"

#include "common/base/text.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::takeover {

std::uint32_t record_key(const scheduler::ClusterState& cluster, scheduler::ResourceIndex primitive,
                         scheduler::NodeIndex node) {
  // 32-bit FNV-1a, with a zero byte after each text.
  constexpr std::uint32_t prime = 16777619U;
  std::uint32_t hash = 2166136261U;
  const auto add = [&](std::string_view text) {
    for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * prime;
    hash *= prime;
  };
  const auto& resource = cluster.resources[primitive];
  for (const auto text : {resource.id, resource.agent_class, resource.provider, resource.type}) add(text);
  for (const auto& [name, value] : scheduler::parameters(cluster, resource.instances[0], node)) {
    add(name);
    // The hash must not help a reader to guess a password.
    if (!model::is_secret(name)) add(model::without_embedded_secrets(value));
  }
  return hash;
}

std::string encode_record(const Record& record) {
  std::string text;
  for (const auto& [key, result] : record) {
    auto word = (text.empty() ? "" : " ") + std::to_string(key);
    if (result != CheckResult{}) word += fmt::format(":{}:{}", static_cast<int>(result.problem), result.missing_files);
    if (text.size() + word.size() > max_record_size) break;
    text += word;
  }
  return text;
}

Record decode_record(std::string_view text) {
  Record record;
  if (text.size() > max_record_size) return record;
  for (const auto& word : words(text)) {
    auto fields = split(word, ':');
    if (fields.size() == 1) fields.resize(3, "0");
    if (fields.size() != 3) continue;
    const auto number = [&](std::size_t i) { return parse_uint(fields[i]).value_or(UINT64_MAX); };
    const auto key = number(0), problem = number(1), files = number(2);
    if (key > UINT32_MAX || files > UINT32_MAX || problem > static_cast<std::uint64_t>(Problem::validation)) continue;
    record[static_cast<std::uint32_t>(key)] = {static_cast<Problem>(problem), static_cast<std::uint32_t>(files)};
  }
  return record;
}

Record record_of(const scheduler::Node& node) {
  for (const auto& [name, value] : node.attributes)
    if (name == record_attribute) return decode_record(value);
  return {};
}

bool has_published_problem(const cib::Document& document) {
  for (const auto state : document.section("status").children("node_state"))
    for (const auto set : state.child("transient_attributes").children()) {
      const std::string_view value = set.find_child_by_attribute("name", record_attribute).attribute("value").value();
      if (value.find(':') != std::string_view::npos) return true;
    }
  return false;
}

}  // namespace relevo::takeover
