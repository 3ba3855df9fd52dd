// The ncurses event loop of `relevo mon`. A key that changes the cluster runs the equivalent `relevo` command in a
// child process. The dashboard first shows the command, with its --plan output if it has one, and asks to confirm.
#include "cli/commands/mon/console.hpp"

#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <filesystem>

#include "cli/commands/mon/history_tail.hpp"
#include "cli/commands/mon/layout.hpp"
#include "cli/session/cib_source.hpp"
#include "cli/session/plan_footer.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "cli/terminal/screen.hpp"
#include "cli/terminal/wake.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/local_time.hpp"
#include "common/io/root.hpp"
#include "common/message/codes/status.hpp"
#include "resmgr/client/client.hpp"
#include "resmgr/model/instance_name.hpp"

#include <ncurses.h>

namespace relevo::cli::mon {
namespace {

using Arguments = std::vector<std::string>;

constexpr const char* keys_line = " Enter explain  s standby  m move  c cleanup  u undo  / filter  ? help  q quit ";
constexpr const char* help_text =
    "Up, Down   Select a node or resource (also j, k, PgUp, PgDn, Home, End)\n"
    "Enter      Explain where a resource runs, or simulate the failure of a node\n"
    "s          Put the node into standby, or take it out of standby\n"
    "m          Move the resource to another node\n"
    "c          Clear the failures of the resource\n"
    "u          Undo the last configuration change\n"
    "/          Filter the rows; Enter keeps the filter, Escape removes it\n"
    "q          Quit\n\n"
    "Each change shows a preview and asks for confirmation.\n";
constexpr auto reconnect_every = std::chrono::milliseconds(200);
constexpr int escape = 27, ctrl_c = 3, ctrl_d = 4;

attr_t style_of(const Line& line) {
  const auto color = [](int pair, attr_t otherwise) {
    return has_colors() ? static_cast<attr_t>(COLOR_PAIR(pair)) : otherwise;
  };
  attr_t style = A_NORMAL;
  if (line.row_style == status::RowStyle::bad) style = A_BOLD | color(1, A_NORMAL);
  if (line.row_style == status::RowStyle::warning) style = color(2, A_BOLD);
  if (line.row_style == status::RowStyle::good) style = color(3, A_NORMAL);
  if (line.row_style == status::RowStyle::heading) style = A_BOLD;
  return line.selected ? style | A_REVERSE : style;
}

/// The dashboard. It watches the local resource manager, and reconnects whenever the connection is lost.
class Console {
 public:
  Console(std::string root, terminal::Screen& screen, const terminal::Wake& wake)
      : root_(std::move(root)),
        screen_(screen),
        wake_(wake),
        history_(fmt::format("{}/{}", io::find_root(root_).state_dir(), events::file_name)) {}

  int run() {
    status_ = msg::status::waiting_for_cluster();
    paint();
    while (!quit_) {
      auto client = session::connect_to_cluster(root_);
      if (client) watch_cluster(*client);
      if (quit_) break;
      wake_.wait(reconnect_every);
      (void)on_wake();
    }
    return exit_ok;
  }

 private:
  /// Redraws on every cluster update and handles keys, until the user quits or the connection ends.
  void watch_cluster(resmgr::Client& client) {
    const auto ended = client.watch(
        [this](const resmgr::Snapshot& snapshot) {
          snapshot_ = snapshot;
          status_ = snapshot.synced ? UserMessage() : msg::status::node_joining();
          refresh_dashboard();
          return !quit_;
        },
        wake_.fd(), [this] { return on_wake(); });
    if (quit_) return;
    status_ = ended ? msg::status::cluster_stopped() : ended.error().reason;
    paint();
  }

  /// Handles keys, signals and the one-second timer. Returns false to end the watch.
  bool on_wake() {
    bool resized = false;
    if (wake_.drain(resized)) quit_ = true;
    if (resized) screen_.resize();
    for (int key = getch(); key != ERR && !quit_; key = getch()) on_key(key);
    if (!quit_) refresh_dashboard();
    return !quit_;
  }

  void refresh_dashboard() {
    const auto document = cib::Document::parse(snapshot_.cib);
    if (document)
      if (const auto cluster = status::build(*document, snapshot_, io::local_now()))
        dashboard_ = status::make_dashboard(*cluster, *document, history_.entries());
    paint();
  }

  void paint() {
    view_state_.now = std::time(nullptr);
    const auto rows = count_rows(dashboard_, view_state_);
    view_state_.cursor = std::min(view_state_.cursor, rows == 0 ? 0 : rows - 1);
    erase();
    const auto width = static_cast<std::size_t>(std::max(1, COLS)),
               height = static_cast<std::size_t>(std::max(2, LINES) - 1);
    int y = 0;
    for (const auto& line : draw(dashboard_, view_state_, width, height)) {
      attrset(static_cast<int>(style_of(line)));
      mvaddnstr(y++, 0, line.text.c_str(), COLS);
    }
    const auto filter = view_state_.filter.empty() ? std::string() : fmt::format(" /{}", view_state_.filter);
    bottom_line(typing_           ? fmt::format(" /{}_", view_state_.filter)
                : status_.empty() ? filter + keys_line
                                  : fmt::format(" {}  (q quit)", status_));
    refresh();
  }

  static void bottom_line(const std::string& text) {
    attrset(static_cast<int>(A_REVERSE));
    mvhline(LINES - 1, 0, ' ', COLS);
    mvaddnstr(LINES - 1, 0, text.c_str(), COLS);
    attrset(A_NORMAL);
  }

  void on_key(int key) {
    if (typing_) return on_filter_key(key);
    const auto page = static_cast<std::size_t>(std::max(1, LINES / 2));
    const auto rows = count_rows(dashboard_, view_state_);
    switch (key) {
      case 'q':
      case escape:
      case ctrl_c:
      case ctrl_d:
        quit_ = true;
        break;
      case KEY_DOWN:
      case 'j':
        ++view_state_.cursor;
        break;
      case KEY_UP:
      case 'k':
        view_state_.cursor -= view_state_.cursor > 0 ? 1 : 0;
        break;
      case KEY_NPAGE:
        view_state_.cursor += page;
        break;
      case KEY_PPAGE:
        view_state_.cursor -= std::min(view_state_.cursor, page);
        break;
      case KEY_HOME:
        view_state_.cursor = 0;
        break;
      case KEY_END:
        view_state_.cursor = rows;
        break;
      case '/':
        typing_ = true;
        view_state_.filter.clear();
        break;
      case '?':
      case 'h':
        show(help_text, "Press any key to return");
        break;
      case '\n':
      case '\r':
      case KEY_ENTER:
        explain();
        break;
      case 's':
        toggle_standby();
        break;
      case 'm':
        on_resource({"resource", "move"}, true);
        break;
      case 'c':
        on_resource({"resource", "cleanup"}, false);
        break;
      case 'u':
        change({"undo", "--yes"}, {"undo", "--plan"});
        break;
      default:
        break;
    }
  }

  /// Handles a key while the user is typing a filter.
  void on_filter_key(int key) {
    if (key == escape) view_state_.filter.clear();
    if (key == escape || key == '\n' || key == '\r' || key == KEY_ENTER)
      typing_ = false;
    else if ((key == KEY_BACKSPACE || key == 127 || key == 8) && !view_state_.filter.empty())
      view_state_.filter.pop_back();
    else if (key >= ' ' && key < 127)
      view_state_.filter += static_cast<char>(key);
  }

  void explain() {
    const auto at = selected(dashboard_, view_state_);
    if (!at.resource.empty()) show(output_of({"explain", at.resource}), "Press any key to return");
    if (!at.node.empty()) show(output_of({"simulate", "--kill", at.node}), "Press any key to return");
  }

  void toggle_standby() {
    const auto at = selected(dashboard_, view_state_);
    if (at.node.empty()) return show(msg::status::select_node().text() + "\n", "Press any key to return");
    const auto row = std::find_if(dashboard_.nodes.begin(), dashboard_.nodes.end(),
                                  [&](const auto& n) { return n.full_name == at.node; });
    const bool is_standby = row != dashboard_.nodes.end() && row->state == "standby";
    const Arguments args{"node", is_standby ? "unstandby" : "standby", at.node};
    change(args, with_option(args, "--plan"));
  }

  /// Runs the command `args` on the selected resource. For a clone instance, it passes the ID of the primitive.
  void on_resource(Arguments args, bool has_plan) {
    const auto at = selected(dashboard_, view_state_);
    if (at.resource.empty()) return show(msg::status::select_resource().text() + "\n", "Press any key to return");
    args.push_back(model::primitive_id_string(at.resource));
    change(args, has_plan ? with_option(args, "--plan") : Arguments{});
  }

  static Arguments with_option(Arguments args, const char* more) {
    args.emplace_back(more);
    return args;
  }

  /// Shows the output of the command `plan`, if given. After confirmation, runs `args` and shows its output.
  void change(const Arguments& args, const Arguments& plan) {
    const auto preview = "relevo " + join(args, " ") + "\n\n" + (plan.empty() ? std::string() : output_of(plan));
    if (ask(preview, "Press y to confirm, or any other key to cancel") != 'y') return;
    bottom_line(" Running...");
    refresh();
    const auto output = output_of(args);
    if (!trim(output).empty()) show(output, "Press any key to return");
  }

  void show(const std::string& text, const std::string& keys) { (void)ask(text, keys); }

  /// Shows the text on the whole screen and returns the first key that does not scroll. `keys` is the footer.
  int ask(const std::string& text, const std::string& keys) {
    for (;;) {
      screen_.draw(wrap_lines(text, static_cast<std::size_t>(std::max(1, COLS))), " " + keys + " ");
      wake_.wait(std::chrono::seconds(1));
      bool resized = false, redraw = false;
      if (wake_.drain(resized)) {
        quit_ = true;
        return escape;
      }
      if (resized) screen_.resize();
      if (const int key = screen_.key(redraw); key >= 0) return key;
    }
  }

  /// Runs this program with the arguments `args`, for at most 60 s. Returns its standard output and standard error.
  [[nodiscard]] std::string output_of(const Arguments& args) const {
    std::error_code error;
    io::ChildSpec spec;
    spec.program = std::filesystem::read_symlink("/proc/self/exe", error);
    spec.arguments = args;
    if (!root_.empty()) spec.arguments.insert(spec.arguments.end(), {"--root", root_});
    for (const auto* name : {"PATH", "LANG", "LC_ALL", "TZ", "RELEVO_ROOT", "HOME"})
      if (const char* value = std::getenv(name)) spec.environment[name] = value;
    spec.environment[session::omit_plan_footer_variable] = "1";
    spec.environment["COLUMNS"] = std::to_string(COLS);
    spec.timeout = std::chrono::seconds(60);
    const auto done = io::run_and_wait(spec);
    if (!done.started) return done.error.text() + "\n";
    return done.out + done.err + (done.timed_out ? msg::status::command_timed_out().text() + "\n" : "");
  }

  std::string root_;
  terminal::Screen& screen_;
  const terminal::Wake& wake_;
  HistoryTail history_;
  resmgr::Snapshot snapshot_;
  status::Dashboard dashboard_;
  ViewState view_state_;
  UserMessage status_;
  bool quit_ = false, typing_ = false;
};

}  // namespace

int run(const std::string& root) {
  auto wake = terminal::Wake::open(std::chrono::seconds(1));
  if (!wake) return print_error(wake.error());
  terminal::Screen screen;
  if (!screen.ok()) return print_error(Error(msg::status::no_terminal()));
  return Console(root, screen, *wake).run();
}

}  // namespace relevo::cli::mon
