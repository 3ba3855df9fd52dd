// Operations that a local command requests on several hosts: authentication, removal, start, stop and status.
#include <algorithm>
#include <array>
#include <set>

#include "cli/hostd/host.hpp"
#include "common/base/text.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr Duration meeting_limit = 5s, greet_limit = 15s, verb_limit = std::chrono::minutes(31);
/// The timeout for a node that the cluster considers offline. Such a host is usually powered off, but it is still
/// queried because only its cluster daemons may have stopped.
constexpr Duration lost_limit = 1s;

}  // namespace

void ask_all(const std::vector<std::string>& names,
             const std::function<void(const std::string&, std::function<void(Reply)>)>& each,
             std::function<void(std::map<std::string, Reply>)> done) {
  struct Gathered {
    std::map<std::string, Reply> replies;
    std::size_t missing;
    std::function<void(std::map<std::string, Reply>)> done;
  };
  const auto all = std::make_shared<Gathered>(Gathered{{}, names.size(), std::move(done)});
  if (names.empty()) return all->done({});
  for (const auto& name : names)
    each(name, [all, name](Reply reply) {
      all->replies[name] = std::move(reply);
      if (--all->missing == 0) all->done(std::move(all->replies));
    });
}

/// The first step of `pcs host auth`. Fetches the key of each host and compares it with the stored key, before any
/// password is sent.
void Host::look(const nlohmann::json& words, const Talk& talk) {
  std::vector<std::string> names;
  const auto hosts = object_of(words, "hosts");
  for (const auto& [name, entry] : hosts.items()) {
    if (!is_host_name(name)) return talk.end(refuse(400, no_host_name(name)));
    names.push_back(name);
  }
  const auto keys = std::make_shared<std::map<std::string, std::string>>();
  ask_all(
      names,
      [&](const std::string& name, std::function<void(Reply)> end) {
        auto to = place_of(name, hosts[name]);
        to.key.clear();
        peers_.ask(to, "", {}, meeting_limit, {{}, std::move(end)},
                   [keys, name](const std::string& key) { (*keys)[name] = key; });
      },
      [this, keys, talk](const std::map<std::string, Reply>& replies) {
        auto out = nlohmann::json::object();
        for (const auto& [name, reply] : replies) {
          const auto& key = (*keys)[name];
          const auto known = text_of(book_.get("host/" + name), "key");
          const auto* state = key == identity_.key() ? "self"
                              : known.empty()        ? "new"
                              : known == key         ? "known"
                                                     : "changed";
          out[name] = reply.is_good()
                          ? nlohmann::json{{"key", key}, {"fingerprint", fingerprint(key)}, {"state", state}}
                          : nlohmann::json{{"error", reply.message()}};
          if (!known.empty()) out[name]["stored"] = fingerprint(known);
        }
        talk.end({200, std::move(out)});
      });
}

/// The second step of `pcs host auth`. Sends the password to each host so that it trusts this one. Then distributes the
/// merged shared data, so that all hosts trust each other.
void Host::greet(const nlohmann::json& words, const Talk& talk) {
  const auto hosts = object_of(words, "hosts");
  const auto user = text_of(words, "user"), password = text_of(words, "password");
  std::vector<std::string> names;
  std::string me;
  for (const auto& [name, entry] : hosts.items()) {
    names.push_back(name);
    if (text_of(entry, "key") == identity_.key()) me = name;
  }
  const auto own_address = text_of(book_.get("host/" + (me.empty() ? own_name() : me)), "address");
  ask_all(
      names,
      [&](const std::string& name, std::function<void(Reply)> end) {
        const auto to = place_of(name, hosts[name]);
        const nlohmann::json request = {{"user", user},
                                        {"password", password},
                                        {"you", name},
                                        {"address", to.address},
                                        {"name", me.empty() ? own_name() : me},
                                        {"own_address", own_address},
                                        {"port", own_port()}};
        if (name == me) return trust({identity_.key(), ""}, request, {{}, std::move(end)});
        peers_.ask(to, "trust", request, greet_limit, {{}, std::move(end)});
      },
      [this, hosts, talk](const std::map<std::string, Reply>& replies) {
        auto out = nlohmann::json::object();
        for (const auto& [name, reply] : replies) {
          out[name] = {{"status", reply.status}, {"message", reply.message()}};
          if (reply.is_good()) take_book(text_of(reply.answer, "text"));
        }
        for (const auto& [name, reply] : replies) {
          const auto to = place_of(name, hosts[name]);
          const nlohmann::json entry = {{"key", to.key}, {"address", to.address}, {"port", to.port}};
          if (reply.is_good() && book_.get("host/" + name) != entry) write("host/" + name, entry);
        }
        spread();
        talk.end({200, std::move(out)});
      });
}

/// Returns whether `name` is the system's host name, in its short or fully qualified form. An entry that has this
/// host's key under any other name is a mistake, which `pcs host deauth` may remove.
bool Host::is_own(const std::string& name) const {
  return name == settings_.name || settings_.name.starts_with(name + ".") || name.starts_with(settings_.name + ".");
}

/// Implements `pcs host deauth`. Removes the named hosts, or all hosts if none is named, but keeps this host's entry.
void Host::part(const nlohmann::json& words, const Talk& talk) {
  auto names = texts_of(words.value("hosts", nlohmann::json()));
  std::vector<std::string> unknown;
  for (const auto& name : names)
    if (book_.get("host/" + name).is_null()) unknown.push_back("'" + name + "'");
  if (!unknown.empty())
    return talk.end(refuse(404, fmt::format("Following hosts were not found: {}", join(unknown, ", "))));
  if (names.empty()) names = book_.names("host/");
  for (const auto& name : names)
    if (text_of(book_.get("host/" + name), "key") != identity_.key() || !is_own(name)) write("host/" + name, nullptr);
  // A removed host knows the session key and the certificate's private key. Replace both, so that it can neither create
  // sessions nor impersonate the web UI.
  write("session/key", new_secret());
  if (shows_site_certificate()) {
    if (talk.line)
      talk.line(
          "Warning: who was removed still has the key of the site's own certificate: 'pcs pcsd certkey' brings a new "
          "pair");
    return talk.end({});
  }
  make_certificate([talk](const Status& made) { talk.end(made ? Reply{} : refuse(503, made.error().message)); });
}

/// Runs a cluster command, such as `start` or `stop`, on several hosts in parallel.
void Host::all(const nlohmann::json& words, const Talk& talk) {
  const auto verb = text_of(words, "verb");
  struct Verb {
    const char *name, *begun, *done;
  };
  static constexpr std::array<Verb, 6> verbs = {{{"start", "Starting Cluster...", ""},
                                                 {"stop", "Stopping Cluster...", ""},
                                                 {"enable", "", "Cluster Enabled"},
                                                 {"disable", "", "Cluster Disabled"},
                                                 {"destroy", "", "Successfully destroyed cluster"},
                                                 {"renew", "", "Runs what is installed"}}};
  const auto* found = std::find_if(verbs.begin(), verbs.end(), [&](const auto& v) { return verb == v.name; });
  if (found == verbs.end()) return talk.end(refuse(400, fmt::format("'{}' is nothing that hosts do together", verb)));
  const auto names = texts_of(words.value("hosts", nlohmann::json()));
  for (const auto& name : names)
    if (*found->begun != '\0') talk.line(fmt::format("{}: {}", name, found->begun));
  const nlohmann::json order{{"wait", resmgr::number_of(words, "wait")}};
  // `silent` has the errors of the hosts that already failed to answer. They are reported and not contacted again.
  const auto run = [this, names, verb, order, talk,
                    done = std::string(found->done)](const std::map<std::string, Reply>& silent) {
    ask_all(
        names,
        [&](const std::string& name, std::function<void(Reply)> end) {
          const auto tell = [name, talk, done](const Reply& reply) {
            if (reply.is_good() && !done.empty()) talk.line(fmt::format("{}: {}", name, done));
            if (!reply.is_good() && talk.trouble) talk.trouble(reply.message_of(name));
          };
          if (const auto found = silent.find(name); found != silent.end()) {
            tell(found->second);
            return end(found->second);
          }
          ask_host(name, verb, order, verb_limit, {{}, [tell, end = std::move(end)](Reply reply) {
                                                     tell(reply);
                                                     end(std::move(reply));
                                                   }});
        },
        [talk](const std::map<std::string, Reply>& replies) {
          std::vector<std::string> wrong;
          for (const auto& [name, reply] : replies)
            if (!reply.is_good()) wrong.push_back(reply.message_of(name));
          if (wrong.empty()) return talk.end({});
          auto end = refuse(500, join(wrong, "\n"));
          // The command must not print the errors again if it received them through `trouble`.
          end.answer["told"] = static_cast<bool>(talk.trouble);
          talk.end(std::move(end));
        });
  };
  if (names.size() < 2 || (verb != "stop" && verb != "destroy")) return run({});
  hands_.ask("lost", nlohmann::json::object(),
             {{}, [this, names, run](const Reply& lost) {
                empty_together(names, texts_of(lost.answer.value("nodes", nlohmann::json())), run);
              }});
}

/// Stops or moves the resources of all named hosts before any daemon stops. Otherwise resources would move to a node
/// that is about to stop, and the last node would lose quorum while it is still stopping resources.
///
/// Each host first receives the list of stopping nodes, so it can continue if this host fails (see leaving.hpp).
/// A host that does not answer could not be stopped afterward either, so it is not marked and keeps its resources.
/// `then` receives the errors of those hosts.
void Host::empty_together(const std::vector<std::string>& names, const std::vector<std::string>& lost,
                          const std::function<void(const std::map<std::string, Reply>& silent)>& then) {
  ask_all(
      names,
      [this, &lost](const std::string& name, std::function<void(Reply)> end) {
        const bool is_lost = std::find(lost.begin(), lost.end(), name) != lost.end();
        ask_host(name, "node", nlohmann::json::object(), is_lost ? lost_limit : meeting_limit, {{}, std::move(end)});
      },
      [this, then](std::map<std::string, Reply> states) {
        Party party{{}, std::to_string(loop_.wall().seconds)};
        for (const auto& [name, state] : states)
          if (state.is_good() && resmgr::flag_of(state.answer, "running")) party.nodes.push_back(name);
        std::erase_if(states, [](const auto& state) { return state.second.is_good(); });
        const auto done = [then, silent = std::move(states)] { then(silent); };
        if (party.nodes.empty()) return done();
        const auto own = std::find(party.nodes.begin(), party.nodes.end(), own_name());
        // The `empty` request must go to a host on which the cluster is running.
        const auto by = own != party.nodes.end() ? *own : party.nodes.front();
        ask_all(
            party.nodes,
            [this, words = party.words()](const std::string& name, std::function<void(Reply)> end) {
              ask_host(name, "leave", words, meeting_limit, {{}, std::move(end)});
            },
            // Ignore errors: an earlier release does not support `leave`, but it still stops when it receives `stop`.
            [this, by, words = party.words(), done](const std::map<std::string, Reply>&) {
              ask_host(by, "empty", words, verb_limit, {{}, [done](const Reply&) { done(); }});
            });
      });
}

/// Returns the state of the named hosts, or of all known hosts if none is named.
void Host::states(const nlohmann::json& words, const Talk& talk) {
  auto names = texts_of(words.value("hosts", nlohmann::json()));
  const bool are_all = names.empty();
  if (are_all) names = book_.names("host/");
  ask_all(
      names,
      [&](const std::string& name, std::function<void(Reply)> end) {
        const nlohmann::json request = {{"ring", resmgr::flag_of(words, "ring")},
                                        {"resolve", texts_of(words.value("resolve", nlohmann::json()))}};
        ask_host(name, "node", request, meeting_limit, {{}, std::move(end)});
      },
      [this, talk, are_all](std::map<std::string, Reply> replies) {
        if (are_all) {
          std::set<std::string> nodes;
          for (const auto& [name, reply] : replies)
            for (const auto& node : reply.answer.value("nodes", nlohmann::json::array()))
              nodes.insert(text_of(node, "name"));
          const auto shown = hosts_once(book_, nodes);
          std::erase_if(replies, [&](const auto& reply) { return !shown.contains(reply.first); });
        }
        auto out = nlohmann::json::object();
        for (const auto& [name, reply] : replies)
          out[name] = {{"status", reply.status}, {"answer", reply.answer}, {"message", reply.message()}};
        talk.end({200, std::move(out)});
      });
}

}  // namespace relevo::cli::hostd
