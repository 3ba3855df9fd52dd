// The client name of a change (update-client), and how it relates the change to an earlier one.
//
// The history is derived from successive versions of the CIB, so a relation between two changes must be in the CIB.
// It is a suffix of the client name, which every release stores unchanged: `pcs/after:0.17`, `undo/reverts:0.17`.
#pragma once

#include <string>
#include <string_view>

#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// The parts of a client name.
struct ClientName {
  std::string tool;         ///< what users see: `pcs`, `cibadmin`
  std::string continues{};  ///< the configuration version that the previous step of the same command made, or empty
  std::string reverts{};    ///< the configuration version of the change that this one undoes, or empty
};

/// Splits the value of update-client into the tool and its suffix.
[[nodiscard]] ClientName parse_client_name(std::string_view text);
/// Returns the value for update-client. It has at most one suffix, and `reverts` takes precedence.
[[nodiscard]] std::string to_string(const ClientName& name);

/// Returns `admin_epoch.epoch`.
[[nodiscard]] std::string configuration_version(const Version& version);

/// Links the changes of one command, such as the stop and the removal in `pcs resource delete`, so that one undo
/// reverts all of them.
class CommandSteps {
 public:
  /// Returns the client name for the command's next change.
  [[nodiscard]] std::string client_name(const std::string& tool) const {
    return to_string(ClientName{tool, last_step_});
  }
  /// Records an accepted change. `read` is the version that the command based it on.
  void record(const Version& read, const Version& result);

 private:
  std::string last_step_;
};

}  // namespace relevo::cib
