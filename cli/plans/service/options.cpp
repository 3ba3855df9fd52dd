// Reads and writes the members of a request through the table of options.
#include "cli/plans/service/options.hpp"

#include <algorithm>

namespace relevo::cli::service {
namespace {

bool is_in_scope(const RequestOption& option, bool is_update) {
  return option.scope != (is_update ? RequestOption::Scope::addition : RequestOption::Scope::update);
}

}  // namespace

bool RequestOption::is_in_command(bool is_update) const {
  return is_in_scope(*this, is_update) && !help.empty() && (is_update || !is_operand);
}

bool RequestOption::is_in_api(bool is_update) const { return is_in_scope(*this, is_update) && !api_name.empty(); }

std::string RequestOption::flag() const { return std::string(synopsis.substr(0, synopsis.find(' '))); }

Names RequestOption::values(const Request& request) const {
  if (is_list()) return request.*std::get<Names Request::*>(member);
  if (is_flag()) return request.*std::get<bool Request::*>(member) ? Names{""} : Names();
  const auto& text = request.*std::get<std::string Request::*>(member);
  return text.empty() ? Names() : Names{text};
}

void RequestOption::set(Request& request, const Names& given) const {
  if (is_list())
    request.*std::get<Names Request::*>(member) = given;
  else if (is_flag())
    request.*std::get<bool Request::*>(member) = !given.empty();
  else
    request.*std::get<std::string Request::*>(member) = given.empty() ? "" : given.back();
}

std::vector<CommandArgument> arguments_of(const Request& request) {
  const bool is_update = !request.service.empty();
  std::vector<CommandArgument> arguments;
  if (is_update) arguments.push_back({"", request.service});
  // The texts come first, because `unit` and `vip` are the first elements of their lists.
  for (std::size_t kind = 0; kind < std::variant_size_v<RequestOption::Member>; ++kind)
    for (const auto& option : request_options())
      if (option.member.index() == kind)
        for (const auto& value : option.values(request))
          arguments.push_back({option.is_operand && !is_update ? "" : option.flag(), value});
  std::ranges::stable_partition(arguments, [](const CommandArgument& one) { return one.flag.empty(); });
  return arguments;
}

Names options_of(const Request& request) {
  Names options;
  for (const auto& [flag, value] : arguments_of(request))
    if (value.empty())
      options.push_back(flag);
    else if (!flag.empty())
      options.push_back(flag + " " + (value.find_first_of(" *?[") == std::string::npos ? value : "'" + value + "'"));
  return options;
}

}  // namespace relevo::cli::service
