// Records, compares, prints and parses the ancestry of a configuration.
#include "resmgr/controller/replica/config_ancestry.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "common/base/text.hpp"
#include "common/message/codes/controller.hpp"
#include "resmgr/controller/replica/digest.hpp"

namespace relevo::controller {
namespace {

cib::Version without_updates(const cib::Version& version) { return {version.admin_epoch, version.epoch, 0}; }

tl::unexpected<Error> invalid_step(std::string_view word) {
  return fail(ErrorKind::invalid, msg::controller::invalid_ancestry_step(word));
}

Result<cib::Version> parse_version(std::string_view word) {
  const auto dot = word.find('.');
  if (dot == std::string_view::npos) return invalid_step(word);
  const auto admin = parse_uint(word.substr(0, dot));
  const auto epoch = parse_uint(word.substr(dot + 1));
  if (!admin || !epoch) return invalid_step(word);
  return cib::Version{*admin, *epoch, 0};
}

Result<AncestryStep> parse_step(std::string_view word) {
  const auto colon = word.find(':');
  if (colon == std::string_view::npos) return invalid_step(word);
  AncestryStep step;
  const auto read = std::from_chars(word.begin(), word.begin() + colon, step.partition, 16);
  if (read.ec != std::errc{} || read.ptr != word.begin() + colon) return invalid_step(word);
  const auto version = parse_version(word.substr(colon + 1));
  if (!version) return pass(version.error());
  step.last = *version;
  return step;
}

}  // namespace

std::uint64_t partition_hash(const RingId& ring, const std::vector<NodeId>& transitional) {
  auto text = to_string(ring);
  for (const auto node : transitional) text += fmt::format(" {}", node);
  return fingerprint(text);
}

void ConfigAncestry::record_change(std::uint64_t partition, const cib::Version& before, const cib::Version& after) {
  if (steps_.empty()) since_ = without_updates(before);
  if (!steps_.empty() && steps_.back().partition == partition) {
    steps_.back().last = without_updates(after);
    return;
  }
  steps_.push_back({partition, without_updates(after)});
  if (steps_.size() <= max_steps) return;
  since_ = steps_.front().last;
  steps_.erase(steps_.begin());
}

bool ConfigAncestry::contains(const ConfigAncestry& other) const {
  if (other.steps_.empty() || steps_.empty()) return true;
  // The members of one partition apply the same changes in the same order, starting from the same configuration. It is
  // therefore enough to look for the newest step of `other`. If this trail lacks that step, the step is either older
  // than anything recorded here, or it happened in a partition that this configuration was never in.
  const auto& newest = other.steps_.back();
  const auto match =
      std::find_if(steps_.begin(), steps_.end(), [&](const auto& step) { return step.partition == newest.partition; });
  return match != steps_.end() ? match->last >= newest.last : newest.last <= since_;
}

std::string ConfigAncestry::text() const {
  if (steps_.empty()) return {};
  auto text = fmt::format("{}.{}", since_.admin_epoch, since_.epoch);
  for (const auto& step : steps_)
    text += fmt::format(" {:x}:{}.{}", step.partition, step.last.admin_epoch, step.last.epoch);
  return text;
}

Result<ConfigAncestry> ConfigAncestry::parse(std::string_view text) {
  const auto all = words(text);
  ConfigAncestry ancestry;
  if (all.empty()) return ancestry;
  const auto since = parse_version(all.front());
  if (!since) return pass(since.error());
  ancestry.since_ = *since;
  for (std::size_t i = 1; i < all.size(); ++i) {
    const auto step = parse_step(all[i]);
    if (!step) return pass(step.error());
    ancestry.steps_.push_back(*step);
  }
  if (ancestry.steps_.empty() || ancestry.steps_.size() > max_steps)
    return fail(ErrorKind::invalid, msg::controller::invalid_ancestry_length(ancestry.steps_.size()));
  return ancestry;
}

}  // namespace relevo::controller
