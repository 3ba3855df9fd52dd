// Each node keeps its previous files until the change is committed, so that no node has to reveal a credential.
#include "cli/witness_admin/files.hpp"

#include <algorithm>
#include <filesystem>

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

Status change_file(const io::Root& root, const std::string& step, std::string_view name, const std::string& content) {
  const auto path = config_file(root, name), saved = fmt::format("{}/{}.previous", root.run_dir(), name);
  const auto forget = [&] { return write_or_delete(saved, ""); };
  if (step == "commit") return forget();
  if (step == "restore") return io::read_file(saved).and_then(std::bind_front(write_or_delete, path)).and_then(forget);
  if (step != "install") return fail(msg::hostd::unknown_request());
  auto done = io::make_directories(root.config_dir());
  if (done) done = io::write_file_durably(saved, io::read_file(path).value_or(""), 0600);
  if (done) done = write_or_delete(path, content);
  if (!done) (void)forget();
  return done;
}

}  // namespace

NodeRequest read_local_files(const io::Root& root) {
  return {.credentials = io::read_file(config_file(root, witness::credentials_file)).value_or(""),
          .ca = io::read_file(config_file(root, witness::ca_file)).value_or("")};
}

Status install_files(const io::Root& root, const hostd::Strings& nodes, NodeRequest request,
                     const std::function<Status()>& then) {
  const auto& operation = hostd::ops.change_witness_files;
  request.step = "install";
  auto answers = ask_nodes(root, nodes, operation, request);
  auto done = check_answers(answers);
  if (done && then) done = then();
  std::erase_if(answers, [](const auto& one) { return !one.second.problem.empty(); });
  // After a timeout, the configuration that needs the new files may be in force.
  const bool keeps = done || done.error().kind == ErrorKind::timeout;
  const auto ended =
      check_answers(ask_nodes(root, hostd::names_in(answers), operation, {.step = keeps ? "commit" : "restore"}));
  if (!keeps && !ended) return fail(msg::witness_command::revert_failed(done.error().reason, ended.error().reason));
  return done;
}

void delete_files(const io::Root& root, const hostd::Strings& nodes) {
  const auto online = supervisor::ask_ring_summary(root, 5s).value_or(supervisor::RingSummary{}).members;
  for (const auto& node : nodes)
    if (std::ranges::count(online, node) == 0 || !install_files(root, {node}, {}))
      print_warning(msg::witness_command::files_remain(node, config_file(root, witness::credentials_file)));
}

Status change_local_files(const io::Root& root, const NodeRequest& request) {
  if (auto done = change_file(root, request.step, witness::ca_file, request.ca); !done) return done;
  auto done = change_file(root, request.step, witness::credentials_file, request.credentials);
  if (!done && request.step == "install") (void)change_file(root, "restore", witness::ca_file, "");
  return done;
}

}  // namespace relevo::cli::witness_admin
