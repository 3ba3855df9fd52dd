// The requests and answers of the host operations (operations.hpp). The member names are part of the protocol between
// releases: a member can be added, but not renamed.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>

#include "cli/hostd/protocol/codec.hpp"
#include "cli/hostd/protocol/wire.hpp"

namespace relevo::cli::hostd {

using Strings = std::vector<std::string>;
template <class T>
using ByHost = std::map<std::string, T>;
/// Returns the host names, in order.
template <class T>
[[nodiscard]] Strings names_in(const ByHost<T>& hosts) {
  Strings names;
  for (const auto& [name, value] : hosts) names.push_back(name);
  return names;
}

// clang-format off
struct Nothing { RELEVO_WIRE() };
struct Text { std::string text{}; RELEVO_WIRE(text) };
struct Name { std::string name{}; RELEVO_WIRE(name) };
struct Names { Strings names{}; RELEVO_WIRE(names) };
struct HostNames { Strings hosts{}; RELEVO_WIRE(hosts) };
struct NodeAddress { std::string name{}, address{}; RELEVO_WIRE(name, address) };
struct Outcome { std::string outcome{}; RELEVO_WIRE(outcome) };
/// The reply of one of several hosts, with its HTTP status code. `message` is empty after success.
template <class Answer>
struct HostResult { unsigned status = 0; UserMessage message{}; Answer answer{}; RELEVO_WIRE(status, message, answer) };

// ---- Trust between hosts
/// Without a port, the stored port of that host applies, or else the local one.
struct HostAddress { std::string address{}, key{}; std::optional<std::uint16_t> port{}; RELEVO_WIRE(address, key, port) };
struct HostLogin { ByHost<HostAddress> hosts{}; std::string user{}, password{}; RELEVO_WIRE(hosts, user, password) };
struct FoundKey {
  std::string key{}, fingerprint{};
  std::string state{};   ///< `self`, `new`, `known` or `changed`
  std::string stored{};  ///< the fingerprint of the stored key
  UserMessage error{};
  RELEVO_WIRE(key, fingerprint, state, stored, error)
};
struct TrustRequest {
  std::string user{}, password{};
  std::string you{}, address{};       ///< the receiver, as the sender knows it
  std::string name{}, own_address{};  ///< the sender
  std::uint16_t port = protocol::default_port;
  RELEVO_WIRE(user, password, you, address, name, own_address, port)
};
struct Key { std::string key{}; RELEVO_WIRE(key) };
/// `word` is the digest of a host's public key, keyed with the cluster key. `text` is the shared data.
struct KeyProof { std::string word{}, text{}; RELEVO_WIRE(word, text) };
struct KeyLogin { std::string word{}, name{}; std::uint16_t port = protocol::default_port; RELEVO_WIRE(word, name, port) };
struct TokenLogin { std::string secret{}, name{}; std::uint16_t port = protocol::default_port; RELEVO_WIRE(secret, name, port) };
struct InvitationRequest { std::optional<std::string> address{}; RELEVO_WIRE(address) };
struct Invitation { std::string line{}; RELEVO_WIRE(line) };
struct KnownHost { std::string address{}; bool is_this = false; RELEVO_WIRE(address, is_this) };

// ---- Accounts, tokens and the web certificate
struct Account { std::string user{}, address{}; std::optional<std::string> password{}; RELEVO_WIRE(user, address, password) };
struct Groups { Strings groups{}; RELEVO_WIRE(groups) };
struct LoginToken { std::string user{}, address{}; std::int64_t until = 0; RELEVO_WIRE(user, address, until) };
struct ApiTokenRequest { std::string name{}, role{}; std::optional<std::string> expires{}; RELEVO_WIRE(name, role, expires) };
/// `unreachable` names the hosts that have not confirmed the change.
struct NewApiToken {
  std::string name{}, role{}, token{};
  std::int64_t expires = 0;
  Strings unreachable{};
  RELEVO_WIRE(name, role, token, expires, unreachable)
};
struct ApiTokens { nlohmann::json tokens{}; std::optional<Strings> unreachable{}; RELEVO_WIRE(tokens, unreachable) };
struct CertificateAndKey { std::string certificate{}, key{}; RELEVO_WIRE(certificate, key) };
/// `names` is empty if the administrator installed the certificate. `missing` has the names that it lacks.
struct CertificateState { std::string certificate{}; Strings names{}, missing{}; RELEVO_WIRE(certificate, names, missing) };

// ---- The state of a node
struct UdpPort { std::string address{}; std::uint16_t port = 0; RELEVO_WIRE(address, port) };
/// Selects the members of NodeState that are slow to collect. Only `node_states` uses `hosts`.
struct NodeQuery {
  Strings hosts{};
  bool ring = false, dlm = false;
  Strings resolve{};
  std::vector<UdpPort> ports{};
  RELEVO_WIRE(hosts, ring, dlm, resolve, ports)
};
struct PreparedSetup { std::string id{}, from{}; RELEVO_WIRE(id, from) };
struct NodeState {
  bool running = false, configured = false, enabled = false;
  bool outdated = false;  ///< an upgrade has replaced the program of relevo-hostd
  std::int64_t time = 0;
  unsigned level = 0;
  std::string version{}, cluster{}, lockspaces{};
  Strings addresses{};
  std::vector<NodeAddress> nodes{};
  PreparedSetup prepared{};                   ///< the ID is empty if no setup is staged
  nlohmann::json ring{};                      ///< the report of the membership daemon, if that answers
  std::string dlm_error{};                    ///< why a stop would leave DLM lockspaces
  std::map<std::string, Strings> resolved{};  ///< the IP addresses of each name in `resolve`
  std::vector<std::uint16_t> taken{};         ///< those of `ports` that are in use
  RELEVO_WIRE(running, configured, enabled, outdated, time, level, version, cluster, lockspaces, addresses,
              nodes, prepared, ring, dlm_error, resolved, taken)
};

// ---- Setting up, starting and stopping a cluster
/// With `join`, the hosts join the cluster of this host, and receive its key.
struct Setup { Strings hosts{}; std::string config{}; bool force = false, join = false; RELEVO_WIRE(hosts, config, force, join) };
struct SetupFiles { std::string id{}, from{}, config{}, key{}, cib{}; bool force = false; RELEVO_WIRE(id, from, config, key, cib, force) };
struct SetupId { std::string id{}; RELEVO_WIRE(id) };
struct ClusterCommand {
  Strings hosts{};               ///< only for a command on several hosts
  unsigned wait = 0;             ///< the timeout of a start in seconds; 0 selects the default
  bool force = false;            ///< ignore DLM lockspaces
  bool check_quorum = false;     ///< otherwise the coordinator has checked all stopping nodes together
  bool keep_membership = false;  ///< a node that has lockspaces stops only its resources
  RELEVO_WIRE(hosts, wait, force, check_quorum, keep_membership)
};
/// The nodes that stop together. `mark` is the start time of the stop, and becomes the value of `shutdown`.
struct StopGroup { Strings nodes{}; std::string mark{}; RELEVO_WIRE(nodes, mark) };
struct NodeNames { Strings nodes{}; RELEVO_WIRE(nodes) };
struct DlmRelease { bool only_check = false; RELEVO_WIRE(only_check) };

// ---- The event history
/// Selects the newest lines. With `before`, it also selects the lines of `limit` events before that time.
struct HistoryRange { std::int64_t before = 0; std::size_t limit = 0; RELEVO_WIRE(before, limit) };
/// `hours` has a digest for each hour from `since` on.
struct HistorySummary {
  std::int64_t since = 0;
  std::string cluster{};
  Strings nodes{};
  std::map<std::string, std::string> hours{};
  RELEVO_WIRE(since, cluster, nodes, hours)
};
struct HistoryDelta { std::string text{}; bool more = false; RELEVO_WIRE(text, more) };
struct HistoryTexts { Strings texts{}; RELEVO_WIRE(texts) };
struct HistoryMerge { bool new_ = false; RELEVO_WIRE(new_) };

// ---- The pcsd-compatible API
struct ClusterFileContent { std::string content{}, cib{}; bool replace = false; RELEVO_WIRE(content, cib, replace) };
struct PcsHostsRequest { std::string cluster{}; std::optional<std::string> text{}; RELEVO_WIRE(cluster, text) };
struct PcsHosts { std::string text{}, outcome{}; RELEVO_WIRE(text, outcome) };
struct NodeName { std::string node{}; RELEVO_WIRE(node) };

// ---- Metrics
struct MetricsSettings { Strings listen{}; bool tls = false, token = false; RELEVO_WIRE(listen, tls, token) };
/// Settings without an address disable the metrics.
struct MetricsChange { std::optional<MetricsSettings> settings{}; RELEVO_WIRE(settings) };
struct MetricsAddress { std::string address{}; RELEVO_WIRE(address) };
/// `state` is `disabled`, `listening`, `failed` or `unknown`.
struct MetricsHost { std::string name{}, state{}, address{}, problem{}; RELEVO_WIRE(name, state, address, problem) };
struct MetricsStatus {
  bool enabled = false, tls = false, token = false;
  std::vector<MetricsHost> hosts{};
  RELEVO_WIRE(enabled, tls, token, hosts)
};

// ---- `relevo doctor`, `relevo report` and `relevo drill`
struct Clock { std::int64_t time_ms = 0; bool running = false; RELEVO_WIRE(time_ms, running) };
/// `only` is empty, or names a check or an area. With `record`, the results of the takeover checks are published.
struct CheckSelection { std::string only{}; bool record = false; RELEVO_WIRE(only, record) };
/// `changes` says what the node has done to its files. After an `error`, the node must try again soon.
struct CatchUpLog { Strings changes{}; UserMessage error{}; RELEVO_WIRE(changes, error) };
struct PeriodicChecks { bool all = false; RELEVO_WIRE(all) };
struct ReportRange { std::int64_t from_ms = 0, to_ms = 0; std::size_t max_bytes = 0; RELEVO_WIRE(from_ms, to_ms, max_bytes) };
struct ReportJob { std::uint64_t id = 0; RELEVO_WIRE(id) };
struct ReportPart { std::string text{}; bool pending = false, last = false; RELEVO_WIRE(text, pending, last) };
struct Probe { std::string id{}, target{}; RELEVO_WIRE(id, target) };
/// `gap_ms` is the longest time between two successes.
struct ProbeCounts { std::int64_t successes = 0, gap_ms = 0; RELEVO_WIRE(successes, gap_ms) };

// ---- `relevo vip`
struct AddressCheck { std::string node{}; std::map<std::string, std::string> parameters{}; RELEVO_WIRE(node, parameters) };
struct AddressVerdict { bool is_local = true; std::string problem{}; RELEVO_WIRE(is_local, problem) };

// ---- `relevo fencing`
struct SbdInspection { std::map<std::string, std::string> variables{}; unsigned level = 0; RELEVO_WIRE(variables, level) };
struct SbdChange {
  std::string id{};
  std::map<std::string, std::string> variables{};
  bool softdog = false;
  std::optional<bool> enabled{};
  RELEVO_WIRE(id, variables, softdog, enabled)
};
struct DiskPath { std::string path{}; RELEVO_WIRE(path) };
struct FenceTarget { std::string target{}; RELEVO_WIRE(target) };
struct Secret { std::string secret{}; RELEVO_WIRE(secret) };
/// `uuid` belongs to an SBD disk.
struct FencingCheck { std::string uuid{}, boot_id{}; RELEVO_WIRE(uuid, boot_id) };
// clang-format on

/// The size limit of a child process's answer. Escaped as a JSON string, it still fits in one message between hosts.
inline constexpr std::size_t max_child_answer = 3U << 20;
inline constexpr std::size_t max_report_bytes = 500'000'000;
/// Returns the size limit of an encoded report. JSON needs up to six bytes for one byte.
constexpr std::size_t max_encoded_report(std::size_t max_bytes) { return 6 * max_bytes + 65536; }

}  // namespace relevo::cli::hostd
