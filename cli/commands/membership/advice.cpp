// What a report shows that somebody should look at, and what helps.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/commands/membership/view.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/command.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/witness_report.hpp"

namespace relevo::cli::membership_view {
namespace {

using Json = nlohmann::json;

std::uint64_t counter(const Json& report, const char* name) {
  const auto counters = report.value("counters", Json::object());
  return counters.value(name, std::uint64_t{0});
}

/// It left the ring for good, and `troubles` says why: nothing else matters.
bool has_left(const Json& report) { return report.value("state", std::string()) == "left"; }

/// Why there is no connection: the daemon's own words, where it has some. Without a token it has not tried.
Advice about_arbiter(const Json& quorum) {
  const auto trouble = verbatim(quorum.value("device_trouble", std::string()));
  if (!trouble.empty() && !quorum.value("device_has_token", true))
    return {trouble, msg::command::arbiter_token_action()};
  const auto problem = msg::command::arbiter_unreachable();
  return {trouble.empty() ? problem : msg::general::context(problem, trouble),
          msg::command::arbiter_unreachable_action()};
}

/// Without quorum, the reason already names the cause and the next command.
void about_witness(const Json& report, const Json& quorum, std::vector<Advice>& out) {
  namespace text = msg::witness_report;
  if (!quorum.value("quorate", false))
    return out.push_back({msg::command::no_quorum(quorum.value("reason", std::string())), text::advice_action()});
  for (const auto& node : report.value("nodes", Json::array())) {
    const auto* key = node.value("id", 0U) == report.value("node_id", 0U) ? "trouble" : "peer_trouble";
    if (const auto trouble = quorum.at("witness").value(key, std::string()); !trouble.empty())
      out.push_back({text::notice(node.value("name", std::string()), trouble), text::advice_action()});
  }
}

void about_quorum(const Json& report, std::vector<Advice>& out) {
  const auto quorum = report.value("quorum", Json::object());
  if (quorum.contains("witness")) return about_witness(report, quorum, out);
  if (!quorum.value("quorate", false)) {
    const auto why = quorum.contains("reason") ? verbatim(quorum.value("reason", std::string()))
                                               : msg::command::no_quorum_default_reason();
    out.push_back({msg::command::no_quorum(why), quorum.value("waiting_for_all", false)
                                                     ? msg::command::wait_for_all_action()
                                                     : msg::command::no_quorum_action()});
  }
  if (quorum.value("device_configured", false) && !quorum.value("device_alive", false)) out.push_back(about_arbiter(quorum));
  const auto nodes = report.value("nodes", Json::array()).size();
  const bool counts_votes = !quorum.value("provider", std::string()).empty();
  if (nodes == 2 && counts_votes && !quorum.value("two_node", false) && !quorum.value("device_configured", false))
    out.push_back(
        {msg::command::two_nodes_without_tie_breaker(), msg::command::two_nodes_without_tie_breaker_action()});
}

void about_members(const Json& report, std::vector<Advice>& out) {
  for (const auto& node : report.value("nodes", Json::array())) {
    if (node.value("member", false)) continue;
    const auto name = node.value("name", std::string("?"));
    bool reachable = false;
    for (const auto& peer : report.value("peers", Json::array()))
      if (peer.value("id", 0U) == node.value("id", 0U)) reachable = peer.value("up", false);
    if (reachable)
      out.push_back({msg::command::node_not_member(name), msg::command::node_not_member_action()});
    else
      out.push_back({msg::command::node_unreachable(name), msg::command::node_unreachable_action()});
  }
}

void about_links(const Json& report, std::vector<Advice>& out) {
  for (const auto& peer : report.value("peers", Json::array())) {
    if (!peer.value("up", false)) continue;
    const auto name = peer.value("name", std::string("?"));
    const auto links = peer.value("links", Json::array());
    for (const auto& link : links) {
      const auto number = link.value("link", 0U);
      if (!link.value("up", false))
        out.push_back({msg::command::link_down(number, name), msg::command::link_down_action()});
      else if (link.value("loss_permille", 0U) >= 10)
        out.push_back({msg::command::link_packet_loss(number, name,
                                                      fmt::format("{:.1f}", link.value("loss_permille", 0U) / 10.0)),
                       msg::command::link_packet_loss_action()});
    }
    if (links.size() == 1 && out.empty())
      out.push_back({msg::command::single_link(), msg::command::single_link_action()});
  }
}

void about_strangers(const Json& report, std::vector<Advice>& out) {
  if (const auto bad = counter(report, "seal.dropped.bad_tag"); bad > 0)
    out.push_back({msg::command::packets_not_authenticated(bad), msg::command::packets_not_authenticated_action()});
}

void about_counters(const Json& report, std::vector<Advice>& out) {
  if (const auto stalls = counter(report, "links.stalls"); stalls > 0)
    out.push_back({msg::command::daemon_stalled(stalls), msg::command::daemon_stalled_action()});
  if (const auto quarantined = counter(report, "ring.quarantined"); quarantined > 0)
    out.push_back({msg::command::nodes_quarantined(quarantined), msg::command::nodes_quarantined_action()});
}

}  // namespace

std::vector<Advice> advice(const Json& report, const Json& keys) {
  std::vector<Advice> out;
  for (const auto& trouble : report.value("troubles", Json::array()))
    if (trouble.is_string())
      out.push_back({verbatim(trouble.get<std::string>()), msg::command::daemon_problem_action()});
  if (has_left(report)) return out;
  about_strangers(report, out);
  about_quorum(report, out);
  about_members(report, out);
  if (keys.is_object() && keys.contains("problem"))
    out.push_back(
        {msg::command::key_problem(keys.value("problem", std::string())), verbatim("relevo cluster key list")});
  about_counters(report, out);
  about_links(report, out);
  return out;
}

std::int64_t expected_detection_ms(const Json& report) {
  std::int64_t timeout = report.value("options", Json::object()).value("link_timeout_ms", std::int64_t{0});
  for (const auto& peer : report.value("peers", Json::array()))
    for (const auto& link : peer.value("links", Json::array()))
      if (link.value("up", false)) timeout = std::max(timeout, link.value("timeout_us", std::int64_t{0}) / 1000);
  const auto rotation = static_cast<std::int64_t>(counter(report, "ring.average_rotation_us")) / 1000;
  // Verdict, one exchange of joins, two rotations of the commit token and one of the first: docs/internals/totem.md.
  return timeout + 5 * std::max<std::int64_t>(rotation, 1);
}

}  // namespace relevo::cli::membership_view
