// The device's answer is not trusted: the node must come back with another boot ID.
#include "cli/commands/fencing/reboot_test.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "cli/admin/sbd/pause.hpp"
#include "cli/admin/witness/state.hpp"
#include "cli/commands/fencing/setup_requests.hpp"
#include "cli/plans/fencing/devices.hpp"
#include "cli/plans/fencing/edits.hpp"
#include "cli/plans/fencing/reboot_check.hpp"
#include "cli/session/session.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/fencing.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "common/message/codes/self_fencing.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/doctor/work.hpp"
#include "resmgr/temporary/claim.hpp"

namespace relevo::cli::fencing {
namespace {

constexpr std::chrono::minutes move_timeout{10}, reset_timeout{2}, boot_timeout{15}, join_timeout{3};

/// Returns whether the cluster has the node online, with its resource manager.
bool is_online(session::Session& session, const std::string& name) {
  if (!session.refresh()) return false;
  const auto cluster = scheduler::read_cluster_state(session.document(), io::local_now().at);
  return std::ranges::any_of(cluster.nodes, [&](const auto& node) { return node.name == name && node.online; });
}

pugi::xml_node state_of(const cib::Document& document, const std::string& node) {
  return document.section("status").find_child_by_attribute("node_state", "uname", node.c_str());
}

/// The attribute is transient, so the fence ends the standby. It is set through the CIB, because it needs a claim.
Status enter_standby(session::Session& session, const std::string& node) {
  const auto id = xml::attribute_or(state_of(session.document(), node), "id");
  auto changed = session.document().clone();
  if (!attributes::set_transient(changed, id, "standby", "on")) return {};
  const auto set = attributes::node_state(changed, id).child("transient_attributes").child("instance_attributes");
  const auto text = fmt::format(R"(<node_state id="{}"><transient_attributes id="{}"><instance_attributes id="{}">{})"
                                "</instance_attributes></transient_attributes></node_state>",
                                xml::escape(id), xml::escape(xml::attribute_or(set.parent(), "id")),
                                xml::escape(xml::attribute_or(set, "id")),
                                xml::print(set.find_child_by_attribute("nvpair", "name", "standby")));
  return session.apply(temporary::with_claim({{cib::Verb::modify, "status", text}}, {temporary::Purpose::fencing_test}),
                       "relevo");
}

Status move_resources_off(session::Session& session, const std::string& node) {
  const auto active = [&] { return fencing_plan::resources_on(session.document(), node, io::local_now().at); };
  if (!active().empty()) say("Moving the resources off {}.", node);
  auto done = enter_standby(session, node);
  if (done) done = session.client().wait_idle(move_timeout);
  if (done) done = session.refresh();
  if (done && !active().empty()) return fail(msg::fencing_setup::resources_remain(node, join(active(), ", ")));
  return done;
}

/// Returns why the cluster has not switched the node on again, if it has tried in vain.
std::optional<std::string> power_on_error(session::Session& session, const std::string& node) {
  if (!session.refresh()) return std::nullopt;
  return attributes::transient(session.document(), xml::attribute_or(state_of(session.document(), node), "id"),
                               cib::power_on_notice);
}

/// The fence has ended when the node was off. The cluster switches it on afterward, and repeats that if it fails.
Result<std::string> wait_for_boot(const io::Root& root, session::Session& session, const std::string& node) {
  Result<std::string> boot_id;
  std::optional<std::string> error;
  const auto has_booted = [&] {
    const bool had_error = std::exchange(error, power_on_error(session, node)).has_value();
    if (error && !had_error) print_warning(msg::self_fencing::power_on_failed(node, *error));
    return (boot_id = boot_id_of(root, node)).has_value();
  };
  if (wait_until(has_booted, boot_timeout, 1s)) return boot_id;
  return fail(error ? msg::self_fencing::power_on_failed(node, *error)
                    : msg::fencing_setup::no_boot(node, boot_timeout.count()));
}

Status fence_and_wait(const io::Root& root, session::Session& session, const std::string& node,
                      const std::string& boot_id, bool tests_device, std::chrono::milliseconds timeout) {
  namespace text = msg::fencing_setup;
  say("Fencing {}.", node);
  const auto start = std::chrono::steady_clock::now();
  // A negative delay skips the delay that decides a fence race.
  if (const auto fenced = session.client().fence({.node = node, .timeout = timeout, .delay = -1ms, .client = "relevo"});
      !fenced)
    return fail(fenced.error().reason.find(msg::fencing::target_still_heard).empty()
                    ? text::fence_failed(node, fenced.error().reason)
                    : text::still_running(node));
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - start;
  say("Fencing reported success after {:.1f} s. Waiting until {} has booted.", took.count(), node);
  // A node that holds nothing counts as fenced even before it has reset itself.
  if (!tests_device && !wait_until([&] { return boot_id_of(root, node).value_or("") != boot_id; }, reset_timeout, 1s))
    return fail(text::no_reset(node));
  const auto current = wait_for_boot(root, session, node);
  if (!current) return pass(current.error());
  // After a device's success, the cluster starts the node's resources elsewhere. A late power-off is thus a failure.
  if (*current == boot_id) return fail(tests_device ? text::still_running(node) : text::no_reset(node));
  if (!wait_until([&] { return is_online(session, node); }, join_timeout, 500ms)) return fail(text::no_rejoin(node));
  if (!sbd_admin::is_enabled(root)) return {};
  return sbd_admin::wait_for_watchdogs(root,
                                       [](const auto&, const auto& state) { return sbd_admin::is_ready(state.mode); });
}

}  // namespace

Result<sbd_admin::Cluster> read_complete_cluster(const io::Root& root) {
  auto cluster = sbd_admin::read_cluster(root);
  if (!cluster) return cluster;
  if (!cluster->live) return fail(ErrorKind::not_connected, msg::sbd_command::cluster_not_running());
  if (cluster->config.nodes.size() < 2) return fail(msg::fencing_setup::single_node());
  auto session = session::Session::open_for_tool(root.prefix, "");
  if (!session) return pass(session.error());
  for (const auto& node : cluster->node_names())
    if (!cluster->is_member(node) || !is_online(*session, node)) return fail(msg::fencing_setup::node_offline(node));
  return cluster;
}

Status test_by_reboot(const io::Root& root, const std::string& node) {
  const auto cluster = read_complete_cluster(root);
  auto session = cluster ? session::Session::open_for_tool(root.prefix, "") : pass(cluster.error());
  if (!session) return pass(session.error());
  const auto boot_id = check_release(root, {node}).and_then([&] { return boot_id_of(root, node); });
  if (!boot_id) return pass(boot_id.error());
  if (!cib::bool_option(session->document(), "stonith-enabled")) return fail(msg::fencing_setup::fencing_disabled());
  const auto levels =
      fencer::fencing_levels_for(session->document(), {node, false, cluster->live->members}, io::local_now().at).levels;
  if (levels.empty()) return fail(msg::fencing_setup::node_without_device(node));
  if (std::ranges::all_of(levels.front(), &fencer::Device::unfences))
    return fail(msg::fencing_setup::storage_only(node));
  const auto check_services = [&] {
    if (auto safe = witness_admin::check_node_may_stop(root, node).and_then([&] { return session->refresh(); }); !safe)
      return safe;
    return fencing_plan::check_reboot_keeps_services(session->document(), session->conditions(), node);
  };
  if (auto safe = check_services(); !safe) return safe;

  print_on_interrupt(msg::fencing_setup::test_interrupted(node));
  // The watchdog would hide the failure of a device, because the fence succeeds with either.
  const bool tests_device = !levels.front().front().self_fencing;
  const auto timeout =
      fencing_plan::is_cloud_agent(levels.front().front().type) ? fencing_plan::cloud_fence_timeout : 0s;
  const auto reboot = [&] { return fence_and_wait(root, *session, node, *boot_id, tests_device, timeout); };
  const auto standby_before = attributes::transient(
      session->document(), xml::attribute_or(state_of(session->document(), node), "id"), "standby");
  auto done = move_resources_off(*session, node);
  // The move can take minutes, in which the cluster may have lost its arbiter or another node.
  if (done) done = check_services();
  if (done) done = tests_device ? sbd_admin::with_fencing_paused(root, reboot) : reboot();
  if (!done) {
    (void)session->set_transient(node, "standby", standby_before);
    return done;
  }
  (void)session->client().wait_idle(move_timeout);
  say("{} was fenced, has rebooted and has rejoined the cluster.", node);
  return {};
}

bool shows_broken_fencing(const Error& error) {
  namespace text = msg::fencing_setup;
  return std::ranges::any_of(std::array{error.reason.find(text::fence_failed), error.reason.find(text::still_running),
                                        error.reason.find(text::no_reset)},
                             [](const UserMessage& found) { return !found.empty(); });
}

}  // namespace relevo::cli::fencing
