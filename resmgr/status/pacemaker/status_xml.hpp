// Writes the XML elements that the status of crm_mon and that of crm_simulate have in common.
// The formats follow the output of version 2.1.5 of those programs.
#pragma once

#include <cstdint>
#include <string_view>

#include "common/xml/writer.hpp"
#include "resmgr/status/pacemaker/cluster_status.hpp"

namespace relevo::status::pacemaker {

/// Returns `true` or `false`.
[[nodiscard]] constexpr std::string_view xml_bool(bool value) { return value ? "true" : "false"; }

/// The Pacemaker release whose API schema the output follows. Each schema rejects the attributes of later releases,
/// and pcs validates the output against the installed schema.
enum class ApiRelease : std::uint8_t { v2_1_5, v3_0_0, v3_0_2 };

/// Selects the variant and the optional parts of the XML status.
struct XmlOptions {
  OutputFormat format = OutputFormat::crm_mon;
  bool attributes = true;               ///< Write `node_attributes`.
  DateFormatter format_date = nullptr;  ///< Required for crm_mon. crm_simulate writes no dates.
  bool nodes = true, resources = true, operations = true, fail_counts = true;
  bool by_node = false;  ///< Write active resources inside their nodes.
  bool descriptions = false;
  ApiRelease release = ApiRelease::v2_1_5;
};

/// Writes `nodes`, `resources`, `node_attributes` and `node_history` into the open element.
void write_status_xml(xml::Writer& out, const ClusterStatus& status, const XmlOptions& options);

}  // namespace relevo::status::pacemaker
