// See agent_files.hpp.
#include "resmgr/daemon/agent_files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/installation.hpp"
#include "common/message/codes/resmgrd.hpp"

namespace relevo::resmgr {
namespace {

bool is_file(const std::string& path) {
  struct stat info{};
  return ::stat(path.c_str(), &info) == 0 && S_ISREG(info.st_mode);
}

/// A name from the configuration must not lead out of its folder.
bool is_plain_name(const std::string& name) {
  return !name.empty() && name != "." && name != ".." && name.find('/') == std::string::npos &&
         name.find('\0') == std::string::npos;
}

/// Returns the program that the first line of a script names, or an empty string.
std::string read_interpreter(const std::string& path) {
  const io::Fd fd(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  std::array<char, 4096> head{};
  const auto size = fd.valid() ? ::read(fd.get(), head.data(), head.size()) : -1;
  const std::string_view text(head.data(), size > 0 ? static_cast<std::size_t>(size) : 0);
  if (!text.starts_with("#!")) return {};
  const auto line = words(text.substr(0, text.find('\n')).substr(2));
  return line.empty() ? std::string() : line[0];
}

}  // namespace

std::vector<std::string> default_ocf_folders() {
  return {io::installation().agents + "/resource.d", "/usr/lib/ocf/resource.d",
          io::installation().agents + "/fallback/resource.d"};
}

void preload_program(const std::string& path) {
  if (const auto interpreter = read_interpreter(path); is_file(interpreter)) read_interpreter(interpreter);
}

UserMessage why_not_executed(const std::string& path, const UserMessage& system_words) {
  const auto interpreter = read_interpreter(path);
  return interpreter.empty() || is_file(interpreter) ? system_words : msg::resmgrd::interpreter_missing(interpreter);
}

AgentFile program_at(const std::string& path) {
  return is_file(path) ? AgentFile{path, ::access(path.c_str(), X_OK) == 0} : AgentFile{};
}

AgentFile find_fence_agent(const std::vector<std::string>& folders, const std::string& type) {
  AgentFile found;
  for (std::size_t i = 0; i < folders.size() && found.path.empty() && is_plain_name(type); ++i)
    found = program_at(folders[i] + "/" + type);
  return found;
}

AgentFile find_agent(const std::vector<std::string>& folders, const std::string& provider, const std::string& type) {
  AgentFile found;
  if (!is_plain_name(provider) || !is_plain_name(type)) return found;
  for (const auto& folder : folders) {
    const auto path = folder + "/" + provider + "/" + type;
    struct stat info{};
    if (::stat(path.c_str(), &info) != 0 || !S_ISREG(info.st_mode)) continue;
    const bool executable = ::access(path.c_str(), X_OK) == 0;
    if (executable || found.path.empty())
      found = {path, executable, fmt::format("{} {}.{}", info.st_ino, info.st_ctim.tv_sec, info.st_ctim.tv_nsec)};
    if (executable) break;
  }
  return found;
}

}  // namespace relevo::resmgr
