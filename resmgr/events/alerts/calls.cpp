// Evaluates the `alerts` section of the CIB, and formats the CRM_alert_* variables.
#include "resmgr/events/alerts/calls.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/events/alerts/builtin.hpp"
#include "resmgr/model/comparison_attributes.hpp"
#include "resmgr/model/file_sync_attributes.hpp"
#include "resmgr/model/mirror_attributes.hpp"
#include "resmgr/model/pacemaker_version.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"

namespace relevo::alerts {
namespace {

constexpr auto default_timeout = std::chrono::seconds(30);
constexpr std::string_view default_format = "%H:%M:%S.%06N";

using Pairs = std::vector<scheduler::Attribute>;

/// Sets CRM_alert_NAME. Also sets CRM_notify_NAME, which scripts written for ClusterMon expect.
void set_variable(Call& call, const std::string& name, const std::string& value) {
  call.environment["CRM_alert_" + name] = value;
  call.environment["CRM_notify_" + name] = value;
}

std::string_view kind_name(Kind kind) {
  constexpr std::string_view names[] = {"node", "fencing", "resource", "attribute"};
  return names[static_cast<std::size_t>(kind)];
}

/// Returns whether the alert's `select` filter accepts the event.
/// Without a filter, or with an empty one, all events except attribute changes are accepted.
/// A problem with the witness, a certificate or a mirror is an attribute too. It can spoil a failover, so it needs no
/// filter.
bool selects(const pugi::xml_node& alert, const Event& event) {
  const auto select = alert.child("select");
  if (!xml::first_element(select))
    return event.kind != Kind::attribute || event.variables.at("attribute_name") == cib::witness_notice ||
           event.variables.at("attribute_name") == model::certificate_alert_attribute ||
           event.variables.at("attribute_name") == model::mirror_alert_attribute ||
           event.variables.at("attribute_name") == model::renewal_alert_attribute;
  constexpr const char* elements[] = {"select_nodes", "select_fencing", "select_resources", "select_attributes"};
  const auto wanted = select.child(elements[static_cast<std::size_t>(event.kind)]);
  if (event.kind != Kind::attribute || !wanted.child("attribute")) return !wanted.empty();
  const auto is_selected = [&](const pugi::xml_node& one) {
    return one.name() == std::string_view("attribute") &&
           xml::attribute_or(one, "name") == event.variables.at("attribute_name");
  };
  return !wanted.find_child(is_selected).empty();
}

/// Builds calls from the meta attributes and instance attributes of alerts and recipients.
class CallBuilder {
 public:
  CallBuilder(const cib::Document& cib, LocalTime now) : sets_(cib.configuration(), now.at, now.utc_offset, nullptr) {}

  [[nodiscard]] bool is_enabled(const pugi::xml_node& owner) {
    const auto meta = pairs({owner}, "meta_attributes");
    return parse_bool(scheduler::value_of(meta, "enabled").value_or("true")).value_or(true);
  }

  void add(const pugi::xml_node& alert, const Event& event, std::vector<Call>& calls) {
    if (!is_enabled(alert)) return;
    if (!alert.child("recipient")) return calls.push_back(call(alert, {}, event));
    for (const auto& recipient : alert.children("recipient"))
      if (is_enabled(recipient)) calls.push_back(call(alert, recipient, event));
  }

 private:
  /// Collects the attribute sets called `name`. An earlier owner takes precedence, whatever the scores of the sets.
  Pairs pairs(std::initializer_list<pugi::xml_node> owners, const char* name) {
    Pairs found;
    for (const auto& owner : owners) sets_.collect({owner}, name, {}, found);
    return found;
  }

  Call call(const pugi::xml_node& alert, const pugi::xml_node& recipient, const Event& event) {
    Call call;
    call.alert = xml::attribute_or(alert, "id");
    call.program = xml::attribute_or(alert, "path");
    const auto meta = pairs({recipient, alert}, "meta_attributes");
    call.timeout = parse_duration(scheduler::value_of(meta, "timeout").value_or("")).value_or(default_timeout);
    if (call.timeout.count() == 0) call.timeout = default_timeout;
    call.timestamp_format = scheduler::value_of(meta, "timestamp-format").value_or(default_format);
    for (const auto& [name, value] : pairs({recipient, alert}, "instance_attributes"))
      if (!name.empty() && name.find('=') == std::string_view::npos) call.environment.emplace(name, value);
    set_variable(call, "kind", std::string(kind_name(event.kind)));
    set_variable(call, "version", model::pacemaker_version);
    for (const auto& [name, value] : event.variables) set_variable(call, name, value);
    if (recipient) {
      call.recipient = xml::attribute_or(recipient, "value");
      set_variable(call, "recipient", call.recipient);
    }
    return call;
  }

  scheduler::AttributeSets sets_;
};

/// Formats `%N`, `%3N` or `%03N`: the first `width` digits of the nanoseconds.
std::string fraction(std::string_view width, int microseconds) {
  const auto digits = static_cast<std::size_t>(std::clamp<std::int64_t>(parse_int(width).value_or(9), 1, 9));
  return fmt::format("{:06}000", microseconds).substr(0, digits);
}

std::string format_field(const std::string& format, const std::tm& local) {
  std::string text(256, '\0');
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
  text.resize(std::strftime(text.data(), text.size(), format.c_str(), &local));
#pragma GCC diagnostic pop
  return text;
}

}  // namespace

std::vector<Call> calls_for(const Event& event, const cib::Document& cib, LocalTime now) {
  std::vector<Call> calls;
  const auto alerts = cib.section("alerts");
  if (!alerts.child("alert")) return calls;
  CallBuilder builder(cib, now);
  for (const auto& alert : alerts.children("alert"))
    if (!is_builtin(xml::attribute_or(alert, "path")) && selects(alert, event)) builder.add(alert, event, calls);
  return calls;
}

std::vector<Call> test_calls_for(std::string_view alert, const Event& event, const cib::Document& cib, LocalTime now) {
  std::vector<Call> calls;
  if (const auto found = xml::child(cib.section("alerts"), "alert", alert))
    CallBuilder(cib, now).add(found, event, calls);
  for (auto& call : calls) call.environment["RELEVO_ALERT_TEST"] = "1";
  return calls;
}

std::map<std::string, std::string> programs(const cib::Document& cib, LocalTime now) {
  std::map<std::string, std::string> programs;
  CallBuilder builder(cib, now);
  for (const auto& alert : cib.section("alerts").children("alert"))
    if (builder.is_enabled(alert)) programs.emplace(xml::attribute_or(alert, "id"), xml::attribute_or(alert, "path"));
  return programs;
}

std::string timestamp(const std::string& format, const EventTime& at) {
  std::string text;
  for (std::size_t i = 0; i < format.size();) {
    // A conversion consists of a percent sign, flags, a width, an optional E or O, and a letter.
    const auto width = format[i] == '%' ? format.find_first_not_of("_-0^#", i + 1) : std::string::npos;
    const auto modifier = width == std::string::npos ? width : format.find_first_not_of("0123456789", width);
    const auto letter = modifier == std::string::npos ? modifier : format.find_first_not_of("EO", modifier);
    if (letter == std::string::npos) {
      text += format[i++];
      continue;
    }
    if (format[letter] == 'N')
      text += fraction(std::string_view(format).substr(width, modifier - width), at.microseconds);
    else if (format[letter] == 's')
      text += fmt::format("{}", at.seconds);
    else
      text += format_field(format.substr(i, letter + 1 - i), at.local);
    i = letter + 1;
  }
  return text;
}

void add_sequence_and_timestamp(Call& call, std::uint64_t sequence, const EventTime& at) {
  set_variable(call, "node_sequence", fmt::format("{}", sequence));
  set_variable(call, "timestamp", timestamp(call.timestamp_format, at));
  set_variable(call, "timestamp_epoch", fmt::format("{}", at.seconds));
  set_variable(call, "timestamp_usec", fmt::format("{}", at.microseconds));
}

}  // namespace relevo::alerts
