// crm_attribute and its kin for agents, crm_master and attrd_updater: one attribute of a node, the cluster's options or
// the defaults; see programs.hpp.
#include <cstdlib>

#include "cli/compat/pacemaker/exit.hpp"
#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/transient.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/session.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/model/pattern.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* usage =
    "Usage: crm_attribute -n NAME [-t TYPE] [-N NODE] [-G | -v VALUE | -D]\n"
    "  -n, --name NAME        the attribute\n"
    "  -t, --type TYPE        crm_config, nodes, rsc_defaults or op_defaults (default: nodes with -N, -l, -z or -p, "
    "else crm_config)\n"
    "  -N, --node NODE        the node (default: this one)\n"
    "  -l, --lifetime TIME    forever, or reboot: until the node leaves the cluster (type status means the same)\n"
    "  -p, --promotion[=RSC]  the promotion score of this resource (default: that of the agent which asks)\n"
    "  -z, --utilization      what the node has to offer, instead of its attributes\n"
    "  -s, --set-name ID      only in the set with this id\n"
    "  -i, --id ID            select the attribute with this XML id\n"
    "  -P, --pattern REGEX    select the attributes whose name matches (with -G, or with -l reboot)\n"
    "  -G, --query            print the value; without -n, print all attributes\n"
    "  -v, --update VALUE     set it\n"
    "  -D, --delete           remove it\n"
    "  -d, --default VALUE    with -G: print this when it is not set\n"
    "  -q, --quiet            with -G: only the value\n"
    "      --root DIR         the cluster whose files are below DIR\n"
    "  -h, --help\n";

const std::vector<tool::Option>& options() {
  static const std::vector<tool::Option> all{{'n', "name", true},
                                       {'t', "type", true},
                                       {'N', "node", true},
                                       {'U', "uname", true, false, "node"},
                                       {0, "node-uname", true, false, "node"},
                                       {0, "attr-name", true, false, "name"},
                                       {0, "attr-value", true, false, "update"},
                                       {0, "attr-id", true, false, "id"},
                                       {0, "get-value", false, false, "query"},
                                       {0, "delete-attr", false, false, "delete"},
                                       {'i', "id", true},
                                       {'P', "pattern", true},
                                       {'$', "version"},
                                       {'G', "query"},
                                       {'v', "update", true},
                                       {'D', "delete"},
                                       {'d', "default", true},
                                       {'q', "quiet"},
                                       {'Q', "quiet"},
                                       {'l', "lifetime", true},
                                       {'p', "promotion", true, true},
                                       {'z', "utilization"},
                                       {'s', "set-name", true},
                                       {'V', "verbose"},
                                       {'!', "inhibit-policy-engine"},
                                       {0, "root", true},
                                       {'h', "help"},
                                       {'?', "help"}};
  return all;
}

struct Place {
  std::string type;
  std::string node;            ///< for `status`: the node's name
  cib::edit::PairOwner pairs;  ///< for the others
};

bool is_transient(const tool::Arguments& arguments) {
  const auto lifetime = arguments.value("lifetime", arguments.has("promotion") ? "reboot" : "forever");
  return arguments.value("type") == "status" || (lifetime == "reboot" && !arguments.has("utilization"));
}

/// A node's own: named as one, or asked for in a way that only nodes know.
bool means_node(const tool::Arguments& arguments) {
  for (const auto* name : {"node", "lifetime", "promotion", "utilization"})
    if (arguments.has(name)) return true;
  return false;
}

std::string name_of(const tool::Arguments& arguments) {
  if (!arguments.has("promotion")) return arguments.value("name");
  auto resource = arguments.value("promotion");
  if (resource.empty()) resource = environment("OCF_RESOURCE_INSTANCE");
  return resource.empty() ? "" : "master-" + resource;
}

Result<Place> find_place(const session::Session& session, const tool::Arguments& arguments) {
  const auto& document = session.document();
  const auto name = node_name(session, arguments.value("node"));
  if (is_transient(arguments)) {
    // A configured node that has never joined has no status, and so no value.
    const bool is_configured = !document.section("nodes").find_child_by_attribute("uname", name.c_str()).empty();
    const auto known = transient_value(document, name, "");
    if (!known && (!is_configured || arguments.has("update"))) return pass(known.error());
    return Place{"status", name, {}};
  }
  const auto type = arguments.value("type", means_node(arguments) ? "nodes" : "crm_config");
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
    const auto* block = arguments.has("utilization") ? "utilization" : "instance_attributes";
    place.pairs = cib::edit::node_pairs(document, xml::attribute_or(found, "id"), block);
  }
  place.pairs.set = arguments.value("set-name");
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

/// Returns the attributes that --name, --id and --pattern select. Errors: invalid for a bad pattern.
Result<std::vector<pugi::xml_node>> selected_pairs(const session::Session& session, const Place& place,
                                                   const tool::Arguments& arguments) {
  auto pairs = pairs_in(session, place);
  const auto keep = [&](const char* attribute, const std::string& wanted) {
    if (!wanted.empty()) std::erase_if(pairs, [&](auto pair) { return xml::attribute_or(pair, attribute) != wanted; });
  };
  keep("name", name_of(arguments));
  keep("id", arguments.value("id"));
  if (!arguments.has("pattern")) return pairs;
  const auto pattern = model::Pattern::compile(arguments.value("pattern"));
  if (!pattern) return in_context(pattern.error(), "--pattern");
  std::erase_if(pairs, [&](auto pair) { return !pattern->matches(xml::attribute_or(pair, "name")); });
  return pairs;
}

int query(const Place& place, std::vector<pugi::xml_node> pairs, const tool::Arguments& arguments) {
  const auto print = [&](std::string_view name, std::string_view value) {
    const auto id = arguments.has("id") ? "id=" + arguments.value("id") : "";
    if (arguments.has("quiet"))
      fmt::print("{}\n", value);
    else
      fmt::print("scope={} {} name={} value={}\n", place.type, id, name, value);
  };
  if (pairs.empty() && !arguments.has("default")) {
    fmt::print(stderr, "crm_attribute: Error performing operation: No such device or address\n");
    return exit_no_such_object;
  }
  if (pairs.empty()) print(name_of(arguments), arguments.value("default"));
  if (pairs.size() > 1 && !name_of(arguments).empty()) pairs.resize(1);
  for (const auto& pair : pairs) print(xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value"));
  return exit_ok;
}

/// Returns the edit that sets a permanent attribute. `pairs` are the existing attributes that the options select.
Result<cib::Edit> update_edit(const session::Session& session, Place place, const std::vector<pugi::xml_node>& pairs,
                              const tool::Arguments& arguments) {
  const auto existing = pairs.empty() ? pugi::xml_node() : pairs.front();
  const auto name = existing ? std::string(xml::attribute_or(existing, "name")) : name_of(arguments);
  auto value = arguments.value("update");
  const bool increments = value.starts_with("value+");
  if (increments) value = attributes::resolve(xml::attribute_or(existing, "value"), value);
  // Agents write the same value in every monitor. That needs neither quorum nor a message.
  const bool is_current = !session.live() || session.snapshot().synced;
  if (existing && is_current && xml::attribute_or(existing, "value") == value) return cib::Edit{};
  if (existing) place.pairs.set = xml::attribute_or(existing.parent(), "id");
  auto operations = cib::edit::set_pair(session.document(), place.pairs, name, value);
  if (arguments.has("id") && !existing) {
    if (name.empty() || cib::edit::pair_value(place.pairs, name))
      return fail(ErrorKind::not_found, msg::pacemaker_tool::attribute_id_not_found(arguments.value("id")));
    pugi::xml_document change;
    change.load_string(operations.front().xml.c_str());
    xml::set_attribute(change.select_node("//nvpair").node(), "id", arguments.value("id"));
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

/// Returns the lines that --delete prints for these attributes.
std::string deletion_report(const Place& place, const std::vector<pugi::xml_node>& pairs,
                            const tool::Arguments& arguments) {
  std::string text;
  if (!arguments.has("delete") || arguments.has("quiet")) return text;
  for (const auto& pair : pairs)
    text += fmt::format("Deleted {} {}: id={} name={}\n", place.type,
                        place.type == "status" || place.type == "nodes" ? "attribute" : "option",
                        xml::attribute_or(pair, "id"), xml::attribute_or(pair, "name"));
  return text;
}

/// Sets or deletes an attribute in the configuration. Returns the exit code.
int change_permanent(session::Session& session, const tool::Arguments& arguments) {
  std::string deleted;
  const auto done = session.update("crm_attribute", [&]() -> Result<cib::Edit> {
    const auto place = find_place(session, arguments);
    if (!place) return pass(place.error());
    const auto pairs = selected_pairs(session, *place, arguments);
    if (!pairs) return pass(pairs.error());
    if (arguments.has("update")) return update_edit(session, *place, *pairs, arguments);
    deleted = deletion_report(*place, *pairs, arguments);
    return removal_edit(*place, *pairs);
  });
  if (!done) return report("crm_attribute", done.error());
  fmt::print("{}", deleted);
  return exit_ok;
}

/// Sets or deletes transient attributes. Returns the exit code.
int change_transient(session::Session& session, const Place& place, const std::vector<pugi::xml_node>& pairs,
                     const tool::Arguments& arguments) {
  const auto deleted = session.live() ? std::string() : deletion_report(place, pairs, arguments);
  std::vector<std::string> names;
  if (const auto name = name_of(arguments); !name.empty())
    names.push_back(name);
  else
    for (const auto& pair : pairs) names.emplace_back(xml::attribute_or(pair, "name"));
  const auto value = arguments.has("update") ? std::optional(arguments.value("update")) : std::nullopt;
  for (const auto& name : names)
    if (auto done = session.set_transient(place.node, name, value); !done) return report("crm_attribute", done.error());
  fmt::print("{}", deleted);
  return exit_ok;
}

/// Returns what is wrong with the combination of options, or an empty message.
UserMessage usage_error(const tool::Arguments& arguments) {
  const bool changes = arguments.has("update") || arguments.has("delete");
  const bool has_name = !name_of(arguments).empty();
  if (arguments.has("update") + arguments.has("delete") + arguments.has("query") > 1)
    return msg::pacemaker_tool::conflicting_attribute_commands();
  if (arguments.has("promotion") && !has_name) return msg::pacemaker_tool::promotion_resource_missing();
  if (arguments.has("pattern") && has_name) return msg::pacemaker_tool::name_with_pattern();
  if (arguments.has("pattern") && changes && !is_transient(arguments))
    return msg::pacemaker_tool::pattern_needs_transient();
  const bool selects = has_name || arguments.has("id") || arguments.has("pattern");
  return selects || arguments.has("query") ? UserMessage() : msg::pacemaker_tool::attribute_name_missing();
}

}  // namespace

int crm_attribute(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  if (const auto ended = tool::CommandLine{"crm_attribute", usage, options, exit_usage}.begin(args, arguments))
    return *ended;
  if (const auto error = usage_error(arguments); !error.empty())
    return report_usage_error("crm_attribute", error, usage);
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("crm_attribute", session.error());
  const bool changes = arguments.has("update") || arguments.has("delete");
  if (changes && !is_transient(arguments)) return change_permanent(*session, arguments);
  const auto place = find_place(*session, arguments);
  if (!place) return report("crm_attribute", place.error());
  const auto pairs = selected_pairs(*session, *place, arguments);
  if (!pairs) return report("crm_attribute", pairs.error());
  return changes ? change_transient(*session, *place, *pairs, arguments) : query(*place, *pairs, arguments);
}

int crm_master(const std::vector<std::string>& args) {
  if (args.empty() || args[0] == "--help" || args[0] == "-h") {
    fmt::print(
        "Usage: crm_master [-G | -v SCORE | -D] [-N NODE] [-l reboot|forever]\n"
        "The promotion score of the resource whose agent asks: the same as 'crm_attribute --promotion'.\n");
    return args.empty() ? int{exit_usage} : int{exit_ok};
  }
  std::vector<std::string> all{"--promotion"};
  for (std::size_t i = 0; i < args.size(); ++i) {
    // Its own way to name the resource.
    if ((args[i] == "-r" || args[i] == "--resource") && i + 1 < args.size())
      all[0] = "--promotion=" + args[++i];
    else if (args[i].starts_with("--resource="))
      all[0] = "--promotion=" + args[i].substr(args[i].find('=') + 1);
    else
      all.push_back(args[i]);
  }
  return crm_attribute(all);
}

}  // namespace relevo::cli::pacemaker
