// One change of the CIB records the agreement and changes the addresses. cluster.conf and the rules of new checks
// follow.
#include "cli/commands/run/file_sync.hpp"

#include <algorithm>

#include "cli/admin/cluster/new_cluster.hpp"
#include "cli/admin/node/node_list.hpp"
#include "cli/commands/run/address_probe.hpp"
#include "cli/commands/run/host_warnings.hpp"
#include "cli/plans/run/agreement.hpp"
#include "cli/plans/run/configuration.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/session/config_change.hpp"
#include "cli/session/node_removal.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/ring.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/run.hpp"
#include "resmgr/edit/vip/priorities.hpp"

namespace relevo::cli::run {
namespace {

constexpr std::chrono::seconds request_timeout{5}, retry_delay{5}, probe_interval{1};
/// A node in standby publishes no results of checks.
constexpr std::chrono::seconds check_results_timeout{15};

std::string loaded_path(const io::Root& root) { return root.prefix + "/loaded"; }

}  // namespace

FileSync::FileSync(io::Root root, std::optional<run_file::File> file) : root_(std::move(root)) {
  if (!file) return;
  propose(std::move(*file));
  was_reloaded_ = false;
  loaded_ = io::read_file(loaded_path(root_)).value_or("");
}

void FileSync::propose(run_file::File file) {
  for (const auto& warning : run_file::address_warnings(file, session::local_host_facts()))
    log::write(Level::warning, warning);
  for (const auto& warning : host_warnings(file)) log::write(Level::warning, warning);
  digest_ = run_file::digest_of(run_file::shared_text(file));
  file_ = std::move(file);
  was_reloaded_ = true;
  loaded_.clear();
  reported_ = {};
  next_attempt_ = {};
}

bool FileSync::poll() {
  if (!session_ || !session_->refresh()) {
    session_.reset();
    auto opened = session::Session::open_for_tool(root_.prefix, "", request_timeout);
    if (!opened) return true;
    session_.emplace(std::move(*opened));
  }
  if (!session_->snapshot().synced) return true;
  if (auto text = run_file::agreed_text(session_->document()); text != agreed_text_) {
    agreed_text_ = std::move(text);
    agreed_ = run_file::agreed_file(session_->document());
  }
  const bool is_in_effect = file_ && run_file::digest_of(agreed_text_) == digest_;
  if (is_in_effect) was_reloaded_ = false;
  is_new_ = file_ && !is_overtaken() && !is_in_effect &&
            (was_reloaded_ || !run_file::was_replaced(session_->document(), digest_));
  if (is_in_effect) report(Level::notice, msg::run::file_in_effect(digest_));
  if (file_ && !announce()) return true;
  if (Clock::now() < next_attempt_) return false;
  const auto& snapshot = session_->snapshot();
  if (agreed_ && snapshot.quorate && snapshot.dc == snapshot.local_node) {
    auto done = update_membership();
    if (auto added = add_check_rules(); done) done = std::move(added);
    const auto failure = done ? UserMessage() : msg::run::change_failed(done.error().reason);
    if (std::exchange(reported_failure_, failure) != failure && !done) log::write(Level::error, failure);
    if (!done) next_attempt_ = Clock::now() + retry_delay;
  }
  if (file_ && !is_in_effect)
    if (const auto applied = apply_file(); !applied)
      report(Level::warning, msg::run::following_cluster(applied.error().reason));
  return is_new_ || rules_missing_since_.has_value();
}

bool FileSync::is_overtaken() {
  const auto current = digest_ + " " + run_file::digest_of(agreed_text_);
  if (!loaded_.starts_with(digest_)) {
    loaded_ = current;
    if (const auto written = io::write_file_durably(loaded_path(root_), loaded_, 0644); !written)
      log::write(Level::warning, written.error().reason);
  }
  return agreed_ && loaded_ != current;
}

Status FileSync::announce() {
  const auto node = session_->snapshot().local_node;
  const auto value = run_file::announcement(digest_, is_new_);
  if (edit::vip::transient_attribute_values(session_->document(), run_file::announcement_attribute)[node] == value)
    return {};
  return session_->set_transient(node, run_file::announcement_attribute, value).and_then([this] {
    return session_->refresh();
  });
}

Status FileSync::apply_file() {
  const auto config = supervisor::check_config(root_);
  // A member whose resource manager has not started yet counts as online.
  const auto ring = config ? supervisor::ask_ring_summary(root_, request_timeout) : pass(config.error());
  if (!ring) return pass(ring.error());
  const auto& snapshot = session_->snapshot();
  const run_file::Partition partition{
      ring->members, snapshot.quorate,
      edit::vip::transient_attribute_values(session_->document(), run_file::announcement_attribute)};
  if (auto agreed = run_file::check_agreement(*config, *file_, partition); !agreed) return agreed;
  for (const auto& node : config->nodes)
    if (auto safe =
            file_->nodes.contains(node.name) ? Status() : session::check_node_can_be_removed(*session_, node.name);
        !safe)
      return safe;
  // New nodes can have a quorum of their own, while the cluster that holds the address does not know them yet.
  // So can a single node whose state is older than its cluster.
  const bool may_be_outside = !agreed_ || ring->members.size() == 1;
  const auto added = added_virtual_ips(agreed_.value_or(run_file::File()), *file_);
  if (const auto used = may_be_outside ? address_in_use(added) : ""; !used.empty()) {
    next_attempt_ = Clock::now() + probe_interval;
    holder_gone_at_ = Clock::now() + holder_timeout;
    return fail(msg::run::address_in_use(used));
  }
  if (snapshot.dc != snapshot.local_node || Clock::now() < holder_gone_at_) return {};
  std::vector<UserMessage> warnings;
  auto done = commit([&](edit::Draft& draft) {
    const auto form = edit::vip::check_form(draft.document(), session_->snapshot().all_members_run_0_5());
    warnings = run_file::write_file(draft, *file_, session::local_host_facts(), form);
  });
  if (!done) {
    next_attempt_ = Clock::now() + retry_delay;
    return done;
  }
  for (const auto& warning : warnings) log::write(Level::warning, warning);
  return {};
}

Status FileSync::update_membership() {
  const auto file = session::read_config_file(root_);
  const auto config = file ? config::parse_cluster_config(file->text, file->path) : pass(file.error());
  if (!config) return pass(config.error());
  const auto found = config->raw.find("totem.cluster_uuid");
  const auto uuid = found == config->raw.end() ? cluster_admin::generate_cluster_uuid() : found->second;
  const auto text = run_file::cluster_conf_text(
      *agreed_, uuid, std::max(config->totem.config_version, run_file::agreed_config_version));
  const auto wanted = config::parse_cluster_config(text, file->path);
  if (!wanted) return pass(wanted.error());
  if (wanted->raw != config->raw) {
    // Until it has a UUID, cluster.conf can come from the file of another new node than the CIB does.
    if (found != config->raw.end())
      if (auto possible = run_file::check_transition(*config, *agreed_); !possible) return possible;
    const auto changed = session::change_everywhere(root_.prefix, *file, text);
    return changed ? Status() : pass(changed.error());
  }
  for (const auto& node : node_admin::cluster_nodes(*session_))
    if (!agreed_->nodes.contains(node.name))
      return session_->update("run", [&] { return node_admin::node_removal(*session_, node.name); });
  return {};
}

Status FileSync::add_check_rules() {
  auto ids = run_file::addresses_without_check_rule(session_->document(), *agreed_);
  if (ids.empty()) rules_missing_since_.reset();
  if (ids.empty()) return {};
  const auto since = rules_missing_since_.value_or(Clock::now());
  rules_missing_since_ = since;
  // With an earlier rule, the address would move to the first node that publishes a result.
  if (Clock::now() < since + check_results_timeout)
    std::erase_if(ids, [this](const std::string& id) {
      const auto published = edit::vip::transient_attribute_values(session_->document(), vip_score::attribute_of(id));
      return std::ranges::any_of(node_admin::cluster_nodes(*session_),
                                 [&](const auto& node) { return node.member && !published.contains(node.name); });
    });
  return commit([&](edit::Draft& draft) {
    for (const auto& id : ids) run_file::add_check_rule(draft, *agreed_, id);
  });
}

Status FileSync::commit(const std::function<void(edit::Draft&)>& change) {
  return session_->update("run", [&]() -> Result<cib::Edit> {
    edit::Draft draft(session_->document());
    change(draft);
    return cib::Edit{draft.operations(), cib::Guard::rewrites};
  });
}

void FileSync::report(Level level, const UserMessage& message) {
  if (std::exchange(reported_, message) != message) log::write(level, message);
}

}  // namespace relevo::cli::run
