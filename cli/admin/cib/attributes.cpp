// Finds the attribute sets that a request selects, and reads or changes their name-value pairs.
#include "cli/admin/cib/attributes.hpp"

#include <set>
#include <vector>

#include "cli/admin/cib/agent_values.hpp"
#include "cli/admin/cib/node_lookup.hpp"
#include "cli/admin/cib/nvpairs.hpp"
#include "cli/session/session.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/message/codes/model.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/pattern.hpp"

namespace relevo::cli::cib_admin {
namespace {

using cib::edit::PairOwner;

/// The existing attributes that a request selects, and the element that holds their sets.
struct Selection {
  PairOwner owner;
  std::vector<pugi::xml_node> nvpairs;
};

/// Finds the sets of a node. With `needs_status`, a transient attribute requires a status entry of the node.
Result<PairOwner> node_sets(const session::Session& session, const AttributeRequest& request, bool needs_status) {
  const auto& document = session.document();
  const auto name = node_name(session, request.node);
  const auto node = document.section("nodes").find_child_by_attribute("uname", name.c_str());
  const std::string block = request.utilization ? "utilization" : "instance_attributes";
  if (request.section == "nodes") {
    if (!node) return fail(ErrorKind::not_found, msg::pacemaker_tool::node_not_in_cib(name));
    return cib::edit::node_pairs(document, xml::attribute_or(node, "id"), block);
  }
  // A configured node that has never joined has no status, and so no value.
  const auto state = document.section("status").find_child_by_attribute("uname", name.c_str());
  if (!state && (!node || needs_status))
    return fail(ErrorKind::not_found, msg::pacemaker_tool::node_not_in_cluster(name));
  const auto sets = state.child("transient_attributes");
  return PairOwner{.section = xml::path_of(state),
                   .node = sets,
                   .tag = "transient_attributes",
                   .id = std::string(xml::attribute_or(sets ? sets : state, "id")),
                   .block = block,
                   .new_block_id = fmt::format("status-{}{}", xml::attribute_or(state, "id"),
                                               request.utilization ? "-" + block : "")};
}

Result<PairOwner> attribute_sets(const session::Session& session, const AttributeRequest& request, bool needs_status) {
  const auto& section = request.section;
  if (section == "nodes" || section == "status") return node_sets(session, request, needs_status);
  if (section != "crm_config" && section != "rsc_defaults" && section != "op_defaults")
    return fail(ErrorKind::invalid, msg::pacemaker_tool::unknown_attribute_type(section));
  auto owner = cib::edit::section_pairs(session.document(), section);
  if (section != "crm_config") owner.new_block_id = section + "-options";
  return owner;
}

/// Errors: not_found for an unknown node; invalid for an unknown section or a bad pattern.
Result<Selection> select_attributes(const session::Session& session, const AttributeRequest& request,
                                    bool needs_status) {
  auto owner = attribute_sets(session, request, needs_status);
  if (!owner) return pass(owner.error());
  owner->set = request.set;
  Selection selection{*owner, find_nvpairs(*owner, {request.name, request.id.value_or("")})};
  if (!request.pattern) return selection;
  const auto pattern = model::Pattern::compile(*request.pattern);
  if (!pattern) return in_context(pattern.error(), "--pattern");
  std::erase_if(selection.nvpairs, [&](auto nvpair) { return !pattern->matches(xml::attribute_or(nvpair, "name")); });
  return selection;
}

/// Adds the nvpairs that set the same cluster property under its other name, so that both always agree.
void add_property_aliases(Selection& selection, const AttributeRequest& request) {
  if (request.section != "crm_config" || request.name.empty() || request.id) return;
  for (const auto name : model::accepted_names(request.name))
    if (name != request.name)
      for (const auto& nvpair : find_nvpairs(selection.owner, {std::string(name)})) selection.nvpairs.push_back(nvpair);
}

/// The resource manager keeps all transient attributes of a node in one set, and chooses their IDs.
bool is_managed_by_cluster(const session::Session& session, const AttributeRequest& request) {
  return session.live() && request.section == "status" && !request.utilization;
}

void write_attribute(const AttributeRequest& request, std::string_view name, std::string_view value) {
  if (request.quiet)
    pacemaker::write_line("{}", value);
  else
    pacemaker::write_line("scope={} {} name={} value={}", request.section, request.id ? "id=" + *request.id : "", name,
                          value);
  const auto element = pacemaker::add_element(pacemaker::xml_result(), "attribute",
                                              {{"name", name}, {"value", value}, {"scope", request.section}});
  pacemaker::add_optional_attribute(element, "id", request.id.value_or(""));
}

Result<cib::Edit> update_edit(const session::Session& session, Selection selection, const AttributeRequest& request,
                              const std::string& text) {
  const NvpairKey key{request.name, request.id.value_or("")};
  if (!request.pattern) {
    if (const auto one = find_one_nvpair(selection.owner, key); !one) return pass(one.error());
    if (selection.nvpairs.empty()) selection.nvpairs.emplace_back();
  }
  // Only an increment depends on what was read. Agents make the other writes often, and also in a partition without
  // quorum, where a conflict cannot always be retried.
  cib::Edit edit{{}, cib::Guard::none};
  const bool is_current = !session.live() || session.snapshot().synced;
  for (const auto& existing : selection.nvpairs) {
    const auto sum = incremented(existing, "value", text, request.score);
    // Agents write the same value in every monitor. That needs neither quorum nor a message.
    if (existing && is_current && xml::attribute_or(existing, "value") == sum.value_or(text)) continue;
    auto update = set_nvpair(session.document(), selection.owner, existing, key, sum.value_or(text));
    if (!update) return pass(update.error());
    edit.operations.push_back(std::move(update->operation));
    if (sum) edit.guard = existing && request.section == "status" ? cib::Guard::element : cib::Guard::configuration;
    edit.element = existing;
  }
  return edit;
}

std::string deletion_line(const AttributeRequest& request, const pugi::xml_node& nvpair) {
  return fmt::format("Deleted {} {}: id={}{} name={}\n", request.section,
                     request.section == "status" || request.section == "nodes" ? "attribute" : "option",
                     xml::attribute_or(nvpair, "id"), request.set.empty() ? "" : " set=" + request.set,
                     xml::attribute_or(nvpair, "name"));
}

/// Adds the record of the names that an agent writes, and returns whether the edit has no other operation.
bool add_agent_record(cib::Edit& edit, const session::Session& session, const Selection& selection,
                      const AttributeRequest& request) {
  const bool is_record_only = edit.operations.empty();
  // A call that changes nothing must not wait for quorum.
  if (is_record_only && (!session.snapshot().quorate || !session.snapshot().synced)) return false;
  std::set<std::string> names{request.name};
  for (const auto& nvpair : selection.nvpairs) names.emplace(xml::attribute_or(nvpair, "name"));
  for (const auto& name : names)
    for (auto& operation : record_if_agent(session, selection.owner, name))
      edit.operations.push_back(std::move(operation));
  return is_record_only;
}

Status change_in_cib(session::Session& session, const AttributeRequest& request,
                     const std::optional<std::string>& value) {
  std::string deleted;
  bool is_record_only = false;
  auto done = session.update("crm_attribute", [&]() -> Result<cib::Edit> {
    is_record_only = false;
    auto selection = select_attributes(session, request, value.has_value());
    if (!selection) return pass(selection.error());
    add_property_aliases(*selection, request);
    if (value) {
      auto edit = update_edit(session, *selection, request, *value);
      if (edit) is_record_only = add_agent_record(*edit, session, *selection, request);
      return edit;
    }
    cib::Edit removal{{}, cib::Guard::none};
    deleted.clear();
    for (const auto& nvpair : selection->nvpairs) {
      removal.operations.push_back(remove_nvpair(selection->owner, nvpair));
      deleted += deletion_line(request, nvpair);
    }
    if (!removal.operations.empty()) add_agent_record(removal, session, *selection, request);
    return removal;
  });
  // The attribute already has the value. The next call of the agent records its name.
  if (is_record_only) return {};
  if (done && !request.quiet) pacemaker::write_text(deleted);
  return done;
}

Status change_transient(session::Session& session, AttributeRequest request, const std::optional<std::string>& value) {
  if (!request.quiet && (!request.set.empty() || (request.id && !request.name.empty())))
    print_warning(msg::tool_option::transient_ids_fixed());
  request.set.clear();
  const auto selection = select_attributes(session, request, value.has_value());
  if (!selection) return pass(selection.error());
  std::set<std::string> names;
  if (!request.name.empty()) names.insert(request.name);
  for (const auto& nvpair : selection->nvpairs) names.emplace(xml::attribute_or(nvpair, "name"));
  for (const auto& name : names)
    if (auto done = session.set_transient(node_name(session, request.node), name, value); !done) return done;
  return {};
}

int run_attribute_change(const AttributeRequest& request, const std::optional<std::string>& value) {
  // An empty selection matches every attribute, so a deletion would remove them all.
  // As in Pacemaker 2, an ID alone is enough only for an update.
  if (request.name.empty() && !request.pattern && (!value || request.id.value_or("").empty()))
    return pacemaker::report_usage_error("crm_attribute", msg::pacemaker_tool::attribute_name_missing());
  auto session = session::Session::open_for_tool(request.root);
  const auto done = session ? change_attribute(*session, request, value) : pass(session.error());
  return done ? pacemaker::exit_ok : pacemaker::report("crm_attribute", done.error());
}

}  // namespace

Status change_attribute(session::Session& session, const AttributeRequest& request,
                        const std::optional<std::string>& value) {
  return is_managed_by_cluster(session, request) ? change_transient(session, request, value)
                                                 : change_in_cib(session, request, value);
}

int show_attribute(const AttributeRequest& request, const std::optional<std::string>& fallback) {
  const auto session = session::Session::open_for_tool(request.root);
  if (!session) return pacemaker::report("crm_attribute", session.error());
  auto query = request;
  if (is_managed_by_cluster(*session, request)) query.set.clear();
  auto selection = select_attributes(*session, query, false);
  if (!selection) {
    const int code = pacemaker::report("crm_attribute", selection.error());
    // As in Pacemaker, a query with an invalid pattern counts as one that matches nothing.
    return request.pattern && code == pacemaker::exit_config ? pacemaker::exit_no_such_object : code;
  }
  auto& nvpairs = selection->nvpairs;
  if (nvpairs.empty()) add_property_aliases(*selection, request);
  if (nvpairs.empty() && !fallback) {
    pacemaker::write_error("crm_attribute: Error performing operation: No such device or address");
    return pacemaker::exit_no_such_object;
  }
  if (nvpairs.empty()) write_attribute(request, request.name, *fallback);
  if (nvpairs.size() > 1 && request.quiet && !request.name.empty()) nvpairs.resize(1);  // A script expects one value.
  for (const auto& nvpair : nvpairs)
    write_attribute(request, xml::attribute_or(nvpair, "name"), xml::attribute_or(nvpair, "value"));
  return pacemaker::exit_ok;
}

int set_attribute(const AttributeRequest& request, const std::string& value) {
  if (const auto warning = model::property_warning(request.name, value);
      request.section == "crm_config" && !warning.empty())
    print_warning(warning);
  return run_attribute_change(request, value);
}

int delete_attribute(const AttributeRequest& request) { return run_attribute_change(request, std::nullopt); }

}  // namespace relevo::cli::cib_admin
