// Fixtures for the fencer tests: a three-node CIB with fence devices, and a driver that supplies the agents' results.
#pragma once

#include <catch2/catch.hpp>

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/text.hpp"
#include "resmgr/fencer/fencer.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::fencer::testing {

inline const std::vector<std::string> all_nodes{"n1", "n2", "n3"};

/// Returns the XML of a device of type fence_ID. `options` and `meta` are space-separated `name=value` pairs. Write `_`
/// for a space within a value.
inline std::string device(const std::string& id, const std::string& options = {}, const std::string& meta = {}) {
  const auto set = [&](const char* kind, const std::string& pairs) {
    std::string text = fmt::format("<{0} id='{1}-{0}'>", kind, id);
    for (const auto& pair : words(pairs)) {
      const auto equals = pair.find('=');
      auto value = pair.substr(equals + 1);
      for (char& c : value)
        if (c == '_') c = ' ';
      const auto name = pair.substr(0, equals);
      text += fmt::format("<nvpair id='{}-{}' name='{}' value='{}'/>", id, name, name, value);
    }
    return text + fmt::format("</{}>", kind);
  };
  return fmt::format("<primitive id='{0}' class='stonith' type='fence_{0}'>{1}{2}</primitive>", id,
                     set("instance_attributes", options), set("meta_attributes", meta));
}

/// Returns a CIB with the nodes n1 to n3. `rest` is the XML after the resources: constraints and a fencing topology.
inline cib::Document cluster(const std::string& devices, const std::string& rest = "<constraints/>",
                             const std::string& status = {}) {
  auto document = cib::Document::parse(fmt::format(
      "<cib have-quorum='1'><configuration><crm_config><cluster_property_set id='o'><nvpair id='o1' "
      "name='stonith-enabled' value='true'/></cluster_property_set></crm_config><nodes><node id='1' uname='n1'/>"
      "<node id='2' uname='n2'><instance_attributes id='n2-set'><nvpair id='n2-rack' name='rack' value='7'/>"
      "</instance_attributes></node><node id='3' uname='n3'/></nodes><resources>{}</resources>{}</configuration>"
      "<status>{}</status></cib>",
      devices, rest, status));
  if (!document) FAIL(document.error().message);
  return std::move(*document);
}

/// Returns one `fencing-level` element. `whose` selects the target, for example `target='n2'`.
inline std::string level(int index, const std::string& whose, const std::string& devices) {
  return fmt::format("<fencing-level id='l{0}-{2}' {1} index='{0}' devices='{3}'/>", index, whose, devices.front(),
                     devices);
}
inline std::string topology(const std::string& levels) {
  return "<constraints/><fencing-topology>" + levels + "</fencing-topology>";
}

/// The result of an agent call, as the executor reports it.
struct End {
  int rc = 0;
  model::OpStatus status = model::OpStatus::done;
  std::string reason{};
};
inline const End works{}, fails{1, model::OpStatus::done, "no answer"}, is_no{7};
inline const End cannot{3, model::OpStatus::not_supported, "it knows no such action"};
inline const End missing{5, model::OpStatus::not_installed, "is not installed on this node"};

/// Drives a fencing job with a simulated clock. An Answer supplies the result of each call.
class Carrier {
 public:
  using Answer = std::function<End(const Call&)>;
  Carrier(const cib::Document& document, JobRequest order, std::vector<std::string> online = {"n1", "n3"})
      : job(document, std::move(order), online, "key", 1) {}

  /// Runs the job until it has an outcome. Returns its calls, each in the form `power reboot on n1`.
  std::string run(const Answer& answer) {
    auto calls = job.start(now);
    while (!job.outcome()) {
      if (calls.empty()) calls = wait();
      REQUIRE(calls.size() == 1);
      calls = give(calls.front(), answer(calls.front()));
    }
    return said;
  }
  /// Advances the time to the job's next deadline.
  std::vector<Call> wait() {
    REQUIRE(job.next_deadline());
    waited_ += *job.next_deadline() - now;
    now = *job.next_deadline();
    return job.on_time(now);
  }
  std::vector<Call> give(const Call& call, const End& end) {
    made.push_back(call);
    waits.push_back(std::chrono::duration_cast<std::chrono::milliseconds>(std::exchange(waited_, {})).count());
    said +=
        fmt::format("{}{} {} on {}", said.empty() ? "" : ", ", call.operation.resource, call.operation.task, call.node);
    executor::OperationResult result;
    result.operation = call.operation;
    result.rc = end.rc;
    result.status = end.status;
    result.exit_reason = verbatim(end.reason);
    now += std::chrono::milliseconds(300);
    return job.on_result(call.node, result, now);
  }

  Job job;
  Instant now{std::chrono::seconds(100)};
  std::string said;
  std::vector<Call> made;
  std::vector<std::int64_t> waits;  ///< milliseconds that the job waited before each call

 private:
  Duration waited_{};
};

inline JobRequest reboot(const std::string& target = "n2") { return {target, "reboot"}; }

}  // namespace relevo::fencer::testing
