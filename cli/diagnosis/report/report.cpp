// Selects the period, collects the hosts in parallel, and writes the archive.
#include "cli/diagnosis/report/report.hpp"

#include <bzlib.h>
#include <unistd.h>

#include <fmt/chrono.h>

#include <ctime>
#include <filesystem>
#include <future>

#include "cli/diagnosis/doctor/hosts.hpp"
#include "cli/diagnosis/report/content/tar.hpp"
#include "cli/diagnosis/report/local.hpp"
#include "cli/diagnosis/report/remote.hpp"
#include "cli/hostd/protocol/messages.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "cli/support/private_temp_dir.hpp"
#include "cli/support/run_directory.hpp"
#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/cluster_report.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/run_advice.hpp"
#include "resmgr/client/access.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/events/log/file/file.hpp"
#include "resmgr/events/log/incidents.hpp"
#include "resmgr/rules/date.hpp"

namespace relevo::cli::cluster_report {
namespace {

using hostd::max_report_bytes;

constexpr std::size_t megabyte = 1'000'000, summary_reserve = 32'000, max_history_bytes = 64U << 20;
constexpr std::int64_t incident_margin_ms = 300'000;

/// A date alone means midnight, a time alone means today, and an empty `text` means `fallback`.
Result<std::int64_t> parse_time(const std::string& text, std::int64_t fallback) {
  if (text.empty()) return fallback;
  for (const auto* form : {"%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%d", "%H:%M:%S", "%H:%M"}) {
    auto parts = io::local_calendar(WallTime{std::time(nullptr)});
    parts.tm_hour = parts.tm_min = parts.tm_sec = 0;
    parts.tm_isdst = -1;
    if (const char* rest = ::strptime(text.c_str(), form, &parts); rest == nullptr || *rest != '\0') continue;
    const int day = parts.tm_mday;
    if (const auto time = std::mktime(&parts); parts.tm_mday == day)
      return time;  // mktime() turns February 30 into March 2
  }
  // Other commands print ISO 8601 times. Without a zone, the offset is the one in effect on that date.
  if (const auto utc = rules::parse_date(text))
    return rules::parse_date(text, io::utc_offset(*utc)).value_or(*utc).seconds;
  return fail(ErrorKind::invalid, msg::pcs::invalid_report_time(text));
}

std::string time_text(std::int64_t time_ms) {
  return fmt::format("{:%Y-%m-%d %H:%M:%S}", io::local_calendar(WallTime{time_ms / 1000}));
}

/// Only root can read the history file. Other users ask the resource manager.
Result<std::string> read_history(const io::Root& root) {
  auto range = events::read_range(fmt::format("{}/{}", root.state_dir(), events::file_name), max_history_bytes);
  if (range) return std::move(range->text);
  if (range.error().kind == ErrorKind::not_found) return std::string();
  auto client = session::connect_to_cluster(root.prefix);
  if (!client) return pass(range.error());
  return client->history();
}

Result<Selection> selection_of(const io::Root& root, const Request& request) {
  const auto megabytes = request.max_size.empty() ? 100 : parse_uint(request.max_size).value_or(0);
  if (megabytes == 0 || megabytes > max_report_bytes / megabyte)
    return fail(ErrorKind::invalid, msg::cluster_report::size_invalid(request.max_size));
  const std::size_t max_bytes = megabytes * megabyte - summary_reserve;
  if (request.incident.empty()) {
    const auto now = std::time(nullptr);
    const auto to = parse_time(request.to, now),
               from = parse_time(request.from, std::min<std::int64_t>(to.value_or(now), now) - 24L * 3600);
    if (!from || !to) return pass((from ? to : from).error());
    if (*to < *from) return fail(ErrorKind::invalid, msg::pcs::report_period_reversed());
    return Selection{*from * 1000, *to * 1000 + 999, max_bytes};
  }
  if (!request.from.empty() || !request.to.empty())
    return fail(ErrorKind::invalid, msg::cluster_report::incident_with_period());
  const auto history = read_history(root);
  if (!history) return pass(history.error());
  const auto analysis = events::analyze_history(events::decode(*history));
  for (const auto& incident : analysis.incidents)
    if (incident.id == request.incident)
      return Selection{incident.began_ms - incident_margin_ms, incident.ended_ms + incident_margin_ms, max_bytes};
  return fail(ErrorKind::not_found, msg::cluster_report::incident_unknown(request.incident));
}

/// Collecting can take minutes, so the destination is checked first.
Status check_destination(const std::string& file) {
  const std::filesystem::path path = file;
  const bool has_name = path.filename() != archive_name("");
  if (has_name && ::access((path.parent_path() / ".").c_str(), W_OK) == 0) return {};
  const int error = has_name ? errno : EISDIR;
  return fail(ErrorKind::invalid,
              msg::cluster_report::cannot_write(has_name ? file : path.parent_path().string(), io::errno_text(error)));
}

struct Collection {
  std::string local;  ///< the name of this host
  std::map<std::string, HostData> hosts;
  std::vector<UserMessage> warnings;
};

Collection collect(const io::Root& root, Selection selection, bool only_local) {
  const auto list = doctor::list_hosts(root);
  std::map<std::string, std::future<Result<HostData>>> running;
  const bool is_run_node = is_run_directory(root);
  if (!only_local && !is_run_node) {
    // Equal shares keep a host that floods its log from displacing the logs of the others.
    selection.max_bytes /= list.addresses.size();
    for (const auto& [host, addresses] : list.addresses)
      if (host != list.local) running[host] = std::async(std::launch::async, collect_remote, root, host, selection);
  }
  Collection all{list.local, {}, {}};
  if (is_run_node) all.warnings.push_back(msg::run_advice::report_is_local());
  all.hosts[list.local] = collect_local(root, selection, !only_local && (list.config || !running.empty()));
  for (auto& [host, future] : running) {
    if (auto data = future.get())
      all.hosts[host] = std::move(*data);
    else
      all.warnings.push_back(msg::cluster_report::host_missing(host, data.error().reason));
  }
  for (auto& [host, data] : all.hosts) {
    limit_size(data, host, selection.max_bytes);
    if (data.logs_cut) all.warnings.push_back(msg::cluster_report::logs_cut(host));
    if (!data.omitted_files.empty())
      all.warnings.push_back(msg::cluster_report::files_omitted(host, join(data.omitted_files, ", ")));
  }
  return all;
}

std::string summary_of(const Collection& all, const Selection& selection, const std::string& incident) {
  auto text = fmt::format("Collected on: {}\nPeriod: {} to {} {:%z}\n", all.local, time_text(selection.from_ms),
                          time_text(selection.to_ms), io::local_calendar(WallTime{selection.to_ms / 1000}));
  if (!incident.empty()) text += fmt::format("Incident: {}\n", incident);
  for (const auto& [host, data] : all.hosts)
    text +=
        fmt::format("Host {}: clock offset {:+} ms, uncertainty {} ms\n", host, data.offset_ms, data.uncertainty_ms);
  for (const auto& warning : all.warnings) text += fmt::format("Warning: {}\n", warning);
  return text;
}

void add_host(TarWriter& archive, const std::string& directory, const HostData& data) {
  auto files = data.files;
  for (const auto& record : data.records) files[record.file] += record.text;
  for (const auto& [name, text] : files) archive.add_file(fmt::format("{}/{}", directory, name), text);
}

Result<std::string> compress(std::string bytes) {
  constexpr int largest_block = 9;
  // The manual of libbz2 gives this bound for the output.
  std::string packed(bytes.size() + bytes.size() / 100 + 600, '\0');
  auto size = static_cast<unsigned>(packed.size());
  const int status = BZ2_bzBuffToBuffCompress(packed.data(), &size, bytes.data(), static_cast<unsigned>(bytes.size()),
                                              largest_block, 0, 0);
  if (status != BZ_OK) return fail(msg::cluster_report::archive_failed(fmt::format("bzip2 error {}", status)));
  packed.resize(size);
  return packed;
}

Status write_archive(const std::string& file, const Collection& all) {
  const auto name = std::filesystem::path(file).stem().stem().string();
  const auto top = name == ".." || name == "." ? "report" : name;
  TarWriter archive(std::time(nullptr));
  // Scripts expect the files of this host at the top.
  for (const auto& [host, data] : all.hosts)
    add_host(archive, host == all.local ? top : fmt::format("{}/hosts/{}", top, host), data);
  const auto bytes = compress(std::move(archive).finish());
  if (!bytes) return pass(bytes.error());
  return io::write_file_durably(file, *bytes, 0600);
}

}  // namespace

Command report_command(const std::string& default_file) {
  const auto run = [default_file](const Arguments& args) {
    const auto done = write_report({args.words().empty() ? default_file : args.words().front(), args.value("root"),
                                    args.value("from"), args.value("to"), args.value("incident"),
                                    args.value("max-size"), args.has("local"), args.has("overwrite")});
    return done ? exit_ok : print_error(done.error());
  };
  return Command("report", "Collect the status, configuration and logs of all hosts in an archive", run,
                 Usage(default_file.empty() ? "FILE [OPTIONS]" : "[OPTIONS] [FILE]", default_file.empty() ? 1U : 0U, 1,
                       "Write the status, configuration and logs of all hosts to FILE.tar.bz2 for troubleshooting.\n"
                       "Passwords and keys are omitted. A host that is silent for 30 seconds is listed as missing.\n\n"
                       "Example:\n"
                       "  relevo report /var/tmp/outage --from '2026-12-24 18:00'",
                       {{"-f, --from TIME", "Include logs from TIME (default: 24 hours before --to)"},
                        {"-t, --to TIME", "Include logs up to TIME (default: now)"},
                        {"--incident ID", "Include logs from 5 minutes before to 5 minutes after an incident"},
                        {"-S, --local", "Collect only the data of this host"},
                        {"--max-size MB", "Limit the uncompressed size (default: 100, maximum: 500)"},
                        {"-Z, --overwrite", "Replace the file if it exists"},
                        root_option}));
}

Status write_report(const Request& request) {
  const auto root = io::find_root(request.root);
  if (auto allowed = resmgr::require_right(root, resmgr::Right::read_all); !allowed) return allowed;
  const auto file = archive_name(request.file);
  if (io::file_exists(file) && !request.overwrite) return fail(ErrorKind::invalid, msg::cluster_report::exists(file));
  if (auto usable = check_destination(file); !usable) return usable;
  const auto selection = selection_of(root, request);
  if (!selection) return pass(selection.error());
  auto all = collect(root, *selection, request.local);
  auto& top_files = all.hosts[all.local].files;
  top_files["timeline.txt"] = merge_timeline(all.hosts);
  top_files["summary.txt"] = summary_of(all, *selection, request.incident);
  if (auto written = write_archive(file, all); !written) return written;
  for (const auto& warning : all.warnings) print_warning(warning);
  const auto from = time_text(selection->from_ms), to = time_text(selection->to_ms);
  fmt::print(stderr, "{}\n",
             all.hosts.size() == 1 ? msg::pcs::report_written(file, from, to)
                                   : msg::cluster_report::written(file, all.hosts.size(), from, to));
  return {};
}

}  // namespace relevo::cli::cluster_report
