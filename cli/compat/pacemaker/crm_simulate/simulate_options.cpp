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
  }
  if (const auto& error = parsed.error) {
    const auto& argument = args[error->position];
    return fail(ErrorKind::invalid, error->kind == args::ParseError::Kind::missing_value
                                        ? msg::pacemaker_tool::option_argument_missing(argument)
                                        : msg::pacemaker_tool::unknown_option(argument));
  }
  if (!parsed.operands.empty())
    return fail(ErrorKind::invalid, msg::pacemaker_tool::simulate_takes_only_options(parsed.operands.front()));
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
