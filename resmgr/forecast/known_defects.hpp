// Looks up what the takeover checks have found for a planned start.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/takeover/published_checks.hpp"

namespace relevo::forecast {

/// The results of the checks as they are before any simulated event.
///
/// A judgment compares the target with the node that runs the resource. The results of that node are gone once it has
/// been fenced, so they cannot be read from the simulated CIB.
class KnownDefects {
 public:
  /// `document` must outlive the object.
  KnownDefects(const cib::Document& document, LocalTime now);
  KnownDefects(const KnownDefects&) = delete;
  KnownDefects& operator=(const KnownDefects&) = delete;
  KnownDefects(KnownDefects&&) = delete;
  KnownDefects& operator=(KnownDefects&&) = delete;
  ~KnownDefects() = default;

  /// Returns the judgment if a check or the latest start of the primitive has failed on the node.
  [[nodiscard]] std::optional<takeover::Judgment> find(std::string_view primitive, std::string_view node) const;

 private:
  scheduler::ClusterState cluster_;
  std::optional<takeover::PublishedChecks> checks_;
  std::map<std::string_view, scheduler::ResourceIndex> services_;
};

}  // namespace relevo::forecast
