// Each attrd_updater reads the whole CIB, so one process for each attribute would be slow with many addresses.
#include "agents/ocf/resource.d/relevo/tracker/attribute_writer.hpp"

#include <sysexits.h>

#include <cstdlib>
#include <utility>

#include "common/health/check.hpp"

namespace relevo::agents::tracker {
namespace {

constexpr Duration update_timeout = std::chrono::seconds(20), retry_delay = std::chrono::seconds(1);

}  // namespace

void AttributeWriter::set(const std::string& name, std::optional<std::string> value) {
  values_[name] = std::move(value);
  pending_.insert(name);
  schedule_write();
}

void AttributeWriter::schedule_write() {
  if (pending_.empty() || std::exchange(is_busy_, true)) return;
  write_timer_.after(Duration(0), [this] { write_pending(); });
}

io::ChildSpec AttributeWriter::process_for(const std::set<std::string>& names) const {
  io::ChildSpec spec{program_,
                     {"--from-stdin"},
                     {{"PATH", health::command_search_path}, {"HOME", "/"}, {"LC_ALL", "C.UTF-8"}},
                     update_timeout};
  if (const char* root = std::getenv("RELEVO_ROOT")) spec.environment["RELEVO_ROOT"] = root;
  for (const auto& name : names) {
    const auto& value = values_.at(name);
    if (can_batch_)
      spec.input += (value ? name + "=" + *value : name) + '\0';
    else if (value)
      spec.arguments = {"--name", name, "--update", *value};
    else
      spec.arguments = {"--name", name, "--delete"};
  }
  return spec;
}

void AttributeWriter::write_pending() {
  std::set<std::string> names;
  if (can_batch_)
    names.swap(pending_);
  else
    names.insert(pending_.extract(pending_.begin()));
  child_ = io::Child::run(loop_, process_for(names), [this, names](const io::ChildResult& result) {
    is_busy_ = false;
    schedule_write();
    if (result.exit_code == 0) return;
    if (result.exit_code == EX_USAGE) can_batch_ = false;
    // The update fails during a membership change, and before the cluster is ready.
    const bool is_retry_scheduled = !failed_.empty();
    failed_.insert(names.begin(), names.end());
    if (is_retry_scheduled) return;
    retry_timer_.after(retry_delay, [this] {
      pending_.merge(std::exchange(failed_, {}));
      schedule_write();
    });
  });
}

}  // namespace relevo::agents::tracker
