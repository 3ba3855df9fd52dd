// The quorum section; see quorum_section.hpp.
#include "common/config/quorum_section.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/config/raw_values.hpp"
#include "common/config/witness_stores.hpp"
#include "common/message/codes/config.hpp"
#include "common/message/codes/witness_config.hpp"

namespace relevo::config {
namespace {

Status check_tie_breaker(const ClusterConfig& config, const std::string& word, std::string_view file) {
  if (word == "lowest" || word == "highest") return {};
  const auto id = parse_uint(word);
  for (const auto& node : config.nodes)
    if (id && node.id.value == *id) return {};
  return fail(ErrorKind::invalid, msg::config::invalid_tie_breaker(file, word));
}

/// Refuses an option of the device that the chosen model would ignore.
Status check_options_of_model(const ClusterConfig& config, const std::string& model, std::string_view file) {
  for (const auto& [key, value] : config.raw) {
    if (!key.starts_with("quorum.device.") || key == "quorum.device.model") continue;
    if (key.starts_with("quorum.device.witness.") != (model == "witness"))
      return fail(ErrorKind::invalid, msg::witness_config::option_of_other_device(file, key, model));
  }
  return {};
}

Status check_location(const WitnessConfig& witness, std::string_view file) {
  const auto& location = witness.location;
  if (!store_type(witness).has_url)
    return location.starts_with('/') ? Status{} : fail(ErrorKind::invalid, msg::witness_config::invalid_directory(file));
  // Every user can read cluster.conf, so the URL must not contain a credential.
  const bool is_url = location.starts_with("https://") || location.starts_with("http://");
  if (!is_url || location.find_first_of("@?") != std::string::npos)
    return fail(ErrorKind::invalid, msg::witness_config::invalid_url(file));
  return {};
}

Status fill_witness(ClusterConfig& config, std::string_view file) {
  auto& witness = config.quorum.device.witness.emplace();
  const std::string section = "quorum.device.witness.";
  for (const auto* option : {"type", "location", "id"})
    if (!has_value(config, section + option))
      return fail(ErrorKind::invalid, msg::witness_config::option_missing(file, option));
  const auto* type = find_store_type(word_of(config, section + "type"));
  if (type == nullptr) return fail(ErrorKind::invalid, msg::witness_config::option_missing(file, "type"));
  witness.type = type->id;
  witness.location = word_of(config, section + "location");
  witness.region = word_of(config, section + "region");
  witness.id = word_of(config, section + "id");
  witness.late_claim = flag_of(config, section + "late_claim", true);
  witness.check_interval =
      std::chrono::milliseconds(number_of(config, section + "check_interval", to_ms(witness.check_interval)));
  if (type->needs_region && witness.region.empty())
    return fail(ErrorKind::invalid, msg::witness_config::option_missing(file, "region"));
  if (!type->needs_region && !witness.region.empty())
    return fail(ErrorKind::invalid, msg::witness_config::option_of_other_device(file, "region", type->name));
  const bool has_one_vote_each = std::ranges::all_of(config.nodes, [](const auto& node) { return node.votes == 1; });
  if (config.nodes.size() != 2 || !has_one_vote_each || config.quorum.expected_votes > 3)
    return fail(ErrorKind::invalid, msg::witness_config::needs_two_nodes(file));
  return check_location(witness, file);
}

Status fill_device(ClusterConfig& config, std::string_view file) {
  auto& d = config.quorum.device;
  const auto first = config.raw.lower_bound("quorum.device.");
  if (first == config.raw.end() || !first->first.starts_with("quorum.device.")) return {};
  if (!has_value(config, "quorum.device.model"))
    return fail(ErrorKind::invalid, msg::config::device_model_missing(file));
  d.configured = true;
  const auto model = word_of(config, "quorum.device.model");
  if (auto ok = check_options_of_model(config, model, file); !ok) return ok;
  if (model == "witness") return fill_witness(config, file);
  d.host = word_of(config, "quorum.device.net.host");
  if (d.host.empty()) return fail(ErrorKind::invalid, msg::config::device_host_missing(file));
  d.port = static_cast<std::uint16_t>(number_of(config, "quorum.device.net.port", d.port));
  if (const auto algorithm = word_of(config, "quorum.device.net.algorithm"); !algorithm.empty()) d.algorithm = algorithm;
  if (const auto breaker = word_of(config, "quorum.device.net.tie_breaker"); !breaker.empty()) d.tie_breaker = breaker;
  if (has_value(config, "quorum.device.votes"))
    d.votes = static_cast<std::uint32_t>(number_of(config, "quorum.device.votes", 1));
  d.timeout = std::chrono::milliseconds(number_of(config, "quorum.device.timeout", to_ms(d.timeout)));
  d.sync_timeout = std::chrono::milliseconds(number_of(config, "quorum.device.sync_timeout", to_ms(d.sync_timeout)));
  if (d.sync_timeout < d.timeout)
    return fail(ErrorKind::invalid,
                msg::config::device_sync_timeout_too_short(file, to_ms(d.sync_timeout), to_ms(d.timeout)));
  if (config.totem.cluster_name.empty()) return fail(ErrorKind::invalid, msg::config::device_needs_cluster_name(file));
  return check_tie_breaker(config, d.tie_breaker, file);
}

Status check_together(ClusterConfig& config, std::string_view file) {
  auto& q = config.quorum;
  if (q.two_node && config.nodes.size() > 2) {
    config.notes.push_back({Level::warning, msg::config::two_node_ignored(file, config.nodes.size())});
    q.two_node = false;
  }
  if (q.two_node && q.device.configured) return fail(ErrorKind::invalid, msg::config::two_node_with_device(file));
  if (q.last_man_standing && q.device.configured)
    return fail(ErrorKind::invalid, msg::config::last_man_standing_with_device(file));
  if (q.two_node && q.auto_tie_breaker) {
    config.notes.push_back({Level::warning, msg::config::two_node_with_tie_breaker(file)});
    q.two_node = false;
  }
  return {};
}

/// Corosync then counts nothing, and Pacemaker refuses to run. Here votes are counted anyway: a cluster that falls
/// apart must never run everything twice because of a section that is not there.
void note_no_provider(ClusterConfig& config, std::string_view file) {
  const auto& q = config.quorum;
  const bool pair = config.nodes.size() == 2 && !q.two_node && !q.auto_tie_breaker && !q.device.configured;
  config.notes.push_back(
      {Level::warning, pair ? msg::config::no_quorum_provider_two_nodes(file) : msg::config::no_quorum_provider(file)});
}

}  // namespace

Status fill_quorum(ClusterConfig& config, std::string_view file) {
  auto& q = config.quorum;
  q.expected_votes = static_cast<std::uint32_t>(number_of(config, "quorum.expected_votes", 0));
  q.two_node = flag_of(config, "quorum.two_node", false);
  q.last_man_standing = flag_of(config, "quorum.last_man_standing", false);
  q.last_man_standing_window = std::chrono::milliseconds(number_of(config, "quorum.last_man_standing_window", 10'000));
  q.auto_tie_breaker = flag_of(config, "quorum.auto_tie_breaker", false);
  q.auto_tie_breaker_node = word_of(config, "quorum.auto_tie_breaker_node");
  q.allow_downscale = flag_of(config, "quorum.allow_downscale", false);
  if (auto ok = fill_device(config, file); !ok) return ok;
  const bool two_nodes = q.two_node && config.nodes.size() <= 2;
  if (auto ok = check_together(config, file); !ok) return ok;
  // Also where a tie breaker takes the place of two_node: Corosync's flags say the same.
  q.wait_for_all = flag_of(config, "quorum.wait_for_all", two_nodes);
  if (!has_value(config, "quorum.provider")) note_no_provider(config, file);
  return {};
}

}  // namespace relevo::config
