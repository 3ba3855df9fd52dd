// The table of change requests with their roles and members, and the planning of each request.
#include "cli/hostd/page/order.hpp"

#include <algorithm>
#include <iterator>
#include <span>

#include <fmt/format.h>

#include "cli/access/secrets.hpp"
#include "cli/catalogue/catalogue.hpp"
#include "cli/catalogue/services.hpp"
#include "cli/hostd/page/bring.hpp"
#include "cli/hostd/page/constraints.hpp"
#include "cli/hostd/page/fields.hpp"
#include "cli/pcs/move_outcome.hpp"
#include "cli/verbs/create.hpp"
#include "cli/verbs/location.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/nodes.hpp"
#include "cli/verbs/placing.hpp"
#include "cli/verbs/properties.hpp"
#include "cli/verbs/relations.hpp"
#include "cli/verbs/removal.hpp"
#include "cli/verbs/switches.hpp"
#include "cli/verbs/update.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/advice/settle.hpp"
#include "resmgr/advice/suppose.hpp"
#include "resmgr/advice/supposition.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/journal/undo.hpp"

namespace relevo::cli::hostd::page {
namespace {

using nlohmann::json;

/// One kind of change request.
struct Word {
  std::string_view name;
  Role role;
  std::vector<std::string_view> members;
  std::string_view command;  ///< the equivalent command; `{node}` is replaced by the member `node`
};

std::span<const Word> order_words() {
  static const std::vector<Word> all{
      {"standby", Role::operating, {"node"}, "pcs node standby {node}"},
      {"unstandby", Role::operating, {"node"}, "pcs node unstandby {node}"},
      {"maintenance", Role::operating, {"node"}, "pcs node maintenance {node}"},
      {"unmaintenance", Role::operating, {"node"}, "pcs node unmaintenance {node}"},
      {"move", Role::operating, {"resource", "node"}, "pcs resource move {resource} {node}"},
      {"ban", Role::operating, {"resource", "node"}, "pcs resource ban {resource} {node}"},
      {"clear", Role::operating, {"resource"}, "pcs resource clear {resource}"},
      {"cleanup", Role::operating, {"resource"}, "pcs resource cleanup {resource}"},
      {"enable", Role::operating, {"resource"}, "pcs resource enable {resource}"},
      {"disable", Role::operating, {"resource"}, "pcs resource disable {resource}"},
      {"create", Role::admin, {"id", "agent", "parameters", "group"}, "pcs resource create {id} {agent} {parameters}"},
      {"update", Role::admin, {"resource", "parameters"}, "pcs resource update {resource} {parameters}"},
      {"meta", Role::admin, {"resource", "parameters"}, "pcs resource meta {resource} {parameters}"},
      {"operation",
       Role::admin,
       {"resource", "name", "parameters"},
       "pcs resource update {resource} op {name} {parameters}"},
      {"delete", Role::admin, {"resource"}, "pcs resource delete {resource}"},
      {"prefer",
       Role::admin,
       {"resource", "node", "score"},
       "pcs constraint location {resource} prefers {node}={score}"},
      {"together",
       Role::admin,
       {"resource", "other", "score"},
       "pcs constraint colocation add {resource} with {other} {score}"},
      {"apart",
       Role::admin,
       {"resource", "other", "score"},
       "pcs constraint colocation add {resource} with {other} {score}"},
      {"after", Role::admin, {"resource", "other", "kind"}, "pcs constraint order {other} then {resource}"},
      {"bring", Role::admin, {"resource", "node"}, ""},
      {"constraint", Role::admin, {"id", "node", "score", "kind"}, "cibadmin --modify --xml-text"},
      {"constraint_delete", Role::admin, {"id"}, "pcs constraint delete {id}"},
      {"property", Role::admin, {"name", "value"}, "pcs property set {name}={value}"},
      {"undo", Role::admin, {}, "relevo undo"},
      {"fence", Role::admin, {"node"}, "pcs stonith fence {node}"},
      {"fence_confirm", Role::admin, {"node"}, "pcs stonith confirm {node}"},
  };
  return all;
}

const Word* find_word(std::string_view name) {
  const auto all = order_words();
  const auto found = std::find_if(all.begin(), all.end(), [&](const Word& word) { return word.name == name; });
  return found == all.end() ? nullptr : &*found;
}

verbs::Pairs pairs_of(const json& words) {
  verbs::Pairs pairs;
  if (const auto found = words.find("parameters"); found != words.end())
    for (const auto& [name, value] : found->items()) pairs.emplace_back(name, value.get<std::string>());
  return pairs;
}

/// Quotes a text as one shell argument, if that is necessary.
std::string quoted(const std::string& text) {
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view("-_.:/=@%+,").find(c) != std::string_view::npos;
  };
  if (!text.empty() && std::all_of(text.begin(), text.end(), is_plain)) return text;
  std::string out = "'";
  for (const char c : text) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

using IsHidden = std::function<bool(const std::string& parameter)>;

/// Returns the equivalent command for a request. The values of secret parameters are replaced by `...`.
std::string command_of(const Order& order, const Word& word, const IsHidden& is_hidden) {
  std::vector<std::string> parts;
  // Fence devices use `pcs stonith` instead of `pcs resource`.
  constexpr std::string_view fencing = "stonith:";
  const bool is_device = order.word("agent").starts_with(fencing);
  for (const auto& part : split(word.command, ' ')) {
    std::string out;
    std::size_t at = 0;
    for (auto begin = part.find('{'); begin != std::string::npos; begin = part.find('{', at)) {
      const auto end = part.find('}', begin);
      const auto name = part.substr(begin + 1, end - begin - 1);
      out += part.substr(at, begin - at);
      if (name == "parameters") {
        std::vector<std::string> pairs;
        for (const auto& [key, value] : pairs_of(order.words))
          pairs.push_back(quoted(fmt::format("{}={}", key, is_hidden(key) ? "..." : value)));
        out += join(pairs, " ");
      } else if (const auto value = order.word(name.c_str()); !value.empty()) {
        out += quoted(is_device && name == "agent" ? value.substr(fencing.size()) : value);
      }
      at = end + 1;
    }
    out += is_device && part == "resource" ? std::string("stonith") : part.substr(at);
    if (!out.empty()) parts.push_back(std::move(out));
  }
  if (const auto group = order.word("group"); !group.empty()) parts.push_back("--group " + quoted(group));
  if (const auto kind = order.word("kind"); order.what == "after" && !kind.empty())
    parts.push_back("kind=" + quoted(kind));
  return join(parts, " ");
}

/// Returns the agent to which the parameters of a request belong. The agent is empty for a group or a clone.
verbs::Agent agent_for(const cib::Document& document, const Order& order) {
  if (const auto named = catalogue::parse_agent(order.word("agent")))
    return {named->standard, named->provider, named->type};
  const auto resource = verbs::find_resource(document, order.word("resource"));
  const bool is_primitive = resource && std::string_view(resource->name()) == "primitive";
  return is_primitive ? verbs::agent_of(*resource) : verbs::Agent{};
}

/// Replaces a short node name in the request with the full name.
Status settle_node(const cib::Document& document, Order& order) {
  const auto name = order.word("node");
  if (name.empty() || verbs::is_remote_node(document, name)) return {};
  const auto node = verbs::find_node(document, name);
  if (!node) return pass(node.error());
  order.words["node"] = std::string(xml::attribute_or(*node, "uname"));
  return {};
}

verbs::Change created(const Order& order, const verbs::Asked& asked, const Means& means) {
  const auto agent = catalogue::parse_agent(order.word("agent"));
  verbs::Change change;
  if (!agent) {
    change.refuse(agent.error().message);
    return change;
  }
  verbs::NewResource wanted;
  wanted.id = order.word("id");
  wanted.agent = {agent->standard, agent->provider, agent->type};
  wanted.parameters = pairs_of(order.words);
  wanted.group = order.word("group");
  change = verbs::create(asked, wanted, means.ask, means.look);
  if (auto warning = catalogue::enabled_service_warning(agent->standard, agent->type); !warning.empty())
    change.warnings.push_back(std::move(warning));
  return change;
}

/// Creates the colocation constraint for `together` or `apart`.
verbs::Change bound(const Order& order, const verbs::Asked& asked) {
  const auto score = order.word("score");
  auto change = verbs::colocate(asked, {order.word("resource"), ""}, {order.word("other"), ""}, score, {});
  if ((order.what == "apart") != score.starts_with('-'))
    change.refuse("a score below zero keeps them apart, any other brings them together", "score");
  return change;
}

/// Calls the function in cli/verbs that implements the request.
Result<verbs::Change> change_of(const Order& order, const verbs::Asked& asked, const Means& means) {
  const auto& what = order.what;
  const auto resource = order.word("resource"), node = order.word("node");
  if (!resource.empty())
    if (const auto found = verbs::find_resource(asked.document, resource); !found) return pass(found.error());
  const bool is_off = what.starts_with("un");
  if (what.ends_with("standby")) return verbs::switch_nodes(asked, {node}, "standby", !is_off);
  if (what.ends_with("maintenance")) return verbs::switch_nodes(asked, {node}, "maintenance", !is_off);
  if (what == "move") return verbs::prefer(asked, verbs::Placing{resource, node});
  if (what == "ban") return verbs::ban(asked, {resource, node});
  if (what == "clear") return verbs::release(asked, {resource});
  if (what == "enable") return verbs::enable(asked, {resource});
  if (what == "disable") return verbs::disable(asked, {resource});
  if (what == "create") return created(order, asked, means);
  if (what == "update") return verbs::update(asked, resource, {pairs_of(order.words)}, means.ask, means.look);
  if (what == "operation")
    return verbs::update(asked, resource, {{}, {}, {{order.word("name"), pairs_of(order.words)}}}, means.ask,
                         means.look);
  if (what == "meta") return verbs::update_meta(asked, resource, pairs_of(order.words));
  if (what == "delete") return verbs::remove(asked, {resource});
  if (what == "prefer") return verbs::prefer(asked, verbs::Subject{resource}, {{node, order.word("score")}}, false);
  if (what == "together" || what == "apart") return bound(order, asked);
  if (what == "after") {
    const auto kind = order.word("kind");
    return verbs::put_in_order(asked, {order.word("other"), ""}, {resource, ""},
                               kind.empty() ? verbs::Options{} : verbs::Options{{"kind", kind}});
  }
  if (what == "bring") return bring(asked.document, resource, node, means.now);
  if (what == "constraint") return edit_constraint(asked, order.word("id"), order.words);
  if (what == "constraint_delete") return verbs::remove_constraints(asked, {order.word("id")});
  if (what == "property") return verbs::set_properties(asked, {{order.word("name"), order.word("value")}});
  return verbs::Change{};
}

Status intend_undo(const cib::Document& document, const Means& means, Intention& intention) {
  auto undo = journal::plan_undo(document, means.past);
  if (!undo) return pass(undo.error());
  auto applied = cib::apply_within_limits(document, {undo->operations, "", "", "", means.now.at});
  if (!applied) return pass(applied.error());
  intention.after = std::move(applied->document);
  intention.operations = std::move(undo->operations);
  intention.reverts = undo->change.version;
  intention.deletes = std::move(undo->deletes);
  const auto is_private = access::secrets_in(means.ask, &document, means.past);
  intention.reverted = journal::without_secrets(std::move(undo->change), is_private).what;
  return {};
}

/// Removes the `--force` hint from a message, because the web UI has no such option.
std::string without_options(std::string text) {
  constexpr std::string_view hint = ", use --force to override";
  for (auto at = text.find(hint); at != std::string::npos; at = text.find(hint, at)) text.erase(at, hint.size());
  return text;
}

/// Checks the values against the types of their form fields. The code in cli/verbs does not, because commands accept
/// such values.
json faults_of(const Order& order, const cib::Document& document, const verbs::Agent& agent, const Means& means) {
  const bool is_new = order.what == "create";
  if (order.what == "meta") {
    const auto resource = verbs::find_resource(document, order.word("resource"));
    return resource ? faults_in(options_of(resource->name()), pairs_of(order.words), false) : json::object();
  }
  if ((!is_new && order.what != "update") || agent.type.empty()) return json::object();
  const auto facts = means.ask(agent);
  return facts ? faults_in(facts->parameters, pairs_of(order.words), is_new) : json::object();
}

/// Converts warnings about invalid durations to field errors. Commands only warn about them for compatibility, but a
/// form can reject the field.
json bad_times(const Order& order, const verbs::Change& change) {
  auto faults = json::object();
  for (const auto& [name, value] : pairs_of(order.words))
    if (std::find(change.warnings.begin(), change.warnings.end(), verbs::bad_time(name, value)) !=
        change.warnings.end())
      faults[name] = {{"id", "time"}, {"values", json::object()}, {"text", "This must be a time, such as 20s or 2min"}};
  return faults;
}

Refusal refusal_of(json faults) {
  std::vector<std::string> texts;
  for (const auto& [name, fault] : faults.items())
    texts.push_back(fmt::format("{}: {}", name, fault["text"].get<std::string>()));
  Refusal refusal(Error{join(texts, "\n"), ErrorKind::invalid});
  refusal.fields = std::move(faults);
  return refusal;
}

Refusal refusal_of(const verbs::Change& change) {
  Refusal refusal(Error{without_options(join(change.refusals, "\n")), ErrorKind::invalid});
  std::vector<std::string> rest;
  for (const auto& text : change.refusals) {
    const auto field = change.about.find(text);
    if (field == change.about.end())
      rest.push_back(without_options(text));
    else
      refusal.fields[field->second] = {{"id", "said"}, {"values", json::object()}, {"text", without_options(text)}};
  }
  refusal.rest = join(rest, "\n");
  return refusal;
}

/// Fails if the resource would not move to the node, or would move back after the temporary constraint is removed.
Status check_move(const Order& order, const cib::Document& document, const verbs::Change& change, LocalTime now) {
  const auto moved = cib::apply(document, {change.operations, "", "", "", {}});
  if (!moved) return pass(moved.error());
  return pcs::check_move(document, {order.word("resource"), order.word("node"), false, change.operations,
                                    second_step(order, moved->document, now)});
}

bool still_runs(const cib::Document& document, const std::string& resource, LocalTime now) {
  const auto found = verbs::find_resource(document, resource);
  if (!found) return false;
  std::vector<std::string> parts;
  for (const auto& primitive : verbs::primitives_in(*found)) parts.emplace_back(xml::attribute_or(primitive, "id"));
  const auto positions = advice::positions(document, now);
  return std::any_of(positions.begin(), positions.end(), [&](const advice::Position& one) {
    return one.state != "Stopped" &&
           std::find(parts.begin(), parts.end(), one.resource.substr(0, one.resource.find(':'))) != parts.end();
  });
}

/// Returns the CIB as it would be after a cleanup of the resource, or of all resources if none is named.
Result<cib::Document> cleaned(const Order& order, const cib::Document& document, LocalTime now) {
  auto after = document.clone();
  auto ids = order.word("resource").empty() ? verbs::resource_ids(document) : std::vector{order.word("resource")};
  for (const auto& id : ids)
    if (const auto done = advice::suppose(after, {advice::Supposed::cleanup, id}, now); !done)
      return pass(done.error());
  return after;
}

}  // namespace

std::string Order::word(const char* name) const {
  const auto found = words.find(name);
  return found != words.end() && found->is_string() ? found->get<std::string>() : std::string();
}

Result<Order> read_order(const json& body) {
  Order order{"", json::object()};
  const auto what = body.find("do");
  const auto* known = what != body.end() && what->is_string() ? find_word(what->get<std::string>()) : nullptr;
  if (known == nullptr) return fail(ErrorKind::invalid, "'do' does not say what to do");
  order.what = known->name;
  for (const auto& [name, value] : body.items()) {
    if (name == "do" || name == "digest") continue;
    if (std::find(known->members.begin(), known->members.end(), name) == known->members.end())
      return fail(ErrorKind::invalid, "'{}' has no '{}'", order.what, name);
    const bool is_map = name == "parameters";
    const bool fits = is_map ? value.is_object() && std::all_of(value.begin(), value.end(),
                                                                [](const json& one) { return one.is_string(); })
                             : value.is_string();
    if (!fits) return fail(ErrorKind::invalid, "'{}' is {}", name, is_map ? "an object of texts" : "a text");
    order.words[name] = value;
  }
  for (const auto& name : known->members) {
    const bool may_miss = name == "group" || name == "parameters" || name == "score" || name == "value" ||
                          name == "kind" || order.what == "cleanup" || (order.what == "constraint" && name == "node");
    if (!may_miss && order.word(std::string(name).c_str()).empty())
      return fail(ErrorKind::invalid, "'{}' needs '{}'", order.what, name);
  }
  const bool is_firm = order.what == "prefer" || order.what == "together" || order.what == "apart";
  if (is_firm && order.word("score").empty()) order.words["score"] = order.what == "apart" ? "-INFINITY" : "INFINITY";
  return order;
}

bool is_fence(const Order& order) { return order.what == "fence" || order.what == "fence_confirm"; }

Role least_role(const Order& order) {
  const auto* word = find_word(order.what);
  return word == nullptr ? Role::admin : word->role;
}

tl::expected<Intention, Refusal> intend(const Order& wanted, const cib::Document& document, const Means& means) {
  auto order = wanted;
  if (auto settled = settle_node(document, order); !settled) return pass(settled.error());
  Intention intention;
  const auto agent = agent_for(document, order);
  const auto is_hidden = [&](const std::string& parameter) { return access::is_secret(means.ask, agent, parameter); };
  for (const auto& [name, value] : pairs_of(order.words))
    intention.writes_secret =
        intention.writes_secret || is_hidden(name) || model::without_embedded_secrets(value) != value;
  intention.same_as = command_of(wanted, *find_word(order.what), is_hidden);
  if (order.what == "constraint") intention.same_as += " " + quoted(edit_xml(document, order.word("id"), order.words));
  intention.node = order.word("node");
  if (is_fence(order)) {
    intention.after = document.clone();
    if (auto gone = advice::suppose_node(intention.after, intention.node, advice::NodeEvent::leave, means.now.at);
        !gone)
      return pass(gone.error());
    return intention;
  }
  if (order.what == "undo") {
    if (auto planned = intend_undo(document, means, intention); !planned) return pass(planned.error());
    return intention;
  }
  if (order.what == "cleanup") {
    auto after = cleaned(order, document, means.now);
    if (!after) return pass(after.error());
    intention.after = std::move(*after);
    return intention;
  }
  if (auto faults = faults_of(order, document, agent, means); !faults.empty())
    return tl::unexpected(refusal_of(std::move(faults)));
  auto change = change_of(order, {document, false, true}, means);
  if (!change) return pass(change.error());
  if (!change->refusals.empty()) return tl::unexpected(refusal_of(*change));
  if (auto faults = bad_times(order, *change); !faults.empty()) return tl::unexpected(refusal_of(std::move(faults)));
  if (order.what == "bring") intention.same_as = join(change->info, " && ");
  if (order.what == "move") {
    if (auto good = check_move(order, document, *change, means.now); !good) return pass(good.error());
    change->warnings.clear();
  }
  auto applied = cib::apply_within_limits(document, {change->operations, "", "", "", means.now.at});
  if (!applied) return pass(applied.error());
  intention.after = std::move(applied->document);
  intention.operations = std::move(change->operations);
  intention.warnings = std::move(change->warnings);
  intention.has_second_step = order.what == "move";
  // Stop the resource first and delete it in the second step, so that the stop runs with the resource's definition.
  if (order.what == "delete") {
    auto stop = verbs::disable({document, false, true}, verbs::to_stop_first(document, {order.word("resource")}));
    intention.operations = std::move(stop.operations);
    intention.has_second_step = true;
  }
  return intention;
}

std::vector<cib::Operation> second_step(const Order& wanted, const cib::Document& document, LocalTime now) {
  auto order = wanted;
  if (!settle_node(document, order)) return {};
  const verbs::Asked asked{document, false, true};
  if (order.what == "delete") {
    if (still_runs(document, order.word("resource"), now)) return {};
    return verbs::remove(asked, {order.word("resource")}).operations;
  }
  return verbs::release(asked, {order.word("resource"), order.word("node")}).operations;
}

}  // namespace relevo::cli::hostd::page
