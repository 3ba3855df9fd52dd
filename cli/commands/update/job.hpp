// Performs the stored job of this node, in the unit relevo-update-job.service.
#pragma once

#include "common/base/result.hpp"

namespace relevo::cli::update {

/// Runs the job and records its result. Does nothing if the job has been started before.
Status perform_job();

}  // namespace relevo::cli::update
