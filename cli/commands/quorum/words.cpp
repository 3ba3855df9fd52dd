// Reading the words of `quorum device add`; see words.hpp.
#include "cli/commands/quorum/words.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/quorum_command.hpp"
#include "cli/admin/cluster/config_options.hpp"
#include "common/message/codes/cluster_config.hpp"
#include "common/message/codes/witness_command.hpp"

namespace relevo::cli::quorum {
namespace {

using cluster_admin::OptionGroup;

/// One line of the configuration, and nothing that its syntax would read as more.
bool fits_a_line(const std::string& value) {
  return std::all_of(value.begin(), value.end(), [](char c) { return c > 0x20 && c < 0x7f && c != '{' && c != '}'; });
}

const std::string* find(const config::NamedValues& values, const std::string& name) {
  const auto found = std::find_if(values.begin(), values.end(), [&](const auto& it) { return it.first == name; });
  return found == values.end() ? nullptr : &found->second;
}

/// `unknown_option` takes the name, a suggestion and the known names.
Status check_arbiter_options(const config::NamedValues& values, MessageCode<3> unknown_option, OptionGroup group) {
  const auto known = cluster_admin::option_names(group);
  for (const auto& [name, value] : values) {
    if (std::find(known.begin(), known.end(), name) == known.end()) {
      const auto near = did_you_mean(name, known);
      return fail(ErrorKind::invalid,
                  unknown_option(name, near ? msg::general::did_you_mean(*near) : UserMessage(), join(known, "', '")));
    }
    if (value.empty()) return fail(ErrorKind::invalid, msg::quorum_command::option_empty(name));
    if (!fits_a_line(value)) return fail(ErrorKind::invalid, msg::quorum_command::option_value_invalid(name, value));
  }
  return {};
}

}  // namespace

Result<config::DeviceOptions> parse_device_arguments(const std::vector<std::string>& words, bool is_new_device) {
  const auto model = std::ranges::find(words, "model");
  if (is_new_device && (words.end() - model < 2 || model[1] == "heuristics"))
    return fail(ErrorKind::invalid, msg::quorum_command::model_missing());
  config::DeviceOptions out;
  auto* values = &out.device;
  for (auto word = words.begin(); word != words.end(); ++word) {
    if (*word != "model" && *word != "heuristics") {
      if (auto read = cluster_admin::read_option(*word, *values); !read) return pass(read.error());
      continue;
    }
    if (std::ranges::count(words, *word) > 1)
      return fail(ErrorKind::invalid, msg::cluster_config::keyword_repeated(*word));
    if (word + 1 == words.end() || word[1] == "model" || word[1] == "heuristics")
      return fail(ErrorKind::invalid, msg::cluster_config::keyword_without_options(*word));
    values = word == model ? &out.net : &out.heuristics;
    if (word == model && is_new_device) out.model = *++word;
  }
  if (out.model == "witness") return fail(ErrorKind::unsupported, msg::witness_command::use_witness_add());
  if (auto valid = cluster_admin::check_config_name(out.model); !valid) return pass(valid.error());
  return out;
}

Result<config::DeviceOptions> read_device_words(const std::vector<std::string>& words) {
  auto parsed = parse_device_arguments(words, true);
  if (!parsed) return parsed;
  auto out = std::move(*parsed);
  if (out.model != "net") return fail(ErrorKind::unsupported, msg::quorum_command::model_unsupported(out.model));
  if (!out.heuristics.empty()) return fail(ErrorKind::unsupported, msg::quorum_command::heuristics_unsupported());
  auto valid = check_arbiter_options(out.device, msg::quorum_command::unknown_device_option, OptionGroup::device);
  if (valid) valid = check_arbiter_options(out.net, msg::quorum_command::unknown_model_option, OptionGroup::net);
  if (!valid) return pass(valid.error());
  if (find(out.net, "host") == nullptr) return fail(ErrorKind::invalid, msg::quorum_command::host_missing());
  if (find(out.net, "algorithm") == nullptr) out.net.emplace_back("algorithm", "ffsplit");
  return out;
}

}  // namespace relevo::cli::quorum
