// Runs each verb of the Hetzner and DigitalOcean hooks against arbitrary replies.
// The first line is the cache. Each further line is a reply: three digits for the status, and then the body.
#include <cstdint>
#include <cstdlib>

#include "agents/hooks/providers/hook.hpp"
#include "agents/hooks/providers/json_value.hpp"
#include "common/base/text.hpp"

namespace relevo::hooks {
namespace {

class RecordedIo final : public HookIo {
 public:
  RecordedIo(const std::vector<std::string>& lines, Verb verb) : lines_(lines), verb_(verb) {}

  Result<RawReply> send(const std::string& path, const std::string& body) override {
    const bool may_write = verb_ == Verb::assign || (verb_ == Verb::check && body.ends_with(":0}"));
    if (!path.starts_with("/v") || (!body.empty() && !(may_write && JsonValue(body).is_object()))) std::abort();
    ++position_;
    if (position_ >= lines_.size() || lines_[position_].size() < 3) return fail(verbatim("no reply"));
    const auto& line = lines_[position_];
    return RawReply{static_cast<int>(parse_int(line.substr(0, 3)).value_or(200)), line.substr(3)};
  }
  bool pause() override { return true; }
  bool lock() override { return true; }

 private:
  const std::vector<std::string>& lines_;
  Verb verb_;
  std::size_t position_ = 0;
};

void replay(const std::vector<std::string>& lines, Provider provider, Verb verb) {
  RecordedIo io(lines, verb);
  auto cache = parse_cache(lines.front());
  const auto result = provider({verb, *parse_ip("10.0.0.100"), "node1", {*parse_ip("10.0.0.2")}}, cache, io);
  const auto output = result ? *result : printable_reason(result.error(), "SECRET");
  if (output.find("SECRET") != std::string::npos || output.find('\n') != std::string::npos) std::abort();
}

}  // namespace
}  // namespace relevo::hooks

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace relevo::hooks;
  const auto lines = relevo::split({reinterpret_cast<const char*>(data), size}, '\n');
  if (lines.empty()) return 0;
  for (const auto provider : {run_hetzner, run_digitalocean})
    for (const auto verb : {Verb::check, Verb::assign, Verb::owner}) replay(lines, provider, verb);
  return 0;
}
