// Tests for the command line of the daemons: accepted forms, exit codes and help.
#include <catch2/catch.hpp>

#include "common/args/daemon_options.hpp"

using namespace relevo::args;

namespace {

/// Parses a command line with options like those of relevo-arbiter.
struct SampleDaemon {
  std::string root, half, cluster, subcommand, text;
  std::uint16_t port = 5403;
  std::uint32_t lease = 1000;
  bool debug = false;
  int code = -1;  ///< -1 if the daemon would run

  explicit SampleDaemon(const std::vector<std::string>& arguments) {
    OptionGroup options, run;
    options.text("--root", "DIR", "Use DIR", root).version("sample 1");
    options.port("--port", "Listen on PORT", port).number("--lease", "MS", "Set the lease", 200, 60000, lease);
    options.flag("-d,--debug", "Log more", debug).choice("--half", "", {"helper", "network"}, half);
    run.port("--port", "Listen on PORT", port);
    DaemonOptions line("sample", "Run a sample.", options, {{"run", "Run", run}, {"add", "Add", {}, "NAME", &cluster}});
    if (const auto ended = line.parse(arguments)) {
      code = ended->code;
      text = ended->text;
    }
    subcommand = line.subcommand();
  }
};

}  // namespace

TEST_CASE("daemon options: a flag accepts a Boolean value, and the last one applies", "[args]") {
  CHECK(SampleDaemon({"-d"}).debug);
  CHECK(SampleDaemon({"--debug=Yes"}).debug);
  CHECK_FALSE(SampleDaemon({"--debug", "--debug=0"}).debug);
}

TEST_CASE("daemon options: numbers use the notation of C", "[args]") {
  CHECK(SampleDaemon({"--port", "0x10"}).port == 16);
  CHECK(SampleDaemon({"--port", ""}).port == 0);
  CHECK(SampleDaemon({"--lease=", "0400"}).lease == 256);
}

TEST_CASE("daemon options: the options of the daemon are accepted before and after a subcommand", "[args]") {
  const SampleDaemon daemon({"--root=/r", "add", "run", "--debug"});
  CHECK(daemon.code == -1);
  CHECK(daemon.subcommand == "add");
  CHECK(daemon.cluster == "run");
  CHECK(daemon.root == "/r");
  CHECK(daemon.debug);
  CHECK(SampleDaemon({"--port=1", "run", "--port=2"}).port == 2);
  CHECK(SampleDaemon({"add", "--", "--debug"}).cluster == "--debug");
  CHECK(SampleDaemon({"run", "--", "--debug"}).debug);
}

TEST_CASE("daemon options: each kind of mistake has its own exit code", "[args]") {
  CHECK(SampleDaemon({"--port=65536"}).code == 104);
  CHECK(SampleDaemon({"--debug=maybe"}).code == 104);
  CHECK(SampleDaemon({"--lease=199"}).code == 105);
  CHECK(SampleDaemon({"--half=other"}).code == 105);
  CHECK(SampleDaemon({"add"}).code == 106);
  CHECK(SampleDaemon({"--deb"}).code == 109);
  CHECK(SampleDaemon({"run", "run"}).code == 109);
  CHECK(SampleDaemon({"--root"}).code == 114);
  CHECK(SampleDaemon({"--root=a", "--root=b"}).code == 114);
}

TEST_CASE("daemon options: --help and --version take precedence over an unknown argument", "[args]") {
  CHECK(SampleDaemon({"--other", "--help"}).code == 0);
  CHECK(SampleDaemon({"other", "--version", "--help"}).text == "sample 1\n");
  CHECK(SampleDaemon({"--help", "--port=x"}).code == 104);
}

TEST_CASE("daemon options: the help has the layout that the manual pages are generated from", "[args]") {
  CHECK(SampleDaemon({"--help"}).text ==
        "Run a sample.\nUsage: sample [OPTIONS] [SUBCOMMAND]\n\nOptions:\n"
        "  -h, --help                 Show this help and exit\n"
        "  --root DIR                 Use DIR\n"
        "  --version                  Show the version and exit\n"
        "  --port PORT                Listen on PORT\n"
        "  --lease MS                 Set the lease\n"
        "  -d, --debug                Log more\n"
        "\nSubcommands:\n"
        "  run                        Run\n"
        "  add NAME                   Add\n");
  CHECK(SampleDaemon({"add", "-h"}).text.starts_with("Add\nUsage: sample add [OPTIONS] NAME\n"));
}
