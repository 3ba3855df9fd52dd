// Turns the facts of all hosts and the CIB into the findings of `relevo doctor`.
#pragma once

#include <string_view>

#include "common/base/local_time.hpp"
#include "common/config/cloud.hpp"
#include "common/config/cluster_config.hpp"
#include "resmgr/doctor/facts.hpp"
#include "resmgr/explain/verify_safety.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::doctor {

/// The result of a check. The value is the exit code of the command.
enum class Grade : std::uint8_t { pass, warn, fail };
/// Returns `PASS`, `WARN` or `FAIL`.
[[nodiscard]] std::string_view grade_name(Grade grade);

struct Finding {
  std::string id;  ///< the stable ID of the check, `AREA.NAME`
  Grade grade = Grade::pass;
  std::string host, resource;  ///< each is empty if the finding is not about one
  UserMessage evidence, remedy;
  bool is_note = false;  ///< a PASS that the administrator should read; it affects no exit status
};
using Findings = std::vector<Finding>;

/// Returns the IDs of all checks, in the order of the output.
[[nodiscard]] std::vector<std::string> check_ids();
/// Returns whether `only` is empty, or is the ID or the area of the check.
[[nodiscard]] bool is_selected(std::string_view id, std::string_view only);

struct Input {
  Hosts hosts;
  std::optional<cib::Document> cib;  ///< absent before setup
  bool is_live = false;              ///< the CIB has the current status
  std::optional<config::ClusterConfig> config;
  std::optional<explain::MembershipSettings> membership;
  LocalTime now{{}, {}};
  std::vector<UserMessage> status_warnings{};        ///< the warnings that `relevo status` shows
  std::optional<forecast::Conditions> conditions{};  ///< absent unless the CIB is live
  const config::Cloud* cloud = nullptr;              ///< the provider of the local host
  bool is_run_node = false;  ///< `relevo run` runs the local host, and `hosts` has only that host
};

/// Returns the problems of each selected check, or one PASS for it. An unreachable host is reported with any selection.
/// A check that needs the facts of every host cannot pass without them.
[[nodiscard]] Findings judge(const Input& input, std::string_view only = {});
/// Returns the worst grade.
[[nodiscard]] Grade overall_grade(const Findings& findings);

}  // namespace relevo::doctor
