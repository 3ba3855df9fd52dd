// Parses the command line of crm_simulate. It uses getopt_long, because users combine short options (`-sSQ`) and
// abbreviate long ones.
#include "cli/compat/pacemaker/crm_simulate/simulate_options.hpp"

#include <getopt.h>

#include <algorithm>
#include <string_view>

#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::crm_simulate {
namespace {

/// The getopt_long values of the options that have no short form.
constexpr int output_as = 1000, output_to = 1001, fancy = 1002, ignored = 1003, root = 1004;

constexpr option long_options[] = {{"help", no_argument, nullptr, 'h'},
                                   {"help-all", no_argument, nullptr, 'h'},
                                   {"help-output", no_argument, nullptr, 'h'},
                                   {"help-operations", no_argument, nullptr, 'h'},
                                   {"help-synthetic", no_argument, nullptr, 'h'},
                                   {"help-artifact", no_argument, nullptr, 'h'},
                                   {"help-source", no_argument, nullptr, 'h'},
                                   {"version", no_argument, nullptr, '$'},
                                   {"verbose", no_argument, nullptr, 'V'},
                                   {"pending", no_argument, nullptr, 'j'},
                                   {"quiet", no_argument, nullptr, 'Q'},
                                   {"output-as", required_argument, nullptr, output_as},
                                   {"output-to", required_argument, nullptr, output_to},
                                   {"text-fancy", no_argument, nullptr, fancy},
                                   {"html-cgi", no_argument, nullptr, ignored},
                                   {"run", no_argument, nullptr, 'R'},
                                   {"simulate", no_argument, nullptr, 'S'},
                                   {"in-place", no_argument, nullptr, 'X'},
                                   {"show-attrs", no_argument, nullptr, 'A'},
                                   {"show-failcounts", no_argument, nullptr, 'c'},
                                   {"show-scores", no_argument, nullptr, 's'},
                                   {"show-utilization", no_argument, nullptr, 'U'},
                                   {"profile", required_argument, nullptr, 'P'},
                                   {"repeat", required_argument, nullptr, 'N'},
                                   {"node-up", required_argument, nullptr, 'u'},
                                   {"node-down", required_argument, nullptr, 'd'},
                                   {"node-fail", required_argument, nullptr, 'f'},
                                   {"op-inject", required_argument, nullptr, 'i'},
                                   {"op-fail", required_argument, nullptr, 'F'},
                                   {"set-datetime", required_argument, nullptr, 't'},
                                   {"quorum", required_argument, nullptr, 'q'},
                                   {"watchdog", required_argument, nullptr, 'w'},
                                   {"ticket-grant", required_argument, nullptr, 'g'},
                                   {"ticket-revoke", required_argument, nullptr, 'r'},
                                   {"ticket-standby", required_argument, nullptr, 'b'},
                                   {"ticket-activate", required_argument, nullptr, 'e'},
                                   {"save-input", required_argument, nullptr, 'I'},
                                   {"save-output", required_argument, nullptr, 'O'},
                                   {"save-graph", required_argument, nullptr, 'G'},
                                   {"save-dotfile", required_argument, nullptr, 'D'},
                                   {"all-actions", no_argument, nullptr, 'a'},
                                   {"live-check", no_argument, nullptr, 'L'},
                                   {"xml-file", required_argument, nullptr, 'x'},
                                   {"xml-pipe", no_argument, nullptr, 'p'},
                                   {"root", required_argument, nullptr, root},
                                   {nullptr, 0, nullptr, 0}};
constexpr const char* short_options = "+:h$VjQRSXAcsUP:N:u:d:f:i:F:t:q:w:g:r:b:e:I:O:G:D:aLx:p";

/// Stores one option. `letter` is the value that getopt_long returned.
Status store_option(SimulateOptions& options, int letter, const std::string& value) {
  switch (letter) {
    case 'h':
      options.help = true;
      break;
    case '$':
      options.version = true;
      break;
    case 'V':
    case 'j':  // pending operations are always shown
    case ignored:
      break;
    case root:
      options.root = value;
      break;
    case 'Q':
      options.quiet = true;
      break;
    case output_as:
      options.output_as = value;
      break;
    case output_to:
      options.output_to = value;
      break;
    case fancy:
      options.fancy = true;
      break;
    case 'R':
      options.run = true;
      break;
    case 'X':
      options.in_place = true;
      [[fallthrough]];
    case 'S':
      options.run = options.simulate = true;
      break;
    case 'A':
      options.attributes = true;
      break;
    case 'c':
      options.failcounts = true;
      break;
    case 's':
      options.run = options.scores = true;
      break;
    case 'U':
      options.run = options.utilization = true;
      break;
    case 'P':
      options.profile = value;
      break;
    case 'N': {
      const auto times = parse_uint(value);
      if (!times || *times == 0 || *times > 1'000'000)
        return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_repeat_count(value));
      options.repeat = static_cast<int>(*times);
      break;
    }
    case 'F':
      options.failures.push_back(value);
      options.run = options.simulate = true;
      break;
    case 't':
      options.datetime = value;
      break;
    case 'q':
      options.quorum = value;
      break;
    case 'w':
      options.watchdog = value;
      break;
    case 'I':
      options.save_input = value;
      break;
    case 'O':
      options.save_output = value;
      break;
    case 'G':
      options.save_graph = value;
      options.run = true;
      break;
    case 'D':
      options.save_dot = value;
      options.run = true;
      break;
    case 'a':
      options.all_actions = true;
      break;
    case 'L':
      options.live = true;
      options.file.clear();
      break;
    case 'x':
      options.file = value;
      options.live = false;
      break;
    case 'p':
      options.file = "-";
      options.live = false;
      break;
    default:
      options.events.emplace_back(static_cast<char>(letter), value);
  }
  return {};
}

}  // namespace

Result<SimulateOptions> parse_simulate_options(const std::vector<std::string>& args) {
  std::vector<std::string> words = {"crm_simulate"};
  words.insert(words.end(), args.begin(), args.end());
  std::vector<char*> raw;
  raw.reserve(words.size() + 1);
  for (auto& word : words) raw.push_back(word.data());
  raw.push_back(nullptr);
  const int count = static_cast<int>(words.size());
  SimulateOptions options;
  optind = 0;  // makes glibc reinitialize getopt
  for (int letter = 0; (letter = getopt_long(count, raw.data(), short_options, long_options, nullptr)) != -1;) {
    if (letter == '?')
      return fail(ErrorKind::invalid,
                  msg::pacemaker_tool::unknown_option(words[static_cast<std::size_t>(std::max(optind - 1, 0))]));
    if (letter == ':')
      return fail(ErrorKind::invalid, msg::pacemaker_tool::option_argument_missing(
                                          words[static_cast<std::size_t>(std::max(optind - 1, 0))]));
    if (const auto stored = store_option(options, letter, optarg != nullptr ? optarg : ""); !stored)
      return pass(stored.error());
  }
  if (optind < count)
    return fail(ErrorKind::invalid,
                msg::pacemaker_tool::simulate_takes_only_options(words[static_cast<std::size_t>(optind)]));
  if (options.output_as != "text" && options.output_as != "xml")
    return fail(ErrorKind::invalid, msg::pacemaker_tool::unknown_output_format(options.output_as));
  // Events are applied in this order of option letters, regardless of their order on the command line.
  const std::string_view order = "udfgrbei";
  std::stable_sort(options.events.begin(), options.events.end(),
                   [&](const auto& a, const auto& b) { return order.find(a.first) < order.find(b.first); });
  return options;
}

const char* simulate_usage() {
  return "Usage: crm_simulate [-x FILE | -p | -L] [OPTION...]\n"
         "Shows how the cluster responds to a state of affairs, and to events. Nothing is done to a running "
         "cluster.\n\n"
         "Input\n"
         "  -L, --live-check            the running cluster (the default)\n"
         "      --root=DIR              the one whose files are below DIR\n"
         "  -x, --xml-file=FILE         a CIB with its status, packed with bzip2 or not\n"
         "  -p, --xml-pipe              the same from standard input\n\n"
         "What is shown\n"
         "  -R, --run                   what the cluster will do\n"
         "  -S, --simulate              the same, carried out on paper, and the status after it\n"
         "  -X, --in-place              the same, and the input file gets the result\n"
         "  -A, --show-attrs            node attributes\n"
         "  -c, --show-failcounts       fail counts\n"
         "  -s, --show-scores           scores of resources on nodes\n"
         "  -U, --show-utilization      capacities and what is left of them\n"
         "  -Q, --quiet                 only what was asked for\n"
         "      --text-fancy            headings although scores are shown\n"
         "      --output-as=text|xml    --output-to=FILE\n"
         "  -P, --profile=DIR           time for each file of a folder, planned -N, --repeat=N times\n\n"
         "Events\n"
         "  -u, --node-up=NODE          -d, --node-down=NODE         -f, --node-fail=NODE\n"
         "  -i, --op-inject=OPERATION   it has just ended so\n"
         "  -F, --op-fail=OPERATION     it will end so when it comes up; nothing is done after it\n"
         "  -g, --ticket-grant=TICKET   -r, --ticket-revoke=TICKET   -b, --ticket-standby=TICKET\n"
         "  -e, --ticket-activate=TICKET\n"
         "  -t, --set-datetime=TIME     -q, --quorum=BOOLEAN         -w, --watchdog=BOOLEAN\n"
         "OPERATION is RESOURCE_TASK_INTERVAL@NODE=CODE, with the interval in milliseconds: db_monitor_20000@n1=7\n\n"
         "What is saved\n"
         "  -I, --save-input=FILE       the CIB with the events       -O, --save-output=FILE  the CIB after -S\n"
         "  -G, --save-graph=FILE       the transition graph as XML   -D, --save-dotfile=FILE  the same as dot\n"
         "  -a, --all-actions           -D: also what is not done\n";
}

}  // namespace relevo::cli::crm_simulate
