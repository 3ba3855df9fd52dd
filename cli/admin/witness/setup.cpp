// The order is: the placement, the tests of the store, the files, the reload, and a check by the membership daemons.
#include "cli/admin/witness/setup.hpp"

#include "cli/admin/witness/files.hpp"
#include "cli/admin/witness/placement.hpp"
#include "cli/admin/witness/state.hpp"
#include "cli/admin/witness/store_test.hpp"
#include "cli/session/fencing_layout.hpp"
#include "cli/session/node_removal.hpp"
#include "cli/session/session.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/quorum_device.hpp"
#include "common/config/witness_stores.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/message/codes/watchdog.hpp"
#include "common/message/codes/witness_command.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/cib/resource_view.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/scheduler/input/evaluated.hpp"

namespace relevo::cli::witness_admin {
namespace {

/// The cluster at the start of a command.
struct RunningCluster {
  io::Root root;
  session::ConfigFile file;
  config::ClusterConfig config;
  supervisor::RingSummary ring;
  cib::Document document;

  [[nodiscard]] bool has_fencing() const { return cib::bool_option(document, "stonith-enabled"); }
  [[nodiscard]] Duration deadline(bool adds_fencing = false) const {
    const auto& grace = config.totem.failure_grace;
    return adds_fencing || has_fencing() ? std::max<Duration>(grace.after_detection, 1s) : 1s;
  }
};

Result<RunningCluster> read_running_cluster(const io::Root& root) {
  const auto file = session::read_config_file(root);
  const auto config = file ? config::parse_cluster_config(file->text, file->path) : pass(file.error());
  const auto ring = config ? supervisor::ask_ring_summary(root, 5s) : pass(config.error());
  const auto session = ring ? session::Session::open_for_tool(root.prefix, "") : pass(ring.error());
  if (!session) return pass(session.error());
  return RunningCluster{root, *file, *config, *ring, session->document().clone()};
}

NodeRequest request_for(const Candidate& candidate) {
  const auto& config = candidate.config;
  return {
      "",          std::string(config::store_type(config).name), config.location, config.region, candidate.credentials,
      candidate.ca};
}

Status reload(const io::Root& root, const session::ConfigFile& file, const std::string& text) {
  // The tests take seconds, and another command may have changed the file meanwhile.
  if (const auto now = session::read_config_file(root); now && now->text != file.text)
    return fail(ErrorKind::try_again, msg::sbd_command::changed_concurrently(file.path));
  return text == file.text ? Status() : session::change_everywhere(root.prefix, file, text).map([](const auto&) {});
}

/// Applies `text`, and restores the previous one unless the witness becomes ready.
/// Errors: timeout, if `text` may still be in force.
Status activate(const RunningCluster& cluster, const std::string& text) {
  const auto& root = cluster.root;
  if (auto reloaded = reload(root, cluster.file, text); !reloaded) {
    // After an upgrade, relevo-hostd is new, but the membership daemon stays old until it is renewed.
    const auto& error = reloaded.error();
    return cluster.config.quorum.device.configured
               ? reloaded
               : fail(error.kind, msg::witness_command::reload_failed(error.reason));
  }
  if (!cluster.ring.missing.empty()) return {};
  const auto applied = session::read_config_file(root);
  // The check is repeated once, so that a transient error does not revert a witness that has passed the tests.
  auto ready = check_ready(root);
  if (!ready) ready = check_ready(root);
  if (ready && !read_state(root)) ready = fail(msg::sbd_command::cluster_not_running());
  if (ready) return {};
  const auto& cause = ready.error().reason;
  // With `two_node` again, a node that has lost its peer could get quorum while the peer holds the witness.
  if (const auto state = read_state(root); !state || state->is_alone)
    return fail(ErrorKind::timeout, msg::witness_command::kept_unverified(cause));
  const auto reverted = applied ? reload(root, *applied, cluster.file.text) : pass(applied.error());
  if (!reverted) return fail(ErrorKind::timeout, msg::witness_command::revert_failed(cause, reverted.error().reason));
  return fail(msg::witness_command::reverted(cause));
}

void warn_if_quorum_is_ignored(const cib::Document& document) {
  if (cib::text_option(document, "no-quorum-policy") == "ignore") print_warning(msg::witness_command::quorum_ignored());
  for (const auto& primitive : edit::primitives_in(document.section("resources")))
    if (scheduler::EvaluatedResource(primitive, io::local_now()).meta("requires") == "nothing" &&
        !cib::ResourceView(primitive).is_fence_device())
      print_warning(msg::witness_command::resource_ignores_quorum(xml::attribute_or(primitive, "id")));
}

}  // namespace

Result<std::vector<std::string>> add_witness(const io::Root& root, const Candidate& candidate, bool adds_fencing) {
  const auto cluster = read_running_cluster(root);
  if (!cluster) return pass(cluster.error());
  const auto &nodes = cluster->ring.members, &missing = cluster->ring.missing;
  if (candidate.is_new && !missing.empty()) return fail(msg::witness_command::needs_both_online(missing.front()));
  const auto edited = cluster->config.quorum.device.witness == candidate.config
                          ? config::AddedDevice{cluster->file.text, {}}
                          : config::set_witness(cluster->file.text, cluster->file.path, candidate.config);
  const auto store = request_for(candidate);
  auto done = edited ? session::check_fencing_change(cluster->file, edited->text) : pass(edited.error());
  if (done) done = check_placement(root, nodes, store, cluster->document);
  if (done) done = test_store(root, nodes, store, cluster->deadline(adds_fencing), candidate.is_new);
  std::optional<State> previous;
  // The peer may have left during the tests. A lone holder would lose its vote with the move.
  const auto if_alone = [](const std::string& peer) { return Error(msg::witness_command::needs_both_online(peer)); };
  if (done && candidate.is_new && cluster->config.quorum.device.witness)
    done = check_may_retire(root, if_alone).map([&](const State& state) { previous = state; });
  if (done && DeferredSignals::received() != 0) done = fail(msg::witness_command::interrupted());
  if (!done) return fail(done.error().kind, msg::witness_command::refused(done.error().reason));
  // The files that are being replaced must not be those of a witness that another command has added meanwhile.
  done = reload(root, cluster->file, cluster->file.text);
  if (done) done = install_files(root, nodes, store, [&] { return activate(*cluster, edited->text); });
  if (!done) {
    // The previous witness may have failed a check while its files were replaced.
    (void)run_check(root);
    if (previous && !previous->trouble.empty()) print_warning(msg::witness_command::log_left_open_by_failed_move());
    return pass(done.error());
  }
  if (!edited->removed.empty()) say("Removed options that conflict with a witness: {}", join(edited->removed, ", "));
  print_line(missing.empty() ? "The witness is ready." : "This node can use the witness.");
  for (const auto& node : missing) print_warning(msg::witness_command::offline_node_unchanged(node));
  if (previous) warn_if_log_stays_open(*previous);
  if (!adds_fencing) warn_if_quorum_is_ignored(cluster->document);
  return edited->removed;
}

Status test_witness(const io::Root& root) {
  const auto cluster = read_running_cluster(root);
  if (!cluster) return pass(cluster.error());
  const auto& configured = cluster->config.quorum.device.witness;
  if (!configured) return fail(ErrorKind::not_found, msg::witness_command::not_configured());
  const auto &nodes = cluster->ring.members, &missing = cluster->ring.missing;
  auto done = check_placement(root, nodes, request_for({.config = *configured}), cluster->document);
  if (done) done = test_store(root, nodes, {}, cluster->deadline(), missing.empty());
  if (done) done = missing.empty() ? check_ready(root) : fail(msg::witness_command::test_incomplete(missing.front()));
  if (done) say("The witness has passed all tests.");
  return done;
}

Status remove_witness(const io::Root& root) {
  const auto cluster = read_running_cluster(root);
  if (!cluster) return pass(cluster.error());
  const auto& configured = cluster->config.quorum.device.witness;
  if (!configured) return fail(ErrorKind::not_found, msg::witness_command::not_configured());
  if (!cluster->ring.quorate)
    return fail(ErrorKind::no_quorum, msg::witness_command::removal_needs_quorum(cluster->ring.quorum_reason));
  const auto state = check_may_retire(root);
  if (!state) return pass(state.error());
  auto text = config::remove_device(cluster->file.text, cluster->file.path);
  if (text) text = config::set_options(*text, "quorum", {{"two_node", "1"}});
  if (auto done = text ? reload(root, cluster->file, *text) : pass(text.error()); !done)
    return done.error().reason.is(msg::watchdog::two_node_needs_disk) ? fail(msg::witness_command::needed_by_watchdog())
                                                                      : done;
  if (config::store_type(*configured).credentials != config::CredentialFormat::none)
    delete_files(root, {cluster->config.nodes[0].name, cluster->config.nodes[1].name});
  say("The witness was removed, and two_node is set. Its records remain in {}.", configured->location);
  warn_if_log_stays_open(*state);
  if (!cluster->has_fencing()) print_warning(msg::witness_command::split_brain_possible());
  session::warn_about_fencing(root.prefix);
  return {};
}

}  // namespace relevo::cli::witness_admin
