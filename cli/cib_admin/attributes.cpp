// Finds the attribute sets that a request selects, and reads or changes their name-value pairs.
#include "cli/cib_admin/attributes.hpp"

#include <vector>

#include "cli/cib_admin/node_lookup.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/model/pattern.hpp"

namespace relevo::cli::cib_admin {
namespace {

/// The part of the CIB that holds the attributes.
struct Place {
  std::string type;
  std::string node;            ///< for `status`: the node's name
  cib::edit::PairOwner pairs;  ///< for the others
};

/// Finds the place of the attributes. With `needs_status`, a transient attribute requires a status entry of the node.
Result<Place> find_place(const session::Session& session, const AttributeRequest& request, bool needs_status) {
  const auto& document = session.document();
  const auto name = node_name(session, request.node);
  if (request.section == "status") {
    // A configured node that has never joined has no status, and so no value.
    const bool is_configured = !document.section("nodes").find_child_by_attribute("uname", name.c_str()).empty();
    const auto known = transient_value(document, name, "");
    if (!known && (!is_configured || needs_status)) return pass(known.error());
    return Place{"status", name, {}};
  }
  const auto& type = request.section;
  const bool is_section = type == "crm_config" || type == "rsc_defaults" || type == "op_defaults";
  if (!is_section && type != "nodes")
    return fail(ErrorKind::invalid, msg::pacemaker_tool::unknown_attribute_type(type));
  Place place{type, "", {}};
  if (is_section) {
    place.pairs = cib::edit::section_pairs(document, type);
  } else {
    pugi::xml_node found;
    const auto nodes = document.section("nodes");
    for (auto node = xml::first_element(nodes); node; node = xml::next_element(node))
      if (xml::attribute_or(node, "uname") == name) found = node;
    if (!found) return fail(ErrorKind::not_found, msg::pacemaker_tool::node_not_in_cib(name));
    const auto* block = request.utilization ? "utilization" : "instance_attributes";
    place.pairs = cib::edit::node_pairs(document, xml::attribute_or(found, "id"), block);
  }
  place.pairs.set = request.set;
  return place;
}

/// Returns the nvpair elements of the place, without those of sets that have a rule.
std::vector<pugi::xml_node> pairs_in(const session::Session& session, const Place& place) {
  const bool is_status = place.type == "status";
  const auto state = session.document().section("status").find_child_by_attribute("uname", place.node.c_str());
  const auto owner = is_status ? state.child("transient_attributes") : place.pairs.node;
  const auto& set = place.pairs.set;
  std::vector<pugi::xml_node> pairs;
  for (const auto& block : owner.children(is_status ? "instance_attributes" : place.pairs.block.c_str()))
    if (set.empty() ? !block.child("rule") : xml::attribute_or(block, "id") == set)
      for (const auto& pair : block.children("nvpair")) pairs.push_back(pair);
  return pairs;
}

/// Returns the attributes that the name, the ID and the pattern select. Errors: invalid for a bad pattern.
Result<std::vector<pugi::xml_node>> selected_pairs(const session::Session& session, const Place& place,
                                                   const AttributeRequest& request) {
  auto pairs = pairs_in(session, place);
  const auto keep = [&](const char* attribute, const std::string& wanted) {
    if (!wanted.empty()) std::erase_if(pairs, [&](auto pair) { return xml::attribute_or(pair, attribute) != wanted; });
  };
  keep("name", request.name);
  keep("id", request.id.value_or(""));
  if (!request.pattern) return pairs;
  const auto pattern = model::Pattern::compile(*request.pattern);
  if (!pattern) return in_context(pattern.error(), "--pattern");
  std::erase_if(pairs, [&](auto pair) { return !pattern->matches(xml::attribute_or(pair, "name")); });
  return pairs;
}

int print_pairs(const Place& place, std::vector<pugi::xml_node> pairs, const AttributeRequest& request,
                const std::optional<std::string>& fallback) {
  const auto print = [&](std::string_view name, std::string_view value) {
    const auto id = request.id ? "id=" + *request.id : "";
    if (request.quiet)
      fmt::print("{}\n", value);
    else
      fmt::print("scope={} {} name={} value={}\n", place.type, id, name, value);
  };
  if (pairs.empty() && !fallback) {
    fmt::print(stderr, "crm_attribute: Error performing operation: No such device or address\n");
    return pacemaker::exit_no_such_object;
  }
  if (pairs.empty()) print(request.name, *fallback);
  if (pairs.size() > 1 && !request.name.empty()) pairs.resize(1);
  for (const auto& pair : pairs) print(xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value"));
  return pacemaker::exit_ok;
}

/// Returns the edit that sets a permanent attribute. `pairs` are the existing attributes that the request selects.
Result<cib::Edit> update_edit(const session::Session& session, Place place, const std::vector<pugi::xml_node>& pairs,
                              const AttributeRequest& request, std::string value) {
  const auto existing = pairs.empty() ? pugi::xml_node() : pairs.front();
  const auto name = existing ? std::string(xml::attribute_or(existing, "name")) : request.name;
  const bool increments = value.starts_with("value+");
  if (increments) value = attributes::resolve(xml::attribute_or(existing, "value"), value);
  // Agents write the same value in every monitor. That needs neither quorum nor a message.
  const bool is_current = !session.live() || session.snapshot().synced;
  if (existing && is_current && xml::attribute_or(existing, "value") == value) return cib::Edit{};
  if (existing) place.pairs.set = xml::attribute_or(existing.parent(), "id");
  auto operations = cib::edit::set_pair(session.document(), place.pairs, name, value);
  if (request.id && !existing) {
    if (name.empty() || cib::edit::pair_value(place.pairs, name))
      return fail(ErrorKind::not_found, msg::pacemaker_tool::attribute_id_not_found(*request.id));
    pugi::xml_document change;
    change.load_string(operations.front().xml.c_str());
    xml::set_attribute(change.select_node("//nvpair").node(), "id", *request.id);
    operations.front().xml = xml::print(change.first_child(), xml::Style::compact);
  }
  // Only an increment depends on what was read. Agents make the other writes often, and also in a partition without
  // quorum, where a conflict cannot always be retried.
  return cib::Edit{std::move(operations), increments ? cib::Guard::configuration : cib::Guard::none};
}

cib::Edit removal_edit(const Place& place, const std::vector<pugi::xml_node>& pairs) {
  cib::Edit removal{{}, cib::Guard::none};
  for (const auto& pair : pairs)
    removal.operations.push_back({cib::Verb::remove, place.pairs.section,
                                  fmt::format("<nvpair id=\"{}\"/>", xml::escape(xml::attribute_or(pair, "id")))});
  return removal;
}

/// Returns the lines that report the deletion of these attributes.
std::string deletion_report(const Place& place, const std::vector<pugi::xml_node>& pairs,
                            const AttributeRequest& request) {
  std::string text;
  if (request.quiet) return text;
  for (const auto& pair : pairs)
    text += fmt::format("Deleted {} {}: id={} name={}\n", place.type,
                        place.type == "status" || place.type == "nodes" ? "attribute" : "option",
                        xml::attribute_or(pair, "id"), xml::attribute_or(pair, "name"));
  return text;
}

/// Sets an attribute in the configuration, or deletes it if there is no `value`. Returns the exit code.
int change_permanent(session::Session& session, const AttributeRequest& request,
                     const std::optional<std::string>& value) {
  std::string deleted;
  const auto done = session.update("crm_attribute", [&]() -> Result<cib::Edit> {
    const auto place = find_place(session, request, false);
    if (!place) return pass(place.error());
    const auto pairs = selected_pairs(session, *place, request);
    if (!pairs) return pass(pairs.error());
    if (value) return update_edit(session, *place, *pairs, request, *value);
    deleted = deletion_report(*place, *pairs, request);
    return removal_edit(*place, *pairs);
  });
  if (!done) return pacemaker::report("crm_attribute", done.error());
  fmt::print("{}", deleted);
  return pacemaker::exit_ok;
}

/// Sets transient attributes, or deletes them if there is no `value`. Returns the exit code.
int change_transient(session::Session& session, const AttributeRequest& request,
                     const std::optional<std::string>& value) {
  const auto place = find_place(session, request, value.has_value());
  if (!place) return pacemaker::report("crm_attribute", place.error());
  const auto pairs = selected_pairs(session, *place, request);
  if (!pairs) return pacemaker::report("crm_attribute", pairs.error());
  const auto deleted = session.live() || value ? std::string() : deletion_report(*place, *pairs, request);
  std::vector<std::string> names;
  if (!request.name.empty())
    names.push_back(request.name);
  else
    for (const auto& pair : *pairs) names.emplace_back(xml::attribute_or(pair, "name"));
  for (const auto& name : names)
    if (auto done = session.set_transient(place->node, name, value); !done)
      return pacemaker::report("crm_attribute", done.error());
  fmt::print("{}", deleted);
  return pacemaker::exit_ok;
}

int change_attribute(const AttributeRequest& request, const std::optional<std::string>& value) {
  // An empty selection matches every attribute, so a deletion would remove them all.
  if (request.name.empty() && !request.id && !request.pattern)
    return pacemaker::report_usage_error("crm_attribute", msg::pacemaker_tool::attribute_name_missing());
  auto session = session::Session::open_for_tool(request.root);
  if (!session) return pacemaker::report("crm_attribute", session.error());
  return request.section == "status" ? change_transient(*session, request, value)
                                     : change_permanent(*session, request, value);
}

}  // namespace

int show_attribute(const AttributeRequest& request, const std::optional<std::string>& fallback) {
  const auto session = session::Session::open_for_tool(request.root);
  if (!session) return pacemaker::report("crm_attribute", session.error());
  const auto place = find_place(*session, request, false);
  if (!place) return pacemaker::report("crm_attribute", place.error());
  const auto pairs = selected_pairs(*session, *place, request);
  if (!pairs) return pacemaker::report("crm_attribute", pairs.error());
  return print_pairs(*place, *pairs, request, fallback);
}

int set_attribute(const AttributeRequest& request, const std::string& value) {
  return change_attribute(request, value);
}

int delete_attribute(const AttributeRequest& request) { return change_attribute(request, std::nullopt); }

}  // namespace relevo::cli::cib_admin
