// Creates, selects, compares and commits shadow CIBs. The variables CIB_shadow and CIB_file hold the selection.
#include "cli/compat/crmsh/shadow.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <filesystem>

#include "cli/admin/cib/shadow.hpp"
#include "cli/compat/crmsh/preferences.hpp"
#include "cli/compat/crmsh/report.hpp"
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

std::string temporary_shadow() { return fmt::format("temporary-{}", ::getpid()); }

int new_shadow(const Words& words) {
  auto names = words;
  const bool overwrite = std::erase(names, "force") > 0 || is_enabled("force"), empty = std::erase(names, "empty") > 0;
  std::erase(names, "withstatus");  // a shadow CIB always has the status section
  if (names.size() > 1 || has_word(names, live)) return report_error(msg::crm::unexpected_word(names.back()));
  const auto name = names.empty() ? temporary_shadow() : names[0];
  const int code =
      with_live_cib([&] { return cib_admin::create_shadow({name}, {.overwrite = overwrite, .empty = empty}); });
  return code == 0 ? use_shadow(name) : code;
}

int import_shadow(const Words& words) {
  const auto name = words.size() > 1 ? words[1] : std::filesystem::path(words[0]).stem().string();
  if (name == live) return report_error(msg::crm::unexpected_word(name));
  if (const auto valid = cib_admin::check_shadow_name(name); !valid) return report_status(valid);
  const auto snapshot = session::read_snapshot({words[0], ""});
  if (!snapshot) return report_error(snapshot.error().reason);
  const auto document = cib::Document::parse(snapshot->cib);
  if (!document) return report_error(document.error().reason);
  const std::filesystem::path path = session::shadow_file(name);
  auto written = io::make_directories(path.parent_path(), 0700);
  if (written) written = io::write_file_durably(path, document->text(), 0600);
  return written ? use_shadow(name) : report_status(written);
}

int select_cib(const Words& words) {
  if (words.size() > 1 && words[1] != "withstatus") return report_error(msg::crm::unexpected_word(words[1]));
  return use_shadow(words.empty() ? live : words[0]);
}

int commit_shadow(const Words& words) {
  const auto name = words.empty() ? active_shadow() : words[0];
  if (name == live) return report_error(msg::crm::usage("cib commit NAME"));
  const int code = with_live_cib([&] { return cib_admin::commit_shadow({name}); });
  if (code == 0 && name == temporary_shadow()) delete_temporary_shadow();
  return code;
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
  return with_live_cib([] {
    const int code = cib_admin::show_shadow_difference({active_shadow()});
    return code == 1 ? 0 : code;  // 1 means that the CIBs differ
  });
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

void delete_temporary_shadow() {
  if (io::file_exists(session::shadow_file(temporary_shadow()))) (void)delete_shadow({temporary_shadow()});
}

bool live_is_cluster() { return live_cib_file().empty(); }

CommandTable cib_commands() {
  return {{"new", "[NAME] [withstatus] [force] [empty]", "", new_shadow},
          {"use", "[NAME] [withstatus]", "", select_cib},
          {"import", "FILE [NAME]", "", import_shadow},
          {"list", "", "", [](const Words&) { return list_shadows(); }},
          {"diff", "", "", [](const Words&) { return show_difference(); }},
          {"commit", "[NAME]", "", commit_shadow},
          {"delete", "NAME", "", delete_shadow},
          {"reset", "NAME", "", reset_shadow}};
}

}  // namespace relevo::cli::crmsh
