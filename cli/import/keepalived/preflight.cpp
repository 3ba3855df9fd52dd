// Runs the preflight checks on all nodes, and stops or restarts keepalived, by means of a temporary clone.
// The agent's part is in agents/ocf/resource.d/relevo/tracker/preflight.cpp.
#include "cli/import/keepalived/preflight.hpp"

#include <algorithm>
#include <csignal>
#include <ctime>

#include "cli/import/keepalived/import_change.hpp"
#include "cli/import/keepalived/script_inspection.hpp"
#include "cli/session/resource_location.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/keepalived.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/vip/priorities.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::keepalived {
namespace {

using edit::vip::element;
using edit::vip::id_of;

constexpr const char* preflight_prefix = "vip-scout-";
constexpr const char* report_attribute = "vip-scout";  ///< the node attribute that holds a node's report
constexpr Duration stop_timeout = std::chrono::seconds(60);

volatile std::sig_atomic_t was_interrupted = 0;

std::string preflight_id(const std::string& word, bool stops_keepalived) {
  return preflight_prefix + word + (stops_keepalived ? "-end" : "");
}

/// Removes all temporary clones, including any that a killed import has left behind.
void remove_preflight_clones(edit::Draft& draft) {
  std::vector<std::string> old;
  for (const auto& resource : draft.section("resources").children("clone"))
    if (id_of(resource).starts_with(preflight_prefix)) old.push_back(id_of(resource));
  for (const auto& id : old) edit::vip::remove_by_id(draft.section("resources"), id);
}

}  // namespace

void delete_node_attribute(session::Session& session, const std::string& name) {
  for (const auto& [node, value] : edit::vip::transient_attribute_values(session.document(), name))
    (void)session.set_transient(node, name, std::nullopt);
}

PreflightReport read_report(const std::string& text) {
  PreflightReport out;
  for (const auto& word : words(text)) {
    out.runs_keepalived = out.runs_keepalived || word == "running";
    out.is_enabled_at_boot = out.is_enabled_at_boot || word == "at-boot";
    out.has_inspected = out.has_inspected || word == "inspected";
    if (const auto fields = split(word, ':'); fields.size() >= 5 && fields[0] == "uses") {
      const auto number = [&fields](std::size_t i) { return parse_uint(fields[i]).value_or(0); };
      out.keepalived_uses.insert(
          {number(1),
           {join({fields.begin() + 4, fields.end()}, ":"), number(3), static_cast<script_scan::Action>(number(2))}});
      continue;
    }
    if (constexpr std::string_view holds = "holds:"; word.starts_with(holds))
      out.holds.insert(word.substr(holds.size()));
    if (const auto equals = word.find('='); equals != std::string::npos)
      out.problems[word.substr(0, equals)] = word.substr(equals + 1);
  }
  return out;
}

Preflight::Preflight(session::Session& session, const ImportPlan& plan)
    : session_(session), request_id_(std::to_string(std::time(nullptr))) {
  // Nodes without a file also report, because keepalived may be running on them.
  for (const auto& node : edit::node_names(session.document())) by_node_[node];
  for (const auto& server : plan.node_files) {
    auto& pairs = by_node_[node_of(plan, server.name)] = tracker_parameters(plan, server.name);
    if (server.configuration.script_security) pairs.emplace_back("secure", "yes");
    for (int i = 0; const auto& command : imported_commands(plan, server))
      pairs.emplace_back(fmt::format("inspect-{}", i++), command.text);
    for (int i = 0; const auto& missing : server.configuration.missing_includes)
      pairs.emplace_back(fmt::format("include-{}", i++), missing.pattern);
  }
  for (auto& [node, pairs] : by_node_) pairs.emplace_back("scout", request_id_);
  // Catch Ctrl-C so that the destructor runs and removes the temporary clone.
  was_interrupted = 0;
  previous_handler_ = std::signal(SIGINT, [](int) { was_interrupted = 1; });
}

Preflight::~Preflight() {
  std::signal(SIGINT, previous_handler_);
  if (!session_.refresh()) return;
  edit::Draft draft(session_.document());
  remove_preflight_clones(draft);
  session::CommitOptions commit_options;
  commit_options.client = "import";
  (void)session_.commit(draft.operations(), commit_options);
  delete_node_attribute(session_, report_attribute);
}

std::vector<std::string> Preflight::online_nodes() const {
  std::vector<std::string> out;
  if (const auto cluster = status::build(session_.document(), session_.snapshot(), io::local_now()))
    for (const auto& node : cluster->nodes)
      if (node.online && !node.pending) out.push_back(node.name);
  return out;
}

Status Preflight::create_clone(bool stops_keepalived) {
  edit::Draft draft(session_.document());
  remove_preflight_clones(draft);
  const auto id = preflight_id(request_id_, stops_keepalived);
  auto clone = element(draft.section("resources"), "clone", id + "-clone");
  auto primitive = element(clone, "primitive", id);
  edit::vip::set_primitive(primitive, "relevo", "tracker");
  // An interval of 0 turns the monitor operation into the probe, and the agent does its work in the probe.
  auto look = primitive.child("operations").child("op");
  xml::set_attribute(look, "interval", "0");
  xml::set_attribute(look, "timeout", "60s");
  auto parameters = by_node_;
  if (stops_keepalived)
    for (auto& [node, pairs] : parameters) pairs.emplace_back("ends", "keepalived");
  edit::vip::set_parameters(draft, primitive, parameters);
  // The clone never starts. With `stops_keepalived`, the probe reports it as active while keepalived runs, so the
  // cluster calls the agent's stop action, which stops keepalived.
  edit::update_block(draft, clone, "meta_attributes", {{"target-role", "Stopped"}});
  session::CommitOptions commit_options;
  commit_options.client = "import";
  return session_.commit(draft.operations(), commit_options);
}

Result<Reports> Preflight::collect_reports() {
  if (const auto created = create_clone(false); !created) return pass(created.error());
  constexpr int tries = 600;
  std::string unreported;
  for (int i = 0; i < tries && was_interrupted == 0; ++i) {
    if (const auto read = session_.refresh(); !read) return pass(read.error());
    const auto values = edit::vip::transient_attribute_values(session_.document(), report_attribute);
    Reports out;
    unreported.clear();
    for (const auto& server : online_nodes()) {
      const auto entry = values.find(server);
      if (entry == values.end() || !entry->second.starts_with(request_id_))
        unreported = server;
      else
        out[server] = read_report(entry->second.substr(request_id_.size()));
    }
    if (unreported.empty() && !out.empty()) return out;
    pause_for(poll_interval);
  }
  if (was_interrupted != 0) return fail(msg::keepalived::interrupted());
  return fail(ErrorKind::timeout, msg::keepalived::preflight_timeout(unreported));
}

Result<Reports> Preflight::restart_keepalived(const std::vector<std::string>& nodes) {
  // With a new ID, the resource is probed again, and earlier reports are not mistaken for the new ones.
  request_id_ += "-restart";
  for (auto& [node, pairs] : by_node_) {
    pairs = {{"scout", request_id_}};
    if (std::find(nodes.begin(), nodes.end(), node) != nodes.end()) pairs.emplace_back("restarts", "keepalived");
  }
  was_interrupted = 0;
  return collect_reports();
}

Status Preflight::stop_keepalived() {
  if (const auto created = create_clone(true); !created) return created;
  if (const auto done = session_.client().wait_idle(stop_timeout); !done) return done;
  if (const auto read = session_.refresh(); !read) return read;
  const auto left = session::nodes_of(session_, preflight_id(request_id_, true) + "-clone");
  return left.empty() ? Status{} : fail(msg::keepalived::stop_failed(join(left, ", ")));
}

}  // namespace relevo::cli::keepalived
