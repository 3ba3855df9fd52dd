// No error repeats an invalid value, because a user may have pasted a credential into it.
#include "cli/admin/witness/candidate.hpp"

#include <algorithm>

#include "cli/admin/witness/files.hpp"
#include "common/base/text.hpp"
#include "common/config/normalize_text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/witness_command.hpp"
#include "common/witness/credentials.hpp"

namespace relevo::cli::witness_admin {
namespace {

/// The options that name a file with credentials.
constexpr std::pair<const char*, std::string WitnessOptions::*> credentials_options[] = {
    {"--key-file", &WitnessOptions::key_file}, {"--sas-file", &WitnessOptions::sas_file}};

/// Returns whether the value has neither control or invisible characters, nor the syntax of cluster.conf, nor any of
/// `forbidden`.
bool is_plain(const std::string& value, const std::string& forbidden) {
  return value.find_first_of(forbidden + "{}#") == std::string::npos && trim(value) == value &&
         config::normalize_text(value, "").value_or("") == value &&
         std::ranges::none_of(value, [](unsigned char c) { return c < 0x20; });
}

/// Returns an empty message if the options are valid.
UserMessage find_mistake(const WitnessOptions& options) {
  namespace text = msg::witness_command;
  const auto& location = options.location;
  const auto* type = config::find_store_type(options.type);
  if (type == nullptr) return unknown_type();
  if (!type->has_url && !(location.starts_with('/') && is_plain(location, ""))) return text::path_invalid();
  const bool is_url = location.starts_with("https://") || location.starts_with("http://");
  if (type->has_url && !(is_url && is_plain(location, " @?"))) return text::url_invalid();
  const auto unused = [&](const char* option) { return text::option_unused(option, type->name, location); };
  if (!options.region.empty() && !type->needs_region) return unused("--region");
  for (const auto& [option, path] : credentials_options)
    if (!(options.*path).empty() && type->credentials_option != option) return unused(option);
  if (!options.ca_file.empty() && !location.starts_with("https:")) return unused("--ca-file");
  if (!is_plain(options.region, " /:")) return text::region_invalid();
  if (!options.late_claim.empty() && !parse_bool(options.late_claim)) return text::late_claim_invalid();
  return {};
}

/// Leaves `content` unchanged if the option was omitted.
Status read_option_file(std::string_view option, const std::string& path, std::string& content) {
  if (path.empty()) return {};
  if (path != "-" && !io::file_exists(path))
    return fail(ErrorKind::not_found, msg::witness_command::file_missing(option));
  auto read = io::read_file(path == "-" ? "/dev/stdin" : path, 512U << 10);
  if (!read) return in_context(read.error(), std::string(option));
  content = std::move(*read);
  return {};
}

}  // namespace

std::string* credentials_path(WitnessOptions& options, const config::StoreType& type) {
  for (const auto& [option, path] : credentials_options)
    if (type.credentials_option == option) return &(options.*path);
  return nullptr;
}

UserMessage unknown_type() {
  return msg::witness_command::type_invalid(config::list_store_types("'{} {}'", ", ", " or "));
}

std::vector<Option> with_witness_options(std::vector<Option> options) {
  options.insert(options.end(),
                 {{"--region REGION", "Sign the requests to an S3 witness for REGION"},
                  {"--key-file FILE", "Read the S3 access key from FILE, in the format of AWS's credentials file"},
                  {"--sas-file FILE", "Read the SAS token of an Azure witness from FILE"},
                  {"--ca-file FILE", "Verify the witness's TLS certificate with the CA certificates in FILE"},
                  {"--late-claim VALUE", "Let a lone node claim the witness after 30 s: yes (default) or no"},
                  root_option});
  return options;
}

WitnessOptions options_of(const Arguments& args, const std::string& type, const std::string& location) {
  return {type,
          location,
          args.value("region"),
          args.value("key-file"),
          args.value("sas-file"),
          args.value("ca-file"),
          args.value("late-claim")};
}

Result<Candidate> read_candidate(const io::Root& root, const config::ClusterConfig& cluster, WitnessOptions options) {
  namespace text = msg::witness_command;
  const auto& device = cluster.quorum.device;
  if (device.configured && !device.witness) return fail(ErrorKind::exists, text::arbiter_exists(device.host));
  if (cluster.nodes.size() != 2 || cluster.nodes[0].votes != 1 || cluster.nodes[1].votes != 1)
    return fail(text::needs_two_nodes());
  Candidate out{.config = device.witness.value_or(config::WitnessConfig{})};
  auto& config = out.config;
  options.location.erase(options.location.find_last_not_of('/') + 1);
  if (options.type.empty() && device.witness) {
    options.type = config::store_type(config).name;
    options.location = config.location;
  }
  if (const auto mistake = find_mistake(options); !mistake.empty()) return fail(ErrorKind::invalid, mistake);
  const auto& type = *config::find_store_type(options.type);
  out.is_new = !device.witness || type.id != config.type || options.location != config.location;
  if (out.is_new) {
    config = {type.id, options.location, "", random_id(), config.late_claim, config.check_interval};
  } else {
    const auto installed = read_local_files(root);
    // A node that has missed a move has the credentials of another store.
    if (witness::check_location(installed.credentials, config.location)) out.credentials = installed.credentials;
    out.ca = installed.ca;
  }
  if (!options.region.empty()) config.region = options.region;
  config.late_claim = parse_bool(options.late_claim).value_or(config.late_claim);
  if (type.needs_region && config.region.empty()) return fail(ErrorKind::invalid, text::region_invalid());
  const std::string option(type.credentials_option);
  const auto* path = credentials_path(options, type);
  auto read = path != nullptr ? read_option_file(option, *path, out.credentials) : Status();
  if (read) read = read_option_file("--ca-file", options.ca_file, out.ca);
  if (!read) return pass(read.error());
  if (path == nullptr) return out;
  if (out.credentials.empty()) return fail(ErrorKind::invalid, text::credentials_missing(option));
  if (!witness::check_location(out.credentials, config.location))
    return fail(ErrorKind::invalid, text::file_of_other_store(option));
  const auto credentials = witness::read_credentials(type.credentials, out.credentials);
  if (!credentials) return in_context(credentials.error(), option);
  out.warnings = credentials->warnings;
  out.credentials = witness::with_location(credentials->text, config.location);
  return out;
}

}  // namespace relevo::cli::witness_admin
