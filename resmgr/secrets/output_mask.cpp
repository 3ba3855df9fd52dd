// Selects the secret values among an agent's parameters, and replaces them in its output.
#include "resmgr/secrets/output_mask.hpp"

#include <utility>

#include "common/base/text.hpp"
#include "resmgr/model/embedded_secrets.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/secrets/cipher.hpp"

namespace relevo::secrets {
namespace {

std::string_view without_quotes(std::string_view value) {
  const bool is_quoted =
      value.size() > 1 && (value.front() == '"' || value.front() == '\'') && value.back() == value.front();
  return is_quoted ? value.substr(1, value.size() - 2) : value;
}

}  // namespace

OutputMask::OutputMask(std::map<std::string, std::string> parameters, std::vector<std::string> stored_secrets)
    : parameters_(std::move(parameters)), stored_secrets_(std::move(stored_secrets)) {}

std::string OutputMask::apply(std::string_view output, const std::set<std::string>& private_parameters) const {
  if (output.empty()) return {};
  auto values = stored_secrets_;
  for (const auto& [name, value] : parameters_) {
    // An agent may print the lines of a value separately, or without the surrounding white space.
    if (model::is_secret(name) || private_parameters.contains(name))
      for (const auto& line : split(value, '\n')) values.emplace_back(trim(line));
    // An agent may take a password out of a URL or a list of options, and print it alone.
    for (const auto secret : model::find_embedded_secrets(value)) values.emplace_back(without_quotes(secret));
  }
  // The known values go first, because the search by name ends at the first space of a password. That search then finds
  // passwords that the agent has read from a file.
  return model::replace_embedded_secrets(redact(std::string(output), std::move(values)), "***");
}

}  // namespace relevo::secrets
