// Performs the steps in order. The lock of the local store is held until the revision is recorded.
#include "cli/admin/files/sync.hpp"

#include <algorithm>

#include "cli/admin/files/activation.hpp"
#include "cli/admin/files/catch_up.hpp"
#include "cli/admin/files/progress.hpp"
#include "cli/admin/files/publication.hpp"
#include "cli/plans/service/status.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/timed_question.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/file_sync.hpp"
#include "common/message/codes/general.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::cli::files {
namespace {

namespace text = msg::file_sync;

void list_changes(const Strings& paths, const Tree& before, const Tree& after) {
  constexpr std::size_t max_lines = 20;
  for (std::size_t i = 0; i < std::min(paths.size(), max_lines); ++i)
    inform((!before.contains(paths[i]) ? text::added
            : after.contains(paths[i]) ? text::changed
                                       : text::removed)(paths[i]));
  if (paths.size() > max_lines) inform(text::more_changes(paths.size() - max_lines));
}

class Sync {
 public:
  Sync(const LocalCluster& cluster, const LocalFiles& files, const SyncOptions& options)
      : cluster_(cluster), files_(files), options_(options), name_(files.name()), self_(cluster.node()) {}

  Status run() {
    if (cluster_.is_updating()) return fail(text::update_running());
    auto mark = files_.store().mark_sync(1s);
    if (!mark) {
      inform(text::waiting());
      mark = files_.store().mark_sync(2min);
    }
    auto lock = mark.and_then([&](const io::Fd&) { return files_.store().lock(2min); });
    if (!lock) return pass(lock.error());
    if (auto read = read_local(); !read) return read;
    if (options_.reverts && !own_.edits.empty()) return discard_edits();
    was_running_ = is_running_here(files_.service());
    auto done = check_place(cluster_, files_.service()).and_then([&] { return inspect_nodes(); });
    const auto revision = done.and_then([&] { return options_.reverts ? deploy_previous() : deploy(); });
    if (!revision) return pass(revision.error());
    // Another node may be syncing too, and be waiting for this lock.
    lock->reset();
    return options_.is_preview ? preview_distribution(*revision) : distribute(*revision);
  }

 private:
  Status read_local() {
    return files_.read(true).map([&](LocalState local) {
      local_ = std::move(local);
      own_ = summarize(local_.revision, local_.disk);
    });
  }

  Status discard_edits() {
    const auto& wanted = local_.revision.files;
    const auto changed = differing_paths(local_.disk, wanted);
    inform((options_.is_preview ? text::would_discard : text::discarding)(self_, own_.header.number));
    list_changes(changed, local_.disk.tree, wanted.tree);
    if (options_.is_preview) return {};
    const auto displaced = files_.replace(local_, wanted, false);
    if (!displaced) return pass(displaced.error());
    for (const auto& line : describe(self_, *displaced)) inform(line);
    if (auto reloaded = reload_unit_files(changed); !reloaded) return reloaded;
    const auto activation = plan_activation(files_.service(), changed, false);
    if (activation.units.empty()) return {};
    // The administrator may have reloaded the units with the edits. That is too uncertain to justify a restart, or a
    // reload of files that no sync has tested.
    if (own_.header.is_deployed && !activation.restarts) return activate(files_.service(), self_, activation);
    inform((own_.header.is_deployed ? text::not_restarted : text::not_reloaded)(name_));
    return {};
  }

  /// Asks the online nodes, and first catches up if this node has missed a revision.
  Status inspect_nodes() {
    Strings online, data;
    for (const auto& one : takeover::local_data(cluster_.state()))
      std::ranges::copy(one.paths, std::back_inserter(data));
    if (auto allowed = check_no_data(files_.scope(), data); !allowed) return allowed;
    for (const auto& one : file_sync::node_revisions(cluster_.state(), files_.declaration()))
      if (one.node != self_) (one.is_online ? online : offline_).push_back(one.node);
    answers_ = ask_nodes(online, {.action = action::inspect, .service = name_, .owners = owners_in(local_.disk.tree)});
    if (auto accepted = check_answers(answers_); !accepted) return accepted;
    others_ = summaries_of(answers_);
    // A plain sync tries a rejected revision again.
    const auto& rejected = local_.state.rejected;
    const auto source =
        plan_catch_up(own_, others_, false, options_.reverts || options_.overwrites ? rejected : "").source;
    // Without a revision, the node cannot tell its edits from the files of a package.
    if (source.empty() || (own_.header.id.empty() && rejected.empty())) return {};
    if (options_.is_preview) {
      inform(text::would_fetch(self_, source));
      return {};
    }
    const auto fetched = fetch_from(source, files_, self_);
    if (!fetched) return fetched.error().kind == ErrorKind::exists ? Status() : Status(pass(fetched.error()));
    std::ranges::for_each(*fetched, inform);
    return read_local();
  }

  /// Returns the revision that the files on the disk would be.
  [[nodiscard]] Result<Revision> next_revision(const Snapshot& files) const {
    auto parents = parents_of_sync(own_, others_, options_.overwrites);
    for (const auto& [node, other] : others_)
      if (options_.reverts && other.header.id == local_.state.rejected) parents.push_back(other.header);
    return new_revision(parents, files, true, self_);
  }

  /// The previous files become local edits, and then pass the same steps as any others.
  Result<Revision> deploy_previous() {
    // A node that has rejected the latest revision still has the previous files.
    const auto has_rejected = [&](const auto& one) { return one.second.header.id == local_.state.rejected; };
    if (!own_.header.id.empty() && !local_.state.rejected.empty() && std::ranges::any_of(others_, has_rejected)) {
      inform(text::dropping_rejected(own_.header.number));
      return deploy();
    }
    for (const auto& id : local_.state.history) {
      const auto previous = files_.store().revision(id);
      if (!previous || differing_paths(previous->files, local_.revision.files).empty()) continue;
      inform((options_.is_preview ? text::would_revert : text::reverting)(previous->header.number));
      if (!options_.is_preview)
        return files_.replace(local_, previous->files, false)
            .and_then([&](const auto&) { return read_local(); })
            .and_then([&] { return deploy(); });
      list_changes(differing_paths(local_.disk, previous->files), local_.disk.tree, previous->files.tree);
      return next_revision(previous->files);
    }
    return fail(ErrorKind::not_found, text::no_previous_revision(name_, self_));
  }

  /// Performs steps 1 to 3, and records the revision.
  Result<Revision> deploy() {
    auto revision = check_source(local_.disk).and_then([&] { return next_revision(local_.disk); });
    if (!revision) return revision;
    for (const auto& warning : file_warnings(cluster_, files_.service(), local_, answers_)) warn(warning);
    const auto edited = differing_paths({files_.scope(), local_.revision.files.tree}, local_.disk);
    const bool is_deployed = edited.empty() && own_.header.is_deployed;
    inform((is_deployed ? text::unchanged : edited.empty() ? text::not_deployed : text::changes)(name_, self_));
    list_changes(edited, local_.revision.files.tree, local_.disk.tree);
    if (const auto proven = is_deployed ? Status() : test_and_activate(*revision); !proven) return pass(proven.error());
    const auto is_joined = [&](const auto& other) {
      return revision->header.includes(other.second.header) && !own_.header.includes(other.second.header);
    };
    if (is_deployed && !own_.has_new_paths && std::ranges::none_of(others_, is_joined))
      return (options_.is_preview ? Status() : files_.load()).map([&] { return local_.revision; });
    if (options_.is_preview) return revision;
    auto state = local_.state;
    if (!is_deployed) state.unloaded.clear();
    const auto recorded = files_.store().record(*revision, state);
    return recorded ? revision : fail(text::not_recorded(recorded.error().reason, name_));
  }

  [[nodiscard]] tl::unexpected<Error> refuse(const UserMessage& cause) const {
    return fail(own_.edits.empty() ? text::refused_without_edits(cause) : text::refused(cause, self_, name_));
  }

  Status test_and_activate(Revision& revision) {
    const auto has_passed_tests = test_files(cluster_.document(), files_.service(), revision, options_);
    const auto has_started = has_passed_tests.and_then([&](bool) {
      return try_on_standby(files_.service(), others_, {action::trial, name_, {}, revision}, options_);
    });
    if (!has_started) return refuse(has_started.error().reason);
    const auto now = LocalCluster::read();
    if (!now) return refuse(now.error().reason);
    if (const auto allowed = check_place(*now, files_.service()); !allowed) return refuse(allowed.error().reason);
    const auto status = service::status_of({now->document(), io::local_now()}, files_.service());
    if (is_running_here(files_.service()))
      return activate_here(revision, *has_passed_tests || *has_started, status.node);
    if (was_running_) return refuse(text::moved_meanwhile(name_, self_));
    // A service that is neither running nor disabled may be on its way to another node, and would start there with
    // these files.
    const bool is_disabled = status.state == "disabled";
    return *has_started || (is_disabled && *has_passed_tests) || options_.is_forced ? Status()
                                                                                    : refuse(text::cannot_test(name_));
  }

  Status activate_here(const Revision& revision, bool is_tested, const std::string& address_node) {
    // If the service runs everywhere, only the node with the addresses has its health checks and its clients.
    const bool has_remote_checks = files_.service().definition.everywhere && !files_.service().check_ids.empty() &&
                                   !address_node.empty() && address_node != self_;
    const bool can_run_them =
        has_remote_checks && others_.contains(address_node) &&
        judge_offer(others_.at(address_node), revision, overwritten_on(address_node)) == Verdict::install;
    if (has_remote_checks && !can_run_them && !options_.is_forced)
      return refuse(text::checks_elsewhere(name_, address_node));
    const auto changed = local_.state.history.empty() ? differing_paths({files_.scope()}, local_.disk)
                                                      : files_.paths_to_load(local_.state, local_.disk);
    // A reload can succeed although the program has rejected the files. A start cannot.
    const auto activation = plan_activation(files_.service(), changed, !is_tested);
    if (!is_tested) warn(text::untested(name_));
    if (!is_tested && !options_.is_preview && options_.asks && !may_continue("Continue? [Y/n] ", 30s))
      return refuse(text::declined());
    const auto announcement = options_.is_preview ? (activation.restarts ? text::would_restart : text::would_reload)
                                                  : (activation.restarts ? text::restarting : text::reloading);
    inform(announcement(join(activation.units, ", "), self_));
    if (options_.is_preview) return {};
    if (const auto now = files_.read(); !now || now->disk != local_.disk) return fail(text::changed_meanwhile());
    signals_.emplace(text::finishing());
    const auto activated =
        reload_unit_files(changed).and_then([&] { return activate(files_.service(), self_, activation); });
    if (!activated && activated.error().kind == ErrorKind::try_again) return refuse(activated.error().reason);
    if (!activated) return fail(restore_previous(activated.error().reason));
    const auto installed = can_run_them ? install_on(address_node, revision) : Status();
    return installed ? installed
                     : fail(restore_previous(msg::general::context(address_node, installed.error().reason)));
  }

  /// Restores the last files that work, and returns the error of the command. Identical edits become a revision without
  /// a test, so the units can fail with the node's own revision too.
  UserMessage restore_previous(const UserMessage& cause) {
    auto result = text::failed_without_revision(cause, self_);
    std::vector<UserMessage> saved;
    for (const auto& previous : files_.revisions_in_use(local_.state)) {
      if (differing_paths(previous.files, local_.disk).empty()) continue;
      const auto displaced =
          files_.read().and_then([&](const LocalState& now) { return files_.replace(now, previous.files, true); });
      const auto loaded = displaced.and_then([&](const Displaced& done) {
        std::ranges::move(describe(self_, done), std::back_inserter(saved));
        return files_.load();
      });
      if (displaced) clear_failures(files_.service(), self_);
      result = loaded ? text::failed_and_restored(cause, self_, previous.header.number)
                      : text::not_returned(cause, loaded.error().reason);
      if (loaded && previous.header.id != own_.header.id)
        saved.push_back(text::older_than_revision(own_.header.number, name_));
      if (loaded) break;
    }
    saved.insert(saved.begin(), result);
    return join_messages(saved, "\n");
  }

  Status install_on(const std::string& node, const Revision& revision) {
    return ask_node(node, {action::install, name_, {}, revision, overwritten_on(node)}).map([&](const Answer& answer) {
      if (answer.receipt.has_replaced_own_files)
        std::ranges::for_each(describe(node, answer.receipt.displaced), inform);
    });
  }

  [[nodiscard]] std::string overwritten_on(const std::string& node) const {
    return options_.overwrites && others_.contains(node) ? others_.at(node).digest : "";
  }

  Status preview_distribution(const Revision& revision) {
    std::vector<UserMessage> errors;
    for (const auto& [node, answer] : answers_)
      if (!answer)
        errors.push_back(text::node_lacks(node, answer.error().reason));
      else if (judge_offer(answer->summary, revision, overwritten_on(node)) == Verdict::install)
        inform((answer->summary.digest == revision.header.digest ? text::has_files : text::would_install)(node));
      else
        warn(text::would_conflict(node));
    for (const auto& node : offline_) inform(text::offline(node));
    return errors.empty() ? Status() : fail(join_messages(errors, "\n"));
  }

  Status distribute(const Revision& revision) {
    note_result(name_, {});
    (void)refresh_node();
    Strings holders{self_};
    std::vector<UserMessage> errors;
    for (const auto& [node, inspected] : answers_)
      if (const auto installed = install_on(node, revision))
        holders.push_back(node);
      else if (has_left(node))
        offline_.push_back(node);
      else
        errors.push_back(text::node_lacks(node, installed.error().reason));
    inform(text::deployed(revision.header.number, name_, join(holders, ", ")));
    for (const auto& node : offline_) inform(text::offline(node));
    return errors.empty() ? Status() : fail(join_messages(errors, "\n"));
  }

  const LocalCluster& cluster_;
  const LocalFiles& files_;
  SyncOptions options_;
  std::string name_, self_;
  LocalState local_;
  Summary own_;
  Answers answers_;  ///< of the other online nodes, before any change
  Summaries others_;
  Strings offline_;
  bool was_running_ = false;
  /// From step 3 on, the command finishes before it obeys a signal. A restart can also disconnect the terminal.
  std::optional<DeferredSignals> signals_;
};

}  // namespace

Status sync(const std::string& name, const SyncOptions& options) {
  const auto cluster = require_root().and_then(LocalCluster::read);
  if (!cluster) return pass(cluster.error());
  const auto files = service::find_service(cluster->document(), name).and_then([&](const service::Service& service) {
    return LocalFiles::open(*cluster, service.definition.name);
  });
  if (!files) return pass(files.error());
  auto done = Sync(*cluster, *files, options).run();
  // The status shows the edits that remain after a failure.
  if (!options.is_preview) (void)refresh_node();
  return done;
}

}  // namespace relevo::cli::files
