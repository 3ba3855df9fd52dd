// Adds the --force hint to forceable errors, and removes it again.
#include "resmgr/edit/change.hpp"

#include <utility>

#include "common/message/codes/edit.hpp"

namespace relevo::edit {

void EditResult::add_forceable_error(const EditContext& context, const UserMessage& what, const std::string& option) {
  if (context.force)
    warnings.push_back(what);
  else
    add_error(msg::edit::forceable(what), option);
}

UserMessage without_force_hint(const UserMessage& message) {
  if (message.is(msg::edit::forceable)) return without_force_hint(message.argument("cause"));
  if (message.arguments().empty()) return message;
  std::vector<UserMessage> arguments;
  arguments.reserve(message.arguments().size());
  for (const auto& argument : message.arguments()) arguments.push_back(without_force_hint(argument));
  return {MessageId{message.code()}, std::move(arguments)};
}

}  // namespace relevo::edit
