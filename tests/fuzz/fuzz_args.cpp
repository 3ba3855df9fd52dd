// Parses any bytes as a command line. The first byte selects the syntax, and each following line is one argument.
// An accepted command line must give the same result when it is written in full and parsed again.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "common/args/daemon_options.hpp"
#include "common/args/parser.hpp"
#include "common/base/text.hpp"

namespace {

using namespace relevo::args;
using Arguments = std::vector<std::string>;

void require(bool condition) {
  if (!condition) std::abort();
}

Syntax syntax_of(std::uint8_t bits) {
  Syntax syntax{.short_options = static_cast<ShortOptions>((bits & 3) % 3),
                .abbreviations = (bits & 4) != 0,
                .double_dash_ends_options = (bits & 8) == 0,
                .empty_value_takes_next = (bits & 16) != 0};
  if ((bits & 32) != 0) syntax.stop_after_operands = 1;
  if ((bits & 64) != 0) syntax.is_operand = [](std::string_view word) { return relevo::parse_int(word).has_value(); };
  return syntax;
}

void check_parser(const Arguments& arguments, const Syntax& syntax) {
  static const Table table{{{"-l", "--list"}},
                           {{"--list-raw"}},
                           {.names = {"-n", "--node", "--node-uname"}, .value = Value::required},
                           {{"-m", "--fence-history"}, Value::optional},
                           {{"-w", "--wait"}, Value::after_equals}};
  const auto first = parse(arguments, table, syntax);
  if (first.error) return require(first.error->position < arguments.size());
  Arguments full;
  for (const auto& match : first.options) {
    full.push_back(table.at(match.option).names.back());
    if (match.value) full.back().append("=").append(*match.value);
  }
  full.emplace_back("--");
  full.insert(full.end(), first.operands.begin(), first.operands.end());
  const auto second = parse(full, table, {});
  require(!second.error && second.operands == first.operands && second.options.size() == first.options.size());
  for (std::size_t i = 0; i < first.options.size(); ++i)
    require(second.options[i].option == first.options[i].option && second.options[i].value == first.options[i].value);
}

void check_daemon(const Arguments& arguments) {
  std::string node, cluster;
  std::uint16_t port = 0;
  std::uint32_t lease = 1000;
  bool list = false;
  OptionGroup options;
  options.text("--node", "NODE", "Select a node", node).flag("-l,--list", "List the nodes", list).version("1");
  options.port("--port", "Set the port", port).number("--lease", "MS", "Set the lease", 200, 60000, lease);
  DaemonOptions line("fuzz", "", options, {{"run", "Run", options}, {"add", "Add", {}, "NAME", &cluster}});
  const auto ended = line.parse(arguments);
  require(!ended || !ended->text.empty());
  require(lease >= 200 && lease <= 60000);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (size == 0) return 0;
  const auto arguments = relevo::split({reinterpret_cast<const char*>(data) + 1, size - 1}, '\n');
  check_parser(arguments, syntax_of(data[0]));
  check_daemon(arguments);
  return 0;
}
