// Reads and writes the keys of the file. Values are stored in canonical form, so that equal settings give equal text.
#include "cli/plans/run/file.hpp"

#include <algorithm>
#include <charconv>
#include <set>

#include "cli/hostd/protocol/metrics_address.hpp"
#include "common/base/interface_address.hpp"
#include "common/base/text.hpp"
#include "common/health/check.hpp"
#include "common/health/timing.hpp"
#include "common/message/codes/health_check.hpp"
#include "common/message/codes/run.hpp"
#include "common/message/codes/run_host.hpp"
#include "common/message/codes/vip_command.hpp"
#include "resmgr/edit/vip/new_address.hpp"
#include "resmgr/manifest/yaml.hpp"
#include "resmgr/model/check_secrets.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::run_file {
namespace {

using manifest::Value;
using Words = std::vector<std::string>;

constexpr std::size_t max_links = 8, max_name_length = 63, max_nic_length = 15;
/// The tracker gets a check in one environment variable. Linux limits that to 128 KiB, which includes its name.
constexpr std::size_t max_check_size = (128U << 10) - 64;
constexpr const char *nodes_example = "nodes: {node1: 192.0.2.1, node2: 192.0.2.2}",
                     *addresses_example = "addresses: [{address: 192.0.2.10, prefer: node1}]";

bool is_name(const std::string& text, std::size_t max_length) {
  const auto is_alphanumeric = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
  };
  return !text.empty() && text.size() <= max_length && is_alphanumeric(text[0]) &&
         std::ranges::all_of(text, [&](char c) { return is_alphanumeric(c) || c == '.' || c == '-' || c == '_'; });
}

bool is_unicast(const Address& ip) {
  const auto first = ip.bytes[0];
  return ip.family == Address::Family::v4 ? first != 0 && first != 127 && first < 224 : first != 0 && first != 0xff;
}

/// Returns the error without the secrets of the check that it quotes, because `relevo run` logs it.
UserMessage hide_check(const UserMessage& error) {
  return error.map_verbatim([](std::string_view text) {
    return model::without_check_secrets(health::check_parameter, model::without_embedded_secrets(text));
  });
}

/// Converts the YAML values, and reports every mistake.
class FileReader {
 public:
  explicit FileReader(manifest::Problems& problems) : problems_(problems) {}

  File read(const Value& root) {
    if (!root.is_map()) wrong_type(root, "the file", nodes_example);
    check_keys(root, {"relevo", "name", "key-file", "port", "profile", "metrics", "nodes", "addresses"});
    for (const auto& [key, example] :
         {std::pair{"relevo", "relevo: 1"}, {"nodes", nodes_example}, {"addresses", addresses_example}})
      if (root.find(key) == nullptr) problems_.error(0, msg::run::missing_key(example));
    std::string version, port = std::to_string(file_.port);
    read_text(root, "relevo", "1", version, [](const auto& text) { return text == "1"; });
    read_text(root, "name", "cluster1", file_.name, [](const auto& text) { return is_name(text, max_name_length); });
    read_text(root, "key-file", "authkey", file_.key_file, [](const auto& text) { return !text.empty(); });
    read_text(root, "profile", "default, fast or wan", file_.profile,
              [](const auto& text) { return text == "default" || text == "fast" || text == "wan"; });
    read_text(root, "metrics", "127.0.0.1:9664, or off", file_.metrics, [](const auto& text) {
      return text == "off" || hostd::protocol::parse_metrics_address(text).has_value();
    });
    read_text(root, "port", "5405", port, [](const auto& text) {
      const auto number = parse_uint(text).value_or(0);
      return number >= 1024 && number <= UINT16_MAX - max_links;
    });
    file_.port = static_cast<std::uint16_t>(parse_uint(port).value_or(0));
    if (const auto* nodes = root.find("nodes")) read_nodes(*nodes);
    if (const auto* groups = root.find("addresses")) read_groups(*groups);
    return std::move(file_);
  }

 private:
  void wrong_type(const Value& value, std::string_view name, std::string_view example) {
    problems_.error(value.line, msg::run::wrong_type(name, example));
  }

  void check_keys(const Value& map, const Words& known) {
    for (const auto& entry : map.items)
      if (map.is_map() && std::ranges::count(known, entry.key) == 0)
        problems_.error(entry.line, msg::run::unknown_key(entry.key, problems_.suggestion(entry.key, known)));
  }

  template <class Predicate>
  void read_text(const Value& map, const char* key, const char* example, std::string& target, Predicate is_valid) {
    const auto* value = map.find(key);
    if (value == nullptr) return;
    if (value->is_text() && is_valid(value->text))
      target = value->text;
    else
      wrong_type(*value, key, fmt::format("{}: {}", key, example));
  }

  bool read_flag(const Value& map, const char* key) {
    std::string text = "false";
    read_text(map, key, "true", text, [](const auto& one) { return parse_bool(one).has_value(); });
    return parse_bool(text).value_or(false);
  }

  /// Accepts a list of texts, or one text.
  Words read_list(const Value* value, const char* example, std::size_t limit) {
    if (value == nullptr) return {};
    if (value->is_text()) return {value->text};
    Words out;
    if (!value->is_list() || !std::ranges::all_of(value->items, &Value::is_text))
      wrong_type(*value, value->key, example);
    else if (value->items.size() > limit)
      problems_.error(value->line, msg::run::too_many(value->key, limit));
    else
      std::ranges::transform(value->items, std::back_inserter(out), &Value::text);
    return out;
  }

  /// An address can belong to only one node or group.
  std::string claim_address(const Address& ip, std::size_t line) {
    auto text = ip_text(ip);
    if (!is_unicast(ip)) problems_.error(line, msg::run::not_unicast(text));
    if (!used_addresses_.insert(text).second) problems_.error(line, msg::run::duplicate(text));
    return text;
  }

  void read_nodes(const Value& nodes) {
    if (!nodes.is_map() || nodes.items.empty()) return wrong_type(nodes, "nodes", nodes_example);
    if (nodes.items.size() > max_nodes) return problems_.error(nodes.line, msg::run::too_many("nodes", max_nodes));
    std::vector<Address::Family> first_families;
    for (const auto& node : nodes.items) {
      if (!is_name(node.key, max_name_length)) problems_.error(node.line, msg::run::invalid_name(node.key));
      for (const auto& [other, addresses] : file_.nodes)
        if (node_id(other) == node_id(node.key)) problems_.error(node.line, msg::run::similar_names(node.key, other));
      const auto errors = problems_.error_count();
      std::vector<Address::Family> families;
      auto& addresses = file_.nodes[node.key];
      for (const auto& text : read_list(&node, nodes_example, max_links)) {
        const auto ip = parse_ip(text);
        if (!ip) problems_.error(node.line, msg::vip_command::address_invalid(text));
        if (!ip) continue;
        addresses.push_back(claim_address(*ip, node.line));
        families.push_back(ip->family);
      }
      if (problems_.error_count() != errors) continue;
      if (families.empty()) wrong_type(node, node.key, nodes_example);
      if (first_families.empty()) first_families = families;
      if (families != first_families) problems_.error(node.line, msg::run::links_differ(node.key, nodes.items[0].key));
    }
  }

  void read_groups(const Value& groups) {
    if (!groups.is_list()) return wrong_type(groups, "addresses", addresses_example);
    std::size_t count = 0;
    for (const auto& entry : groups.items) {
      count += std::max<std::size_t>(1, file_.groups.emplace_back(read_group(entry)).addresses.size());
      if (count > max_addresses) return problems_.error(entry.line, msg::run::too_many("addresses", max_addresses));
    }
    std::ranges::sort(file_.groups, {}, &AddressGroup::addresses);
  }

  AddressGroup read_group(const Value& entry) {
    AddressGroup group;
    const auto errors = problems_.error_count();
    const auto texts = read_list(entry.is_text() ? &entry : entry.find("address"), addresses_example, max_addresses);
    if (texts.empty() && problems_.error_count() == errors) wrong_type(entry, "addresses", addresses_example);
    for (const auto& text : texts)
      if (const auto parsed = edit::vip::parse_address_argument(text))
        group.addresses.push_back(
            claim_address(parsed->ip, entry.line) +
            (parsed->prefix.empty() ? "" : fmt::format("/{}", parse_uint(parsed->prefix).value_or(0))));
      else
        problems_.error(entry.line, parsed.error().reason);
    if (!entry.is_map()) return group;
    check_keys(entry, {"address", "nic", "prefer", "stay", "without-quorum", "checks"});
    read_text(entry, "nic", "eth0", group.nic, [](const auto& text) { return is_name(text, max_nic_length); });
    group.stays = read_flag(entry, "stay");
    group.runs_without_quorum = read_flag(entry, "without-quorum");
    if (const auto* prefer = entry.find("prefer")) read_preferences(*prefer, group);
    if (const auto* checks = entry.find("checks")) read_checks(*checks, group);
    return group;
  }

  void read_preferences(const Value& prefer, AddressGroup& group) {
    Words known;
    for (const auto& [name, addresses] : file_.nodes) known.push_back(name);
    group.preferred_nodes = read_list(&prefer, "prefer: [node1, node2]", max_nodes);
    for (const auto& node : group.preferred_nodes) {
      if (!file_.nodes.contains(node))
        problems_.error(prefer.line, msg::run::unknown_node(node, problems_.suggestion(node, known)));
      if (std::ranges::count(group.preferred_nodes, node) > 1)
        return problems_.error(prefer.line, msg::run::duplicate(node));
    }
  }

  void read_checks(const Value& checks, AddressGroup& group) {
    for (const auto& text : read_list(&checks, "checks: ['https :6443/livez', 'tcp 80']", max_checks)) {
      const auto check = health::parse_check(text, health::loopback_address);
      const auto is_target = [&](const std::string& one) { return one.substr(0, one.find('/')) == check->address; };
      if (!check)
        problems_.error(checks.line, hide_check(check.error().reason));
      else if (std::ranges::any_of(group.addresses, is_target))
        problems_.error(checks.line, hide_check(msg::health_check::vip_is_target(text)));
      else
        group.checks.push_back(health::check_text(*check, health::loopback_address));
    }
  }

  manifest::Problems& problems_;
  File file_;
  std::set<std::string> used_addresses_;
};

/// Returns one text as itself, and no text as a value that a map omits.
Value list_value(const Words& texts) {
  if (texts.size() <= 1) return texts.empty() ? Value() : Value::of(texts[0]);
  Value list{Value::Type::list};
  for (const auto& text : texts) list.append(Value::of(text));
  return list;
}

Value unless_default(const std::string& value, const std::string& fallback) {
  return value == fallback ? Value() : Value::of(value);
}

}  // namespace

Result<File> parse(std::string_view text, const std::string& path) {
  manifest::Problems problems(path);
  const auto root = manifest::parse_yaml(text, problems);
  auto file = root ? FileReader(problems).read(*root) : File();
  if (problems.error_count() == 0) return file;
  manifest::report_no_break_spaces(text, problems);
  return problems.failure();
}

std::vector<health::Check> checks_of(const AddressGroup& group) {
  std::vector<health::Check> checks;
  for (const auto& text : group.checks)
    if (auto check = health::parse_check(text, health::loopback_address)) checks.push_back(std::move(*check));
  return checks;
}

std::vector<UserMessage> unusable_settings(const File& file) {
  std::vector<UserMessage> problems;
  for (const auto& group : file.groups) {
    for (const auto& address : group.addresses)
      if (const auto ip = parse_ip(address.substr(0, address.find('/')));
          ip && net::is_link_local(*ip) && group.nic.empty())
        problems.push_back(msg::run_host::link_local_needs_nic(address));
    for (const auto& check : group.checks)
      if (check.size() > max_check_size)
        problems.push_back(msg::run_host::command_too_long(group.addresses.front(), check.size(), max_check_size));
  }
  return problems;
}

std::chrono::milliseconds longest_check_timeout(const File& file) {
  std::chrono::milliseconds longest{0};
  for (const auto& group : file.groups)
    for (const auto& check : checks_of(group)) longest = std::max(longest, health::tracker_timing(check).timeout);
  return longest;
}

std::string format(const File& file) {
  const File defaults;
  Value root{Value::Type::map}, nodes{Value::Type::map}, groups{Value::Type::list};
  root.is_multiline = nodes.is_multiline = true;
  groups.is_multiline = !file.groups.empty();
  root.add("relevo", Value::of("1"));
  root.add("name", unless_default(file.name, defaults.name));
  root.add("key-file", unless_default(file.key_file, defaults.key_file));
  root.add("port", unless_default(std::to_string(file.port), std::to_string(defaults.port)));
  root.add("profile", unless_default(file.profile, defaults.profile));
  root.add("metrics", unless_default(file.metrics, defaults.metrics));
  for (const auto& [name, addresses] : file.nodes) nodes.add(name, list_value(addresses));
  for (const auto& group : file.groups) {
    Value entry{Value::Type::map};
    entry.is_multiline = true;
    entry.add("address", list_value(group.addresses));
    entry.add("nic", unless_default(group.nic, ""));
    entry.add("prefer", list_value(group.preferred_nodes));
    entry.add("stay", group.stays ? Value::of("true") : Value());
    entry.add("without-quorum", group.runs_without_quorum ? Value::of("true") : Value());
    entry.add("checks", list_value(group.checks));
    groups.append(std::move(entry));
  }
  root.add("nodes", std::move(nodes));
  root.add("addresses", std::move(groups));
  return manifest::format_yaml(root);
}

std::string shared_text(File file) {
  file.key_file.clear();
  return format(file);
}

NodeId node_id(const std::string& name) {
  // Seven hexadecimal digits keep the ID below 2^31, which some tools require.
  const auto digits = model::md5_hex(to_lower(name)).substr(0, 7);
  std::uint32_t number = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), number, 16);
  return NodeId(number + 1);
}

}  // namespace relevo::cli::run_file
