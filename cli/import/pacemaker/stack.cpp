// Runs the tools of either stack, and queries its units with systemctl.
#include "cli/import/pacemaker/stack.hpp"

#include <grp.h>
#include <pwd.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>

#include "cli/import/pacemaker/boot_settings.hpp"
#include "cli/import/pacemaker/secret_files.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/migrate.hpp"

namespace relevo::cli::migrate {
namespace {

namespace fs = std::filesystem;

/// Makes hacluster the owner of a file, because Pacemaker reads the CIB as that user.
Status chown_to_hacluster(const std::string& path) {
  const auto* user = ::getpwnam("hacluster");
  const auto* group = ::getgrnam("haclient");
  if (user == nullptr || group == nullptr) return fail(msg::migrate::hacluster_missing());
  if (::chown(path.c_str(), user->pw_uid, group->gr_gid) != 0)
    return fail(msg::general::context(path, io::errno_text(errno)));
  return {};
}

}  // namespace

std::string property_of(const std::string& unit, const std::string& property) {
  const auto value = run_tool("systemctl", {"show", "--value", "--property=" + property, unit});
  return value ? std::string(trim(*value)) : std::string();
}

const Stack& pacemaker_stack() {
  static const Stack stack{"Pacemaker", "/usr/sbin", "corosync.service", "pacemaker.service",
                           "/var/lib/pacemaker/cib/cib.xml"};
  return stack;
}

const Stack& relevo_stack() {
  static const Stack stack{"Relevo", io::installation().links, "relevo-membershipd.service", "relevo-resmgrd.service",
                           io::Root{}.cib_file()};
  return stack;
}

Status check_installed(const Stack& stack) {
  if (!io::file_exists("/run/systemd/system")) return fail(ErrorKind::unsupported, msg::migrate::systemd_required());
  const bool is_relevo = &stack == &relevo_stack();
  std::error_code error;
  const auto program = fs::canonical(stack.tool_directory + "/crm_attribute", error).string();
  // With relevo-compat installed, the path of Pacemaker's tool is a link to Relevo.
  if (!is_relevo && (error || program == fs::canonical(io::installation().tool, error)))
    return fail(ErrorKind::not_found, msg::migrate::pacemaker_not_installed());
  for (const auto& unit : {stack.membership_unit, stack.manager_unit})
    if (property_of(unit, "LoadState") != "loaded" && !was_masked(unit))
      return fail(ErrorKind::not_found, msg::migrate::unit_missing(unit, stack.name));
  return {};
}

Result<std::string> run_stack_tool(const Stack& stack, const std::string& program,
                                   const std::vector<std::string>& args) {
  return run_program(stack.tool_directory + "/" + program, args);
}

Result<cib::Document> read_cib(const Stack& stack) {
  const auto text = run_stack_tool(stack, "cibadmin", {"--query"});
  if (!text) return pass(text.error());
  return cib::Document::parse(*text);
}

Status write_cib(const Stack& stack, const cib::Document& document) {
  const bool is_relevo = &stack == &relevo_stack();
  const auto converted = is_relevo ? import_secrets({}, document) : export_secrets({}, document);
  if (!converted) return pass(converted.error());
  if (auto made = io::make_directories(fs::path(stack.cib).parent_path().string(), 0750); !made) return made;
  if (auto written = io::write_file_durably(stack.cib, converted->disk_text(), is_relevo ? 0640 : 0600); !written)
    return written;
  // Both stacks treat a CIB without a signature file as a manual import, and accept it.
  std::error_code error;
  fs::remove(stack.cib + ".sig", error);
  if (error) return fail(ErrorKind::permission, msg::general::context(stack.cib + ".sig", error.message()));
  if (!is_relevo) return chown_to_hacluster(stack.cib);
  // The operation state that Relevo saved when it last ran on this node is outdated.
  fs::remove(io::Root{}.state_dir() + "/executor-state", error);
  return {};
}

bool is_active(const std::string& unit) {
  const auto state = property_of(unit, "ActiveState");
  return !state.empty() && state != "inactive" && state != "failed";
}

bool is_stack_running(const Stack& stack) { return is_active(stack.membership_unit) || is_active(stack.manager_unit); }

bool is_stack_stopping(const Stack& stack) {
  return property_of(stack.manager_unit, "ActiveState") == "deactivating" ||
         property_of(stack.membership_unit, "ActiveState") == "deactivating";
}

bool is_enabled(const Stack& stack) { return run_tool("systemctl", {"is-enabled", stack.manager_unit}).has_value(); }

}  // namespace relevo::cli::migrate
