// Marks nodes for a coordinated stop, and monitors the stop. The mark is the transient node attribute `shutdown`. The
// cluster moves or stops the resources of a node that has it, and deletes the attribute when the node leaves.
#include "cli/hostd/helper/coordinated_stop.hpp"

#include <unistd.h>

#include <algorithm>
#include <set>

#include <nlohmann/json.hpp>

#include "cli/supervisor/running.hpp"
#include "common/io/file.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/client/line.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr const char* shutdown_attribute = "shutdown";
constexpr Duration stop_poll_interval = 1s, resmgr_timeout = 5s;
/// If no node is marked after this many queries, the coordinator failed before it began. The cluster keeps running.
constexpr int max_unmarked_polls = 10;
/// If `stop` has not arrived this many queries after all resources stopped, the coordinator has failed.
constexpr int max_drained_polls = 3;

std::string stop_record_file(const io::Root& root) { return root.run_dir() + "/leaving.json"; }

/// Sets the attribute on all nodes. Sends all requests before it reads any reply, so that the resources of the first
/// node are not started on the second.
void mark(const io::Root& root, const std::vector<std::string>& nodes, const std::string& value) {
  constexpr std::chrono::seconds limit{10};
  auto connection = resmgr::Line::connect(root.resmgr_socket());
  if (!connection) return;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const nlohmann::json request{
        {"id", i + 1}, {"op", "attribute"}, {"node", nodes[i]}, {"name", shutdown_attribute}, {"value", value}};
    if (!connection->send(resmgr::frame_request, resmgr::write_json(request), limit)) return;
  }
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (!connection->receive(limit)) return;
}

std::set<std::string> marked_nodes(const cib::Document& cib, const std::string& value) {
  std::set<std::string> out;
  for (const auto& state : cib.section("status").children("node_state"))
    for (const auto& set : state.child("transient_attributes").children("instance_attributes"))
      if (set.find_child_by_attribute("nvpair", "name", shutdown_attribute).attribute("value").value() == value)
        out.insert(state.attribute("uname").value());
  return out;
}

}  // namespace

void drain_nodes(const io::Root& root, const StopGroup& group, Duration limit) {
  mark(root, group.nodes, group.mark);
  if (auto manager = resmgr::Client::connect(root.resmgr_socket())) (void)manager->wait_idle(limit);
}

std::vector<std::string> offline_nodes(const io::Root& root) {
  std::vector<std::string> out;
  auto manager = resmgr::Client::connect(root.resmgr_socket(), resmgr_timeout);
  const auto snapshot = manager ? manager->snapshot() : pass(manager.error());
  const auto cib = snapshot ? cib::Document::parse(snapshot->cib) : pass(snapshot.error());
  if (!cib) return out;
  for (const auto& state : cib->section("status").children("node_state"))
    if (const auto membership = cib::read_membership(state); membership.is_known && !membership.has_controller)
      out.emplace_back(state.attribute("uname").value());
  return out;
}

CoordinatedStop::CoordinatedStop(io::Loop& loop, io::Root root, std::function<void()> stop)
    : loop_(loop), root_(std::move(root)), stop_(std::move(stop)), timer_(loop) {}

Status CoordinatedStop::begin(StopGroup group) {
  auto written = io::write_file_durably(stop_record_file(root_), resmgr::write_json(encode(group)), 0600);
  if (!written) return written;
  group_ = std::move(group);
  last_state_ = StopState::unmarked;
  repeat_count_ = 0;
  schedule_query();
  return {};
}

void CoordinatedStop::resume() {
  const auto text = io::read_file(stop_record_file(root_), 1U << 20);
  const auto args = text ? resmgr::read_json(*text) : pass(text.error());
  if (!args || !args->is_object()) return;
  group_ = decode<StopGroup>(*args);
  schedule_query();
}

void CoordinatedStop::clear() {
  if (!group_) return;
  group_.reset();
  timer_.cancel();
  ::unlink(stop_record_file(root_).c_str());
}

CoordinatedStop::StopState CoordinatedStop::query_state(const io::Root& root, const StopGroup& group) {
  auto manager = resmgr::Client::connect(root.resmgr_socket(), resmgr_timeout);
  const auto snapshot = manager ? manager->snapshot() : pass(manager.error());
  if (!snapshot) return supervisor::any_daemon(supervisor::what_runs(root)) ? StopState::busy : StopState::stopped;
  const auto cib = cib::Document::parse(snapshot->cib);
  if (!cib) return StopState::busy;
  const auto leaving = marked_nodes(*cib, group.mark);
  if (leaving.contains(snapshot->local_node))
    return snapshot->idle || !snapshot->quorate ? StopState::drained : StopState::busy;
  if (leaving.empty()) return StopState::unmarked;
  mark(root, {snapshot->local_node}, group.mark);
  return StopState::busy;
}

void CoordinatedStop::schedule_query() {
  timer_.after(stop_poll_interval, [this] {
    const auto stop_state = std::make_shared<StopState>();
    loop_.offload([stop_state, root = root_, group = *group_] { *stop_state = query_state(root, group); },
                  [this, stop_state, mark = group_->mark] {
                    if (group_ && group_->mark == mark) handle_state(*stop_state);
                  },
                  io::Loop::Helping::configuration);
  });
}

void CoordinatedStop::handle_state(StopState stop_state) {
  repeat_count_ = stop_state == last_state_ ? repeat_count_ + 1 : 1;
  last_state_ = stop_state;
  if (stop_state == StopState::stopped || (stop_state == StopState::unmarked && repeat_count_ >= max_unmarked_polls))
    return clear();
  if (stop_state == StopState::drained && repeat_count_ >= max_drained_polls) stop_();
  // stop_() calls clear() if the daemons have exited in the meantime.
  if (group_) schedule_query();
}

}  // namespace relevo::cli::hostd
