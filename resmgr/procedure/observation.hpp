// Reads from one CIB where the instances of a resource are active. All procedures verify their results with it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/forecast/active_instances.hpp"

namespace relevo::procedure {

using forecast::ActiveInstance;
using forecast::ActiveInstances;

/// The state of the resources in one CIB. The CIB must outlive this object.
class Observation {
 public:
  /// Reads the state. Date rules are evaluated at `now`.
  Observation(const cib::Document& document, LocalTime now);

  /// Returns the CIB.
  [[nodiscard]] const cib::Document& document() const { return document_; }
  /// Returns the time of the observation.
  [[nodiscard]] LocalTime now() const { return now_; }
  /// Returns the active instances of all configured resources.
  [[nodiscard]] const ActiveInstances& all() const { return instances_; }
  /// Returns the active instances of a primitive, group, clone or bundle. A non-empty `node` selects those on it.
  [[nodiscard]] ActiveInstances active(const std::string& resource, const std::string& node = {}) const;
  /// Returns the known cause of a start, stop or promote that has not happened, and what to do next.
  [[nodiscard]] UserMessage advice(const std::string& resource, std::string_view action) const;

 private:
  const cib::Document& document_;
  LocalTime now_;
  bool has_quorum_ = false;
  ActiveInstances instances_;
};

/// Fails if the cluster does not manage one of the instances. A procedure could not stop it.
Status require_managed(const ActiveInstances& instances);

}  // namespace relevo::procedure
