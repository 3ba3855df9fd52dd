// Parses the pcs commands that update a resource. cli/verbs/update and cli/verbs/operations implement the edits.
#include "cli/pcs/resource_update.hpp"

#include <map>

#include <fmt/format.h>

#include "cli/pcs/agent_catalogue.hpp"
#include "cli/pcs/carry_out.hpp"
#include "cli/pcs/defaults.hpp"
#include "cli/pcs/manual.hpp"
#include "cli/pcs/operation_words.hpp"
#include "cli/pcs/resource_parts.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/update.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pcs {
namespace {

Status add_one(Arguments arguments) {
  const auto id = arguments.take();
  const auto action = arguments.take();
  const auto options = parse_pairs(arguments.words);
  if (!options) return pass(options.error());
  if (action.empty() || action.find('=') != std::string::npos) return wrong_words("resource op add");
  return carry_out(arguments, [&](const verbs::Asked& asked) {
    return verbs::add_operation(asked, id, {action, *options}, ask_agent);
  });
}

Status remove_one(Arguments arguments) {
  if (arguments.empty()) return wrong_words("resource op remove");
  const auto id = arguments.take();
  if (arguments.empty())
    return carry_out(arguments, [&](const verbs::Asked& asked) { return verbs::remove_operation(asked, id); });
  const auto action = arguments.take();
  const auto options = parse_pairs(arguments.words);
  if (!options) return pass(options.error());
  return carry_out(arguments,
                   [&](const verbs::Asked& asked) { return verbs::remove_operation(asked, id, {action, *options}); });
}

Status show_utilization(const Arguments& arguments, const std::string& only) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  if (!only.empty() && !verbs::find_resource(session->document(), only))
    return fail(ErrorKind::not_found, "Unable to find a resource: {}", only);
  fmt::print("Resource Utilization:\n");
  for (const auto& primitive : verbs::primitives_in(session->document().section("resources"))) {
    const auto id = xml::attribute_or(primitive, "id");
    std::map<std::string, std::string> values;
    for (const auto& pair : primitive.child("utilization").children("nvpair"))
      values.emplace(xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value"));
    if (values.empty() || (!only.empty() && id != only)) continue;
    fmt::print(" {}:", id);
    for (const auto& [name, value] : values) fmt::print(" {}={}", name, value);
    fmt::print("\n");
  }
  return {};
}

/// Implements --agent-validation. The agent validates the existing parameters merged with the changed ones.
void judge_by_agent(const verbs::Asked& asked, const std::string& id, const verbs::Pairs& changed,
                    verbs::Change& change) {
  const auto primitive = *verbs::find_resource(asked.document, id);
  if (std::string_view(primitive.name()) != "primitive") return;
  std::map<std::string, std::string> all;
  for (const auto& [name, value] : all_pairs(primitive, "instance_attributes")) all[name] = value;
  for (const auto& [name, value] : changed) all[name] = value;
  std::erase_if(all, [](const auto& pair) { return pair.second.empty(); });
  if (const auto ok = validate_by_agent(verbs::agent_of(primitive), id, {all.begin(), all.end()}); !ok)
    change.object(asked, ok.error().message);
}

}  // namespace

Status resource_update(Arguments arguments) {
  const auto id = arguments.take();
  if (id.empty() || arguments.empty()) return wrong_words("resource update");
  const Sections sections(arguments.words, {"op", "meta"});
  auto parameters = parse_pairs(sections.words(""));
  if (!parameters) return pass(parameters.error());
  auto meta = parse_pairs(sections.words("meta"));
  if (!meta) return pass(meta.error());
  auto operations = read_operations(sections, true);
  if (!operations) return pass(operations.error());
  const verbs::Update wanted{std::move(*parameters), std::move(*meta), std::move(*operations)};
  return carry_out(arguments, [&](const verbs::Asked& asked) {
    auto change = verbs::update(asked, id, wanted, ask_agent, looking_around(asked, arguments));
    if (arguments.has("--agent-validation") && change.refusals.empty())
      judge_by_agent(asked, id, wanted.parameters, change);
    return change;
  });
}

Status resource_op(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb == "defaults") return defaults_command(std::move(arguments), verbs::DefaultsOf::operations);
  if (verb == "add") return add_one(std::move(arguments));
  if (verb == "remove" || verb == "delete") return remove_one(std::move(arguments));
  return unknown_word("resource op", verb);
}

Status resource_meta(Arguments arguments) {
  const auto id = arguments.take();
  const auto pairs = parse_pairs(arguments.words);
  if (!pairs) return pass(pairs.error());
  if (id.empty() || pairs->empty()) return wrong_words("resource meta");
  return carry_out(arguments, [&](const verbs::Asked& asked) { return verbs::update_meta(asked, id, *pairs); });
}

Status resource_utilization(Arguments arguments) {
  const auto id = arguments.take();
  if (arguments.empty()) return show_utilization(arguments, id);
  const auto pairs = parse_pairs(arguments.words);
  if (!pairs) return pass(pairs.error());
  return carry_out(arguments, [&](const verbs::Asked& asked) { return verbs::update_utilization(asked, id, *pairs); });
}

}  // namespace relevo::cli::pcs
