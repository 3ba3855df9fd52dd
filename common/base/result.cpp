// Builds errors from messages.
#include "common/base/result.hpp"

#include "common/message/codes/general.hpp"

namespace relevo {

Error::Error(UserMessage why) : Error(std::move(why), ErrorKind::failed) {}

Error::Error(UserMessage why, ErrorKind error_kind)
    : reason(std::move(why)), message(reason.text()), kind(error_kind) {}

tl::unexpected<Error> fail(UserMessage reason) { return fail(ErrorKind::failed, std::move(reason)); }

tl::unexpected<Error> fail(ErrorKind kind, UserMessage reason) { return pass(Error(std::move(reason), kind)); }

tl::unexpected<Error> in_context(const Error& error, const UserMessage& context) {
  return fail(error.kind, msg::general::context(context, error.reason));
}

tl::unexpected<Error> in_context(const Error& error, std::string_view name) {
  return in_context(error, verbatim(name));
}

}  // namespace relevo
