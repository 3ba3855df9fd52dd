// The cluster as crm_mon prints it. Source: crm_mon(8) of 2.1.5, as recorded.
#pragma once

#include <string>

#include "resmgr/status/cluster_view.hpp"

namespace relevo::status {

struct TextOptions {
  bool inactive = false;    ///< -r: resources that run nowhere, too
  bool failcounts = false;  ///< -f
  bool attributes = false;  ///< -A
  bool detail = false;      ///< -R: ids of nodes, single copies, all numbers of a failure
  bool by_node = false;     ///< -n
  bool heading = true;      ///< the summary
  bool brief = false;       ///< -b: how many of each agent
  bool operations = false;  ///< -o
  bool timing = false;      ///< -t: operations with their times
  bool tickets = false;     ///< -c
  bool bans = false;        ///< -L
  std::string ban_prefix{};  ///< only constraints whose id begins so

  // What is always there unless it is excluded; the first four are lines of the summary.
  bool stack = true, dc = true, times = true, counts = true;
  bool nodes = true, resources = true, failures = true;
  bool fences_failed = true, fences_pending = true;
  bool fences_succeeded = false;  ///< -m2
  bool all_fences = false;        ///< -m3: also those that a newer one of the same kind stands for
  bool descriptions = false;      ///< --show-description
  bool maintenance_notice = true;  ///< the section maint-mode
  bool cluster_options = false;    ///< the section options, which only XML and HTML have
};

/// The head of the HTML page.
struct HtmlHead {
  std::string title = "Cluster Status";
  std::string stylesheet{};  ///< the URI of an additional style sheet
};

/// The whole text, each line ended.
[[nodiscard]] std::string render(const ClusterView& cluster, const TextOptions& options);
/// The same as a page for browsers, which asks again every `refresh_s` seconds; 0 = never.
[[nodiscard]] std::string render_html(const ClusterView& cluster, const TextOptions& options, std::int64_t refresh_s,
                                      const HtmlHead& head = {});
/// Only the lines of the resources (`pcs status resources`).
[[nodiscard]] std::string render_resources(const ClusterView& cluster, bool inactive);
/// `crm_mon -s`: one line for monitoring programs. `exit_code` gets 0 OK, 1 WARN.
[[nodiscard]] std::string render_one_line(const ClusterView& cluster, int& exit_code);

/// Takes out what does not concern the node or the resource (a collection: all that is in it). Empty = all.
/// Either name may be a tag. Stopped resources concern every node.
void select_only(ClusterView& cluster, const std::string& node, const std::string& resource);

}  // namespace relevo::status
