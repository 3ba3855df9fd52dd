// Compares the ownable elements before and after a change.
#include "resmgr/temporary/bookkeeping.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/temporary/owners.hpp"

namespace relevo::temporary {
namespace {

using RecordsById = std::map<std::string, Record>;

RecordsById records_in_force(const cib::Document& document) {
  RecordsById records;
  for (auto& setting : settings_in_force(document))
    records.emplace(std::string(setting.record.element_id), std::move(setting.record));
  return records;
}

/// A replacement of a larger element only carries its settings along, but a `modify` sets everything that it lists.
void add_written_ids(const cib::Operation& operation, std::set<std::string>& ids) {
  if (operation.verb == cib::Verb::remove) return;
  const auto tree = xml::parse(operation.xml);
  if (!tree) return;
  const auto top = xml::first_element(**tree);
  ids.emplace(xml::attribute_or(top, "id"));
  if (operation.verb != cib::Verb::modify) return;
  for (const auto& inner : top.select_nodes(".//*")) ids.emplace(xml::attribute_or(inner.node(), "id"));
}

/// Returns the records of what a change with a claim has set. `blank` has the owner and the purpose.
RecordsById claimed_records(const cib::Document& before, const cib::Document& after, const RecordsById& known,
                            const Intent& intent, const Record& blank) {
  const auto old_elements = ownable_elements(before), new_elements = ownable_elements(after);
  RecordsById claimed;
  for (const auto& [id, element] : new_elements) {
    if (!id.ends_with(intent.claim->id_suffix)) continue;
    const auto old = old_elements.contains(id) ? old_elements.at(id) : pugi::xml_node();
    const auto earlier = known.find(id);
    if (old && xml::equal(old, element)) {
      // An unchanged setting passes to the new owner only if it is temporary already. Otherwise it is the
      // administrator's.
      if (earlier == known.end() || !intent.written_ids.contains(id)) continue;
      // The end of another command must not end maintenance mode or the standby of an update.
      if (earlier->second.purpose != blank.purpose) {
        claimed.insert(*earlier);
        continue;
      }
    }
    auto record = blank;
    record.element_id = id;
    record.current = recorded_text(element);
    // A revert must not bring back the temporary value of an earlier owner.
    record.previous = earlier == known.end() ? recorded_text(old) : earlier->second.previous;
    if (earlier != known.end()) record.replaced = earlier->second.replaced;
    claimed.emplace(id, std::move(record));
  }
  // A move deletes the administrator's ban from its target.
  for (const auto& [id, old] : old_elements) {
    if (new_elements.contains(id) || known.contains(id) || !old.attribute("rsc")) continue;
    const auto successor = std::ranges::find_if(claimed, [&, resource = xml::attribute(old, "rsc")](const auto& one) {
      return xml::attribute(new_elements.at(one.first), "rsc") == resource;
    });
    if (successor != claimed.end()) successor->second.replaced.push_back(recorded_text(old));
  }
  return claimed;
}

}  // namespace

Intent take_intent(const cib::Document& document, std::vector<cib::Operation>& operations) {
  Intent intent{take_claim(operations)};
  if (has_records(document))
    for (const auto& operation : operations) add_written_ids(operation, intent.written_ids);
  return intent;
}

void restrict_intent(Intent& intent, const cib::Document& document, const cib::acl::Policy& policy) {
  if (intent.written_ids.empty()) return;
  const auto rights = policy.evaluate(document.root());
  for (const auto& [record, element] : settings_in_force(document))
    if (!cib::acl::may_write(rights, element)) intent.written_ids.erase(record.element_id);
}

std::vector<cib::Operation> record_operations(const cib::Document& document, const cib::Change& change,
                                              const Intent& intent, const Owner& sender,
                                              const std::vector<model::Fence>& fences) {
  if (!intent.claim && !has_records(document)) return {};
  const auto applied = cib::apply(document, change);
  if (!applied) return {};
  const auto& after = applied->document;
  const auto known = records_in_force(document);
  RecordsById claimed;
  if (const auto& claim = intent.claim) {
    Record blank{"", sender, claim->purpose, claim->service, last_fence_of(sender.node, fences)};
    blank.owner.run = claim->run;
    claimed = claimed_records(document, after, known, intent, blank);
  }

  // A replacement of the properties drops the records, but it does not confirm their settings.
  const auto elements = ownable_elements(after);
  for (const auto& setting : settings_in_force(document))
    if (const auto& id = setting.record.element_id; !has_record_for(after, id) && !intent.written_ids.contains(id) &&
                                                    elements.contains(id) &&
                                                    xml::equal(elements.at(id), setting.element))
      claimed.emplace(id, setting.record);

  std::vector<std::string> kept;
  for (const auto& [id, record] : records_in_force(after)) {
    // A record that was out of date must not apply again when the administrator happens to set the same value.
    // One that the change itself brings, as from a backup, comes with its setting.
    const bool was_outdated = !known.contains(id) && has_record_for(document, id);
    if (!was_outdated && !intent.written_ids.contains(id)) kept.push_back(id);
  }
  std::vector<cib::Operation> operations;
  for (const auto& [id, record] : claimed) {
    std::ranges::move(store_record(after, record), std::back_inserter(operations));
    kept.push_back(id);
  }
  std::ranges::move(remove_records(after, kept), std::back_inserter(operations));
  return operations;
}

}  // namespace relevo::temporary
