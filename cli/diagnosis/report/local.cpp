// Runs a fixed list of commands, and reads the CIB, the configuration files and the logs. It reads no key file.
#include "cli/diagnosis/report/local.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <future>

#include "cli/session/cib_source.hpp"
#include "cli/session/secrets.hpp"
#include "cli/support/process.hpp"
#include "cli/support/run_directory.hpp"
#include "cli/support/self.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/cli.hpp"
#include "resmgr/metadata/resource_agents.hpp"
#include "resmgr/model/check_secrets.hpp"

namespace relevo::cli::cluster_report {
namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;

/// A shorter secret is not searched for in the logs, because it would match ordinary words and numbers.
constexpr std::size_t min_searched_secret = 7;

io::ChildResult run(const io::Root& root, const std::string& program, const Words& arguments, std::size_t max_bytes) {
  io::ChildSpec spec;
  spec.program = program;
  spec.arguments = arguments;
  spec.environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}, {"LC_ALL", "C"}};
  if (!root.prefix.empty()) spec.environment["RELEVO_ROOT"] = root.prefix;
  spec.timeout = 35s;
  spec.output_limit = max_bytes;
  auto result = io::run_and_wait(spec);
  if (!result.started) result.err = result.error.text() + "\n";
  if (result.timed_out) result.err += msg::cli::program_timed_out(program, join(arguments, " ")).text() + "\n";
  return result;
}

/// Returns the CIB with a placeholder for each secret, and adds the hidden values to `secrets`.
std::string redacted_cib(const cib::Document& document, std::set<std::string>& secrets) {
  std::vector<std::pair<pugi::xml_attribute, std::string>> values;
  for (const auto& found : document.root().select_nodes("//nvpair/@value"))
    values.emplace_back(found.attribute(), found.attribute().value());
  const std::vector<events::Entry> no_history;
  model::hide_secrets(document.root(),
                      session::secrets_in(session::with_metadata_cache(metadata::ask_agent), &document, no_history));
  for (auto& [attribute, original] : values) {
    if (attribute.value() != model::hidden_secret) continue;
    attribute.set_value("(not in this report)");
    if (original.size() >= min_searched_secret) secrets.insert(original);
  }
  model::hide_check_secrets(document.root());
  for (const auto& found : document.root().select_nodes("//lrm_rsc_op/@exit-reason"))
    found.attribute().set_value(redact(found.attribute().value(), secrets).c_str());
  // A hash of the parameters would let the reader test guesses of a password. The scheduler ignores a hidden hash.
  for (const auto& found : document.root().select_nodes("//lrm_rsc_op"))
    for (const auto* name : {"op-digest", "op-restart-digest", "op-secure-digest"})
      found.node().attribute(name).set_value(std::string(model::hidden_secret).c_str());
  for (const auto& found : document.root().select_nodes(
           "//status//nvpair[@name='#takeover-checks' or starts-with(@name, '#digests-')]/@value"))
    found.attribute().set_value("");
  return document.text();
}

void add_cib(HostData& data, const io::Root& root, std::set<std::string>& secrets) {
  const auto snapshot = session::read_snapshot({"", root.prefix});
  const auto live = snapshot ? cib::Document::parse(snapshot->cib) : pass(snapshot.error());
  data.files["cib.xml"] = live ? redacted_cib(*live, secrets) : live.error().message + "\n";
  if (!live && io::file_exists(root.cib_file()))
    data.files["cib-stored.xml"] = redacted_cib(session::read_stored_cib(root), secrets);
}

void add_log_files(HostData& data, const io::Root& root, const Selection& selection) {
  const auto to_utc = [](std::int64_t local) {
    return local - io::utc_offset(WallTime{local - io::utc_offset(WallTime{local}).count()}).count();
  };
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(root.log_dir(), ignored)) {
    const std::string name = entry.path().filename();
    // A symbolic link could lead to a file that the requesting user may not read.
    if (!fs::is_regular_file(entry.symlink_status(ignored)) || !is_file_name(name)) continue;
    std::ifstream log(entry.path());
    if (!log)
      if (const auto text = io::read_file(entry.path()); !text) data.files[name] = text.error().message + "\n";
    LogFilter filter(name, selection, to_utc);
    for (std::string line; std::getline(log, line);) filter.add(line);
    filter.move_to(data);
    limit_size(data, "", selection.max_bytes);
  }
}

void add_journal(HostData& data, const io::Root& root, const Selection& selection) {
  const auto program = find_tool("journalctl");
  if (!program) return;  // Some hosts do not run systemd.
  // With --reverse, the output limit cuts the oldest entries.
  const auto result = run(root, *program,
                          {"--no-pager", "--quiet", "--unit=relevo-*", "--utc", "--output=short-iso-precise",
                           "--reverse", fmt::format("--since=@{}", std::max<std::int64_t>(selection.from_ms / 1000, 0)),
                           fmt::format("--until=@{}", selection.to_ms / 1000 + 1)},
                          selection.max_bytes);
  if (result.exit_code != 0) data.files["journal.txt"] = result.err;
  auto lines = split(result.out, '\n');
  if (!lines.empty()) lines.pop_back();  // It is empty or incomplete.
  LogFilter filter("journal.txt", selection, std::identity());
  for (const auto& line : lines) filter.add(line);
  const auto first = std::ssize(data.records);
  filter.move_to(data);
  std::reverse(data.records.begin() + first, data.records.end());
}

}  // namespace

HostData collect_local(const io::Root& root, const Selection& selection, bool with_doctor) {
  std::map<std::string, Words> commands{{"status.txt", {"status", "--full"}},
                                        {"membership.txt", {"membership", "status"}},
                                        {"links.txt", {"membership", "links"}},
                                        {"quorum.txt", {"quorum", "status"}},
                                        {"hosts.txt", {"status", "pcsd"}},
                                        {"history.txt", {"history", "--lines", "1000"}},
                                        {"plan.txt", {"crm_simulate", "--live-check", "--show-scores"}},
                                        {"version.txt", {"--version"}}};
  if (is_run_directory(root)) commands.erase("hosts.txt");
  if (with_doctor) commands["doctor.txt"] = {"doctor"};
  // The commands run in parallel, because each one may wait for a daemon that hangs.
  std::map<std::string, std::future<io::ChildResult>> running;
  for (const auto& [file, words] : commands)
    running[file] = std::async(std::launch::async, run, root, self_path(), words, selection.max_bytes);

  HostData data;
  std::set<std::string> secrets;
  add_cib(data, root, secrets);
  for (const auto& path : {root.cluster_conf(), root.corosync_conf()}) {
    if (!io::file_exists(path)) continue;
    const auto text = io::read_file(path);
    data.files[fs::path(path).filename()] = text ? *text : text.error().message + "\n";
  }
  for (auto& [file, future] : running) {
    const auto result = future.get();
    data.files[file] = redact(result.out + result.err, secrets);
  }
  add_log_files(data, root, selection);
  add_journal(data, root, selection);
  for (auto& record : data.records) record.text = redact(std::move(record.text), secrets);
  limit_size(data, "", selection.max_bytes);
  return data;
}

}  // namespace relevo::cli::cluster_report
