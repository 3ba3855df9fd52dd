// add and remove: the words, the edited text, the change on all nodes, and what is to be done next. See device.hpp.
#include "cli/commands/quorum/device.hpp"

#include "cli/commands/quorum/change.hpp"
#include "cli/commands/quorum/edits.hpp"
#include "cli/commands/quorum/witness.hpp"
#include "cli/commands/quorum/words.hpp"
#include "cli/session/config_change.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/admin/witness/state.hpp"
#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/edit/quorum_device.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/quorum_command.hpp"
#include "common/message/codes/witness_command.hpp"

namespace relevo::cli::quorum {
namespace {

/// Without its token a node gets no vote, and the vote counts among the expected ones from now on.
Status check_token(const io::Root& root, const session::ConfigFile& file) {
  const auto token = root.config_dir() + "/arbiter.token";
  if (io::file_exists(token)) return {};
  const auto config = config::parse_cluster_config(file.text, file.path);
  return fail(ErrorKind::not_found,
              msg::quorum_command::token_missing(token, config ? config->totem.cluster_name : "CLUSTER"));
}

int device_add(const Arguments& args) {
  const auto target = target_of(args);
  if (!target.file.empty())
    return change_quorum(target, [&](const auto& file) { return with_new_device(file, args.words(), target.force); });
  const auto device = read_device_words(args.words());
  if (!device && device.error().kind == ErrorKind::invalid) return print_usage_error(device.error().reason);
  if (!device) return print_error(device.error());
  const auto root = io::find_root(target.root);
  std::vector<std::string> removed;
  const auto code = change_quorum(target, [&](const session::ConfigFile& file) -> Result<std::string> {
    const auto edited = config::add_device(file.text, file.path, *device);
    if (!edited) return pass(edited.error());
    if (const auto token = check_token(root, file); !token && !target.force) return pass(token.error());
    removed = edited->removed;
    return edited->text;
  });
  if (code != exit_ok) return code;
  if (!removed.empty()) say("Removed options that conflict with a quorum device: {}", join(removed, ", "));
  say("Every node needs the file {}/arbiter.token. Run 'relevo quorum device status' to check the connection.",
      root.config_dir());
  return exit_ok;
}

int device_remove(const Arguments& args) {
  const auto target = target_of(args);
  if (target.file.empty() && witness_admin::read_state(io::find_root(target.root))) return witness_remove(args);
  return change_quorum(target, [](const auto& file) { return config::remove_device(file.text, file.path); });
}

int device_update(const Arguments& args) {
  const auto target = target_of(args);
  if (target.file.empty() && witness_admin::read_state(io::find_root(target.root)))
    return print_error({msg::witness_command::use_witness_add(), ErrorKind::unsupported});
  if (target.file.empty()) return print_error({msg::quorum_command::device_update_unsupported(), ErrorKind::unsupported});
  return change_quorum(target, [&](const auto& file) { return with_updated_device(file, args.words(), target.force); });
}

int device_heuristics(const Arguments& args) {
  const auto target = target_of(args);
  const auto& words = args.words();
  if (words.size() != 1 || (words[0] != "delete" && words[0] != "remove"))
    return print_error({msg::quorum_command::heuristics_unsupported(), ErrorKind::unsupported});
  return change_quorum(target, without_heuristics);
}

}  // namespace

CommandTable device_commands() {
  return {
      Command(
          "add", "Add a quorum device (arbiter) to the cluster", device_add,
          Usage("[timeout=MS] [sync_timeout=MS] model net host=HOST [algorithm=ffsplit|lms] [port=N] "
                "[tie_breaker=lowest|highest|NODE_ID]",
                0, any_number,
                "Add a quorum device (arbiter) to the cluster. The change is applied atomically on all online nodes.\n"
                "See \"Add a quorum device\" in the manual.\n\n"
                "Example:\n"
                "  relevo quorum device add model net host=192.0.2.7 algorithm=ffsplit",
                target_options(
                    "Proceed without a valid arbiter.token file. If the cluster is stopped, change only this node"))),
      Command("remove,delete", "Remove the quorum device from the cluster", device_remove,
              Usage("", 0, 0,
                    "Remove the quorum device (arbiter) from the cluster. The change is applied atomically on all "
                    "online nodes.\n\n"
                    "Example:\n"
                    "  relevo quorum device remove",
                    target_options())),
      device_status_command(),
      Command("update", "", device_update,
              Usage("[OPTION...] [model OPTION...] [heuristics OPTION...] --corosync_conf FILE", 0, any_number,
                    "Change the quorum device settings in a configuration file.\n"
                    "Specify each option as NAME=VALUE. An empty value removes the option.\n\n"
                    "Example:\n"
                    "  relevo quorum device update model algorithm=lms --corosync_conf corosync.conf",
                    target_options("Accept unknown options and invalid values"))),
      Command("heuristics", "", device_heuristics,
              Usage("delete|remove", 0, any_number,
                    "Remove quorum device heuristics from the configuration. Relevo does not support heuristics.\n\n"
                    "Example:\n"
                    "  relevo quorum device heuristics remove --corosync_conf corosync.conf",
                    target_options()))};
}

}  // namespace relevo::cli::quorum
