// Prints the option tables and the pcs usage lines as JSON, for generate_reference.py.
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/compat/pcs/manual.hpp"
#include "resmgr/model/cluster_options.hpp"
#include "resmgr/model/meta_attributes.hpp"

namespace {

using relevo::model::ClusterOption;
using relevo::model::OptionType;

std::string_view type_name(OptionType type) {
  switch (type) {
    case OptionType::boolean:
      return "boolean";
    case OptionType::integer:
      return "integer";
    case OptionType::score:
      return "score";
    case OptionType::duration:
      return "duration";
    default:
      return "text";
  }
}

nlohmann::json rows_of(const std::vector<ClusterOption>& table) {
  auto rows = nlohmann::json::array();
  for (const auto& option : table)
    rows.push_back({{"name", option.name},
                    {"type", type_name(option.type)},
                    {"default", option.default_value},
                    {"choices", option.choices},
                    {"description", option.description},
                    {"alias_of", option.alias_of}});
  return rows;
}

}  // namespace

int main() {  // NOLINT(bugprone-exception-escape): an exception fails the test, as it should
  const nlohmann::json tables{{"properties", rows_of(relevo::model::cluster_options())},
                              {"fence-parameters", rows_of(relevo::model::fence_device_options())},
                              {"meta-attributes", rows_of(relevo::model::meta_attributes())},
                              {"pcs-usages", relevo::cli::pcs::all_usages()}};
  fmt::print("{}\n", tables.dump(1));
}
