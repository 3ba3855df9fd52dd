// Encodes and decodes the published results.
#include "resmgr/takeover/record.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::takeover {
namespace {

constexpr std::uint32_t inconclusive_flag = 1, active_flag = 2;

std::string words_of(std::uint32_t key, const CheckResult& result) {
  const auto& coverage = result.coverage;
  std::vector<std::string> all;
  if (result.has_finding())
    all.push_back(fmt::format("{}:{}:{}", key, static_cast<int>(std::min(result.problem, Problem::validation)),
                              result.missing_files));
  else if (coverage.made == 0 && !coverage.is_inconclusive)
    all.push_back(std::to_string(key));
  if (coverage.made != 0)
    all.push_back(fmt::format(
        "{}/{}/{}/{}/{}/{}", key, static_cast<int>(result.problem), result.missing_files, coverage.made,
        coverage.omitted, (coverage.is_inconclusive ? inconclusive_flag : 0) | (result.was_active ? active_flag : 0)));
  return join(all, " ");
}

/// Returns the numbers in a word, or none if one of them is malformed.
std::vector<std::uint32_t> numbers_in(std::string_view word, char separator) {
  std::vector<std::uint32_t> numbers;
  for (const auto& field : split(word, separator)) {
    const auto number = parse_uint(field);
    if (!number || *number > UINT32_MAX) return {};
    numbers.push_back(static_cast<std::uint32_t>(*number));
  }
  return numbers;
}

}  // namespace

std::string check_command(const scheduler::ClusterState& cluster, scheduler::ResourceIndex primitive) {
  for (const auto& [name, value] : scheduler::meta_attributes(cluster, primitive))
    if (name == model::check_command_attribute) return std::string(trim(value));
  return {};
}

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
  if (const auto command = check_command(cluster, primitive); !command.empty())
    add(model::without_embedded_secrets(command));
  return hash;
}

std::string encode_record(const Record& record, const std::optional<Listeners>& listeners,
                          const Observations& observations) {
  std::string text;
  const auto append = [&](const std::string& more) {
    if (!more.empty() && text.size() + more.size() < max_record_size) text += (text.empty() ? "" : " ") + more;
  };
  for (const auto& [key, result] : record)
    if (result.has_finding()) append(words_of(key, result));
  if (listeners) append(encode_listeners(*listeners));
  // The passes of the static checks need the remaining room.
  append(encode_observations(observations, (max_record_size - text.size()) * 3 / 5));
  for (const auto& [key, result] : record)
    if (!result.has_finding()) append(words_of(key, result));
  return text;
}

Record decode_record(std::string_view text) {
  Record record;
  if (text.size() > max_record_size) return record;
  for (const auto& word : words(text)) {
    if (const auto n = numbers_in(word, '/'); n.size() == 6) {
      if (n[1] <= static_cast<std::uint32_t>(Problem::command) && n[3] != 0)
        record[n[0]] = {
            static_cast<Problem>(n[1]), n[2], {n[3], n[4], (n[5] & inconclusive_flag) != 0}, (n[5] & active_flag) != 0};
      continue;
    }
    auto n = numbers_in(word, ':');
    if (n.size() == 1) n.resize(3);
    if (n.size() == 3 && n[1] <= static_cast<std::uint32_t>(Problem::validation))
      record.emplace(n[0], CheckResult{static_cast<Problem>(n[1]), n[2]});
  }
  return record;
}

std::string_view published_text(const scheduler::Node& node) {
  for (const auto& [name, value] : node.attributes)
    if (name == record_attribute) return value;
  return {};
}

Record record_of(const scheduler::Node& node) { return decode_record(published_text(node)); }

std::optional<Listeners> listeners_of(const scheduler::Node& node) { return decode_listeners(published_text(node)); }

Observations observations_of(const scheduler::Node& node) { return decode_observations(published_text(node)); }

bool has_published_problem(const cib::Document& document) {
  std::set<std::uint16_t> ports_of_resources, other_ports;
  for (const auto state : document.section("status").children("node_state"))
    for (const auto set : state.child("transient_attributes").children()) {
      const std::string_view value = set.find_child_by_attribute("name", record_attribute).attribute("value").value();
      if (value.find(':') != std::string_view::npos) return true;
      for (const auto& one : decode_listeners(value).value_or(Listeners{}))
        (one.resource.empty() ? other_ports : ports_of_resources).insert(one.port);
    }
  return std::ranges::any_of(ports_of_resources, [&](auto port) { return other_ports.contains(port); });
}

}  // namespace relevo::takeover
