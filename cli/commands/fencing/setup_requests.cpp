// Both ends of the requests. None of them has a password in it: a node reads those from the CIB.
#include "cli/commands/fencing/setup_requests.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/commands/fencing/local_host.hpp"
#include "cli/doctor/agents.hpp"
#include "cli/fencing_plan/devices.hpp"
#include "cli/hostd/protocol/stored_message.hpp"
#include "cli/sbd_admin/cluster.hpp"
#include "cli/sbd_admin/devices.hpp"
#include "cli/sbd_admin/node_requests.hpp"
#include "cli/session/session.hpp"
#include "cli/supervisor/membership_query.hpp"
#include "cli/support/prompt.hpp"
#include "common/base/text.hpp"
#include "common/io/boot_id.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "common/message/codes/sbd_command.hpp"
#include "membership/arbiter/proof.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::fencing {
namespace {

using nlohmann::json;
using resmgr::flag_of;
using resmgr::text_of;
using Answers = std::map<std::string, json>;

json host_json(const fencing_plan::Host& host) {
  return hostd::protocol::with_message({{"firmware", host.firmware},
                                        {"virtual", host.is_virtual},
                                        {"uuid", host.uuid},
                                        {"bmc", host.has_bmc},
                                        {"bmc_address", host.bmc_address},
                                        {"watchdog", static_cast<unsigned>(host.watchdog)},
                                        {"disks", host.free_disks},
                                        {"agents", join(host.agents, " ")}},
                                       "watchdog_problem", host.watchdog_problem);
}

fencing_plan::Host host_from(const json& answer) {
  const auto best = static_cast<std::uint64_t>(fencing_plan::Watchdog::hardware);
  fencing_plan::Host host{
      .firmware = text_of(answer, "firmware"),
      .is_virtual = flag_of(answer, "virtual"),
      .uuid = text_of(answer, "uuid"),
      .has_bmc = flag_of(answer, "bmc"),
      .bmc_address = text_of(answer, "bmc_address"),
      .watchdog = static_cast<fencing_plan::Watchdog>(std::min(resmgr::number_of(answer, "watchdog"), best)),
      .watchdog_problem = hostd::protocol::stored_message(answer, "watchdog_problem"),
      .agents = words(text_of(answer, "agents"))};
  if (answer.contains("disks"))
    for (const auto& [path, size] : answer["disks"].items())
      if (size.is_number_unsigned()) host.free_disks[path] = size.get<std::uint64_t>();
  return host;
}

/// Returns the answers, or one line for each node that has failed.
Result<Answers> ask_each(const io::Root& root, const json& requests) {
  const auto replies = sbd_admin::ask_nodes(root, requests);
  if (!replies) return pass(replies.error());
  Answers answers;
  std::vector<UserMessage> errors;
  for (const auto& [node, reply] : *replies) {
    const auto problem = reply ? hostd::protocol::stored_message(*reply, "problem") : reply.error().reason;
    if (problem.empty())
      answers[node] = *reply;
    else
      errors.push_back(sbd_admin::about_node(node, problem));
  }
  if (!errors.empty()) return fail(join_messages(errors, "\n"));
  return answers;
}

Result<Answers> ask_all(const io::Root& root, const std::vector<std::string>& nodes, const json& request) {
  auto requests = json::object();
  for (const auto& node : nodes) requests[node] = request;
  return ask_each(root, requests);
}

Status without_answers(const Result<Answers>& answers) { return answers ? Status() : pass(answers.error()); }

Result<json> serve_disk(const io::Root& root, const std::string& path) {
  if (auto valid = sbd::check_device_paths({path}); !valid) return pass(valid.error());
  const auto content = sbd_admin::read_device(path);
  if (!content && content.error().kind == ErrorKind::timeout) return pass(content.error());
  if (!content) {
    if (auto unused = sbd_admin::check_unused({path}); !unused) return pass(unused.error());
    return json{{"uuid", ""}};
  }
  const auto cluster = sbd_admin::read_cluster(root);
  if (!cluster) return pass(cluster.error());
  const auto nodes = cluster->node_names();
  for (const auto& slot : content->slots)
    if (std::ranges::none_of(nodes, [&](const std::string& node) { return equals_ignoring_case(node, slot.node); }))
      return fail(msg::fencing_setup::disk_of_other_cluster(path, slot.node));
  return json{{"uuid", sbd::uuid_text(content->header.uuid)}};
}

Result<json> serve_query(const io::Root& root, const std::string& target) {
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
  if (has_working_level || problem.empty()) return json::object();
  return fail(problem);
}

Result<json> serve_token(const io::Root& root) {
  const auto path = root.config_dir() + "/arbiter.token";
  const auto token = arbiter::parse_token(prompt_line("", false), path);
  auto written = token ? io::make_directories(root.config_dir()) : pass(token.error());
  if (written) written = io::write_file_durably(path, arbiter::to_text(*token), 0600);
  if (!written) return pass(written.error());
  return json::object();
}

Result<json> serve_vote(const io::Root& root) {
  const auto daemon = RingDaemon::connect(root.prefix);
  const auto report = daemon ? (*daemon)->report("status") : pass(daemon.error());
  if (!report) return pass(report.error());
  const auto quorum = report->value("quorum", json::object());
  if (flag_of(quorum, "device_alive") && flag_of(quorum, "device_vote")) return json::object();
  const auto trouble = text_of(quorum, "device_trouble");
  return fail(trouble.empty() ? msg::fencing_setup::arbiter_silent() : verbatim(trouble));
}

}  // namespace

Status check_release(const io::Root& root, const std::vector<std::string>& nodes) {
  auto requests = json::object();
  // The empty secret reveals a helper that would put a real one into the arguments of a process.
  for (const auto& node : nodes) requests[node] = {{"action", "boot-id"}, {"secret", ""}};
  const auto replies = sbd_admin::ask_nodes(root, requests);
  if (!replies) return pass(replies.error());
  for (const auto& [node, reply] : *replies) {
    if (reply) continue;
    // This request cannot fail on a node that knows it. An error without a code is the output of the command.
    const auto& reason = reply.error().reason;
    const bool is_too_old = reason.code().empty() || reason.is(msg::sbd_command::host_too_old);
    return fail(is_too_old ? msg::fencing_setup::host_too_old(node) : sbd_admin::about_node(node, reason));
  }
  return {};
}

Result<fencing_plan::Hosts> examine_hosts(const io::Root& root, const std::vector<std::string>& nodes) {
  const auto supported = check_release(root, nodes);
  const auto answers = supported ? ask_all(root, nodes, {{"action", "examine"}}) : pass(supported.error());
  if (!answers) return pass(answers.error());
  fencing_plan::Hosts hosts;
  for (const auto& [node, answer] : *answers) hosts[node] = host_from(answer);
  return hosts;
}

Result<bool> check_disk(const io::Root& root, const std::vector<std::string>& nodes, const std::string& path) {
  // One node at a time, because the check opens the disk exclusively.
  std::map<std::string, std::string> nodes_by_uuid;
  for (const auto& node : nodes) {
    const auto answers = ask_all(root, {node}, {{"action", "check-disk"}, {"path", path}});
    if (!answers) return pass(answers.error());
    nodes_by_uuid.emplace(text_of(answers->at(node), "uuid"), node);
  }
  if (nodes_by_uuid.size() > 1)
    return fail(
        msg::fencing_setup::disk_not_shared(path, nodes_by_uuid.begin()->second, nodes_by_uuid.rbegin()->second));
  return !nodes_by_uuid.contains("");
}

Status query_devices(const io::Root& root, const std::map<std::string, std::string>& runners) {
  for (const auto& [target, runner] : runners)
    if (auto answered = without_answers(ask_all(root, {runner}, {{"action", "query"}, {"target", target}})); !answered)
      return answered;
  return {};
}

Status store_arbiter_token(const io::Root& root, const std::vector<std::string>& nodes, const std::string& token) {
  return without_answers(ask_all(root, nodes, {{"action", "store-token"}, {"secret", trim(token)}}));
}

Status check_arbiter_vote(const io::Root& root, const std::vector<std::string>& nodes) {
  return without_answers(ask_all(root, nodes, {{"action", "check-vote"}}));
}

Result<std::string> boot_id_of(const io::Root& root, const std::string& node) {
  const auto answers = ask_all(root, {node}, {{"action", "boot-id"}});
  if (!answers) return pass(answers.error());
  return text_of(answers->at(node), "boot_id");
}

std::optional<Result<std::string>> serve_setup_request(const io::Root& root, std::string_view text) {
  const auto request = resmgr::read_json(text);
  if (!request || request->contains("secret")) return std::nullopt;
  const std::map<std::string, std::function<Result<json>()>> handlers{
      {"examine", [&] { return host_json(examine_local_host(root)); }},
      {"check-disk", [&] { return serve_disk(root, text_of(*request, "path")); }},
      {"query", [&] { return serve_query(root, text_of(*request, "target")); }},
      {"store-token", [&] { return serve_token(root); }},
      {"check-vote", [&] { return serve_vote(root); }},
      {"boot-id", [] { return json{{"boot_id", io::boot_id()}}; }}};
  const auto handler = handlers.find(text_of(*request, "action"));
  if (handler == handlers.end()) return std::nullopt;
  const auto answer = handler->second();
  return resmgr::write_json(answer ? *answer
                                   : hostd::protocol::with_message(json::object(), "problem", answer.error().reason));
}

}  // namespace relevo::cli::fencing
