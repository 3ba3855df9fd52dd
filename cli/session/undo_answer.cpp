// Decodes the answer to `plan_undo`.
#include "cli/session/undo_answer.hpp"

#include "common/message/codes/history.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::session {

Result<events::Undo> undo_from(const nlohmann::json& answer) {
  auto change = resmgr::change_from(answer.value("change", nlohmann::json::object()));
  auto entries = events::decode(resmgr::text_of(answer, "entry") + "\n");
  if (!change || entries.empty()) return fail(ErrorKind::invalid, msg::history::undo_patch_invalid());
  events::Undo undo{
      std::move(entries.front()), std::move(change->operations), {}, resmgr::flag_of(answer, "changes_nothing")};
  for (const auto& object : answer.value("deletes", std::vector<std::string>()))
    undo.deletes.push_back(verbatim(object));
  return undo;
}

}  // namespace relevo::cli::session
