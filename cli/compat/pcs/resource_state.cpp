// Shows fail counts, and parses the commands that restart resources, clear failures and run agents directly.
#include "cli/compat/pcs/resource_state.hpp"

#include <map>
#include <set>

#include <fmt/format.h>

#include "cli/admin/resource/recovery.hpp"
#include "cli/admin/resource/run_agent.hpp"
#include "cli/compat/pcs/arguments.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::cli::pcs {
namespace {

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
  std::vector<std::string> options;
  std::ranges::copy_if(arguments.words, std::back_inserter(options),
                       [](const std::string& word) { return word.find('=') != std::string::npos; });
  // An option with two different values is an error.
  if (const auto pairs = parse_pairs(options); !pairs) return pass(pairs.error());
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
  if (filter.interval.empty()) return filter;
  if (filter.operation.empty())
    return fail(ErrorKind::invalid, msg::resource_edit::option_needs_option("interval", "operation"));
  if (!parse_duration(filter.interval))
    return fail(ErrorKind::invalid, edit::invalid_duration_message("interval", filter.interval));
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

/// Clears the failures of one operation. The cluster clears all failures of a resource on a node together, so this
/// fails without a change if that would include another operation.
Status clean_up_operation(const Arguments& arguments, const cib::Document& document, FailureFilter filter) {
  const auto scope = filter.resource.empty() ? Result<pugi::xml_node>(document.section("resources"))
                                             : edit::find_resource(document, filter.resource);
  if (!scope) return pass(scope.error());
  filter.resource.clear();
  if (!filter.node.empty()) {
    const auto node = edit::find_node(document, filter.node);
    if (!node) return pass(node.error());
    filter.node = xml::attribute_or(*node, "uname");
  }
  std::set<std::pair<std::string, std::string>> selected, others;
  for (const auto& failure : read_failures(document))
    if (const auto id = model::primitive_id_string(failure.resource); xml::find(*scope, "primitive", id))
      (matches_filter(failure, filter) ? selected : others).emplace(id, failure.node);
  for (const auto& [resource, node] : selected)
    if (others.contains({resource, node}))
      return fail(ErrorKind::unsupported, msg::resource_edit::other_failures_exist(resource, node));
  for (const auto& [resource, node] : selected)
    if (auto ok = resource_admin::cleanup(arguments, {.resource = resource, .node = node}); !ok) return ok;
  return {};
}

}  // namespace

Status resource_restart(Arguments arguments) {
  if (auto ok = need_live(arguments); !ok) return ok;
  if (arguments.empty() || arguments.words.size() > 2) return usage_error("resource restart");
  const auto id = arguments.take(), node = arguments.take();
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto parent =
      edit::enclosing_clone_or_bundle(edit::find_resource(session->document(), id).value_or(pugi::xml_node()));
  if (!parent || node.empty()) return resource_admin::restart(arguments, id, node);
  const std::string parent_id(xml::attribute_or(parent, "id"));
  print_warning(msg::resource_edit::restarting_parent(id, parent_id));
  return resource_admin::restart(arguments, parent_id, node);
}

Status resource_failcount(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb.empty() || verb == "show") return show_failcounts(arguments);
  arguments.flags.insert("--strict");  // reset only the fail counts of the named resource
  if (verb == "reset" || verb == "delete") return resource_cleanup(std::move(arguments), false);
  return usage_error("resource failcount");
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): every pcs command takes its arguments by value.
Status resource_cleanup(Arguments arguments, bool refresh) {
  if (auto ok = need_live(arguments); !ok) return ok;
  auto filter = parse_failure_filter(arguments);
  if (!filter) return pass(filter.error());
  if (refresh && !filter->operation.empty()) return usage_error("resource refresh");
  const auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto parent = edit::find_resource(session->document(), filter->resource).value_or(pugi::xml_node()).parent();
  if (!arguments.has("--strict") && std::string_view(parent.name()) == "group")
    filter->resource = xml::attribute_or(parent, "id");
  if (!filter->operation.empty()) return clean_up_operation(arguments, session->document(), *filter);
  return resource_admin::cleanup(arguments, {.resource = filter->resource, .node = filter->node, .refresh = refresh});
}

int resource_debug(Arguments arguments) {
  using resource_admin::AgentAction;
  const std::map<std::string, AgentAction> actions{{"debug-start", AgentAction::start},
                                                   {"debug-stop", AgentAction::stop},
                                                   {"debug-monitor", AgentAction::monitor},
                                                   {"debug-promote", AgentAction::promote},
                                                   {"debug-demote", AgentAction::demote}};
  const auto verb = arguments.take();
  const auto action = actions.find(verb);
  auto ok = need_live(arguments);
  if (ok && action == actions.end()) ok = unknown_subcommand("resource", verb);
  if (ok && arguments.words.size() != 1) ok = usage_error("resource " + verb);
  // The exit code of crm_resource for a stopped cluster would look like a result of the agent.
  if (const auto cluster = session::connect_to_cluster(arguments.root); ok && !cluster) ok = pass(cluster.error());
  if (ok)
    return resource_admin::run_agent({.target = {.resource = arguments.words.front(), .root = arguments.root},
                                      .action = action->second,
                                      .trace = arguments.full,
                                      .force = arguments.force});
  fmt::print(stderr, "Error: {}\n", ok.error().message);
  return 1;
}

}  // namespace relevo::cli::pcs
