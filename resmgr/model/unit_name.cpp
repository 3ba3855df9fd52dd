// Escapes a systemd unit name and adds the default suffix `.service`.
#include "resmgr/model/unit_name.hpp"

#include <fmt/format.h>

namespace relevo::model {

std::string full_unit_name(std::string_view name) {
  constexpr std::string_view valid = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789:-_.@\\";
  std::string unit;
  for (const char c : name)
    unit += valid.find(c) != std::string_view::npos ? std::string(1, c)
                                                    : fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
  for (const std::string_view suffix : {".service", ".socket", ".mount", ".automount", ".swap", ".timer", ".path",
                                        ".target", ".slice", ".scope", ".device"})
    if (unit.ends_with(suffix)) return unit;
  return unit + ".service";
}

}  // namespace relevo::model
