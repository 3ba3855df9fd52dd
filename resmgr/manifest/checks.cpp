// Runs the checks of resmgr/cib and resmgr/edit, and finds the line of the manifest for each finding.
#include "resmgr/manifest/checks.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/manifest.hpp"
#include "common/message/codes/model.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/cib/sections.hpp"
#include "resmgr/cib/validate.hpp"
#include "resmgr/edit/clones.hpp"
#include "resmgr/edit/defaults.hpp"
#include "resmgr/edit/fence_devices.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/operations.hpp"
#include "resmgr/edit/parameters.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/edit/unsupported.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/manifest/merge.hpp"
#include "resmgr/manifest/state/agent_state.hpp"
#include "resmgr/manifest/state/compare.hpp"
#include "resmgr/manifest/state/references.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/meta_attributes.hpp"
#include "resmgr/model/stored_secret.hpp"

namespace relevo::manifest {
namespace {

/// Returns the same text for all spellings of an address.
std::string address_key(const std::string& text) {
  const auto address = parse_ip(text);
  return address ? to_string(*address) : text;
}

class ResultChecker {
 public:
  ResultChecker(const Comparison& comparison, const Manifest& manifest, const ApplyOptions& options, Problems& problems)
      : comparison_(comparison),
        manifest_(manifest),
        options_(options),
        problems_(problems),
        context_{comparison.new_document, options.force, options.live},
        invalid_(manifest.invalid),
        nodes_(edit::node_names(comparison.new_document)) {
    for (auto& address : edit::virtual_addresses(comparison.old_document)) old_addresses_.insert(std::move(address));
    for (const auto& address : edit::virtual_addresses(comparison.new_document)) ++address_uses_[address_key(address)];
  }

  void run() {
    const auto& objects = comparison_.new_objects;
    for (const auto& object : objects)
      for (const auto& pair : edit::configured_pairs(object.element, "instance_attributes")) ++parameter_uses_[pair];
    std::vector<std::string> names;
    for (const auto& object : objects)
      if (object.key.kind == Kind::resource || object.key.kind == Kind::tag || object.key.kind == Kind::acl_role)
        names.push_back(object.key.name);
    for (const auto& broken : broken_references(objects, comparison_.old_objects)) report_reference(broken, names);
    for (const auto& object : manifest_.objects) {
      if (problems_.error_count() > Problems::max_errors) break;
      const auto* old = comparison_.old_objects.find(object.key);
      if (old == nullptr || !xml::equal(old->element, objects.find(object.key)->element))
        check_object(object, old != nullptr ? old->element : pugi::xml_node());
    }
    if (problems_.error_count() == 0) check_whole_document();
  }

 private:
  void add_forceable(std::size_t line, const UserMessage& message) {
    edit::EditResult result;
    result.add_forceable_error(context_, message);
    problems_.add(line, result);
  }

  void report_reference(const BrokenReference& broken, const std::vector<std::string>& names) {
    const auto& [owner, reference, problem] = broken;
    if (has_tag(reference.element, {member_tag})) invalid_.insert(owner);
    if (problems_.error_count() > Problems::max_errors) return;
    const auto* listed = manifest_.objects.find(owner);
    if (is_drbd_constraint(*comparison_.new_objects.find(owner)))
      return problems_.error(0, msg::manifest::fenced_by_drbd(reference.id, owner.name));
    if (listed == nullptr) return problems_.error(0, msg::manifest::still_referenced(owner.name, reference.id));
    const auto uses = references_in(listed->element);
    const auto use = std::ranges::find(uses, reference.id, &Reference::id);
    const auto line =
        use == uses.end() ? manifest_.line_of(listed->element) : manifest_.line_of(use->element, use->attribute);
    if (problem == BrokenReference::Problem::invalid_member)
      return problems_.error(line, msg::manifest::invalid_member(owner.name, reference.id));
    if (problem == BrokenReference::Problem::repeated_member)
      return problems_.error(line, msg::manifest::repeated_member(reference.id));
    const auto message =
        msg::manifest::undefined_reference(owner.name, reference.id, problems_.suggestion(reference.id, names));
    // The CIB accepts these references.
    if (owner.kind == Kind::tag || owner.kind == Kind::fencing_level || owner.kind == Kind::acl_role)
      return add_forceable(line, message);
    problems_.error(line, message);
  }

  void check_object(const Object& object, const pugi::xml_node& old) {
    const auto kind = object.key.kind;
    const auto element = object.element;
    if (!invalid_.contains(object.key)) check_schema(object);
    check_pairs(object, old);
    if (kind == Kind::node && !old && xml::attribute_or(element, "type", "member") == "member")
      problems_.error(manifest_.line_of(element),
                      unknown_node(object.key.name, edit::node_names(comparison_.old_document)));
    if (kind == Kind::constraint) check_node_name(element, "node");
    if (kind == Kind::fencing_level) check_level(element);
    if (has_tag(element, {"clone"}) && !invalid_.contains(object.key)) check_clone(object);
    if (kind != Kind::resource) return;
    if (canonical_text(element.child("operations")) != canonical_text(old.child("operations")))
      check_operations(element);
    if (has_tag(element, {"primitive"}) && element.attribute("class") && !invalid_.contains(object.key))
      check_primitive(object, old);
  }

  void check_schema(const Object& object) {
    const auto written = comparison_.new_elements.find(object.key);
    if (written == comparison_.new_elements.end()) return;
    const auto element = written->second;
    const auto line = manifest_.line_of(object.element);
    cib::IdTable ids(xml::attribute(context_.document.root(), "validate-with") != "none");
    if (const auto valid = cib::check_element(element, cib::type_named(schema_type(element.name())), &ids); !valid) {
      // A member reports its own mistakes.
      for (auto at = valid.error().node; at != element; at = at.parent())
        if (may_contain(at.parent(), at)) return;
      invalid_.insert(object.key);
      return problems_.error(line, msg::general::context(element.attribute("id").value(), valid.error().message));
    }
    if (!element.attribute("rsc-pattern") && !element.attribute("target-pattern") && object.key.kind != Kind::acl_role)
      return;
    const cib::Document alone;
    auto copy = cib::ensure_section(alone.root(), section_of(object.key.kind)).append_copy(element);
    if (object.key.kind != Kind::acl_role) copy.remove_children();
    for (const auto& violation : cib::limit_violations(alone)) problems_.error(line, violation);
  }

  /// Checks the properties and meta attributes that have a new value.
  void check_pairs(const Object& object, const pugi::xml_node& old) {
    IdSet unchanged;
    for (const auto& pair : subtree(old))
      if (has_tag(pair, {"nvpair"})) unchanged.insert(canonical_text(pair));
    for (const auto& pair : subtree(object.element)) {
      if (problems_.error_count() > Problems::max_errors) return;
      if (!has_tag(pair, {"nvpair"}) || unchanged.contains(canonical_text(pair))) continue;
      problems_.add(manifest_.line_of(pair),
                    check_pair(object, pair.parent(), pair.attribute("name").value(), pair.attribute("value").value()));
    }
  }

  [[nodiscard]] edit::EditResult check_pair(const Object& object, const pugi::xml_node& set, const std::string& name,
                                            const std::string& value) const {
    const auto kind = object.key.kind;
    const bool is_meta = kind == Kind::resource && has_tag(set, {"meta_attributes"}) && set.parent() == object.element;
    edit::EditResult result;
    if (is_maintained_by_cluster(kind, name)) {
      result.add_error(msg::manifest::reserved_name(name));
    } else if (value.empty()) {
      return result;
    } else if (kind == Kind::properties) {
      return edit::set_properties(context_, {{name, value}});
    } else if (has_tag(set, {"utilization"}) && !parse_int(trim(value))) {
      result.add_forceable_error(context_, msg::edit::utilization_not_integer(name, value));
    } else if (is_meta || kind == Kind::resource_defaults || kind == Kind::resource_defaults_set) {
      edit::warn_about_meta({{name, value}}, result);
      // The scheduler ignores the case of a value such as `stopped`.
      const auto* option = model::find_option(model::meta_attributes(), name);
      if (option != nullptr && std::ranges::count(split(to_lower(option->choices), '|'), to_lower(value)) != 0)
        return result;
    } else if (kind == Kind::operation_defaults || kind == Kind::operation_defaults_set) {
      result = edit::update_defaults({empty_}, edit::DefaultsKind::operations, {{name, value}});
    }
    // pcs only warns about an invalid value. An apply often runs unattended, so it refuses the value.
    for (const auto& warning : std::exchange(result.warnings, {})) {
      if (warning.is_any_of({msg::model::invalid_value, msg::model::invalid_choice}))
        result.add_forceable_error(context_, warning);
      else if (!warning.is(msg::edit::defaults_do_not_override))
        result.warnings.push_back(warning);
    }
    return result;
  }

  /// A removed property returns to its default, which can be as harmful as a new value.
  void check_removed_properties() {
    const auto remaining = edit::properties(context_.document);
    for (const auto& [name, value] : edit::properties(comparison_.old_document))
      if (const auto* option = model::find_option(model::cluster_options(), name);
          option != nullptr && option->has_effect && !remaining.contains(name) && !option->default_value.empty() &&
          value != option->default_value)
        problems_.add(0, edit::set_properties(context_, {{name, std::string(option->default_value)}}));
  }

  void check_level(const pugi::xml_node& level) {
    check_node_name(level, "target");
    for (const auto& id : split(level.attribute("devices").value(), ','))
      if (const auto* device = comparison_.new_objects.find({Kind::resource, id});
          device != nullptr && !device->element.attribute("template") &&
          !model::is_fence_class(xml::attribute_or(device->element, "class")))
        add_forceable(manifest_.line_of(level, "devices"), msg::edit::fence_devices_missing(id));
  }

  void check_clone(const Object& clone) {
    const auto written = comparison_.new_elements.find(clone.key);
    if (written == comparison_.new_elements.end() || !options_.load_metadata) return;
    edit::EditResult result;
    edit::check_clone_options(context_, written->second, edit::configured_pairs(clone.element, "meta_attributes"),
                              options_.load_metadata, result);
    const auto line = manifest_.line_of(clone.element);
    for (const auto& error : result.errors) add_forceable(line, edit::without_force_hint(error));
    for (const auto& warning : result.warnings) problems_.warning(line, warning);
  }

  [[nodiscard]] UserMessage unknown_node(std::string_view name, const std::vector<std::string>& known) const {
    return msg::manifest::unknown_node(name, problems_.suggestion(name, known), join(known, ", "));
  }

  void check_node_name(const pugi::xml_node& element, const char* attribute) {
    const auto name = xml::attribute(element, attribute);
    if (!name || nodes_.empty() ||
        std::ranges::any_of(nodes_, [&](const auto& node) { return equals_ignoring_case(node, *name); }))
      return;
    // The search reads all resources, so it is made once for each name.
    const auto [is_remote, is_new] = remote_names_.try_emplace(std::string(*name));
    if (is_new) is_remote->second = edit::is_remote_node(context_.document, *name);
    if (!is_remote->second) add_forceable(manifest_.line_of(element, attribute), unknown_node(*name, nodes_));
  }

  /// The schema has checked the other options of each operation.
  void check_operations(const pugi::xml_node& resource) {
    edit::OperationSpecs operations;
    for (const auto& operation : resource.child("operations").children("op")) {
      for (const auto* name : {"interval", "timeout", "start-delay"})
        if (const auto value = xml::attribute(operation, name); value && !parse_duration(*value))
          add_forceable(manifest_.line_of(operation, name), edit::invalid_duration_message(name, *value));
      if (const auto name = operation.attribute("name"))
        operations.push_back({name.value(), {{"interval", operation.attribute("interval").value()}}});
    }
    const auto metadata = metadata_of(resource);
    edit::EditResult result;
    edit::check_operations({context_.document}, metadata ? &*metadata : nullptr, operations, result);
    for (const auto& error : result.errors)
      add_forceable(manifest_.line_of(resource.child("operations").first_child()), edit::without_force_hint(error));
  }

  [[nodiscard]] Result<edit::AgentMetadata> metadata_of(const pugi::xml_node& resource) const {
    if (!options_.load_metadata || !resource.attribute("class")) return fail(UserMessage());
    return options_.load_metadata(edit::agent_of(resource));
  }

  void check_primitive(const Object& object, const pugi::xml_node& old) {
    const auto element = object.element;
    const auto& id = object.key.name;
    const auto agent = edit::agent_of(element);
    const bool is_new = !old || edit::agent_of(old) != agent;
    auto parameters = edit::configured_pairs(element, "instance_attributes");
    const auto old_parameters = edit::configured_pairs(old, "instance_attributes");
    const auto meta = edit::configured_pairs(comparison_.new_objects.find(object.key)->element, "meta_attributes");
    auto metadata = metadata_of(element);
    if (metadata && model::is_fence_class(agent.standard) && edit::with_unfencing(meta, *metadata) != meta)
      add_forceable(manifest_.line_of(element), msg::manifest::unfencing_missing(id));
    if (!is_new && std::ranges::is_permutation(parameters, old_parameters)) return;

    edit::EditResult about_agent, result;
    if (is_new) edit::check_agent_is_supported(context_, agent, about_agent);
    if (!metadata && options_.load_metadata) about_agent.add_forceable_error(context_, metadata.error().reason);
    problems_.add(manifest_.line_of(element, "type"), about_agent);
    std::erase_if(parameters, [](const auto& pair) { return pair.second.empty(); });
    if (metadata) {
      // The search for a duplicate reads all resources, so it is skipped for a value that occurs only once.
      for (auto& parameter : metadata->parameters)
        parameter.unique =
            parameter.unique && parameter_uses_[{parameter.name, edit::value_or(parameters, parameter.name)}] > 1;
      edit::check_parameters(context_, id, agent, *metadata, parameters, true, result);
    }
    for (const auto& [name, value] : parameters)
      if (value == model::secret_placeholder && !manifest_.secrets.contains(object.key) &&
          edit::value_or(meta, fmt::format("{}{}", model::secret_attribute_prefix, name)).empty())
        result.warnings.push_back(msg::manifest::secret_not_stored(id, name));
    std::erase_if(parameters, [](const auto& pair) { return pair.second == model::secret_placeholder; });
    edit::check_parameters_are_supported(context_, agent, parameters, result);
    // The cluster itself would answer the probe for an address that it already has.
    const auto address = edit::value_or(parameters, "ip");
    const auto probe = old_addresses_.contains(address) ? edit::AddressProbe() : options_.probe;
    // The search for a duplicate reads all resources, so an address that occurs once is checked against an empty CIB.
    const edit::EditContext alone{empty_, options_.force, options_.live};
    edit::check_address(address_uses_[address_key(address)] > 1 ? context_ : alone, id, agent, parameters, probe,
                        result);
    const auto set = element.child("instance_attributes");
    problems_.add(manifest_.line_of(set ? set : element), result);
  }

  /// Finds duplicate IDs and references to an element of the wrong type.
  void check_whole_document() {
    check_removed_properties();
    edit::EditResult result;
    edit::warn_if_no_fence_device_remains(comparison_.old_document, context_.document, result);
    problems_.add(0, result);
    const auto valid = cib::check_document(context_.document.root());
    if (valid) return;
    std::size_t line = 0;
    for (auto at = valid.error().node; at && line == 0; at = at.parent())
      for (const auto& [key, element] : comparison_.new_elements)
        if (const auto* listed = element == at ? manifest_.objects.find(key) : nullptr)
          line = manifest_.line_of(listed->element);
    problems_.error(line, cib::to_error(valid.error()).reason);
  }

  const Comparison& comparison_;
  const Manifest& manifest_;
  const ApplyOptions& options_;
  Problems& problems_;
  edit::EditContext context_;
  std::set<Key> invalid_;
  std::map<std::pair<std::string, std::string>, int> parameter_uses_;  ///< by name and value
  std::vector<std::string> nodes_;
  IdSet old_addresses_;
  std::map<std::string, int> address_uses_;   ///< by address_key()
  std::map<std::string, bool> remote_names_;  ///< whether a name is that of a remote or guest node
  cib::Document empty_;
};

}  // namespace

void check_result(const Comparison& comparison, const Manifest& manifest, const ApplyOptions& options,
                  Problems& problems) {
  ResultChecker(comparison, manifest, options, problems).run();
}

}  // namespace relevo::manifest
