// Asking the membership daemon and reading its report with distrust: a key that is missing is an empty answer.
#include "cli/supervisor/ring.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "common/io/loop.hpp"
#include "common/message/codes/supervisor.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/client/client.hpp"

namespace relevo::cli::supervisor {
namespace {

std::string text_in(const nlohmann::json& json, const char* key) {
  const auto it = json.find(key);
  return it != json.end() && it->is_string() ? it->get<std::string>() : std::string();
}

}  // namespace

Result<std::string> converse(const io::Root& root, Duration limit, const UserMessage& timeout_message,
                             const std::function<void(membership::Client&, const Answered&)>& ask) {
  io::Loop loop;
  Result<std::string> answer = fail(ErrorKind::timeout, timeout_message);
  auto client = membership::Client::connect(loop, root.membership_socket(), {});
  if (!client) return pass(client.error());
  ask(**client, [&](Result<std::string> result) {
    answer = std::move(result);
    loop.stop();
  });
  io::Timer timer(loop);
  timer.after(limit, [&] { loop.stop(); });
  loop.run();
  return answer;
}

Result<nlohmann::json> ask_ring(const io::Root& root, Duration limit) {
  const auto text = converse(root, limit, msg::supervisor::membership_timed_out(),
                             [](auto& client, const Answered& done) { client.report("status", done); });
  if (!text) return pass(text.error());
  auto json = parse_json(*text);
  if (!json.is_object()) return fail(msg::supervisor::membership_report_unreadable());
  return json;
}

RingSummary summarize(const nlohmann::json& report) {
  RingSummary summary;
  summary.cluster = text_in(report, "cluster_name");
  summary.node = text_in(report, "name");
  summary.ring = text_in(report, "ring_id");
  summary.state = text_in(report, "state");
  summary.has_left = report.value("has_left", false);
  if (const auto quorum = report.find("quorum"); quorum != report.end() && quorum->is_object()) {
    summary.quorate = quorum->value("quorate", false);
    summary.quorum_reason = verbatim(text_in(*quorum, "reason"));
  }
  if (const auto troubles = report.find("troubles"); troubles != report.end() && troubles->is_array())
    for (const auto& trouble : *troubles)
      if (trouble.is_string()) summary.troubles.push_back(verbatim(trouble.get<std::string>()));
  const auto nodes = report.find("nodes");
  if (nodes == report.end() || !nodes->is_array()) return summary;
  for (const auto& node : *nodes) {
    if (!node.is_object()) continue;
    (node.value("member", false) ? summary.members : summary.missing).push_back(text_in(node, "name"));
  }
  if (const auto peers = report.find("peers"); peers != report.end() && peers->is_array())
    for (const auto& peer : *peers)
      if (peer.is_object() && peer.value("up", false) &&
          std::ranges::find(summary.missing, text_in(peer, "name")) != summary.missing.end())
        summary.has_joining_peer = true;
  return summary;
}

Result<RingSummary> ask_ring_summary(const io::Root& root, Duration limit) {
  return ask_ring(root, limit).map(summarize);
}

bool resmgr_answers(const io::Root& root) {
  auto client = resmgr::Client::connect(root.resmgr_socket(), std::chrono::seconds(3));
  return client && client->ping().has_value();
}

bool resmgr_has_quorum(const io::Root& root) {
  auto client = resmgr::Client::connect(root.resmgr_socket(), std::chrono::seconds(3));
  const auto snapshot = client ? client->snapshot() : Result<resmgr::Snapshot>(pass(client.error()));
  return snapshot && snapshot->quorate && snapshot->synced;
}

std::vector<UserMessage> safe_mode_notices(const io::Root& root) {
  auto client = resmgr::Client::connect(root.resmgr_socket(), std::chrono::seconds(3));
  const auto snapshot = client ? client->snapshot() : Result<resmgr::Snapshot>(pass(client.error()));
  if (!snapshot) return {};
  const auto document = cib::Document::parse(snapshot->cib);
  if (!document || !cib::has_notice(*document, cib::safe_mode_notice)) return {};
  return cib::notices(*document);
}

}  // namespace relevo::cli::supervisor
