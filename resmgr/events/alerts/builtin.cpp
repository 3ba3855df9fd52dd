// Reads the settings of a built-in alert, and validates its receiver.
#include "resmgr/events/alerts/builtin.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/base/url.hpp"
#include "common/message/codes/notifier.hpp"
#include "resmgr/events/alerts/calls.hpp"

namespace relevo::alerts {

std::string state_attribute(std::string_view alert) { return fmt::format("relevo-notifier-{}", alert); }

std::optional<Receiver> find_receiver(std::string_view alert, const cib::Document& cib, LocalTime now) {
  // The calls of a test have the enabled recipients, the options and the timeout, whatever the `select` filter says.
  auto calls = test_calls_for(alert, {}, cib, now);
  if (calls.empty() || !is_builtin(calls.front().program)) return std::nullopt;
  auto& first = calls.front();
  Receiver receiver{std::string(alert),
                    first.program == mail_path,
                    {},
                    first.environment[sender_option],
                    first.environment[url_option],
                    first.timeout};
  for (const auto& call : calls)
    if (!call.recipient.empty()) receiver.addresses.push_back(call.recipient);
  return receiver;
}

Status check_mail_address(std::string_view address) {
  constexpr std::size_t max_length = 254;
  const auto is_alphanumeric = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
  };
  const auto is_allowed = [&](char c) {
    return is_alphanumeric(c) || std::string_view("@.+-='").find(c) != std::string_view::npos;
  };
  if (!address.empty() && address.size() <= max_length && is_alphanumeric(address.front()) && !address.ends_with('@') &&
      std::ranges::all_of(address, is_allowed) && std::ranges::count(address, '@') <= 1)
    return {};
  return fail(ErrorKind::invalid, msg::notifier::invalid_address(address));
}

Status check_webhook_url(std::string_view url) {
  const auto parts = split_url(url);
  if ((url.starts_with("https://") || url.starts_with("http://")) && !parts.host.empty() &&
      std::ranges::none_of(url, [](unsigned char c) { return c <= ' ' || c == 127; }))
    return {};
  return fail(ErrorKind::invalid, msg::notifier::invalid_url());
}

}  // namespace relevo::alerts
