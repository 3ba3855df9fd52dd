// Takes the names of services, units, addresses and nodes from the configuration.
#include "cli/compat/pcs/service_completion.hpp"

#include "cli/plans/service/configuration.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/virtual_addresses.hpp"

namespace relevo::cli::pcs {

std::vector<std::string> service_candidates(const cib::Document& document, const std::vector<std::string>& typed,
                                            const std::string& option) {
  const auto& command = typed.front();
  std::vector<std::string> names;
  if (option == "--vip" || option == "--add-vip") {
    for (const auto& address : edit::virtual_addresses_in(document.section("resources"))) names.push_back(address.text);
    return names;
  }
  if (option == "--node") return edit::node_names(document);
  if (option == "--remove-vip" || option == "--remove-unit") {
    const auto found = service::find_service(document, typed.size() > 1 ? typed[1] : "");
    if (!found) return {};
    return option == "--remove-vip" ? found->definition.addresses : found->definition.units;
  }
  if (command == "move" && typed.size() == 2) return edit::node_names(document);
  if (typed.size() > 1 || service::is_listed({"add", "list", "release"}, command)) return {};
  for (const auto& one : service::find_services(document))
    if (command == "override")
      names.insert(names.end(), one.definition.units.begin(), one.definition.units.end());
    else
      names.push_back(one.definition.name);
  return names;
}

}  // namespace relevo::cli::pcs
