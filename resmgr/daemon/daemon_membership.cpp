// The shell's side towards relevo-membershipd: connecting again and again, events in, multicasts out.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "common/base/quorum_line.hpp"
#include "common/base/text.hpp"
#include "common/io/boot_id.hpp"
#include "common/io/file.hpp"
#include "common/log/fields.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "common/message/parse_json.hpp"
#include "resmgr/daemon/daemon.hpp"

namespace relevo::resmgr {
namespace {
constexpr auto connect_again_after = std::chrono::milliseconds(50);
constexpr auto send_again_after = std::chrono::milliseconds(2);
constexpr const char* departure_group = "relevo-departure";

/// Reads the membership daemon's status report. A daemon of an older release reports no grace, which gives the default.
FailureGrace failure_grace_in(const nlohmann::json& json) {
  FailureGrace grace;
  if (!json.is_object() || !json.contains("options")) return grace;
  const auto& options = json["options"];
  const auto read = [&](const char* name, Duration& value) {
    if (options.contains(name) && options[name].is_number())
      value = std::chrono::milliseconds(options[name].get<std::int64_t>());
  };
  read("failure_grace_ms", grace.total);
  read("grace_after_detection_ms", grace.after_detection);
  grace.without_fencing = options.contains("grace_without_fencing") && options["grace_without_fencing"] == true;
  return grace;
}

/// A daemon of an older release does not report this.
bool has_kept_quorum(const nlohmann::json& report) {
  return report.contains("quorum") && report["quorum"].contains("lost_in_ring") && report["quorum"]["lost_in_ring"] == false;
}

/// Returns this node's address on each cluster link, as the kernel prints it.
std::set<std::string> local_link_addresses(const nlohmann::json& report) {
  std::set<std::string> addresses;
  if (!report.is_object()) return addresses;
  for (const auto& peer : report.value("peers", nlohmann::json::array()))
    for (const auto& link : peer.value("links", nlohmann::json::array())) {
      const auto address = link.value("local", "");
      addresses.insert(address.substr(0, address.find('%')));
    }
  return addresses;
}

std::string watchdog_command_text(const watchdog::Command& command) {
  if (const auto* holdings = std::get_if<watchdog::Holdings>(&command)) return watchdog::hold_command(*holdings);
  if (const auto* request = std::get_if<watchdog::FenceRequest>(&command)) return watchdog::fence_command(*request);
  return watchdog::cancel_command(std::get<watchdog::CancelFence>(command).target);
}

/// This file contains the ID of the last boot in which a self-reset was reported.
std::string reported_reset_path(const io::Root& root) { return root.state_dir() + "/self-reset-reported"; }

}  // namespace

void Daemon::connect() {
  auto client = membership::Client::connect(loop_, root_.membership_socket(), handlers());
  if (!client) {
    if (!std::exchange(told_unreachable_, true))
      log::write(Level::warning, msg::resmgrd::membership_retry(client.error().reason));
    return connect_later();
  }
  told_unreachable_ = false;
  membership_ = std::move(*client);
}

void Daemon::connect_later() {
  connect_timer_.after(connect_again_after, [this] {
    membership_.reset();
    connect();
  });
}

membership::Handlers Daemon::handlers() {
  membership::Handlers h;
  h.on_welcome = [this](const membership::Welcome& welcome) { on_welcome(welcome); };
  h.on_configuration = [this](const Configuration& configuration) { feed(configuration); };
  h.on_quorum = [this](const QuorumView& quorum) {
    on_state_(quorum_line(quorum));
    ask_tenure(quorum);
    feed(quorum);
  };
  h.on_sign_of_life = [this](const SignOfLife& sign) { feed(sign); };
  h.on_dropped_by_peer = [this] { feed(controller::DroppedByPeer{}); };
  h.on_group = [this](const groups::GroupView& view) { feed(view); };
  h.on_message = [this](const groups::GroupMessage& message) {
    if (message.group == departure_group) is_departure_unconfirmed_ = false;
    feed(message);
  };
  // A daemon that has left the cluster rejects the marker, and no node is waiting for it.
  h.on_rejected = [this](const std::string& group, const Error&) {
    if (group == departure_group) is_departure_unconfirmed_ = false;
  };
  h.on_watchdog = [this](BytesView payload) { on_watchdog(payload); };
  h.on_sign = [this] { tick(); };
  h.on_lost = [this](const std::string& reason) {
    on_state_(msg::resmgrd::membership_unresponsive().text());
    waiting_.clear();
    is_departure_unconfirmed_ = false;
    feed(controller::MembershipLost{verbatim(reason)});
    connect_later();
  };
  return h;
}

void Daemon::on_welcome(const membership::Welcome& welcome) {
  controller::Connected connected{welcome.local, welcome.client, {}, welcome.cluster_name};
  std::string local_name;
  for (const auto& node : welcome.nodes) {
    connected.nodes.push_back({node.id, node.name});
    if (node.id == welcome.local) local_name = node.name;
  }
  membership_->keep_watch();
  // The welcome is repeated after every reload of cluster.conf.
  membership_->report("status", [this](const Result<std::string>& report) {
    if (!report) return;
    const auto json = parse_json(*report);
    const auto grace = failure_grace_in(json);
    on_grace_period_(grace.total);
    feed(grace);
    if (has_kept_quorum(json)) feed(controller::QuorumKept{});
    cluster_addresses_ = local_link_addresses(json);
    report_carrier();
  });
  event_log_.logger().set_cluster_name(welcome.cluster_name);
  const auto is_json = std::make_shared<bool>();
  loop_.offload([is_json, root = root_] { *is_json = is_json_log_configured(root); },
                [is_json] { log::use_json_format(*is_json); }, io::Loop::Helping::configuration);
  if (!runner_) make_executor(local_name, fmt::format("{}", welcome.local));
  feed(std::move(connected));
}

void Daemon::ask_tenure(const QuorumView& quorum) {
  if (quorum.members.size() != 1) return;
  // The answer arrives in order with the events, so it is never older than the last quorum report. A daemon of the
  // previous release answers with an error.
  membership_->report("tenure", [this](const Result<std::string>& answer) {
    if (answer) feed(controller::Tenure{parse_uint(*answer).value_or(0)});
  });
}

void Daemon::perform_requests(const controller::Output& output) {
  if (!membership_) return;
  membership_->watch_nodes(output.watched_nodes);
  // The request fails only if the peer has joined meanwhile, which has ended the wait too.
  if (output.cancel_wait_for_all) membership_->control("cancel-wait-for-all", [](const Status&) {});
  if (output.witness_report) membership_->control(witness::to_command(*output.witness_report), [](const Status&) {});
}

void Daemon::report_carrier() {
  if (!networks_up_ || cluster_addresses_.empty()) return;
  feed(controller::ClusterCarrier{std::ranges::any_of(*networks_up_, [this](const std::string& network) {
    return cluster_addresses_.contains(network.substr(0, network.find('/')));
  })});
}

void Daemon::load_reported_reset() {
  is_reset_reported_ = io::read_file(reported_reset_path(root_)).value_or("") == io::boot_id();
}

void Daemon::on_watchdog(BytesView payload) {
  auto state = watchdog::decode_state(payload);
  if (!state) return log::write(Level::error, state.error().reason);
  // A restart of the cluster services must not repeat the event, or undo an administrator's `unstandby`.
  if (is_reset_reported_) state->last_reset.reset();
  feed(std::move(*state));
}

void Daemon::perform_watchdog(const controller::Output& output) {
  if (output.handled_self_reset) is_reset_reported_ = true;
  if (output.handled_self_reset)
    loop_.offload(
        [path = reported_reset_path(root_)] {
          if (auto saved = io::write_file_durably(path, io::boot_id(), 0640); !saved) log::write(Level::warning, saved.error().reason);
        },
        [] {});
  if (!membership_) return;
  for (const auto& one : output.watchdog_commands)
    membership_->control(watchdog_command_text(one.command), [this, id = one.id](const Status& answer) {
      feed(controller::WatchdogAnswer{id, answer ? UserMessage() : answer.error().reason});
    });
}

void Daemon::confirm_departure() {
  // The membership daemon is stopped right after this process, and the others would fence a node that they had not seen
  // leave. A client gets no view after its departure. A safe message behind it arrives once every node has both.
  if (!membership_) return;
  membership_->join(departure_group);
  const Bytes marker{0};
  is_departure_unconfirmed_ = static_cast<bool>(membership_->multicast(departure_group, groups::Guarantee::safe, marker));
}

void Daemon::send_waiting() {
  while (!waiting_.empty() && membership_) {
    const auto& next = waiting_.front();
    const auto sent = membership_->multicast(controller::group_name, next.guarantee, next.payload);
    if (!sent && sent.error().kind == ErrorKind::try_again) {
      send_timer_.after(send_again_after, [this] { send_waiting(); });
      return;
    }
    // Anything else means that the connection is ending: what was not sent is sent again after the next sync.
    if (!sent && sent.error().kind != ErrorKind::not_connected)
      log::write(Level::error, msg::resmgrd::multicast_refused(sent.error().reason));
    waiting_.pop_front();
  }
}

}  // namespace relevo::resmgr
