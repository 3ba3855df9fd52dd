// Disables resources. In safe mode, first runs the scheduler to check the effect on other resources.
#include "cli/pcs/resource_disable.hpp"

#include "cli/pcs/carry_out.hpp"
#include "cli/pcs/move_outcome.hpp"
#include "cli/verbs/switches.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::pcs {

Status resource_disable(const Arguments& arguments, bool safe) {
  if (arguments.empty()) return fail(ErrorKind::invalid, "You must specify resource(s) to disable");
  safe = (safe || arguments.has("--safe")) && !arguments.force;
  const auto verb = [&](const verbs::Asked& asked) -> Result<verbs::Change> {
    auto change = verbs::disable(asked, arguments.words);
    if (!safe || !change.refusals.empty()) return change;
    const auto others =
        others_affected(asked.document, change.operations, arguments.words, arguments.has("--no-strict"));
    if (!others) return pass(others.error());
    if (!others->empty())
      change.refuse(fmt::format("Disabling specified resource{} would have an effect on {}: '{}'. Nothing was changed",
                                arguments.words.size() > 1 ? "s" : "",
                                others->size() > 1 ? "these resources" : "this resource", join(*others, "', '")));
    return change;
  };
  return carry_out(arguments, verb, arguments.words, false);
}

}  // namespace relevo::cli::pcs
