// Disables resources. In safe mode, first runs the scheduler to check the effect on other resources.
#include "cli/compat/pcs/resource_disable.hpp"

#include "cli/compat/pcs/run_edit.hpp"
#include "cli/session/move_simulation.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/enable_manage.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns the error for disabling `disabled_count` resources, which would affect the resources in `affected`.
UserMessage side_effect_error(std::size_t disabled_count, const std::vector<std::string>& affected) {
  const auto names = join(affected, "', '");
  if (disabled_count > 1)
    return affected.size() > 1 ? msg::pcs::disabling_several_affects_several(names)
                               : msg::pcs::disabling_several_affects_one(names);
  return affected.size() > 1 ? msg::pcs::disabling_one_affects_several(names)
                             : msg::pcs::disabling_one_affects_one(names);
}

}  // namespace

Status resource_disable(const Arguments& arguments, bool safe) {
  if (arguments.empty()) return fail(ErrorKind::invalid, msg::pcs::resources_to_disable_required());
  safe = (safe || arguments.has("--safe")) && !arguments.force;
  const auto verb = [&](const edit::EditContext& context) -> Result<edit::EditResult> {
    auto change = edit::disable(context, arguments.words);
    if (!safe || !change.errors.empty()) return change;
    const auto others =
        session::others_affected(context.document, change.operations, arguments.words, arguments.has("--no-strict"));
    if (!others) return pass(others.error());
    if (!others->empty()) change.add_error(side_effect_error(arguments.words.size(), *others));
    return change;
  };
  return run_edit(arguments, verb, arguments.words, false);
}

}  // namespace relevo::cli::pcs
