// The cluster as crm_mon's XML (`--output-as=xml`). Its form is that of crm_mon 2.1.5.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "resmgr/status/cluster_view.hpp"
#include "resmgr/status/pacemaker/status_xml.hpp"
#include "resmgr/status/text.hpp"

namespace relevo::status {

/// The same content under the root of `--output-as=xml`, or under that of `-X`, which exporters read.
enum class XmlRoot : std::uint8_t { pacemaker_result, crm_mon };
/// Returns the default options of the XML output, which include every section.
[[nodiscard]] TextOptions all_sections();
/// Without `release`, the output follows the oldest Pacemaker release that can read the CIB.
/// `request` is the command line as typed: it stands in the newer root.
[[nodiscard]] std::string to_xml(const ClusterView& cluster, std::string_view request,
                                 XmlRoot root = XmlRoot::pacemaker_result, const TextOptions& options = all_sections(),
                                 std::optional<pacemaker::ApiRelease> release = {});

}  // namespace relevo::status
