// The table of a service's options, which the build generates from options.toml. That file describes each column.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "cli/plans/service/request.hpp"

namespace relevo::cli::service {

/// One option, and its member of Request.
struct RequestOption {
  /// A text, a list or a flag.
  using Member = std::variant<std::string Request::*, Names Request::*, bool Request::*>;
  /// The requests that have the option.
  enum class Scope : std::uint8_t { both, addition, update };

  std::string_view name;  ///< in the requests to the nodes
  Member member;
  Scope scope = Scope::both;
  std::string_view synopsis{}, help{};
  bool is_operand = false;
  std::string_view api_description{}, api_name{};
  bool is_required = false, is_clearable = false, nodes_may_ignore = false;
  bool Request::* opposite = nullptr;

  [[nodiscard]] bool is_list() const { return std::holds_alternative<Names Request::*>(member); }
  [[nodiscard]] bool is_flag() const { return std::holds_alternative<bool Request::*>(member); }
  /// Returns whether `relevo service update`, or else `relevo service add`, accepts flag().
  [[nodiscard]] bool is_in_command(bool is_update) const;
  /// Returns whether the body of an update, or else of an addition, can have the member `api_name`.
  [[nodiscard]] bool is_in_api(bool is_update) const;
  /// Returns the option without the placeholder of its value, such as `--vip`.
  [[nodiscard]] std::string flag() const;
  /// Returns the values in the request. The list is empty if the option was not given. A flag has one empty value.
  [[nodiscard]] Names values(const Request& request) const;
  /// Stores the values in the request. A text takes the last one, and any value sets a flag.
  void set(Request& request, const Names& given) const;
};

/// Returns all options, in the order of the help.
[[nodiscard]] std::span<const RequestOption> request_options();

/// One option of a command line with its value. An operand has no flag, and a flag has no value.
struct CommandArgument {
  std::string flag, value;
};
/// Returns the arguments of the `relevo service add` or `relevo service update` that makes this request.
[[nodiscard]] std::vector<CommandArgument> arguments_of(const Request& request);
/// Returns each option of the request with its value, for a message.
[[nodiscard]] Names options_of(const Request& request);

}  // namespace relevo::cli::service
