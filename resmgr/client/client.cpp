// The blocking client: one request, one answer; events when it watches.
#include "resmgr/client/client.hpp"

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "common/message/codes/client.hpp"
#include "resmgr/client/differences.hpp"
#include "resmgr/client/line.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::resmgr {

using nlohmann::json;

struct Client::Impl {
  Line line;
  std::chrono::milliseconds timeout;
  std::uint64_t last_id = 0;

  Result<json> call(json request, std::chrono::milliseconds limit) {
    const auto id = ++last_id;
    request["id"] = id;
    // As in Pacemaker, CIB_user selects the user whose ACLs apply. The daemon decides whether the caller may do that.
    if (const char* user = std::getenv("CIB_user"); user != nullptr && *user != '\0') request.emplace("as_user", user);
    if (auto ok = check_readable(request); !ok) return pass(ok.error());
    if (auto sent = line.send(frame_request, write_json(request), limit); !sent) return pass(sent.error());
    for (;;) {
      auto frame = line.receive(limit);
      if (!frame) return pass(explain(frame.error(), request));
      if (frame->type != frame_reply) continue;  // an event of an earlier watch
      auto answer = read_json(frame->payload);
      if (!answer) return in_context(answer.error(), msg::client::daemon_answer());
      if (number_of(*answer, "id") != id) continue;  // of a call that ran out of time
      if (answer->contains("error")) return pass(error_from((*answer)["error"]));
      return answer;
    }
  }

  /// Sends a request whose answer has no content.
  Status run(json request) {
    const auto answer = call(std::move(request), timeout);
    return answer ? Status{} : pass(answer.error());
  }

  static Error explain(Error error, const json& request) {
    if (error.kind != ErrorKind::timeout && error.kind != ErrorKind::not_connected) return error;
    const auto op = text_of(request, "op");
    if (op == "apply" || op == "cleanup") return {msg::client::change_in_doubt(error.reason), ErrorKind::timeout};
    if (op == "fence") return {msg::client::fence_in_doubt(error.reason), ErrorKind::timeout};
    return error;
  }
};

Client::Client(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Client::Client(Client&&) noexcept = default;
Client& Client::operator=(Client&&) noexcept = default;
Client::~Client() = default;

Result<Client> Client::connect(const std::string& socket_path, Duration timeout) {
  auto line = Line::connect(socket_path);
  if (!line) {
    if (line.error().kind == ErrorKind::permission)
      return fail(ErrorKind::permission, msg::client::permission_denied(line.error().reason));
    return fail(ErrorKind::not_connected, msg::client::cluster_not_running(line.error().reason));
  }
  const auto limit = std::chrono::duration_cast<std::chrono::milliseconds>(timeout);
  return Client(std::make_unique<Impl>(Impl{std::move(*line), limit}));
}

Result<Snapshot> Client::snapshot() {
  const auto answer = impl_->call({{"op", "snapshot"}}, impl_->timeout);
  if (!answer) return pass(answer.error());
  return snapshot_from(answer->value("snapshot", json::object()));
}

Result<cib::Version> Client::apply(const cib::Change& change, std::chrono::milliseconds extra_time) {
  const auto answer = impl_->call({{"op", "apply"}, {"change", to_json(change)}}, impl_->timeout + extra_time);
  if (!answer) return pass(answer.error());
  return version_from(answer->value("version", json::object()));
}

Result<std::vector<std::string>> Client::cleanup(const std::string& resource, const std::string& node, bool refresh) {
  const auto answer = impl_->call(
      {{"op", "cleanup"}, {"resource", resource}, {"node", node}, {"refresh", refresh}}, impl_->timeout);
  if (!answer) return pass(answer.error());
  std::vector<std::string> cleaned;
  for (const auto& item : answer->value("cleaned", json::array()))
    if (item.is_string()) cleaned.push_back(item.get<std::string>());
  return cleaned;
}

Result<Fence> Client::fence(const FenceOrder& order) {
  // The devices' own attempts end it; this is for a daemon that says nothing at all.
  const auto limit = impl_->timeout + std::max(order.timeout, std::chrono::milliseconds(std::chrono::minutes(2))) +
                     std::max(order.delay, std::chrono::milliseconds(0));
  const auto answer = impl_->call(to_json(order), limit);
  if (!answer) return pass(answer.error());
  return fence_from(answer->value("fence", json::object()));
}

Status Client::forget_failed_fences(const std::string& node) {
  return impl_->run({{"op", "fence_cleanup"}, {"node", node}});
}

Status Client::wait_idle(Duration limit) {
  const auto milliseconds = std::chrono::duration_cast<std::chrono::milliseconds>(limit);
  const auto answer = impl_->call({{"op", "wait_idle"}}, milliseconds);
  if (answer) return {};
  if (answer.error().kind != ErrorKind::timeout) return pass(answer.error());
  return fail(ErrorKind::timeout, msg::client::cluster_busy(milliseconds.count()));
}

Status Client::watch(const std::function<bool(const Snapshot&)>& on_change, int wake_fd,
                     const std::function<bool()>& on_wake) {
  const auto answer = impl_->call({{"op", "subscribe"}, {"differences", true}}, impl_->timeout);
  if (!answer) return pass(answer.error());
  std::string previous_cib;
  for (;;) {
    auto frame = impl_->line.receive_or(wake_fd);
    if (!frame) return pass(frame.error());
    if (!frame->has_value()) {
      if (on_wake && !on_wake()) return {};
      continue;
    }
    if ((*frame)->type != frame_event) continue;
    const auto event = read_json((*frame)->payload);
    if (!event) return in_context(event.error(), msg::client::daemon_event());
    if (event->contains("error")) return pass(error_from((*event)["error"]));
    auto snapshot = snapshot_from_event(*event, previous_cib);
    if (!snapshot) return pass(snapshot.error());
    if (!on_change(*snapshot)) return {};
    previous_cib = std::move(snapshot->cib);
  }
}

Status Client::ping(const std::string& node) {
  json request{{"op", "ping"}};
  if (!node.empty()) request["node"] = node;
  return impl_->run(std::move(request));
}

Status Client::update_attribute(const AttributeUpdate& update) { return impl_->run(to_json(update)); }

Status Client::share_secret_keys(const std::set<std::string>& keys) {
  return impl_->run({{"op", "secret_keys"}, {"keys", keys}});
}

Status Client::check_access(Right right, const std::optional<std::string>& resource) {
  return impl_->run(access_request(right, resource));
}

Result<std::string> Client::history() {
  const auto answer = impl_->call({{"op", "history"}}, impl_->timeout);
  if (!answer) return pass(answer.error());
  return text_of(*answer, "text");
}

Result<UndoAnswer> Client::plan_undo() {
  return impl_->call({{"op", "plan_undo"}}, impl_->timeout).and_then(undo_answer_from);
}

Result<model::Health> Client::health(const std::string& path) {
  const auto answer = impl_->call({{"op", "health"}, {"checks", json::array({path})}}, impl_->timeout);
  if (!answer) return pass(answer.error());
  return health_from(*answer);
}

}  // namespace relevo::resmgr
