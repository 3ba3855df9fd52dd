// Decodes the node attributes in which the trackers publish priorities and check results.
#include "cli/vip/standing.hpp"

#include "cli/verbs/lookup.hpp"
#include "cli/vip/checks.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::vip {
namespace {

/// Converts the tracker's name for an imported check to display form: `interface-eth0` becomes `interface eth0`.
/// The names of scripts have no such prefix and are unchanged.
std::string imported_name(std::string check) {
  for (const auto* kind : {"interface-", "process-", "file-"})
    if (check.starts_with(kind)) check[std::string_view(kind).size() - 1] = ' ';
  return check;
}

}  // namespace

std::map<std::string, std::string> published(const cib::Document& document, std::string_view name) {
  std::map<std::string, std::string> out;
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto& set : state.child("transient_attributes").children("instance_attributes"))
      for (const auto& pair : set.children("nvpair"))
        if (xml::attribute_or(pair, "name") == name)
          out[std::string(xml::attribute_or(state, "uname"))] = xml::attribute_or(pair, "value");
  return out;
}

std::string moving_id(const cib::Document& document, const std::string& resource) {
  const auto found = verbs::find_resource(document, resource);
  const auto group = found ? verbs::collection_of(*found) : pugi::xml_node();
  return group ? std::string(xml::attribute_or(group, "id")) : resource;
}

std::vector<Standing> standings(const cib::Document& document, const std::string& resource) {
  const auto moving = moving_id(document, resource);
  const bool has_own = !checks_of(document, moving).empty();
  const auto id = has_own ? moving : instance_of(document, moving);
  if (id.empty()) return {};
  const auto worths = published(document, worth::attribute_of(id));
  const auto reasons = published(document, worth::reasons_of(has_own ? worth::own_tracker : worth::import_tracker));
  std::vector<Standing> out;
  for (const auto& server : verbs::node_names(document)) {
    Standing standing{server, std::nullopt};
    if (const auto worth = worths.find(server); worth != worths.end())
      if (const auto number = parse_int(worth->second)) {
        standing.priority = worth::priority_of(*number);
        standing.is_waiting = worth::is_waiting(*number);
      }
    if (const auto text = reasons.find(server); text != reasons.end())
      if (auto all = worth::read_reasons(text->second); all.contains(id)) standing.reasons = std::move(all[id]);
    if (standing.reasons)
      for (auto& part : standing.reasons->parts)
        part.check = has_own ? spoken(script_named(document, part.check)) : imported_name(part.check);
    out.push_back(std::move(standing));
  }
  return out;
}

}  // namespace relevo::cli::vip
