// The import reads each node's included files from that node's copy, and never from another node's files.
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>

#include "cli/import/keepalived/import.hpp"
#include "common/message/codes/keepalived.hpp"

namespace relevo::cli::keepalived {
namespace {

/// A directory with the files of the local node in `n1`, and a copy of another node's files in `n2`.
struct CopiedFiles {
  CopiedFiles() { put("n1/role.conf", "router_id one"); }
  ~CopiedFiles() { std::filesystem::remove_all(top); }
  CopiedFiles(const CopiedFiles&) = delete;
  CopiedFiles& operator=(const CopiedFiles&) = delete;

  void put(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories((top / name).parent_path());
    std::ofstream(top / name) << text << '\n';
  }
  /// Returns the configuration of the other node, if both main files have this line.
  [[nodiscard]] Configuration read(const std::string& line, const std::string& main = "n2/keepalived.conf") const {
    for (const auto& name : {std::string("n1/keepalived.conf"), main}) put(name, "global_defs {\n" + line + "\n}");
    return read_node_configs({{top / "n1/keepalived.conf", "n1", true}, {top / main, "n2", false}}).at(1);
  }
  std::filesystem::path top = std::filesystem::temp_directory_path() / fmt::format("relevo-copies-{}", ::getpid());
};

bool has_finding(const Configuration& configuration, MessageId id) {
  return std::ranges::any_of(configuration.findings.list(), [&](const Finding& one) { return one.message.is(id); });
}

TEST_CASE("keepalived: another node's includes are read from its copy", "[keepalived]") {
  const CopiedFiles files;
  files.put("n2/role.conf", "router_id two");
  files.put("n2/conf.d/nested.conf", "include ../role.conf");
  files.put("n2/opt/vrrp/a.conf", "include b.inc");
  files.put("n2/opt/vrrp/b.inc", "include /etc/keepalived/role.conf");
  files.put("n2/etc/vrrp/role.conf", "router_id two");
  for (const std::string keyword : {"include", "includer", "includem", "includew", "includeb", "includea"})
    for (const auto& path : std::vector<std::string>{
             "role.conf", "/etc/keepalived/role.conf", "/etc/keepalived/ro*.conf", "${_PWD}/role.conf",
             "/etc/keepalived/*/nested.conf", "../keepalived/role.conf", "/etc/x/../keepalived/role.conf",
             "/opt/vrrp/*.conf", "../vrrp/role.conf", files.top / "n1/role.conf"}) {
      INFO(keyword << ' ' << path);
      const auto read = files.read(keyword + " " + path);
      CHECK(read.router_id == "two");
      CHECK(read.findings.list().empty());
    }
}

TEST_CASE("keepalived: a copy may keep the full paths", "[keepalived]") {
  const CopiedFiles files;
  files.put("n2/etc/vrrp/role.conf", "router_id two");
  for (const std::string path : {"/etc/vrrp/role.conf", "../vrrp/role.conf"})
    CHECK(files.read("include " + path, "n2/etc/keepalived/keepalived.conf").router_id == "two");
}

TEST_CASE("keepalived: a file of this host never replaces one that was not copied", "[keepalived]") {
  const CopiedFiles files;
  files.put("elsewhere/role.conf", "router_id one");
  for (const auto& path :
       std::vector<std::string>{"../n1/role.conf", files.top / "n1/role.conf", files.top / "elsewhere/*.conf"}) {
    INFO(path);
    const auto read = files.read("include " + path);
    CHECK(read.router_id.empty());
    CHECK(read.findings.has_errors());
    CHECK(has_finding(read, msg::keepalived::include_not_copied));
  }
  CHECK(files.read("include /nowhere/*.conf").missing_includes.at(0).pattern == "/nowhere/*.conf");
  CHECK(files.read("include conf.d/*").missing_includes.at(0).pattern == "/etc/keepalived/conf.d/*");
  std::filesystem::create_symlink(files.top / "n1/role.conf", files.top / "n2/role.conf");
  CHECK(has_finding(files.read("include role.conf"), msg::keepalived::include_leaves_copy));
}

TEST_CASE("keepalived: an included file that two nodes share is reported", "[keepalived]") {
  const CopiedFiles files;
  CHECK(has_finding(files.read("include role.conf", "n1/other.conf"), msg::keepalived::include_shared));
  CHECK(has_finding(files.read("include /etc/keepalived/role.conf", "n1/other.conf"),
                    msg::keepalived::include_not_copied));
}

TEST_CASE("keepalived: the directory variable of another node does not name the copy", "[keepalived]") {
  CHECK(CopiedFiles().read("router_id ${_PWD}").router_id == "/etc/keepalived");
}

}  // namespace
}  // namespace relevo::cli::keepalived
