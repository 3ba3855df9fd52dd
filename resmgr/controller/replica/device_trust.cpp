// Merges, numbers and encodes the verdicts on fence devices.
#include "resmgr/controller/replica/device_trust.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "resmgr/model/fence.hpp"
#include "resmgr/model/text_validation.hpp"

namespace relevo::controller {
namespace {

/// Four empty texts, the flag and the number.
constexpr std::size_t least_verdict_bytes = 25;
/// The number of parameter sets whose verdicts are kept for one device and target.
constexpr std::size_t remembered_parameter_sets = 8;

bool has_device_and_target(const DeviceVerdict& verdict, const fencer::DeviceUse& use) {
  return verdict.use.device == use.device && verdict.use.target == use.target;
}

/// The halves of a split cluster can choose the same number. Distrust then wins, because it is the safe mistake.
auto rank_of(const DeviceVerdict& verdict) {
  return std::tuple(verdict.number, !verdict.is_trusted, verdict.use.digest, verdict.ended_boot);
}

}  // namespace

void put_verdicts(Writer& out, const std::vector<DeviceVerdict>& verdicts) {
  out.u32(static_cast<std::uint32_t>(verdicts.size()));
  for (const auto& [use, is_trusted, number, ended_boot] : verdicts) {
    for (const auto* text : {&use.device, &use.target, &use.digest}) out.text(*text);
    out.boolean(is_trusted);
    out.u64(number);
    out.text(ended_boot);
  }
}

std::vector<DeviceVerdict> get_verdicts(Reader& in) {
  std::vector<DeviceVerdict> verdicts(in.count(in.u32(), least_verdict_bytes));
  for (auto& [use, is_trusted, number, ended_boot] : verdicts) {
    // The texts enter the CIB, which a control character would make unreadable.
    for (auto* text : {&use.device, &use.target, &use.digest})
      *text = model::replace_invalid_bytes(in.text(model::max_name_bytes));
    is_trusted = in.boolean();
    number = in.u64();
    ended_boot = in.text(model::max_name_bytes);
  }
  return verdicts;
}

bool DeviceTrust::merge(const DeviceVerdict& verdict) {
  const auto key = std::tuple(verdict.use.device, verdict.use.target, verdict.use.digest);
  const auto [known, is_first] = verdicts_.try_emplace(key, verdict);
  if (is_first) {
    forget_oldest_parameters(verdict.use);
    return !verdict.is_trusted && verdicts_.contains(key);
  }
  if (rank_of(verdict) <= rank_of(known->second)) return false;
  return std::exchange(known->second, verdict).is_trusted != verdict.is_trusted;
}

void DeviceTrust::forget_oldest_parameters(const fencer::DeviceUse& use) {
  std::vector<decltype(verdicts_)::iterator> sets;
  for (auto entry = verdicts_.begin(); entry != verdicts_.end(); ++entry)
    if (has_device_and_target(entry->second, use)) sets.push_back(entry);
  if (sets.size() > remembered_parameter_sets)
    verdicts_.erase(std::ranges::min(sets, {}, [](const auto& entry) { return rank_of(entry->second); }));
}

DeviceVerdict DeviceTrust::next(fencer::DeviceUse use, bool is_trusted, std::uint64_t ring) const {
  std::uint64_t last = 0;
  for (const auto& [key, verdict] : verdicts_)
    if (has_device_and_target(verdict, use)) last = std::max(last, verdict.number);
  return {std::move(use), is_trusted, std::max(last + 1, ring * model::fence_numbers_per_ring)};
}

std::vector<DeviceVerdict> DeviceTrust::verdicts() const {
  std::vector<DeviceVerdict> all;
  all.reserve(verdicts_.size());
  for (const auto& [key, verdict] : verdicts_) all.push_back(verdict);
  return all;
}

std::vector<fencer::DeviceUse> DeviceTrust::distrusted() const {
  std::vector<fencer::DeviceUse> uses;
  for (const auto& [key, verdict] : verdicts_)
    if (!verdict.is_trusted) uses.push_back(verdict.use);
  return uses;
}

std::vector<DeviceVerdict> DeviceTrust::refute(const std::string& node, const std::string& boot,
                                               std::uint64_t ring) const {
  std::vector<DeviceVerdict> refuted;
  for (const auto& [key, verdict] : verdicts_)
    if (verdict.use.target == node && !boot.empty() && verdict.ended_boot == boot)
      refuted.push_back(next(verdict.use, false, ring));
  return refuted;
}

std::string DeviceTrust::stored_form() const {
  if (verdicts_.empty()) return {};
  Writer out;
  put_verdicts(out, verdicts());
  return std::string(as_text(out.view()));
}

bool DeviceTrust::merge_stored(const std::string& stored) {
  if (stored.empty()) return true;
  Reader in(as_bytes(stored));
  const auto all = get_verdicts(in);
  if (!in.ok()) return false;
  for (const auto& verdict : all) merge(verdict);
  return true;
}

}  // namespace relevo::controller
