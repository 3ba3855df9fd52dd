// Scans shell text for the names of cluster tools. It does not interpret the control flow.
#include "resmgr/doctor/tool_search.hpp"

#include <algorithm>
#include <array>
#include <set>

#include <fmt/format.h>

#include "common/base/text.hpp"

namespace relevo::doctor {
namespace {

constexpr std::array<std::string_view, 14> cluster_tools{
    "cibadmin",         "crmadmin",     "crm_attribute", "crm_diff",      "crm_master",    "crm_mon",
    "crm_node",         "crm_resource", "crm_standby",   "attrd_updater", "stonith_admin", "corosync-quorumtool",
    "corosync-cfgtool", "pcs"};

/// Splits shell text into words, and drops the comments.
std::vector<std::string> shell_words(std::string_view text) {
  std::string plain;
  bool is_comment = false;
  for (const char c : text) {
    if (c == '\n') is_comment = false;
    if (c == '#' && (plain.empty() || plain.back() == ' ')) is_comment = true;
    if (is_comment || c == '"' || c == '\'') continue;
    plain += std::string_view(";&|()`<>\t\n").find(c) == std::string_view::npos ? c : ' ';
  }
  return words(plain);
}

std::string_view file_name(std::string_view path) { return path.substr(path.rfind('/') + 1); }

/// Follows the words of a command and of the scripts that it names.
class ToolScanner {
 public:
  ToolScanner(const HostView& host, std::string_view path) : host_(host), path_(split(path, ':')) {}

  void scan(std::string_view text, std::size_t depth) {
    for (const auto& word : shell_words(text)) {
      if (word.starts_with("PATH=")) set_path(word.substr(5));
      if (word.find('=') != std::string::npos) continue;
      if (std::ranges::count(cluster_tools, file_name(word)) != 0 && (word.starts_with('/') || word == file_name(word)))
        check_tool(word);
      else if (word.starts_with('/'))
        follow_program(word, depth);
    }
  }

  [[nodiscard]] const ToolSearch& result() const { return result_; }

 private:
  void set_path(const std::string& value) {
    constexpr std::size_t max_directories = 64;
    std::vector<std::string> next;
    for (auto& directory : split(value, ':')) {
      if (next.size() >= max_directories) break;
      if (directory == "$PATH" || directory == "${PATH}")
        next.insert(next.end(), path_.begin(), path_.end());
      else
        next.push_back(std::move(directory));
    }
    path_ = std::move(next);
  }

  void check_tool(const std::string& tool) {
    result_.calls_tools = true;
    if (!result_.wrong_tool.empty()) return;
    std::string found = tool.starts_with('/') && host_.is_executable(tool) ? tool : "";
    for (const auto& directory : path_) {
      if (!found.empty() || tool.starts_with('/')) break;
      if (auto file = fmt::format("{}/{}", directory, tool); host_.is_executable(file)) found = std::move(file);
    }
    // Every compatible tool is a link to the program `relevo`.
    if (!found.empty() && file_name(host_.resolve(found)) == "relevo") return;
    result_.wrong_tool = tool;
    result_.found_at = found;
  }

  void follow_program(const std::string& program, std::size_t depth) {
    constexpr std::size_t max_depth = 2;  // a handler, and the script that a wrapper calls
    const auto name = file_name(program);
    if (name.starts_with("crm-fence-peer") || name.starts_with("crm-unfence-peer")) {
      result_.calls_fence_peer_script |= name.starts_with("crm-fence-peer");
      check_tool("cibadmin");
    }
    const bool is_first = depth == 0 && seen_.empty();
    if (depth >= max_depth || !seen_.insert(program).second) return;
    if (!host_.is_executable(program)) {
      if (is_first && !program.starts_with("/dev/")) result_.missing_program = program;
      return;
    }
    const auto script = host_.read(program).value_or("");
    if (!script.starts_with("#!")) return;
    const auto outer_path = path_;
    scan(script, depth + 1);
    path_ = outer_path;
  }

  const HostView& host_;
  std::vector<std::string> path_;
  std::set<std::string> seen_;
  ToolSearch result_;
};

}  // namespace

ToolSearch search_tools(const HostView& host, std::string_view command, std::string_view path) {
  ToolScanner scanner(host, path);
  scanner.scan(command, 0);
  return scanner.result();
}

}  // namespace relevo::doctor
