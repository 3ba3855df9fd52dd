// Restarts resources, shows fail counts, clears failures, and runs agents directly for debugging.
#include "cli/compat/pcs/resource_state.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/session/resource_location.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/update.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::cli::pcs {
namespace {

/// Sets target-role, or removes it if `role` is empty, and waits for the cluster to become idle.
Status set_role(Session& session, const std::string& id, const std::string& role, Duration timeout) {
  auto ok = session.commit(edit::update_meta({session.document()}, id, {{"target-role", role}}).operations, {});
  if (ok) ok = session.client().wait_idle(timeout);
  const auto read = session.refresh();
  return ok ? read : ok;
}

/// A fail count, parsed from a transient node attribute such as `fail-count-VIP#monitor_10000`.
struct Failure {
  std::string resource, node, action, interval_ms;
  model::Score count;
};

std::vector<Failure> read_failures(const cib::Document& document) {
  constexpr std::string_view prefix = "fail-count-";
  std::vector<Failure> failures;
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto& set : state.child("transient_attributes").children("instance_attributes"))
      for (const auto& pair : set.children("nvpair")) {
        const std::string name(xml::attribute_or(pair, "name"));
        if (!name.starts_with(prefix)) continue;
        const auto hash = name.find('#'), underscore = name.rfind('_');
        Failure failure{name.substr(prefix.size(), hash - prefix.size()),
                        std::string(xml::attribute_or(state, "uname")), "", "",
                        model::parse_score(xml::attribute_or(pair, "value")).value_or(model::Score())};
        if (hash != std::string::npos && underscore != std::string::npos && underscore > hash) {
          failure.action = name.substr(hash + 1, underscore - hash - 1);
          failure.interval_ms = name.substr(underscore + 1);
        }
        failures.push_back(std::move(failure));
      }
  return failures;
}

/// The filter of `failcount` and `cleanup`. An empty field matches everything.
struct FailureFilter {
  std::string resource, node, operation, interval;
};

Result<FailureFilter> parse_failure_filter(const Arguments& arguments) {
  FailureFilter filter{"", arguments.node, "", ""};
  for (const auto& word : arguments.words) {
    if (word.starts_with("node="))
      filter.node = word.substr(5);
    else if (word.starts_with("operation="))
      filter.operation = word.substr(10);
    else if (word.starts_with("interval="))
      filter.interval = word.substr(9);
    else if (filter.resource.empty() && word.find('=') == std::string::npos)
      filter.resource = word;
    else
      return fail(ErrorKind::invalid, msg::pcs::failure_filter_extra_argument(word));
  }
  return filter;
}

bool matches_filter(const Failure& failure, const FailureFilter& filter) {
  const auto interval = parse_duration(filter.interval);
  return (filter.resource.empty() || failure.resource == filter.resource) &&
         (filter.node.empty() || failure.node == filter.node) &&
         (filter.operation.empty() || failure.action == filter.operation) &&
         (!interval || failure.interval_ms == std::to_string(interval->count()));
}

Status show_failcounts(const Arguments& arguments) {
  auto filter = parse_failure_filter(arguments);
  if (!filter) return pass(filter.error());
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  if (const auto found = edit::find_node(session->document(), filter->node); found && !filter->node.empty())
    filter->node = xml::attribute_or(*found, "uname");
  std::map<std::string, std::map<std::string, std::vector<Failure>>> by_resource;
  for (auto& failure : read_failures(session->document()))
    if (matches_filter(failure, *filter)) by_resource[failure.resource][failure.node].push_back(std::move(failure));
  if (by_resource.empty()) {
    fmt::print("No failcounts{}{}\n",
               filter->resource.empty() ? "" : fmt::format(" for resource '{}'", filter->resource),
               filter->node.empty() ? "" : fmt::format(" on node '{}'", filter->node));
    return {};
  }
  for (const auto& [resource, nodes] : by_resource) {
    fmt::print("Failcounts for resource '{}'\n", resource);
    for (const auto& [node, failures] : nodes) {
      model::Score sum;
      for (const auto& failure : failures) sum = sum + failure.count;
      fmt::print("  {}:{}\n", node, arguments.full ? "" : " " + model::to_string(sum));
      for (const auto& failure : failures)
        if (arguments.full)
          fmt::print("    {} {}ms: {}\n", failure.action, failure.interval_ms, model::to_string(failure.count));
    }
  }
  return {};
}

/// Restarts a clone or bundle on one node. An instance has no target-role of its own, so a temporary ban stops it.
Status restart_on(Session& session, const pugi::xml_node& resource, const std::string& node_name, Duration timeout) {
  const std::string id(xml::attribute_or(resource, "id"));
  if (const std::string_view kind = resource.name(); kind != "clone" && kind != "master" && kind != "bundle")
    return fail(ErrorKind::invalid, msg::pcs::restart_on_node_needs_clone(id, kind));
  const auto found = edit::find_node(session.document(), node_name);
  if (!found) return pass(found.error());
  const std::string node(xml::attribute_or(*found, "uname"));
  const auto runs_there = [&] {
    const auto nodes = session::nodes_of(session, id);
    return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
  };
  if (!runs_there()) return fail(msg::pcs::restart_not_running_on_node(id, node));
  // Prefer the ID that `resource ban` uses, so that `resource clear` removes the ban after an interrupted restart.
  // If that ID is in use, the existing ban belongs to the administrator and must remain.
  edit::Draft draft(session.document());
  const auto ban_id = edit::new_id(draft, fmt::format("cli-ban-{}-on-{}", id, node));
  auto ban = draft.section("constraints").append_child("rsc_location");
  xml::set_attribute(ban, "id", ban_id);
  xml::set_attribute(ban, "rsc", id);
  xml::set_attribute(ban, "role", "Started");
  xml::set_attribute(ban, "node", node);
  xml::set_attribute(ban, "score", "-INFINITY");
  const auto constraint = fmt::format("<rsc_location id=\"{}\"/>", xml::escape(ban_id));
  auto stopped = session.commit(draft.operations(), {});
  if (stopped) stopped = session.client().wait_idle(timeout);
  // Remove the ban even if the stop failed or timed out. A restart must not leave a constraint behind.
  auto started = session.commit({{cib::Verb::remove, "constraints", constraint, false, true}}, {});
  if (started) started = session.client().wait_idle(timeout);
  if (started) started = session.refresh();
  if (!stopped) return stopped;
  if (!started) return started;
  if (!runs_there()) return fail(msg::pcs::restart_failed_on_node(id, node));
  fmt::print(stderr, "{}\n", msg::pcs::restarted(id));
  return {};
}

}  // namespace

Status resource_restart(Arguments arguments) {
  if (auto ok = need_live(arguments); !ok) return ok;
  if (arguments.empty() || arguments.words.size() > 2) return usage_error("resource restart");
  const auto id = arguments.take(), node = arguments.take();
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  auto found = edit::find_resource(session->document(), id);
  if (!found) return pass(found.error());
  const auto timeout = arguments.wait.value_or(std::chrono::minutes(10));
  if (!node.empty()) return restart_on(*session, *found, node, timeout);
  if (session::nodes_of(*session, id).empty()) return fail(msg::pcs::restart_not_running(id));
  const auto before =
      cib::edit::pair_value(cib::edit::resource_pairs(session->document(), id, "meta_attributes"), "target-role");
  auto stopped = set_role(*session, id, "Stopped", timeout);
  // Restore target-role even if the stop failed or timed out. A restart must not leave the resource disabled.
  auto started = set_role(*session, id, before.value_or(""), timeout);
  if (!stopped) return stopped;
  if (!started) return started;
  if (session::nodes_of(*session, id).empty()) return fail(msg::pcs::restart_failed(id));
  fmt::print(stderr, "{}\n", msg::pcs::restarted(id));
  return {};
}

Status resource_failcount(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb.empty() || verb == "show") return show_failcounts(arguments);
  if (verb == "reset" || verb == "delete") return resource_cleanup(std::move(arguments), false);
  return usage_error("resource failcount");
}

Status resource_cleanup(Arguments arguments, bool refresh) {
  if (auto ok = need_live(arguments); !ok) return ok;
  const auto filter = parse_failure_filter(arguments);
  if (!filter) return pass(filter.error());
  auto [id, node, operation, interval] = *filter;
  if (!operation.empty()) return fail(ErrorKind::unsupported, msg::pcs::cleanup_by_operation_unsupported());
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  // A deleted resource can be cleaned up as long as it has operation history.
  if (!id.empty() && !edit::has_history(session->document(), id))
    if (auto found = edit::find_resource(session->document(), id); !found)
      return fail(ErrorKind::not_found, msg::pcs::cleanup_failed(id, found.error().reason));
  if (!node.empty()) {
    const auto found = edit::find_node(session->document(), node);
    if (!found) return pass(found.error());
    node = xml::attribute_or(*found, "uname");
  }
  auto cleaned = session->client().cleanup(id, node, refresh);
  if (!cleaned) return pass(cleaned.error());
  if (id.empty() && node.empty()) fmt::print(stderr, "{}\n", msg::pcs::cleaned_up_cluster());
  // As in pcs, list every node, including those that had no failure.
  if (!id.empty() && node.empty())
    for (const auto& name : edit::node_names(session->document()))
      fmt::print(stderr, "{}\n", msg::pcs::cleaned_up(id, name));
  else if (!node.empty())
    fmt::print(stderr, "{}\n", id.empty() ? msg::pcs::cleaned_up_node(node) : msg::pcs::cleaned_up(id, node));
  return arguments.wait ? session->client().wait_idle(*arguments.wait) : Status{};
}

int resource_debug(Arguments arguments) {
  const std::map<std::string, std::string> options{{"debug-start", "--force-start"},
                                                   {"debug-stop", "--force-stop"},
                                                   {"debug-monitor", "--force-check"},
                                                   {"debug-promote", "--force-promote"},
                                                   {"debug-demote", "--force-demote"}};
  const auto verb = arguments.take();
  const auto option = options.find(verb);
  auto ok = need_live(arguments);
  if (ok && option == options.end()) ok = unknown_subcommand("resource", verb);
  if (ok && arguments.words.size() != 1) ok = usage_error("resource " + verb);
  if (ok) return pacemaker::crm_resource({"--resource", arguments.words.front(), option->second});
  fmt::print(stderr, "Error: {}\n", ok.error().message);
  return 1;
}

}  // namespace relevo::cli::pcs
