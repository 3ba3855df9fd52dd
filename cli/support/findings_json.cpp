// Builds the JSON document of `crm_verify --output-as=json`.
#include "cli/support/findings_json.hpp"

#include <nlohmann/json.hpp>

#include "cli/support/pacemaker_exit.hpp"

namespace relevo::cli {

std::string findings_json(int exit_code, const Notes& notes) {
  auto findings = nlohmann::json::array();
  for (const auto& note : notes)
    findings.push_back({{"level", note.level == Level::error ? "error" : "warning"}, {"text", note.message.text()}});
  const nlohmann::json all{
      {"code", exit_code}, {"message", pacemaker::exit_text(exit_code)}, {"findings", std::move(findings)}};
  return all.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

}  // namespace relevo::cli
