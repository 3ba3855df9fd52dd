// Handles the change requests and queries of the web UI. Changes are planned on a worker thread and applied by the
// resource manager.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "cli/hostd/api/apply_response.hpp"
#include "cli/hostd/api/authenticator.hpp"
#include "cli/hostd/api/change_request.hpp"
#include "cli/hostd/api/events.hpp"
#include "cli/hostd/api/response_channel.hpp"
#include "cli/hostd/api/state_publisher.hpp"
#include "cli/hostd/api/state_serializer.hpp"
#include "cli/hostd/core/resmgr_connection.hpp"
#include "cli/session/secrets.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/cib/guarded_change.hpp"
#include "resmgr/metadata/resource_agents.hpp"

namespace relevo::cli::hostd::api {

/// The handler for change requests (orders) and for queries that need the CIB or agent metadata.
class ChangeHandler {
 public:
  ChangeHandler(const DaemonServices& services, Authenticator& authenticator, StatePublisher& publisher)
      : services_(services), authenticator_(authenticator), publisher_(publisher), cluster_(publisher.cluster()) {}

  /// Handles `POST plan`: responds with a preview and changes nothing. `address` is the host in the browser's URL.
  void plan(const AuthenticatedUser& caller, const ResponseChannel& channel, const nlohmann::json& body,
            const std::string& address);
  /// Announces to all connected browsers where the change would move resources, and then calls `then`. Also calls
  /// `then` if planning fails or takes longer than a second.
  void announce_moves(const nlohmann::json& request, std::function<void()> then);
  /// Handles `POST apply`: plans the change again, and applies it only if the digest matches the user's preview.
  /// Responds with status 409 and a new preview if it does not, or if the change conflicts with a concurrent one.
  /// If `wait` is not zero, the response waits up to that long for the cluster to complete the change.
  void apply(const AuthenticatedUser& caller, const ResponseChannel& channel, const nlohmann::json& body,
             const std::string& address, Duration wait);

  /// A query on a snapshot. It runs on the worker thread.
  using Query = std::function<Result<nlohmann::json>(const ParsedSnapshot&)>;
  /// Returns the cached source of agent metadata. Call it only from a query, because the cache is not thread-safe.
  [[nodiscard]] const edit::MetadataLoader& agents() const { return agents_; }
  /// Responds with the result of a query on a new snapshot of the cluster.
  void respond_with_query(const ResponseChannel& channel, Query query);
  /// Responds with the result of a query that does not need a running cluster.
  void answer_without_cluster(const ResponseChannel& channel, std::function<Result<nlohmann::json>()> query);
  /// Converts the text of the event history to a list of events, with secrets hidden.
  void build_events(std::shared_ptr<const std::string> journal, const EventRange& range,
                    std::function<void(const nlohmann::json&)> done);
  /// Responds with the cluster status in the text format of crm_mon.
  void respond_with_status_text(const ResponseChannel& channel);

  /// Requests a new snapshot from the resource manager.
  void fetch_snapshot(std::function<void(Result<resmgr::Snapshot>)> done);
  /// Waits until the cluster is idle, for at most `limit`.
  void wait_until_idle(ResmgrConnection::Done done, Duration limit);
  /// Tells the resource manager that the procedure with this temporary::Claim::run has ended.
  void end_run(std::uint64_t run, ResmgrConnection::Done done);
  /// Sends an edit with its guard against concurrent changes. `read` is the CIB from which the edit was derived.
  /// Calls `on_conflict` if the guard has failed, in which case nothing was applied. Otherwise it calls `done`.
  void send(const AuthenticatedUser& caller, const cib::ClientName& client,
            const std::shared_ptr<const cib::Document>& read, cib::Edit edit, const ResmgrConnection::Done& done,
            const std::function<void()>& on_conflict);
  /// Runs `work` on the worker thread, and then passes its result to `done` on the event loop.
  template <class T>
  void offload(std::function<T()> work, std::function<void(T)> done) {
    const auto result = std::make_shared<std::optional<T>>();
    services_.loop.offload([result, work = std::move(work)] { result->emplace(work()); },
                           [result, done = std::move(done), alive = std::weak_ptr(alive_)] {
                             if (!alive.expired()) done(std::move(**result));
                           },
                           planning_worker);
  }

 private:
  /// Reading agent metadata can be slow, so this work does not share the thread that builds the cluster state.
  static constexpr auto planning_worker = io::Loop::Helping::names;

  struct Job;
  using JobResult = tl::expected<std::shared_ptr<Job>, Rejection>;
  using OnPlanned = std::function<void(JobResult)>;
  /// Plans a change against a new snapshot.
  void prepare(ChangeRequest request, const std::string& address, OnPlanned done);
  void plan_with(const ChangeRequest& request, const resmgr::Snapshot& snapshot, const SharedText& journal,
                 const std::string& address, const OnPlanned& done, const std::optional<events::Undo>& undo = {});
  /// Returns whether the caller may see and apply a planned change. If not, it also sends the error response.
  bool check_planned(const AuthenticatedUser& caller, const ResponseChannel& channel, const JobResult& job);
  void execute(const AuthenticatedUser& caller, const ResponseChannel& channel, const Job& job,
               const std::string& address, Duration wait);
  /// Plans a request again after a conflict, and responds with status 409 and the new preview.
  void respond_with_new_preview(const AuthenticatedUser& caller, const ResponseChannel& channel,
                                const ChangeRequest& request, const std::string& address);
  /// Runs the procedure of a move, a restart or a deletion. If its first commit conflicts with another change, plans
  /// the request again, and repeats it if the preview is the same. `conflicts` counts the earlier attempts.
  void run_procedure(const AuthenticatedUser& caller, const ResponseChannel& channel, const Job& job,
                     const std::string& address, Duration wait, int conflicts = 0);

  const DaemonServices& services_;
  Authenticator& authenticator_;
  StatePublisher& publisher_;
  ResmgrConnection& cluster_;
  const edit::MetadataLoader agents_ = session::with_metadata_cache(metadata::ask_agent);
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  ///< lets pending callbacks detect destruction
};

}  // namespace relevo::cli::hostd::api
