// Collects the status of the virtual IPs and formats it as text or JSON.
#include "cli/reports/vip_status.hpp"

#include <algorithm>
#include <ctime>
#include <nlohmann/json.hpp>

#include "cli/support/output.hpp"
#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/vip_command.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/assignment_notices.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/checks.hpp"
#include "resmgr/edit/vip/elements.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/explain/verify_safety.hpp"
#include "resmgr/forecast/stranded_addresses.hpp"
#include "resmgr/model/via.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"
#include "resmgr/status/cluster_view.hpp"
#include "resmgr/status/dashboard.hpp"

namespace relevo::cli::reports {
namespace {

/// Formats an age in the largest unit of which it has at least two, such as `90 s` or `3 min`.
std::string age_text(std::int64_t seconds) {
  if (seconds < 120) return fmt::format("{} s", std::max<std::int64_t>(seconds, 0));
  if (seconds < 7200) return fmt::format("{} min", seconds / 60);
  return seconds < 172'800 ? fmt::format("{} h", seconds / 3600) : fmt::format("{} days", seconds / 86'400);
}

/// Describes the effect of one check: `+100 chk_http`, `-20 chk_http failing for 12 s`, `interface eth0 failing for 3
/// min`. A weighted tracked file has a value instead of a result, so its text omits "failing".
std::string check_effect_text(const vip_score::CheckEffect& part, std::int64_t now) {
  const auto points = part.points.value_or(0) == 0 ? "" : fmt::format("{:+} ", *part.points);
  if (part.failed_since == 0) return points + part.check;
  const bool is_number = part.check.starts_with("file ") && !points.empty();
  return fmt::format("{}{}{} for {}", points, part.check, is_number ? "" : " failing",
                     age_text(now - part.failed_since));
}

/// Explains a node's priority, such as `3, +100 chk_releasevip`. The configured priority is shown first if any check
/// changes it.
std::string priority_explanation(const edit::vip::NodePriority& one, std::int64_t now) {
  std::vector<std::string> why;
  if (one.reasons) {
    const auto& parts = one.reasons->effects;
    if (std::any_of(parts.begin(), parts.end(), [](const auto& part) { return part.points.value_or(0) != 0; }))
      why.push_back(std::to_string(one.reasons->base));
    for (const auto& part : parts) why.push_back(check_effect_text(part, now));
  }
  if (one.is_waiting) why.emplace_back("waiting for the preemption delay");
  return relevo::join(why, ", ");
}

/// Returns the single line `priorities: node1 150, node2 140`.
/// If any priority has an explanation, returns one line for each node instead.
std::vector<std::string> priority_lines(const std::vector<edit::vip::NodePriority>& priorities, std::int64_t now) {
  std::vector<std::string> plain, explained;
  for (const auto& one : priorities) {
    const auto why = priority_explanation(one, now);
    plain.push_back(fmt::format("{} {}", one.node, one.priority ? std::to_string(*one.priority) : "none"));
    explained.push_back(plain.back() + (why.empty() ? "" : " (" + why + ")"));
  }
  if (plain.empty() || plain != explained) return explained;
  return {"priorities: " + relevo::join(plain, ", ")};
}

/// Returns the lines below an address: its `relevo vip check` checks and their failures, or else its priorities.
std::vector<std::string> detail_lines(const VipStatus& status, std::int64_t now) {
  if (status.checks.empty()) return priority_lines(status.priorities, now);
  std::vector<std::string> out = {"health checks: " + relevo::join(status.checks, ", ")};
  for (const auto& one : status.priorities) {
    if (!one.reasons) continue;
    std::vector<std::string> failed;
    for (const auto& part : one.reasons->effects)
      failed.push_back(check_effect_text({part.check, 0, part.failed_since}, now));
    out.push_back(fmt::format("{}: {}", one.node, relevo::join(failed, ", ")));
  }
  return out;
}

void add_confirmation(const cib::Document& document, const status::Dashboard& board, VipStatus& status) {
  if (model::parse_via(status.via).value_or(model::Via()).hook.empty()) return;
  status.is_confirmed = false;
  for (const auto& node : board.nodes) {
    if (node.name != status.node) continue;
    const auto state = cib::assignment_state(document, node.full_name, status.id);
    status.is_confirmed = state == cib::assignment_confirmed;
    if (state != cib::assignment_confirmed && state != cib::assignment_pending) status.hook_error = state;
  }
}

std::string via_line(const VipStatus& status) {
  if (!status.is_confirmed) return fmt::format("via {}: the network sends no confirmation", status.via);
  return fmt::format("via {}: {}{}", status.via, *status.is_confirmed ? "confirmed" : "not confirmed",
                     status.hook_error.empty() ? "" : " (" + status.hook_error + ")");
}

}  // namespace

std::vector<VipStatus> vip_statuses(session::Session& session) {
  std::vector<VipStatus> out;
  const auto& document = session.document();
  const auto cluster = status::build(document, session.snapshot(), io::local_now());
  if (!cluster) return out;
  const auto board = status::make_dashboard(*cluster, document, {});
  for (const auto& row : board.resources) {
    const auto resource = edit::find_resource(document, row.id);
    if (!resource) continue;
    // Administrators copy IPaddr2 to a provider of their own.
    const bool is_copy = !edit::has_address_agent(*resource) && edit::agent_of(*resource).type == "IPaddr2";
    const bool is_address = is_copy || edit::has_address_agent(*resource);
    // An imported instance without addresses is a Dummy resource, and is listed by its name.
    if (!is_address && !(xml::attribute_or(*resource, "type") == "Dummy" && edit::vip::is_imported(document, row.id)))
      continue;
    const auto addresses = edit::virtual_addresses_in(*resource);
    VipStatus one{addresses.empty() ? row.id : addresses.front().text, row.id, row.node, row.state, row.since};
    const auto parameter = [&](const char* name) {
      return scheduler::parameter_on(document, *resource, name, row.node, io::local_now());
    };
    // Rules can select one of several addresses.
    if (is_copy || (addresses.size() > 1 && !parameter("ip").empty())) one.address = parameter("ip");
    one.via = parameter(model::via_parameter);
    add_confirmation(document, board, one);
    one.unit_id = edit::vip::failover_unit_id(document, row.id);
    if (!out.empty() && out.back().unit_id == one.unit_id) {
      one.checks = out.back().checks;
      one.priorities = out.back().priorities;
      out.push_back(std::move(one));
      continue;
    }
    for (const auto& check : edit::vip::checks_of(document, one.unit_id))
      one.checks.push_back(edit::vip::check_display_name(check));
    for (const auto& check : edit::vip::service_checks_of(document, one.id))
      one.checks.push_back(edit::vip::check_display_name(check, one.address));
    one.priorities = edit::vip::node_priorities(document, row.id);
    for (auto& entry : one.priorities)
      for (const auto& node : board.nodes)
        if (node.full_name == entry.node) entry.node = node.name;
    out.push_back(std::move(one));
  }
  return out;
}

const VipStatus* find_address(const std::vector<VipStatus>& all, const std::string& input) {
  const auto ip = parse_ip(input.substr(0, input.find('/')));
  const auto found = std::find_if(all.begin(), all.end(), [&](const VipStatus& one) {
    return ip ? parse_ip(one.address) == ip : one.address == input;
  });
  return found == all.end() ? nullptr : &*found;
}

std::vector<std::string> status_lines(const std::vector<VipStatus>& all, std::int64_t now) {
  std::vector<std::string> out;
  std::string previous_unit;
  for (const auto& one : all) {
    const auto holder = one.node.empty() ? "not active on any node (" + one.state + ")"
                        : one.since > 0  ? fmt::format("{}, for {}", one.node, age_text(now - one.since))
                                         : one.node;
    out.push_back(fmt::format("{:<18} {}", one.address, holder));
    if (!one.via.empty()) out.push_back(fmt::format("{:<18} {}", "", via_line(one)));
    // The addresses of a group share their checks and priorities, so show those only for the first address.
    if (one.unit_id == previous_unit) continue;
    for (const auto& line : detail_lines(one, now)) out.push_back(fmt::format("{:<18} {}", "", line));
    previous_unit = one.unit_id;
  }
  return out;
}

nlohmann::json to_json(const VipStatus& status) {
  nlohmann::json out = {
      {"address", status.address}, {"server", status.node}, {"state", status.state}, {"since", status.since}};
  if (!status.via.empty()) out["via"] = status.via;
  if (status.is_confirmed) out["confirmed"] = *status.is_confirmed;
  if (!status.hook_error.empty()) out["error"] = status.hook_error;
  if (!status.checks.empty()) out["checks"] = status.checks;
  for (const auto& one : status.priorities) {
    auto& server = out["priorities"][one.node];
    server = {{"priority", one.priority ? nlohmann::json(*one.priority) : nlohmann::json()},
              {"waits", one.is_waiting},
              {"failed", nlohmann::json::array()},
              {"parts", nlohmann::json::array()}};
    if (!one.reasons) continue;
    server["base"] = one.reasons->base;
    for (const auto& part : one.reasons->effects) {
      if (part.failed_since != 0) server["failed"].push_back(part.check);
      server["parts"].push_back({{"check", part.check},
                                 {"points", part.points ? nlohmann::json(*part.points) : nlohmann::json()},
                                 {"failed_since", part.failed_since}});
    }
  }
  return out;
}

void print_vip_status(session::Session& session) {
  const auto all = vip_statuses(session);
  if (all.empty()) say("No virtual IPs are configured. Run 'relevo vip add ADDRESS' to create one.");
  for (const auto& line : status_lines(all, std::time(nullptr))) print_line(line);
  if (std::ranges::any_of(all, [](const VipStatus& one) { return one.is_confirmed == false; })) {
    const auto now = io::local_now();
    const auto cluster = scheduler::read_cluster_state(session.document(), now.at, now.utc_offset);
    for (const auto& warning : forecast::stranded_address_warnings(cluster)) print_warning(warning);
  }
  if (const auto warning = relevo::explain::legacy_vip_warning(session.document())) print_warning(*warning);
}

void warn_if_fencing_blocks(session::Session& session) {
  const auto cluster = status::build(session.document(), session.snapshot(), io::local_now());
  if (cluster && cluster->fencing_enabled && !cluster->has_fence_device)
    print_warning(msg::vip_command::fence_device_missing());
}

}  // namespace relevo::cli::reports
