// Prints the forecast of several edits in the format of a single one.
#include "cli/session/sequence_plan.hpp"

#include "cli/session/partial_view.hpp"
#include "cli/session/plan_footer.hpp"
#include "resmgr/status/plan_text.hpp"

namespace relevo::cli::session {

Status print_sequence_plan(Session& session, const std::vector<std::vector<cib::Operation>>& edits,
                           const std::string& client) {
  if (session.live()) warn_about_partial_view(session.client());
  // The session also refuses what a forecast does not check, such as a CIB that is too large.
  if (!edits.empty())
    if (const auto first = session.preview(edits.front(), client); !first) return pass(first.error());
  const auto effects = forecast::effects_in_sequence(session.document(), edits, session.conditions());
  if (!effects) return pass(effects.error());
  fmt::print("{}", status::effects_text(*effects));
  print_plan_footer();
  return {};
}

}  // namespace relevo::cli::session
