// Reads the cluster status for crm_mon, renders it in the selected format, and writes the output file.
#include "cli/mon/output.hpp"

#include <cerrno>
#include <cstdio>
#include <filesystem>

#include "cli/pacemaker/input.hpp"
#include "cli/view/json.hpp"
#include "cli/view/xml.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::mon {

Result<resmgr::Snapshot> read_snapshot(const Options& options) {
  if (!options.cib_file.empty()) {
    auto text = io::read_file(options.cib_file);
    if (!text) return pass(text.error());
    resmgr::Snapshot snapshot;
    snapshot.cib = std::move(*text);
    return snapshot;
  }
  auto client = resmgr::Client::connect(io::find_root(options.root).resmgr_socket());
  if (!client) return pass(client.error());
  return client->snapshot();
}

Result<view::ClusterView> view_of(const resmgr::Snapshot& snapshot, const Options& options) {
  const auto document = cib::Document::parse(snapshot.cib);
  if (!document) return pass(document.error());
  if (options.one_shot) view::announce_safe_mode(*document);
  auto cluster = view::build(*document, snapshot, io::local_now());
  if (cluster) view::select_only(*cluster, options.node, options.resource);
  // The XML output always has the whole fencing history, unless all fencing sections are excluded.
  const auto& text = options.text;
  if (cluster && !text.fences_failed && !text.fences_pending && !text.fences_succeeded) cluster->fences.clear();
  return cluster;
}

std::string text_of(const view::ClusterView& cluster, const Options& options) {
  switch (options.format) {
    case Format::xml:
      return view::to_xml(cluster, options.request);
    case Format::old_xml:
      return view::to_xml(cluster, options.request, view::XmlRoot::crm_mon);
    case Format::json:
      return view::to_json(cluster) + "\n";
    case Format::html: {
      const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(options.interval).count();
      return view::render_html(cluster, options.text, options.daemonize ? seconds : 0);
    }
    default:
      return view::render(cluster, options.text);
  }
}

Status write_page(const std::string& path, const std::string& text) {
  // Web servers and monitoring checks read this file under their own accounts.
  constexpr mode_t mode = 0666;
  // Replace only regular files. A device such as /dev/null, a pipe or a symbolic link is written in place.
  std::error_code error;
  const auto there = std::filesystem::symlink_status(path, error);
  if (std::filesystem::exists(there) && !std::filesystem::is_regular_file(there))
    return pacemaker::write_output(path, text, mode);
  const auto fresh = path + ".new";
  if (auto ok = pacemaker::write_output(fresh, text, mode); !ok) return ok;
  if (std::rename(fresh.c_str(), path.c_str()) == 0) return {};
  return fail("{}: cannot write: {}", path, io::errno_text(errno));
}

}  // namespace relevo::cli::mon
