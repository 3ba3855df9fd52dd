// Compares the settings of objects by their paths, such as `resources.vip.params.ip`.
#include "resmgr/manifest/differences.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/manifest.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/manifest/writer.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::manifest {
namespace {

using SettingPath = std::vector<std::string>;
using SettingValues = std::map<SettingPath, std::string>;

void collect_settings(const Value& value, const SettingPath& path, SettingValues& settings) {
  if (value.is_text()) {
    settings[path] = value.text;
  } else if (value.is_list() && std::ranges::all_of(value.items, &Value::is_text)) {
    for (const auto& item : value.items) settings[path] += (&item == value.items.data() ? "" : ", ") + item.text;
  } else {
    for (std::size_t i = 0; i < value.items.size(); ++i) {
      auto nested = path;
      nested.push_back(value.is_map() ? value.items[i].key : std::to_string(i + 1));
      collect_settings(value.items[i], nested, settings);
    }
  }
}

SettingValues settings_of(const Object& object) {
  SettingValues settings;
  collect_settings(to_value(object, Layout::uniform), {}, settings);
  return settings;
}

std::string manifest_path(const Object& object) {
  const auto& section = section_for(object);
  std::vector<std::string> parts{std::string(section.parent), std::string(section.key), object.key.name};
  std::erase(parts, "");
  return join(parts, ".");
}

class DifferenceList {
 public:
  explicit DifferenceList(const edit::MetadataLoader& load_metadata) : load_metadata_(load_metadata) {}

  void add(const Object& object, UserMessage message, std::string setting = {}) {
    differences.push_back({object.key.name, std::move(setting), std::move(message)});
  }

  void compare(const Object& old, const Objects& old_list, const Object& wanted, const Objects& new_list) {
    const auto count = differences.size();
    auto before = settings_of(old), after = settings_of(wanted);
    auto shown_before = visible_settings(old, old_list), shown_after = visible_settings(wanted, new_list);
    const auto name_of = [&](const SettingPath& path) { return manifest_path(wanted) + "." + join(path, "."); };
    for (const auto& [path, value] : after) {
      if (!before.contains(path))
        add(wanted, msg::manifest::setting_added(name_of(path), shown_after[path]), path.back());
      else if (before[path] != value)
        add(wanted, msg::manifest::setting_changed(name_of(path), shown_before[path], shown_after[path]), path.back());
    }
    for (const auto& [path, value] : before)
      if (!after.contains(path))
        add(wanted, msg::manifest::setting_removed(name_of(path), shown_before[path]), path.back());
    if (differences.size() == count) add(wanted, msg::manifest::xml_changed(manifest_path(wanted)));
  }

  std::vector<Difference> differences;

 private:
  [[nodiscard]] SettingValues visible_settings(const Object& object, const Objects& list) const {
    const auto* base = list.find({Kind::resource, object.element.attribute("template").value()});
    const auto definition = base != nullptr ? base->element : object.element;
    IdSet private_names;
    if (load_metadata_ && definition.attribute("class"))
      if (const auto metadata = load_metadata_(edit::agent_of(definition)))
        for (const auto& parameter : metadata->parameters)
          if (parameter.secret) private_names.insert(parameter.name);
    pugi::xml_document holder;
    const Object copy{object.key, holder.append_copy(object.element)};
    model::hide_secrets(copy.element,
                        [&](std::string_view, std::string_view name) { return private_names.contains(name); });
    return settings_of(copy);
  }

  const edit::MetadataLoader& load_metadata_;
};

/// Returns the sets of properties and defaults that `others` also has, in their order.
std::map<Kind, std::vector<Key>> common_sets(const Objects& objects, const Objects& others) {
  std::map<Kind, std::vector<Key>> keys;
  for (const auto& object : objects)
    if (is_extra_set(object.key.kind) && others.find(object.key) != nullptr)
      keys[object.key.kind].push_back(object.key);
  return keys;
}

}  // namespace

std::vector<Difference> describe_differences(const Objects& before, const Objects& after,
                                             const edit::MetadataLoader& load_metadata) {
  DifferenceList list(load_metadata);
  for (const auto& object : after) {
    if (object.key.kind == Kind::record) continue;
    if (const auto* old = before.find(object.key)) {
      if (!xml::equal(old->element, object.element)) list.compare(*old, before, object, after);
    } else if (!is_main_set(object.key.kind)) {
      list.add(object, msg::manifest::object_added(manifest_path(object)));
    } else if (object.element.first_child()) {
      list.compare({object.key, {}}, before, object, after);
    }
  }
  for (const auto& object : before)
    if (after.find(object.key) == nullptr) list.add(object, msg::manifest::object_removed(manifest_path(object)));
  if (common_sets(before, after) != common_sets(after, before)) list.add({}, msg::manifest::set_order_changed());
  return std::move(list.differences);
}

}  // namespace relevo::manifest
