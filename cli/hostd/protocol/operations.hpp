// The table of host operations: everything that a command, the web UI or another host can ask of relevo-hostd.
// docs/internals/hostd.md explains how to add one.
#pragma once

#include <array>
#include <span>

#include "cli/hostd/protocol/messages.hpp"
#include "cli/hostd/protocol/reply.hpp"
#include "common/base/time.hpp"

// These types are defined beside the code that uses them.
namespace relevo::cli::sbd_admin {
struct NodeReport;
}
namespace relevo::cli::fencing_plan {
struct Host;
}
namespace relevo::cli::trial {
struct Request;
struct NodeReport;
}  // namespace relevo::cli::trial
namespace relevo::cli::service {
struct LogQuery;
struct NodeLog;
}  // namespace relevo::cli::service
namespace relevo::cli::witness_admin {
struct NodeRequest;
struct NodeAnswer;
}  // namespace relevo::cli::witness_admin

namespace relevo::cli::hostd {

/// The process that has the handler of an operation.
enum class Process : std::uint8_t {
  network,  ///< the unprivileged network process
  helper,   ///< the root helper
  child,    ///< a new `relevo` process under the helper, for work that can hang or that needs the code of a command
};

/// Who may request an operation. A local user needs the given role, and also the given right while ACLs are enabled.
enum class Callers : std::uint8_t {
  internal,      ///< only relevo-hostd on this host
  viewers,       ///< local users with the viewer role, who may read any part of the CIB
  full_viewers,  ///< local users with the viewer role, who may read the whole CIB
  writers,       ///< local users with the admin role, who may change the whole CIB
  admins,        ///< local users with the admin role, who are exempt from ACLs
  relayed,       ///< trusted hosts. `admins` can have their own host send the request to the hosts that they name.
  hosts,         ///< trusted hosts
  strangers,     ///< any host
};

/// The name of an operation in requests. Operations that share a name differ in the `value` of the argument `member`.
struct WireName {
  const char *name = "", *member = nullptr, *value = "";
};

/// The properties of an operation that do not depend on its types.
struct OperationRow {
  WireName wire{};
  Process process = Process::network;
  Callers callers = Callers::internal;
  /// How long a host waits for a message from the other host, and how long a child process may run.
  Duration timeout = 31min;
  bool is_logged = true;
  const char* local_name = wire.name;  ///< the name on the socket for local commands
  std::size_t index = 0;
};

/// A row of the table, with the types of its request and its answer.
template <class RequestType, class AnswerType>
struct Operation : OperationRow {
  using Request = RequestType;
  using Answer = AnswerType;

  constexpr Operation(const OperationRow& row) : OperationRow(row) {}
  /// Returns the arguments of a request.
  [[nodiscard]] nlohmann::json arguments(const Request& request) const {
    auto encoded = encode(request);
    if (wire.member != nullptr) encoded[wire.member] = wire.value;
    return encoded;
  }
};

/// The table. Use it through `ops`.
class Operations {
  using enum Process;
  using enum Callers;
  using json = nlohmann::json;
  /// A stop may take as long as the slowest resource.
  static constexpr Duration longest = OperationRow().timeout;
  static constexpr bool logged = true, quiet = false;

  constexpr OperationRow add(OperationRow row) {
    row.index = count_++;
    return rows_.at(row.index) = row;
  }
  std::array<OperationRow, 128> rows_{};
  std::size_t count_ = 0;

 public:
  [[nodiscard]] constexpr std::span<const OperationRow> rows() const { return {rows_.data(), count_}; }

  // clang-format off
  // Trust between hosts. The three logins carry their own credential.
  Operation<HostLogin, ByHost<FoundKey>> fetch_host_keys = add({{"look"}, network, admins, longest, quiet});
  Operation<HostLogin, ByHost<HostResult<Nothing>>> authenticate_hosts = add({{"join"}, network, admins});
  Operation<HostNames, Nothing> deauthenticate_hosts = add({{"part"}, network, admins});
  Operation<InvitationRequest, Invitation> invite = add({{"invite"}, network, admins});
  Operation<Invitation, Name> accept_invitation = add({{"accept"}, network, admins});
  Operation<Nothing, ByHost<KnownHost>> known_hosts = add({{"known"}, network, viewers, longest, quiet});
  Operation<TrustRequest, Text> log_in_with_password = add({{"trust"}, network, strangers, 15s, quiet});
  Operation<TokenLogin, Text> log_in_with_token = add({{"invited"}, network, strangers, 15s, quiet});
  Operation<KeyLogin, KeyProof> log_in_with_key = add({{"meet"}, network, strangers, 5s, quiet});
  Operation<Text, Text> exchange_shared_data = add({{"book"}, network, hosts, 5s, quiet});
  Operation<Key, KeyProof> prove_cluster_key = add({{"vouch"}, helper, internal});
  Operation<Nothing, Key> read_cluster_key = add({{"key"}, helper, internal});

  // Accounts, tokens and the web certificate
  Operation<Account, Groups> check_account = add({{"account"}, helper, internal});
  Operation<Nothing, ByHost<LoginToken>> list_login_tokens = add({{"tokens"}, network, admins});
  Operation<Name, Nothing> revoke_login_token = add({{"end-token"}, network, admins});
  Operation<Nothing, ApiTokens> list_api_tokens = add({{"api-token", "verb", "list"}, network, admins});
  Operation<ApiTokenRequest, NewApiToken> create_api_token = add({{"api-token", "verb", "create"}, network, admins});
  Operation<Name, ApiTokens> revoke_api_token = add({{"api-token", "verb", "revoke"}, network, admins});
  Operation<Nothing, CertificateState> show_certificate = add({{"shown-certificate"}, network, viewers});
  Operation<Names, CertificateState> renew_certificate = add({{"new-certificate"}, network, admins});
  Operation<CertificateAndKey, Nothing> install_certificate = add({{"certificate"}, network, admins});
  Operation<Nothing, Nothing> distribute_certificate = add({{"sync-certificate"}, network, admins});
  Operation<Nothing, Names> cluster_names = add({{"names"}, helper, internal});

  // The state of a node
  Operation<NodeQuery, NodeState> node_state = add({{"node"}, helper, hosts, 5s, quiet});
  Operation<NodeQuery, ByHost<HostResult<NodeState>>> node_states = add({{"states"}, network, viewers, longest, quiet});
  Operation<Nothing, json> membership_report = add({{"membership"}, helper, admins, longest, quiet});
  Operation<Nothing, Text> link_report = add({{"links"}, helper, admins, 10s, quiet});

  // Setting up a cluster. With `add_sender` and `remove_sender`, a host can add or remove only itself.
  Operation<Setup, Nothing> set_up = add({{"setup"}, network, admins});
  Operation<SetupFiles, Nothing> prepare_setup = add({{"prepare"}, helper, hosts, 20s});
  Operation<SetupId, Nothing> commit_setup = add({{"commit"}, helper, hosts});
  Operation<SetupId, Nothing> abort_setup = add({{"abort"}, helper, hosts, 20s});
  Operation<SetupId, Outcome> setup_outcome = add({{"outcome"}, network, hosts, 5s});
  Operation<NodeAddress, Nothing> add_sender = add({{"adopt"}, helper, relayed, 120s, logged, "come-in"});
  Operation<Name, Nothing> remove_sender = add({{"release"}, helper, relayed, longest, logged, "go-out"});

  // Cluster commands on one host, and on several
  Operation<ClusterCommand, Nothing> start = add({{"start"}, helper, hosts});
  Operation<ClusterCommand, Nothing> stop = add({{"stop"}, helper, hosts});
  Operation<ClusterCommand, Nothing> enable = add({{"enable"}, helper, hosts});
  Operation<ClusterCommand, Nothing> disable = add({{"disable"}, helper, hosts});
  Operation<ClusterCommand, Nothing> destroy = add({{"destroy"}, helper, hosts});
  Operation<ClusterCommand, Nothing> renew = add({{"renew"}, helper, hosts});
  Operation<ClusterCommand, Nothing> start_hosts = add({{"all", "verb", "start"}, network, writers});
  Operation<ClusterCommand, Nothing> stop_hosts = add({{"all", "verb", "stop"}, network, writers});
  Operation<ClusterCommand, Nothing> enable_hosts = add({{"all", "verb", "enable"}, network, writers});
  Operation<ClusterCommand, Nothing> disable_hosts = add({{"all", "verb", "disable"}, network, writers});
  Operation<ClusterCommand, Nothing> destroy_hosts = add({{"all", "verb", "destroy"}, network, admins});
  Operation<ClusterCommand, Nothing> renew_hosts = add({{"all", "verb", "renew"}, network, admins});
  Operation<StopGroup, Nothing> announce_stop = add({{"leave"}, helper, hosts, 5s});
  Operation<StopGroup, Nothing> drain_nodes = add({{"empty"}, helper, hosts});
  Operation<Nothing, NodeNames> offline_nodes = add({{"lost"}, helper, internal});
  Operation<DlmRelease, Nothing> release_dlm = add({{"release-dlm"}, child, internal});

  // The event history
  Operation<HistoryRange, Text> read_history = add({{"history"}, helper, admins, longest, quiet});
  Operation<HistorySummary, HistorySummary> summarize_history = add({{"known-past"}, helper, internal});
  Operation<HistorySummary, HistoryDelta> fetch_history = add({{"seen"}, helper, hosts, 20s, quiet});
  Operation<HistoryTexts, HistoryMerge> merge_history = add({{"learn-past"}, helper, internal});

  // The pcsd-compatible API
  Operation<Nothing, Text> read_config = add({{"config"}, helper, internal});
  Operation<ClusterFileContent, Outcome> write_config = add({{"put", "file", "config"}, helper, internal});
  Operation<ClusterFileContent, Outcome> write_key = add({{"put", "file", "key"}, helper, internal});
  Operation<PcsHostsRequest, PcsHosts> sync_pcs_hosts = add({{"client-hosts"}, helper, internal});
  Operation<Nothing, Text> quorum_report = add({{"quorum"}, helper, internal, 10s});
  Operation<Nothing, Nothing> reload_config = add({{"reload"}, helper, internal, 55s});
  Operation<NodeName, Nothing> forget_node = add({{"forget"}, helper, internal, 55s});

  // Metrics
  Operation<Nothing, MetricsStatus> metrics_status = add({{"metrics-status"}, network, viewers});
  Operation<MetricsChange, MetricsStatus> set_metrics = add({{"metrics-set"}, network, writers});
  Operation<MetricsSettings, Nothing> check_metrics = add({{"metrics-check"}, network, hosts, 5s});
  Operation<Nothing, MetricsAddress> metrics_address = add({{"metrics-state"}, network, hosts, 5s});
  Operation<Nothing, json> collect_metrics = add({{"metrics"}, helper, internal});

  // `relevo doctor`. docs/internals/doctor.md shows the sequence.
  Operation<CheckSelection, json> doctor = add({{"doctor"}, helper, full_viewers, longest, quiet});
  Operation<Nothing, Clock> doctor_clock =
      add({{"doctor-clock", "request", "doctor-clock"}, helper, relayed, 30s, quiet, "doctor-host"});
  Operation<CheckSelection, Text> doctor_facts =
      add({{"doctor-facts", "request", "doctor-facts"}, helper, relayed, 30s, quiet, "doctor-host"});
  Operation<CheckSelection, json> run_checks = add({{"run-checks"}, child, internal, 60s});
  Operation<CheckSelection, Text> gather_facts = add({{"gather-facts"}, child, internal, 60s});
  Operation<PeriodicChecks, Nothing> run_periodic_checks = add({{"periodic-checks"}, child, internal, 20min});
  Operation<Nothing, Nothing> refresh_starts = add({{"refresh-starts"}, child, internal, 10min, quiet});
  Operation<trial::Request, trial::NodeReport> run_trial = add({{"trial"}, child, relayed});

  // `relevo report` and `relevo drill`
  Operation<Nothing, Clock> report_clock = add({{"report", "step", "clock"}, helper, relayed, 30s, quiet});
  Operation<ReportRange, ReportJob> start_report = add({{"report", "step", "start"}, helper, relayed, 30s});
  Operation<ReportJob, ReportPart> read_report = add({{"report", "step", "read"}, helper, relayed, 30s, quiet});
  Operation<ReportRange, Text> collect_report = add({{"collect-report"}, child, internal, 5min});
  Operation<Probe, ProbeCounts> start_probe = add({{"drill-probe", "action", "start"}, network, relayed, 5s, quiet});
  Operation<Probe, ProbeCounts> read_probe = add({{"drill-probe", "action", "read"}, network, relayed, 5s, quiet});
  Operation<Probe, ProbeCounts> stop_probe = add({{"drill-probe", "action", "stop"}, network, relayed, 5s, quiet});

  // `relevo service`. cli/plans/service/node_protocol.hpp defines the request and the answer. By default, systemd allows 90 s
  // to stop a unit, and 90 s to start it.
  Operation<json, Text> service = add({{"service"}, child, relayed, 200s});
  Operation<cli::service::LogQuery, cli::service::NodeLog> service_logs =
      add({{"service-logs"}, child, relayed, 20s, quiet});

  // `relevo service sync`. cli/admin/files/requests.hpp defines the requests, which only root can sign.
  Operation<json, json> read_files = add({{"read-service-files"}, child, relayed, 15s, quiet});
  Operation<json, json> change_files = add({{"service-files"}, child, relayed, 20min});
  Operation<Nothing, CatchUpLog> catch_up_files = add({{"catch-up-files"}, child, internal, 30min, quiet});

  // `relevo service --mirror`. cli/plans/mirror/protocol.hpp defines the requests, which only root can sign.
  Operation<json, json> change_mirror = add({{"service-mirror"}, child, relayed, 10min});

  // `relevo vip`
  Operation<AddressCheck, AddressVerdict> check_address = add({{"address-check"}, child, relayed, 45s});

  // `relevo fencing`
  Operation<SbdInspection, sbd_admin::NodeReport> inspect_sbd =
      add({{"sbd", "action", "inspect"}, child, relayed, 30s});
  Operation<SbdChange, Nothing> change_sbd = add({{"sbd", "action", "change"}, child, relayed, 30s});
  Operation<SbdChange, Nothing> restore_sbd = add({{"sbd", "action", "restore"}, child, relayed, 30s});
  Operation<Nothing, fencing_plan::Host> examine_host = add({{"sbd", "action", "examine"}, child, relayed, 30s});
  Operation<DiskPath, FencingCheck> check_disk = add({{"sbd", "action", "check-disk"}, child, relayed, 30s});
  Operation<FenceTarget, FencingCheck> query_devices = add({{"sbd", "action", "query"}, child, relayed, 30s});
  Operation<Secret, FencingCheck> store_arbiter_token = add({{"sbd", "action", "store-token"}, child, relayed, 30s});
  Operation<Nothing, FencingCheck> check_arbiter_vote = add({{"sbd", "action", "check-vote"}, child, relayed, 30s});
  Operation<Secret, FencingCheck> boot_id = add({{"sbd", "action", "boot-id"}, child, relayed, 30s});

  // `relevo quorum witness`
  using WitnessOperation = Operation<witness_admin::NodeRequest, witness_admin::NodeAnswer>;
  WitnessOperation inspect_witness = add({{"witness-inspect"}, child, relayed, 30s, quiet});
  WitnessOperation test_witness = add({{"witness-test"}, child, relayed, 120s, quiet});
  WitnessOperation change_witness_files = add({{"witness-files"}, child, relayed, 30s});

  // `relevo cluster update`. cli/commands/update/node.hpp defines the requests, which only root can sign.
  Operation<json, json> update_node = add({{"update"}, child, relayed, 10s, quiet});
  Operation<Nothing, Nothing> continue_update = add({{"continue-update"}, child, internal, 60s});
  // clang-format on
};
inline constexpr Operations ops{};

/// The socket on which a request has arrived.
enum class Channel : std::uint8_t { local_socket, host_port, helper_socket };

/// Returns the operation that a request selects, or null if none that is available on that channel matches.
[[nodiscard]] const OperationRow* find_operation(Channel channel, std::string_view name, const nlohmann::json& args);

/// A reply, with its decoded answer. After an error, the answer has its default value.
template <class Answer>
struct Answered : Reply {
  explicit Answered(Reply reply) : Reply(std::move(reply)), answer(ok() ? decode<Answer>(body) : Answer{}) {}
  Answer answer;
};
/// Receives the reply to the operation `Op`.
template <class Op>
using OnReply = std::function<void(const Answered<typename Op::Answer>&)>;

/// Returns the responder that decodes the reply for `done`.
template <class Op>
[[nodiscard]] Responder responder_for(OnReply<Op> done) {
  return {{}, [done = std::move(done)](Reply reply) { done(Answered<typename Op::Answer>(std::move(reply))); }};
}

}  // namespace relevo::cli::hostd
