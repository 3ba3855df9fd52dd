// Handles `GET config` and `PUT config`, which use the file format of `relevo export` and `relevo apply`.
#pragma once

#include <functional>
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
  /// Performs the current step of the procedure, or responds with its result.
  void perform(const std::shared_ptr<Update>& update);
  /// Reads the CIB, and then calls advance().
  void read(const std::shared_ptr<Update>& update);
  /// Passes the outcome of a step to the procedure on the worker thread, and then performs the next step.
  void advance(const std::shared_ptr<Update>& update, std::function<Status()> outcome);

  const DaemonServices& services_;
  ChangeHandler& changes_;
};

}  // namespace relevo::cli::hostd::api
