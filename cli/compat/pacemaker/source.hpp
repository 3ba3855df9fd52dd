// Where a low-level program finds the CIB: the running cluster, or the file that CIB_file names.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/client/client.hpp"

namespace relevo::cli::pacemaker {

class Source {
 public:
  /// Honours CIB_file, RELEVO_ROOT and `root` (--root). Errors: not_connected; what reading the file gives.
  static Result<Source> open(const std::string& root);

  [[nodiscard]] bool is_file() const { return !file_.empty(); }
  [[nodiscard]] const cib::Document& document() const { return document_; }
  [[nodiscard]] const resmgr::Snapshot& snapshot() const { return snapshot_; }
  /// Returns the private attributes of all nodes. A file has none.
  [[nodiscard]] const std::vector<attributes::PrivateAttribute>& private_attributes() const { return private_; }
  /// The connection; null for a file.
  [[nodiscard]] resmgr::Client* client() { return client_ ? &*client_ : nullptr; }

  /// Applies the operations to the cluster, or to the file. `program` is for update-client.
  Status apply(std::vector<cib::Operation> operations, const std::string& program);
  /// Reads the CIB again after a change.
  Status refresh();
  /// A node attribute that lasts until the node leaves; an empty optional removes it. Resources follow it after
  /// `delay`. With `is_private`, a new attribute stays out of the CIB. Errors: unsupported for a private one in a file.
  Status set_transient(const std::string& node, const std::string& name, const std::optional<std::string>& value,
                       std::chrono::milliseconds delay = {}, bool is_private = false);

 private:
  Source() = default;
  Status load_file();
  Status set_transient_in_file(const std::string& node, const std::string& name,
                               const std::optional<std::string>& value);

  std::string file_;
  std::optional<resmgr::Client> client_;
  resmgr::Snapshot snapshot_;
  std::vector<attributes::PrivateAttribute> private_;
  cib::Document document_;
  cib::CommandSteps steps_;
};

/// All of standard input. Errors: larger than a CIB may be.
Result<std::string> read_input();

}  // namespace relevo::cli::pacemaker
