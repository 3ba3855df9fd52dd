// crm_report: translates the options of Pacemaker's tool to a call of `relevo cluster report`.
#include <fmt/chrono.h>

#include <ctime>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/compat/tool/no_effect.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/process.hpp"
#include "cli/support/self.hpp"
#include "common/io/local_time.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* report_usage =
    "Usage: crm_report [options] [DEST]\n"
    "Write the status, configuration, history and logs of this node to DEST.tar.bz2 for troubleshooting.\n"
    "Passwords in the CIB are omitted.\n";

constexpr Option report_options[] = {
    {"-f, --from TIME", "Include logs from TIME, such as '2026-12-24 18:00:00' (default: one day ago)"},
    {"-t, --to TIME", "Include logs up to TIME (default: now)"},
    {"--dest DEST", "Set the name of the report"},
    {"-d, --as-directory", "Write a directory instead of an archive"},
    {"-S, --single-node", "Cover only this node (default)"},
    {"-V, --verbose", ""},
    {"-M, --no-search", ""},
    root_option,
    {"-v, --version", "Show the version and exit"},
    tool::help_option};

}  // namespace

int crm_report(const std::vector<std::string>& args) {
  Arguments arguments;
  const tool::CommandLine line{"crm_report", report_usage, report_options, exit_usage};
  if (const auto ended = line.begin(args, arguments)) return *ended;
  tool::warn_of_no_effect(arguments, {"verbose", "no-search"});
  auto dest = arguments.value("dest", arguments.words().empty() ? "" : arguments.words().front());
  if (dest.empty()) dest = fmt::format("report-{:%Y-%m-%d-%H%M%S}", io::local_calendar(WallTime{std::time(nullptr)}));
  std::vector<std::string> words{"cluster", "report", dest, "--local"};
  for (const auto* option : {"from", "to"})
    if (arguments.has(option)) words.insert(words.end(), {fmt::format("--{}", option), arguments.value(option)});
  if (const auto root = io::find_root(arguments.value("root")).prefix; !root.empty())
    words.insert(words.end(), {"--root", root});
  if (const auto made = run_program(self_path(), words); !made) return report("crm_report", made.error());
  const auto archive = dest + ".tar.bz2";
  if (!arguments.has("as-directory")) {
    fmt::print("{}\n", archive);
    return exit_ok;
  }
  // `relevo cluster report` always writes an archive, so unpack it for --as-directory.
  const auto directory = dest.find('/') == std::string::npos ? "." : dest.substr(0, dest.rfind('/') + 1);
  const auto extracted = run_tool("tar", {"--extract", "--file", archive, "--directory", directory});
  if (!extracted)
    return report("crm_report",
                  {msg::pacemaker_tool::extraction_failed(archive, extracted.error().reason), extracted.error().kind});
  ::remove(archive.c_str());
  fmt::print("{}\n", dest);
  return exit_ok;
}

}  // namespace relevo::cli::pacemaker
