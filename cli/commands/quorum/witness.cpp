// Argument parsing and output for `relevo quorum witness`.
#include "cli/commands/quorum/witness.hpp"

#include <nlohmann/json.hpp>

#include "cli/admin/witness/setup.hpp"
#include "cli/admin/witness/state.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/support/interrupt.hpp"
#include "cli/support/output.hpp"
#include "common/config/witness_stores.hpp"
#include "common/message/codes/witness_command.hpp"

namespace relevo::cli::quorum {
namespace {

/// An interruption would leave test objects or half of a change behind.
int run_to_end(const std::function<Status()>& work) {
  int code = exit_ok;
  {
    const DeferredSignals deferred(msg::witness_command::finishing());
    if (const auto done = work(); !done) code = print_error(done.error(), start_hint(done.error()));
  }
  DeferredSignals::raise_received();
  return code;
}

int witness_add(const Arguments& args) {
  const auto root = io::find_root(args.value("root"));
  auto operands = args.words();
  operands.resize(2);
  const auto candidate = supervisor::check_config(root).and_then([&](const auto& cluster) {
    return witness_admin::read_candidate(root, cluster, witness_admin::options_of(args, operands[0], operands[1]));
  });
  if (!candidate) return print_error(candidate.error());
  for (const auto& warning : candidate->warnings) print_warning(warning);
  return run_to_end([&] { return witness_admin::add_witness(root, *candidate).map([](const auto&) {}); });
}

int witness_test(const Arguments& args) {
  return run_to_end([&] { return witness_admin::test_witness(io::find_root(args.value("root"))); });
}

void print_witness(const witness_admin::State& state, const nlohmann::json& facts) {
  const auto row = [](const char* title, const std::string& value) {
    if (!value.empty()) say("{:<24}{}", title, value);
  };
  say("Witness information\n-------------------");
  row("Type:", facts.value("type", ""));
  row("Location:", facts.value("location", ""));
  row("Late claim:", facts.value("late_claim", true) ? "yes" : "no");
  row("State:", state.name);
  row("Holder:", state.holder);
  if (const auto age = facts.value("checked_ms_ago", nlohmann::json()); age.is_number()) {
    row("Last check:", fmt::format("{} s ago", age.get<std::int64_t>() / 1000));
    row("Claim time:",
        fmt::format("{} ms (deadline: {} ms)", facts.value("claim_ms", 0), facts.value("deadline_ms", 0)));
  }
  row("Problem:", (state.is_alone || !state.trouble.empty() ? state.trouble : state.obstacle()).text());
  row("Quorum:", state.quorum_reason.text());
}

}  // namespace

int witness_status(const Arguments& args) {
  const auto root = io::find_root(args.value("root"));
  const auto state = witness_admin::run_check(root);
  const auto report = supervisor::ask_ring(root, 5s);
  if (!report) return print_error(report.error(), start_hint(report.error()));
  if (!state) return print_error({msg::witness_command::not_configured(), ErrorKind::not_found});
  const auto quorum = report->value("quorum", nlohmann::json::object());
  const auto cluster = supervisor::check_config(root).value_or(config::ClusterConfig{});
  auto facts = quorum.value("witness", nlohmann::json::object());
  facts.update({{"model", "witness"},
                {"state", state->name},
                {"late_claim", cluster.quorum.device.witness.value_or(config::WitnessConfig{}).late_claim},
                {"connected", quorum.value("device_alive", false)},
                {"vote", quorum.value("device_vote", false)},
                {"quorate", state->is_quorate},
                {"reason", state->quorum_reason.text()}});
  args.has("json") ? print_json(facts) : print_witness(*state, facts);
  return exit_ok;
}

int witness_remove(const Arguments& args) {
  return run_to_end([&] { return witness_admin::remove_witness(io::find_root(args.value("root"))); });
}

CommandTable witness_commands() {
  static const auto add_syntax = fmt::format("[{}] [OPTION...]", config::list_store_types("{} {}", " | ", " | "));
  return {
      Command(
          "add", "Test a bucket or a file share, and use it as the third vote", witness_add,
          Usage(add_syntax, 0, 2,
                "Test a bucket or a file share from both nodes, and use it as the third vote of a two-node cluster.\n"
                "Nothing changes unless all tests pass. Run the command again to change a setting or the credentials.\n"
                "Warning: a store with a cache or an asynchronous replica can give its vote to both nodes.\n\n"
                "Examples:\n"
                "  relevo quorum witness add s3 https://s3.example.com/bucket --region eu-west-1 --key-file key\n"
                "  relevo quorum witness add azure https://account.blob.core.windows.net/witness --sas-file token\n"
                "  relevo quorum witness add directory /mnt/witness\n"
                "  relevo quorum witness add --key-file new-key",
                witness_admin::with_witness_options({}))),
      Command("status", "Check the witness, and show its state", witness_status,
              Usage("[--json]", 0, 0,
                    "Check the witness now, and show whether a node could claim its vote.\n\n"
                    "Example:\n"
                    "  relevo quorum witness status",
                    {root_option, {"--json", "Print the result as JSON"}})),
      Command("test", "Repeat the tests of the store from both nodes", witness_test,
              Usage("", 0, 0,
                    "Repeat the tests of the store from both nodes. This does not affect quorum or resources.\n\n"
                    "Example:\n"
                    "  relevo quorum witness test",
                    {root_option})),
      Command("remove", "Remove the witness and its credentials", witness_remove,
              Usage("", 0, 0,
                    "Remove the witness, delete its credentials from the nodes, and set two_node.\n"
                    "Warning: without fencing, both nodes then run the resources if they lose contact.\n\n"
                    "Example:\n"
                    "  relevo quorum witness remove",
                    {root_option}))};
}

}  // namespace relevo::cli::quorum
