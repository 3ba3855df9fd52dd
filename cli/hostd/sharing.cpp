// Replicates the shared data. A host synchronizes with all other hosts after each change, and also once a minute.
#include "cli/hostd/host.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration spread_delay = std::chrono::milliseconds(20), compare_interval = 60s, catch_up_limit = 2s,
                   compare_limit = 5s;

/// Returns whether every host generates this entry for itself at first. A joining host adopts the values of the
/// existing hosts, so that sessions stay valid and browsers show no new certificate warning.
bool is_made_by_each(const std::string& name) { return name == "web/certificate" || name == "session/key"; }

}  // namespace

std::string book_file(const io::Root& root) { return root.hostd_dir() + "/hosts.json"; }

Destination Host::place_of(const std::string& name, const nlohmann::json& entry) const {
  auto to = destination_of(name, entry);
  if (!entry.contains("port"))
    to.port = static_cast<std::uint16_t>(resmgr::number_of(book_.get("host/" + name), "port", own_port()));
  return to;
}

std::vector<std::string> Host::others() const {
  auto names = book_.names("host/");
  std::erase_if(names, [this](const std::string& name) {
    const auto to = destination_of(name, book_.get("host/" + name));
    return to.key == identity_.key() || to.address.empty();
  });
  return names;
}

void Host::save() {
  if (auto written = io::write_file_durably(book_file(settings_.root), book_.text(), 0600); !written)
    log::write(Level::error, written.error().message);
}

void Host::write(const std::string& name, nlohmann::json value) {
  if (is_made_by_each(name) && !book_.has_heard_of(name) && others().empty())
    book_.begin_with(name, std::move(value), identity_.key());
  else
    book_.put(name, std::move(value), own_name());
  save();
  // The short delay combines consecutive writes into one synchronization.
  spread_timer_.after(spread_delay, [this] { spread(); });
}

void Host::take_book(const std::string& text) {
  const auto theirs = Book::parse(text);
  if (!theirs) return;
  const bool is_newer = book_.merge(*theirs), stays = book_.keep_what_began_with(identity_.key());
  if (!is_newer && !stays) return;
  save();
  show_certificate();
  spread_timer_.after(spread_delay, [this] { spread(); });
}

void Host::compare_with(const std::string& name, std::function<void(Reply)> done) {
  const auto to = destination_of(name, book_.get("host/" + name));
  const auto take = [this, done = std::move(done)](const Reply& reply) {
    if (reply.is_good()) take_book(resmgr::text_of(reply.answer, "text"));
    done(reply);
  };
  peers_.ask(to, "book", {{"text", book_.text()}}, compare_limit, {{}, [this, to, take](const Reply& reply) {
                                                                     if (reply.is_good() || to.port == own_port())
                                                                       return take(reply);
                                                                     // The port may have changed on all hosts at once.
                                                                     auto there = to;
                                                                     there.port = own_port();
                                                                     peers_.ask(there, "book", {{"text", book_.text()}},
                                                                                compare_limit, {{}, take});
                                                                   }});
}

void Host::spread() {
  compare_timer_.after(compare_interval, [this] { spread(); });
  look_after_certificate();
  for (const auto& name : others()) compare_with(name, [](const Reply&) {});
}

void Host::catch_up() {
  compare_timer_.after(compare_interval, [this] { spread(); });
  // Publish the current port, in case it changed in hostd.conf.
  if (auto own = book_.get("host/" + own_name()); own.is_object() && own.value("port", 0) != own_port()) {
    own["port"] = own_port();
    write("host/" + own_name(), std::move(own));
  }
  const auto end = [this] {
    if (std::exchange(has_caught_up_, true)) return;
    catch_up_timer_.cancel();
    look_after_certificate();
    for (const auto& go : std::exchange(waiting_, {})) go();
  };
  catch_up_timer_.after(catch_up_limit, end);
  ask_all(
      others(),
      [this](const std::string& name, std::function<void(Reply)> done) { compare_with(name, std::move(done)); },
      [end](const std::map<std::string, Reply>&) { end(); });
}

void Host::when_caught_up(std::function<void()> go) {
  if (has_caught_up_) return go();
  waiting_.push_back(std::move(go));
}

}  // namespace relevo::cli::hostd
