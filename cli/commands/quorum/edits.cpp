// Checks the options of the quorum commands against the current configuration, and edits its text.
#include "cli/commands/quorum/edits.hpp"

#include <algorithm>

#include "cli/admin/cluster/config_options.hpp"
#include "cli/commands/quorum/words.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/editor.hpp"
#include "common/message/codes/cluster_config.hpp"
#include "common/message/codes/hosts.hpp"
#include "common/message/codes/quorum_command.hpp"
#include "common/message/codes/witness_command.hpp"

namespace relevo::cli::quorum {
namespace {

using cluster_admin::OptionGroup;
using cluster_admin::OptionValidator;
using cluster_admin::ParsedConfig;

/// Returns an empty string if there is no quorum device.
std::string device_model(const config::Section& root) { return config::options_at(root, "quorum.device")["model"]; }

void validate_tie_breaker(const ParsedConfig& file, const config::NamedValues& values, OptionValidator& validator) {
  std::vector<std::string> allowed{"highest", "lowest"};
  for (const auto* node : config::sections_at(file.sections, "nodelist.node"))
    allowed.push_back(config::option_of(*node, "nodeid"));
  for (const auto& [name, value] : values)
    if (name == "tie_breaker" && !value.empty() && std::ranges::count(allowed, value) == 0)
      validator.add_error(msg::cluster_config::invalid_value(value, name, join(allowed, ", ")), true);
}

}  // namespace

Result<std::string> with_quorum_options(const ParsedConfig& file, const std::vector<std::string>& words) {
  config::NamedValues values;
  for (const auto& word : words)
    if (auto read = cluster_admin::read_option(word, values); !read) return pass(read.error());
  if (values.empty()) return fail(ErrorKind::invalid, msg::cluster_config::keyword_without_options("update"));
  OptionValidator validator;
  validator.check_update(OptionGroup::quorum, values, config::options_at(file.sections, "quorum"));
  for (const auto& [name, value] : values)
    if (name != "wait_for_all" && !device_model(file.sections).empty())
      validator.add_error(msg::cluster_config::conflicts_with_device(name));
  if (auto valid = validator.result(); !valid) return pass(valid.error());
  if (std::ranges::count(words, "auto_tie_breaker=1") != 0) values.emplace_back("two_node", "");
  return config::set_options(file.text, "quorum", values);
}

Result<std::string> with_new_device(const ParsedConfig& file, const std::vector<std::string>& words, bool force) {
  const auto device = parse_device_arguments(words, true);
  if (!device) return pass(device.error());
  OptionValidator validator(force);
  if (device->model == "net")
    validator.check(OptionGroup::net, device->net);
  else
    validator.add_error(msg::quorum_command::model_unsupported(device->model), true);
  validate_tie_breaker(file, device->net, validator);
  validator.check(OptionGroup::device, device->device);
  validator.check(OptionGroup::heuristics, device->heuristics);
  if (auto valid = validator.result(); !valid) return pass(valid.error());
  const auto added = config::add_device(file.text, file.path, *device);
  return added ? config::update_device(added->text, *device) : pass(added.error());
}

Result<std::string> with_updated_device(const ParsedConfig& file, const std::vector<std::string>& words, bool force) {
  if (words.empty()) return fail(ErrorKind::invalid, msg::cluster_config::keyword_without_options("update"));
  auto device = parse_device_arguments(words, false);
  if (!device) return pass(device.error());
  device->model = device_model(file.sections);
  if (device->model == "witness") return fail(ErrorKind::unsupported, msg::witness_command::use_witness_add());
  if (device->model.empty()) return fail(ErrorKind::not_found, msg::quorum_command::device_not_defined());
  OptionValidator validator(force);
  // The file may omit the algorithm, because it has a default.
  auto current = config::options_at(file.sections, "quorum.device.net");
  current.emplace("algorithm", "ffsplit");
  if (device->model == "net") validator.check_update(OptionGroup::net, device->net, current);
  validate_tie_breaker(file, device->net, validator);
  validator.check_update(OptionGroup::device, device->device, {});
  validator.check_update(OptionGroup::heuristics, device->heuristics, {});
  if (auto valid = validator.result(); !valid) return pass(valid.error());
  return config::update_device(file.text, *device);
}

Result<std::string> without_heuristics(const ParsedConfig& file) {
  if (device_model(file.sections).empty()) return fail(ErrorKind::not_found, msg::quorum_command::device_not_defined());
  config::NamedValues removed;
  for (const auto& [name, value] : config::options_at(file.sections, "quorum.device.heuristics"))
    removed.emplace_back(name, "");
  return config::set_options(file.text, "quorum.device.heuristics", removed);
}

Result<std::string> with_adjusted_two_node(const std::string& text) {
  const auto root = config::parse_sections(text, msg::hosts::configuration().text());
  if (!root) return pass(root.error());
  const bool has_tie_breaker = parse_bool(config::options_at(*root, "quorum")["auto_tie_breaker"]).value_or(false);
  const bool is_needed =
      config::sections_at(*root, "nodelist.node").size() == 2 && !has_tie_breaker && device_model(*root).empty();
  return config::set_options(text, "quorum", {{"two_node", is_needed ? "1" : ""}});
}

}  // namespace relevo::cli::quorum
