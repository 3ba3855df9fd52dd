// Changes target-role and is-managed. A safe disable first runs the scheduler to check the effect on other resources.
#include "cli/admin/resource/enable_manage.hpp"

#include "cli/admin/cib/run_edit.hpp"
#include "cli/session/move_simulation.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/enable_manage.hpp"

namespace relevo::cli::resource_admin {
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

Status enable(const cib_admin::EditOptions& options, const std::vector<std::string>& resources) {
  if (resources.empty()) return fail(ErrorKind::invalid, msg::pcs::resources_required());
  const auto verb = [&](const edit::EditContext& context) { return edit::enable(context, resources); };
  return cib_admin::run_edit(options, verb, resources, true);
}

Status disable(const cib_admin::EditOptions& options, const std::vector<std::string>& resources, DisableCheck check) {
  if (resources.empty()) return fail(ErrorKind::invalid, msg::pcs::resources_to_disable_required());
  const bool safe = check != DisableCheck::none && !options.force;
  auto session = session::Session::open(options);
  if (!session) return pass(session.error());
  const auto verb = [&](const edit::EditContext& context) -> Result<edit::EditResult> {
    auto change = edit::disable(context, resources);
    if (!safe || !change.errors.empty()) return change;
    const auto others = session::others_affected(context.document, change.operations, resources,
                                                 check == DisableCheck::stops, session->conditions());
    if (!others) return pass(others.error());
    if (!others->empty()) change.add_error(side_effect_error(resources.size(), *others));
    return change;
  };
  return cib_admin::run_edit(*session, options, verb, resources, false);
}

Status manage(const cib_admin::EditOptions& options, const std::vector<std::string>& resources, bool monitors) {
  if (resources.empty()) return fail(ErrorKind::invalid, msg::pcs::resources_required());
  return cib_admin::run_edit(
      options, [&](const edit::EditContext& context) { return edit::manage(context, resources, monitors); });
}

Status unmanage(const cib_admin::EditOptions& options, const std::vector<std::string>& resources, bool monitors) {
  if (resources.empty()) return fail(ErrorKind::invalid, msg::pcs::resources_required());
  return cib_admin::run_edit(
      options, [&](const edit::EditContext& context) { return edit::unmanage(context, resources, monitors); });
}

}  // namespace relevo::cli::resource_admin
