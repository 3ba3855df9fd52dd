// Declares the options of crm_simulate, and stores them in SimulateOptions.
#include "cli/compat/pacemaker/crm_simulate/simulate_options.hpp"

#include <algorithm>
#include <string_view>

#include "common/args/parser.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::crm_simulate {
namespace {

/// The codes of the options that have no short form. The code of any other option is its letter.
constexpr int output_as = 1000, output_to = 1001, fancy = 1002, ignored = 1003, root = 1004;

/// An option, and the code by which store_option() selects its effect.
struct Declaration {
  int code = 0;
  std::vector<std::string> names;
  args::Value value = args::Value::none;
};

const std::vector<Declaration>& declarations() {
  constexpr auto required = args::Value::required;
  static const std::vector<Declaration> all{
      {'h',
       {"-h", "--help", "--help-all", "--help-output", "--help-operations", "--help-synthetic", "--help-artifact",
        "--help-source"}},
      {'$', {"-$", "--version"}},
      {'V', {"-V", "--verbose"}},
      {'j', {"-j", "--pending"}},
      {'Q', {"-Q", "--quiet"}},
      {output_as, {"--output-as"}, required},
      {output_to, {"--output-to"}, required},
      {fancy, {"--text-fancy"}},
      {ignored, {"--html-cgi"}},
      {'R', {"-R", "--run"}},
      {'S', {"-S", "--simulate"}},
      {'X', {"-X", "--in-place"}},
      {'A', {"-A", "--show-attrs"}},
      {'c', {"-c", "--show-failcounts"}},
      {'s', {"-s", "--show-scores"}},
      {'U', {"-U", "--show-utilization"}},
      {'P', {"-P", "--profile"}, required},
      {'N', {"-N", "--repeat"}, required},
      {'u', {"-u", "--node-up"}, required},
      {'d', {"-d", "--node-down"}, required},
      {'f', {"-f", "--node-fail"}, required},
      {'i', {"-i", "--op-inject"}, required},
      {'F', {"-F", "--op-fail"}, required},
      {'t', {"-t", "--set-datetime"}, required},
      {'q', {"-q", "--quorum"}, required},
      {'w', {"-w", "--watchdog"}, required},
      {'g', {"-g", "--ticket-grant"}, required},
      {'r', {"-r", "--ticket-revoke"}, required},
      {'b', {"-b", "--ticket-standby"}, required},
      {'e', {"-e", "--ticket-activate"}, required},
      {'I', {"-I", "--save-input"}, required},
      {'O', {"-O", "--save-output"}, required},
      {'G', {"-G", "--save-graph"}, required},
      {'D', {"-D", "--save-dotfile"}, required},
      {'a', {"-a", "--all-actions"}},
      {'L', {"-L", "--live-check"}},
      {'x', {"-x", "--xml-file"}, required},
      {'p', {"-p", "--xml-pipe"}},
      {root, {"--root"}, required},
  };
  return all;
}

/// Users combine short options, as in `-sSQ`, and abbreviate long ones.
constexpr args::Syntax simulate_syntax{
    .short_options = args::ShortOptions::bundled, .abbreviations = true, .stop_after_operands = 1};

/// Stores one option. `letter` is its code.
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
  args::Table table;
  table.reserve(declarations().size());
  for (const auto& option : declarations()) table.push_back({option.names, option.value});
  const auto parsed = args::parse(args, table, simulate_syntax);
  SimulateOptions options;
  for (const auto& match : parsed.options) {
    const auto stored = store_option(options, declarations()[match.option].code, match.value.value_or(""));
    if (!stored) return pass(stored.error());
    if (const int code = declarations()[match.option].code; code == 'V' || code == ignored)
      options.without_effect.insert(match.name);
  }
  if (const auto& error = parsed.error) {
    const auto& argument = args[error->position];
    return fail(ErrorKind::invalid, error->kind == args::ParseError::Kind::missing_value
                                        ? msg::pacemaker_tool::option_argument_missing(argument)
                                        : msg::pacemaker_tool::unknown_option(argument));
  }
  if (!parsed.operands.empty())
    return fail(ErrorKind::invalid, msg::pacemaker_tool::simulate_takes_only_options(parsed.operands.front()));
  if (options.output_as != "text" && options.output_as != "xml" && options.output_as != "none")
    return fail(ErrorKind::invalid, msg::pacemaker_tool::unknown_output_format(options.output_as));
  // Events are applied in this order of option letters, regardless of their order on the command line.
  const std::string_view order = "udfgrbei";
  std::stable_sort(options.events.begin(), options.events.end(),
                   [&](const auto& a, const auto& b) { return order.find(a.first) < order.find(b.first); });
  return options;
}

const char* simulate_usage() {
  return "Usage: crm_simulate [-x FILE | -p | -L] [OPTION...]\n"
         "Show how the cluster would respond to its current state or to simulated events.\n"
         "The running cluster is never changed.\n\n"
         "Input:\n"
         "  -L, --live-check              Read the CIB of the running cluster (default)\n"
         "      --root=DIR                Use DIR instead of / as the root directory\n"
         "  -x, --xml-file=FILE           Read the CIB from FILE, which can be compressed with bzip2\n"
         "  -p, --xml-pipe                Read the CIB from standard input\n\n"
         "Output:\n"
         "  -R, --run                     Show the actions that the cluster would take\n"
         "  -S, --simulate                Simulate the actions and show the resulting status\n"
         "  -X, --in-place                Simulate the actions and write the result to the input file\n"
         "  -A, --show-attrs              Show node attributes\n"
         "  -c, --show-failcounts         Show fail counts\n"
         "  -s, --show-scores             Show the placement score of each resource on each node\n"
         "  -U, --show-utilization        Show the total and remaining capacity of each node\n"
         "  -Q, --quiet                   Omit the cluster status and the transition summary\n"
         "      --text-fancy              Keep the headings when scores are shown\n"
         "      --output-as=FORMAT        Set the output format: text (default), xml or none\n"
         "      --output-to=FILE          Write the output to FILE\n"
         "  -P, --profile=DIR             Measure the scheduling time for each XML file in DIR\n"
         "  -N, --repeat=N                With -P, run the scheduler N times for each file\n\n"
         "Events:\n"
         "  -u, --node-up=NODE            Simulate that the node comes online\n"
         "  -d, --node-down=NODE          Simulate a clean shutdown of the node\n"
         "  -f, --node-fail=NODE          Simulate a failure of the node\n"
         "  -i, --op-inject=OPERATION     Add an operation result to the input\n"
         "  -F, --op-fail=OPERATION       Make the operation fail with CODE, and stop the simulation there\n"
         "  -g, --ticket-grant=TICKET     Simulate granting the ticket\n"
         "  -r, --ticket-revoke=TICKET    Simulate revoking the ticket\n"
         "  -b, --ticket-standby=TICKET   Simulate putting the ticket in standby\n"
         "  -e, --ticket-activate=TICKET  Simulate taking the ticket out of standby\n"
         "  -t, --set-datetime=TIME       Use TIME as the current time\n"
         "  -q, --quorum=BOOLEAN          Set whether the cluster has quorum\n"
         "  -w, --watchdog=BOOLEAN        Set whether the cluster has a watchdog\n"
         "OPERATION has the form RESOURCE_ACTION_INTERVAL@NODE=CODE, with the interval in milliseconds.\n"
         "Example: crm_simulate -S -i db_monitor_20000@node1=7\n\n"
         "Files:\n"
         "  -I, --save-input=FILE         Save the input CIB, including the simulated events\n"
         "  -O, --save-output=FILE        With -S, save the resulting CIB\n"
         "  -G, --save-graph=FILE         Save the transition graph as XML\n"
         "  -D, --save-dotfile=FILE       Save the transition graph in Graphviz DOT format\n"
         "  -a, --all-actions             With -D, include the actions that are not executed\n";
}

}  // namespace relevo::cli::crm_simulate
