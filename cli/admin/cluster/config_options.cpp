// The table of the options, and the checks of their values.
#include "cli/admin/cluster/config_options.hpp"

#include <algorithm>
#include <cctype>
#include <string_view>

#include "cli/support/output.hpp"
#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/config/options.hpp"
#include "common/message/codes/cluster_config.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/hosts.hpp"
#include "common/message/codes/quorum_command.hpp"

namespace relevo::cli::cluster_admin {
namespace {

using enum OptionGroup;

/// The values that an option accepts.
struct Values {
  enum class Kind : std::uint8_t { text, number, choice, address };
  Kind kind = Kind::text;
  std::int64_t low = 0, high = INT64_MAX;
  std::string_view choices{};
};
constexpr Values range(std::int64_t low, std::int64_t high = INT64_MAX) { return {Values::Kind::number, low, high}; }
constexpr Values one_of(std::string_view choices) { return {.kind = Values::Kind::choice, .choices = choices}; }
constexpr Values any_text{}, ip_address{Values::Kind::address}, port_number = range(1, 65'535);
constexpr Values ip_versions = one_of("ipv4 ipv4-6 ipv6 ipv6-4");

struct OptionRule {
  OptionGroup group;
  std::string_view names;  ///< separated by spaces
  Values values;
  std::string_view prefix{};  ///< precedes the name in the file
};

constexpr OptionRule option_rules[] = {
    {knet, "ip_version", ip_versions},
    {knet, "knet_pmtud_interval", range(0)},
    {knet, "link_mode", one_of("active passive rr")},
    {udp, "ip_version", ip_versions},
    {udp, "netmtu", range(1)},
    {knet_link, "linknumber", range(0, 7)},
    {knet_link, "mcastport", port_number},
    {knet_link, "link_priority", range(0, 255), "knet_"},
    {knet_link, "ping_interval ping_precision ping_timeout pong_count", range(0), "knet_"},
    {knet_link, "transport", one_of("sctp udp"), "knet_"},
    {udp_link, "bindnetaddr mcastaddr", ip_address},
    {udp_link, "broadcast", one_of("0 1")},
    {udp_link, "mcastport", port_number},
    {udp_link, "ttl", range(0, 255)},
    {compression, "level threshold", range(0), "knet_compression_"},
    {compression, "model", any_text, "knet_compression_"},
    {crypto, "cipher", one_of("aes128 aes192 aes256 none"), "crypto_"},
    {crypto, "hash", one_of("md5 none sha1 sha256 sha384 sha512"), "crypto_"},
    {crypto, "model", one_of("nss openssl"), "crypto_"},
    {totem, "block_unlisted_ips", one_of("no yes")},
    {totem,
     "consensus downcheck fail_recv_const heartbeat_failures_allowed hold join max_messages max_network_delay merge "
     "miss_count_const send_join seqno_unchanged_const token token_coefficient token_retransmit "
     "token_retransmits_before_loss_const window_size",
     range(0)},
    {totem, "heartbeat_interval link_timeout", range(1)},  // only in Relevo
    {totem, "profile", one_of("default fast wan")},        // only in Relevo
    {quorum, "auto_tie_breaker last_man_standing wait_for_all", one_of("0 1")},
    {quorum, "last_man_standing_window", range(1)},
    {device, "sync_timeout timeout", range(1)},
    {net, "algorithm", one_of("ffsplit lms")},
    {net, "connect_timeout", range(1000, 120'000)},
    {net, "force_ip_version", one_of("0 4 6")},
    {net, "host tie_breaker", any_text},
    {net, "keep_active_partition_tie_breaker", one_of("off on")},
    {net, "port", port_number},
    {net, "tls", one_of("off on required")},
    {heuristics, "exec_NAME", any_text},
    {heuristics, "interval sync_timeout timeout", range(1)},
    {heuristics, "mode", one_of("off on sync")},
};

bool has_word(std::string_view list, const std::string& word) { return std::ranges::count(words(list), word) != 0; }

const OptionRule* find_rule(OptionGroup group, const std::string& name) {
  const bool is_command = name.starts_with("exec_") && name != "exec_";
  for (const auto& rule : option_rules)
    if (rule.group == group && has_word(rule.names, is_command ? "exec_NAME" : name)) return &rule;
  return nullptr;
}

UserMessage unknown_option(OptionGroup group, const std::string& name) {
  static const std::map<OptionGroup, std::string> keywords{
      {knet, "transport"},          {udp, "transport"},           {knet_link, "link"},       {udp_link, "link"},
      {compression, "compression"}, {crypto, "crypto"},           {totem, "totem"},          {quorum, "quorum"},
      {device, "quorum device"},    {net, "quorum device model"}, {heuristics, "heuristics"}};
  return msg::cluster_config::unknown_option(keywords.at(group), name, join(option_names(group), "', '"));
}

/// Describes the valid values. The result is empty if `value` is one of them.
UserMessage expected_instead_of(const std::string& value, const Values& values) {
  if (values.kind == Values::Kind::address && !parse_ip(value)) return msg::cluster_config::ip_address();
  if (values.kind == Values::Kind::choice && !has_word(values.choices, value))
    return verbatim(fmt::format("'{}'", join(words(values.choices), "', '")));
  const auto number = parse_int(value);
  if (values.kind != Values::Kind::number || (number && *number >= values.low && *number <= values.high)) return {};
  return values.high == INT64_MAX ? msg::cluster_config::integer_from(values.low)
                                  : verbatim(fmt::format("{}..{}", values.low, values.high));
}

}  // namespace

std::vector<std::string> option_names(OptionGroup group) {
  std::vector<std::string> names;
  for (const auto& rule : option_rules)
    if (rule.group == group)
      for (auto& name : words(rule.names)) names.push_back(std::move(name));
  std::ranges::sort(names);
  return names;
}

std::string name_in_file(OptionGroup group, const std::string& name) {
  const auto* rule = find_rule(group, name);
  return rule == nullptr ? name : std::string(rule->prefix) + name;
}

config::OptionValues options_of_group(OptionGroup group, const config::OptionValues& section) {
  config::OptionValues out;
  for (const auto& name : option_names(group))
    if (const auto found = section.find(name_in_file(group, name)); found != section.end()) out[name] = found->second;
  if (out.contains("broadcast")) out["broadcast"] = std::to_string(static_cast<int>(out["broadcast"] == "yes"));
  return out;
}

Status check_config_value(const std::string& word) {
  if (word.find_first_of("{}\n\r") == std::string::npos) return {};
  return fail(ErrorKind::invalid, msg::hosts::character_not_allowed(word));
}

Status check_config_name(const std::string& name) {
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '/' || c == '_' || c == '-'; };
  if (!name.empty() && std::ranges::all_of(name, is_allowed)) return {};
  return fail(ErrorKind::invalid, msg::cluster_config::invalid_option_name(name));
}

Status read_option(const std::string& word, config::NamedValues& values) {
  if (auto valid = check_config_value(word); !valid) return valid;
  const auto equals = word.find('=');
  if (equals == std::string::npos) return fail(ErrorKind::invalid, msg::quorum_command::option_value_missing(word));
  const auto name = word.substr(0, equals), value = word.substr(equals + 1);
  if (auto valid = check_config_name(name); !valid) return valid;
  const auto same = std::ranges::find(values, name, &config::NamedValues::value_type::first);
  if (same == values.end())
    values.emplace_back(name, value);
  else if (same->second != value)
    return fail(ErrorKind::invalid, msg::quorum_command::option_repeated(name));
  return {};
}

void OptionValidator::check(OptionGroup group, const config::NamedValues& values) {
  for (const auto& [name, value] : values)
    if (value.empty()) add_error(msg::quorum_command::option_empty(name));
  check_update(group, values, {});
}

void OptionValidator::check_update(OptionGroup group, const config::NamedValues& values, config::OptionValues current) {
  for (const auto& [name, value] : values) {
    check_option(group, name, value);
    current[name] = value;
    if (value.empty()) current.erase(name);
  }
  check_dependencies(group, current);
}

void OptionValidator::check_names(OptionGroup group, const std::string& path, const config::NamedValues& values) {
  for (const auto& [name, value] : values)
    if (config::find_option(path, name_in_file(group, name)) == nullptr) add_error(unknown_option(group, name));
}

void OptionValidator::check_option(OptionGroup group, const std::string& name, const std::string& value) {
  const bool is_forceable = (group == device && name != "model") || group == net || group == heuristics;
  const auto* rule = find_rule(group, name);
  if (rule == nullptr) return add_error(unknown_option(group, name), is_forceable);
  if (const auto expected = expected_instead_of(value, rule->values); !value.empty() && !expected.empty())
    add_error(msg::cluster_config::invalid_value(value, name, expected), is_forceable);
}

void OptionValidator::check_dependencies(OptionGroup group, const config::OptionValues& values) {
  const auto is_on = [&values](const std::string& name) {
    return values.contains(name) && !has_word("0 none", values.at(name));
  };
  if (group == crypto && is_on("cipher") && !is_on("hash"))
    add_error(msg::cluster_config::option_needs_option("cipher", "hash"));
  if (group == quorum && is_on("last_man_standing_window") && !is_on("last_man_standing"))
    add_error(msg::cluster_config::option_needs_option("last_man_standing_window", "last_man_standing"));
  if (group == knet_link && values.contains("ping_interval") != values.contains("ping_timeout"))
    add_error(msg::cluster_config::option_needs_option("ping_interval", "ping_timeout"));
  if (group == udp_link && is_on("broadcast") && is_on("mcastaddr"))
    add_error(msg::cluster_config::options_conflict("broadcast=1", "mcastaddr"));
  for (const auto* name : {"algorithm", "host"})
    if (group == net && !values.contains(name)) add_error(msg::cluster_config::option_required(name));
}

void OptionValidator::add_error(const UserMessage& error, bool is_forceable) {
  if (is_forceable && force_) return print_warning(error);
  errors_.push_back(is_forceable ? msg::edit::forceable(error) : error);
}

Status OptionValidator::result() const {
  return errors_.empty() ? Status{} : fail(ErrorKind::invalid, join_messages(errors_, "\nError: "));
}

}  // namespace relevo::cli::cluster_admin
