// Maps the include patterns of a node to files on this host.
#include "cli/import/keepalived/included_files.hpp"

#include <algorithm>
#include <array>

#include "cli/support/glob.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/keepalived.hpp"
#include "common/script_scan/scan.hpp"

namespace relevo::cli::keepalived {
namespace {

namespace fs = std::filesystem;

/// Source: keepalived(8), --use-file.
constexpr std::array system_directories{"/etc/keepalived", "/usr/local/etc/keepalived"};

fs::path real_path(const fs::path& path) {
  std::error_code ignored;
  const auto real = fs::weakly_canonical(fs::absolute(path, ignored), ignored);
  return real.has_filename() ? real : real.parent_path();
}

fs::path directory_of(const std::string& file) { return real_path(fs::path(file).parent_path() / "."); }

bool is_within(const fs::path& path, const fs::path& directory) {
  return std::mismatch(directory.begin(), directory.end(), path.begin(), path.end()).first == directory.end();
}

/// Returns the pattern for `name` below `directory`. Only `name` may contain wildcards.
std::string pattern_below(const fs::path& directory, const fs::path& name) {
  return (fs::path(escape_glob(directory.string())) / name).string();
}

std::vector<std::string> matching_files(const std::string& pattern, const std::string& name) {
  auto paths = glob_paths(pattern);
  std::error_code ignored;
  if (name.find_first_of("*?[") != std::string::npos)
    std::erase_if(paths, [&](const auto& path) { return fs::is_directory(path, ignored); });
  return paths;
}

Result<SourceFile> read_source(const std::string& path) {
  std::error_code problem;
  if (!fs::exists(path, problem)) return fail(ErrorKind::not_found, msg::keepalived::file_missing(path));
  if (!fs::is_regular_file(path, problem)) return fail(ErrorKind::invalid, msg::keepalived::not_regular_file(path));
  auto text = io::read_file(path, max_file_size);
  if (!text) return pass(text.error());
  return SourceFile{path, std::move(*text)};
}

}  // namespace

bool is_in_system_directory(const std::string& path) {
  return std::ranges::any_of(system_directories, [&](const char* one) { return real_path(one) == directory_of(path); });
}

NodeFileReader::NodeFileReader(const std::vector<ConfigSource>& sources, std::size_t index)
    : source_(sources[index]), directory_(directory_of(source_.path)), top_(directory_) {
  origins_.assign(system_directories.begin(), system_directories.end());
  if (directory_.string().ends_with(system_directories[1])) std::swap(origins_[0], origins_[1]);
  std::vector<Path> foreign;
  foreign.reserve(origins_.size() + sources.size());
  for (const auto& origin : origins_) foreign.push_back(real_path(origin));
  for (const auto& other : sources) {
    if (&other == &sources[index]) continue;
    foreign.push_back(directory_of(other.path));
    is_shared_ |= foreign.back() == directory_;
    // The nodes of a cluster usually keep their files in the same place.
    if (other.is_local) origins_.push_back(foreign.back());
  }
  const auto has_foreign_files = [&](const Path& directory) {
    return std::ranges::any_of(foreign,
                               [&](const Path& one) { return is_within(one, directory) || is_within(directory, one); });
  };
  while (top_.has_relative_path() && !has_foreign_files(top_.parent_path())) top_ = top_.parent_path();
  directory_on_node_[source_.path] = source_.is_local ? directory_ : origins_.front();
}

Result<SourceFile> NodeFileReader::read_main() {
  auto file = read_source(source_.path);
  if (file) file->directory = directory_on_node_.at(source_.path);
  return file;
}

bool NodeFileReader::is_in_copy(const Path& path) const {
  if (is_in_system_directory(source_.path)) return false;
  const auto real = real_path(path);
  // A copy in / or /etc contains this host's own directory.
  const auto is_own = [&](const char* one) {
    return is_within(real, real_path(one)) && !is_within(directory_, real_path(one));
  };
  return is_within(real, top_) && std::ranges::none_of(system_directories, is_own);
}

/// Returns the places where the copy can have the files, starting with the most specific one.
std::vector<std::string> NodeFileReader::patterns_in_copy(const std::string& name, const std::string& from) const {
  std::vector<std::string> patterns;
  const auto on_node = (directory_on_node_.at(from) / name).lexically_normal();
  // With enough `..`, a path leads to the same place as on the node. The file there belongs to this host.
  if (const auto here = (directory_of(from) / name).lexically_normal();
      !name.starts_with('/') && here != on_node && is_in_copy(here.parent_path()))
    patterns.push_back(pattern_below(Path(from).parent_path(), name));
  // In a shared directory, nothing shows to which node a file belongs.
  if (is_shared_ || is_in_system_directory(source_.path)) return patterns;
  for (auto root = directory_; is_within(root, top_) && root.has_relative_path(); root = root.parent_path())
    patterns.push_back(pattern_below(root, on_node.relative_path()));
  const auto first_mirror = name.starts_with('/') || patterns.empty() ? 0 : 1;
  for (const auto& origin : origins_)
    if (is_within(on_node, origin))
      patterns.insert(patterns.begin() + first_mirror, pattern_below(directory_, on_node.lexically_relative(origin)));
  return patterns;
}

std::vector<std::string> NodeFileReader::find_scripts(const std::string& pattern) const {
  if (source_.is_local) return script_scan::regular_files(pattern);
  for (const auto& in_copy : patterns_in_copy(pattern, source_.path)) {
    auto paths = script_scan::regular_files(in_copy);
    std::erase_if(paths, [this](const std::string& path) { return !is_in_copy(path); });
    if (!paths.empty()) return paths;
  }
  return {};
}

std::optional<std::string> NodeFileReader::read_script(const std::string& path) const {
  const auto paths = find_scripts(escape_glob(path));
  if (paths.empty()) return std::nullopt;
  auto text = io::read_file(paths.front(), max_file_size);
  // A compiled program has no commands to read.
  return text && text->find('\0') == std::string::npos ? std::move(*text) : std::string();
}

std::string NodeFileReader::in_system_directory(const std::string& path) const {
  if (!source_.is_local || !is_within(path, directory_)) return path;
  return (origins_.front() / Path(path).lexically_relative(directory_)).string();
}

Result<std::vector<SourceFile>> NodeFileReader::read_included(const std::string& name, const std::string& from) {
  const auto on_node = (directory_on_node_.at(from) / name).lexically_normal();
  const auto as_written = pattern_below(Path(from).parent_path(), name);
  if (source_.is_local) return read_all(matching_files(as_written, name), {});

  const auto patterns = patterns_in_copy(name, from);
  for (const auto& pattern : patterns) {
    const auto paths = matching_files(pattern, name);
    for (const auto& path : paths)
      if (!is_in_copy(path))
        return fail(ErrorKind::invalid, msg::keepalived::include_leaves_copy(path, real_path(path).string()));
    if (!paths.empty()) return read_all(paths, on_node.parent_path());
  }
  const bool is_ordinary = std::ranges::count(patterns, as_written) != 0 && !name.starts_with('/');
  const bool is_empty_directory =
      name.find_first_of("*?[") != std::string::npos && std::ranges::any_of(patterns, [](const auto& pattern) {
        return !glob_paths(Path(pattern).parent_path().string() + "/").empty();
      });
  // If this host has such a file, the other node very likely has one too, and the import would be wrong without it.
  const bool exists_here = !matching_files(as_written, name).empty();
  if (is_ordinary || (is_empty_directory && !exists_here)) return std::vector<SourceFile>();
  return fail(exists_here && !is_empty_directory ? ErrorKind::invalid : ErrorKind::not_found,
              msg::keepalived::include_not_copied(on_node.string(), source_.path));
}

Result<std::vector<SourceFile>> NodeFileReader::read_all(const std::vector<std::string>& paths,
                                                         const Path& directory_on_node) {
  std::vector<SourceFile> files;
  for (const auto& path : paths) {
    auto file = read_source(path);
    if (!file) return pass(file.error());
    auto directory = source_.is_local ? directory_of(path) : directory_on_node;
    // The copy shows which directory a wildcard has matched.
    if (!source_.is_local && directory.string().find_first_of("*?[{") != std::string::npos) {
      auto parts = std::vector<Path>(directory.begin(), directory.end());
      auto matched = directory_of(path);
      for (auto part = parts.rbegin(); part != parts.rend(); ++part, matched = matched.parent_path())
        if (part->string().find_first_of("*?[{") != std::string::npos) *part = matched.filename();
      directory.clear();
      for (const auto& part : parts) directory /= part;
    }
    file->directory = directory_on_node_[path] = directory;
    included_.push_back(real_path(path));
    files.push_back(std::move(*file));
  }
  return files;
}

}  // namespace relevo::cli::keepalived
