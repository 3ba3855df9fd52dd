// The live view: full screen, redrawn on every change by subscription.
#pragma once

#include "cli/compat/pacemaker/crm_mon/options.hpp"

namespace relevo::cli::crm_mon {

/// Until `q`, Escape, Ctrl-C or the end of the terminal. Reconnects by itself when the cluster comes back.
int run_live(Options options);

}  // namespace relevo::cli::crm_mon
