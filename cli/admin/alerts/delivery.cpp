// Runs sendmail as an alert agent would run, or posts to the decrypted URL.
#include "cli/admin/alerts/delivery.hpp"

#include <chrono>

#include "cli/support/output.hpp"
#include "common/base/text.hpp"
#include "common/http/client.hpp"
#include "common/message/codes/notifier.hpp"
#include "resmgr/events/alerts/run/child.hpp"
#include "resmgr/metadata/catalogue.hpp"
#include "resmgr/notifier/format.hpp"
#include "resmgr/notifier/notifier.hpp"
#include "resmgr/secrets/output_mask.hpp"
#include "resmgr/secrets/store/key_files.hpp"
#include "resmgr/status/membership_settings.hpp"

namespace relevo::cli::alert_admin {
namespace {

/// Only root can encrypt a URL. A user who may edit the alerts therefore cannot make root send a request elsewhere.
Result<std::string> decrypt_url(const alerts::Receiver& receiver, const io::Root& root) {
  const auto keys = secrets::load_keys(root);
  if (!keys && keys.error().kind == ErrorKind::permission)
    return fail(ErrorKind::permission, msg::notifier::needs_root());
  if (!keys) return pass(keys.error());
  auto url = secrets::decrypt(*keys, receiver.alert, alerts::url_option, receiver.encrypted_url);
  if (!url) return fail(msg::notifier::url_unusable(receiver.alert));
  return url;
}

Status send_mail(const alerts::Receiver& receiver, const std::string& mail, const io::Root& root) {
  alerts::Call call;
  call.program = alerts::find_sendmail();
  if (call.program.empty()) return fail(ErrorKind::not_found, msg::notifier::sendmail_missing());
  call.timeout = receiver.timeout;
  auto spec = alerts::make_child_spec(std::move(call), 0, alerts::event_time_now(), root);
  if (!spec) return pass(spec.error());
  spec->arguments.insert(spec->arguments.end(), {"-t", "-i"});
  metadata::add_agent_variables(spec->environment, root.prefix);
  const auto result = io::run_and_wait(*spec, mail);
  if (!result.started) return fail(result.error);
  if (result.timed_out)
    return fail(ErrorKind::timeout, msg::notifier::sendmail_timed_out(to_ms(receiver.timeout) / 1000));
  if (result.exit_code == 0) return {};
  const auto output = secrets::OutputMask(spec->environment).apply(trim(result.err + result.out));
  return fail(msg::notifier::sendmail_failed(output.empty() ? msg::notifier::sendmail_exit_code(result.exit_code)
                                                            : verbatim(notifier::one_line(verbatim(output)))));
}

/// Reads the proxy from the environment files, so that a test from a shell takes the same path as a real message.
http::Proxy proxy_for(const std::string& url, const io::Root& root) {
  std::map<std::string, std::string> variables;
  metadata::add_agent_variables(variables, root.prefix);
  const auto first_of = [&](std::initializer_list<const char*> names) {
    for (const auto* name : names)
      if (!variables[name].empty()) return variables[name];
    return std::string();
  };
  return {url.starts_with("https:") ? first_of({"https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"})
                                    : first_of({"http_proxy", "all_proxy", "ALL_PROXY"}),
          first_of({"no_proxy", "NO_PROXY"})};
}

Status post_to_webhook(const alerts::Receiver& receiver, std::string body, const io::Root& root) {
  const auto url = decrypt_url(receiver, root);
  if (!url) return pass(url.error());
  http::Request request;
  request.method = "POST";
  request.url = *url;
  request.headers = {{"Content-Type", "application/json"}};
  request.body = std::move(body);
  request.timeout = receiver.timeout;
  request.allow_plain_http = true;
  request.label = msg::notifier::webhook().text();
  request.proxy = proxy_for(*url, root);
  // The body of the reply is not shown, because a server can quote the path of the request.
  const auto reply = http::send(request);
  if (!reply) return pass(reply.error());
  if (reply->status / 100 != 2) return fail(msg::notifier::webhook_refused(reply->status));
  return {};
}

}  // namespace

std::int64_t wall_clock_ms() { return to_ms(std::chrono::system_clock::now().time_since_epoch()); }

Status check_receiver(const alerts::Receiver& receiver, const io::Root& root) {
  if (!receiver.is_mail) {
    const auto url = decrypt_url(receiver, root);
    return url ? Status() : pass(url.error());
  }
  if (receiver.addresses.empty()) return fail(msg::notifier::no_recipient(receiver.alert));
  for (const auto& address : receiver.addresses)
    if (auto valid = alerts::check_mail_address(address); !valid) return valid;
  return receiver.sender.empty() ? Status() : alerts::check_mail_address(receiver.sender);
}

Status deliver(const alerts::Receiver& receiver, const notifier::Message& message, const std::string& node,
               const io::Root& root) {
  if (auto usable = check_receiver(receiver, root); !usable) return usable;
  const auto config = status::read_cluster_config(root);
  const notifier::Origin origin{config ? config->totem.cluster_name : "", node};
  if (!receiver.is_mail) return post_to_webhook(receiver, notifier::format_webhook(message, origin), root);
  return send_mail(receiver, notifier::format_mail(message, origin, receiver.addresses, receiver.sender), root);
}

Status send_test_message(const alerts::Receiver& receiver, const std::string& node, const io::Root& root) {
  if (auto sent = deliver(receiver, notifier::test_message(receiver.alert, wall_clock_ms()), node, root); !sent)
    return sent;
  if (receiver.is_mail)
    say("sendmail accepted a test message for {}. Check that it arrives.", join(receiver.addresses, ", "));
  else
    say("The webhook accepted a test message.");
  return {};
}

}  // namespace relevo::cli::alert_admin
