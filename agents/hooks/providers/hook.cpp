// The formats of a hook's cache and errors.
#include "agents/hooks/providers/hook.hpp"

#include "common/base/text.hpp"

namespace relevo::hooks {

Cache parse_cache(std::string_view text) {
  const auto fields = words(text);
  if (fields.size() != 4) return {};
  const auto number = [&](std::size_t index) { return parse_uint(fields[index]).value_or(0); };
  return {number(0), number(1), number(2), number(3) != 0};
}

std::string cache_text(const Cache& cache) {
  return fmt::format("{} {} {} {:d}\n", cache.server, cache.floating_ip, cache.alias_network, cache.many_servers);
}

bool is_permanent(const Error& error) {
  return error.kind == ErrorKind::invalid || error.kind == ErrorKind::not_found ||
         error.kind == ErrorKind::permission || error.kind == ErrorKind::unsupported;
}

std::string printable_reason(const Error& error, std::string_view token) {
  const auto clean = [&](std::string_view text) {
    std::string line;
    while (!text.empty() && line.size() < 200) {
      if (!token.empty() && text.starts_with(token)) {
        line += "***";
        text.remove_prefix(token.size());
      } else {
        line += text.front() >= ' ' && text.front() <= '~' ? text.front() : ' ';
        text.remove_prefix(1);
      }
    }
    return line;
  };
  return error.reason.map_verbatim(clean).text();
}

}  // namespace relevo::hooks
