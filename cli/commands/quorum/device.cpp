// add and remove: the words, the edited text, the change on all nodes, and what is to be done next. See device.hpp.
#include "cli/commands/quorum/device.hpp"

#include "cli/commands/quorum/change.hpp"
#include "cli/commands/quorum/edits.hpp"
#include "cli/commands/quorum/words.hpp"
#include "cli/session/config_change.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/config/cluster_config.hpp"
#include "common/config/edit/quorum_device.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/quorum_command.hpp"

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

}  // namespace

int device_add(const std::vector<std::string>& args) {
  cluster_admin::ConfigTarget target;
  Options options(
      "relevo quorum device add [timeout=MS] [sync_timeout=MS] model net host=HOST [algorithm=ffsplit|lms] "
      "[port=N] [tie_breaker=lowest|highest|NODE_ID]",
      "Add a quorum device (arbiter) to the cluster. The change is applied atomically on all online nodes.\n"
      "See \"Add a quorum device\" in the manual.\n\n"
      "Example:\n"
      "  relevo quorum device add model net host=192.0.2.7 algorithm=ffsplit");
  declare_target(options, target,
                 "Proceed without a valid arbiter.token file. If the cluster is stopped, change only this node");
  std::vector<std::string> words;
  if (const auto ended = options.parse_or_end(args, words)) return *ended;
  if (!target.file.empty())
    return change_quorum(target, [&](const auto& file) { return with_new_device(file, words, target.force); });
  const auto device = read_device_words(words);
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

int device_remove(const std::vector<std::string>& args) {
  cluster_admin::ConfigTarget target;
  Options options(
      "relevo quorum device remove",
      "Remove the quorum device (arbiter) from the cluster. The change is applied atomically on all online nodes.\n\n"
      "Example:\n"
      "  relevo quorum device remove");
  declare_target(options, target);
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  return change_quorum(target, [](const auto& file) { return config::remove_device(file.text, file.path); });
}

int device_update(const std::vector<std::string>& args) {
  cluster_admin::ConfigTarget target;
  Options options("relevo quorum device update [OPTION...] [model OPTION...] [heuristics OPTION...] --corosync_conf FILE",
                  "Change the quorum device settings in a configuration file.\n"
                  "Specify each option as NAME=VALUE. An empty value removes the option.\n\n"
                  "Example:\n"
                  "  relevo quorum device update model algorithm=lms --corosync_conf corosync.conf");
  declare_target(options, target, "Accept unknown options and invalid values");
  std::vector<std::string> words;
  if (const auto ended = options.parse_or_end(args, words)) return *ended;
  if (target.file.empty()) return print_error({msg::quorum_command::device_update_unsupported(), ErrorKind::unsupported});
  return change_quorum(target, [&](const auto& file) { return with_updated_device(file, words, target.force); });
}

int device_heuristics(const std::vector<std::string>& args) {
  cluster_admin::ConfigTarget target;
  Options options("relevo quorum device heuristics delete|remove",
                  "Remove quorum device heuristics from the configuration. Relevo does not support heuristics.\n\n"
                  "Example:\n"
                  "  relevo quorum device heuristics remove --corosync_conf corosync.conf");
  declare_target(options, target);
  std::vector<std::string> words;
  if (const auto ended = options.parse_or_end(args, words)) return *ended;
  if (words.size() != 1 || (words[0] != "delete" && words[0] != "remove"))
    return print_error({msg::quorum_command::heuristics_unsupported(), ErrorKind::unsupported});
  return change_quorum(target, without_heuristics);
}

}  // namespace relevo::cli::quorum
