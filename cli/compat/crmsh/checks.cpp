// Compares parameters with agent metadata, and looks up the nodes, devices and tag members that objects name.
#include "cli/compat/crmsh/checks.hpp"

#include <map>

#include "cli/compat/crmsh/language/resource_state.hpp"
#include "cli/compat/crmsh/language/show.hpp"
#include "cli/compat/crmsh/preferences.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/fence_devices.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/metadata/fence_agents.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/metadata/services.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/unsupported_agents.hpp"

namespace relevo::cli::crmsh {
namespace {

Element follow_reference(const cib::Document& document, Element element) {
  return element.attribute("id-ref") ? xml::find(document.configuration(), element.name(), attr(element, "id-ref"))
                                     : element;
}

void check_parameters(const cib::Document& document, Element primitive, edit::EditResult& result) {
  const auto agent = edit::agent_of(primitive);
  if (!model::agent_class(agent.standard).follows_ocf_api) return;
  const auto id = name_of(primitive);
  const auto described = metadata_of(agent);
  // The agent may be installed only on other nodes.
  if (!described) return add_finding(result, Severity::doubtful, msg::general::context(id, described.error().reason));
  auto given = parameters_of(document, primitive);
  Words known;
  for (const auto& parameter : described->parameters) {
    known.push_back(parameter.name);
    if (given.erase(parameter.name) == 0 && parameter.required && !parameter.deprecated &&
        parameter.default_value.empty())
      add_finding(result, Severity::broken, msg::crm::parameter_required(id, parameter.name));
  }
  for (const auto& [name, value] : given)
    if (!name.starts_with("trace_") && name != "OCF_CHECK_LEVEL")
      add_finding(result, Severity::doubtful,
                  msg::crm::parameter_unknown(id, name, edit::suggestion_suffix(name, known)));
}

void check_properties(const cib::Document& before, const cib::Document& after, Element set, bool is_live,
                      edit::EditResult& result) {
  const auto old_set = xml::child(before.section("crm_config"), set.name(), attr(set, "id"));
  for (const auto pair : children_of(set, "nvpair")) {
    const auto name = attr(pair, "name"), value = attr(pair, "value");
    if (value.empty() || attr(old_set.find_child_by_attribute("name", name.c_str()), "value") == value) continue;
    // A dump contains the properties that Pacemaker writes itself.
    if (edit::cluster_maintained_properties().contains(name) &&
        model::find_option(model::cluster_options(), name) == nullptr)
      continue;
    // Some agents keep their own settings in properties.
    if (model::find_option(model::cluster_options(), name) == nullptr) {
      result.warnings.push_back(
          msg::crm::property_unknown(name, edit::suggestion_suffix(name, model::names_of(model::cluster_options()))));
      continue;
    }
    const auto checked = edit::set_properties({after, false, is_live}, {{name, value}});
    result.warnings.insert(result.warnings.end(), checked.warnings.begin(), checked.warnings.end());
    for (const auto& error : checked.errors) add_finding(result, Severity::broken, edit::without_force_hint(error));
  }
}

void check_named_objects(const cib::Document& document, Element object, edit::EditResult& result) {
  const auto missing = [&](const std::string& name) {
    return msg::general::context(name_of(object), msg::crm::object_missing(name));
  };
  const auto check_node = [&](const std::string& name) {
    if (!name.empty() && !has_word(edit::node_names(document), name)) result.warnings.push_back(missing(name));
  };
  check_node(attr(object, "node"));
  for (const auto level : children_of(object, "fencing-level")) {
    check_node(attr(level, "target"));
    for (const auto& device : split(attr(level, "devices"), ','))
      if (device != "watchdog" && !edit::find_resource(document, device)) result.warnings.push_back(missing(device));
  }
  for (const auto member : children_of(object, "obj_ref"))
    if (!find_object(document, name_of(member))) result.warnings.push_back(missing(name_of(member)));
}

void check_constraint(const cib::Document& document, Element object, edit::EditResult& result) {
  if (object.attribute("node-attribute") && object.child("resource_set"))
    add_finding(result, Severity::broken, msg::crm::node_attribute_with_sets(name_of(object)));
  if (attr(object, "loss-policy") == "fence" && !cib::bool_option(document, "stonith-enabled"))
    add_finding(result, Severity::broken, msg::crm::loss_policy_needs_fencing(name_of(object)));
}

void check_promotable_members(Element clone, edit::EditResult& result) {
  if (!is_promotable(clone)) return;
  for (const auto primitive : edit::primitives_in(clone))
    if (const auto agent = edit::agent_of(primitive);
        !agent.standard.empty() && !model::agent_class(agent.standard).is_promotable)
      add_finding(result, Severity::broken,
                  msg::resource_edit::clone_option_needs_ocf("promotable", name_of(primitive), edit::to_string(agent)));
}

void prepare_fence_device(edit::Draft& draft, Element device, bool is_live, edit::EditResult& result) {
  const auto described = metadata_of(edit::agent_of(device));
  if (!described && is_live && model::is_glue_plugin(attr(device, "type")))
    result.add_error(msg::general::context(name_of(device), described.error().reason));
  if (!described || !state_pairs(device, "provides").empty()) return;
  if (const auto meta = edit::with_unfencing({}, *described); !meta.empty())
    edit::update_block(draft, device, "meta_attributes", meta);
}

}  // namespace

std::map<std::string, std::string> parameters_of(const cib::Document& document, Element primitive) {
  std::map<std::string, std::string> values;
  for (const auto owner :
       {primitive, cib::ResourceView(primitive).template_element(), primitive.parent(), primitive.parent().parent()})
    for (const auto set : children_of(owner, "instance_attributes"))
      for (const auto pair : children_of(follow_reference(document, set), "nvpair"))
        if (const auto target = follow_reference(document, pair))
          values.emplace(attr(pair.attribute("name") ? pair : target, "name"), attr(target, "value"));
  return values;
}

Result<edit::AgentMetadata> metadata_of(const edit::Agent& agent) {
  static std::map<std::string, Result<edit::AgentMetadata>> cache;
  const auto name = edit::to_string(agent);
  if (!cache.contains(name))
    cache.emplace(name, model::is_fence_class(agent.standard) ? metadata::fence_agent_metadata(agent)
                                                              : metadata::ask_agent(agent));
  return cache.at(name);
}

void add_finding(edit::EditResult& result, Severity severity, const UserMessage& what) {
  const auto mode = is_enabled("force") ? "relaxed" : preference("check_mode");
  if (mode == "strict" || (mode == "default" && severity == Severity::broken))
    result.add_error(msg::crm::forceable(what));
  else
    result.warnings.push_back(what);
}

void check_changes(const cib::Document& before, const cib::Document& after, bool is_live, edit::EditResult& result) {
  for (const auto object : select_objects(after, before, {"changed"}).value_or(Elements())) {
    if (has_tag(object, {"primitive"})) check_parameters(after, object, result);
    if (has_tag(object, {"clone", "master"})) check_promotable_members(object, result);
    if (has_tag(object, {"cluster_property_set"})) check_properties(before, after, object, is_live, result);
    check_named_objects(after, object, result);
    check_constraint(after, object, result);
  }
}

void prepare_new_resources(const cib::Document& before, edit::Draft& draft, bool is_live, edit::EditResult& result) {
  IdSet known;
  for (const auto object : objects_of(before)) known.insert(key_of(object));
  for (const auto object : objects_of(draft.document())) {
    if (!object.attribute("class") || known.contains(key_of(object))) continue;
    const auto agent = edit::agent_of(object);
    if (model::is_fence_class(agent.standard)) prepare_fence_device(draft, object, is_live, result);
    for (const auto& warning :
         {model::why_agent_is_unsupported(agent.standard, agent.provider, agent.type),
          is_live ? metadata::enabled_service_warning(agent.standard, agent.type) : UserMessage()})
      if (!warning.empty()) result.warnings.push_back(warning);
  }
}

}  // namespace relevo::cli::crmsh
