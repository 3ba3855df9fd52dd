// Tests for the installation of cluster files that a pcs client sends. Each file must be validated first, and must be
// written only to its fixed path.
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>

#include "cli/hostd/helper/cluster_files.hpp"
#include "common/io/file.hpp"

using namespace relevo;
using cli::hostd::ClusterFile;
using cli::hostd::put_cluster_file;
namespace fs = std::filesystem;

namespace {

const std::string config_a =
    "totem {\n version: 2\n cluster_name: a\n}\nnodelist {\n node {\n  ring0_addr: 10.0.0.1\n  name: n\n  nodeid: 1\n "
    "}\n}\n";
const std::string config_b = "# another\n" + config_a;

struct Disk {
  io::Root root{(fs::temp_directory_path() / ("relevo-files-" + std::to_string(::getpid()))).string()};
  ~Disk() {
    std::error_code ignored;
    fs::remove_all(root.prefix, ignored);
  }
  [[nodiscard]] std::string text() const { return io::read_file(root.corosync_conf()).value_or("none"); }
};

}  // namespace

TEST_CASE("cluster files: a write reports its outcome and replaces different content only on request",
          "[hostd_compat]") {
  const Disk disk;
  CHECK(put_cluster_file(disk.root, ClusterFile::config, config_a, false) == "written");
  CHECK(put_cluster_file(disk.root, ClusterFile::config, config_a, false) == "same_content");
  CHECK(put_cluster_file(disk.root, ClusterFile::config, config_b, false) == "conflict");
  CHECK(disk.text() == config_a);
  CHECK(put_cluster_file(disk.root, ClusterFile::config, config_b, true) == "rewritten");
  CHECK(disk.text() == config_b);
}

TEST_CASE("cluster files: an invalid configuration or a short key is rejected, and a valid key gets mode 0400",
          "[hostd_compat]") {
  const Disk disk;
  REQUIRE(put_cluster_file(disk.root, ClusterFile::config, config_a, false));
  CHECK_FALSE(put_cluster_file(disk.root, ClusterFile::config, "totem {", true));
  CHECK(disk.text() == config_a);
  CHECK_FALSE(put_cluster_file(disk.root, ClusterFile::key, std::string(31, 'k'), true));
  CHECK(put_cluster_file(disk.root, ClusterFile::key, std::string(32, 'k'), true) == "written");
  const auto mode = fs::status(disk.root.corosync_authkey()).permissions();
  CHECK(mode == fs::perms::owner_read);
}

TEST_CASE("cluster files: a symbolic link at the destination is replaced, not followed", "[hostd_compat]") {
  const Disk disk;
  const auto elsewhere = disk.root.prefix + "/elsewhere";
  fs::create_directories(fs::path(disk.root.corosync_conf()).parent_path());
  REQUIRE(io::write_file_durably(elsewhere, "precious", 0644));
  fs::create_symlink(elsewhere, disk.root.corosync_conf());
  CHECK(put_cluster_file(disk.root, ClusterFile::config, config_a, true) == "rewritten");
  CHECK(io::read_file(elsewhere) == "precious");
  CHECK(disk.text() == config_a);
}

TEST_CASE("cluster files: the initial CIB does not overwrite an existing CIB", "[hostd_compat]") {
  const Disk disk;
  REQUIRE(cli::hostd::write_initial_cib(disk.root, "<cib/>"));
  REQUIRE(cli::hostd::write_initial_cib(disk.root, "<cib epoch=\"1\"/>"));
  CHECK(io::read_file(disk.root.cib_file()) == "<cib/>");
}

TEST_CASE("cluster files: the pcs known-hosts file is replaced only by a newer version for the same cluster",
          "[hostd_compat]") {
  const Disk disk;
  const auto share = [&](const std::string& cluster, const std::string& text) {
    return cli::hostd::sync_pcs_known_hosts(disk.root, {cluster, text});
  };
  const auto hosts = [](int number, const std::string& name) {
    return nlohmann::json{{"format_version", 1}, {"data_version", number}, {"known_hosts", {{name, {{"token", "x"}}}}}}
        .dump();
  };
  CHECK_FALSE(share("a", hosts(1, "n")));
  REQUIRE(put_cluster_file(disk.root, ClusterFile::config, config_a, false));
  CHECK_FALSE(share("b", hosts(1, "n")));
  CHECK(share("a", hosts(1, "n")).value().outcome == "accepted");
  CHECK(share("a", hosts(1, "n")).value().outcome == "accepted");
  CHECK(share("a", hosts(1, "m")).value().outcome == "rejected");
  CHECK(share("a", "{\"data_version\": 9}").value().outcome == "error");
  CHECK(share("a", "no file").value().outcome == "error");
  CHECK(cli::hostd::sync_pcs_known_hosts(disk.root, {"a"}).value().text == hosts(1, "n"));
  CHECK(share("a", hosts(2, "m")).value().outcome == "accepted");
  const auto path = disk.root.prefix + "/var/lib/pcsd/known-hosts";
  CHECK(io::read_file(path) == hosts(2, "m"));
  CHECK(fs::status(path).permissions() == (fs::perms::owner_read | fs::perms::owner_write));
}
