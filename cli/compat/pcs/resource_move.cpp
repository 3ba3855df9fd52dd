// Moving resources; see resource_move.hpp.
#include "cli/compat/pcs/resource_move.hpp"

#include <ctime>

#include <fmt/format.h>

#include "cli/admin/cib/change_summary.hpp"
#include "cli/admin/cib/run_edit.hpp"
#include "cli/admin/resource/run_procedure.hpp"
#include "cli/session/move_simulation.hpp"
#include "cli/session/resource_location.hpp"
#include "common/base/text.hpp"
#include "cli/session/sequence_plan.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/procedure/move.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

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
  return std::string_view(resource.name()) == "bundle" || scheduler::EvaluatedResource(resource, io::local_now()).is_promotable_clone();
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

/// Refuses a move that the forecast shows to be impossible, or with --strict one that affects other resources.
Status check_forecast(const Session& session, const Arguments& arguments, const session::Move& move) {
  if (session.live())
    if (auto ok = session::check_move(session.document(), move, session.conditions()); !ok) return ok;
  if (!arguments.has("--strict")) return {};
  const auto others =
      session::others_affected(session.document(), move.add_constraint, {move.resource}, false, session.conditions());
  if (!others) return pass(others.error());
  return others->empty() ? Status{} : fail(msg::pcs::move_affects_others(move.resource, join(*others, "', '")));
}

/// Runs the move procedure, which leaves no constraint.
Status move_with_temporary_constraint(Session& session, const Arguments& arguments,
                                      const procedure::MoveTarget& target) {
  using procedure::Step;
  const auto& id = target.resource;
  auto steps = procedure::move(target);
  const auto edits = steps.planned_edits(session.document(), io::local_now());
  if (!edits) return pass(edits.error());
  const session::Move move{id, target.node, target.away, edits->temporary, edits->final, target.promoted};
  if (auto ok = check_forecast(session, arguments, move); !ok) return ok;
  // After a switchover, the agents change their promotion scores, which the forecast of the second step cannot know.
  if (arguments.plan && target.promoted) return session.commit(edits->temporary, arguments);
  if (arguments.plan) return session::print_sequence_plan(session, {edits->temporary, edits->final}, arguments.client);
  const auto print_line = [](const UserMessage& line) { resource_admin::print_progress(line.text() + "\n"); };
  const auto before_step = [&](const Step& step) {
    if (step.is_last()) return;
    if (step.kind == Step::Kind::wait) print_line(msg::pcs::waiting_for_cluster());
  };
  const auto after_commit = [&](const Step& step) {
    print_line(step.stage == Step::Stage::temporary_edit ? msg::pcs::move_constraint_created(id)
                                                         : msg::pcs::move_constraint_removed(id));
  };
  cib_admin::ChangeSummary summary(session, arguments);
  const auto limit = arguments.wait.value_or(std::chrono::seconds(60));
  if (auto done = resource_admin::run_procedure(session, steps, {arguments.client, limit, before_step, after_commit});
      !done)
    return done;
  print_line(msg::pcs::resource_location(id, session::location_message(session, id)));
  summary.print();
  return {};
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
  if (!keep_constraint && placing->until.empty())
    return move_with_temporary_constraint(*session, arguments,
                                          {placing->resource, placing->node, away, placing->promoted});
  const auto verb = [&](const edit::EditContext& context) {
    return away ? edit::ban(context, *placing) : edit::prefer(context, *placing);
  };
  session::Move move{placing->resource, placing->node, away, verb({session->document()}).operations};
  move.promoted = placing->promoted;
  for (const auto& word : arguments.words)
    if (word.starts_with("lifetime=")) move.lifetime = word.substr(word.find('=') + 1);
  if (auto ok = check_forecast(*session, arguments, move); !ok) return ok;
  if (!placing->until.empty()) fmt::print(stderr, "{}\n", msg::pcs::move_expires(placing->until));
  return cib_admin::run_edit(*session, arguments, verb);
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
