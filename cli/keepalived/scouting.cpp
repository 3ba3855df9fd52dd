// Runs the preflight checks on all nodes, and stops or restarts keepalived, by means of a temporary clone.
// The agent's part is in agents/ocf/resource.d/relevo/tracker/scout.cpp.
#include "cli/keepalived/scouting.hpp"

#include <algorithm>
#include <csignal>
#include <ctime>
#include <nlohmann/json.hpp>

#include "cli/keepalived/takeover.hpp"
#include "cli/pcs/where.hpp"
#include "cli/support/process.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/view/cluster_view.hpp"
#include "cli/vip/standing.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::keepalived {
namespace {

using vip::element;
using vip::id_of;

constexpr const char* scout_prefix = "vip-scout-";
constexpr const char* answer_name = "vip-scout";  ///< the node attribute that holds a node's report
constexpr Duration longest_end = std::chrono::seconds(60);

volatile std::sig_atomic_t was_interrupted = 0;

std::string scout_id(const std::string& word, bool ends) { return scout_prefix + word + (ends ? "-end" : ""); }

/// Removes all temporary clones, including any that a killed import has left behind.
void remove_all(verbs::Draft& draft) {
  std::vector<std::string> old;
  for (const auto& resource : draft.section("resources").children("clone"))
    if (id_of(resource).starts_with(scout_prefix)) old.push_back(id_of(resource));
  for (const auto& id : old) vip::remove_by_id(draft.section("resources"), id);
}

}  // namespace

void withdraw(access::Session& session, const std::string& name) {
  for (const auto& [node, value] : vip::published(session.document(), name))
    (void)session.client().request({{"op", "attribute"}, {"node", node}, {"name", name}});
}

Report read_report(const std::string& text) {
  Report out;
  for (const auto& word : words(text)) {
    out.runs_keepalived = out.runs_keepalived || word == "running";
    out.starts_keepalived = out.starts_keepalived || word == "at-boot";
    if (constexpr std::string_view holds = "holds:"; word.starts_with(holds))
      out.holds.insert(word.substr(holds.size()));
    if (const auto equals = word.find('='); equals != std::string::npos)
      out.troubles[word.substr(0, equals)] = word.substr(equals + 1);
  }
  return out;
}

Scouts::Scouts(access::Session& session, const Plan& plan)
    : session_(session), word_(std::to_string(std::time(nullptr))) {
  // Nodes without a file also report, because keepalived may be running on them.
  for (const auto& node : verbs::node_names(session.document())) by_server_[node];
  for (const auto& server : plan.servers) {
    auto& pairs = by_server_[node_of(plan, server.name)] = tracker_parameters(plan, server.name);
    if (server.configuration.script_security) pairs.emplace_back("secure", "yes");
  }
  for (auto& [node, pairs] : by_server_) pairs.emplace_back("scout", word_);
  // Catch Ctrl-C so that the destructor runs and removes the temporary clone.
  was_interrupted = 0;
  interrupted_before_ = std::signal(SIGINT, [](int) { was_interrupted = 1; });
}

Scouts::~Scouts() {
  std::signal(SIGINT, interrupted_before_);
  if (!session_.refresh()) return;
  verbs::Draft draft(session_.document());
  remove_all(draft);
  access::Manner manner;
  manner.client = "import";
  (void)session_.commit(draft.operations(), manner);
  withdraw(session_, answer_name);
}

std::vector<std::string> Scouts::servers_there() const {
  std::vector<std::string> out;
  if (const auto cluster = view::build(session_.document(), session_.snapshot(), io::local_now()))
    for (const auto& node : cluster->nodes)
      if (node.online && !node.pending) out.push_back(node.name);
  return out;
}

Status Scouts::send_out(bool ends) {
  verbs::Draft draft(session_.document());
  remove_all(draft);
  const auto id = scout_id(word_, ends);
  auto clone = element(draft.section("resources"), "clone", id + "-clone");
  auto primitive = element(clone, "primitive", id);
  vip::set_primitive(primitive, "relevo", "tracker");
  // An interval of 0 turns the monitor operation into the probe, and the agent does its work in the probe.
  auto look = primitive.child("operations").child("op");
  xml::set_attribute(look, "interval", "0");
  xml::set_attribute(look, "timeout", "60s");
  auto parameters = by_server_;
  if (ends)
    for (auto& [node, pairs] : parameters) pairs.emplace_back("ends", "keepalived");
  vip::set_parameters(draft, primitive, parameters);
  // The clone never starts. With `ends`, the probe reports it as active while keepalived runs, so the cluster calls
  // the agent's stop action, which stops keepalived.
  verbs::update_block(draft, clone, "meta_attributes", {{"target-role", "Stopped"}});
  access::Manner manner;
  manner.client = "import";
  return session_.commit(draft.operations(), manner);
}

Result<Reports> Scouts::look() {
  if (const auto begun = send_out(false); !begun) return pass(begun.error());
  constexpr int tries = 600;
  std::string silent;
  for (int i = 0; i < tries && was_interrupted == 0; ++i) {
    if (const auto read = session_.refresh(); !read) return pass(read.error());
    const auto answers = vip::published(session_.document(), answer_name);
    Reports out;
    silent.clear();
    for (const auto& server : servers_there()) {
      const auto answer = answers.find(server);
      if (answer == answers.end() || !answer->second.starts_with(word_))
        silent = server;
      else
        out[server] = read_report(answer->second.substr(word_.size()));
    }
    if (silent.empty() && !out.empty()) return out;
    pause_for(a_moment);
  }
  if (was_interrupted != 0) return fail("interrupted: nothing was changed");
  return fail(ErrorKind::timeout, "{} does not say how its checks and scripts are: nothing was changed", silent);
}

Result<Reports> Scouts::restart_keepalived(const std::vector<std::string>& nodes) {
  // With a new ID, the resource is probed again, and earlier reports are not mistaken for the new ones.
  word_ += "-restart";
  for (auto& [node, pairs] : by_server_) {
    pairs = {{"scout", word_}};
    if (std::find(nodes.begin(), nodes.end(), node) != nodes.end()) pairs.emplace_back("restarts", "keepalived");
  }
  was_interrupted = 0;
  return look();
}

Status Scouts::end_keepalived() {
  if (const auto begun = send_out(true); !begun) return begun;
  if (const auto done = session_.client().wait_idle(longest_end); !done) return done;
  if (const auto read = session_.refresh(); !read) return read;
  const auto left = pcs::nodes_of(session_, scout_id(word_, true) + "-clone");
  return left.empty() ? Status{} : fail("keepalived does not end on {}", join(left, ", "));
}

}  // namespace relevo::cli::keepalived
