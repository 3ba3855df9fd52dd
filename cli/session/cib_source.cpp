// Reads and sets the environment variables that select the CIB, and connects to the resource manager.
#include "cli/session/cib_source.hpp"

#include <pwd.h>
#include <unistd.h>

#include <cstdlib>
#include <utility>

#include "cli/session/cib_input.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/session.hpp"

namespace relevo::cli::session {
namespace {

/// The value of CIB_file that select_shadow_file() has replaced. Like the environment, it belongs to the process.
std::string file_behind_shadow;

std::string read_variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

void set_or_unset_variable(const char* name, const std::string& value) {
  if (value.empty())
    ::unsetenv(name);
  else
    ::setenv(name, value.c_str(), 1);
}

}  // namespace

std::string selected_file(const std::string& given) { return given.empty() ? read_variable("CIB_file") : given; }

std::string selected_file_without_shadow() {
  auto file = selected_file();
  if (file == shadow_file(selected_shadow())) file = file_behind_shadow;
  return file;
}

void select_file(const std::string& file) { set_or_unset_variable("CIB_file", file); }

std::string selected_shadow() { return read_variable("CIB_shadow"); }

void select_shadow(const std::string& name) { set_or_unset_variable("CIB_shadow", name); }

std::string shadow_file(const std::string& name) {
  const auto directory = read_variable("CIB_shadow_dir");
  return (directory.empty() ? io::find_root({}).prefix + "/var/lib/pacemaker/cib" : directory) + "/shadow." + name;
}

void select_shadow_file() {
  if (selected_shadow().empty()) return;
  file_behind_shadow = selected_file_without_shadow();
  select_file(shadow_file(selected_shadow()));
}

std::string calling_user() {
  if (auto name = read_variable("CIB_user"); !name.empty()) return name;
  const auto* entry = ::getpwuid(::geteuid());
  return entry == nullptr ? std::to_string(::geteuid()) : entry->pw_name;
}

Result<resmgr::Client> connect_to_cluster(const std::string& root, std::optional<Duration> timeout) {
  const auto socket = io::find_root(root).resmgr_socket();
  return timeout ? resmgr::Client::connect(socket, *timeout) : resmgr::Client::connect(socket);
}

Result<resmgr::Snapshot> read_snapshot(const CibSource& source) {
  if (source.file.empty()) {
    auto client = connect_to_cluster(source.root);
    if (!client) return pass(client.error());
    return client->snapshot();
  }
  auto text = read_input(source.file);
  if (!text) return pass(text.error());
  resmgr::Snapshot snapshot;
  snapshot.cib = std::move(*text);
  return snapshot;
}

Status need_live(const CibSource& source) {
  if (source.file.empty()) return {};
  return fail(ErrorKind::invalid, msg::session::file_unsupported());
}

}  // namespace relevo::cli::session
