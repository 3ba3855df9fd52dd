// The input and output types of all edit functions. An edit function takes a CIB and a request, and returns CIB
// operations and messages. Edit functions perform no I/O, so pcs, crm and the web UI can share them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::edit {

/// The context of an edit function: the CIB to edit and the options that apply to every command.
struct EditContext {
  const cib::Document& document;
  bool force = false;  ///< --force: forceable errors become warnings
  bool live = false;   ///< the CIB comes from the running cluster, not from a file
};

/// The result of an edit function. If `errors` is not empty, the caller must not apply `operations`.
struct EditResult {
  std::vector<cib::Operation> operations;
  std::vector<UserMessage> info;      ///< messages that are printed without a prefix
  std::vector<UserMessage> warnings;  ///< printed after "Warning: "
  std::vector<UserMessage> errors;    ///< errors, printed after "Error: "
  bool not_found = false;             ///< the item to remove does not exist; scripts test the exit code
  /// Maps an entry of `errors` to the option that caused it, for the fields of a form.
  std::map<UserMessage, std::string> option_of_error;

  /// Adds a forceable error: an error that --force turns into a warning. `option` names the option that caused it.
  /// The error is `edit.forceable`, with `what` as its cause.
  /// Edit functions continue after an error where they can, so that one attempt reports all mistakes.
  void add_forceable_error(const EditContext& context, const UserMessage& what, const std::string& option = {});
  /// Adds an error that --force does not override.
  void add_error(UserMessage what, const std::string& option = {}) {
    if (!option.empty()) option_of_error[what] = option;
    errors.push_back(std::move(what));
  }
  /// Appends operations. They must not depend on the result of the earlier ones; use a Draft for dependent edits.
  void add(std::vector<cib::Operation> more) {
    operations.insert(operations.end(), std::make_move_iterator(more.begin()), std::make_move_iterator(more.end()));
  }
};

/// Replaces each `edit.forceable` in the message by its cause, at any depth. Use it where there is no --force option.
[[nodiscard]] UserMessage without_force_hint(const UserMessage& message);

}  // namespace relevo::edit
