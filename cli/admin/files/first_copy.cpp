// The copy is a sync with --overwrite that reloads nothing on this node. A new service has its trial only at the end.
#include "cli/admin/files/first_copy.hpp"

#include <algorithm>
#include <memory>

#include "cli/admin/files/activation.hpp"
#include "cli/admin/files/checks.hpp"
#include "cli/admin/files/progress.hpp"
#include "cli/diagnosis/doctor/local_data.hpp"
#include "cli/plans/service/preconditions.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/file_sync.hpp"

namespace relevo::cli::files {
namespace {

class FirstCopy {
 public:
  explicit FirstCopy(const SyncOptions& options) : options_(options) {}

  Status copy(const cib::Document& planned, const service::Service& current, const service::Service& wanted) {
    const auto cluster = require_root().and_then(LocalCluster::read);
    if (!cluster) return pass(cluster.error());
    self_ = cluster->node();
    const Scope scope{wanted.definition.files, wanted.definition.local_files};
    // A service that is being renamed still has its present name on the nodes.
    request_ = {action::inspect, (current.units.empty() ? wanted : current).definition.name, scope};
    const auto files = LocalFiles::open(*cluster, request_.service, scope);
    const auto local = files.and_then([](const LocalFiles& opened) { return opened.read(true); });
    const auto nodes = local.and_then([&](const LocalState& read) { return check_source(read.disk); })
                           .and_then([&] { return check_place(*cluster, current); })
                           .and_then([&] { return other_nodes(planned, wanted, scope); });
    if (!nodes) return pass(nodes.error());
    request_.owners = owners_in(local->disk.tree);
    const auto answers = ask_nodes(*nodes, request_);
    const auto own = summarize(local->revision, local->disk);
    if (auto allowed = check_nodes(answers, own, current); !allowed) return allowed;
    // The command starts a new service with the files. A running one may not have read them, so a sync must follow.
    auto revision =
        new_revision(parents_of_sync(own, summaries_of(answers), true), local->disk, current.units.empty(), self_);
    if (!revision) return pass(revision.error());
    for (const auto& warning : file_warnings(*cluster, wanted, *local, answers)) warn(warning);
    auto tested = test_files(planned, wanted, *revision, options_).and_then([&](bool) {
      return current.units.empty() ? Status() : try_files(current, *revision, summaries_of(answers));
    });
    if (!tested) return tested;
    const auto text = options_.is_preview ? msg::file_sync::would_copy : msg::file_sync::copying;
    if (!nodes->empty()) inform(text(join(scope.paths, ", "), self_, join(*nodes, ", ")));
    if (options_.is_preview) return {};
    request_ = {action::install, request_.service, scope, std::move(*revision)};
    auto installed = install(self_, own);
    for (const auto& [node, summary] : summaries_of(answers))
      if (installed) installed = install(node, summary);
    return installed;
  }

  Status restore() {
    request_.action = action::withdraw;
    request_.revision.files = {};
    std::vector<UserMessage> errors;
    for (const auto& node : std::exchange(changed_nodes_, {}))
      if (const auto answer = send(node); !answer)
        errors.push_back(msg::file_sync::not_restored(node, answer.error().reason));
      else if (node != self_)
        inform(msg::file_sync::restored(node));
    return errors.empty() ? Status() : fail(join_messages(errors, "\n"));
  }

 private:
  /// Returns the other nodes that may run the service.
  [[nodiscard]] Result<Strings> other_nodes(const cib::Document& planned, const service::Service& wanted,
                                            const Scope& scope) const {
    const auto document = planned.clone();
    service::remove_temporary_bans(document);
    const auto now = io::local_now();
    const auto state = scheduler::read_cluster_state(document, now.at, now.utc_offset);
    if (const auto& mount = wanted.definition.file_system)
      for (const auto& path : scope.paths)
        if (file_sync::paths_overlap(path, mount->directory))
          return fail(ErrorKind::invalid, msg::file_sync::path_on_storage(path, mount->directory));
    if (const auto here = scheduler::find_node(state, self_))
      if (const auto allowed =
              check_no_data(scope, doctor::find_service_data(state, *here, wanted.definition.name).paths);
          !allowed)
        return pass(allowed.error());
    Strings nodes;
    for (const auto& one : file_sync::node_revisions(state, {wanted.definition.name, {}, {}, {wanted.unit_id}}))
      if (one.node != self_) nodes.push_back(one.node);
    return nodes;
  }

  /// The paths that are declared already must not get around the tests of a sync.
  static Status check_nodes(const Answers& answers, const Summary& own, const service::Service& current) {
    if (auto accepted = check_answers(answers); !accepted) return accepted;
    // The revision can still have a path that an earlier update has removed.
    const auto has_edits = [&](const Summary& summary) {
      return std::ranges::any_of(
          summary.edits, [&](const auto& one) { return file_sync::is_within(one.first, current.definition.files); });
    };
    bool is_synced = !has_edits(own);
    for (const auto& [node, answer] : answers) {
      if (!answer) return in_context(answer.error(), node);
      is_synced &= !has_edits(answer->summary) && own.header.includes(answer->summary.header);
    }
    if (is_synced || current.definition.files.empty()) return {};
    return fail(msg::file_sync::sync_first(current.definition.name));
  }

  /// The files of an existing service must pass a trial, or be those with which it is already serving its clients.
  [[nodiscard]] Status try_files(const service::Service& service, const Revision& revision,
                                 const Summaries& others) const {
    const auto has_started =
        try_on_standby(service, others, {action::trial, request_.service, request_.planned, revision}, options_);
    if (!has_started) return pass(has_started.error());
    const auto has_same_files = [&](const auto& other) { return other.second.digest == revision.header.digest; };
    if (*has_started || options_.is_forced || std::ranges::all_of(others, has_same_files) ||
        has_read(service, revision.files.tree))
      return {};
    return fail(msg::file_sync::not_read(service.definition.name));
  }

  [[nodiscard]] Result<Answer> send(const std::string& node) const {
    return node == self_ ? perform(request_) : ask_node(node, request_);
  }

  Status install(const std::string& node, const Summary& summary) {
    request_.overwritten = summary.digest;
    // A request without an answer may have been performed.
    changed_nodes_.push_back(node);
    const auto answer = send(node);
    if (!answer) return in_context(answer.error(), node);
    for (const auto& line : describe(node, answer->receipt.displaced)) inform(line);
    return {};
  }

  SyncOptions options_;
  std::string self_;
  Request request_;
  Strings changed_nodes_;
};

}  // namespace

service::Environment copy_functions(service::Mode mode, bool is_forced) {
  const auto copy = std::make_shared<FirstCopy>(SyncOptions{mode == service::Mode::preview, is_forced});
  service::Environment environment;
  environment.copy_files = std::bind_front(&FirstCopy::copy, copy);
  environment.restore_files = std::bind_front(&FirstCopy::restore, copy);
  return environment;
}

}  // namespace relevo::cli::files
