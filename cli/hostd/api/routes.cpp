// The route lookup of the HTTP API, and the parsers for request targets and JSON bodies.
#include "cli/hostd/api/routes.hpp"

#include <algorithm>
#include <set>

#include <nlohmann/json.hpp>

#include "common/base/text.hpp"
#include "common/message/codes/api.hpp"

namespace relevo::cli::hostd::api {
namespace {

int hex_digit(char c) {
  if (c >= '0' && c <= '9') return c - '0';
  if (c >= 'a' && c <= 'f') return c - 'a' + 10;
  if (c >= 'A' && c <= 'F') return c - 'A' + 10;
  return -1;
}

Result<std::string> unescaped(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      out += text[i];
      continue;
    }
    const int high = i + 2 < text.size() ? hex_digit(text[i + 1]) : -1;
    const int low = i + 2 < text.size() ? hex_digit(text[i + 2]) : -1;
    if (high < 0 || low < 0) return fail(ErrorKind::invalid, msg::api::request_escape_invalid());
    out += static_cast<char>(high * 16 + low);
    i += 2;
  }
  return out;
}

}  // namespace

std::string_view Target::value(std::string_view name) const {
  const auto found = std::find_if(query.begin(), query.end(), [&](const auto& pair) { return pair.first == name; });
  return found == query.end() ? std::string_view() : std::string_view(found->second);
}

Result<Target> read_target(std::string_view text) {
  const auto question = std::min(text.find('?'), text.size());
  auto path = unescaped(text.substr(0, question));
  if (!path) return pass(path.error());
  Target target{std::move(*path), {}};
  if (question + 1 < text.size())
    for (const auto& pair : split(text.substr(question + 1), '&')) {
      const auto equals = std::min(pair.find('='), pair.size());
      auto name = unescaped(pair.substr(0, equals));
      auto value = unescaped(equals < pair.size() ? pair.substr(equals + 1) : "");
      if (!name) return pass(name.error());
      if (!value) return pass(value.error());
      target.query.emplace_back(std::move(*name), std::move(*value));
    }
  return target;
}

RouteMatch find_route(std::string_view method, std::string_view path) {
  RouteMatch found;
  if (!path.starts_with(api_prefix)) return found;
  path.remove_prefix(api_prefix.size());
  for (const auto& route : routes()) {
    const bool has_name = route.path.ends_with('/');
    if (has_name ? !path.starts_with(route.path) || path.size() == route.path.size() : path != route.path) continue;
    found.name = has_name ? path.substr(route.path.size()) : std::string_view();
    if (route.method == method) {
      found.route = &route;
      return found;
    }
    found.allowed += found.allowed.empty() ? "" : ", ";
    found.allowed += route.method;
  }
  return found;
}

Result<nlohmann::json> read_body(std::string_view text) {
  using nlohmann::json;
  constexpr int max_depth = 32;
  // Parsed JSON takes up to a hundred times the memory of its text. No request of the web UI comes near this size.
  constexpr std::size_t max_size = 128U << 10;
  if (text.size() > max_size) return fail(ErrorKind::invalid, msg::api::request_too_long(max_size));
  if (trim(text).empty()) return json::object();
  bool too_deep = false, has_duplicate = false;
  std::vector<std::set<std::string>> names;  // the member names of each object that is still open
  const auto check_event = [&](int depth, json::parse_event_t event, json& parsed) {
    if (depth >= max_depth) too_deep = true;
    if (event == json::parse_event_t::object_start) names.emplace_back();
    if (event == json::parse_event_t::object_end && !names.empty()) names.pop_back();
    if (event == json::parse_event_t::key && !names.empty())
      has_duplicate = !names.back().insert(parsed.get<std::string>()).second || has_duplicate;
    return !too_deep;
  };
  auto value = json::parse(text, check_event, false);
  if (too_deep) return fail(ErrorKind::invalid, msg::api::request_too_deep(max_depth));
  if (has_duplicate) return fail(ErrorKind::invalid, msg::api::request_duplicate_key());
  if (!value.is_object()) return fail(ErrorKind::invalid, msg::api::request_not_an_object());
  return value;
}

Status check_members(const nlohmann::json& body, std::span<const std::string_view> known) {
  for (const auto& [name, value] : body.items())
    if (std::find(known.begin(), known.end(), name) == known.end())
      return fail(ErrorKind::invalid, msg::api::request_member_unknown(name));
  return {};
}

}  // namespace relevo::cli::hostd::api
