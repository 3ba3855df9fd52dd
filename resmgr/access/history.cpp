// Copies the readable parts of history entries. A field, a code or an argument that is not listed here stays hidden.
#include "resmgr/access/history.hpp"

#include "common/message/codes/acl.hpp"
#include "common/message/codes/change.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/access/authorize.hpp"
#include "resmgr/cib/apply_records.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/events/log/configuration_summary.hpp"
#include "resmgr/events/log/legacy_text.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::acls {
namespace {

/// Filters entries by the current view of one user. An empty message stands for a hidden one.
class HistoryFilter {
 public:
  HistoryFilter(const cib::Document& document, const Policy& policy)
      : objects_(events::ConfigurationSummary(view_of(document, policy)).objects),
        shows_events_(policy.may_read_all_of(document.section("status"))) {}

  [[nodiscard]] events::Entry filter(const events::Entry& entry) const {
    auto out = events::event_entry(entry.at, {});
    for (const auto& item : entry.description)
      if (auto shown = entry.version.empty() ? filter_event(item) : filter_change(item); !shown.empty())
        out.description.push_back(std::move(shown));
    out.event_id = entry.event_id;
    out.origin = entry.origin;
    out.ms = entry.ms;
    out.duration_ms = entry.duration_ms;
    out.version = entry.version;
    out.user = entry.user;
    out.client = entry.client;
    return out;
  }

 private:
  [[nodiscard]] UserMessage filter_change(const UserMessage& item) const {
    const auto object = item.argument("object"), name = item.argument("name");
    const auto found = objects_.find(object.is(msg::change::cluster) ? "" : object.text());
    if (object.empty() || found == objects_.end()) return {};
    const auto& [kind, values, references] = found->second;
    if (item.is_any_of({msg::change::created, msg::change::deleted}))
      return events::legacy_text(item.argument("kind")) == kind ? item : UserMessage();
    // The item does not identify its element, so only the name of a removed setting is shown.
    if (item.is_any_of({msg::change::unset, msg::change::secret_unset})) return msg::change::secret_unset(object, name);
    const auto current = values.find(events::legacy_text(name));
    if (current == values.end()) return {};
    // Comparing the value with the current one would let a user who can write the setting test guesses.
    return msg::change::secret_set(object, name);
  }

  [[nodiscard]] UserMessage filter_event(const UserMessage& item) const {
    if (!shows_events_ || !item.code().starts_with("event.")) return {};
    const auto instance = item.argument("resource").text();
    if (!instance.empty() && !objects_.contains(model::primitive_id_string(instance))) return {};
    // Free text, such as the output of an agent, can quote a parameter.
    auto shown = item.map_verbatim([](std::string_view) { return std::string(model::hidden_secret); });
    for (const auto* name : {"resource", "node", "nodes", "from", "task", "action", "client", "origin", "delegate",
                             "milliseconds", "count", "synced", "members", "version"})
      shown = shown.with_argument(name, item.argument(name));
    return shown;
  }

  events::NamedObjects objects_;
  bool shows_events_;
};

Result<cib::Document> result_of(const cib::Document& document, const std::vector<cib::Operation>& operations) {
  auto applied = cib::apply(document, {operations, "", "", "", {}});
  if (!applied) return pass(applied.error());
  return std::move(applied->document);
}

pugi::xml_node owner_records(const cib::Document& document) {
  return xml::child(document.section("crm_config"), "cluster_property_set", cib::temporary_records_id);
}

/// Omits the owners of temporary settings. The resource manager maintains them, and the user may not change them.
std::string digest_without_owners(const cib::Document& document) {
  const auto copy = document.clone();
  copy.section("crm_config").remove_child(owner_records(copy));
  return events::configuration_digest(copy);
}

}  // namespace

std::vector<events::Entry> readable_history(const cib::Document& document, const Policy& policy,
                                            std::vector<events::Entry> entries) {
  // An earlier password is not part of the CIB, so no permission grants access to it.
  for (auto& entry : entries) entry = events::without_secrets(std::move(entry));
  if (policy.hides_nothing(document.root())) return entries;
  const HistoryFilter filter(document, policy);
  for (auto& entry : entries) entry = filter.filter(entry);
  std::erase_if(entries, [](const auto& entry) { return entry.description.empty(); });
  return entries;
}

Result<events::Undo> plan_undo_for(const cib::Document& document, const Policy& policy,
                                   const std::vector<events::Entry>& history) {
  const auto denied = [&] { return fail(ErrorKind::permission, msg::acl::undo_denied(policy.user())); };
  auto undo = events::plan_undo(document, history);
  // The errors of other areas come from applying a patch, and can describe hidden elements.
  if (!undo) return undo.error().reason.code().starts_with("history.") ? pass(undo.error()) : denied();
  const auto wanted = result_of(document, undo->operations);
  if (!wanted) return denied();
  const auto view = view_of(document, policy), wanted_view = view_of(*wanted, policy);
  auto properties = wanted_view.section("crm_config");
  properties.remove_child(owner_records(wanted_view));
  // The records keep their position, because the user may have no right to reorder the property sets.
  if (const auto records = owner_records(view)) {
    const auto next =
        xml::child(properties, "cluster_property_set", xml::attribute_or(xml::next_element(records), "id"));
    next ? properties.insert_copy_before(records, next) : properties.append_copy(records);
  }
  undo->operations = {cib::version_guard(document),
                      {cib::Verb::bump, "", ""},
                      {cib::Verb::replace, "configuration", xml::print(wanted_view.configuration())}};
  const auto allowed = authorize_change(document, policy, {undo->operations, "", "", "", {}});
  if (!allowed) return denied();
  // The results differ if the last change affected a hidden element. Reverting only the rest would be a partial undo.
  const auto reached = result_of(document, allowed->operations);
  if (!reached || digest_without_owners(*reached) != digest_without_owners(*wanted)) return denied();
  undo->deletes = events::deleted_objects(view, wanted_view);
  if (!policy.hides_nothing(document.root())) {
    undo->change = HistoryFilter(document, policy).filter(undo->change);
    undo->change.description = events::describe(wanted_view, view);
  }
  return undo;
}

}  // namespace relevo::acls
