// Replays files through a fuzz target without a fuzzer, so that the ordinary tests run every corpus.
//
// usage: fuzz_replay TARGET FILE_OR_DIRECTORY...
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string_view>
#include <vector>

// relevo_fuzz() renames the entry point of each target, and lists the targets in targets.inc.
#define RELEVO_FUZZ_TARGET(name) extern "C" int fuzz_##name(const std::uint8_t* data, std::size_t size);
#include "tests/fuzz/targets.inc"
#undef RELEVO_FUZZ_TARGET

namespace {
using Target = int (*)(const std::uint8_t* data, std::size_t size);

int replay(Target target, const std::filesystem::path& path) {
  std::ifstream in(path, std::ios::binary);
  const std::vector<char> content{std::istreambuf_iterator<char>(in), {}};
  target(reinterpret_cast<const std::uint8_t*>(content.data()), content.size());
  return 1;
}
}  // namespace

int main(int argc, char** argv) {
  const std::map<std::string_view, Target> targets = {
#define RELEVO_FUZZ_TARGET(name) {#name, fuzz_##name},
#include "tests/fuzz/targets.inc"
  };
  const auto target = targets.find(argc > 1 ? argv[1] : "");
  if (target == targets.end()) {
    std::fputs("usage: fuzz_replay TARGET FILE_OR_DIRECTORY...\nEach directory in tests/fuzz/corpus names a target.\n", stderr);
    return 2;
  }
  int count = 0;
  for (int i = 2; i < argc; ++i) {
    if (std::filesystem::is_regular_file(argv[i])) count += replay(target->second, argv[i]);
    if (!std::filesystem::is_directory(argv[i])) continue;
    for (const auto& entry : std::filesystem::directory_iterator(argv[i]))
      if (entry.is_regular_file()) count += replay(target->second, entry.path());
  }
  std::printf("%d inputs replayed\n", count);
  return count > 0 ? 0 : 1;
}
