// Decides when the web UI needs a new certificate and which names it has, and handles the certificate commands.
#include "cli/hostd/daemon/web_certificate.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "cli/hostd/daemon/host_client.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/hostd.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd {
namespace {

using resmgr::text_of;

constexpr const char* certificate_entry = "web/certificate";
constexpr int certificate_days = 820;  // Apple's systems reject more than 825
constexpr std::int64_t renewal_days = 30, day_seconds = 86'400;
constexpr Duration certificate_retry_delay = 1s;

/// Returns whether a name can be put into a certificate. Other characters have a special meaning to the generator.
bool is_certificate_name(const std::string& name) {
  return !name.empty() && name.size() <= 253 && std::all_of(name.begin(), name.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view("-_.:*").find(c) != std::string_view::npos;
  });
}

}  // namespace

WebCertificate::WebCertificate(io::Loop& loop, SharedData& shared_data, HelperClient& helper, Replicator& replicator,
                               Activate activate)
    : loop_(loop),
      shared_data_(shared_data),
      helper_(helper),
      replicator_(replicator),
      activate_(std::move(activate)),
      retry_timer_(loop) {}

io::Certificate WebCertificate::current() const {
  const auto& entry = shared_data_.store().get(certificate_entry);
  return {text_of(entry, "certificate"), text_of(entry, "key")};
}

void WebCertificate::load() {
  const auto stored = current();
  if (stored.certificate.empty() || stored.certificate == active_certificate_) return;
  if (auto used = activate_(stored); !used) return log::write(Level::error, used.error().reason);
  active_certificate_ = stored.certificate;
}

/// Each new certificate makes browsers warn again, so a self-signed one is renewed only shortly before it expires.
/// Each host waits one day longer than the previous host in the list, so that only one of them creates it.
bool WebCertificate::needs_certificate() const {
  const auto& entry = shared_data_.store().get(certificate_entry);
  if (entry.is_null()) return true;
  const auto info = io::read_certificate(text_of(entry, "certificate"));
  if (!info || !info->is_generated) return false;
  const auto hosts = shared_data_.store().names("host/");
  const auto host_index = std::find(hosts.begin(), hosts.end(), shared_data_.own_name()) - hosts.begin();
  return loop_.wall().seconds >=
         info->expires_at.seconds - std::max<std::int64_t>(renewal_days - host_index, 1) * day_seconds;
}

bool WebCertificate::is_custom() const {
  const auto info = io::read_certificate(text_of(shared_data_.store().get(certificate_entry), "certificate"));
  return info && !info->is_generated;
}

void WebCertificate::create_if_needed() {
  if (is_creating_ || !needs_certificate()) return;
  is_creating_ = true;
  create([this](const Status& made) {
    is_creating_ = false;
    if (made) return;
    log::write(Level::warning, msg::hostd::certificate_not_created(made.error().reason));
    retry_timer_.after(certificate_retry_delay, [this] { create_if_needed(); });
  });
}

void WebCertificate::create(std::function<void(Status)> done) {
  helper_.request(ops.cluster_names, {}, [this, done = std::move(done)](const auto& reply) {
    done(reply.ok() ? issue(all_reachable_names(reply.answer.names)) : fail(reply.reason()));
  });
}

/// When hosts form a cluster, all certificates but one are replaced, so browsers warn again anyway. That makes it the
/// best time to add the names of all hosts. The names in an installed certificate are the administrator's choice.
void WebCertificate::extend(const std::vector<std::string>& nodes, std::function<void()> done) {
  helper_.request(ops.cluster_names, {}, [this, nodes, done = std::move(done)](const auto& reply) {
    auto names = reply.answer.names;
    names.insert(names.end(), nodes.begin(), nodes.end());
    names = all_reachable_names(std::move(names));
    if (!is_custom() && !std::ranges::includes(certificate_names(), names))
      if (const auto made = issue(names); !made) log::write(Level::warning, made.error().reason);
    done();
  });
}

/// Extends `names` to all names and addresses by which a browser can reach a host or the cluster. The result is sorted.
std::vector<std::string> WebCertificate::all_reachable_names(std::vector<std::string> names) const {
  for (const auto& name : decode<Strings>(shared_data_.store().get("web/names"))) names.push_back(name);
  for (const auto& name : shared_data_.store().names("host/"))
    names.insert(names.end(), {name, text_of(shared_data_.store().get("host/" + name), "address")});
  names.insert(names.end(), {shared_data_.system_name(), "localhost"});
  std::erase_if(names, [](const std::string& name) { return !is_certificate_name(name); });
  std::sort(names.begin(), names.end());
  names.erase(std::unique(names.begin(), names.end()), names.end());
  return names;
}

Status WebCertificate::issue(const std::vector<std::string>& names) {
  const auto made = io::make_certificate(names, certificate_days);
  if (!made) return pass(made.error());
  shared_data_.write(certificate_entry, {{"certificate", made->certificate}, {"key", made->key}, {"names", names}});
  load();
  return {};
}

void WebCertificate::renew(const Names& added, const Respond<CertificateState>& respond) {
  for (const auto& name : added.names)
    if (!is_certificate_name(name) || (name.find(':') != std::string::npos && !parse_ip(name)))
      return respond.fail(400, msg::hostd::certificate_name_invalid(name));
  if (!added.names.empty()) shared_data_.write("web/names", added.names);
  create([this, respond](const Status& made) {
    made ? respond({active_certificate_, certificate_names()}) : respond.fail(503, made.error().reason);
  });
}

/// Returns the names in the current certificate, or none if the administrator installed it.
std::vector<std::string> WebCertificate::certificate_names() const {
  return decode<Names>(shared_data_.store().get(certificate_entry)).names;
}

void WebCertificate::describe(const Respond<CertificateState>& respond) {
  helper_.request(ops.cluster_names, {}, [this, respond](const auto& reply) {
    CertificateState state{active_certificate_, certificate_names()};
    if (!state.names.empty())
      std::ranges::set_difference(all_reachable_names(reply.answer.names), state.names,
                                  std::back_inserter(state.missing));
    respond(state);
  });
}

void WebCertificate::install(const CertificateAndKey& files, const Respond<>& respond) {
  if (!io::read_certificate(files.certificate)) return respond.fail(400, msg::hostd::certificate_not_pem());
  if (const auto used = activate_({files.certificate, files.key}); !used)
    return respond.fail(400, msg::hostd::certificate_rejected(used.error().reason));
  active_certificate_ = files.certificate;
  shared_data_.write(certificate_entry, encode(files));
  distribute(respond);
}

void WebCertificate::distribute(const Respond<>& respond) {
  replicator_.sync_once([respond](const ByHost<Reply>& replies) {
    const auto failures = errors_of(replies);
    if (failures.empty()) return respond();
    respond.fail(503, msg::hostd::certificate_partly_distributed(join_messages(failures, "\n")));
  });
}

}  // namespace relevo::cli::hostd
