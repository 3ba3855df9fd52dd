// systemd reads the same file, but only when it starts the process.
#include "membership/witnessd/proxy_settings.hpp"

#include <initializer_list>
#include <utility>

#include "common/base/text.hpp"

namespace relevo::witness {
namespace {

/// Reads the lines `NAME=VALUE`. The value may be in quotes. A comment yields a name that nothing asks for.
std::map<std::string, std::string> parse_variables(std::string_view file) {
  std::map<std::string, std::string> variables;
  for (const auto& text : split(file, '\n')) {
    const std::string_view line = text;
    const auto equals = line.find('=');
    if (equals == std::string_view::npos) continue;
    auto value = trim(line.substr(equals + 1));
    if (value.size() >= 2 && value.front() == value.back() && (value.front() == '"' || value.front() == '\''))
      value = value.substr(1, value.size() - 2);
    variables[std::string(trim(line.substr(0, equals)))] = value;
  }
  return variables;
}

}  // namespace

ProxySettings::ProxySettings(std::string_view file, std::function<const char*(const char*)> environment)
    : at_start_(parse_variables(file)), environment_(std::move(environment)) {}

http::Proxy ProxySettings::select(std::string_view url, std::string_view file) const {
  auto current = parse_variables(file);
  const auto first_of = [&](std::initializer_list<const char*> names) {
    for (const char* name : names) {
      // The environment has systemd's reading of the file. It is out of date once the line has changed or is gone.
      const bool has_changed = current[name] != (at_start_.contains(name) ? at_start_.at(name) : "");
      const char* inherited = has_changed ? nullptr : environment_(name);
      if (std::string value = inherited != nullptr ? inherited : current[name]; !value.empty()) return value;
    }
    return std::string();
  };
  return {.url = url.starts_with("https:") ? first_of({"https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"})
                                           : first_of({"http_proxy", "all_proxy", "ALL_PROXY"}),
          .exceptions = first_of({"no_proxy", "NO_PROXY"})};
}

}  // namespace relevo::witness
