// The crm_resource commands that show or change where a resource runs: --locate, --move, --ban and --clear.
#include <algorithm>
#include <ctime>
#include <set>

#include "cli/lowlevel/crm_resource.hpp"
#include "cli/lowlevel/exit.hpp"
#include "cli/pacemaker/status_text.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/placing.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::lowlevel::resource {
namespace {

WallTime wall_clock() { return WallTime{std::time(nullptr)}; }

verbs::Asked asked_by(const Call& call) {
  return {call.source.document(), call.arguments.has("force"), !call.source.is_file()};
}

bool is_promotable(const Call& call) {
  const auto now = io::local_now();
  const auto facts = scheduler::read_facts(call.source.document(), now.at, now.utc_offset);
  const auto at = scheduler::find_resource(facts, call.id);
  return at && facts.resources[*at].copies.promotable;
}

/// Reads the options that --move, --ban and --clear share into `placing`.
/// Returns an exit code if the command must stop, and nothing on success.
std::optional<int> read_placing(const Call& call, verbs::Placing& placing) {
  const auto& arguments = call.arguments;
  placing.resource = call.id;
  placing.promoted = arguments.has("promoted") || arguments.has("master");
  if (placing.promoted && !is_promotable(call)) {
    fmt::print("Ignoring --promoted option: {} is not promotable\n", call.id);
    placing.promoted = false;
  }
  if (const auto name = arguments.value("node"); !name.empty()) {
    const auto node = verbs::find_node(call.source.document(), name);
    if (!node && !verbs::is_remote_node(call.source.document(), name)) return no_such("Node", name);
    placing.node = node ? xml::attribute_or(*node, "uname") : std::string_view(name);
  }
  if (!arguments.has("lifetime")) return std::nullopt;
  const auto text = arguments.value("lifetime");
  const auto lifetime = parse_duration(text);
  if (!text.starts_with('P') || !lifetime) {
    fmt::print(stderr, "Invalid duration specified: {}\nWrite it as ISO 8601 does: PT30S, PT10M, P1DT2H\n", text);
    return exit_usage;
  }
  placing.until = verbs::end_of(wall_clock(), *lifetime);
  return std::nullopt;
}

/// Returns the node that --move or --ban refers to without --node: the only active node, or the only promoted one.
/// If there is no such node, prints an error and returns nothing.
std::optional<std::string> only_place(const std::vector<ActiveAt>& places, const std::string& id) {
  if (places.size() == 1) return places[0].node;
  const auto is_promoted = [](const ActiveAt& at) { return at.promoted; };
  if (std::count_if(places.begin(), places.end(), is_promoted) == 1)
    return std::find_if(places.begin(), places.end(), is_promoted)->node;
  fmt::print(stderr,
             "crm_resource: Resource '{0}' not moved: active in {1} locations.\n"
             "To prevent '{0}' from running on a specific location, specify a node.\n",
             id, places.size());
  return std::nullopt;
}

/// Prints the warnings of a move or ban and applies it. Returns the exit code.
int carry_out(Call& call, const verbs::Placing& placing, verbs::Change change) {
  const bool quiet = call.arguments.has("quiet");
  if (!placing.until.empty() && !quiet) fmt::print("Migration will take effect until: {}\n", placing.until);
  if (!quiet)
    for (const auto& warning : change.warnings) fmt::print("WARNING: {}\n", warning);
  const auto done = call.source.apply(std::move(change.operations), "crm_resource");
  return done ? exit_ok : report("crm_resource", done.error());
}

}  // namespace

std::vector<ActiveAt> active_places(const Source& source, const std::string& resource) {
  const auto now = io::local_now();
  const auto facts = scheduler::read_facts(source.document(), now.at, now.utc_offset);
  std::vector<ActiveAt> places;
  for (std::uint32_t i = 0; i < facts.instances.size(); ++i) {
    const scheduler::InstanceIndex at(i);
    const auto& instance = facts.instances[at];
    bool is_meant = instance.name == resource;
    for (std::optional inside = instance.resource; inside; inside = facts.resources[*inside].parent)
      is_meant = is_meant || facts.resources[*inside].id == resource;
    if (!is_meant || instance.active.empty()) continue;
    const auto state = pacemaker::state_of(facts, at);
    for (const auto node : state.nodes)
      places.push_back({std::string(facts.nodes[node].name), state.role == "Promoted"});
  }
  return places;
}

int locate(Call& call) {
  const auto places = active_places(call.source, call.id);
  for (const auto& at : places) {
    if (call.arguments.has("quiet"))
      fmt::print("{}\n", at.node);
    else
      fmt::print("resource {} is running on: {}{}\n", call.id, at.node, at.promoted ? " Promoted" : "");
  }
  if (places.empty()) fmt::print(stderr, "resource {} is NOT running\n", call.id);
  return exit_ok;
}

int ban(Call& call) {
  verbs::Placing placing;
  if (const auto ended = read_placing(call, placing)) return *ended;
  if (placing.node.empty()) {
    const auto node = only_place(active_places(call.source, call.id), call.id);
    if (!node) return exit_usage;
    placing.node = *node;
  }
  return carry_out(call, placing, verbs::ban(asked_by(call), placing));
}

int move(Call& call) {
  verbs::Placing placing;
  if (const auto ended = read_placing(call, placing)) return *ended;
  if (placing.node.empty()) return ban(call);
  const auto places = active_places(call.source, call.id);
  const bool is_there = std::any_of(places.begin(), places.end(), [&](const ActiveAt& at) {
    return at.node == placing.node && (at.promoted || !placing.promoted);
  });
  const bool force = call.arguments.has("force");
  if (is_there && !force) {
    fmt::print(stderr,
               "crm_resource: {} runs on {} already\nError performing operation: Requested item already exists\n",
               call.id, placing.node);
    return exit_exists;
  }
  auto change = verbs::prefer(asked_by(call), placing);
  // With --force, also ban the current node, so that the resource leaves even if the target node cannot run it.
  if (force && !is_there && places.size() == 1) {
    auto away = placing;
    away.node = places[0].node;
    auto banned = verbs::ban(asked_by(call), away);
    change.add(std::move(banned.operations));
    change.warnings = std::move(banned.warnings);
  }
  return carry_out(call, placing, std::move(change));
}

int clear(Call& call) {
  verbs::Placing placing;
  if (const auto ended = read_placing(call, placing)) return *ended;
  std::set<std::string> resources{call.id};
  // Only --clear --expired can omit the resource. It then applies to all resources that have location constraints.
  if (call.id.empty())
    for (const auto& location : call.source.document().section("constraints").children("rsc_location"))
      resources.emplace(xml::attribute_or(location, "rsc"));
  verbs::Change change;
  for (const auto& id : resources) {
    auto released = verbs::release(asked_by(call),
                                   {id, placing.node, placing.promoted, call.arguments.has("expired"), wall_clock()});
    change.add(std::move(released.operations));
    change.info.insert(change.info.end(), released.info.begin(), released.info.end());
  }
  if (change.operations.empty()) return exit_ok;
  if (auto done = call.source.apply(std::move(change.operations), "crm_resource"); !done)
    return report("crm_resource", done.error());
  if (!call.arguments.has("quiet"))
    for (const auto& line : change.info) fmt::print("{}\n", line);
  return exit_ok;
}

}  // namespace relevo::cli::lowlevel::resource
