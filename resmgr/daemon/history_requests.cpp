// Reads the end of the history file, applies the caller's ACLs, and encodes the result.
#include "resmgr/daemon/history_requests.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "resmgr/access/authorize.hpp"
#include "resmgr/access/history.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/events/log/file/file.hpp"

namespace relevo::resmgr {
namespace {

constexpr std::uint64_t max_history_bytes = 3U << 20;

Result<nlohmann::json> undo_reply(const Result<events::Undo>& undo) {
  if (!undo) return pass(undo.error());
  return nlohmann::json{{"entry", events::encode(undo->change)},
                        {"change", to_json(cib::Change{undo->operations, "", "", "", {}})},
                        {"deletes", texts_of(undo->deletes)},
                        {"changes_nothing", undo->changes_nothing}};
}

}  // namespace

Result<nlohmann::json> answer_history_request(const std::string& path, const cib::Document& document,
                                              const std::optional<cib::acl::Policy>& policy,
                                              const nlohmann::json& request) {
  if (policy)
    if (auto allowed = acls::check_read(document, *policy); !allowed) return pass(allowed.error());
  const bool is_undo = text_of(request, "op") == "plan_undo";
  auto range =
      is_undo ? events::read_range(path, max_history_bytes)
              : events::read_range(path, std::min(number_of(request, "bytes", max_history_bytes), max_history_bytes),
                                   signed_of(request, "from"), signed_of(request, "until", events::no_time_limit));
  if (!range) return pass(range.error());
  if (is_undo) {
    const auto entries = events::decode(range->text);
    return undo_reply(policy ? acls::plan_undo_for(document, *policy, entries) : events::plan_undo(document, entries));
  }
  if (policy)
    for (const auto& entry : acls::readable_history(document, *policy, events::decode(std::exchange(range->text, {}))))
      range->text += events::encode(entry) + "\n";
  return nlohmann::json{{"text", std::move(range->text)}, {"has_older", range->has_older}};
}

}  // namespace relevo::resmgr
