// Collects the files of a cluster report. Reports are made when something is broken, so a part that cannot be
// collected does not fail the command. Its file contains the error message instead.
#include "cli/pcs/cluster_report.hpp"

#include <ctime>
#include <filesystem>

#include <fmt/chrono.h>
#include <fmt/format.h>

#include "cli/access/secrets.hpp"
#include "cli/pcs/agent_catalogue.hpp"
#include "cli/pcs/manual.hpp"
#include "cli/support/private_folder.hpp"
#include "cli/support/process.hpp"
#include "cli/support/self.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::pcs {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t largest_log = 256U << 20;

/// Returns a time in the timestamp format of the logs, which sorts chronologically as text.
/// A date alone means midnight, a time alone means today, and an empty `typed` means `otherwise`.
Result<std::string> moment_of(const std::string& typed, std::time_t otherwise) {
  const auto now = std::time(nullptr);
  std::tm parts{};
  ::localtime_r(typed.empty() ? &otherwise : &now, &parts);
  if (typed.empty()) return fmt::format("{:%Y-%m-%d %H:%M:%S}", parts);
  for (const auto* form : {"%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%d", "%H:%M:%S", "%H:%M"}) {
    auto read = parts;
    read.tm_hour = read.tm_min = read.tm_sec = 0;
    if (const char* rest = ::strptime(typed.c_str(), form, &read); rest != nullptr && *rest == '\0')
      return fmt::format("{:%Y-%m-%d %H:%M:%S}", read);
  }
  return fail(ErrorKind::invalid, "'{}' is not a time: write it as in '2026-12-24 18:00:00'", typed);
}

/// Returns the log lines from `from` to `to`, inclusive. A line without a timestamp belongs to the preceding line.
std::string lines_between(const std::string& log, const std::string& from, const std::string& to) {
  std::string out;
  bool is_wanted = false;
  for (const auto& line : split(log, '\n')) {
    if (!line.empty() && line.size() >= from.size() && std::isdigit(static_cast<unsigned char>(line[0])) != 0) {
      const auto at = line.substr(0, from.size());
      is_wanted = from <= at && at <= to;
    }
    if (is_wanted) out += line + "\n";
  }
  return out;
}

/// A file of the report and the command whose output it contains.
struct Part {
  std::string file;
  std::vector<std::string> command;  ///< the arguments for `relevo`
};

const std::vector<Part>& parts() {
  static const std::vector<Part> all{
      {"status.txt", {"status", "--full"}},   {"membership.txt", {"membership", "status"}},
      {"links.txt", {"membership", "links"}}, {"quorum.txt", {"quorum", "status"}},
      {"hosts.txt", {"status", "pcsd"}},      {"version.txt", {"--version"}}};
  return all;
}

/// Runs this program with the given arguments and the same root directory, and returns its output.
Result<std::string> ask_self(std::vector<std::string> words, const Arguments& arguments) {
  if (const auto root = io::find_root(arguments.root).prefix; !root.empty())
    words.insert(words.end(), {"--root", root});
  return run_program(self_path(), words);
}

std::string or_reason(const Result<std::string>& text) { return text ? *text : text.error().message + "\n"; }

/// Returns the CIB with its secrets replaced by a placeholder.
Result<std::string> configuration(const Arguments& arguments) {
  auto text = ask_self({"cluster", "cib"}, arguments);
  if (!text) return text;
  const auto document = cib::Document::parse(*text);
  if (!document) return pass(document.error());
  const std::vector<journal::Entry> no_history;
  model::hide_secrets(document->root(), access::secrets_in(access::remembering(ask_agent), &*document, no_history));
  for (const auto& found : document->root().select_nodes("//nvpair/@value"))
    if (found.attribute().value() == model::hidden_secret) found.attribute().set_value("(not in this report)");
  return document->text();
}

Status collect_report(const Arguments& arguments, const std::string& folder, const std::string& from,
                      const std::string& to) {
  const auto put = [&](const std::string& name, const std::string& content) {
    return io::write_file_durably(folder + "/" + name, content, 0600);
  };
  for (const auto& part : parts())
    if (auto ok = put(part.file, or_reason(ask_self(part.command, arguments))); !ok) return ok;
  if (auto ok = put("cib.xml", or_reason(configuration(arguments))); !ok) return ok;
  if (auto ok = put("history.txt", or_reason(ask_self({"history"}, arguments))); !ok) return ok;
  const auto root = io::find_root(arguments.root);
  for (const auto& path : {root.cluster_conf(), root.corosync_conf()})
    if (io::file_exists(path))
      if (auto ok = put(fs::path(path).filename(), or_reason(io::read_file(path))); !ok) return ok;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(root.log_dir(), ignored)) {
    const auto log = io::read_file(entry.path(), largest_log);
    if (auto ok = put(entry.path().filename(), log ? lines_between(*log, from, to) : log.error().message); !ok)
      return ok;
  }
  // The systemd journal is optional, because some hosts do not run systemd.
  const auto journal = run_tool("journalctl", {"--no-pager", "--unit", "relevo-*", "--since", from, "--until", to});
  return journal ? put("journal.txt", *journal) : Status();
}

}  // namespace

Status cluster_report(const Arguments& arguments) {
  if (arguments.words.size() != 1) return wrong_words("cluster report");
  if (auto ok = need_live(arguments); !ok) return ok;
  const auto file = archive_name(arguments.words.front());
  if (io::file_exists(file) && !arguments.force)
    return fail(ErrorKind::invalid, "'{}' already exists, use --force to overwrite", file);
  const auto now = std::time(nullptr);
  const auto from = moment_of(arguments.option("--from"), now - 24L * 3600),
             to = moment_of(arguments.option("--to"), now);
  for (const auto* one : {&from, &to})
    if (!*one) return pass(one->error());
  if (*to < *from) return fail(ErrorKind::invalid, "--to lies before --from");
  PrivateFolder folder;
  if (auto ok = folder.check(); !ok) return ok;
  const auto content = folder.path() + "/" + fs::path(file).stem().stem().string();
  if (auto made = io::make_directories(content); !made) return made;
  if (auto ok = collect_report(arguments, content, *from, *to); !ok) return ok;
  const auto bytes = folder.packed();
  if (!bytes) return pass(bytes.error());
  if (auto ok = io::write_file_durably(file, *bytes, 0600); !ok) return ok;
  fmt::print(stderr, "{}: this node from {} to {}, without passwords. Look through it before you send it.\n", file,
             *from, *to);
  return {};
}

}  // namespace relevo::cli::pcs
