// A manifest has no syntax for a rename. A rename is a new resource, together with an old one that the manifest lacks.
// The apply removes the old one first if the manifest owns it. Otherwise the old one remains, which must be refused.
#include "resmgr/manifest/renames.hpp"

#include <algorithm>

#include "common/message/codes/manifest.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/manifest/state/agent_state.hpp"
#include "resmgr/manifest/state/compare.hpp"
#include "resmgr/manifest/state/running.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/stored_secret.hpp"

namespace relevo::manifest {
namespace {

/// Returns the parent of each member of a group, clone or bundle.
std::map<std::string, std::string> parents_in(const Objects& objects) {
  std::map<std::string, std::string> parents;
  for (const auto& object : objects)
    for (const auto& member : object.element.children(member_tag))
      parents.emplace(member.attribute("id").value(), object.key.name);
  return parents;
}

class RenameChecker {
 public:
  RenameChecker(const Comparison& comparison, const Manifest& manifest, const ApplyOptions& options, Problems& problems)
      : comparison_(comparison),
        manifest_(manifest),
        options_(options),
        problems_(problems),
        new_parents_(parents_in(comparison.new_objects)) {}

  std::vector<std::string> run() {
    std::vector<std::string> unlisted;
    for (const auto& old : comparison_.old_objects) {
      if (old.key.kind != Kind::resource || manifest_.objects.find(old.key) != nullptr) continue;
      if (comparison_.new_objects.find(old.key) != nullptr)
        unlisted.push_back(old.key.name);
      else if (has_tag(old.element, {"primitive"}))
        add_removed(old);
    }
    const auto old_parents = parents_in(comparison_.old_objects);
    for (const auto& id : active_or_enabled(comparison_.new_document, unlisted, options_.now)) {
      const auto& old = *comparison_.old_objects.find({Kind::resource, id});
      if (const auto parent = old_parents.find(id); parent != old_parents.end() && !new_parents_.contains(id))
        refuse(line_of({Kind::resource, parent->second}), msg::manifest::member_left_behind(id, parent->second));
      else if (has_tag(old.element, {"primitive"}))
        unlisted_services_.emplace(service_of(old, comparison_.old_objects), id);
    }
    std::vector<std::string> replacements;
    for (const auto& object : comparison_.new_objects) {
      if (!has_tag(object.element, {"primitive"}) || comparison_.old_objects.find(object.key) != nullptr) continue;
      check_new(object);
      if (removed_agents_.contains(agent_name(object, comparison_.new_objects)))
        replacements.push_back(object.key.name);
    }
    return replacements;
  }

 private:
  [[nodiscard]] std::size_t line_of(const Key& key) const {
    const auto* listed = manifest_.objects.find(key);
    return listed != nullptr ? manifest_.line_of(listed->element) : 0;
  }

  /// --force does not apply, because a second copy can destroy data. For --check, the cause is drift and no mistake.
  void refuse(std::size_t line, const UserMessage& message) {
    if (options_.compare_only) return problems_.warning(line, message);
    problems_.error(line, message);
  }

  void refuse_unless_forced(std::size_t line, const UserMessage& message) {
    edit::EditResult result;
    result.add_forceable_error({comparison_.new_document, options_.force}, message);
    problems_.add(line, result);
  }

  static pugi::xml_node definition_of(const Object& primitive, const Objects& objects) {
    const auto* base = objects.find({Kind::resource, primitive.element.attribute("template").value()});
    return base != nullptr ? base->element : primitive.element;
  }

  static std::string agent_name(const Object& primitive, const Objects& objects) {
    return to_string(edit::agent_of(definition_of(primitive, objects)));
  }

  /// Returns a text that is equal for two primitives that run the same service.
  [[nodiscard]] std::string service_of(const Object& primitive, const Objects& objects) const {
    const auto definition = definition_of(primitive, objects);
    const auto agent = edit::agent_of(definition);
    std::map<std::string, std::string> parameters, identifying;
    for (const auto& element : {primitive.element, definition})
      for (const auto& pair : edit::configured_pairs(element, "instance_attributes")) parameters.insert(pair);
    // The other parameters can change together with the name. One fence device can differ from another in any of them.
    if (options_.load_metadata && model::agent_class(agent.standard).follows_ocf_api)
      if (const auto metadata = options_.load_metadata(agent))
        for (const auto& parameter : metadata->parameters)
          if ((parameter.required || parameter.unique) && parameters.contains(parameter.name))
            identifying.emplace(parameter.name, parameters[parameter.name]);
    auto text = to_string(agent);
    for (const auto& [name, value] : identifying.empty() ? parameters : identifying)
      text += fmt::format(" {}=\"{}\"", name, xml::escape(value));
    if (!parameters.empty() || !model::agent_class(agent.standard).follows_ocf_api) return text;
    // An OCF agent may derive its defaults from the resource name, so only an exact copy in a file of unknown origin
    // counts. A file with known content would own the resource if it had ever listed it.
    return text +
           (comparison_.is_origin_known ? primitive.key.name : canonical_text(primitive.element.child("operations")));
  }

  void add_removed(const Object& old) {
    const auto agent = agent_name(old, comparison_.old_objects);
    removed_agents_.insert(agent);
    for (const auto& [name, value] : edit::configured_pairs(old.element, "meta_attributes"))
      if (name.starts_with(model::secret_attribute_prefix))
        removed_secrets_.emplace(name.substr(model::secret_attribute_prefix.size()), old.key.name);
    for (const auto& name : replication_state_names(old.key.name))
      if (stored_names_.contains(name)) removed_state_.try_emplace(agent, old.key.name, name);
  }

  void check_new(const Object& primitive) {
    const auto& id = primitive.key.name;
    const auto& objects = comparison_.new_objects;
    const auto line = line_of(primitive.key);
    if (!unlisted_services_.empty())
      if (const auto old = unlisted_services_.find(service_of(primitive, objects)); old != unlisted_services_.end())
        refuse(line, msg::manifest::second_copy(id, old->second));
    if (const auto old = removed_state_.find(agent_name(primitive, objects)); old != removed_state_.end())
      refuse_unless_forced(line, msg::manifest::rename_loses_state(old->second.first, id, old->second.second));
    if (removed_secrets_.empty()) return;
    const auto meta = edit::configured_pairs(primitive.element, "meta_attributes");
    for (const auto& name : secret_parameters_of(primitive))
      if (const auto old = removed_secrets_.find(name);
          old != removed_secrets_.end() &&
          edit::value_or(meta, fmt::format("{}{}", model::secret_attribute_prefix, name)).empty())
        refuse_unless_forced(line, msg::manifest::rename_loses_secret(old->second, id, name));
  }

  /// Includes the parameters of its operations, its template and its parents.
  [[nodiscard]] IdSet secret_parameters_of(const Object& primitive) const {
    std::vector owners{primitive.element, definition_of(primitive, comparison_.new_objects)};
    for (auto parent = new_parents_.find(primitive.key.name); parent != new_parents_.end();
         parent = new_parents_.find(parent->second))
      owners.push_back(comparison_.new_objects.find({Kind::resource, parent->second})->element);
    IdSet names;
    for (const auto& owner : owners)
      for (const auto& pair : subtree(owner))
        if (xml::attribute(pair, "value") == model::secret_placeholder) names.emplace(pair.attribute("name").value());
    return names;
  }

  static IdSet attribute_names(const cib::Document& document) {
    IdSet names;
    for (const auto* section : {"nodes", "crm_config"})
      for (const auto& pair : subtree(document.section(section))) names.emplace(pair.attribute("name").value());
    return names;
  }

  const Comparison& comparison_;
  const Manifest& manifest_;
  const ApplyOptions& options_;
  Problems& problems_;
  std::map<std::string, std::string> new_parents_;
  IdSet stored_names_ = attribute_names(comparison_.old_document);
  IdSet removed_agents_;
  std::map<std::string, std::string> unlisted_services_;  ///< the resource, by service_of()
  std::map<std::string, std::string> removed_secrets_;    ///< the resource, by parameter
  /// The resource and the name of its state, by agent.
  std::map<std::string, std::pair<std::string, std::string>> removed_state_;
};

}  // namespace

std::vector<std::string> check_renames(const Comparison& comparison, const Manifest& manifest,
                                       const ApplyOptions& options, Problems& problems) {
  // An invalid manifest can have a cycle of parents, and the scheduler must not read its result.
  if (problems.error_count() != 0) return {};
  return RenameChecker(comparison, manifest, options, problems).run();
}

}  // namespace relevo::manifest
