// Validates and stores the files that the original pcs client sends.
#include "cli/hostd/cluster_files.hpp"

#include <filesystem>
#include <optional>

#include "cli/cluster/preflight.hpp"
#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr std::size_t shortest_key = 32, longest_key = 4096, longest_client_file = 1U << 20;

Status check_content(ClusterFile file, const std::string& content, const std::string& path) {
  if (file == ClusterFile::key)
    return content.size() >= shortest_key && content.size() <= longest_key
               ? Status{}
               : fail(ErrorKind::invalid, "a key has {} to {} bytes, not {}", shortest_key, longest_key,
                      content.size());
  const auto read = config::parse_cluster_config(content, path);
  return read ? Status{} : Status(pass(read.error()));
}

/// Returns the `data_version` of a pcs `known-hosts` file, or nothing if the text is not such a file.
std::optional<std::uint64_t> number_of_hosts(const std::string& text) {
  const auto hosts = resmgr::read_json(text);
  if (!hosts || resmgr::number_of(*hosts, "format_version") != 1 || !hosts->contains("known_hosts") ||
      !(*hosts)["known_hosts"].is_object())
    return std::nullopt;
  return resmgr::number_of(*hosts, "data_version");
}

}  // namespace

std::string path_of(const io::Root& root, ClusterFile file) {
  const bool is_ours = io::file_exists(root.cluster_conf());
  if (file == ClusterFile::key) return is_ours ? root.authkey() : root.corosync_authkey();
  return is_ours ? root.cluster_conf() : root.corosync_conf();
}

Result<std::string> put_cluster_file(const io::Root& root, ClusterFile file, const std::string& content,
                                     bool may_replace) {
  const auto path = path_of(root, file);
  if (auto good = check_content(file, content, path); !good) return pass(good.error());
  const bool is_there = io::file_exists(path);
  if (is_there) {
    const auto before = io::read_file(path, 1U << 20);
    if (before && *before == content) return "same_content";
    if (!may_replace) return "conflict";
  }
  const auto folder = std::filesystem::path(path).parent_path().string();
  if (auto made = io::make_directories(folder, 0755); !made) return pass(made.error());
  const auto written = io::write_file_durably(path, content, file == ClusterFile::key ? 0400 : 0644);
  if (!written) return pass(written.error());
  return is_there ? "rewritten" : "written";
}

Status put_first_cib(const io::Root& root, const std::string& cib) {
  if (cib.empty() || io::file_exists(root.cib_file())) return {};
  const auto folder = std::filesystem::path(root.cib_file()).parent_path().string();
  if (auto made = io::make_directories(folder, 0750); !made) return made;
  return io::write_file_durably(root.cib_file(), cib, 0600);
}

Reply share_client_hosts(const io::Root& root, const nlohmann::json& words) {
  const auto config = cluster::check_config(root);
  if (!config || config->totem.cluster_name != resmgr::text_of(words, "cluster"))
    return refuse(409, fmt::format("this host is not in the cluster '{}'", resmgr::text_of(words, "cluster")));
  const auto folder = root.prefix + "/var/lib/pcsd", path = folder + "/known-hosts";
  const auto there = io::read_file(path, longest_client_file);
  if (!words.contains("text")) return {200, {{"text", there.value_or("")}}};
  const auto text = resmgr::text_of(words, "text");
  const auto number = number_of_hosts(text);
  if (!number || text.size() > longest_client_file) return {200, {{"outcome", "error"}}};
  if (there && *there == text) return {200, {{"outcome", "accepted"}}};
  if (there && *number <= number_of_hosts(*there).value_or(0)) return {200, {{"outcome", "rejected"}}};
  auto written = io::make_directories(folder, 0700);
  if (written) written = io::write_file_durably(path, text, 0600);
  if (!written) log::write(Level::error, written.error().message);
  return {200, {{"outcome", written ? "accepted" : "error"}}};
}

}  // namespace relevo::cli::hostd
