// A test cluster of two nodes, with the requests and questions that the tests of recovery share.
#pragma once

#include "tests/unit/resmgr/controller/alone.hpp"
#include "tests/unit/resmgr/controller/test_cluster.hpp"

namespace relevo::controller::testing {

/// Two nodes with the device `power`. Their processes start from what they have stored.
class RecoveryCluster : public TestCluster {
 public:
  explicit RecoveryCluster(const std::map<std::string, std::string>& properties = {},
                           const std::map<std::string, std::string>& device = {})
      : TestCluster(2, properties, device) {
    starts_from_disk = true;
  }

  /// Sends a request. Earlier replies are discarded.
  void submit(std::uint32_t id, Request request) {
    nodes[id].replies.clear();
    ask(id, std::move(request));
    pass(std::chrono::milliseconds(100));
  }
  /// Returns whether the last request has been acknowledged as a change of the CIB.
  bool is_acknowledged(std::uint32_t id) {
    return !nodes[id].replies.empty() && std::holds_alternative<cib::Version>(nodes[id].replies.back().answer);
  }
  /// Returns the error of the last request, or an empty string.
  std::string error_of(std::uint32_t id) {
    const auto* error = nodes[id].replies.empty() ? nullptr : std::get_if<Error>(&nodes[id].replies.back().answer);
    return error != nullptr ? error->reason.text() : "";
  }
  /// Returns whether the node acknowledges a change at once.
  bool accepts_change(std::uint32_t id) {
    submit(id, property("batch-limit", std::to_string(++changes_)));
    return is_acknowledged(id);
  }
  bool shows(std::uint32_t id, const std::string& text) {
    return nodes[id].core.snapshot().cib.find(text) != std::string::npos;
  }
  /// Stops the process of n2 without a word, as in a hang. Its resources keep running.
  void lose_peer() {
    disconnect(2);
    connect({{1}});
  }

  static ApplyRequest edit(cib::Verb verb, const std::string& section, const std::string& xml) {
    ApplyRequest request;
    request.change.operations.push_back({verb, section, xml, verb == cib::Verb::modify});
    return request;
  }
  /// Returns a change that sets the parameter `ip` of the device.
  static ApplyRequest device_address(const std::string& address) {
    return edit(
        cib::Verb::modify, "resources",
        fmt::format(R"(<instance_attributes id="p"><nvpair id="ip" name="ip" value="{}"/></instance_attributes>)",
                    address));
  }
  static FenceRequest confirmation(const std::string& node) { return {{.node = node, .confirm = true}}; }

 private:
  int changes_ = 0;
};

}  // namespace relevo::controller::testing
