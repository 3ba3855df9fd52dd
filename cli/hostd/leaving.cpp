// Marks nodes for a coordinated stop, and monitors the stop. The mark is the transient node attribute `shutdown`. The
// cluster moves or stops the resources of a node that has it, and deletes the attribute when the node leaves.
#include "cli/hostd/leaving.hpp"

#include <unistd.h>

#include <algorithm>
#include <set>

#include "cli/cluster/running.hpp"
#include "cli/hostd/talk.hpp"
#include "common/io/file.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/client/line.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr const char* attribute = "shutdown";
constexpr Duration look_interval = 1s, answer_limit = 5s;
/// If no node is marked after this many queries, the coordinator failed before it began. The cluster keeps running.
constexpr int never_begun = 10;
/// If `stop` has not arrived this many queries after all resources stopped, the coordinator has failed.
constexpr int left_alone = 3;

std::string note_file(const io::Root& root) { return root.run_dir() + "/leaving.json"; }

/// Sets the attribute on all nodes. Sends all requests before it reads any reply, so that the resources of the first
/// node are not started on the second.
void mark(const io::Root& root, const std::vector<std::string>& nodes, const std::string& value) {
  constexpr std::chrono::seconds limit{10};
  auto line = resmgr::Line::connect(root.resmgr_socket());
  if (!line) return;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const nlohmann::json order{
        {"id", i + 1}, {"op", "attribute"}, {"node", nodes[i]}, {"name", attribute}, {"value", value}};
    if (!line->send(resmgr::frame_request, resmgr::write_json(order), limit)) return;
  }
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (!line->receive(limit)) return;
}

std::set<std::string> marked(const cib::Document& cib, const std::string& value) {
  std::set<std::string> out;
  for (const auto& state : cib.section("status").children("node_state"))
    for (const auto& set : state.child("transient_attributes").children("instance_attributes"))
      if (set.find_child_by_attribute("nvpair", "name", attribute).attribute("value").value() == value)
        out.insert(state.attribute("uname").value());
  return out;
}

}  // namespace

nlohmann::json Party::words() const { return {{"nodes", nodes}, {"mark", mark}}; }

Party Party::read(const nlohmann::json& words) {
  return {texts_of(words.value("nodes", nlohmann::json())), resmgr::text_of(words, "mark")};
}

void empty_nodes(const io::Root& root, const Party& party, Duration limit) {
  mark(root, party.nodes, party.mark);
  if (auto manager = resmgr::Client::connect(root.resmgr_socket())) (void)manager->wait_idle(limit);
}

std::vector<std::string> lost_nodes(const io::Root& root) {
  std::vector<std::string> out;
  auto manager = resmgr::Client::connect(root.resmgr_socket(), answer_limit);
  const auto seen = manager ? manager->snapshot() : pass(manager.error());
  const auto cib = seen ? cib::Document::parse(seen->cib) : pass(seen.error());
  if (!cib) return out;
  for (const auto& state : cib->section("status").children("node_state"))
    if (std::string_view(state.attribute("crmd").value()) == "offline")
      out.emplace_back(state.attribute("uname").value());
  return out;
}

Leaving::Leaving(io::Loop& loop, io::Root root, std::function<void()> stop)
    : loop_(loop), root_(std::move(root)), stop_(std::move(stop)), timer_(loop) {}

Status Leaving::expect(Party party) {
  auto written = io::write_file_durably(note_file(root_), resmgr::write_json(party.words()), 0600);
  if (!written) return written;
  party_ = std::move(party);
  last_ = Sight::unmarked;
  times_ = 0;
  follow();
  return {};
}

void Leaving::resume() {
  const auto text = io::read_file(note_file(root_), 1U << 20);
  const auto words = text ? resmgr::read_json(*text) : pass(text.error());
  if (!words || !words->is_object()) return;
  party_ = Party::read(*words);
  follow();
}

void Leaving::forget() {
  if (!party_) return;
  party_.reset();
  timer_.cancel();
  ::unlink(note_file(root_).c_str());
}

Leaving::Sight Leaving::look(const io::Root& root, const Party& party) {
  auto manager = resmgr::Client::connect(root.resmgr_socket(), answer_limit);
  const auto seen = manager ? manager->snapshot() : pass(manager.error());
  if (!seen) return cluster::any_daemon(cluster::what_runs(root)) ? Sight::busy : Sight::gone;
  const auto cib = cib::Document::parse(seen->cib);
  if (!cib) return Sight::busy;
  const auto leaving = marked(*cib, party.mark);
  if (leaving.contains(seen->local_node)) return seen->idle || !seen->quorate ? Sight::empty : Sight::busy;
  if (leaving.empty()) return Sight::unmarked;
  mark(root, {seen->local_node}, party.mark);
  return Sight::busy;
}

void Leaving::follow() {
  timer_.after(look_interval, [this] {
    const auto sight = std::make_shared<Sight>();
    loop_.offload([sight, root = root_, party = *party_] { *sight = look(root, party); },
                  [this, sight, mark = party_->mark] {
                    if (party_ && party_->mark == mark) judge(*sight);
                  },
                  io::Loop::Helping::configuration);
  });
}

void Leaving::judge(Sight sight) {
  times_ = sight == last_ ? times_ + 1 : 1;
  last_ = sight;
  if (sight == Sight::gone || (sight == Sight::unmarked && times_ >= never_begun)) return forget();
  if (sight == Sight::empty && times_ >= left_alone) stop_();
  // stop_() calls forget() if the daemons have exited in the meantime.
  if (party_) follow();
}

}  // namespace relevo::cli::hostd
