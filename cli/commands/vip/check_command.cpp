// Every node runs the checks of an address, unless it has a service. A service does not answer on its standby nodes, so
// a list with a check that connects is added to the service. The command never removes a check that it has not added.
#include "cli/commands/vip/check_command.hpp"

#include <algorithm>

#include "cli/admin/cluster/service_procedure.hpp"
#include "cli/commands/vip/commit.hpp"
#include "cli/commands/vip/procedures.hpp"
#include "cli/plans/service/configuration.hpp"
#include "cli/reports/vip_status.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/health_check.hpp"
#include "common/message/codes/vip_command.hpp"
#include "resmgr/edit/vip/priorities.hpp"

namespace relevo::cli::vip {
namespace {

using edit::vip::Checks;

bool has_check(const Checks& checks, const health::Check& check) { return std::ranges::count(checks, check) != 0; }

Result<Checks> parse_checks(const std::vector<std::string>& texts, const std::string& default_address) {
  Checks checks;
  for (const auto& text : texts) {
    auto check = health::parse_check(text, default_address);
    if (!check) return pass(check.error());
    checks.push_back(std::move(*check));
  }
  return checks;
}

/// Records that the command has added these checks to the service. Returns the exit code.
int mark_service_checks(session::Session& session, const std::string& name, const std::string& address_id,
                        const Checks& added) {
  // Release 0.4.0 would keep the mark when it reuses the resource for another check.
  if (added.empty() || !session.snapshot().all_members_run_0_5()) return exit_ok;
  const auto found = service::find_service(session.document(), name);
  if (!found) return print_error(found.error());
  edit::Draft draft(session.document());
  for (std::size_t i = 0; i < found->check_ids.size(); ++i)
    if (has_check(added, found->definition.checks[i]))
      edit::update_block(draft, service::resource_element(draft.document(), found->check_ids[i]), "meta_attributes",
                         {{edit::vip::vip_check_attribute, address_id}});
  return commit_and_wait(session, draft);
}

/// Replaces the checks that the command has added to a service. Returns the exit code.
int replace_service_checks(session::Session& session, const service::Definition& definition,
                           const std::string& address_id, const Checks& wanted) {
  const auto previous = edit::vip::service_checks_of(session.document(), address_id);
  service::Request request;
  bool has_own_checks = false;
  for (const auto& check : definition.checks) {
    if (has_check(wanted, check)) continue;
    if (has_check(previous, check))
      request.remove_checks.push_back(health::check_text(check, definition.address));
    else
      has_own_checks = true;
  }
  Checks added;
  for (const auto& check : wanted) {
    if (has_check(definition.checks, check) || has_check(added, check)) continue;
    added.push_back(check);
    request.add_checks.push_back(health::check_text(check, definition.address));
  }
  if (!request.add_checks.empty() || !request.remove_checks.empty()) {
    if (const int code = cluster_admin::update_service(session, definition.name, request); code != exit_ok) return code;
    if (const auto read = session.refresh(); !read) return print_error(read.error());
  }
  if (has_own_checks) print_warning(msg::health_check::service_checks_remain(definition.name));
  return mark_service_checks(session, definition.name, address_id, added);
}

}  // namespace

Result<Checks> parse_node_checks(const std::vector<std::string>& texts, const std::string& address) {
  auto checks = parse_checks(texts, health::loopback_address);
  for (std::size_t i = 0; checks && i < texts.size(); ++i)
    if ((*checks)[i].address == address) return fail(ErrorKind::invalid, msg::health_check::vip_is_target(texts[i]));
  return checks;
}

int replace_checks(session::Session& session, const std::string& address, const std::vector<std::string>& texts) {
  const auto all = reports::vip_statuses(session);
  const auto* found = reports::find_address(all, address);
  if (found == nullptr) return print_error({msg::vip_command::address_unknown(address), ErrorKind::not_found});
  auto services = service::find_services(session.document());
  std::erase_if(services, [&](const auto& one) { return !service::is_listed(one.address_ids, found->id); });
  const auto ip = parse_ip(found->address);
  const auto canonical = ip ? ip_text(*ip) : found->address;
  const auto checks = parse_checks(texts, canonical);
  if (!checks) return print_error(checks.error());
  if (const auto supported = edit::vip::require_supported_checks(*checks, session.snapshot().all_members_run_0_5());
      !supported)
    return print_error(supported.error());
  // The files of keepalived define the checks that the nodes run for an imported address.
  const bool is_imported = edit::vip::is_imported(session.document(), found->unit_id);
  if (is_imported && services.empty())
    return print_error({msg::vip_command::checks_imported(address), ErrorKind::invalid},
                       msg::vip_command::checks_imported_hint());
  const auto needs_service = [&](const health::Check& one) { return is_imported || one.port != 0; };
  const bool is_for_service = !services.empty() && std::ranges::any_of(*checks, needs_service);
  if (is_for_service && services.size() > 1) {
    std::vector<std::string> names;
    names.reserve(services.size());
    for (const auto& one : services) names.push_back(one.definition.name);
    return print_error({msg::health_check::vip_has_services(found->address, join(names, ", ")), ErrorKind::invalid});
  }
  const auto node_checks = is_for_service ? Checks() : parse_node_checks(texts, canonical);
  if (!node_checks) return print_error(node_checks.error());
  for (const auto& one : services) {
    if (const int code =
            replace_service_checks(session, one.definition, found->id, is_for_service ? *checks : Checks());
        code != exit_ok)
      return code;
    if (!node_checks->empty() && !one.definition.everywhere)
      print_warning(msg::health_check::vip_check_on_standby(one.definition.name));
  }
  const auto form = edit::vip::check_form(session.document(), session.snapshot().all_members_run_0_5());
  if (node_checks->empty() && edit::vip::checks_of(session.document(), found->unit_id).empty()) return exit_ok;
  return run_steps(session, check_replacement(found->unit_id, *node_checks, form));
}

}  // namespace relevo::cli::vip
