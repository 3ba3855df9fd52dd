// add and remove: the words, the edited text, the change on all nodes, and what is to be done next. See device.hpp.
#include "cli/commands/quorum/device.hpp"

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

struct Common {
  std::string root;
  bool force = false;
};

void declare(Options& options, Common& common, const char* force) {
  options.value("--root", "DIR", "Use the files under DIR instead of /", common.root);
  options.flag("--force", force, common.force);
}

/// Without the daemon nobody hears of the change: two nodes with different files and the same version would not join.
int change(const Common& common, const session::ConfigFile& file, const std::string& text) {
  const auto done = session::change_everywhere(common.root, file, text);
  if (done) {
    print_line(*done);
    say("No restart is required.");
    return exit_ok;
  }
  if (done.error().kind != ErrorKind::not_connected || !common.force)
    return print_error(done.error(), done.error().kind == ErrorKind::not_connected
                                         ? msg::quorum_command::cluster_not_running_hint()
                                         : UserMessage());
  if (const auto here = session::change_here(file, text); !here) return print_error(here.error());
  say("Changed {} on this node only. Copy the file to all other nodes before you start the cluster on any node.",
      file.path);
  return exit_ok;
}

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
  Common common;
  Options options(
      "relevo quorum device add [timeout=MS] [sync_timeout=MS] model net host=HOST [algorithm=ffsplit|lms] "
      "[port=N] [tie_breaker=lowest|highest|NODE_ID]",
      "Add a quorum device (arbiter) to the cluster. The change is applied atomically on all online nodes.\n"
      "See \"Add a quorum device\" in the manual.\n\n"
      "Example:\n"
      "  relevo quorum device add model net host=192.0.2.7 algorithm=ffsplit");
  declare(options, common,
          "Skip the arbiter.token check; if the cluster is stopped, update only this node's configuration");
  std::vector<std::string> words;
  if (const auto ended = options.parse_or_end(args, words)) return *ended;
  const auto device = read_device_words(words);
  if (!device && device.error().kind == ErrorKind::invalid) return print_usage_error(device.error().reason);
  if (!device) return print_error(device.error());
  const auto root = io::find_root(common.root);
  const auto file = session::read_config_file(root);
  if (!file) return print_error(file.error());
  const auto edited = config::add_device(file->text, file->path, *device);
  if (!edited) return print_error(edited.error());
  if (const auto token = check_token(root, *file); !token && !common.force) return print_error(token.error());
  const auto code = change(common, *file, edited->text);
  if (code != exit_ok) return code;
  if (!edited->removed.empty())
    say("Removed options that conflict with a quorum device: {}", join(edited->removed, ", "));
  say("Every node needs the file {}/arbiter.token. Run 'relevo quorum device status' to check the connection.",
      root.config_dir());
  return exit_ok;
}

int device_remove(const std::vector<std::string>& args) {
  Common common;
  Options options(
      "relevo quorum device remove",
      "Remove the quorum device (arbiter) from the cluster. The change is applied atomically on all online nodes.\n\n"
      "Example:\n"
      "  relevo quorum device remove");
  declare(options, common, "If the cluster is stopped, change only this node's configuration file");
  if (const auto ended = options.words(0, 0).parse_or_end(args)) return *ended;
  const auto file = session::read_config_file(io::find_root(common.root));
  if (!file) return print_error(file.error());
  const auto edited = config::remove_device(file->text, file->path);
  if (!edited) return print_error(edited.error());
  const auto code = change(common, *file, *edited);
  const auto config = config::parse_cluster_config(*edited, file->path);
  if (code == exit_ok && config && config->nodes.size() == 2 && !config->quorum.two_node)
    say("Warning: the cluster now has two nodes and no quorum device. If one node fails, the other loses quorum. "
        "To prevent this, configure fencing, set quorum.two_node: 1 in {}, and run 'relevo membership reload'.",
        file->path);
  return code;
}

}  // namespace relevo::cli::quorum
