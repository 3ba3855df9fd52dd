// One change of the CIB records the agreement and changes the addresses. cluster.conf and the rules of new checks
// follow.
#include "cli/commands/run/cluster_link.hpp"

#include <algorithm>

#include "cli/admin/cluster/new_cluster.hpp"
#include "cli/admin/node/node_list.hpp"
#include "cli/plans/run/configuration.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/session/config_change.hpp"
#include "cli/session/node_removal.hpp"
#include "cli/session/resource_location.hpp"
#include "cli/supervisor/ring.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "resmgr/edit/vip/priorities.hpp"

namespace relevo::cli::run {
namespace {

using run_file::View;

constexpr std::chrono::seconds request_timeout{5};
/// A node in standby publishes no results of checks.
constexpr std::chrono::seconds check_results_timeout{15};

}  // namespace

View ClusterLink::read_stored() {
  session_.reset();
  on_members_.clear();
  View view;
  read_layout(view);
  const auto stored = io::read_file(root_.cib_file()).and_then(cib::Document::parse);
  const cib::Document empty;
  read_agreed(stored ? *stored : empty);
  view.agreed = agreed_;
  return view;
}

View ClusterLink::read_running() {
  View view;
  view.daemons = View::Daemons::starting;
  view.agreed = agreed_;
  on_members_.clear();
  read_layout(view);
  auto ring = supervisor::ask_ring_summary(root_, request_timeout);
  if (ring && ring->has_left) {
    view.daemons = View::Daemons::excluded;
    // Only cluster.conf tells whether the node was removed, and it may have changed during the request.
    read_layout(view);
  }
  if (!ring || ring->has_left || !refresh_session()) return view;
  view.daemons = View::Daemons::running;
  view.members = std::move(ring->members);
  const auto& snapshot = session_->snapshot();
  view.node = snapshot.local_node;
  view.is_quorate = snapshot.quorate;
  view.is_dc = snapshot.dc == snapshot.local_node;
  read_cib(view);
  return view;
}

void ClusterLink::read_layout(View& view) {
  const auto file = session::read_config_file(root_);
  if (auto text = file ? file->text : ""; text != layout_text_) {
    layout_text_ = std::move(text);
    const auto config = config::parse_cluster_config(layout_text_, "");
    layout_ = config ? std::optional(run_file::layout_of(*config)) : std::nullopt;
    is_provisional_ = config && !config->raw.contains("totem.cluster_uuid");
  }
  view.layout = layout_;
  view.is_provisional = is_provisional_;
}

void ClusterLink::read_agreed(const cib::Document& document) {
  auto text = run_file::agreed_text(document);
  if (text == agreed_text_) return;
  agreed_text_ = std::move(text);
  auto file = run_file::agreed_file(document);
  agreed_ = file ? run_file::version_of(std::move(*file)) : nullptr;
}

bool ClusterLink::refresh_session() {
  if (!session_ || !session_->refresh()) {
    session_.reset();
    auto opened = session::Session::open_for_tool(root_.prefix, "", request_timeout);
    if (!opened) return false;
    session_.emplace(std::move(*opened));
  }
  return session_->snapshot().synced;
}

void ClusterLink::read_cib(View& view) {
  const auto& document = session_->document();
  read_agreed(document);
  if (cib_text_ != session_->snapshot().cib) {
    cib_text_ = session_->snapshot().cib;
    holders_.clear();
    for (const auto& instance : session::active_instances(*session_))
      if (instance.is_serving && instance.node != view.node) holders_[instance.primitive] = instance.node;
    has_all_addresses_ = !agreed_ || run_file::has_all_addresses(document, agreed_->file);
    lacks_rules_ = agreed_ && !run_file::addresses_without_check_rule(document, agreed_->file).empty();
  }
  view.agreed = agreed_;
  view.has_all_addresses = has_all_addresses_;
  view.has_leftovers = lacks_rules_;
  if (!lacks_rules_) rules_missing_since_.reset();
  const auto is_member = [&](const std::string& node) { return std::ranges::count(view.members, node) != 0; };
  for (const auto& [resource, node] : holders_)
    if (is_member(node)) on_members_.insert(resource);
  auto loaded = edit::vip::transient_attribute_values(document, run_file::announcement_attribute);
  auto shared = edit::vip::transient_attribute_values(document, run_file::shared_attribute);
  auto records = edit::vip::transient_attribute_values(document, run_file::record_attribute);
  for (const auto& node : node_admin::cluster_nodes(*session_)) {
    if (node.member && is_member(node.name) && loaded.contains(node.name))
      view.announcements[node.name] = {loaded[node.name], shared[node.name], records[node.name]};
    if (is_removed(node.name) && !node.member) view.has_leftovers = true;
  }
}

bool ClusterLink::is_removed(const std::string& node) const {
  return agreed_ && layout_ && !agreed_->layout.nodes.contains(node) && !layout_->nodes.contains(node);
}

Status ClusterLink::publish(const std::vector<std::pair<const char*, std::string>>& attributes) {
  const auto node = session_->snapshot().local_node;
  bool has_changed = false;
  for (const auto& [name, value] : attributes) {
    if (edit::vip::transient_attribute_values(session_->document(), name)[node] == value) continue;
    if (auto set = session_->set_transient(node, name, value.empty() ? std::nullopt : std::optional(value)); !set)
      return set;
    has_changed = true;
  }
  return has_changed ? session_->refresh() : Status();
}

Status ClusterLink::perform(const run_file::Decision& decision) {
  if (decision.file) return write_file(*decision.file);
  if (decision.layout) return write_layout(*decision.layout);
  return clean_up();
}

Status ClusterLink::write_file(const run_file::File& file) {
  for (const auto& node : node_admin::cluster_nodes(*session_))
    if (!file.nodes.contains(node.name))
      if (auto safe = session::check_node_can_be_removed(*session_, node.name); !safe) return safe;
  std::vector<UserMessage> warnings;
  const auto decided_on = agreed_text_;
  auto done = commit([&](edit::Draft& draft) {
    // Another node may have applied a later file since the view was read.
    if (run_file::agreed_text(draft.document()) != decided_on) return;
    const auto form = edit::vip::check_form(draft.document(), session_->snapshot().all_members_run_0_5());
    warnings = run_file::write_file(draft, file, session::local_host_facts(), form);
  });
  if (done)
    for (const auto& warning : warnings) log::write(Level::warning, warning);
  return done;
}

Status ClusterLink::write_layout(const run_file::Layout& layout) {
  const auto file = session::read_config_file(root_);
  const auto config = file ? config::parse_cluster_config(file->text, file->path) : pass(file.error());
  if (!config) return pass(config.error());
  if (file->text != layout_text_) return {};  // another node was faster
  const auto found = config->raw.find("totem.cluster_uuid");
  const auto uuid = found == config->raw.end() ? cluster_admin::generate_cluster_uuid() : found->second;
  const auto version = std::max(config->totem.config_version, run_file::agreed_config_version);
  const auto changed =
      session::change_everywhere(root_.prefix, *file, run_file::cluster_conf_text(layout, uuid, version));
  return changed ? Status() : pass(changed.error());
}

Status ClusterLink::clean_up() {
  for (const auto& node : node_admin::cluster_nodes(*session_))
    if (is_removed(node.name) && !node.member)
      return session_->update("run", [&] { return node_admin::node_removal(*session_, node.name); });
  auto ids = run_file::addresses_without_check_rule(session_->document(), agreed_->file);
  const auto since = rules_missing_since_.value_or(Clock::now());
  rules_missing_since_ = since;
  // With an earlier rule, the address would move to the first node that publishes a result.
  if (Clock::now() < since + check_results_timeout + run_file::longest_check_timeout(agreed_->file))
    std::erase_if(ids, [this](const std::string& id) {
      const auto published = edit::vip::transient_attribute_values(session_->document(), vip_score::attribute_of(id));
      return std::ranges::any_of(node_admin::cluster_nodes(*session_),
                                 [&](const auto& node) { return node.member && !published.contains(node.name); });
    });
  return commit([&](edit::Draft& draft) {
    for (const auto& id : ids) run_file::add_check_rule(draft, agreed_->file, id);
  });
}

Status ClusterLink::commit(const std::function<void(edit::Draft&)>& change) {
  return session_->update("run", [&]() -> Result<cib::Edit> {
    edit::Draft draft(session_->document());
    change(draft);
    return cib::Edit{draft.operations(), cib::Guard::rewrites};
  });
}

}  // namespace relevo::cli::run
