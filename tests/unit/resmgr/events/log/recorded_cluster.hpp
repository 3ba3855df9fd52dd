// A configuration together with the history that the resource manager would write for it.
#pragma once

#include <catch2/catch.hpp>

#include "common/xml/tree.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/events/log/undo.hpp"

namespace relevo::events {

struct RecordedCluster {
  cib::Document document =
      cib::Document::parse(R"(<cib><configuration><nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
                              </configuration></cib>)")
          .value();
  std::vector<Entry> history;

  /// Records the step to `next`. The entry goes through the file format.
  void record(cib::Document next) {
    history.push_back(decode(encode(change_entry(document, next, true))).at(0));
    document = std::move(next);
  }

  /// Returns whether the change was accepted. All changes happen in the same second.
  bool apply(const std::vector<cib::Operation>& operations, const std::string& client = "pcs") {
    auto applied = cib::apply(document, {operations, "n1", client, "root", {1700000000}});
    if (applied && applied->configuration_changed) record(std::move(applied->document));
    return applied.has_value();
  }

  Undo undo() {
    auto planned = plan_undo(document, history);
    if (!planned) FAIL(planned.error().message);
    REQUIRE(apply(planned->operations, to_string(cib::ClientName{"undo", "", planned->change.version})));
    return std::move(*planned);
  }
};

}  // namespace relevo::events
