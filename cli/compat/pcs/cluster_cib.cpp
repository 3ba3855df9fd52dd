// Exports, pushes, edits and verifies the CIB as XML, and shows and reloads cluster.conf.
// Also declares the `pcs cluster` and `pcs host` commands that relevo commands implement.
#include "cli/compat/pcs/cluster_cib.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include <fmt/format.h>

#include "cli/admin/cib/old_configuration.hpp"
#include "cli/admin/cib/run_edit.hpp"
#include "cli/admin/cluster/membership_config.hpp"
#include "cli/admin/cluster/reload.hpp"
#include "cli/compat/pcs/cluster_report.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/status.hpp"
#include "cli/session/user_file.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/encoding.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/offline/upgrade.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/edit/fencing_levels.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/explain/verify.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns the section that `scope=NAME` or --config selects, and removes `scope=` from the arguments.
/// An empty result means the whole CIB.
Result<std::string> take_scope(Arguments& arguments) {
  static const std::vector<std::string> scopes{"acls",       "alerts",           "configuration", "constraints",
                                               "crm_config", "fencing-topology", "nodes",         "op_defaults",
                                               "resources",  "rsc_defaults",     "tags"};
  std::string scope = arguments.has("--config") ? "configuration" : "";
  std::vector<std::string> rest;
  for (const auto& word : arguments.words) {
    if (!word.starts_with("scope=")) {
      rest.push_back(word);
      continue;
    }
    if (!scope.empty()) return fail(ErrorKind::invalid, msg::pcs::several_scopes());
    scope = word.substr(6);
    if (std::find(scopes.begin(), scopes.end(), scope) == scopes.end())
      return fail(ErrorKind::invalid,
                  msg::pcs::invalid_scope(scope, edit::suggestion_suffix(scope, scopes), join(scopes, ", ")));
  }
  arguments.words = std::move(rest);
  return scope;
}

std::string text_of(const cib::Document& document, const std::string& scope) {
  if (scope.empty()) return document.text();
  const auto section = document.section(scope);
  return section ? xml::print(section) : fmt::format("<{}/>\n", scope);
}

/// Runs `cluster cib`, which prints the CIB or writes it to a file.
Status export_cib(Arguments arguments) {
  auto scope = take_scope(arguments);
  if (!scope) return pass(scope.error());
  if (arguments.words.size() > 1) return usage_error("cluster cib");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto text = text_of(session->document(), *scope);
  if (!arguments.empty()) return session::write_user_file(arguments.words.front(), text, 0600);
  fmt::print("{}", text);
  return {};
}

/// Returns the operation that replaces the section `scope`, or the whole CIB if `scope` is empty.
/// The cluster rejects a whole CIB whose version is older than its own.
cib::Operation replacement(const std::string& scope, std::string text) {
  if (auto utf8 = xml::converted_to_utf8(text)) text = std::move(*utf8);
  return {cib::Verb::replace, scope.empty() ? "cib" : scope, std::move(text)};
}

/// Applies the difference between the file `original` and `text`.
Status push_difference(Session& session, const Arguments& arguments, const std::string& original,
                       const std::string& text) {
  const auto before_text = io::read_file(original);
  if (!before_text) return pass(before_text.error());
  const auto before = cib::Document::parse(*before_text), after = cib::Document::parse(text);
  if (!before) return in_context(before.error(), original);
  if (!after) return in_context(after.error(), arguments.words.front());
  const auto operations = [&] { return patch_between(*before, *after, session.document()); };
  auto patch = operations();
  if (!patch) return pass(patch.error());
  if (patch->empty()) {
    fmt::print(stderr, "{}\n", msg::pcs::nothing_to_push());
    return arguments.wait && session.live() ? session.client().wait_idle(*arguments.wait) : Status{};
  }
  // Between two exports of different times, the difference includes what agents have written and nodes that joined.
  const bool is_edit =
      !after->root().attribute("cib-last-written") || manifest::has_same_last_change(before->root(), after->root());
  auto ok = is_edit ? session.commit(std::move(*patch), arguments)
                    : cib_admin::commit_old_configuration(session, {operations}, arguments);
  if (!ok && ok.error().kind != ErrorKind::timeout)
    return in_context(ok.error(), msg::pcs::cib_differs_from_original());
  if (ok && !arguments.plan) fmt::print(stderr, "{}\n", msg::pcs::cib_updated());
  return ok;
}

/// Commits the text that the user has edited. Agents may have written to the CIB while the editor was open.
Status commit_edited(Session& session, const Arguments& arguments, const cib::Operation& operation) {
  const auto base = session.document().clone();
  if (session.live())
    if (auto read = session.refresh(); !read) return read;
  if (xml::equal(base.configuration(), session.document().configuration()))
    return session.commit({operation}, arguments);
  const auto operations = [&] { return std::vector{operation}; };
  return cib_admin::commit_old_configuration(session, {operations, manifest::Origin::change, {}, &base}, arguments);
}

/// Runs `cluster cib-push`. With diff-against=, only the difference between the two files is applied.
Status push_cib(Arguments arguments) {
  auto scope = take_scope(arguments);
  if (!scope) return pass(scope.error());
  std::string original;
  if (arguments.words.size() == 2 && arguments.words[1].starts_with("diff-against=")) {
    if (arguments.words[1] == "diff-against=") return usage_error("cluster cib-push");
    original = arguments.words[1].substr(13);
    arguments.words.pop_back();
  }
  if (arguments.words.size() != 1 || (!original.empty() && !scope->empty())) return usage_error("cluster cib-push");
  auto text = io::read_file(arguments.words.front());
  if (!text) return pass(text.error());
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  if (!original.empty()) return push_difference(*session, arguments, original, *text);
  auto ok = cib_admin::commit_file(*session, replacement(*scope, *text), arguments);
  if (ok && !arguments.plan) fmt::print(stderr, "{}\n", msg::pcs::cib_updated());
  return ok;
}

/// Runs $EDITOR on a file in this terminal. The variable is split at whitespace and is not passed to a shell.
Status run_editor(const std::string& path) {
  const char* const editor = std::getenv("EDITOR");
  if (editor == nullptr || *editor == '\0') return fail(ErrorKind::invalid, msg::pcs::editor_not_set());
  auto parts = words(editor);
  parts.push_back(path);
  const auto exit_code =
      io::run_interactive({.path = parts.front(), .search_path = true, .arguments = {parts.begin() + 1, parts.end()}});
  if (!exit_code) return fail(ErrorKind::not_found, msg::pcs::editor_not_runnable(editor));
  if (*exit_code != 0) return fail(msg::pcs::editor_failed());
  return {};
}

/// Runs `cluster edit`. If the commit fails, the temporary file is kept so that the edits are not lost.
Status edit_cib(Arguments arguments) {
  auto scope = take_scope(arguments);
  if (!scope) return pass(scope.error());
  if (!arguments.empty()) return usage_error("cluster edit");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  std::string path = "/tmp/relevo-cib-XXXXXX";
  const int file = ::mkstemp(path.data());
  if (file < 0) return fail(msg::pcs::temporary_file_failed());
  ::close(file);
  const auto before = text_of(session->document(), *scope);
  auto ok = io::write_file_durably(path, before, 0600);
  if (ok) ok = run_editor(path);
  auto after = ok ? io::read_file(path) : Result<std::string>(pass(ok.error()));
  if (after && *after == before) {
    fmt::print(stderr, "{}\n", msg::pcs::cib_unchanged());
  } else if (after) {
    ok = commit_edited(*session, arguments, replacement(*scope, *after));
    if (!ok)
      return fail(ok.error().kind, msg::pcs::edit_not_applied(ok.error().reason, path,
                                                              scope->empty() ? path : path + " scope=" + *scope));
    if (!arguments.plan) fmt::print(stderr, "{}\n", msg::pcs::cib_updated());
  }
  ::unlink(path.c_str());
  return after ? ok : pass(after.error());
}

Status verify_cib(const Arguments& arguments) {
  if (!arguments.empty()) return usage_error("cluster verify");
  std::string text;
  std::vector<UserMessage> errors;
  if (auto session = Session::open(arguments)) {
    text = session->document().text();
    errors = edit::verify_fencing_levels(session->document());
  } else if (arguments.file.empty()) {
    return pass(session.error());
  } else {  // the file may be an invalid CIB, so verify its raw text
    auto raw = io::read_file(arguments.file);
    if (!raw) return pass(raw.error());
    text = std::move(*raw);
  }
  for (const auto& finding : relevo::explain::verify(text, io::local_now())) {
    if (finding.level == Level::error)
      errors.push_back(finding.message);
    else if (arguments.full)
      fmt::print(stderr, "Warning: {}\n", finding.message);
  }
  return errors.empty() ? Status{} : fail(ErrorKind::invalid, join_messages(errors, "\nError: "));
}

/// Runs `cluster corosync [NODE]`.
Status show_corosync_conf(const Arguments& arguments) {
  if (arguments.words.size() > 1) return usage_error("cluster corosync");
  const auto node = arguments.empty() ? std::nullopt : std::optional(arguments.words.front());
  return cluster_admin::print_membership_config(arguments, node);
}

/// Runs `cluster cib-upgrade`. Relevo reads legacy syntax directly, so only validate-with needs to change.
Status upgrade_cib(const Arguments& arguments) {
  if (!arguments.empty()) return usage_error("cluster cib-upgrade");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  auto operations = cib::offline::upgrade_operations(session->document());
  if (!operations) return pass(operations.error());
  if (!operations->empty())
    if (auto ok = session->commit(std::move(*operations), arguments); !ok) return ok;
  if (!arguments.plan) fmt::print(stderr, "{}\n", msg::pcs::cib_upgraded());
  return {};
}

/// Runs `cluster reload` and `cluster sync` as `relevo membership reload`.
Status reload_membership(const Arguments& arguments) {
  if (!arguments.empty() && join(arguments.words, " ") != "corosync") return usage_error("cluster reload");
  if (auto ok = need_live(arguments); !ok) return ok;
  return cluster_admin::reload_config(arguments.root, false) == 0 ? Status{} : fail(msg::pcs::reload_failed());
}

bool names_export_file(const Arguments& arguments) {
  return std::ranges::any_of(arguments.words, [](const auto& word) { return !word.starts_with("scope="); });
}

}  // namespace

Result<std::vector<cib::Operation>> patch_between(const cib::Document& before, const cib::Document& after,
                                                  const cib::Document& target) {
  const auto from = before.clone(), to = after.clone();
  for (const auto* document : {&from, &to}) document->root().remove_child("status");
  const auto text = cib::difference(from.root(), to.root(), false);
  if (!text) return pass(text.error());
  if (text->empty()) return std::vector<cib::Operation>{};
  const auto patch = xml::parse(*text);
  if (!patch) return pass(patch.error());
  return cib::patch_operations(target, xml::first_element(**patch));
}

CommandTable cluster_cib_table() {
  constexpr Traits exports_cib{
      .is_read_only = true, .side_effect = &msg::pcs::effect_write_file, .has_side_effect = names_export_file};
  return {
      {"cluster cib", "[FILE] [scope=SECTION|--config]", "--config", export_cib,
       "Print the CIB as XML, or save it to a file. To edit the saved file, pass '-f FILE' to other commands.\n"
       "Example: relevo cluster cib cib.xml",
       exports_cib},
      {"cluster cib-push", "FILE [diff-against=ORIGINAL|scope=SECTION|--config]", "--config --wait", push_cib,
       "Push a CIB file to the cluster. With diff-against, apply only the differences between ORIGINAL and FILE.\n"
       "Example: relevo cluster cib-push cib.xml --config"},
      {"cluster edit", "[scope=SECTION|--config]", "--config", edit_cib, "Edit the CIB in $EDITOR."},
      {"cluster report",
       "[--from TIME] [--to TIME] [--incident ID] [--local] [--max-size MB] FILE [--overwrite|--force]",
       "--from --to --incident --local --max-size --overwrite --force", cluster_report,
       "Write the status, configuration, history and logs of all hosts to an archive for troubleshooting.\n"
       "Passwords in the CIB are omitted. By default, the report covers the last 24 hours and has at most 100 MB.\n"
       "--incident selects the period around an incident. --local collects only this host.\n"
       "Example: relevo cluster report --from '2026-12-24 18:00:00' report",
       writes_named_file},
      {"cluster verify", "", "--full", verify_cib, "Check the configuration for errors. --full also shows warnings.",
       read_only},
      {"cluster cib-upgrade", "", "", upgrade_cib,
       "Upgrade the CIB to the latest schema version that Relevo supports."},
      {"cluster corosync", "[NODE]", "", show_corosync_conf,
       "Print this node's cluster.conf (Relevo's equivalent of corosync.conf).", reads_host},
  };
}

CommandTable cluster_service_table() {
  const auto show_summary = [](Arguments arguments) {
    arguments.words.insert(arguments.words.begin(), "cluster");
    return status_command(std::move(arguments));
  };
  return {
      {"cluster reload|sync", "[corosync]", "", reload_membership,
       "Apply this node's cluster.conf to all nodes. If any node rejects the file, no node applies it.",
       without_preview(msg::pcs::effect_reload)},
      {"cluster setup",
       "NAME (NODE [addr=ADDRESS]...)... [transport udp|udpu|knet [OPTIONS]] [totem OPTIONS] [quorum OPTIONS] "
       "[--corosync_conf FILE [--overwrite]]",
       "--corosync_conf --overwrite --no-cluster-uuid --force --start --enable", relevo_command,
       "Create a cluster on hosts that you have authenticated with 'relevo host auth'.\n"
       "Warning: --force destroys any existing cluster on those hosts.\n"
       "Example: relevo cluster setup web node1 node2 --start --enable"},
      {"cluster start|stop|enable|disable|destroy", "[--all|NODE...]", "--all", relevo_command,
       "Start or stop the cluster, enable or disable it at boot, or destroy it. Without arguments, act on this "
       "node only.\n"
       "Warning: 'destroy' stops all resources on the affected nodes and removes their configuration, key and state."},
      {"cluster node add", "NODE [addr=ADDRESS]...", "--start --enable", relevo_command,
       "Add a node to the running cluster."},
      {"cluster node remove", "NODE...", "--skip-offline", relevo_command,
       "Remove nodes from the running cluster, and move their resources to other nodes.\n"
       "--skip-offline removes a node that is unreachable."},
      {"cluster link add", "NODE=ADDRESS... [options NAME=VALUE...]", "", relevo_command, help_of_next_row},
      {"cluster link delete|remove", "NUMBER...", "", relevo_command, help_of_next_row},
      {"cluster link update", "NUMBER [NODE=ADDRESS]... [options NAME=VALUE...]", "", relevo_command,
       "Add, remove or change a network link between the nodes. You do not need to stop the cluster."},
      {"cluster create", "[OPTION...]", "--plan", relevo_command,
       "Create a cluster on this host, and print a join command. 'relevo cluster create --help' lists the options."},
      {"cluster renew", "[--all|NODE...]", "--all", relevo_command,
       "Restart the cluster daemons after an upgrade, without stopping resources."},
      {"cluster update", "OPTION...", "--plan", relevo_command,
       "Patch and reboot all nodes, one at a time. 'relevo cluster update --help' lists the options."},
      {"cluster status|key", "", "", relevo_command,
       "Show this node's daemon, membership and quorum status (status), or manage the cluster keys (key).", read_only},
      {"host auth", "(HOST [addr=ADDRESS[:PORT]])... [-u USER] [-p PASSWORD]", "", relevo_command,
       "Authenticate the named hosts, so that they and this host can manage each other.\n"
       "The command logs in to each named host with a user name and password.\n"
       "Example: relevo host auth node1 node2"},
      {"host deauth", "[HOST]...", "", relevo_command, "Deauthenticate the named hosts, or all hosts."},
      {"host invite", "[addr=ADDRESS]", "", relevo_command,
       "Print a command that authenticates another host without a password. Run the printed command on that host.\n"
       "The command is single-use and expires in 10 minutes.",
       read_only},
      {"host join", "INVITATION", "", relevo_command,
       "Accept an invitation from 'relevo host invite'. Run this command on the invited host."},
      {"host tokens", "[end NAME|all]", "", relevo_command,
       "List the login tokens of external pcs clients, or revoke them with 'end'.", read_only},
      {"cluster status", "", "", show_summary, "", {.needs_file = true}},
  };
}

}  // namespace relevo::cli::pcs
