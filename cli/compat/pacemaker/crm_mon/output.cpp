// Builds the cluster status for crm_mon, renders it in the selected format, and writes the output file.
#include "cli/compat/pacemaker/crm_mon/output.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include "common/io/fd.hpp"
#include "common/message/codes/session.hpp"
#include "resmgr/status/json.hpp"
#include "resmgr/status/xml.hpp"

namespace relevo::cli::crm_mon {
namespace {

/// Opens `path` with the additional `flags` and writes `text`. If `old` is not null, the file gets its mode and, if
/// permitted, its owner and group. Otherwise the umask determines the mode of a new file.
Status write_status_file(const std::string& path, std::string_view text, int flags, const struct stat* old) {
  const auto error = [&path] { return fail(msg::session::write_failed(path, io::errno_text(errno))); };
  const io::Fd file(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | flags, old != nullptr ? 0600 : 0666));
  if (!file.valid()) return error();
  if (old != nullptr) {
    (void)!::fchown(file.get(), old->st_uid, old->st_gid);
    (void)::fchmod(file.get(), old->st_mode & 0777U);
  }
  while (!text.empty()) {
    const auto size = ::write(file.get(), text.data(), text.size());
    if (size < 0 && errno != EINTR) return error();
    if (size > 0) text.remove_prefix(static_cast<std::size_t>(size));
  }
  return {};
}

}  // namespace

reports::StatusFilter filter_of(const Options& options) {
  const auto& text = options.text;
  // The XML output always has the whole fencing history, unless all fencing sections are excluded.
  return {.node = options.node,
          .resource = options.resource,
          .fencing_history = text.fences_failed || text.fences_pending || text.fences_succeeded};
}

Result<status::ClusterView> view_of(const resmgr::Snapshot& snapshot, const Options& options) {
  return reports::build_status(snapshot, filter_of(options), options.one_shot);
}

std::string text_of(const status::ClusterView& cluster, const Options& options) {
  switch (options.format) {
    case Format::xml:
      return status::to_xml(cluster, options.request, status::XmlRoot::pacemaker_result, options.text,
                            options.api_release);
    case Format::old_xml:
      return status::to_xml(cluster, options.request, status::XmlRoot::crm_mon, options.text, options.api_release);
    case Format::none:
      return {};
    case Format::json:
      return status::to_json(cluster) + "\n";
    case Format::html: {
      const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(options.interval).count();
      return (options.cgi_header ? "Content-Type: text/html\n\n" : "") +
             status::render_html(cluster, options.text, options.daemonize ? seconds : 0, options.html);
    }
    default:
      return status::render(cluster, options.text);
  }
}

Status write_output_file(const std::string& path, const std::string& text) {
  // Replace only regular files. A device such as /dev/null, a pipe or a symbolic link is written in place.
  struct stat old{};
  const bool exists = ::lstat(path.c_str(), &old) == 0;
  if (exists && !S_ISREG(old.st_mode)) return write_status_file(path, text, O_TRUNC, nullptr);
  const auto temp_path = path + ".new";
  ::unlink(temp_path.c_str());
  if (auto ok = write_status_file(temp_path, text, O_EXCL, exists ? &old : nullptr); !ok) return ok;
  if (std::rename(temp_path.c_str(), path.c_str()) == 0) return {};
  return fail(msg::session::write_failed(path, io::errno_text(errno)));
}

}  // namespace relevo::cli::crm_mon
