// Parses the pcs commands that update a resource. resmgr/edit/update and resmgr/edit/operations implement the edits.
#include "cli/compat/pcs/resource_update.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "cli/compat/pcs/resource_checks.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/update.hpp"

namespace relevo::cli::pcs {
namespace {

Status show_utilization(const Arguments& arguments, const std::string& only) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  if (!only.empty() && !edit::find_resource(session->document(), only))
    return fail(ErrorKind::not_found, msg::pcs::utilization_resource_missing(only));
  fmt::print("Resource Utilization:\n");
  for (const auto& primitive : edit::primitives_in(session->document().section("resources"))) {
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

/// Parses the parameters of an update. As in pcs, the last value of a repeated parameter is used.
Result<edit::Pairs> parse_updated_parameters(const std::vector<std::string>& typed) {
  std::vector<std::string> kept;
  for (auto word = typed.begin(); word != typed.end(); ++word) {
    const auto prefix = word->substr(0, word->find('=')) + "=";
    const auto later =
        std::find_if(word + 1, typed.end(), [&](const auto& other) { return other.starts_with(prefix); });
    if (later == typed.end())
      kept.push_back(*word);
    else if (*later != *word)
      print_warning(msg::resource_edit::parameter_overridden(prefix));
  }
  return parse_pairs(kept);
}

}  // namespace

Status resource_update(Arguments arguments) {
  const auto id = arguments.take();
  if (id.empty() || arguments.empty()) return usage_error("resource update");
  const Sections sections(arguments.words, {"op", "meta"});
  auto parameters = parse_updated_parameters(sections.words(""));
  if (!parameters) return pass(parameters.error());
  auto meta = parse_pairs(sections.words("meta"));
  if (!meta) return pass(meta.error());
  auto operations = read_operations(sections, true);
  if (!operations) return pass(operations.error());
  const edit::Update wanted{std::move(*parameters), std::move(*meta), std::move(*operations)};
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& context) {
    auto change = edit::update(context, id, wanted, load_agent_metadata, cib_admin::address_probe(context, arguments));
    check_resource_update(context, arguments, id, wanted, change);
    return change;
  });
}

Status resource_op_add(Arguments arguments) {
  const auto id = arguments.take();
  const auto action = arguments.take();
  const auto options = parse_pairs(arguments.words);
  if (!options) return pass(options.error());
  if (action.empty() || action.find('=') != std::string::npos) return usage_error("resource op add");
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& context) {
    return edit::add_operation(context, id, {action, *options}, load_agent_metadata);
  });
}

Status resource_op_remove(Arguments arguments) {
  if (arguments.empty()) return usage_error("resource op remove");
  const auto id = arguments.take();
  if (arguments.empty())
    return cib_admin::run_edit(arguments,
                               [&](const edit::EditContext& context) { return edit::remove_operation(context, id); });
  const auto action = arguments.take();
  const auto options = parse_pairs(arguments.words);
  if (!options) return pass(options.error());
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& context) {
    return edit::remove_operation(context, id, {action, *options});
  });
}

Status resource_meta(Arguments arguments) {
  const auto id = arguments.take();
  const auto pairs = parse_pairs(arguments.words);
  if (!pairs) return pass(pairs.error());
  if (id.empty() || pairs->empty()) return usage_error("resource meta");
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& context) {
    const edit::Update wanted{.meta = *pairs};
    const std::string_view kind = edit::find_resource(context.document, id).value_or(pugi::xml_node()).name();
    auto change = kind == "clone" || kind == "master" ? edit::update(context, id, wanted, load_agent_metadata)
                                                      : edit::update_meta(context, id, *pairs);
    check_resource_update(context, arguments, id, wanted, change);
    return change;
  });
}

Status resource_utilization(Arguments arguments) {
  const auto id = arguments.take();
  if (arguments.empty()) return show_utilization(arguments, id);
  const auto pairs = parse_pairs(arguments.words);
  if (!pairs) return pass(pairs.error());
  return cib_admin::run_edit(
      arguments, [&](const edit::EditContext& context) { return edit::update_utilization(context, id, *pairs); });
}

}  // namespace relevo::cli::pcs
