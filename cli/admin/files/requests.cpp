// The node takes the units from its own configuration. It takes the paths from there too, unless they are only planned.
#include "cli/admin/files/requests.hpp"

#include <algorithm>
#include <future>
#include <thread>

#include "cli/admin/files/activation.hpp"
#include "cli/admin/files/certbot.hpp"
#include "cli/admin/files/disk/paths.hpp"
#include "cli/admin/files/publication.hpp"
#include "cli/admin/signing/signed_requests.hpp"
#include "common/message/codes/file_sync.hpp"
#include "common/message/codes/hostd.hpp"

namespace relevo::cli::files {
namespace {

Result<Answer> inspect(const LocalFiles& files, const Request& request) {
  const auto local = files.read();
  if (!local) return pass(local.error());
  Answer answer{summarize(local->revision, local->disk)};
  answer.summary.runs_service = is_running_here(files.service());
  answer.summary.is_syncing = !files.store().mark_sync(0s);
  Accounts accounts;
  for (const auto& entry : request.owners)
    if (const auto owner = accounts.owner_of(entry); !owner) answer.unknown_owner = owner.error().reason;
  answer.schedulers = other_certbot_schedulers(files.scope());
  return answer;
}

Result<Answer> change(const LocalFiles& files, const Request& request) {
  const auto lock = files.store().lock(5min);
  if (!lock) return pass(lock.error());
  const auto receipt = request.action == action::install
                           ? files.receive(request.revision, request.overwritten)
                           : files.withdraw(request.revision.header.id).map([] { return Receipt(); });
  note_result(files.name(), receipt.map([](const auto&) {}));
  (void)refresh_node();
  return receipt.map([](const Receipt& done) { return Answer{.receipt = done}; });
}

}  // namespace

Answers ask_nodes(const Strings& nodes, const Request& request) {
  const bool only_reads = request.action == action::inspect || request.action == action::fetch;
  hostd::ByHost<nlohmann::json> requests;
  for (const auto& node : nodes) requests[node] = hostd::encode(request);
  Answers answers;
  for (const auto& [node, answer] :
       signing::send(only_reads ? hostd::ops.read_files : hostd::ops.change_files, requests))
    if (!answer && answer.error().kind == ErrorKind::unsupported)
      answers.emplace(node, fail(ErrorKind::unsupported, msg::file_sync::release_too_old(node)));
    else
      answers.emplace(node, answer.map(hostd::decode<Answer>));
  return answers;
}

bool has_left(const std::string& node) {
  // While this node synchronizes with a joining one, it knows nothing about the others.
  const auto cluster = LocalCluster::read();
  const auto index = cluster && cluster->is_live() ? scheduler::find_node(cluster->state(), node) : std::nullopt;
  return index && (!cluster->state().nodes[*index].online || cluster->state().nodes[*index].unclean);
}

Result<Answer> ask_node(const std::string& node, const Request& request) {
  std::packaged_task<Result<Answer>()> task([node, request] { return ask_nodes({node}, request).at(node); });
  auto answer = task.get_future();
  const bool was_member = !has_left(node);
  std::thread(std::move(task)).detach();
  // A host that loses power does not close the connection, and the timeout must allow for a slow restart.
  while (answer.wait_for(500ms) != std::future_status::ready)
    if (was_member && has_left(node)) return fail(msg::file_sync::node_left());
  return answer.get();
}

Summaries summaries_of(const Answers& answers) {
  Summaries summaries;
  for (const auto& [node, answer] : answers)
    if (answer) summaries[node] = answer->summary;
  return summaries;
}

std::vector<Entry> owners_in(const Tree& tree) {
  std::vector<Entry> owners;
  for (const auto& [path, entry] : tree)
    if (const Entry owner{.user = entry.user, .group = entry.group}; std::ranges::count(owners, owner) == 0)
      owners.push_back(owner);
  return owners;
}

Result<Answer> perform(const Request& request) {
  const auto files = LocalCluster::read().and_then(
      [&](const LocalCluster& cluster) { return LocalFiles::open(cluster, request.service, request.planned); });
  if (!files) return pass(files.error());
  if (request.action == action::inspect) return inspect(*files, request);
  if (request.action == action::fetch)
    return files->store().read({}).map([](LocalState local) { return Answer{.revision = std::move(local.revision)}; });
  if (request.action == action::trial)
    return check_structure(request.revision.files).map([&] {
      return Answer{.trial = trial::try_files({}, files->name(), request.revision.files.within(files->scope()))};
    });
  if (request.action == action::install || request.action == action::withdraw) return change(*files, request);
  return fail(ErrorKind::unsupported, msg::hostd::unknown_request());
}

}  // namespace relevo::cli::files
