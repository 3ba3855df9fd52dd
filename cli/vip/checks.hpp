// What must be well on a server that has an address: each server looks for itself, and an address goes to one where all
// is well. Where no server is well it stays where it is.
#pragma once

#include <string>
#include <vector>

#include "cli/verbs/draft.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::vip {

/// `process nginx`, `file /run/ready` or `command LINE` as a script. Errors: invalid, with what can be said.
[[nodiscard]] Result<std::string> script_for(const std::string& typed);
/// The way back, for people: a command stands for itself.
[[nodiscard]] std::string spoken(const std::string& script);

/// The scripts for an address, by the id of what moves.
[[nodiscard]] std::vector<std::string> checks_of(const cib::Document& document, const std::string& id);
/// The script of a check, by the name that trackers use.
[[nodiscard]] std::string script_named(const cib::Document& document, const std::string& check);
/// The instance of a keepalived.conf that a resource or group stands for; empty: no import has made it.
[[nodiscard]] std::string instance_of(const cib::Document& document, const std::string& id);
/// Whether its checks come from the files of an import.
[[nodiscard]] bool is_imported(const cib::Document& document, const std::string& id);
/// One of several addresses of an instance is about to go, by its id: the scripts wait for it no more, and another one
/// keeps them in their place.
void forget_address(verbs::Draft& draft, const std::string& instance, const std::string& id);
/// The last address of an instance is gone. Its checks and scripts go, and with the last such address all else that
/// came from them.
void forget_import(verbs::Draft& draft, const std::string& id);
/// The servers look at these from now on; none: at nothing for this address.
void set_checks(verbs::Draft& draft, const std::string& id, const std::vector<std::string>& scripts);
/// The address follows what they find. To be set when they have found something, else it would move without a reason.
void obey_checks(verbs::Draft& draft, const std::string& id);

}  // namespace relevo::cli::vip
