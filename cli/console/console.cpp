// The ncurses event loop of `relevo mon`. A key that changes the cluster runs the equivalent `relevo` command in a
// child process. The dashboard first shows the command, with its --plan output if it has one, and asks to confirm.
#include "cli/console/console.hpp"

#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <filesystem>

#include "cli/console/past.hpp"
#include "cli/console/picture.hpp"
#include "cli/mon/output.hpp"
#include "cli/mon/screen.hpp"
#include "cli/mon/wake.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/io/child.hpp"
#include "common/io/root.hpp"
#include "resmgr/client/client.hpp"

#include <ncurses.h>

namespace relevo::cli::console {
namespace {

using Words = std::vector<std::string>;

constexpr const char* keys_line = " Enter why  s standby  m move  c cleanup  u undo  / find  ? help  q quit ";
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
  if (line.tone == Tone::bad) style = A_BOLD | color(1, A_NORMAL);
  if (line.tone == Tone::doubtful) style = color(2, A_BOLD);
  if (line.tone == Tone::good) style = color(3, A_NORMAL);
  if (line.tone == Tone::heading) style = A_BOLD;
  return line.selected ? style | A_REVERSE : style;
}

/// The dashboard. It watches the local resource manager, and reconnects whenever the connection is lost.
class Console {
 public:
  Console(std::string root, mon::Screen& screen, const mon::Wake& wake)
      : root_(std::move(root)),
        screen_(screen),
        wake_(wake),
        past_(fmt::format("{}/{}", io::find_root(root_).state_dir(), journal::file_name)) {}

  int run() {
    status_ = "waiting until the cluster runs on this node";
    paint();
    while (!quit_) {
      auto client = resmgr::Client::connect(io::find_root(root_).resmgr_socket());
      if (client) follow(*client);
      if (quit_) break;
      wake_.wait(reconnect_every);
      (void)on_wake();
    }
    return exit_ok;
  }

 private:
  /// Redraws on every cluster update and handles keys, until the user quits or the connection ends.
  void follow(resmgr::Client& client) {
    const auto ended = client.watch(
        [this](const resmgr::Snapshot& snapshot) {
          snapshot_ = snapshot;
          status_ = snapshot.synced ? "" : "this node is joining: what is shown is only its own state";
          refresh_board();
          return !quit_;
        },
        wake_.fd(), [this] { return on_wake(); });
    if (quit_) return;
    status_ = ended ? "the cluster stopped on this node; what is shown is old" : ended.error().message;
    paint();
  }

  /// Handles keys, signals and the one-second timer. Returns false to end the watch.
  bool on_wake() {
    bool resized = false;
    if (wake_.drain(resized)) quit_ = true;
    if (resized) screen_.resize();
    for (int key = getch(); key != ERR && !quit_; key = getch()) on_key(key);
    if (!quit_) refresh_board();
    return !quit_;
  }

  void refresh_board() {
    const auto document = cib::Document::parse(snapshot_.cib);
    const auto cluster = mon::view_of(snapshot_, {});
    if (document && cluster) board_ = make_board(*cluster, *document, past_.entries());
    paint();
  }

  void paint() {
    look_.now = std::time(nullptr);
    const auto rows = count_rows(board_, look_);
    look_.cursor = std::min(look_.cursor, rows == 0 ? 0 : rows - 1);
    erase();
    const auto width = static_cast<std::size_t>(std::max(1, COLS)),
               height = static_cast<std::size_t>(std::max(2, LINES) - 1);
    int y = 0;
    for (const auto& line : draw(board_, look_, width, height)) {
      attrset(static_cast<int>(style_of(line)));
      mvaddnstr(y++, 0, line.text.c_str(), COLS);
    }
    const auto filter = look_.filter.empty() ? std::string() : fmt::format(" /{}", look_.filter);
    bottom_line(typing_           ? fmt::format(" /{}_", look_.filter)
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
    if (typing_) return type(key);
    const auto page = static_cast<std::size_t>(std::max(1, LINES / 2));
    const auto rows = count_rows(board_, look_);
    switch (key) {
      case 'q':
      case escape:
      case ctrl_c:
      case ctrl_d:
        quit_ = true;
        break;
      case KEY_DOWN:
      case 'j':
        ++look_.cursor;
        break;
      case KEY_UP:
      case 'k':
        look_.cursor -= look_.cursor > 0 ? 1 : 0;
        break;
      case KEY_NPAGE:
        look_.cursor += page;
        break;
      case KEY_PPAGE:
        look_.cursor -= std::min(look_.cursor, page);
        break;
      case KEY_HOME:
        look_.cursor = 0;
        break;
      case KEY_END:
        look_.cursor = rows;
        break;
      case '/':
        typing_ = true;
        look_.filter.clear();
        break;
      case '?':
      case 'h':
        show(help_text, "any key: back");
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
  void type(int key) {
    if (key == escape) look_.filter.clear();
    if (key == escape || key == '\n' || key == '\r' || key == KEY_ENTER)
      typing_ = false;
    else if ((key == KEY_BACKSPACE || key == 127 || key == 8) && !look_.filter.empty())
      look_.filter.pop_back();
    else if (key >= ' ' && key < 127)
      look_.filter += static_cast<char>(key);
  }

  void explain() {
    const auto at = selected(board_, look_);
    if (!at.resource.empty()) show(output_of({"explain", at.resource}), "any key: back");
    if (!at.node.empty()) show(output_of({"simulate", "--kill", at.node}), "any key: back");
  }

  void toggle_standby() {
    const auto at = selected(board_, look_);
    if (at.node.empty()) return show("Choose a node first: standby is for nodes.\n", "any key: back");
    const auto row =
        std::find_if(board_.nodes.begin(), board_.nodes.end(), [&](const auto& n) { return n.full_name == at.node; });
    const bool is_standby = row != board_.nodes.end() && row->state == "standby";
    const Words words{"node", is_standby ? "unstandby" : "standby", at.node};
    change(words, with(words, "--plan"));
  }

  /// Runs the command `words` on the selected resource. For a clone instance, it passes the ID of the primitive.
  void on_resource(Words words, bool has_plan) {
    const auto at = selected(board_, look_);
    if (at.resource.empty()) return show("Choose a resource first.\n", "any key: back");
    words.push_back(at.resource.substr(0, at.resource.find(':')));
    change(words, has_plan ? with(words, "--plan") : Words{});
  }

  static Words with(Words words, const char* more) {
    words.emplace_back(more);
    return words;
  }

  /// Shows the output of the command `plan`, if given. After confirmation, runs `words` and shows its output.
  void change(const Words& words, const Words& plan) {
    auto what = "relevo " + join(words, " ") + "\n\n" + (plan.empty() ? std::string() : output_of(plan));
    // The last line of a --plan would read like the result of the question that follows.
    constexpr std::string_view end_of_plan = "\nNothing was changed.\n";
    if (const auto at = what.rfind(end_of_plan); at != std::string::npos) what.replace(at, end_of_plan.size(), "\n");
    if (ask(what, "y: do it   any other key: leave it") != 'y') return;
    bottom_line(" ...");
    refresh();
    const auto said = output_of(words);
    if (!trim(said).empty()) show(said, "any key: back");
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

  /// Runs this program with the arguments `words`, for at most 60 s. Returns its standard output and standard error.
  [[nodiscard]] std::string output_of(const Words& words) const {
    std::error_code error;
    io::ChildSpec spec;
    spec.program = std::filesystem::read_symlink("/proc/self/exe", error);
    spec.arguments = words;
    if (!root_.empty()) spec.arguments.insert(spec.arguments.end(), {"--root", root_});
    for (const auto* name : {"PATH", "LANG", "LC_ALL", "TZ", "RELEVO_ROOT", "HOME"})
      if (const char* value = std::getenv(name)) spec.environment[name] = value;
    spec.timeout = std::chrono::seconds(60);
    const auto done = io::run_and_wait(spec);
    if (!done.started) return done.error + "\n";
    return done.out + done.err + (done.timed_out ? "no answer within a minute\n" : "");
  }

  std::string root_;
  mon::Screen& screen_;
  const mon::Wake& wake_;
  Past past_;
  resmgr::Snapshot snapshot_;
  Board board_;
  Look look_;
  std::string status_;
  bool quit_ = false, typing_ = false;
};

}  // namespace

int run(const std::string& root) {
  auto wake = mon::Wake::open(std::chrono::seconds(1));
  if (!wake) return print_error(wake.error());
  mon::Screen screen;
  if (!screen.ok())
    return print_error({"no terminal to draw on: use 'crm_mon --one-shot', or set TERM", ErrorKind::failed});
  return Console(root, screen, *wake).run();
}

}  // namespace relevo::cli::console
