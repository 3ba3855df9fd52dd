// Creates, selects, compares and commits shadow CIBs. The variables CIB_shadow and CIB_file hold the selection.
#include "cli/compat/crmsh/shadow.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "cli/cib_admin/shadow.hpp"
#include "cli/compat/crmsh/configure.hpp"
#include "cli/session/cib_source.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/crm.hpp"

namespace relevo::cli::crmsh {
namespace {

constexpr const char* live = "live";

/// Returns the file that `live` stands for: the value of CIB_file when crm started. Empty means the running cluster.
const std::string& live_cib_file() {
  static const std::string file = session::selected_file_without_shadow();
  return file;
}

/// Sets CIB_file, from which all commands take their CIB.
void set_cib_file(const std::string& shadow) {
  const auto& live_file = live_cib_file();  // its first call must come before CIB_file changes
  session::select_file(shadow == live ? live_file : session::shadow_file(shadow));
}

/// Runs a command with CIB_file temporarily reset, because it must copy from and compare with the live CIB.
int with_live_cib(const std::function<int()>& command) {
  set_cib_file(live);
  const int code = crm_exit_code(command());
  set_cib_file(active_shadow());
  return code;
}

int new_shadow(const Words& words) {
  const int code =
      with_live_cib([&] { return cib_admin::create_shadow({words[0]}, {.overwrite = words.back() == "force"}); });
  return code == 0 ? use_shadow(words[0]) : code;
}

int commit_shadow(const Words& words) {
  const auto name = words.empty() ? active_shadow() : words[0];
  if (name == live) return report_error(msg::crm::usage("cib commit NAME"));
  return with_live_cib([&] { return cib_admin::commit_shadow({name}); });
}

int delete_shadow(const Words& words) {
  if (words[0] == active_shadow()) (void)use_shadow(live);
  return with_live_cib([&] { return cib_admin::delete_shadow(words[0]); });
}

int reset_shadow(const Words& words) {
  return with_live_cib([&] { return cib_admin::create_shadow({words[0]}, {.reset = true}); });
}

int show_difference() {
  if (active_shadow() == live) return report_error(msg::crm::no_active_shadow());
  // A nonzero exit code can also mean that the CIBs differ.
  (void)with_live_cib([] { return cib_admin::show_shadow_difference({active_shadow()}); });
  return 0;
}

int list_shadows() {
  const std::filesystem::path base_path = session::shadow_file("");
  const auto prefix = base_path.filename().string();
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(base_path.parent_path(), error))
    if (const auto name = entry.path().filename().string(); name.starts_with(prefix))
      fmt::print("{}\n", name.substr(prefix.size()));
  return 0;
}

}  // namespace

int use_shadow(const std::string& name) {
  if (name != live && !io::file_exists(session::shadow_file(name))) return report_error(msg::crm::shadow_missing(name));
  set_cib_file(name);
  session::select_shadow(name == live ? "" : name);
  return 0;
}

std::string active_shadow() {
  const auto name = session::selected_shadow();
  return name.empty() ? live : name;
}

bool live_is_cluster() { return live_cib_file().empty(); }

CommandTable cib_commands() {
  return {{"new", {"NAME [force]", new_shadow}},
          {"use", {"[NAME]", [](const Words& w) { return use_shadow(w.empty() ? live : w[0]); }}},
          {"list", {"", [](const Words&) { return list_shadows(); }}},
          {"diff", {"", [](const Words&) { return show_difference(); }}},
          {"commit", {"[NAME]", commit_shadow}},
          {"delete", {"NAME", delete_shadow}},
          {"reset", {"NAME", reset_shadow}}};
}

}  // namespace relevo::cli::crmsh
