// crm_mon's modes; see mon.hpp.
#include "cli/compat/pacemaker/crm_mon/mon.hpp"

#include <unistd.h>

#include <fmt/format.h>

#include "cli/compat/pacemaker/crm_mon/daemon.hpp"
#include "cli/compat/pacemaker/crm_mon/live.hpp"
#include "cli/compat/pacemaker/crm_mon/options.hpp"
#include "cli/compat/pacemaker/crm_mon/output.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/support/completion.hpp"

namespace relevo::cli::crm_mon {
namespace {

constexpr int exit_usage = 64, exit_cannot_create = 73;

int print_once(const Options& options) {
  const auto cluster = reports::read_status({options.cib_file, options.root}, filter_of(options), options.one_shot);
  if (!cluster) return cluster.error();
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
  if (options->daemonize) return run_in_background(*options);
  const bool live = !options->one_shot && options->cib_file.empty() && isatty(STDOUT_FILENO) == 1;
  return live ? run_live(std::move(*options)) : print_once(*options);
}

}  // namespace relevo::cli::crm_mon
