// Disables resources. In safe mode, first runs the scheduler to check the effect on other resources.
#include "cli/compat/pcs/resource_disable.hpp"

#include "cli/compat/pcs/run_edit.hpp"
#include "cli/session/move_simulation.hpp"
#include "common/base/text.hpp"
#include "resmgr/edit/enable_manage.hpp"

namespace relevo::cli::pcs {

Status resource_disable(const Arguments& arguments, bool safe) {
  if (arguments.empty()) return fail(ErrorKind::invalid, "You must specify resource(s) to disable");
  safe = (safe || arguments.has("--safe")) && !arguments.force;
  const auto verb = [&](const edit::EditContext& context) -> Result<edit::EditResult> {
    auto change = edit::disable(context, arguments.words);
    if (!safe || !change.errors.empty()) return change;
    const auto others =
        session::others_affected(context.document, change.operations, arguments.words, arguments.has("--no-strict"));
    if (!others) return pass(others.error());
    if (!others->empty())
      change.add_error(
          fmt::format("Disabling specified resource{} would have an effect on {}: '{}'. Nothing was changed",
                      arguments.words.size() > 1 ? "s" : "", others->size() > 1 ? "these resources" : "this resource",
                      join(*others, "', '")));
    return change;
  };
  return run_edit(arguments, verb, arguments.words, false);
}

}  // namespace relevo::cli::pcs
