// Existing objects keep their position and their nested IDs. New objects follow in the order of the manifest.
#include "resmgr/manifest/merge.hpp"

#include <algorithm>

#include "common/message/codes/manifest.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/properties.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/manifest/ids.hpp"
#include "resmgr/manifest/state/compare.hpp"
#include "resmgr/manifest/state/references.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/score.hpp"
#include "resmgr/model/stored_secret.hpp"

namespace relevo::manifest {
namespace {

bool uses_stored_secret(const pugi::xml_node& resource, std::string_view attribute) {
  const auto parameter = attribute.substr(model::secret_attribute_prefix.size());
  return std::ranges::any_of(edit::configured_pairs(resource, "instance_attributes"), [&](const auto& pair) {
    return pair.first == parameter && pair.second == model::secret_placeholder;
  });
}

class Merger {
 public:
  Merger(const Objects& current, const Manifest& manifest, const Ownership& ownership, const AgentState& state,
         const ApplyOptions& options, Problems& problems)
      : stored_(current),
        state_(state),
        current_(state.without_values(current)),
        manifest_(manifest),
        ownership_(ownership),
        options_(options),
        problems_(problems),
        given_ids_(defined_ids(manifest.objects)) {}

  Objects run() && {
    const auto& wanted = manifest_.objects;
    // The listed sets of a section fill the positions of the existing ones, in the order of the manifest.
    // That order is ignored unless it affects a value, because other YAML tools sort the keys of a map.
    std::map<Kind, std::deque<const Object*>> sets;
    for (const auto kind : extra_set_kinds)
      if (has_significant_order(wanted, kind) || has_significant_order(current_, kind)) sets.try_emplace(kind);
    for (const auto& object : wanted)
      if (sets.contains(object.key.kind)) sets[object.key.kind].push_back(&object);
    for (const auto& old : current_) {
      if (const auto* listed = wanted.find(old.key); listed == nullptr) {
        add_unlisted(old);
      } else if (sets.contains(old.key.kind)) {
        add_listed(*sets[old.key.kind].front());
        sets[old.key.kind].pop_front();
      } else {
        add_listed(*listed);
      }
    }
    for (const auto& object : wanted)
      if (result_.find(object.key) == nullptr) add_listed(object);
    add_empty_main_set(Kind::resource_defaults, Kind::resource_defaults_set);
    add_empty_main_set(Kind::operation_defaults, Kind::operation_defaults_set);
    auto complete = with_state();
    auto taken = defined_ids(complete);
    for (const auto& object : complete) generate_ids(object, taken);
    return complete;
  }

 private:
  [[nodiscard]] Objects with_state() const {
    Objects complete;
    for (const auto& object : result_) {
      const auto* stored = stored_.find(object.key);
      if (stored != nullptr && xml::equal(current_.find(object.key)->element, object.element))
        state_.update_record(complete.add(*stored));
      else if (const auto& added = complete.add(object); stored != nullptr)
        state_.copy_values(*stored, added);
    }
    return complete;
  }

  [[nodiscard]] bool is_removed(const Object& old) const {
    const auto& key = old.key;
    if (key.kind == Kind::record || is_permanent(key.kind) || manifest_.objects.find(key) != nullptr) return false;
    if (is_state_object(old)) return false;
    return ownership_.owns(key) || manifest_.exported.contains(key) || (options_.prune && is_prunable(old));
  }

  /// Returns whether a shared setting that the manifest does not list remains.
  [[nodiscard]] bool keeps_setting(const Key& key, const std::string& setting, std::string_view name) const {
    if (is_maintained_by_cluster(key.kind, name)) return true;
    return !ownership_.owns(key, setting) && !manifest_.exported.contains(key, setting) &&
           (!options_.prune || is_operational_setting(name));
  }

  void add_unlisted(const Object& old) {
    if (is_removed(old)) {
      // An agent may use the same property set as the administrator.
      if (old.key.kind == Kind::property_set && !state_.values_in(*stored_.find(old.key)).empty())
        pugi::xml_node(result_.add(old).element).remove_children();
      return;
    }
    if (const auto* resource = current_.find({Kind::resource, old.element.attribute("rsc").value()});
        is_temporary_constraint(old.key) && resource != nullptr && is_removed(*resource))
      return;
    const auto& kept = result_.add(old);
    if (is_permanent(old.key.kind))
      remove_shared_settings(kept, [&](const std::string& setting, std::string_view name) {
        return !keeps_setting(old.key, setting, name);
      });
  }

  void add_listed(const Object& listed) {
    pugi::xml_document holder;
    const Object wanted{listed.key, holder.append_copy(listed.element)};
    const auto* old = current_.find(listed.key);
    // The ID of a cluster node comes from cluster.conf. The ID of any other node is its name.
    if (listed.key.kind == Kind::node)
      xml::set_attribute(wanted.element, "id", old != nullptr ? old->element.attribute("id").value() : listed.key.name);
    add_secrets(wanted, old);
    result_.add(old == nullptr || complete_from(*old, wanted) ? wanted : *old);
  }

  /// Gives `wanted` the IDs and the remaining shared settings of `old`. Returns false if both have the same meaning.
  [[nodiscard]] bool complete_from(const Object& old, const Object& wanted) const {
    const auto listed = shared_settings(wanted);
    auto kept = shared_settings(old);
    std::erase_if(kept, [&](const auto& setting) {
      const std::string_view name = setting.second.front().attribute("name").value();
      const bool is_obsolete_secret = name.starts_with(model::secret_attribute_prefix) &&
                                      uses_stored_secret(old.element, name) &&
                                      !uses_stored_secret(wanted.element, name);
      return listed.contains(setting.first) || is_obsolete_secret || !keeps_setting(old.key, setting.first, name);
    });
    pugi::xml_document holder;
    const Object compared{old.key, holder.append_copy(old.element)};
    remove_shared_settings(compared,
                           [&](const std::string& setting, std::string_view) { return kept.contains(setting); });
    IdSet own_ids;
    for (const auto& element : subtree(wanted.element)) own_ids.emplace(element.attribute("id").value());
    if (canonical_text(compared.element, own_ids) == canonical_text(wanted.element, own_ids)) return false;
    inherit_ids(wanted.element, compared.element, given_ids_);
    for (const auto& [setting, pairs] : kept) copy_shared_setting(pairs, wanted);
    return true;
  }

  /// Adds the meta attribute of each changed secret. complete_from() keeps those of the others.
  void add_secrets(const Object& wanted, const Object* old) {
    const auto files = manifest_.secrets.find(wanted.key);
    if (files == manifest_.secrets.end()) return;
    const auto stored = old != nullptr ? edit::configured_pairs(old->element, "meta_attributes") : edit::Pairs();
    auto resource = wanted.element;
    for (const auto& [parameter, path, line] : files->second) {
      const auto name = fmt::format("{}{}", model::secret_attribute_prefix, parameter);
      const auto value = options_.load_secret
                             ? options_.load_secret(resource, parameter, path)
                             : Result<std::string>(fail(msg::manifest::secret_file_refused(parameter)));
      if (!value) problems_.error(line, value.error().reason);
      if (!value || *value == edit::value_or(stored, name)) continue;
      auto set = resource.find_child(
          [](const auto& child) { return has_tag(child, {"meta_attributes"}) && is_plain_set(child); });
      const auto pair = (set ? set : resource.append_child("meta_attributes")).append_child("nvpair");
      xml::set_attribute(pair, "name", name);
      xml::set_attribute(pair, "value", *value);
    }
  }

  /// Without a main set in front of it, a plain named set would be read as the main set next time.
  void add_empty_main_set(Kind main, Kind extra) {
    const auto first =
        std::find_if(result_.begin(), result_.end(), [&](const Object& object) { return object.key.kind == extra; });
    if (first != result_.end() && is_plain_set(first->element) && result_.find({main}) == nullptr)
      result_.add({main}, "meta_attributes");
  }

  const Objects& stored_;
  const AgentState& state_;
  Objects current_;  ///< `stored_` without the state
  const Manifest& manifest_;
  const Ownership& ownership_;
  const ApplyOptions& options_;
  Problems& problems_;
  IdSet given_ids_;
  Objects result_;
};

}  // namespace

bool is_maintained_by_cluster(Kind kind, std::string_view name) {
  if (kind == Kind::properties) return edit::cluster_maintained_properties().contains(std::string(name));
  return kind == Kind::resource && name.starts_with(model::secret_attribute_prefix);
}

bool has_significant_order(const Objects& objects, Kind kind) {
  std::map<std::pair<std::int64_t, std::string>, const Object*> first_sets;
  for (const auto& set : objects) {
    if (set.key.kind != kind) continue;
    if (set.element.attribute("id-ref")) return true;
    const auto score = model::parse_score(xml::attribute_or(set.element, "score", "0")).value_or(model::Score());
    for (const auto& pair : set.element.children("nvpair")) {
      const std::string name(model::canonical_name(pair.attribute("name").value()));
      if (pair.attribute("id-ref") || first_sets.try_emplace({score.value, name}, &set).first->second != &set)
        return true;
    }
  }
  return false;
}

void ignore_state(Manifest& manifest, const Objects& current, const AgentState& state, Problems& problems) {
  std::set<Key> ignored;
  IdSet reported;
  const auto report = [&](const pugi::xml_node& element, const std::string& name) {
    if (reported.insert(name).second) problems.warning(manifest.line_of(element), msg::manifest::state_ignored(name));
  };
  for (const auto& object : manifest.objects) {
    const auto* old = current.find(object.key);
    if (object.key.kind == Kind::resource && old == nullptr) continue;
    const auto values = state.values_in(object);
    for (const auto& pair : values) report(pair, pair.attribute("name").value());
    state.remove_values(object);
    if (object.key.kind == Kind::property_set && !values.empty() && is_state_object(object)) ignored.insert(object.key);
    // An export omits the nested IDs by which a constraint of DRBD may be recognized.
    if (object.key.kind == Kind::constraint && (is_state_object(object) || (old != nullptr && is_state_object(*old)))) {
      report(object.element, object.key.name);
      ignored.insert(object.key);
    }
  }
  manifest.objects.remove(ignored);
}

Objects merge(const Objects& current, const Manifest& manifest, const Ownership& ownership, const AgentState& state,
              const ApplyOptions& options, Problems& problems) {
  return Merger(current, manifest, ownership, state, options, problems).run();
}

}  // namespace relevo::manifest
