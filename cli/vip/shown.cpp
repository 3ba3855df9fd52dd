// Collects the status of the virtual IPs and formats it as text or JSON.
#include "cli/vip/shown.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/console/board.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/vip/checks.hpp"
#include "cli/vip/elements.hpp"
#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::vip {
namespace {

/// Formats an age in the largest unit of which it has at least two, such as `90 s` or `3 min`.
std::string span_of(std::int64_t seconds) {
  if (seconds < 120) return fmt::format("{} s", std::max<std::int64_t>(seconds, 0));
  if (seconds < 7200) return fmt::format("{} min", seconds / 60);
  return seconds < 172'800 ? fmt::format("{} h", seconds / 3600) : fmt::format("{} days", seconds / 86'400);
}

/// Describes the effect of one check: `+100 chk_http`, `-20 chk_http fails for 12 s`, `interface eth0 fails for 3 min`.
/// A weighted tracked file has a value instead of a result, so its text omits "fails".
std::string part_text(const worth::Part& part, std::int64_t now) {
  const auto points = part.points.value_or(0) == 0 ? "" : fmt::format("{:+} ", *part.points);
  if (part.failed_since == 0) return points + part.check;
  const bool is_number = part.check.starts_with("file ") && !points.empty();
  return fmt::format("{}{}{} for {}", points, part.check, is_number ? "" : " fails", span_of(now - part.failed_since));
}

/// Explains a node's priority, such as `3, +100 chk_releasevip`. The configured priority is shown first if any check
/// changes it.
std::string why_text(const Standing& one, std::int64_t now) {
  std::vector<std::string> why;
  if (one.reasons) {
    const auto& parts = one.reasons->parts;
    if (std::any_of(parts.begin(), parts.end(), [](const auto& part) { return part.points.value_or(0) != 0; }))
      why.push_back(std::to_string(one.reasons->base));
    for (const auto& part : parts) why.push_back(part_text(part, now));
  }
  if (one.is_waiting) why.emplace_back("waits before it takes the address from another");
  return relevo::join(why, ", ");
}

/// Returns the single line `priorities: node1 150, node2 140`.
/// If any priority has an explanation, returns one line for each node instead.
std::vector<std::string> priority_lines(const std::vector<Standing>& standings, std::int64_t now) {
  std::vector<std::string> plain, explained;
  for (const auto& one : standings) {
    const auto why = why_text(one, now);
    plain.push_back(fmt::format("{} {}", one.server, one.priority ? std::to_string(*one.priority) : "none"));
    explained.push_back(plain.back() + (why.empty() ? "" : " (" + why + ")"));
  }
  if (plain.empty() || plain != explained) return explained;
  return {"priorities: " + relevo::join(plain, ", ")};
}

/// Returns the lines below an address: its `relevo vip check` checks and their failures, or else its priorities.
std::vector<std::string> standing_lines(const Shared& shared, std::int64_t now) {
  if (shared.checks.empty()) return priority_lines(shared.standings, now);
  std::vector<std::string> out = {"checked: " + relevo::join(shared.checks, ", ")};
  for (const auto& one : shared.standings) {
    if (!one.reasons) continue;
    std::vector<std::string> failed;
    for (const auto& part : one.reasons->parts) failed.push_back(part_text({part.check, 0, part.failed_since}, now));
    out.push_back(fmt::format("{}: {}", one.server, relevo::join(failed, ", ")));
  }
  return out;
}

}  // namespace

std::vector<Shared> addresses_in(access::Session& session) {
  std::vector<Shared> out;
  const auto& document = session.document();
  const auto cluster = view::build(document, session.snapshot(), io::local_now());
  if (!cluster) return out;
  const auto board = console::make_board(*cluster, document, {});
  for (const auto& row : board.resources) {
    const auto resource = verbs::find_resource(document, row.id);
    if (!resource) continue;
    const bool is_address = xml::attribute_or(*resource, "type") == "IPaddr2";
    // An imported instance without addresses is a Dummy resource, and is listed by its name.
    if (!is_address && !(xml::attribute_or(*resource, "type") == "Dummy" && is_imported(document, row.id))) continue;
    Shared one{is_address ? parameter_of(*resource, "ip") : row.id, row.id, row.node, row.state, row.since};
    one.together = moving_id(document, row.id);
    for (const auto& script : checks_of(document, one.together)) one.checks.push_back(spoken(script));
    one.standings = standings(document, row.id);
    for (auto& standing : one.standings)
      for (const auto& node : board.nodes)
        if (node.full_name == standing.server) standing.server = node.name;
    out.push_back(std::move(one));
  }
  return out;
}

const Shared* find_address(const std::vector<Shared>& all, const std::string& typed) {
  const auto ip = parse_ip(typed.substr(0, typed.find('/')));
  const auto found = std::find_if(all.begin(), all.end(), [&](const Shared& one) {
    return ip ? parse_ip(one.address) == ip : one.address == typed;
  });
  return found == all.end() ? nullptr : &*found;
}

std::vector<std::string> lines_of(const std::vector<Shared>& all, std::int64_t now) {
  std::vector<std::string> out;
  std::string told;
  for (const auto& one : all) {
    const auto holder = one.server.empty() ? "nobody has it (" + one.state + ")"
                        : one.since > 0    ? fmt::format("{}, for {}", one.server, span_of(now - one.since))
                                           : one.server;
    out.push_back(fmt::format("{:<18} {}", one.address, holder));
    // The addresses of a group share their checks and priorities, so show those only for the first address.
    if (one.together == told) continue;
    for (const auto& line : standing_lines(one, now)) out.push_back(fmt::format("{:<18} {}", "", line));
    told = one.together;
  }
  return out;
}

nlohmann::json to_json(const Shared& shared) {
  nlohmann::json out = {
      {"address", shared.address}, {"server", shared.server}, {"state", shared.state}, {"since", shared.since}};
  if (!shared.checks.empty()) out["checks"] = shared.checks;
  for (const auto& one : shared.standings) {
    auto& server = out["priorities"][one.server];
    server = {{"priority", one.priority ? nlohmann::json(*one.priority) : nlohmann::json()},
              {"waits", one.is_waiting},
              {"failed", nlohmann::json::array()},
              {"parts", nlohmann::json::array()}};
    if (!one.reasons) continue;
    server["base"] = one.reasons->base;
    for (const auto& part : one.reasons->parts) {
      if (part.failed_since != 0) server["failed"].push_back(part.check);
      server["parts"].push_back({{"check", part.check},
                                 {"points", part.points ? nlohmann::json(*part.points) : nlohmann::json()},
                                 {"failed_since", part.failed_since}});
    }
  }
  return out;
}

}  // namespace relevo::cli::vip
