// Leads both nodes through the steps of test_steps.cpp. A step begins when both have finished the previous one.
#include "cli/admin/witness/store_test.hpp"

#include <algorithm>

#include "cli/support/output.hpp"
#include "common/message/codes/witness_command.hpp"

namespace relevo::cli::witness_admin {
namespace {

Status check_races(const Answers& answers, std::size_t races) {
  std::vector<unsigned> winners(races);
  for (const auto& [node, answer] : answers)
    for (std::size_t race = 0; race < answer.wins.size(); ++race) winners[race] += answer.wins[race];
  // A store that is not atomic often returns errors too, but two winners are the better explanation.
  if (std::ranges::any_of(winners, [](unsigned count) { return count > 1; }))
    return fail(msg::witness_command::several_winners());
  if (auto answered = check_answers(answers); !answered) return answered;
  if (races == 0 || std::ranges::count(winners, 0U) != 0) return fail(msg::witness_command::no_winner());
  const auto& [first, answer] = *answers.begin();
  say("Each of {} races had exactly one winner. {} won {} of them.", races, first, std::ranges::count(answer.wins, 1U));
  return {};
}

}  // namespace

Status test_store(const io::Root& root, const hostd::Strings& nodes, NodeRequest store, Duration deadline,
                  bool with_races) {
  store.run = random_id();
  const auto perform = [&](const char* step) {
    store.step = step;
    return ask_nodes(root, nodes, hostd::ops.test_witness, store);
  };
  if (auto reached = check_answers(perform("read")); !reached) return reached;
  const auto created = perform("create");
  auto passed = check_answers(created);
  if (passed) passed = check_answers(perform("compare"));
  if (passed && with_races) {
    say("Both nodes see the same objects, and the store refuses to overwrite them. Testing races for about 10 s...");
    const auto raced = perform("race");
    for (const auto& [node, answer] : raced) store.races = std::max(store.races, answer.wins.size());
    passed = check_races(raced, store.races);
  }
  auto deleted = check_answers(perform("delete"));
  if (!passed) return passed;
  if (!deleted) return deleted;
  for (const auto& [node, answer] : created)
    if (2 * std::chrono::milliseconds(answer.claim_ms) > deadline)
      print_warning(msg::witness_command::claim_slow(node, answer.claim_ms, to_ms(deadline)));
    else
      say("{}: a claim takes {} ms, and the deadline is {} ms.", node, answer.claim_ms, to_ms(deadline));
  return {};
}

}  // namespace relevo::cli::witness_admin
