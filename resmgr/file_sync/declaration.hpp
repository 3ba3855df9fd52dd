// Reads from the CIB which files the nodes keep equal, and decides which paths may be declared.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::file_sync {

/// A list of paths, patterns, nodes or IDs.
using Strings = std::vector<std::string>;

/// The directory whose declaration also makes certbot follow the service.
inline constexpr const char* certbot_directory = "/etc/letsencrypt";

/// The files of one service.
struct Declaration {
  std::string service{};
  Strings paths{};        ///< from relevo-files
  Strings local_files{};  ///< from relevo-local-files; the files that match are not copied
  Strings resources{};    ///< the IDs of the units
};

/// Returns the services that declare a path. The paths are not validated.
[[nodiscard]] std::vector<Declaration> declarations(const cib::Document& document);

/// Returns the name of a service in a form that is safe as a directory name and as the instance of a unit.
[[nodiscard]] std::string files_instance(std::string_view service);
/// Returns the unit that completes an interrupted installation of the service's files.
[[nodiscard]] std::string files_unit(std::string_view service);

/// Returns whether the path is one of `directories`, or lies below one.
[[nodiscard]] bool is_within(std::string_view path, const Strings& directories);
/// Returns whether one of the two paths is the other one, or lies below it.
[[nodiscard]] bool paths_overlap(std::string_view a, std::string_view b);
/// Returns whether the path is absolute and printable, and has no empty part, no `.` and no `..`.
[[nodiscard]] bool is_plain_path(const std::string& path);

/// Refuses a path that no service may declare, such as /etc itself or a file that identifies the host.
Status check_path(const std::string& path);
/// Checks each path, and refuses those that overlap each other or a path of another service in `all`.
Status check_declaration(const Declaration& declaration, const std::vector<Declaration>& all);

/// Refuses a change of a user other than root if it changes the declared paths or their exceptions. Such a user may
/// still add and delete units of a service, rename it and remove it.
Status check_unprivileged_change(const cib::Document& before, const cib::Document& after);

}  // namespace relevo::file_sync
