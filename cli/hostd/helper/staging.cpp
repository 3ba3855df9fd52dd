// Stages and installs the files of a setup: config, key and cib. The file about.json is written last, and the others
// are valid only while it exists.
#include "cli/hostd/helper/staging.hpp"

#include <filesystem>
#include <nlohmann/json.hpp>

#include "common/config/cluster_config.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

namespace fs = std::filesystem;

Status write_setup_metadata(const std::string& file, const StagedSetup& setup) {
  return io::write_file_durably(
      file,
      resmgr::write_json(
          {{"id", setup.id}, {"from", setup.coordinator}, {"decided", setup.decided}, {"cleared", setup.cleared}}),
      0600);
}

}  // namespace

std::string Staging::path(const char* name) const { return root_.state_dir() + "/prepared/" + name; }

Status Staging::prepare(const StagedSetup& setup, const std::string& config, const std::string& key,
                        const std::string& cib) {
  const auto source = msg::hostd::new_configuration();
  if (auto read = config::parse_cluster_config(config, source.text()); !read)
    return fail(read.error().kind, read.error().reason.with_argument("file", source));
  if (const auto other = staged(); other && other->decided)
    return fail(ErrorKind::exists, msg::hostd::setup_in_progress());
  if (auto made = io::make_directories(path(""), 0700); !made) return made;
  std::error_code ignored;
  fs::remove(path("about.json"), ignored);  // invalidate the previous setup before overwriting its files
  if (auto written = io::write_file_durably(path("config"), config, 0644); !written) return written;
  if (auto written = io::write_file_durably(path("key"), key, 0400); !written) return written;
  if (auto written = io::write_file_durably(path("cib"), cib, 0600); !written) return written;
  return write_setup_metadata(path("about.json"), setup);
}

std::optional<StagedSetup> Staging::staged() const {
  const auto text = io::read_file(path("about.json"), 4096);
  if (!text) return std::nullopt;
  const auto json = resmgr::read_json(*text);
  if (!json || !json->is_object()) return std::nullopt;
  return StagedSetup{resmgr::text_of(*json, "id"), resmgr::text_of(*json, "from"), resmgr::flag_of(*json, "decided"),
                     resmgr::flag_of(*json, "cleared")};
}

Status Staging::install(StagedSetup setup, const std::function<Status()>& destroy_existing) {
  const auto key = io::read_file(path("key"), 1U << 20);
  const auto config = io::read_file(path("config"));
  const auto cib = io::read_file(path("cib"));
  if (!key) return pass(key.error());
  if (!config) return pass(config.error());
  // A retry must not destroy the files that it has installed, because that would replace the backup of the previous
  // cluster. The comparison alone is not sufficient: a node that rejoins receives the configuration that it had.
  const auto installed = io::read_file(root_.corosync_conf());
  if (!setup.cleared || !installed || *installed != *config) {
    if (auto cleared = destroy_existing(); !cleared) return cleared;
    setup.cleared = true;
    if (auto written = write_setup_metadata(path("about.json"), setup); !written) return written;
  }
  // Use Corosync's paths, where users of pcs expect the files.
  if (auto made = io::make_directories(fs::path(root_.corosync_conf()).parent_path().string(), 0755); !made)
    return made;
  if (auto written = io::write_file_durably(root_.corosync_authkey(), *key, 0400); !written) return written;
  if (auto written = io::write_file_durably(root_.corosync_conf(), *config, 0644); !written) return written;
  if (cib && !cib->empty()) {
    if (auto made = io::make_directories(fs::path(root_.cib_file()).parent_path().string(), 0750); !made) return made;
    if (auto written = io::write_file_durably(root_.cib_file(), *cib, 0600); !written) return written;
  }
  // Record the ID, so that a repeated commit succeeds after the staged files are gone.
  if (auto written = io::write_file_durably(path("last"), setup.id, 0600); !written) return written;
  std::error_code error;
  for (const auto* name : {"about.json", "key", "config", "cib"}) fs::remove(path(name), error);
  return {};
}

Status Staging::commit(const std::string& id, const std::function<Status()>& destroy_existing) {
  auto setup = staged();
  if (!setup || setup->id != id) {
    const auto last = io::read_file(path("last"), 4096);
    return last && *last == id ? Status{} : fail(ErrorKind::not_found, msg::hostd::setup_not_prepared());
  }
  // Record the decision before changing anything, so that recover() can complete the commit after a crash.
  setup->decided = true;
  if (auto written = write_setup_metadata(path("about.json"), *setup); !written) return written;
  return install(*setup, destroy_existing);
}

Status Staging::abort(const std::string& id) {
  const auto setup = staged();
  if (!setup || setup->id != id) return {};
  if (setup->decided) return fail(msg::hostd::setup_already_committed());
  std::error_code error;
  for (const auto* name : {"about.json", "key", "config", "cib"}) fs::remove(path(name), error);
  return {};
}

Status Staging::recover(const std::function<Status()>& destroy_existing) {
  const auto setup = staged();
  return setup && setup->decided ? install(*setup, destroy_existing) : Status{};
}

}  // namespace relevo::cli::hostd
