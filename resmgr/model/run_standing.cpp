// The text is the state, followed by the words `differs=NODE` and `missing=NODE`.
#include "resmgr/model/run_standing.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/message/codes/run.hpp"

namespace relevo::model {
namespace {

constexpr std::array<std::string_view, 7> run_state_words{"in-effect",  "applying",  "waiting", "invalid",
                                                          "superseded", "no-quorum", "removed"};
constexpr std::string_view differs_prefix = "differs=", missing_prefix = "missing=";

}  // namespace

std::string encode(const RunStanding& standing) {
  if (standing == RunStanding()) return "";
  std::string text(run_state_words.at(static_cast<std::size_t>(standing.state)));
  for (const auto& node : standing.differing) text += fmt::format(" {}{}", differs_prefix, node);
  for (const auto& node : standing.missing) text += fmt::format(" {}{}", missing_prefix, node);
  return text;
}

RunStanding decode_run_standing(std::string_view text) {
  const auto parts = words(text);
  if (parts.empty()) return {};
  RunStanding standing{RunStanding::State::waiting};
  if (const auto* word = std::ranges::find(run_state_words, parts.front()); word != run_state_words.end())
    standing.state = static_cast<RunStanding::State>(word - run_state_words.begin());
  for (const auto& part : parts) {
    if (part.starts_with(differs_prefix)) standing.differing.push_back(part.substr(differs_prefix.size()));
    if (part.starts_with(missing_prefix)) standing.missing.push_back(part.substr(missing_prefix.size()));
  }
  return standing;
}

UserMessage waiting_reason(const RunStanding& standing) {
  using State = RunStanding::State;
  if (standing.state == State::in_effect) return {};
  std::vector<UserMessage> reasons;
  if (standing.state == State::invalid) reasons.push_back(msg::run::file_invalid());
  if (standing.state == State::superseded) reasons.push_back(msg::run::file_superseded());
  if (standing.state == State::no_quorum) reasons.push_back(msg::run::no_quorum());
  if (standing.state == State::removed) reasons.push_back(msg::run::node_removed());
  if (!standing.differing.empty()) reasons.push_back(msg::run::nodes_differ(join(standing.differing, ", ")));
  if (!standing.missing.empty()) reasons.push_back(msg::run::hosts_missing(join(standing.missing, ", ")));
  return reasons.empty() ? msg::run::applying() : join_messages(reasons, "; ");
}

UserMessage run_warning(std::string_view node, const RunStanding& standing) {
  if (standing.state != RunStanding::State::in_effect) return msg::run::not_in_effect(node, waiting_reason(standing));
  return standing.differing.empty() ? UserMessage() : msg::run::other_file(join(standing.differing, ", "));
}

}  // namespace relevo::model
