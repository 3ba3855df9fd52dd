// Validates orders, and writes the resource file. Source: drbd.conf(5) of DRBD 8.4.
#include "cli/plans/mirror/protocol.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/service.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/unit_name.hpp"

namespace relevo::cli::mirror {
namespace {

// The order is that of the enumeration.
constexpr std::array action_names{"survey",  "guard",     "initialize", "copy",    "commit",  "activate", "abandon",
                                  "replace", "configure", "disconnect", "discard", "connect", "force"};

/// Returns whether the text has only ASCII letters, digits and the characters in `others`, and is no option.
bool is_plain(std::string_view text, std::string_view others) {
  constexpr std::size_t max_length = 255;
  return !text.empty() && text.size() <= max_length && !text.starts_with('-') && std::ranges::all_of(text, [&](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           others.find(c) != std::string_view::npos;
  });
}

bool are_unit_members(const std::vector<std::string>& names) {
  return !names.empty() && std::ranges::all_of(names, [](const auto& name) {
    return model::can_be_member(name) && model::full_unit_name(name) == name;
  });
}

bool are_complete(const Settings& settings) {
  return is_plain(settings.id, "-") && is_plain(settings.secret, "") && settings.port != 0 &&
         settings.addresses.size() == 2 && std::ranges::all_of(settings.addresses, [](const auto& one) {
           return is_plain(one.first, "._-") && parse_ip(one.second).has_value() &&
                  one.second.find('%') == std::string::npos;
         });
}

}  // namespace

std::optional<takeover::DrbdState> Survey::state() const {
  const auto states = takeover::decode_drbd_states(drbd);
  return states.empty() ? std::nullopt : std::optional(states.begin()->second);
}

nlohmann::json to_wire(Action action) { return action_names.at(static_cast<std::size_t>(action)); }

void from_wire(const nlohmann::json& in, Action& out) {
  out = static_cast<Action>(std::ranges::find(action_names, hostd::decode<std::string>(in)) - action_names.begin());
}

std::string resource_path(const std::string& name) { return "/etc/drbd.d/" + name + ".res"; }

std::string record_path(const std::string& name) { return "/etc/drbd.d/" + name + ".relevo"; }

bool is_plain_path(const std::string& path) {
  return path.starts_with('/') && !path.ends_with('/') && is_plain(path, "/._-:+@=") &&
         (path + "/").find("/../") == std::string::npos;
}

bool is_resource_name(std::string_view name) {
  constexpr std::size_t max_length = 63;
  // drbdadm gives these names another meaning.
  return is_plain(name, "._-") && name.size() <= max_length && !name.starts_with('.') && name != "all" &&
         !name.starts_with("minor-") && !name.starts_with("drbd");
}

Status check_syntax(const Order& order) {
  const bool needs_device =
      order.action == Action::initialize || order.action == Action::replace || !order.device.empty();
  const bool needs_settings = order.action == Action::initialize || order.action == Action::replace ||
                              order.action == Action::configure || order.action == Action::activate;
  const bool is_valid = static_cast<std::size_t>(order.action) < action_names.size() && is_resource_name(order.name) &&
                        is_plain_path(order.settings.directory) && std::ranges::all_of(order.units, are_unit_members) &&
                        (!needs_device || (is_plain_path(order.device) && order.device.starts_with("/dev/"))) &&
                        (!needs_settings || are_complete(order.settings));
  return is_valid ? Status() : fail(ErrorKind::invalid, msg::service::message_unreadable());
}

std::string resource_text(const std::string& name, const Record& record, const std::string& tools) {
  const auto& settings = record.settings;
  // The handlers need the mirror's resource in the CIB. Until that can exist, a lost peer would block the copy forever.
  // Without the timeouts, the handler gives up before a late fence, and the writes stay blocked after it.
  auto text = fmt::format(
      R"(# 'relevo service --mirror' has written this file, and rewrites it when a disk or a node is replaced.
resource "{0}" {{
  volume 0 {{
    device minor {1};
    disk "{2}";
    meta-disk internal;
  }}
  net {{
    protocol C;
    cram-hmac-alg sha256;
    shared-secret "{3}";
    after-sb-0pri disconnect;
    after-sb-1pri disconnect;
    after-sb-2pri disconnect;
  }}
  disk {{
    fencing {4};
    on-io-error detach;
    c-fill-target 1M;
    c-min-rate 4M;
  }}
  handlers {{
    fence-peer "PATH={5}:$PATH /usr/lib/drbd/crm-fence-peer.sh --timeout 100000000 --dc-timeout 100000000";
    unfence-peer "PATH={5}:$PATH /usr/lib/drbd/crm-unfence-peer.sh";
    after-resync-target "PATH={5}:$PATH /usr/lib/drbd/crm-unfence-peer.sh";
  }}
)",
      name, settings.minor, record.device, settings.secret, record.is_in_use ? "resource-and-stonith" : "dont-care",
      tools);
  for (const auto& [node, address] : settings.addresses)
    text += fmt::format("  on \"{}\" {{ address {}:{}; }}\n", node,
                        address.find(':') == std::string::npos ? address : "ipv6 [" + address + "]", settings.port);
  return text + "}\n";
}

}  // namespace relevo::cli::mirror
