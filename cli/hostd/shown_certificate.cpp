// Manages the TLS certificate of the web UI. All hosts present the same certificate, which is either self-signed or
// installed by the administrator (the "site" certificate).
#include <algorithm>
#include <iterator>

#include "cli/hostd/host.hpp"
#include "common/log/log.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using nlohmann::json;
using resmgr::text_of;

constexpr const char* certificate_entry = "web/certificate";
constexpr int certificate_days = 820;  // Apple's systems reject more than 825
constexpr std::int64_t renewal_days = 30, day_seconds = 86'400;
constexpr Duration next_try = 1s;

/// Returns whether a name can be put into a certificate. Other characters have a special meaning to the generator.
bool fits_certificate(const std::string& name) {
  return !name.empty() && name.size() <= 253 && std::all_of(name.begin(), name.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view("-_.:*").find(c) != std::string_view::npos;
  });
}

}  // namespace

void Host::show_certificate() {
  const auto& entry = book_.get(certificate_entry);
  const auto certificate = text_of(entry, "certificate");
  if (certificate.empty() || certificate == shown_certificate_) return;
  if (auto used = server_->use_certificate({certificate, text_of(entry, "key")}); !used)
    return log::write(Level::error, used.error().message);
  shown_certificate_ = certificate;
}

/// Each new certificate makes browsers warn again, so a self-signed one is renewed only shortly before it expires.
/// Each host waits one day longer than the previous host in the list, so that only one of them creates it.
bool Host::needs_certificate() const {
  const auto& entry = book_.get(certificate_entry);
  if (entry.is_null()) return true;
  const auto facts = io::read_certificate(text_of(entry, "certificate"));
  if (!facts || !facts->is_of_our_making) return false;
  const auto hosts = book_.names("host/");
  const auto turn = std::find(hosts.begin(), hosts.end(), own_name()) - hosts.begin();
  return loop_.wall().seconds >= facts->until.seconds - std::max<std::int64_t>(renewal_days - turn, 1) * day_seconds;
}

bool Host::shows_site_certificate() const {
  const auto facts = io::read_certificate(text_of(book_.get(certificate_entry), "certificate"));
  return facts && !facts->is_of_our_making;
}

void Host::look_after_certificate() {
  if (!has_caught_up_ || is_making_certificate_ || !needs_certificate()) return;
  is_making_certificate_ = true;
  make_certificate([this](const Status& made) {
    is_making_certificate_ = false;
    if (made) return;
    log::write(Level::warning, "no certificate for the web page yet: {}", made.error().message);
    certificate_timer_.after(next_try, [this] { look_after_certificate(); });
  });
}

void Host::make_certificate(std::function<void(Status)> done) {
  hands_.ask("names", json::object(),
             {{}, [this, done = std::move(done)](const Reply& reply) {
                const auto names = texts_of(reply.answer.value("names", json()));
                done(reply.is_good() ? certify(names_of_today(names)) : fail("{}", reply.message()));
              }});
}

/// When hosts form a cluster, all certificates but one are replaced, so browsers warn again anyway. That makes it the
/// best time to add the names of all hosts. The names in an installed certificate are the administrator's choice.
void Host::certify_together(const std::vector<std::string>& nodes, std::function<void()> done) {
  hands_.ask("names", json::object(),
             {{}, [this, nodes, done = std::move(done)](const Reply& reply) {
                auto names = texts_of(reply.answer.value("names", json()));
                names.insert(names.end(), nodes.begin(), nodes.end());
                names = names_of_today(std::move(names));
                const auto there = certified_names();
                if (!shows_site_certificate() && !std::includes(there.begin(), there.end(), names.begin(), names.end()))
                  if (const auto made = certify(names); !made) log::write(Level::warning, made.error().message);
                done();
              }});
}

/// Extends `names` to all names and addresses by which a browser can reach a host or the cluster. The result is sorted.
std::vector<std::string> Host::names_of_today(std::vector<std::string> names) const {
  for (const auto& name : texts_of(book_.get("web/names"))) names.push_back(name);
  for (const auto& name : book_.names("host/"))
    names.insert(names.end(), {name, text_of(book_.get("host/" + name), "address")});
  names.insert(names.end(), {settings_.name, "localhost"});
  std::erase_if(names, [](const std::string& name) { return !fits_certificate(name); });
  std::sort(names.begin(), names.end());
  names.erase(std::unique(names.begin(), names.end()), names.end());
  return names;
}

Status Host::certify(const std::vector<std::string>& names) {
  const auto made = io::make_certificate(names, certificate_days);
  if (!made) return pass(made.error());
  write(certificate_entry, {{"certificate", made->certificate}, {"key", made->key}, {"names", names}});
  show_certificate();
  return {};
}

/// Creates a new self-signed certificate on request, with the given names in addition to the usual ones. Later
/// certificates also include these names, until a request gives other names.
void Host::renew_certificate(const nlohmann::json& words, const Talk& talk) {
  const auto names = texts_of(words.value("names", json()));
  for (const auto& name : names)
    if (!fits_certificate(name) || (name.find(':') != std::string::npos && !parse_ip(name)))
      return talk.end(refuse(400, fmt::format("'{}' is no name and no address of a host", name)));
  if (!names.empty()) write("web/names", names);
  make_certificate(
      [this, talk](const Status& made) { talk.end(made ? tell_certificate() : refuse(503, made.error().message)); });
}

/// Returns the names in the current certificate, or none if the administrator installed it.
std::vector<std::string> Host::certified_names() const {
  const auto& entry = book_.get(certificate_entry);
  return entry.is_object() ? texts_of(entry.value("names", json())) : std::vector<std::string>();
}

Reply Host::tell_certificate() const {
  return {200, {{"certificate", shown_certificate_}, {"names", certified_names()}}};
}

/// Returns the certificate, and in `missing` the names that it lacks. A name that appears later does not cause a
/// renewal, because each new certificate makes browsers warn again.
void Host::describe_certificate(const Talk& talk) {
  hands_.ask("names", json::object(), {{}, [this, talk](const Reply& reply) {
                                         const auto wanted =
                                             names_of_today(texts_of(reply.answer.value("names", json())));
                                         const auto there = certified_names();
                                         std::vector<std::string> missing;
                                         if (!there.empty())
                                           std::set_difference(wanted.begin(), wanted.end(), there.begin(), there.end(),
                                                               std::back_inserter(missing));
                                         auto told = tell_certificate();
                                         told.answer["missing"] = missing;
                                         talk.end(std::move(told));
                                       }});
}

/// Installs the administrator's certificate and key on all hosts.
void Host::replace_certificate(const nlohmann::json& words, const Talk& talk) {
  const io::Certificate wanted{text_of(words, "certificate"), text_of(words, "key")};
  if (!io::read_certificate(wanted.certificate))
    return talk.end(refuse(400, "the first file is no certificate in PEM (-----BEGIN CERTIFICATE-----)"));
  if (const auto used = server_->use_certificate(wanted); !used)
    return talk.end(refuse(400, used.error().message +
                                    "\nNothing was changed. Check that the second file is the key of "
                                    "this certificate in PEM, without a password"));
  shown_certificate_ = wanted.certificate;
  write(certificate_entry, {{"certificate", wanted.certificate}, {"key", wanted.key}});
  distribute_certificate(talk);
}

void Host::distribute_certificate(const Talk& talk) {
  ask_all(
      others(),
      [this](const std::string& name, std::function<void(Reply)> done) { compare_with(name, std::move(done)); },
      [talk](const std::map<std::string, Reply>& replies) {
        std::string failures;
        for (const auto& [name, reply] : replies)
          if (!reply.is_good()) failures += reply.message_of(name) + "\n";
        if (failures.empty()) return talk.end({});
        talk.end(refuse(503, failures + "The certificate is installed on all hosts except these. They receive it when "
                                        "they can be reached again; check with 'pcs pcsd sync-certificates'"));
      });
}

}  // namespace relevo::cli::hostd
