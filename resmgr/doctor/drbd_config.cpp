// A tolerant reader for drbd.conf. The output of `drbdadm dump` has the same syntax.
#include "resmgr/doctor/drbd_config.hpp"

#include <algorithm>
#include <set>
#include <string_view>

namespace relevo::doctor {
namespace {

/// Collects the settings of `common` and of one resource.
class DrbdReader {
 public:
  DrbdReader(const HostView& host, std::string resource) : host_(host), resource_(std::move(resource)) {}

  void read_file(const std::string& path) {
    constexpr std::size_t max_files = 2000, max_depth = 16;
    // As in drbdadm, a file is read only once, which also ends a cycle of includes.
    if (seen_.size() >= max_files || depth_ >= max_depth || !seen_.insert(host_.resolve(path)).second) return;
    ++depth_;
    read_text(host_.read(path).value_or(""), path.substr(0, path.rfind('/') + 1));
    --depth_;
  }

  void read_text(std::string_view text, const std::string& directory) {
    std::vector<std::string> statement;
    while (!text.empty()) {
      const char c = text.front();
      if (c == '#') {
        text.remove_prefix(std::min(text.find('\n'), text.size()));
      } else if (c == '"') {
        statement.push_back(take_quoted(text));
      } else if (const auto end = std::min(text.find_first_of(" \t\r\n{};\"#"), text.size()); end > 0) {
        statement.emplace_back(text.substr(0, end));
        text.remove_prefix(end);
      } else {
        text.remove_prefix(1);
        if (c == '{') open_section(statement);
        if (c == '}' && !sections_.empty()) sections_.pop_back();
        if (c == ';' && statement.size() >= 2) take_option(statement[0], statement[1], directory);
        if (c == '{' || c == '}' || c == ';') statement.clear();
      }
    }
  }

  [[nodiscard]] std::optional<DrbdSettings> settings() const {
    if (!is_defined_) return std::nullopt;
    DrbdSettings out;
    // A template file replaces the common section.
    for (const auto* layer : {has_template_ ? &template_ : &common_, &own_}) {
      if (!layer->fencing.empty()) out.fencing = layer->fencing;
      if (!layer->quorum.empty()) out.quorum = layer->quorum;
      for (const auto& [name, command] : layer->handlers) out.handlers[name] = command;
    }
    std::erase_if(out.handlers, [](const auto& handler) { return handler.second.empty(); });
    return out;
  }

 private:
  struct Section {
    std::string name;
    DrbdSettings* target;  ///< receives the options; null in a section that does not apply
  };

  static std::string take_quoted(std::string_view& text) {
    std::string word;
    std::size_t at = 1;
    for (; at < text.size() && text[at] != '"'; ++at) {
      const bool is_escape = text[at] == '\\' && at + 1 < text.size();
      if (is_escape) ++at;
      if (!is_escape || text[at] != '\n') word += text[at];
    }
    text.remove_prefix(std::min(at + 1, text.size()));
    return word;
  }

  void open_section(const std::vector<std::string>& words) {
    Section section{words.empty() ? "" : words[0], sections_.empty() ? nullptr : sections_.back().target};
    if (section.name == "skip") section.target = nullptr;
    if (sections_.empty() && section.name == "common") section.target = &common_;
    if (sections_.empty() && section.name == "resource" && words.size() > 1 && words[1] == resource_) {
      section.target = &own_;
      is_defined_ = true;
    }
    sections_.push_back(std::move(section));
  }

  void take_option(const std::string& name, const std::string& value, const std::string& directory) {
    auto* target = sections_.empty() ? nullptr : sections_.back().target;
    const auto path = value.starts_with('/') ? value : directory + value;
    if (name == "include" && (sections_.empty() || target != nullptr))
      for (const auto& file : host_.glob(path)) read_file(file);
    if (target == nullptr) return;
    if (name == "template-file" && target == &own_) {
      // The file has a `common` section, whose options apply only to this resource.
      has_template_ = true;
      sections_.push_back({name, &template_});
      read_file(path);
      if (!sections_.empty()) sections_.pop_back();
    } else if (sections_.back().name == "handlers") {
      target->handlers[name == "outdate-peer" ? "fence-peer" : name] = value;
    } else if (name == "fencing") {  // in `disk` with DRBD 8.4, and in `net` with DRBD 9
      target->fencing = value;
    } else if (name == "quorum") {
      target->quorum = value;
    }
  }

  const HostView& host_;
  std::string resource_;
  std::set<std::string> seen_;
  std::size_t depth_ = 0;
  std::vector<Section> sections_;
  DrbdSettings common_{"", "", {}}, template_{"", "", {}}, own_{"", "", {}};
  bool is_defined_ = false, has_template_ = false;
};

}  // namespace

std::optional<DrbdSettings> read_drbd_settings(const HostView& host, const std::string& path,
                                               const std::string& resource) {
  // Only the dump of all resources includes the common section.
  if (const auto dump = host.run("drbdadm", {"-c", path, "dump", "all"})) {
    DrbdReader reader(host, resource);
    reader.read_text(*dump, path.substr(0, path.rfind('/') + 1));
    if (auto settings = reader.settings()) return settings;
  }
  DrbdReader reader(host, resource);
  reader.read_file(path);
  return reader.settings();
}

}  // namespace relevo::doctor
