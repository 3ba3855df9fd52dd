// Builds the index of a node's history at its first use, and keeps it in step with the CIB.
#include "resmgr/controller/replica/history_index.hpp"

#include "resmgr/cib/attributes/transient.hpp"

namespace relevo::controller {
namespace {

HistoryIndex::mapped_type& indexed_resources(HistoryIndex& index, op_history::NodeHistory history) {
  const auto [entry, is_new] = index.try_emplace(history.resource_list());
  if (is_new)
    for (const auto resource : history.resources()) entry->second.emplace(resource.id(), resource);
  return entry->second;
}

}  // namespace

op_history::NodeHistory HistoryView::node(std::string_view uuid) const {
  return op_history::NodeHistory(attributes::node_state(cib_, uuid));
}

op_history::ResourceEntries HistoryView::find(std::string_view uuid, std::string_view resource) const {
  if (index_ == nullptr) return node(uuid).find(resource);
  // Equal IDs are in document order, and a search of the document would find the first.
  const auto [first, last] = indexed_resources(*index_, node(uuid)).equal_range(resource);
  return first == last ? op_history::ResourceEntries() : first->second;
}

std::vector<op_history::ResourceEntries> HistoryView::instances(op_history::NodeHistory history,
                                                                std::string_view primitive) const {
  HistoryIndex temporary;
  const auto& resources = indexed_resources(index_ != nullptr ? *index_ : temporary, history);
  std::vector<op_history::ResourceEntries> found;
  for (auto [entry, last] = resources.equal_range(primitive); entry != last; ++entry) found.push_back(entry->second);
  const auto prefix = std::string(primitive) + ':';
  for (auto entry = resources.lower_bound(prefix); entry != resources.end() && entry->first.starts_with(prefix);
       ++entry)
    found.push_back(entry->second);
  return found;
}

bool HistoryView::is_index_current() const {
  if (index_ == nullptr) return true;
  for (const auto& state : cib_.section("status").children("node_state")) {
    const op_history::NodeHistory history(state);
    const auto indexed = index_->find(history.resource_list());
    if (indexed == index_->end()) continue;
    std::size_t count = 0;
    for (const auto resource : history.resources()) {
      const auto entry = indexed->second.find(resource.id());
      if (entry == indexed->second.end() || entry->second.id() != resource.id()) return false;
      ++count;
    }
    if (count != indexed->second.size()) return false;
  }
  return true;
}

op_history::ResourceEntries HistoryView::find_or_create(std::string_view uuid, std::string_view resource) {
  auto history = node(uuid);
  if (!history.create()) return {};
  if (const auto found = find(uuid, resource)) return found;
  const auto created = history.append(resource);
  if (index_ != nullptr) indexed_resources(*index_, history).emplace(resource, created);
  return created;
}

bool HistoryView::remove(std::string_view uuid, std::string_view resource) {
  const auto found = find(uuid, resource);
  if (found && index_ != nullptr) {
    auto& resources = indexed_resources(*index_, node(uuid));
    resources.erase(resources.lower_bound(resource));
  }
  return node(uuid).remove(found);
}

void HistoryView::erase(std::string_view uuid) {
  auto history = node(uuid);
  if (index_ != nullptr) index_->erase(history.resource_list());
  history.erase();
}

}  // namespace relevo::controller
