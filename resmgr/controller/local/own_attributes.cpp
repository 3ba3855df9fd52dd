// Merges the local node's transient attributes from three sources: the saved state, local writes and the cluster's CIB.
#include "resmgr/controller/local/own_attributes.hpp"

#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::controller {
namespace {

/// A shutdown request ends with the process that made it.
constexpr const char* shutdown_attribute = "shutdown";

AttributeMap read_attributes(const cib::Document& cib, std::string_view uuid) {
  AttributeMap values;
  const auto set = attributes::node_state(cib, uuid).child("transient_attributes").child("instance_attributes");
  for (const auto& pair : set.children("nvpair"))
    values.emplace(xml::attribute_or(pair, "name"), xml::attribute_or(pair, "value"));
  return values;
}

std::optional<std::string> value_in(const AttributeMap& values, const std::string& name) {
  const auto found = values.find(name);
  return found == values.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace

void OwnAttributes::restore(std::optional<AttributeMap> values) {
  values_ = std::move(values);
  is_restored_ = values_.has_value();
  if (values_) values_->erase(shutdown_attribute);
}

AttributeMap OwnAttributes::lasting_values() const {
  auto lasting = values_.value_or(AttributeMap{});
  // Administrators expect a restart of the cluster services to clear failures, and the requests that they have made.
  std::erase_if(lasting, [](const auto& entry) {
    const std::string& name = entry.first;
    // Rule P13. The resources that stay running may be stale, and the next process is unfenced.
    if (name == model::storage_doubt_attribute || name == model::revoked_unfencing_attribute) return false;
    return name.starts_with("fail-count-") || name.starts_with("last-failure-") || name.starts_with('#') ||
           name == shutdown_attribute || name == "standby" || name == "maintenance" || name == "terminate";
  });
  return lasting;
}

std::optional<std::string> OwnAttributes::value(const std::string& name) const {
  if (const auto written = writes_.find(name); written != writes_.end()) return written->second;
  return values_ ? value_in(*values_, name) : std::nullopt;
}

void OwnAttributes::write(const std::string& name, const std::optional<std::string>& value) {
  const auto old = this->value(name);
  auto& written = writes_[name];
  written = value ? std::optional(attributes::resolve(old.value_or(""), *value)) : std::nullopt;
  has_unsent_ = true;
  if (!values_ || written == old) return;
  apply_writes(*values_);
  changed_ = true;
}

void OwnAttributes::apply_writes(AttributeMap& values) const {
  for (const auto& [name, value] : writes_) {
    if (value)
      values[name] = *value;
    else
      values.erase(name);
  }
}

std::vector<AttributeRequest> OwnAttributes::take_unsent(const std::string& node) {
  std::vector<AttributeRequest> requests;
  if (std::exchange(has_unsent_, false))
    for (const auto& [name, value] : writes_) requests.push_back({node, name, value});
  return requests;
}

void OwnAttributes::update_from(const cib::Document& cib, std::string_view uuid) {
  is_restored_ = false;
  auto values = read_attributes(cib, uuid);
  apply_writes(values);
  if (values_ == values) return;
  values_ = std::move(values);
  changed_ = true;
}

void OwnAttributes::reconcile(const cib::Document& cluster, std::string_view uuid) {
  // Without a node_state the cluster knows nothing about this node: all resource managers have restarted.
  if (!values_ || !has_standing(cluster, uuid)) return;
  const auto known = read_attributes(cluster, uuid);
  const auto adopt = [&](const std::string& name) {
    const auto value = value_in(known, name);
    if (name != shutdown_attribute && !writes_.contains(name) && value != value_in(*values_, name)) write(name, value);
  };
  const auto node_status = standing(cluster, uuid);
  if (node_status == Standing::lost || node_status == Standing::left) {
    // The cluster dropped the attributes when the node was lost or left. Any that it has now were set since then.
    for (const auto& [name, value] : known)
      if (!values_->contains(name)) adopt(name);
    // The restored values remain true, except that the node may have been fenced from its storage.
    if (is_restored_) adopt(std::string(model::unfenced_attribute));
    return;
  }
  // The cluster has kept the attributes while the process was down, so its values are newer than the saved ones.
  if (!is_restored_) return;
  auto names = known;
  names.insert(values_->begin(), values_->end());
  for (const auto& [name, value] : names) adopt(name);
}

void OwnAttributes::copy_to(cib::Document& cib, std::string_view uuid) const {
  auto values = values_.value_or(AttributeMap{});
  apply_writes(values);
  for (const auto& [name, value] : read_attributes(cib, uuid))
    if (!values.contains(name)) attributes::remove_transient(cib, uuid, name);
  for (const auto& [name, value] : values) attributes::set_transient(cib, uuid, name, value);
}

}  // namespace relevo::controller
