// Declares the options of crm_simulate, and converts them to a simulation.
#include "cli/compat/pacemaker/crm_simulate/simulate_options.hpp"

#include "cli/compat/tool/command_line.hpp"

namespace relevo::cli::crm_simulate {
namespace {

constexpr Option options[] = {
    {"-L, --live-check", "Read the CIB of the running cluster (default)"},
    root_option,
    {"-x, --xml-file FILE", "Read the CIB from FILE, which can be compressed with bzip2"},
    {"-p, --xml-pipe", "Read the CIB from standard input"},
    {"-R, --run", "Show the actions that the cluster would take"},
    {"-S, --simulate", "Simulate the actions and show the resulting status"},
    {"-X, --in-place", "Simulate the actions and write the result to the input file"},
    {"-A, --show-attrs", "Show node attributes"},
    {"-c, --show-failcounts", "Show fail counts"},
    {"-s, --show-scores", "Show the placement score of each resource on each node"},
    {"-U, --show-utilization", "Show the total and remaining capacity of each node"},
    {"-Q, --quiet", "Omit the cluster status and the transition summary"},
    {"--text-fancy", "Keep the headings when scores are shown"},
    {"--output-as FORMAT", "Set the output format: text (default), xml or none"},
    {"--output-to FILE", "Write the output to FILE"},
    {"-P, --profile DIR", "Measure the scheduling time for each XML file in DIR"},
    number_option("-N, --repeat N", "With -P, run the scheduler N times for each file", 1, 1'000'000),
    repeatable_option("-u, --node-up NODE", "Simulate that the node comes online"),
    repeatable_option("-d, --node-down NODE", "Simulate a clean shutdown of the node"),
    repeatable_option("-f, --node-fail NODE", "Simulate a failure of the node"),
    repeatable_option("-i, --op-inject OPERATION", "Add an operation result to the input"),
    repeatable_option("-F, --op-fail OPERATION", "Make the operation fail with CODE, and stop the simulation there"),
    repeatable_option("-g, --ticket-grant TICKET", "Simulate granting the ticket"),
    repeatable_option("-r, --ticket-revoke TICKET", "Simulate revoking the ticket"),
    repeatable_option("-b, --ticket-standby TICKET", "Simulate putting the ticket in standby"),
    repeatable_option("-e, --ticket-activate TICKET", "Simulate taking the ticket out of standby"),
    {"-t, --set-datetime TIME", "Use TIME as the current time"},
    {"-q, --quorum BOOLEAN", "Set whether the cluster has quorum"},
    {"-w, --watchdog BOOLEAN", "Set whether the cluster has a watchdog"},
    {"-I, --save-input FILE", "Save the input CIB, including the simulated events"},
    {"-O, --save-output FILE", "With -S, save the resulting CIB"},
    {"-G, --save-graph FILE", "Save the transition graph as XML"},
    {"-D, --save-dotfile FILE", "Save the transition graph in Graphviz DOT format"},
    {"-a, --all-actions", "With -D, include the actions that are not executed"},
    {"-j, --pending", "Show pending operations (default)"},
    {"-V, --verbose", ""},
    {"--html-cgi", ""},
    {"-$, --version", tool::version_option.help},
    {"-h, --help", tool::help_option.help,
     "--help-all --help-output --help-operations --help-synthetic --help-artifact --help-source"}};

}  // namespace

std::span<const Option> simulate_options() { return options; }

simulation::SimulationRequest request_of(const Arguments& args) {
  using enum simulation::InjectionKind;
  const auto input = args.last_of({"live-check", "xml-file", "xml-pipe"});
  simulation::SimulationRequest request{
      .file = input == "xml-pipe"   ? "-"
              : input == "xml-file" ? args.value(input)
                                    : "",
      .root = args.value("root"),
      .live = input == "live-check",
      .datetime = args.value("set-datetime"),
      .quorum = args.value("quorum"),
      .watchdog = args.value("watchdog"),
      .simulate = !args.last_of({"simulate", "in-place", "op-fail"}).empty(),
      .in_place = args.has("in-place"),
      .failures = args.values("op-fail"),
      .quiet = args.has("quiet"),
      .attributes = args.has("show-attrs"),
      .failcounts = args.has("show-failcounts"),
      .scores = args.has("show-scores"),
      .utilization = args.has("show-utilization"),
      .fancy = args.has("text-fancy"),
      .as_xml = args.value("output-as") == "xml",
      .output_to = args.value("output-as") == "none" ? "" : args.value("output-to", "-"),
      .save_input = args.value("save-input"),
      .save_output = args.value("save-output"),
      .save_graph = args.value("save-graph"),
      .save_dot = args.value("save-dotfile"),
      .all_actions = args.has("all-actions")};
  request.run = request.simulate ||
                !args.last_of({"run", "show-scores", "show-utilization", "save-graph", "save-dotfile"}).empty();
  // Events are applied in this order, regardless of their order on the command line.
  for (const auto& [key, kind] : {std::pair("node-up", node_up),
                                  {"node-down", node_down},
                                  {"node-fail", node_fail},
                                  {"ticket-grant", ticket_grant},
                                  {"ticket-revoke", ticket_revoke},
                                  {"ticket-standby", ticket_standby},
                                  {"ticket-activate", ticket_activate},
                                  {"op-inject", operation_result}})
    for (const auto& subject : args.values(key)) request.injections.push_back({kind, subject});
  return request;
}

}  // namespace relevo::cli::crm_simulate
