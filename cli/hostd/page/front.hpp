// The request router of the web UI.
#pragma once

#include <functional>
#include <string>

#include "cli/hostd/page/browser.hpp"
#include "cli/hostd/page/desk.hpp"
#include "cli/hostd/page/gate.hpp"
#include "cli/hostd/page/watch.hpp"
#include "cli/hostd/site.hpp"

namespace relevo::cli::hostd::page {

struct Call;

/// Serves the static files, and passes each API request to its handler after authentication.
class Front {
 public:
  explicit Front(SiteSurroundings around)
      : around_(std::move(around)),
        gate_(around_),
        watch_(around_, gate_,
               [this](SharedText journal, auto done) { desk_.tell_past(std::move(journal), {}, std::move(done)); }),
        desk_(around_, gate_, watch_) {}

  void handle(const io::HttpRequest& request, const Browser& browser);
  /// Returns the size limit for the body of a request, based on its headers.
  [[nodiscard]] std::size_t longest_body(const io::HttpRequest& request) const;

 private:
  static void answer_file(const io::HttpRequest& request, const Browser& browser, const std::string& path);
  /// Handles the routes that need no login.
  void answer_anyone(const Call& call);
  /// Handles the routes of an authenticated user who has the route's minimum role.
  void answer_asker(const Asker& asker, const Call& call);
  void carry_out(const Asker& asker, const Call& call);
  void tell_hosts(const Asker& asker, const Browser& browser);
  void invite(const Asker& asker, const Call& call);
  /// Executes an administrative request. `done` receives a successful answer. An error is sent to the browser instead.
  void ask_hosts(const Asker& asker, const Browser& browser, const std::string& what, const nlohmann::json& words,
                 std::function<void(const nlohmann::json&)> done);
  void tell_me(const Asker& asker, const Call& call);
  void tell_state(const Call& call);
  void tell_events(const Call& call);

  const SiteSurroundings around_;
  Gate gate_;
  Watch watch_;
  Desk desk_;
};

}  // namespace relevo::cli::hostd::page
