// Both ends of the requests. None of them has a password in it: a node reads those from the CIB.
#include "cli/commands/fencing/setup_requests.hpp"

#include <algorithm>

#include "cli/admin/sbd/cluster.hpp"
#include "cli/admin/sbd/devices.hpp"
#include "cli/admin/sbd/node_requests.hpp"
#include "cli/commands/fencing/local_host.hpp"
#include "cli/diagnosis/doctor/agents.hpp"
#include "cli/hostd/client/client.hpp"
#include "cli/plans/fencing/devices.hpp"
#include "cli/session/session.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "common/base/text.hpp"
#include "common/io/boot_id.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "common/message/codes/hostd.hpp"
#include "membership/arbiter/proof.hpp"
#include "resmgr/client/protocol.hpp"

// The codec finds these two functions through the namespace of Host.
namespace relevo::cli::fencing_plan {

nlohmann::json to_wire(const Host& host) {
  return hostd::protocol::with_message({{"firmware", host.firmware},
                                        {"virtual", host.is_virtual},
                                        {"uuid", host.uuid},
                                        {"cloud", std::string(host.cloud == nullptr ? "" : host.cloud->name)},
                                        {"instance_id", host.instance_id},
                                        {"bmc", host.has_bmc},
                                        {"bmc_address", host.bmc_address},
                                        {"watchdog", static_cast<unsigned>(host.watchdog)},
                                        {"disks", host.free_disks},
                                        {"agents", join(host.agents, " ")}},
                                       "watchdog_problem", host.watchdog_problem);
}

void from_wire(const nlohmann::json& answer, Host& host) {
  using resmgr::flag_of, resmgr::text_of;
  const auto best = static_cast<std::uint64_t>(Watchdog::hardware);
  host = {.firmware = text_of(answer, "firmware"),
          .is_virtual = flag_of(answer, "virtual"),
          .uuid = text_of(answer, "uuid"),
          .has_bmc = flag_of(answer, "bmc"),
          .bmc_address = text_of(answer, "bmc_address"),
          .watchdog = static_cast<Watchdog>(std::min(resmgr::number_of(answer, "watchdog"), best)),
          .watchdog_problem = hostd::protocol::stored_message(answer, "watchdog_problem"),
          .agents = words(text_of(answer, "agents")),
          .cloud = config::find_cloud(text_of(answer, "cloud")),
          .instance_id = text_of(answer, "instance_id")};
  hostd::decode_into(hostd::object_of(answer, "disks"), host.free_disks);
}

}  // namespace relevo::cli::fencing_plan

namespace relevo::cli::fencing {
namespace {

using hostd::FencingCheck;
using hostd::ops;
using hostd::Respond;

template <class Request>
hostd::ByHost<Request> for_each(const std::vector<std::string>& nodes, const Request& request) {
  hostd::ByHost<Request> requests;
  for (const auto& node : nodes) requests[node] = request;
  return requests;
}

/// Returns the answers, or one line for each node that has failed.
template <class Op>
Result<hostd::ByHost<typename Op::Answer>> ask_all(const io::Root& root, const std::vector<std::string>& nodes,
                                                   const Op& operation, const typename Op::Request& request = {}) {
  const auto replies = hostd::client::request_each(root, operation, for_each(nodes, request));
  if (!replies) return pass(replies.error());
  hostd::ByHost<typename Op::Answer> answers;
  std::vector<UserMessage> errors;
  for (const auto& [node, reply] : *replies) {
    if (reply)
      answers[node] = *reply;
    else
      errors.push_back(sbd_admin::about_node(node, reply.error().reason));
  }
  if (!errors.empty()) return fail(join_messages(errors, "\n"));
  return answers;
}

Status without_answers(const Result<hostd::ByHost<FencingCheck>>& answers) {
  return answers ? Status() : pass(answers.error());
}

Result<FencingCheck> serve_disk(const io::Root& root, const std::string& path) {
  if (auto valid = sbd::check_device_paths({path}); !valid) return pass(valid.error());
  const auto content = sbd_admin::read_device(path);
  if (!content && content.error().kind == ErrorKind::timeout) return pass(content.error());
  if (!content) {
    if (auto unused = sbd_admin::check_unused({path}); !unused) return pass(unused.error());
    return FencingCheck{};
  }
  const auto cluster = sbd_admin::read_cluster(root);
  if (!cluster) return pass(cluster.error());
  const auto nodes = cluster->node_names();
  for (const auto& slot : content->slots)
    if (std::ranges::none_of(nodes, [&](const std::string& node) { return equals_ignoring_case(node, slot.node); }))
      return fail(msg::fencing_setup::disk_of_other_cluster(path, slot.node));
  return FencingCheck{.uuid = sbd::uuid_text(content->header.uuid)};
}

Status serve_query(const io::Root& root, const std::string& target) {
  const auto session = session::Session::open_for_tool(root.prefix, "");
  if (!session) return pass(session.error());
  const auto deadline = doctor::Clock::now() + 28s;
  const auto fencing = fencer::fencing_levels_for(
      session->document(), {target, false, {session->snapshot().local_node}}, io::local_now().at);
  bool has_working_level = false;
  UserMessage problem;
  for (const auto& level : fencing.levels) {
    bool works = true;
    for (const auto& device : level) {
      if (device.self_fencing || device.runners.empty()) continue;
      // A power device that takes a running node for off would report every fence as a success, and do nothing.
      const bool switches_power =
          std::ranges::count(fencing_plan::device_types(), device.type, &fencing_plan::DeviceType::agent) != 0;
      const auto answered = doctor::query_fence_device(
          root, {device.id, device.type, target, device.port, device.runners.front().parameters, true, switches_power},
          deadline);
      if (answered) continue;
      works = false;
      problem = msg::fencing_setup::query_failed(device.id, target, answered.error().reason);
      // A device without a host list also fails for the nodes that it does not control.
      if (device.host_check == fencer::Device::HostCheck::known) return fail(problem);
    }
    has_working_level = has_working_level || (works && !level.front().is_fallback);
  }
  if (has_working_level || problem.empty()) return {};
  return fail(problem);
}

Status serve_token(const io::Root& root, const std::string& text) {
  const auto path = root.config_dir() + "/arbiter.token";
  const auto token = arbiter::parse_token(text, path);
  auto written = token ? io::make_directories(root.config_dir()) : pass(token.error());
  if (written) written = io::write_file_durably(path, arbiter::to_text(*token), 0600);
  return written;
}

Status serve_vote(const io::Root& root) {
  const auto daemon = RingDaemon::connect(root.prefix);
  const auto report = daemon ? (*daemon)->report("status") : pass(daemon.error());
  if (!report) return pass(report.error());
  const auto quorum = hostd::object_of(*report, "quorum");
  if (resmgr::flag_of(quorum, "device_alive") && resmgr::flag_of(quorum, "device_vote")) return {};
  const auto trouble = resmgr::text_of(quorum, "device_trouble");
  return fail(trouble.empty() ? msg::fencing_setup::arbiter_silent() : verbatim(trouble));
}

}  // namespace

Status check_release(const io::Root& root, const std::vector<std::string>& nodes) {
  // The empty secret reveals a helper that would put a real one into the arguments of a process.
  const auto replies = hostd::client::request_each(root, ops.boot_id, for_each(nodes, hostd::Secret{}));
  if (!replies) return pass(replies.error());
  for (const auto& [node, reply] : *replies) {
    if (reply) continue;
    // This request cannot fail on a node that knows it. An error without a code is the output of the command.
    const auto& reason = reply.error().reason;
    const bool is_too_old = reason.code().empty() || reason.is(msg::hostd::unknown_request);
    return fail(is_too_old ? msg::fencing_setup::host_too_old(node) : sbd_admin::about_node(node, reason));
  }
  return {};
}

Result<fencing_plan::Hosts> examine_hosts(const io::Root& root, const std::vector<std::string>& nodes) {
  const auto supported = check_release(root, nodes);
  return supported ? ask_all(root, nodes, ops.examine_host) : pass(supported.error());
}

Result<bool> check_disk(const io::Root& root, const std::vector<std::string>& nodes, const std::string& path) {
  // One node at a time, because the check opens the disk exclusively.
  std::map<std::string, std::string> nodes_by_uuid;
  for (const auto& node : nodes) {
    const auto answers = ask_all(root, {node}, ops.check_disk, {path});
    if (!answers) return pass(answers.error());
    nodes_by_uuid.emplace(answers->at(node).uuid, node);
  }
  if (nodes_by_uuid.size() > 1)
    return fail(
        msg::fencing_setup::disk_not_shared(path, nodes_by_uuid.begin()->second, nodes_by_uuid.rbegin()->second));
  return !nodes_by_uuid.contains("");
}

Status query_devices(const io::Root& root, const std::map<std::string, std::string>& runners) {
  for (const auto& [target, runner] : runners)
    if (auto answered = without_answers(ask_all(root, {runner}, ops.query_devices, {target})); !answered)
      return answered;
  return {};
}

Status store_arbiter_token(const io::Root& root, const std::vector<std::string>& nodes, const std::string& token) {
  return without_answers(ask_all(root, nodes, ops.store_arbiter_token, {std::string(trim(token))}));
}

Status check_arbiter_vote(const io::Root& root, const std::vector<std::string>& nodes) {
  return without_answers(ask_all(root, nodes, ops.check_arbiter_vote));
}

Result<std::string> boot_id_of(const io::Root& root, const std::string& node) {
  const auto answers = ask_all(root, {node}, ops.boot_id);
  if (!answers) return pass(answers.error());
  return answers->at(node).boot_id;
}

void add_handlers(hostd::Handlers& handlers) {
  using Check = Respond<FencingCheck>;
  const auto root = io::find_root("");
  sbd_admin::add_handlers(handlers, root);
  handlers.add(ops.examine_host,
               [root](const Respond<fencing_plan::Host>& respond) { respond(examine_local_host(root)); });
  handlers.add(ops.check_disk, [root](const hostd::DiskPath& disk, const Check& respond) {
    respond.with(serve_disk(root, disk.path));
  });
  handlers.add(ops.query_devices, [root](const hostd::FenceTarget& node, const Check& respond) {
    respond.with(serve_query(root, node.target));
  });
  handlers.add(ops.store_arbiter_token, [root](const hostd::Secret& token, const Check& respond) {
    respond.with(serve_token(root, token.secret));
  });
  handlers.add(ops.check_arbiter_vote, [root](const Check& respond) { respond.with(serve_vote(root)); });
  handlers.add(ops.boot_id, [](const hostd::Secret&, const Check& respond) { respond({.boot_id = io::boot_id()}); });
}

}  // namespace relevo::cli::fencing
