// Collects the files of a cluster report. Reports are made when something is broken, so a part that cannot be
// collected does not fail the command. Its file contains the error message instead.
#include "cli/compat/pcs/cluster_report.hpp"

#include <ctime>
#include <filesystem>

#include <fmt/chrono.h>
#include <fmt/format.h>

#include "cli/compat/pcs/manual.hpp"
#include "cli/session/secrets.hpp"
#include "cli/support/private_temp_dir.hpp"
#include "cli/support/process.hpp"
#include "cli/support/self.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::cli::pcs {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t max_log_size = 256U << 20;

/// Returns a time in the timestamp format of the logs, which sorts chronologically as text.
/// A date alone means midnight, a time alone means today, and an empty `text` means `fallback`.
Result<std::string> parse_report_time(const std::string& text, std::time_t fallback) {
  const auto now = std::time(nullptr);
  std::tm parts{};
  ::localtime_r(text.empty() ? &fallback : &now, &parts);
  if (text.empty()) return fmt::format("{:%Y-%m-%d %H:%M:%S}", parts);
  for (const auto* form : {"%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%d", "%H:%M:%S", "%H:%M"}) {
    auto read = parts;
    read.tm_hour = read.tm_min = read.tm_sec = 0;
    if (const char* rest = ::strptime(text.c_str(), form, &read); rest != nullptr && *rest == '\0')
      return fmt::format("{:%Y-%m-%d %H:%M:%S}", read);
  }
  return fail(ErrorKind::invalid, msg::pcs::invalid_report_time(text));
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
struct ReportFile {
  std::string file;
  std::vector<std::string> command;  ///< the arguments for `relevo`
};

const std::vector<ReportFile>& parts() {
  static const std::vector<ReportFile> all{
      {"status.txt", {"status", "--full"}},   {"membership.txt", {"membership", "status"}},
      {"links.txt", {"membership", "links"}}, {"quorum.txt", {"quorum", "status"}},
      {"hosts.txt", {"status", "pcsd"}},      {"version.txt", {"--version"}}};
  return all;
}

/// Runs this program with the given arguments and the same root directory, and returns its output.
Result<std::string> run_self(std::vector<std::string> words, const Arguments& arguments) {
  if (const auto root = io::find_root(arguments.root).prefix; !root.empty())
    words.insert(words.end(), {"--root", root});
  return run_program(self_path(), words);
}

std::string text_or_error(const Result<std::string>& text) { return text ? *text : text.error().message + "\n"; }

/// Returns the CIB with its secrets replaced by a placeholder.
Result<std::string> redacted_cib(const Arguments& arguments) {
  auto text = run_self({"cluster", "cib"}, arguments);
  if (!text) return text;
  const auto document = cib::Document::parse(*text);
  if (!document) return pass(document.error());
  const std::vector<events::Entry> no_history;
  model::hide_secrets(document->root(),
                      session::secrets_in(session::with_metadata_cache(metadata::ask_agent), &*document, no_history));
  for (const auto& found : document->root().select_nodes("//nvpair/@value"))
    if (found.attribute().value() == model::hidden_secret) found.attribute().set_value("(not in this report)");
  for (const auto& found : document->root().select_nodes("//lrm_rsc_op/@exit-reason"))
    found.attribute().set_value(model::without_embedded_secrets(found.attribute().value()).c_str());
  return document->text();
}

/// Returns a log without the passwords that agents have printed. An unclosed quote affects only its own line.
std::string redacted_log(const std::string& log) {
  auto lines = split(log, '\n');
  for (auto& line : lines) line = model::without_embedded_secrets(line);
  return join(lines, "\n");
}

Status collect_report(const Arguments& arguments, const std::string& dir, const std::string& from,
                      const std::string& to) {
  const auto put = [&](const std::string& name, const std::string& content) {
    return io::write_file_durably(dir + "/" + name, content, 0600);
  };
  for (const auto& part : parts())
    if (auto ok = put(part.file, text_or_error(run_self(part.command, arguments))); !ok) return ok;
  if (auto ok = put("cib.xml", text_or_error(redacted_cib(arguments))); !ok) return ok;
  if (auto ok = put("history.txt", text_or_error(run_self({"history"}, arguments))); !ok) return ok;
  const auto root = io::find_root(arguments.root);
  for (const auto& path : {root.cluster_conf(), root.corosync_conf()})
    if (io::file_exists(path))
      if (auto ok = put(fs::path(path).filename(), text_or_error(io::read_file(path))); !ok) return ok;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(root.log_dir(), ignored)) {
    const auto log = io::read_file(entry.path(), max_log_size);
    const auto text = log ? redacted_log(lines_between(*log, from, to)) : log.error().message;
    if (auto ok = put(entry.path().filename(), text); !ok) return ok;
  }
  // The systemd journal is optional, because some hosts do not run systemd.
  const auto journal = run_tool("journalctl", {"--no-pager", "--unit", "relevo-*", "--since", from, "--until", to});
  return journal ? put("journal.txt", redacted_log(*journal)) : Status();
}

}  // namespace

Status cluster_report(const Arguments& arguments) {
  if (arguments.words.size() != 1) return usage_error("cluster report");
  if (auto ok = need_live(arguments); !ok) return ok;
  const auto file = archive_name(arguments.words.front());
  if (io::file_exists(file) && !arguments.force && !arguments.has("--overwrite"))
    return fail(ErrorKind::invalid, msg::pcs::report_exists(file));
  const auto now = std::time(nullptr);
  const auto from = parse_report_time(arguments.option("--from"), now - 24L * 3600),
             to = parse_report_time(arguments.option("--to"), now);
  for (const auto* one : {&from, &to})
    if (!*one) return pass(one->error());
  if (*to < *from) return fail(ErrorKind::invalid, msg::pcs::report_period_reversed());
  PrivateTempDir dir;
  if (auto ok = dir.check(); !ok) return ok;
  const auto content = dir.path() + "/" + fs::path(file).stem().stem().string();
  if (auto made = io::make_directories(content); !made) return made;
  if (auto ok = collect_report(arguments, content, *from, *to); !ok) return ok;
  const auto bytes = dir.to_archive();
  if (!bytes) return pass(bytes.error());
  if (auto ok = io::write_file_durably(file, *bytes, 0600); !ok) return ok;
  fmt::print(stderr, "{}\n", msg::pcs::report_written(file, *from, *to));
  return {};
}

}  // namespace relevo::cli::pcs
