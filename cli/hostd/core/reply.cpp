// Builds error replies, and reads and validates the arguments of requests.
#include "cli/hostd/core/reply.hpp"

#include <algorithm>
#include <string_view>

#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {

std::string Reply::message() const {
  if (ok()) return {};
  const auto text = resmgr::text_of(object_of(body, "error"), "message");
  return text.empty() ? fmt::format("answer {}", status) : text;
}

std::string Reply::message_of(const std::string& host) const {
  auto text = message();
  return text.starts_with(host) ? text : host + ": " + text;
}

Reply error_reply(unsigned status, std::string message) {
  return {status, {{"error", {{"message", std::move(message)}}}}};
}

nlohmann::json object_of(const nlohmann::json& from, const char* name) {
  const auto found = from.is_object() ? from.find(name) : from.end();
  return found != from.end() && found->is_object() ? *found : nlohmann::json::object();
}

std::vector<std::string> texts_of(const nlohmann::json& list) {
  std::vector<std::string> out;
  if (list.is_array())
    for (const auto& item : list)
      if (item.is_string()) out.push_back(item.get<std::string>());
  return out;
}

bool is_host_name(const std::string& text) {
  return !text.empty() && text.size() <= 255 && text.front() != '-' &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                  std::string_view("-_.:").find(c) != std::string_view::npos;
         });
}

std::string invalid_host_name_message(const std::string& text) {
  return fmt::format("'{}' is no name of a host: letters, digits, '.', '-' and '_' make one", text);
}

}  // namespace relevo::cli::hostd
