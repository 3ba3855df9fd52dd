// crm_mon's modes; see mon.hpp.
#include "cli/compat/pacemaker/crm_mon/mon.hpp"

#include <unistd.h>

#include <cerrno>

#include <fmt/format.h>

#include "cli/compat/pacemaker/crm_mon/daemon.hpp"
#include "cli/compat/pacemaker/crm_mon/live.hpp"
#include "cli/compat/pacemaker/crm_mon/options.hpp"
#include "cli/compat/pacemaker/crm_mon/output.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/support/completion.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/io/fd.hpp"
#include "common/message/codes/crm_mon.hpp"

namespace relevo::cli::crm_mon {
namespace {

constexpr int exit_usage = 64, exit_cannot_create = 73;

/// Writes a result without a cluster status. pcs parses it to tell a stopped cluster from other errors.
int write_xml_error(const Options& options, int code) {
  const auto arguments = options.request.substr(options.request.find(' ') + 1);
  return pacemaker::with_output({"crm_mon", arguments, "xml", options.output.empty() ? "-" : options.output}, [code] {
    pacemaker::write_error(fmt::format("crm_mon: {}", pacemaker::exit_text(code)));
    return code;
  });
}

int print_once(const Options& options) {
  const auto cluster = reports::read_status({options.cib_file, options.root}, filter_of(options), options.one_shot);
  if (!cluster) return options.format == Format::xml ? write_xml_error(options, cluster.error()) : cluster.error();
  if (options.simple) {
    int code = 0;
    fmt::print("{}", status::render_one_line(*cluster, code));
    return code;
  }
  const auto text = text_of(*cluster, options);
  if (options.output.empty() || options.output == "-") {
    fmt::print("{}", text);
    return 0;
  }
  const auto written = write_output_file(options.output, text);
  if (!written) fmt::print(stderr, "crm_mon: {}\n", written.error().message);
  return written ? 0 : exit_cannot_create;
}

}  // namespace

int run(const std::vector<std::string>& args) {
  auto options = parse_options(args);
  if (!options) {
    fmt::print(stderr, "crm_mon: {}\n", options.error().message);
    return exit_usage;
  }
  if (options->help) {
    print_help(help_text(), option_table());
    return 0;
  }
  if (options->version) {
    fmt::print("crm_mon (relevo {}), compatible with crm_mon 2.1.5\n", RELEVO_VERSION);
    return 0;
  }
  options->cib_file = session::selected_file(options->cib_file);
  const bool live = !options->one_shot && options->cib_file.empty() && isatty(STDOUT_FILENO) == 1;
  for (const auto& warning : options->warnings) print_warning(warning);
  if (const auto& agent = options->external_agent; !agent.empty()) {
    if (!live && !(options->daemonize && options->cib_file.empty())) {
      print_warning(msg::crm_mon::agent_needs_live_view());
    } else if (::access(agent.c_str(), X_OK) != 0) {
      fmt::print(stderr, "crm_mon: {}\n", msg::crm_mon::agent_not_executable(agent, io::errno_text(errno)));
      return exit_usage;
    }
  }
  if (options->daemonize) return run_in_background(*options);
  return live ? run_live(std::move(*options)) : print_once(*options);
}

}  // namespace relevo::cli::crm_mon
