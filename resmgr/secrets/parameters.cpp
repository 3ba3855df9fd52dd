// Reads the placeholders and the encrypted values of primitives, and builds the operations that change them.
#include "resmgr/secrets/parameters.hpp"

#include <algorithm>
#include <iterator>

#include "common/message/codes/secret.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/cib/configuration_only.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/rules/attribute_reader.hpp"
#include "resmgr/secrets/cipher.hpp"

namespace relevo::secrets {
namespace {

void add_secret_parameters(pugi::xml_node owner, std::set<std::string>& names) {
  rules::AttributeReader reader(owner);
  for (const auto& setting : reader.settings({owner}, "instance_attributes"))
    if (setting.value == model::secret_placeholder) names.emplace(setting.name);
  for (const auto operation : reader.resolve(owner.child("operations")).children("op"))
    add_secret_parameters(operation, names);
}

/// Returns the meta attributes that hold encrypted values.
std::vector<pugi::xml_node> value_pairs(pugi::xml_node primitive) {
  std::vector<pugi::xml_node> pairs;
  for (const auto set : primitive.children("meta_attributes"))
    for (const auto pair : set.children("nvpair"))
      if (xml::attribute_or(pair, "name").starts_with(model::secret_attribute_prefix)) pairs.push_back(pair);
  return pairs;
}

std::string_view parameter_of(pugi::xml_node pair) {
  return xml::attribute_or(pair, "name").substr(model::secret_attribute_prefix.size());
}

std::map<std::string_view, pugi::xml_node> primitives_by_id(const cib::Document& document) {
  std::map<std::string_view, pugi::xml_node> primitives;
  for (const auto& found : document.section("resources").select_nodes("primitive|*/primitive|*/group/primitive"))
    primitives.emplace(xml::attribute_or(found.node(), "id"), found.node());
  return primitives;
}

/// The scheduler and the fencer have no keys, so they would use the ciphertext of these parameters.
bool is_read_by_fencer(std::string_view name) {
  return name.starts_with("pcmk_") || name == "port" || name == "plug" || name == "action" || name == "priority" ||
         name == "provides" || name == "stonith-timeout";
}

}  // namespace

std::set<std::string> secret_parameters(pugi::xml_node primitive) {
  std::set<std::string> names;
  add_secret_parameters(cib::ResourceView(primitive).template_element(), names);
  for (auto owner = primitive; owner.attribute("id"); owner = owner.parent()) add_secret_parameters(owner, names);
  return names;
}

std::string_view encrypted_value(pugi::xml_node primitive, std::string_view parameter) {
  for (const auto pair : value_pairs(primitive))
    if (const auto value = xml::attribute_or(pair, "value");
        parameter_of(pair) == parameter && model::needs_decryption(value))
      return value;
  return model::secret_placeholder;
}

std::map<std::string, std::string> encrypted_values(pugi::xml_node primitive) {
  std::map<std::string, std::string> values;
  for (const auto pair : value_pairs(primitive)) values.emplace(parameter_of(pair), xml::attribute_or(pair, "value"));
  return values;
}

Status check_secret(pugi::xml_node primitive, std::string_view parameter, std::string_view value) {
  // The name becomes a file name after a migration to Pacemaker.
  if (!xml::is_ncname(parameter)) return fail(ErrorKind::invalid, msg::secret::invalid_parameter_name());
  if (cib::ResourceView(primitive).is_fence_device()) {
    if (is_read_by_fencer(parameter))
      return fail(ErrorKind::invalid, msg::secret::parameter_read_by_cluster(parameter));
    if (value.find_first_of("\r\n") != std::string_view::npos)
      return fail(ErrorKind::invalid, msg::secret::value_has_line_break());
  }
  return check_value(value);
}

std::vector<cib::Operation> store_value(const cib::Document& document, std::string_view resource,
                                        std::string_view parameter, std::string_view encrypted) {
  const auto name = fmt::format("{}{}", model::secret_attribute_prefix, parameter);
  return encrypted.empty() ? cib::edit::unset_meta_attribute(document, resource, name)
                           : cib::edit::set_meta_attribute(document, resource, name, encrypted);
}

void remove_encrypted_values(cib::Document& document) {
  for (const auto& [id, primitive] : primitives_by_id(document))
    for (const auto pair : value_pairs(primitive)) pair.parent().remove_child(pair);
}

void reconcile_values(const cib::Document& document, cib::Change& change) {
  // These changes state exactly which values must exist afterward.
  if (const auto client = cib::parse_client_name(change.client); client.tool == client_name || !client.reverts.empty())
    return;
  auto owners = primitives_by_id(document);
  std::erase_if(owners, [](const auto& owner) { return value_pairs(owner.second).empty(); });
  if (owners.empty()) return;
  const auto applied = cib::try_change(document, change);
  if (!applied || !applied->configuration_changed) return;
  auto changed = primitives_by_id(applied->document);
  for (const auto& [id, before] : owners) {
    const auto after = changed[id];
    const auto was_secret = secret_parameters(before), is_secret = secret_parameters(after);
    const auto remaining = encrypted_values(after);
    for (const auto& [name, value] : encrypted_values(before)) {
      const bool is_lost = is_secret.contains(name) && !remaining.contains(name);
      const bool is_obsolete = was_secret.contains(name) && !is_secret.contains(name) && remaining.contains(name);
      if (is_lost || is_obsolete)
        std::ranges::move(store_value(applied->document, id, name, is_lost ? value : ""),
                          std::back_inserter(change.operations));
    }
  }
}

}  // namespace relevo::secrets
