// Each difference is one finding, except that the files of a resource share one.
#include "resmgr/takeover/comparison_findings.hpp"

#include <algorithm>
#include <chrono>
#include <map>

#include "common/base/mount_table.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/comparison.hpp"
#include "resmgr/model/comparison_attributes.hpp"
#include "resmgr/model/file_sync_attributes.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/takeover/local_data.hpp"

namespace relevo::takeover {
namespace {

/// The settings of a resource that concern the files which may differ.
struct LocalFileSettings {
  std::string resource, service{};
  std::vector<std::string> patterns{};
  std::vector<std::string> synced_paths{};  ///< from relevo-files

  /// Returns how to make a file equal on all nodes. `by_hand` is the advice for a resource outside a service.
  [[nodiscard]] UserMessage remedy(const std::vector<std::string>& paths, const MessageCode<1>& by_hand) const {
    const auto is_synced = [&](const std::string& path) {
      return std::ranges::any_of(synced_paths, [&](const auto& one) { return is_at_or_below(path, one); });
    };
    if (service.empty()) return by_hand(declaration(paths));
    return (std::ranges::all_of(paths, is_synced) ? msg::comparison::fix_by_sync : msg::comparison::fix_by_declaring)(
        service, declaration(paths));
  }

  /// Returns the command that keeps the patterns, and also covers the paths.
  [[nodiscard]] std::string declaration(const std::vector<std::string>& paths) const {
    if (service.empty()) return fmt::format("relevo resource meta {} relevo-local-files=PATH,...", resource);
    return fmt::format("relevo service update {} {}", service, local_files_options(paths, patterns));
  }
};

std::optional<LocalFileSettings> local_file_settings(const scheduler::ClusterState& cluster, const std::string& id) {
  const auto index = scheduler::find_resource(cluster, id);
  if (!index || cluster.resources[*index].orphan) return std::nullopt;
  std::map<std::string, std::string> meta;
  for (const auto& [name, value] : scheduler::meta_attributes(cluster, *index)) meta.emplace(name, value);
  auto patterns = split(meta["relevo-local-files"], ',');
  std::erase(patterns, "");
  auto synced_paths = split(meta[model::files_attribute], ',');
  std::erase(synced_paths, "");
  return LocalFileSettings{id, meta[model::service_attribute], patterns, synced_paths};
}

std::string utc_minute(std::int64_t seconds) {
  const std::chrono::sys_seconds time{std::chrono::seconds(seconds)};
  const auto day = std::chrono::floor<std::chrono::days>(time);
  const std::chrono::year_month_day date(day);
  const std::chrono::hh_mm_ss clock(time - day);
  return fmt::format("{:04}-{:02}-{:02} {:02}:{:02} UTC", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), clock.hours().count(),
                     clock.minutes().count());
}

/// ACME clients renew a certificate when a third of its life is left. Less than a sixth shows that this has failed.
UserMessage expiry_evidence(std::string_view node, const Certificate& certificate, WallTime now) {
  constexpr std::int64_t longest_notice = std::chrono::seconds(std::chrono::days(30)).count();
  const auto left = certificate.not_after - now.seconds;
  if (left > 0 && left >= std::min((certificate.not_after - certificate.not_before) / 6, longest_notice)) return {};
  const auto text = left <= 0 ? msg::comparison::certificate_expired : msg::comparison::certificate_expiring;
  return text(printable_path(certificate.path), node, utc_minute(certificate.not_after));
}

UserMessage route_evidence(std::string_view node, const Difference& route) {
  if (!route.subject.ends_with("/0")) return msg::comparison::route_missing(node, route.subject, route.reference);
  return msg::comparison::default_route_missing(node, route.subject.starts_with(':') ? "IPv6" : "IPv4",
                                                route.reference);
}

/// Describes the files of one resource that differ from those of one reference node.
ComparisonFinding files_finding(std::string_view node, const std::vector<Difference>& files,
                                const LocalFileSettings& settings) {
  namespace text = msg::comparison;
  constexpr std::size_t max_names = 3;
  const auto& reference = files.front().reference;
  std::vector<UserMessage> names;
  std::vector<std::string> paths;
  for (const auto& one : files) {
    if (paths.size() == max_names) break;
    const auto& path = paths.emplace_back(printable_path(one.subject));
    if (one.kind == DifferenceKind::file_differs)
      names.push_back(verbatim(path));
    else
      names.push_back(text::file_absent(path, one.kind == DifferenceKind::file_missing ? node : reference));
  }
  const auto list = join_messages(names, ", ");
  return {ComparisonTopic::files,
          std::string(node),
          settings.resource,
          reference,
          false,
          text::files_differ(node, reference, files.size() > max_names ? text::and_more(list) : list),
          settings.remedy(paths, text::fix_files)};
}

/// Describes a difference other than that of a file.
ComparisonFinding single_finding(std::string_view node, const Difference& one, const LocalFileSettings& settings) {
  namespace text = msg::comparison;
  const auto finding = [&](ComparisonTopic topic, const UserMessage& evidence, const UserMessage& remedy) {
    return ComparisonFinding{
        topic, std::string(node), one.resource, one.reference, topic == ComparisonTopic::route, evidence, remedy};
  };
  if (one.kind == DifferenceKind::owner_differs) return owner_finding(node, one);
  if (one.kind == DifferenceKind::route_missing)
    return finding(ComparisonTopic::route, route_evidence(node, one), text::fix_route(node));
  if (one.kind == DifferenceKind::probe_port_closed)
    return finding(ComparisonTopic::port, text::probe_port_closed(node, one.subject),
                   text::fix_probe_port(node, one.subject));
  if (one.kind == DifferenceKind::not_compared)
    return finding(ComparisonTopic::no_answer, text::not_compared(node, one.reference), text::fix_not_compared());
  const auto path = printable_path(one.subject);
  const auto evidence =
      one.kind == DifferenceKind::certificate_missing ? text::certificate_missing : text::certificate_differs;
  return finding(ComparisonTopic::certificate, evidence(path, node, one.reference),
                 settings.remedy({path}, text::fix_certificate));
}

}  // namespace

UserMessage ComparisonFinding::text() const { return msg::comparison::with_remedy(evidence, remedy); }

std::string_view node_attribute(const scheduler::Node& node, std::string_view name) {
  for (const auto& attribute : node.attributes)
    if (attribute.name == name) return attribute.value;
  return {};
}

Comparison comparison_of(const scheduler::Node& node) {
  return decode_comparison(node_attribute(node, model::comparison_attribute));
}

ComparisonFindings comparison_findings(const scheduler::ClusterState& cluster, std::string_view node,
                                       const Comparison& comparison) {
  ComparisonFindings findings;
  std::set<std::string> expiring;
  for (const auto& one : comparison.certificates) {
    const auto evidence = expiry_evidence(node, one, cluster.now);
    if (evidence.empty() || !local_file_settings(cluster, one.resource)) continue;
    expiring.insert(one.path);
    findings.push_back({ComparisonTopic::certificate, std::string(node), one.resource, "",
                        evidence.is(msg::comparison::certificate_expired), evidence,
                        msg::comparison::fix_expiry(node)});
  }
  std::map<std::pair<std::string, std::string>, std::pair<LocalFileSettings, std::vector<Difference>>> files;
  for (const auto& one : comparison.differences) {
    const auto settings = one.resource.empty() ? LocalFileSettings() : local_file_settings(cluster, one.resource);
    if (!settings || (!one.reference.empty() && !scheduler::find_node(cluster, one.reference))) continue;
    // The renewal that an expiry calls for also removes the difference.
    if (one.has_path() && (expiring.contains(one.subject) || matches_local_files(one.subject, settings->patterns)))
      continue;
    if (one.kind < DifferenceKind::file_differs) {
      findings.push_back(single_finding(node, one, *settings));
      continue;
    }
    auto& group = files[{one.resource, one.reference}];
    group.first = *settings;
    group.second.push_back(one);
  }
  for (const auto& [key, group] : files) findings.push_back(files_finding(node, group.second, group.first));
  for (auto& one : findings)
    one.is_status_warning =
        one.topic == ComparisonTopic::certificate &&
        !local_file_settings(cluster, one.resource).value_or(LocalFileSettings()).synced_paths.empty();
  std::ranges::stable_partition(findings, &ComparisonFinding::is_warning);
  return findings;
}

ComparisonFindings comparison_findings(const scheduler::ClusterState& cluster) {
  ComparisonFindings all;
  for (const auto& node : cluster.nodes)
    std::ranges::move(comparison_findings(cluster, node.name, comparison_of(node)), std::back_inserter(all));
  return all;
}

ComparisonFinding owner_finding(std::string_view node, const Difference& difference) {
  auto own = split(difference.own_ids, ':'), other = split(difference.reference_ids, ':');
  own.resize(2);
  other.resize(2);
  return {ComparisonTopic::owner,
          std::string(node),
          difference.resource,
          difference.reference,
          false,
          msg::comparison::owner_differs(printable_path(difference.subject), node, own[0], own[1], difference.reference,
                                         other[0], other[1]),
          msg::comparison::fix_owner()};
}

std::string certificate_alert(std::string_view node, const Comparison& comparison, WallTime now) {
  // The value must fit into an attribute, and into the environment of an alert agent.
  constexpr std::size_t max_certificates = 10;
  std::set<std::string> texts;
  for (const auto& one : comparison.certificates)
    if (const auto evidence = expiry_evidence(node, one, now); !evidence.empty() && texts.size() < max_certificates)
      texts.insert(evidence.text());
  return join({texts.begin(), texts.end()}, "; ");
}

}  // namespace relevo::takeover
