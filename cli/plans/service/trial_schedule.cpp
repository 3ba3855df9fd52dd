// A value on the unit would override an inherited one, so every place that the unit inherits from counts.
#include "cli/plans/service/trial_schedule.hpp"

#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/model/trial_start.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

namespace relevo::cli::service {

std::vector<cib::Operation> default_trial_schedule(const cib::Document& document, const Service& service,
                                                   LocalTime now) {
  const auto* name = model::trial_interval_attribute;
  // These also find a value whose rule applies only at other times.
  const auto written = fmt::format("ancestor-or-self::*/meta_attributes/nvpair[@name='{}']", name);
  const auto timed_default = fmt::format("rsc_defaults/*[.//date_expression]/nvpair[@name='{}']", name);
  if (document.configuration().select_node(timed_default.c_str())) return {};
  for (const auto& id : service.primitives)
    if (const auto part = resource_element(document, id);
        part.select_node(written.c_str()) || !scheduler::EvaluatedResource(part, now).meta(name).empty())
      return {};
  const edit::Draft draft(document);
  edit::update_block(draft, resource_element(draft.document(), service.unit_id), "meta_attributes",
                     {{name, model::default_trial_interval}});
  return draft.operations();
}

}  // namespace relevo::cli::service
