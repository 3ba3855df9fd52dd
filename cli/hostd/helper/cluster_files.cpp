// Validates and stores the files that the original pcs client sends.
#include "cli/hostd/helper/cluster_files.hpp"

#include <filesystem>
#include <optional>

#include <nlohmann/json.hpp>

#include "cli/supervisor/preflight.hpp"
#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr std::size_t min_key_size = 32, max_key_size = 4096, max_known_hosts_size = 1U << 20;

Status check_content(ClusterFile file, const std::string& content, const std::string& path) {
  if (file == ClusterFile::key)
    return content.size() >= min_key_size && content.size() <= max_key_size
               ? Status{}
               : fail(ErrorKind::invalid, msg::hostd::key_size_invalid(min_key_size, max_key_size, content.size()));
  const auto read = config::parse_cluster_config(content, path);
  return read ? Status{} : Status(pass(read.error()));
}

/// Returns the `data_version` of a pcs `known-hosts` file, or nothing if the text is not such a file.
std::optional<std::uint64_t> known_hosts_version(const std::string& text) {
  const auto hosts = resmgr::read_json(text);
  if (!hosts || resmgr::number_of(*hosts, "format_version") != 1 || !hosts->contains("known_hosts") ||
      !(*hosts)["known_hosts"].is_object())
    return std::nullopt;
  return resmgr::number_of(*hosts, "data_version");
}

}  // namespace

std::string path_of(const io::Root& root, ClusterFile file) {
  const bool has_cluster_conf = io::file_exists(root.cluster_conf());
  if (file == ClusterFile::key) return has_cluster_conf ? root.authkey() : root.corosync_authkey();
  return has_cluster_conf ? root.cluster_conf() : root.corosync_conf();
}

Result<std::string> put_cluster_file(const io::Root& root, ClusterFile file, const std::string& content,
                                     bool may_replace) {
  const auto path = path_of(root, file);
  if (auto valid = check_content(file, content, path); !valid) return pass(valid.error());
  const bool exists = io::file_exists(path);
  if (exists) {
    const auto before = io::read_file(path, 1U << 20);
    if (before && *before == content) return "same_content";
    if (!may_replace) return "conflict";
  }
  const auto directory = std::filesystem::path(path).parent_path().string();
  if (auto made = io::make_directories(directory, 0755); !made) return pass(made.error());
  const auto written = io::write_file_durably(path, content, file == ClusterFile::key ? 0400 : 0644);
  if (!written) return pass(written.error());
  return exists ? "rewritten" : "written";
}

Status write_initial_cib(const io::Root& root, const std::string& cib) {
  if (cib.empty() || io::file_exists(root.cib_file())) return {};
  const auto directory = std::filesystem::path(root.cib_file()).parent_path().string();
  if (auto made = io::make_directories(directory, 0750); !made) return made;
  return io::write_file_durably(root.cib_file(), cib, 0600);
}

Result<PcsHosts> sync_pcs_known_hosts(const io::Root& root, const PcsHostsRequest& request) {
  const auto config = supervisor::check_config(root);
  if (!config || config->totem.cluster_name != request.cluster)
    return fail(msg::hostd::not_in_named_cluster(request.cluster));
  const auto directory = root.prefix + "/var/lib/pcsd", path = directory + "/known-hosts";
  const auto stored = io::read_file(path, max_known_hosts_size);
  if (!request.text) return PcsHosts{stored.value_or("")};
  const auto& text = *request.text;
  const auto version = known_hosts_version(text);
  if (!version || text.size() > max_known_hosts_size) return PcsHosts{.outcome = "error"};
  if (stored && *stored == text) return PcsHosts{.outcome = "accepted"};
  if (stored && *version <= known_hosts_version(*stored).value_or(0)) return PcsHosts{.outcome = "rejected"};
  auto written = io::make_directories(directory, 0700);
  if (written) written = io::write_file_durably(path, text, 0600);
  if (!written) log::write(Level::error, written.error().reason);
  return PcsHosts{.outcome = written ? "accepted" : "error"};
}

}  // namespace relevo::cli::hostd
