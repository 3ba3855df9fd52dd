// Writes the resources and constraints of a service, in the layout that creation.hpp describes.
#pragma once

#include "cli/plans/service/configuration.hpp"
#include "cli/plans/service/unit_set.hpp"
#include "common/base/local_time.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::service {

/// A validated change of one service.
struct ServiceChange {
  const cib::Document& original;
  const Service& current;  ///< empty for a new service
  const Request& request;
  const Definition& wanted;
  const Names& address_ids;  ///< the resources of the wanted addresses, which the draft must already have
  const UnitSets& sets;
  LocalTime now;  ///< for the rules in the configuration
  KillAdvice kill_advice;
};

/// Changes only what differs between the two definitions, so the administrator's own edits remain.
/// carry_over.hpp describes what happens to those that refer to an element which the change deletes.
void write_service(edit::Draft& draft, const ServiceChange& change, edit::EditResult& result);

}  // namespace relevo::cli::service
