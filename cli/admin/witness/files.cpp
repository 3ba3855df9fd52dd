// Each node keeps its previous files until the change is committed, so that no node has to reveal a credential.
#include "cli/admin/witness/files.hpp"

#include <algorithm>
#include <filesystem>

#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/support/output.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/hostd.hpp"
#include "common/message/codes/supervisor.hpp"
#include "common/message/codes/witness_command.hpp"
#include "common/witness/credentials.hpp"

namespace relevo::cli::witness_admin {
namespace {

std::string config_file(const io::Root& root, std::string_view name) {
  return fmt::format("{}/{}", root.config_dir(), name);
}

Status write_or_delete(const std::string& path, const std::string& content) {
  if (!content.empty()) return io::write_file_durably(path, content, 0600);
  std::error_code error;
  std::filesystem::remove(path, error);
  return error ? fail(msg::supervisor::remove_failed(path)) : Status();
}

std::string previous_file(const io::Root& root, std::string_view name) {
  return config_file(root, name) + witness::previous_suffix;
}

Status forget_previous_files(const io::Root& root) {
  auto done = write_or_delete(previous_file(root, witness::credentials_file), "");
  return done ? write_or_delete(previous_file(root, witness::ca_file), "") : done;
}

Status restore_previous_files(const io::Root& root) {
  for (const auto* name : {witness::ca_file, witness::credentials_file}) {
    const auto content = io::read_file(previous_file(root, name));
    if (auto done = content ? write_or_delete(config_file(root, name), *content) : pass(content.error()); !done)
      return done;
  }
  return forget_previous_files(root);
}

/// witness::select_files() finds a matching pair of files after each of these writes.
Status install_local_files(const io::Root& root, const NodeRequest& request) {
  const auto previous = read_local_files(root);
  auto done = io::make_directories(root.config_dir());
  if (done) done = io::write_file_durably(previous_file(root, witness::ca_file), previous.ca, 0600);
  if (done) done = io::write_file_durably(previous_file(root, witness::credentials_file), previous.credentials, 0600);
  if (!done) return done;
  done = write_or_delete(config_file(root, witness::credentials_file), request.credentials);
  if (done) done = write_or_delete(config_file(root, witness::ca_file), request.ca);
  if (!done) (void)restore_previous_files(root);
  return done;
}

}  // namespace

NodeRequest read_local_files(const io::Root& root) {
  const auto read = [&](const std::string& name) { return io::read_file(config_file(root, name)); };
  const auto config = supervisor::check_config(root);
  const auto configured = config ? config->quorum.device.witness : std::nullopt;
  if (configured)
    if (const auto files = witness::select_files(configured->location, read))
      return {.credentials = files->credentials, .ca = files->ca};
  return {.credentials = read(witness::credentials_file).value_or(""), .ca = read(witness::ca_file).value_or("")};
}

Status install_files(const io::Root& root, const hostd::Strings& nodes, NodeRequest request,
                     const std::function<Status()>& then) {
  const auto& operation = hostd::ops.change_witness_files;
  request.step = "install";
  auto answers = ask_nodes(root, nodes, operation, request);
  auto done = check_answers(answers);
  if (done && then) done = then();
  std::erase_if(answers, [](const auto& one) { return !one.second.problem.empty(); });
  // After a timeout, either configuration may be in force, so the nodes keep the files of both.
  if (!done && done.error().kind == ErrorKind::timeout) return done;
  const auto ended =
      check_answers(ask_nodes(root, hostd::names_in(answers), operation, {.step = done ? "commit" : "restore"}));
  if (!done && !ended) return fail(msg::witness_command::revert_failed(done.error().reason, ended.error().reason));
  return done;
}

void delete_files(const io::Root& root, const hostd::Strings& nodes) {
  const auto online = supervisor::ask_ring_summary(root, 5s).value_or(supervisor::RingSummary{}).members;
  for (const auto& node : nodes)
    if (std::ranges::count(online, node) == 0 || !install_files(root, {node}, {}))
      print_warning(msg::witness_command::files_remain(node, config_file(root, witness::credentials_file)));
}

Status change_local_files(const io::Root& root, const NodeRequest& request) {
  if (request.step == "install") return install_local_files(root, request);
  if (request.step == "restore") return restore_previous_files(root);
  if (request.step == "commit") return forget_previous_files(root);
  return fail(msg::hostd::unknown_request());
}

}  // namespace relevo::cli::witness_admin
