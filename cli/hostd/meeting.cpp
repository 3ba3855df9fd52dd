// Hosts of one cluster get to know each other by the cluster's key: nobody has to type a password for what is one
// cluster already.
#include <sodium.h>

#include "cli/hostd/host.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration meet_interval = 10s, introduction_limit = 5s;

bool is_same(const std::string& a, const std::string& b) {
  return !a.empty() && a.size() == b.size() && sodium_memcmp(a.data(), b.data(), a.size()) == 0;
}

}  // namespace

void Host::introduce() {
  meet_timer_.after(meet_interval, [this] { introduce(); });
  hands_.ask("node", nlohmann::json::object(),
             {{}, [this](const Reply& state) {
                const auto nodes = state.answer.value("nodes", nlohmann::json::array());
                bool is_member = false, all_known = true;
                for (const auto& node : nodes) {
                  if (resmgr::text_of(node, "name") == settings_.name) {
                    is_member = true;
                    tell_own_address(resmgr::text_of(node, "address"));
                  }
                  all_known = all_known && book_.has_heard_of("host/" + resmgr::text_of(node, "name"));
                }
                if (!is_member || all_known) return;
                hands_.ask("vouch", {{"key", identity_.key()}},
                           {{}, [this, nodes](const Reply& reply) {
                              if (!reply.is_good()) return;
                              for (const auto& node : nodes) {
                                const auto name = resmgr::text_of(node, "name"),
                                           address = resmgr::text_of(node, "address");
                                if (book_.has_heard_of("host/" + name)) continue;
                                if (name == settings_.name)
                                  write("host/" + name,
                                        {{"key", identity_.key()}, {"address", address}, {"port", own_port()}});
                                else
                                  introduce_to(name, address, resmgr::text_of(reply.answer, "word"));
                              }
                            }});
              }});
}

/// Who has typed 'pcs host auth' only for the others is known to them by its key alone.
void Host::tell_own_address(const std::string& address) {
  auto own = book_.get("host/" + settings_.name);
  if (resmgr::text_of(own, "key") != identity_.key() || !resmgr::text_of(own, "address").empty() || address.empty())
    return;
  own["address"] = address;
  write("host/" + settings_.name, std::move(own));
}

void Host::introduce_to(const std::string& name, const std::string& address, const std::string& word) {
  const auto key = std::make_shared<std::string>();
  // Hosts of one cluster mostly have the same port.
  peers_.ask({name, address, own_port(), ""}, "meet", {{"word", word}, {"name", settings_.name}, {"port", own_port()}},
             introduction_limit,
             {{},
              [this, name, address, key](const Reply& reply) {
                if (!reply.is_good()) return;
                check_word(
                    *key, resmgr::text_of(reply.answer, "word"),
                    [this, name, address, key, text = resmgr::text_of(reply.answer, "text")] {
                      if (!book_.has_heard_of("host/" + name))
                        write("host/" + name, {{"key", *key}, {"address", address}, {"port", own_port()}});
                      take_book(text);
                    },
                    [] {});
              }},
             [key](const std::string& found) { *key = found; });
}

/// The other end knows the cluster's key when it can say of its own key what this host can.
void Host::check_word(const std::string& key, const std::string& word, std::function<void()> good,
                      std::function<void()> bad) {
  hands_.ask("vouch", {{"key", key}}, {{}, [word, good = std::move(good), bad = std::move(bad)](const Reply& reply) {
                                         if (reply.is_good() && is_same(resmgr::text_of(reply.answer, "word"), word))
                                           good();
                                         else
                                           bad();
                                       }});
}

void Host::meet(const Peers::Other& from, const nlohmann::json& words, const Talk& talk) {
  check_word(
      from.key, resmgr::text_of(words, "word"),
      [this, from, name = resmgr::text_of(words, "name"), port = destination_of("", words).port, talk] {
        if (!name.empty() && !book_.has_heard_of("host/" + name))
          write("host/" + name, {{"key", from.key}, {"address", from.address}, {"port", port}});
        if (name_of(from.key).empty()) return talk.end(refuse(403, "that host was removed here: try 'pcs host auth'"));
        hands_.ask("vouch", {{"key", identity_.key()}},
                   {{}, [this, talk](const Reply& reply) {
                      talk.end({200, {{"word", resmgr::text_of(reply.answer, "word")}, {"text", book_.text()}}});
                    }});
      },
      [talk] { talk.end(refuse(401, "another cluster's key, or none")); });
}

}  // namespace relevo::cli::hostd
