// Compares resource locations before and after a change, and prints the summary for interactive users.
#include "cli/pcs/answer.hpp"

#include <unistd.h>

#include <fmt/format.h>

#include "cli/pcs/where.hpp"
#include "cli/verbs/lookup.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns where the primitives and instances run. Groups and clones would only repeat their members.
verbs::Places single_places(const Session& session) {
  auto places = running_on(session);
  std::erase_if(places, [&](const auto& place) {
    const auto found = verbs::find_resource(session.document(), place.first);
    return found && std::string_view(found->name()) != "primitive";
  });
  return places;
}

}  // namespace

Answer::Answer(Session& session, const Arguments& arguments) : began_(std::chrono::steady_clock::now()) {
  const bool is_watched = ::isatty(STDOUT_FILENO) != 0 && ::isatty(STDERR_FILENO) != 0;
  if (!is_watched || !session.live() || arguments.plan || arguments.json || arguments.wait) return;
  session_ = &session;
  before_ = single_places(session);
}

void Answer::tell() {
  if (session_ == nullptr) return;
  const auto at_rest = session_->client().wait_idle(std::chrono::seconds(5));
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began_;
  if (!session_->refresh()) return;
  const auto moves = verbs::moves_text(before_, single_places(*session_));
  if (!at_rest)
    fmt::print("Done{}{}; the cluster is still at work: 'relevo status' shows it. ", moves.empty() ? "" : ": ", moves);
  else if (moves.empty())
    fmt::print("Done; what runs stays as it is. ");
  else
    fmt::print("{} in {:.1f} s. ", moves, took.count());
  fmt::print("Back: relevo undo\n");
}

}  // namespace relevo::cli::pcs
