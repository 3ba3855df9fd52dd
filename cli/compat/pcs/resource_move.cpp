// Moving resources; see resource_move.hpp.
#include "cli/compat/pcs/resource_move.hpp"

#include <algorithm>
#include <ctime>

#include <fmt/format.h>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/session/move_simulation.hpp"
#include "cli/session/resource_location.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/edit/resource_settings.hpp"

namespace relevo::cli::pcs {
namespace {

WallTime wall_now() { return WallTime{std::time(nullptr)}; }

/// Parses a lifetime. pcs lets the leading P be omitted (`1D`), and Pacemaker the T before hours and seconds (`P1H`).
std::optional<std::chrono::milliseconds> parse_lifetime(const std::string& text) {
  if (const auto lifetime = parse_duration(text)) return lifetime;
  auto period = text.starts_with('P') ? text : "P" + text;
  if (period.find_first_of("TM") == std::string::npos && period.find_first_of("HS") != std::string::npos)
    period.insert(period.find_last_of("PYWD") + 1, "T");
  return parse_duration(period);
}

bool can_be_promoted(const pugi::xml_node& resource) {
  const std::string_view kind = resource.name();
  const auto promotable = edit::value_or(edit::configured_pairs(resource, "meta_attributes"), "promotable");
  return kind == "master" || kind == "bundle" || (kind == "clone" && parse_bool(promotable).value_or(false));
}

/// RESOURCE [NODE] [lifetime=DURATION]
Result<edit::MoveRequest> read_placing(const Arguments& arguments, const char* verb) {
  edit::MoveRequest placing{"", arguments.node, arguments.has("--promoted")};
  for (const auto& word : arguments.words) {
    if (word.starts_with("lifetime=")) {
      if (!placing.until.empty() || std::string_view(verb) == "clear")
        return fail(ErrorKind::invalid, msg::pcs::move_extra_argument(verb, word));
      const auto lifetime = parse_lifetime(word.substr(9));
      if (!lifetime || lifetime->count() < 1000)
        return fail(ErrorKind::invalid, msg::pcs::invalid_lifetime(word.substr(9)));
      placing.until = edit::expiry_time(wall_now(), *lifetime);
    } else if (placing.resource.empty()) {
      placing.resource = word;
    } else if (placing.node.empty()) {
      placing.node = word.starts_with("node=") ? word.substr(5) : word;
    } else {
      return fail(ErrorKind::invalid, msg::pcs::move_extra_argument(verb, word));
    }
  }
  if (placing.resource.empty()) return fail(ErrorKind::invalid, msg::pcs::move_usage(verb));
  return placing;
}

/// Both must exist; the node gets its full name.
Status settle_names(const cib::Document& document, std::string& resource, std::string& node, bool promoted) {
  const auto found = edit::find_resource(document, resource);
  if (!found) return pass(found.error());
  if (promoted && !can_be_promoted(*found)) {
    const auto parent = edit::enclosing_clone_or_bundle(*found);
    return fail(ErrorKind::invalid, can_be_promoted(parent)
                                        ? msg::pcs::promoted_needs_parent(xml::attribute_or(parent, "id"))
                                        : msg::pcs::promoted_needs_clone());
  }
  if (node.empty() || edit::is_remote_node(document, node)) return {};
  const auto host = edit::find_node(document, node);
  if (!host) return pass(host.error());
  node = xml::attribute_or(*host, "uname");
  return {};
}

/// Where the resource is now, when no node was named.
Status settle_node(const Session& session, edit::MoveRequest& placing) {
  if (!placing.node.empty()) return {};
  const auto nodes = session::nodes_of(session, placing.resource, placing.promoted);
  if (nodes.empty()) return fail(ErrorKind::invalid, msg::pcs::node_required_for_stopped());
  if (nodes.size() > 1)
    return fail(ErrorKind::invalid, msg::pcs::node_required_for_multiple(placing.resource, join(nodes, ", ")));
  placing.node = nodes.front();
  return {};
}

Status wait_and_look(Session& session, const Arguments& arguments) {
  fmt::print(stderr, "{}\n", msg::pcs::waiting_for_cluster());
  if (auto ok = session.client().wait_idle(arguments.wait.value_or(std::chrono::seconds(60))); !ok) return ok;
  return session.refresh();
}

/// The cluster has done what it could: it moved, or the error says why it did not.
Status check_arrival(const Session& session, const edit::MoveRequest& placing, bool away) {
  if (const auto failure = session::failed_action(session.document(), placing.resource, "stop"); !failure.empty())
    return fail(msg::pcs::move_stop_failed(placing.resource, failure));
  const auto nodes = session::nodes_of(session, placing.resource);
  if (nodes.empty()) return fail(msg::pcs::not_running_after_move(placing.resource));
  const auto there = placing.promoted ? session::nodes_of(session, placing.resource, true) : nodes;
  const bool is_there = std::find(there.begin(), there.end(), placing.node) != there.end();
  if (away == is_there) return fail(msg::pcs::not_moved(placing.resource, nodes.front()));
  return {};
}

Status finish_move(Session& session, const edit::MoveRequest& placing, bool away, const Arguments& arguments) {
  fmt::print(stderr, "{}\n", msg::pcs::move_constraint_created(placing.resource));
  if (auto ok = wait_and_look(session, arguments); !ok) return ok;
  auto arrived = check_arrival(session, placing, away);
  auto removed = session.commit(
      edit::clear_move_constraints({session.document()}, {placing.resource, placing.node, placing.promoted}).operations,
      {});
  if (!removed) return removed;
  fmt::print(stderr, "{}\n", msg::pcs::move_constraint_removed(placing.resource));
  if (!arrived) return arrived;
  if (auto ok = wait_and_look(session, arguments); !ok) return ok;
  if (auto stayed = check_arrival(session, placing, away); !stayed) return stayed;
  fmt::print(stderr, "{}\n",
             msg::pcs::resource_location(placing.resource, session::location_message(session, placing.resource)));
  return {};
}

/// What makes the constraint, and what takes it away again when it is there.
Result<session::Move> planned(const Session& session, const edit::MoveRequest& placing, bool away, bool temporary) {
  const edit::EditContext asked{session.document(), false, true};
  session::Move move{placing.resource, placing.node, away,
            (away ? edit::ban(asked, placing) : edit::prefer(asked, placing)).operations};
  if (!temporary) return move;
  const auto changed = cib::apply(session.document(), {move.add_constraint, "", "", "", wall_now()});
  if (!changed) return pass(changed.error());
  move.remove_constraint =
      edit::clear_move_constraints({changed->document}, {placing.resource, placing.node, placing.promoted}).operations;
  return move;
}

}  // namespace

Status resource_move(Arguments arguments, bool keep_constraint) {
  if (auto ok = need_live(arguments); !ok && !keep_constraint) return ok;
  auto placing = read_placing(arguments, keep_constraint ? "move-with-constraint" : "move");
  if (!placing) return pass(placing.error());
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  if (auto ok = settle_names(session->document(), placing->resource, placing->node, placing->promoted); !ok) return ok;
  // In a running cluster, check_move() decides whether the move is possible. A file may lack the status for that.
  if (const auto parent = edit::enclosing_clone_or_bundle(*edit::find_resource(session->document(), placing->resource));
      parent && !session->live())
    return fail(ErrorKind::invalid,
                msg::resource_edit::cannot_move_instance(placing->resource, xml::attribute_or(parent, "id")));
  const bool away = placing->node.empty();
  if (auto ok = settle_node(*session, *placing); !ok) return ok;
  if (!away && session::nodes_of(*session, placing->resource, placing->promoted) == std::vector{placing->node})
    return fail(ErrorKind::exists, placing->promoted
                                       ? msg::pcs::already_promoted_on_node(placing->resource, placing->node)
                                       : msg::pcs::already_running_on_node(placing->resource, placing->node));
  // With a lifetime the constraint ends by itself.
  const bool temporary = !keep_constraint && placing->until.empty();
  const auto move = planned(*session, *placing, away, temporary);
  if (!move) return pass(move.error());
  if (!placing->promoted && session->live())
    if (auto ok = session::check_move(session->document(), *move); !ok) return ok;
  if (arguments.has("--strict")) {
    const auto others = session::others_affected(session->document(), move->add_constraint, {placing->resource}, false);
    if (!others) return pass(others.error());
    if (!others->empty()) return fail(msg::pcs::move_affects_others(placing->resource, join(*others, "', '")));
  }
  if (!placing->until.empty()) fmt::print(stderr, "{}\n", msg::pcs::move_expires(placing->until));
  const auto verb = [&](const edit::EditContext& asked) {
    auto change = away ? edit::ban(asked, *placing) : edit::prefer(asked, *placing);
    if (temporary) change.warnings.clear();  // of a ban that lasts
    return change;
  };
  auto first = arguments;
  if (temporary) first.wait.reset();
  if (auto ok = cib_admin::run_edit(*session, first, verb); !ok || arguments.plan) return ok;
  return temporary ? finish_move(*session, *placing, away, arguments) : Status{};
}

Status resource_ban(Arguments arguments) {
  auto placing = read_placing(arguments, "ban");
  if (!placing) return pass(placing.error());
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  if (auto ok = settle_names(session->document(), placing->resource, placing->node, placing->promoted); !ok) return ok;
  if (auto ok = settle_node(*session, *placing); !ok) return ok;
  if (!placing->until.empty()) fmt::print(stderr, "{}\n", msg::pcs::move_expires(placing->until));
  return cib_admin::run_edit(*session, arguments,
                             [&](const edit::EditContext& asked) { return edit::ban(asked, *placing); });
}

Status resource_clear(Arguments arguments) {
  auto placing = read_placing(arguments, "clear");
  if (!placing) return pass(placing.error());
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  if (auto ok = settle_names(session->document(), placing->resource, placing->node, placing->promoted); !ok) return ok;
  const edit::ClearRequest wanted{placing->resource, placing->node, placing->promoted, arguments.expired, wall_now()};
  return cib_admin::run_edit(
      *session, arguments, [&](const edit::EditContext& asked) { return edit::clear_move_constraints(asked, wanted); });
}

}  // namespace relevo::cli::pcs
