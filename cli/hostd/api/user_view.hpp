// The handlers that read and change the cluster with one set of access rights.
#pragma once

#include <string>

#include "cli/hostd/api/change_handler.hpp"
#include "cli/hostd/api/config_handler.hpp"
#include "cli/hostd/api/state_publisher.hpp"

namespace relevo::cli::hostd::api {

/// All unrestricted users share one view. Each user to whom ACLs apply has a separate view, which receives only what
/// the resource manager has filtered for that user. No handler or cache can therefore reveal a denied element.
struct UserView {
  /// `acl_user` is empty for the shared view.
  UserView(const DaemonServices& services, Authenticator& authenticator, const std::string& acl_user)
      : publisher(
            services, authenticator, acl_user,
            [this](SharedText journal, auto done) { changes.build_events(std::move(journal), {}, std::move(done)); }),
        changes(services, authenticator, publisher),
        config(services, changes) {}

  StatePublisher publisher;
  ChangeHandler changes;
  ConfigHandler config;
};

}  // namespace relevo::cli::hostd::api
