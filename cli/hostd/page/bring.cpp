// Implements the `bring` change of the web UI by simulating the steps of a remedy on a copy of the CIB.
#include "cli/hostd/page/bring.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/verbs/draft.hpp"

namespace relevo::cli::hostd::page {
namespace {

bool changes_configuration(const advice::Step& step) {
  using advice::Supposed;
  switch (step.supposition.what) {
    case Supposed::unstandby:
    case Supposed::unmaintenance:
    case Supposed::remove:
    case Supposed::location:
    case Supposed::enable:
    case Supposed::manage:
    case Supposed::meta:
    case Supposed::property:
      return true;
    default:
      return false;
  }
}

}  // namespace

bool is_a_change(const advice::Remedy& remedy) {
  return remedy.works && !remedy.steps.empty() &&
         std::all_of(remedy.steps.begin(), remedy.steps.end(), changes_configuration);
}

verbs::Change bring(const cib::Document& document, const std::string& resource, const std::string& node,
                    LocalTime now) {
  verbs::Change change;
  const auto remedy = advice::find_remedy(document, now, resource, node);
  if (!remedy || !is_a_change(*remedy)) {
    change.refuse(remedy ? fmt::format("no change of the configuration brings {} to {}", resource, node)
                         : remedy.error().message);
    return change;
  }
  auto after = document.clone();
  for (const auto& step : remedy->steps) {
    if (const auto done = advice::suppose(after, step.supposition, now); !done) change.refuse(done.error().message);
    change.info.push_back(step.text);
  }
  // Put the simulated configuration into a draft, which computes the CIB operations from the difference.
  const verbs::Draft draft(document);
  auto root = draft.document().root();
  const auto old = root.child("configuration");
  root.insert_copy_before(after.configuration(), old);
  root.remove_child(old);
  if (change.refusals.empty()) change.operations = draft.operations();
  return change;
}

}  // namespace relevo::cli::hostd::page
