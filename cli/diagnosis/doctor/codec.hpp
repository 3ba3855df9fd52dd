// The JSON forms of the facts of a host and of the findings.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "resmgr/doctor/judge.hpp"

namespace relevo::cli::doctor {

[[nodiscard]] std::string encode_facts(const relevo::doctor::HostFacts& facts);
/// Sets HostFacts::error if the text is malformed or longer than hostd::max_child_answer. Ignores unknown members.
[[nodiscard]] relevo::doctor::HostFacts decode_facts(std::string_view text);

/// Returns the output of `relevo doctor --json`.
[[nodiscard]] nlohmann::json findings_json(const relevo::doctor::Hosts& hosts,
                                           const relevo::doctor::Findings& findings);

}  // namespace relevo::cli::doctor
