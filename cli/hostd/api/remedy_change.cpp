// Implements the `change_from_remedy` change of the web UI by simulating the steps of a remedy on a copy of the CIB.
#include "cli/hostd/api/remedy_change.hpp"

#include <algorithm>

#include "common/message/codes/api.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::hostd::api {
namespace {

bool changes_configuration(const relevo::explain::Step& step) {
  using forecast::EventKind;
  switch (step.event.kind) {
    case EventKind::unstandby:
    case EventKind::unmaintenance:
    case EventKind::remove:
    case EventKind::location:
    case EventKind::enable:
    case EventKind::manage:
    case EventKind::meta:
    case EventKind::property:
      return true;
    default:
      return false;
  }
}

}  // namespace

bool is_configuration_only(const relevo::explain::Remedy& remedy) {
  return remedy.works && !remedy.steps.empty() &&
         std::all_of(remedy.steps.begin(), remedy.steps.end(), changes_configuration);
}

edit::EditResult change_from_remedy(const cib::Document& document, const std::string& resource, const std::string& node,
                                    const forecast::Conditions& conditions) {
  edit::EditResult change;
  const auto remedy = relevo::explain::find_remedy(document, conditions, resource, node);
  if (!remedy || !is_configuration_only(*remedy)) {
    change.add_error(remedy ? msg::api::no_remedy(resource, node) : remedy.error().reason);
    return change;
  }
  auto after = document.clone();
  for (const auto& step : remedy->steps) {
    if (const auto done = forecast::apply_event(after, step.event, conditions.now); !done)
      change.add_error(done.error().reason);
    change.info.push_back(step.message);
  }
  // Put the simulated configuration into a draft, which computes the CIB operations from the difference.
  const edit::Draft draft(document);
  auto root = draft.document().root();
  const auto old = root.child("configuration");
  root.insert_copy_before(after.configuration(), old);
  root.remove_child(old);
  if (change.errors.empty()) change.operations = draft.operations();
  return change;
}

}  // namespace relevo::cli::hostd::api
