// What pcs users write after `quorum device add`, as values. Knows names of options, not the file they go to.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/config/edit/quorum_device.hpp"

namespace relevo::cli::quorum {

/// Parses `[OPTION...] [model [MODEL] [OPTION...]] [heuristics OPTION...]`, and checks only the syntax.
/// `is_new_device` requires `model MODEL`. Otherwise MODEL must be omitted. Errors: invalid.
Result<config::DeviceOptions> parse_device_arguments(const std::vector<std::string>& words, bool is_new_device);

/// `[timeout=MS] [sync_timeout=MS] model net host=HOST [algorithm=ffsplit|lms] [port=N] [tie_breaker=...]`.
/// The result always has the options `host` and `algorithm`.
/// Values are not judged here except that they fit on a line of the configuration.
/// Errors: invalid (a word that is no option, given twice, empty; no model, no host), unsupported (heuristics, other
/// models). Source: pcs(8), "quorum device add".
Result<config::DeviceOptions> read_device_words(const std::vector<std::string>& words);

}  // namespace relevo::cli::quorum
