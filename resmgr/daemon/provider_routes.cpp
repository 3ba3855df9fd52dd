// The file has one line for each address that the provider routes to this node: the resource and the route's number.
#include "resmgr/daemon/provider_routes.hpp"

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/assignment_notices.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::resmgr {
namespace {

/// A node of this release reports its own failure sooner.
constexpr Duration old_holder_error_period = 25s;

std::string_view text_of(assignment::Access access) {
  if (access == assignment::Access::unknown) return {};
  return access == assignment::Access::ok ? cib::provider_access_ok : cib::provider_access_failed;
}

}  // namespace

ProviderRoutes::ProviderRoutes(io::Loop& loop, std::string node, std::string path)
    : loop_(loop), node_(std::move(node)), path_(std::move(path)), stored_(io::read_file(path_).value_or("")) {
  for (const auto& line : split(stored_, '\n'))
    if (const auto fields = words(line); fields.size() == 2)
      entries_[std::string(fields[0])].route = assignment::Route(parse_uint(fields[1]).value_or(0));
}

void ProviderRoutes::reconcile(const cib::Document& cib, WantedAttributes& wanted) {
  auto all = cib::provider_states(cib);
  if (all.empty() && entries_.empty()) return;
  forget_deleted_resources(cib);
  for (const auto& [resource, entry] : entries_) all[resource];
  const auto now = loop_.now();
  for (auto& [resource, states] : all) {
    const auto own = states[node_];
    states.erase(node_);
    if (!entries_.contains(resource) && xml::find(cib.section("resources"), "primitive", model::primitive_id(resource)))
      entries_[resource];
    Entry deleted;
    const auto found = entries_.find(resource);
    auto& entry = found == entries_.end() ? deleted : found->second;
    if (&entry != &deleted) {
      observe_peers(resource, states, entry, wanted);
      if (!own.query.empty() && std::exchange(entry.query, own.query) != own.query) entry.route.request_probe(now);
    }
    const auto set = [&, &id = resource](std::string_view prefix, std::string_view value) {
      wanted[{node_, std::string(prefix) + id}] = value.empty() ? std::nullopt : std::optional<std::string>(value);
    };
    const auto number = entry.route.number();
    if (number != own.route) set(cib::provider_route_prefix, number == 0 ? "" : std::to_string(number));
    if (const auto access = text_of(entry.route.access(now)); access != own.access)
      set(cib::provider_access_prefix, access);
    // The attributes are written in the order of their names, so the answer precedes the removal of the query.
    if (!own.query.empty() && !entry.route.is_probe_requested()) set(cib::provider_query_prefix, "");
  }
  store();
}

void ProviderRoutes::forget_deleted_resources(const cib::Document& cib) {
  const auto epoch = xml::attribute_or(cib.root(), "epoch");
  if (std::exchange(epoch_, epoch) == epoch) return;
  std::erase_if(entries_, [&](const auto& one) {
    return !one.second.route.is_holder() &&
           !xml::find(cib.section("resources"), "primitive", model::primitive_id(one.first));
  });
}

void ProviderRoutes::observe_peers(const std::string& resource, const cib::ProviderStatesByNode& states, Entry& entry,
                                   WantedAttributes& wanted) const {
  const auto access_attribute = std::string(cib::provider_access_prefix) + resource;
  assignment::Peers peers;
  const std::string* old_holder = nullptr;
  for (const auto& [node, state] : states) {
    const bool is_confirmed = state.assignment == cib::assignment_confirmed;
    const bool has_failed = state.access == cib::provider_access_failed;
    peers.newest_route = std::max(peers.newest_route, state.route);
    peers.is_confirmed = peers.is_confirmed || is_confirmed;
    peers.has_failure = peers.has_failure || has_failed;
    if (state.has_error() && state.route == 0 && !has_failed) old_holder = &node;
    if (is_confirmed && has_failed) wanted[{node, access_attribute}] = std::nullopt;
  }
  // A holder of release 0.4 publishes only its error. The node that gets the traffic marks it as failed.
  if (old_holder == nullptr) {
    entry.old_holder_error_since.reset();
  } else {
    peers.has_failure = true;
    const auto since = entry.old_holder_error_since.value_or(loop_.now());
    entry.old_holder_error_since = since;
    if (entry.answered_self_at && *entry.answered_self_at >= since + old_holder_error_period)
      wanted[{*old_holder, access_attribute}] = cib::provider_access_failed;
  }
  entry.route.observe(peers);
}

void ProviderRoutes::store() {
  std::string text;
  for (const auto& [resource, entry] : entries_)
    if (entry.route.number() != 0) text += fmt::format("{} {}\n", resource, entry.route.number());
  if (std::exchange(stored_, text) == text) return;
  const auto written = std::make_shared<Status>();
  loop_.offload([=, path = path_] { *written = io::write_file_durably(path, text, 0600); },
                [=] {
                  if (!*written) log::write(Level::warning, written->error().reason);
                });
}

}  // namespace relevo::resmgr
