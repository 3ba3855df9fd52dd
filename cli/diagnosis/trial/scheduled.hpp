// Runs the trials that relevo-trial-interval makes due on this node. These functions need root.
#pragma once

#include "common/io/root.hpp"

namespace relevo::cli::trial {

/// Runs the due trials, for a few minutes at most. It then announces the next one.
void run_scheduled(const io::Root& root);
/// Tells relevo-hostd when a change or a trial that did not pass makes the next trial due. See next_trial_file().
void announce_next_trial(const io::Root& root);

}  // namespace relevo::cli::trial
