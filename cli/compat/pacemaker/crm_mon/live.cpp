// The live view's loop; see live.hpp.
#include "cli/compat/pacemaker/crm_mon/live.hpp"

#include <fmt/format.h>

#include "cli/compat/pacemaker/crm_mon/external_agent.hpp"
#include "cli/compat/pacemaker/crm_mon/output.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/terminal/screen.hpp"
#include "cli/terminal/wake.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/status.hpp"
#include "resmgr/client/client.hpp"

#include <ncurses.h>

namespace relevo::cli::crm_mon {
namespace {

constexpr const char* keys_line = " q quit  r inactive  f failcounts  A attributes  n by node  D headers  arrows scroll ";
constexpr auto reconnect_every = std::chrono::milliseconds(200);

class Live {
 public:
  Live(Options options, terminal::Screen& screen, const terminal::Wake& wake)
      : options_(std::move(options)), screen_(screen), wake_(wake) {}

  int run() {
    text_ = "Waiting until cluster is available on this node ...\n";
    draw();
    while (!quit_) {
      auto client = session::connect_to_cluster(options_.root);
      if (client) follow(*client);
      if (!quit_) wait_for_cluster();
    }
    return 0;
  }

 private:
  void follow(resmgr::Client& client) {
    const auto ended = client.watch(
        [this](const resmgr::Snapshot& snapshot) {
          snapshot_ = snapshot;
          render();
          return !quit_;
        },
        wake_.fd(), [this] { return on_wake(); });
    if (quit_) return;
    connected_ = false;
    status_ = ended ? msg::status::cluster_stopped() : ended.error().reason;
    draw();
  }

  void wait_for_cluster() {
    wake_.wait(reconnect_every);
    on_wake();
  }

  /// A key, a signal or the clock. False ends the watch.
  bool on_wake() {
    bool redraw = false, resized = false;
    if (wake_.drain(resized)) quit_ = true;
    if (resized) screen_.resize();
    for (int key = screen_.key(redraw); key >= 0 && !quit_; key = screen_.key(redraw)) on_key(key);
    if (!quit_) connected_ ? render() : draw();
    return !quit_;
  }

  void on_key(int key) {
    auto& text = options_.text;
    switch (key) {
      case 'q': case 27: case 3: case 4: quit_ = true; break;
      case 'r': text.inactive = !text.inactive; break;
      case 'f': text.failcounts = !text.failcounts; break;
      case 'A': text.attributes = !text.attributes; break;
      case 'n': text.by_node = !text.by_node; break;
      case 'D': text.heading = !text.heading; break;
      case 'R': text.detail = !text.detail; break;
      case 'b':
        text.brief = !text.brief;
        break;
      case 'o':
        text.operations = !text.operations;
        break;
      case 't':
        text.timing = !text.timing;
        break;
      case 'c':
        text.tickets = !text.tickets;
        break;
      case 'm':
        text.fences_succeeded = !text.fences_succeeded;
        break;
      case 'L':
        text.bans = !text.bans;
        break;
      default: break;
    }
  }

  void render() {
    const auto cluster = view_of(snapshot_, options_);
    connected_ = true;
    status_ = {};
    text_ = cluster ? status::render(*cluster, options_.text)
                    : msg::pacemaker_tool::cib_not_displayable(cluster.error().reason).text() + "\n";
    if (cluster && !snapshot_.synced) status_ = msg::status::node_joining();
    draw();
    if (cluster && snapshot_.synced) agent_.report_new_results(*cluster);
  }

  void draw() { screen_.draw(text_, status_.empty() ? keys_line : fmt::format(" {}  (q quit)", status_)); }

  Options options_;
  terminal::Screen& screen_;
  const terminal::Wake& wake_;
  resmgr::Snapshot snapshot_;
  ExternalAgent agent_{options_};
  std::string text_;
  UserMessage status_;
  bool quit_ = false, connected_ = false;
};

}  // namespace

int run_live(Options options) {
  auto wake = terminal::Wake::open(options.interval);
  if (!wake) {
    fmt::print(stderr, "crm_mon: {}\n", wake.error().message);
    return 71;
  }
  int code = 0;
  {
    terminal::Screen screen;
    if (!screen.ok()) {
      fmt::print(stderr, "crm_mon: {}\n", msg::pacemaker_tool::no_terminal());
      return 64;
    }
    code = Live(std::move(options), screen, *wake).run();
  }
  return code;
}

}  // namespace relevo::cli::crm_mon
