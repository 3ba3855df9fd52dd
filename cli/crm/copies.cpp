// Creates, selects, compares and commits shadow CIBs. The variables CIB_shadow and CIB_file hold the selection.
#include "cli/crm/copies.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <filesystem>

#include "cli/crm/configure.hpp"
#include "cli/lowlevel/lowlevel.hpp"
#include "common/io/file.hpp"

namespace relevo::cli::crm {
namespace {

constexpr const char* live = "live";

std::string variable(const char* name) {
  const char* const value = std::getenv(name);
  return value == nullptr ? "" : value;
}

/// Returns the file that `live` stands for: the value of CIB_file when crm started. Empty means the running cluster.
const std::string& original() {
  static const std::string file =
      variable("CIB_file") == lowlevel::shadow_file(variable("CIB_shadow")) ? "" : variable("CIB_file");
  return file;
}

/// Sets CIB_file, from which all commands take their CIB.
void point_at(const std::string& copy) {
  const auto& live_file = original();  // its first call must come before CIB_file changes
  const auto file = copy == live ? live_file : lowlevel::shadow_file(copy);
  file.empty() ? ::unsetenv("CIB_file") : ::setenv("CIB_file", file.c_str(), 1);
}

/// Runs crm_shadow with CIB_file temporarily reset, because it must copy from and compare with the live CIB.
int crm_shadow(const Words& words) {
  point_at(live);
  const int code = tool("crm_shadow", words);
  point_at(copy_in_use());
  return code;
}

int new_copy(const Words& words) {
  Words call{"--create", words[0]};
  if (words.back() == "force") call.emplace_back("--force");
  const int code = crm_shadow(call);
  return code == 0 ? use_copy(words[0]) : code;
}

int commit_copy(const Words& words) {
  const auto name = words.empty() ? copy_in_use() : words[0];
  return name == live ? complain("usage: cib commit NAME") : crm_shadow({"--force", "--commit", name});
}

int delete_copy(const Words& words) {
  if (words[0] == copy_in_use()) (void)use_copy(live);
  return crm_shadow({"--force", "--delete", words[0]});
}

int show_difference() {
  if (copy_in_use() == live) return complain("no copy is in use: 'cib use NAME'");
  (void)crm_shadow({"--diff"});  // a nonzero exit code also means that the CIBs differ
  return 0;
}

int list_copies() {
  const std::filesystem::path none = lowlevel::shadow_file("");
  const auto prefix = none.filename().string();
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(none.parent_path(), error))
    if (const auto name = entry.path().filename().string(); name.starts_with(prefix))
      fmt::print("{}\n", name.substr(prefix.size()));
  return 0;
}

}  // namespace

int use_copy(const std::string& name) {
  if (name != live && !io::file_exists(lowlevel::shadow_file(name)))
    return complain(fmt::format("there is no copy '{0}': 'cib new {0}' makes it", name));
  point_at(name);
  name == live ? ::unsetenv("CIB_shadow") : ::setenv("CIB_shadow", name.c_str(), 1);
  return 0;
}

std::string copy_in_use() {
  const auto name = variable("CIB_shadow");
  return name.empty() ? live : name;
}

bool live_is_cluster() { return original().empty(); }

Verbs cib_verbs() {
  return {{"new", {"NAME [force]", new_copy}},
          {"use", {"[NAME]", [](const Words& w) { return use_copy(w.empty() ? live : w[0]); }}},
          {"list", {"", [](const Words&) { return list_copies(); }}},
          {"diff", {"", [](const Words&) { return show_difference(); }}},
          {"commit", {"[NAME]", commit_copy}},
          {"delete", {"NAME", delete_copy}},
          {"reset", {"NAME", [](const Words& w) { return crm_shadow({"--reset", w[0]}); }}}};
}

}  // namespace relevo::cli::crm
