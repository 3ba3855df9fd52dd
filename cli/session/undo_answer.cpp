// Decodes the answer to `plan_undo`.
#include "cli/session/undo_answer.hpp"

#include "common/message/codes/history.hpp"

namespace relevo::cli::session {

Result<events::Undo> undo_from(resmgr::UndoAnswer answer) {
  auto entries = events::decode(answer.entry + "\n");
  if (entries.empty()) return fail(ErrorKind::invalid, msg::history::undo_patch_invalid());
  events::Undo undo{std::move(entries.front()), std::move(answer.operations), {}, answer.changes_nothing};
  for (const auto& object : answer.deletes) undo.deletes.push_back(verbatim(object));
  return undo;
}

}  // namespace relevo::cli::session
