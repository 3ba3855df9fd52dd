// Handles `GET config` and `PUT config`, which use the file format of `relevo export` and `relevo apply`.
#pragma once

#include <memory>
#include <string>

#include "cli/hostd/api/change_handler.hpp"
#include "cli/hostd/api/routes.hpp"

namespace relevo::cli::hostd::api {

/// Exports and applies whole configurations. The caller checks the role.
class ConfigHandler {
 public:
  ConfigHandler(const DaemonServices& services, ChangeHandler& changes) : services_(services), changes_(changes) {}

  /// Responds with the configuration and its ETag.
  void get(const ResponseChannel& channel);
  /// Previews or applies the configuration in the request body. Responds after the last step has been applied.
  void put(const AuthenticatedUser& caller, const io::HttpRequest& request, const Target& target,
           const ResponseChannel& channel);

 private:
  struct Update;
  /// Plans the update against a new snapshot, and then responds with the preview or starts the procedure.
  void plan(const std::shared_ptr<Update>& update);

  const DaemonServices& services_;
  ChangeHandler& changes_;
};

}  // namespace relevo::cli::hostd::api
