// Validates the receiver, chooses the ID of the alert, and encrypts the URL.
#include "cli/admin/alerts/add.hpp"

#include <unistd.h>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/session/stored_secrets.hpp"
#include "cli/support/output.hpp"
#include "common/message/codes/notifier.hpp"
#include "common/message/codes/secret.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/alerts.hpp"
#include "resmgr/events/alerts/builtin.hpp"
#include "resmgr/events/alerts/run/child.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/secrets/store/key_files.hpp"

namespace relevo::cli::alert_admin {
namespace {

Status check_add_request(const AddRequest& request) {
  if (request.address.has_value() == request.url.has_value())
    return fail(ErrorKind::invalid, msg::notifier::one_receiver());
  if (request.url && request.sender) return fail(ErrorKind::invalid, msg::notifier::sender_without_mail());
  if (request.url) return alerts::check_webhook_url(*request.url);
  if (request.sender && !request.sender->empty())
    if (auto valid = alerts::check_mail_address(*request.sender); !valid) return valid;
  return alerts::check_mail_address(*request.address);
}

class AlertAdder {
 public:
  AlertAdder(session::Session& session, const cib_admin::EditOptions& options, const AddRequest& request)
      : session_(session),
        options_(options),
        request_(request),
        root_(io::find_root(options.root)),
        path_(request.url ? alerts::webhook_path : alerts::mail_path) {}

  Status run() {
    if (session_.live() && session_.snapshot().synced && !session_.snapshot().all_members_run_0_5())
      return fail(ErrorKind::unsupported, msg::notifier::needs_upgrade());
    if (request_.url) {
      if (!session_.live()) return fail(ErrorKind::unsupported, msg::secret::needs_cluster());
      if (::geteuid() != 0) return fail(ErrorKind::permission, msg::notifier::needs_root());
      auto keys = secrets::load_keys(root_);
      if (!keys) return pass(keys.error());
      keys_ = std::move(*keys);
    }
    auto done = cib_admin::run_edit(session_, options_, [this](const auto& context) { return make_edit(context); });
    if (!done || options_.plan || options_.json) return done;
    say("The alert {} {} incidents and lost readiness to {}.", id_, is_changed_ ? "now reports" : "already reports",
        request_.address.value_or("the webhook"));
    if (session_.live()) say("Run 'relevo alert test {}' on each node to check the delivery.", id_);
    return {};
  }

 private:
  /// Returns the encrypted URL of the alert if it is the requested one.
  [[nodiscard]] std::optional<std::string> matching_url(pugi::xml_node alert) const {
    const auto pair = alert.child("instance_attributes").find_child_by_attribute("name", alerts::url_option);
    const auto stored = xml::attribute_or(pair, "value");
    const auto url = secrets::decrypt(keys_, xml::attribute_or(alert, "id"), alerts::url_option, stored);
    return url && *url == request_.url ? std::optional(std::string(stored)) : std::nullopt;
  }

  [[nodiscard]] bool has_receiver(pugi::xml_node alert) const {
    if (xml::attribute_or(alert, "path") != path_) return false;
    if (!request_.address) return matching_url(alert).has_value();
    return !alert.find_child_by_attribute("recipient", "value", request_.address->c_str()).empty();
  }

  [[nodiscard]] std::string choose_id(const cib::Document& document) const {
    if (!request_.id.empty()) return request_.id;
    for (const auto alert : document.section("alerts").children("alert"))
      if (has_receiver(alert)) return std::string(xml::attribute_or(alert, "id"));
    return edit::new_alert_id(document, request_.url ? "webhook" : "mail");
  }

  Result<std::string> encrypted_url(pugi::xml_node alert) {
    if (auto stored = matching_url(alert)) return std::move(*stored);
    // A preview must create no key.
    if (options_.plan) return std::string(model::hidden_secret);
    const auto keys = session::prepare_secret_keys(session_, root_);
    if (!keys) return pass(keys.error());
    return secrets::encrypt(*keys->rbegin(), id_, alerts::url_option, request_.url.value_or(""));
  }

  Result<edit::EditResult> make_edit(const edit::EditContext& context) {
    id_ = choose_id(context.document);
    const auto alert = xml::child(context.document.section("alerts"), "alert", id_);
    if (alert && xml::attribute_or(alert, "path") != path_)
      return fail(ErrorKind::exists, msg::notifier::id_in_use(id_));
    edit::AlertSpec spec;
    spec.id = id_;
    spec.target = path_;
    // The command promises messages, so it enables an alert that was disabled.
    if (alert.child("meta_attributes").find_child_by_attribute("name", "enabled")) spec.meta = {{"enabled", "true"}};
    if (request_.sender) spec.options.emplace_back(alerts::sender_option, *request_.sender);
    if (request_.url) {
      const auto url = encrypted_url(alert);
      if (!url) return pass(url.error());
      spec.options.emplace_back(alerts::url_option, *url);
    }
    auto change = edit::set_alert(context, spec, request_.address.value_or(""));
    if (const auto why = context.live ? alerts::why_unusable(path_) : UserMessage(); !why.empty())
      change.add_forceable_error(context, why);
    is_changed_ = !change.operations.empty();
    return change;
  }

  session::Session& session_;
  const cib_admin::EditOptions& options_;
  const AddRequest& request_;
  io::Root root_;
  std::string path_, id_;
  secrets::Keys keys_;
  bool is_changed_ = false;
};

}  // namespace

Status add_alert(const cib_admin::EditOptions& options, const AddRequest& request) {
  if (auto valid = check_add_request(request); !valid) return valid;
  auto session = session::Session::open(options);
  return session ? AlertAdder(*session, options, request).run() : pass(session.error());
}

}  // namespace relevo::cli::alert_admin
