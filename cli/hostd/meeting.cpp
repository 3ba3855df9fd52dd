// Authenticates the nodes of one cluster to each other with the cluster key, so that they need no password. Each side
// sends a proof (`word`): the digest of its own public key, keyed with the cluster key.
#include <sodium.h>

#include "cli/hostd/host.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

constexpr Duration meet_interval = 10s, introduction_limit = 5s;

/// Compares in constant time. An empty value never matches.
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
                                // This also skips a host that `pcs host deauth` removed.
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

/// Fills in a missing address in this host's entry. If `pcs host auth` named only the other hosts, they know this
/// host's key but not its address.
void Host::tell_own_address(const std::string& address) {
  auto own = book_.get("host/" + settings_.name);
  if (resmgr::text_of(own, "key") != identity_.key() || !resmgr::text_of(own, "address").empty() || address.empty())
    return;
  own["address"] = address;
  write("host/" + settings_.name, std::move(own));
}

void Host::introduce_to(const std::string& name, const std::string& address, const std::string& word) {
  const auto key = std::make_shared<std::string>();
  // The port of the other node is unknown, but the nodes of a cluster usually use the same one.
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

/// Calls `good` if `word` is the proof for the public key `key`, which shows that the peer has the cluster key.
/// Otherwise calls `bad`. The helper computes the expected proof, because only root can read the cluster key.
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
