// Reading the words of `quorum device add`; see words.hpp.
#include "cli/commands/quorum/words.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/quorum_command.hpp"

namespace relevo::cli::quorum {
namespace {

const std::vector<std::string>& device_options() {
  static const std::vector<std::string> names{"sync_timeout", "timeout"};
  return names;
}

const std::vector<std::string>& net_options() {
  static const std::vector<std::string> names{"algorithm",   "connect_timeout", "force_ip_version", "host", "keep_active_partition_tie_breaker",
                                              "port",        "tie_breaker",     "tls"};
  return names;
}

/// One line of the configuration, and nothing that its syntax would read as more.
bool fits_a_line(const std::string& value) {
  return std::all_of(value.begin(), value.end(), [](char c) { return c > 0x20 && c < 0x7f && c != '{' && c != '}'; });
}

const std::string* find(const config::NamedValues& values, const std::string& name) {
  const auto found = std::find_if(values.begin(), values.end(), [&](const auto& it) { return it.first == name; });
  return found == values.end() ? nullptr : &found->second;
}

/// `unknown_option` takes the name, a suggestion and the known names.
Status add(config::NamedValues& values, const std::string& word, MessageCode<3> unknown_option,
           const std::vector<std::string>& known) {
  const auto sign = word.find('=');
  const auto name = word.substr(0, sign);
  if (sign == std::string::npos) return fail(ErrorKind::invalid, msg::quorum_command::option_value_missing(name));
  const auto value = word.substr(sign + 1);
  if (std::find(known.begin(), known.end(), name) == known.end()) {
    const auto near = did_you_mean(name, known);
    return fail(ErrorKind::invalid,
                unknown_option(name, near ? msg::general::did_you_mean(*near) : UserMessage(), join(known, "', '")));
  }
  if (value.empty()) return fail(ErrorKind::invalid, msg::quorum_command::option_empty(name));
  if (!fits_a_line(value)) return fail(ErrorKind::invalid, msg::quorum_command::option_value_invalid(name, value));
  if (find(values, name) != nullptr) return fail(ErrorKind::invalid, msg::quorum_command::option_repeated(name));
  values.emplace_back(name, value);
  return {};
}

}  // namespace

Result<config::DeviceOptions> read_device_words(const std::vector<std::string>& words) {
  config::DeviceOptions out;
  const auto model = std::find(words.begin(), words.end(), "model");
  for (auto word = words.begin(); word != model; ++word)
    if (auto ok = add(out.device, *word, msg::quorum_command::unknown_device_option, device_options()); !ok)
      return pass(ok.error());
  if (words.end() - model < 2) return fail(ErrorKind::invalid, msg::quorum_command::model_missing());
  if (*(model + 1) != "net") return fail(ErrorKind::unsupported, msg::quorum_command::model_unsupported(*(model + 1)));
  for (auto word = model + 2; word != words.end(); ++word) {
    if (*word == "heuristics") return fail(ErrorKind::unsupported, msg::quorum_command::heuristics_unsupported());
    if (auto ok = add(out.net, *word, msg::quorum_command::unknown_model_option, net_options()); !ok)
      return pass(ok.error());
  }
  if (find(out.net, "host") == nullptr) return fail(ErrorKind::invalid, msg::quorum_command::host_missing());
  if (find(out.net, "algorithm") == nullptr) out.net.emplace_back("algorithm", "ffsplit");
  return out;
}

}  // namespace relevo::cli::quorum
