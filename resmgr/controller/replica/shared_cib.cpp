// Commits changes to the replicated CIB, and keeps its caches current.
#include "resmgr/controller/replica/shared_cib.hpp"

#include <utility>

#include "common/xml/tree.hpp"
#include "resmgr/cib/configuration_only.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "resmgr/cib/watchdog.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "resmgr/model/agent_class.hpp"

namespace relevo::controller {
namespace {

/// pugixml frees a memory page only when all its elements are gone. An occasional copy compacts the document.
constexpr std::uint64_t changes_between_copies = 64;

}  // namespace

void SharedCib::replace(cib::Document document, std::uint64_t lineage, ConfigAncestry trail) {
  set_document(std::move(document));
  lineage_ = lineage;
  trail_ = std::move(trail);
}

void SharedCib::set_document(cib::Document document) {
  document_ = std::move(document);
  history_index_.clear();
  read_properties();
}

void SharedCib::read_properties() {
  exemptions_.reset();
  has_watchdog_ = cib::bool_option(document_, "have-watchdog");
  no_quorum_policy_ = cib::text_option(document_, "no-quorum-policy");
  is_fencing_enabled_ = cib::bool_option(document_, "stonith-enabled");
  guard_time_ = cib::duration_option(document_, "relevo-guard-time");
  process_grace_ = cib::duration_option(document_, "relevo-process-grace");
}

void SharedCib::commit(const cib::Change& change, cib::Applied applied, std::uint64_t partition) {
  const auto before = document_.version();
  if (cib::ignores_status(change)) {
    cib::commit_in_place(document_, change, applied);
    read_properties();
    if (applied.changed && document_.version().epoch % changes_between_copies == 0) set_document(document_.clone());
  } else {
    set_document(std::move(applied.document));
  }
  if (applied.configuration_changed) trail_.record_change(partition, before, document_.version());
  if (!applied.changed) return;
  ++position_;
  is_idle_ = false;
}

void SharedCib::touch() {
  count_update(document_);
  ++position_;
  is_idle_ = false;
}

SharedCib::Exemptions SharedCib::find_exemptions(bool has_no_tie_breaker) const {
  return {cib::are_all_exempt_from_quorum(document_, has_no_tie_breaker),
          cib::resources_exempt_from_quorum(document_, has_no_tie_breaker)};
}

const SharedCib::Exemptions& SharedCib::exemptions(bool has_no_tie_breaker) const {
  // read_properties() clears the cache after a change or a sync. The epoch covers the nodes that the replica adds.
  const auto epoch = document_.version().epoch;
  if (!exemptions_ || exemptions_->epoch != epoch || exemptions_->has_no_tie_breaker != has_no_tie_breaker)
    exemptions_ = CachedExemptions{epoch, has_no_tie_breaker, find_exemptions(has_no_tie_breaker)};
  return exemptions_->value;
}

bool SharedCib::has_fence_device() const {
  const auto is_device = [](const pugi::xml_node& node) {
    return model::is_fence_class(xml::attribute_or(node, "class"));
  };
  return !document_.section("resources").find_node(is_device).empty() || cib::assumes_self_reset(document_);
}

std::string_view SharedCib::find_stale_cache(bool has_no_tie_breaker) const {
  if (has_watchdog_ != cib::bool_option(document_, "have-watchdog") ||
      no_quorum_policy_ != cib::text_option(document_, "no-quorum-policy") ||
      guard_time_ != cib::duration_option(document_, "relevo-guard-time") ||
      process_grace_ != cib::duration_option(document_, "relevo-process-grace") ||
      is_fencing_enabled_ != cib::bool_option(document_, "stonith-enabled"))
    return "cluster properties";
  if (exemptions(has_no_tie_breaker) != find_exemptions(has_no_tie_breaker)) return "resources that need no quorum";
  return history().is_index_current() ? "" : "history index";
}

}  // namespace relevo::controller
