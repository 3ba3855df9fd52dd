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
  const auto &type = options.type, &location = options.location;
  if (type != "s3" && type != "azure" && type != "directory") return text::type_invalid();
  if (type == "directory" && !(location.starts_with('/') && is_plain(location, ""))) return text::path_invalid();
  const bool is_url = location.starts_with("https://") || location.starts_with("http://");
  if (type != "directory" && !(is_url && is_plain(location, " @?"))) return text::url_invalid();
  for (const auto& [option, is_unused] : {std::pair{"--region", !options.region.empty() && type != "s3"},
                                          {"--key-file", !options.key_file.empty() && type != "s3"},
                                          {"--sas-file", !options.sas_file.empty() && type != "azure"},
                                          {"--ca-file", !options.ca_file.empty() && !location.starts_with("https:")}})
    if (is_unused) return text::option_unused(option, type, location);
  if (!is_plain(options.region, " /:")) return text::region_invalid();
  if (!options.late_claim.empty() && !parse_bool(options.late_claim)) return text::late_claim_invalid();
  return {};
}

/// Leaves `content` unchanged if the option was omitted.
Status read_option_file(const char* option, const std::string& path, std::string& content) {
  if (path.empty()) return {};
  if (path != "-" && !io::file_exists(path))
    return fail(ErrorKind::not_found, msg::witness_command::file_missing(option));
  auto read = io::read_file(path == "-" ? "/dev/stdin" : path, 512U << 10);
  if (!read) return in_context(read.error(), option);
  content = std::move(*read);
  return {};
}

/// Checks the credentials. Of an AWS file, it returns only the key in use, so that other profiles stay on this node.
Result<std::string> credentials_to_install(const std::string& content, bool is_s3) {
  if (!is_s3) return witness::parse_sas_token(content).map([](const auto& token) { return token.query + "\n"; });
  return witness::parse_access_key(content).map([](const auto& key) {
    return fmt::format("[default]\naws_access_key_id = {}\naws_secret_access_key = {}\n{}", key.id, key.secret,
                       key.session_token.empty() ? "" : "aws_session_token = " + key.session_token + "\n");
  });
}

}  // namespace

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
  if (options.type.empty()) std::tie(options.type, options.location) = std::tie(config.type, config.location);
  if (const auto mistake = find_mistake(options); !mistake.empty()) return fail(ErrorKind::invalid, mistake);
  out.is_new = options.type != config.type || options.location != config.location;
  if (out.is_new) {
    config = {options.type, options.location, "", random_id(), config.late_claim, config.check_interval};
  } else {
    const auto installed = read_local_files(root);
    // A node that has missed a move has the credentials of another store.
    if (witness::check_location(installed.credentials, config.location)) out.credentials = installed.credentials;
    out.ca = installed.ca;
  }
  if (!options.region.empty()) config.region = options.region;
  config.late_claim = parse_bool(options.late_claim).value_or(config.late_claim);
  const bool is_s3 = config.type == "s3";
  if (is_s3 && config.region.empty()) return fail(ErrorKind::invalid, text::region_invalid());
  const auto* option = is_s3 ? "--key-file" : "--sas-file";
  auto read = read_option_file(option, is_s3 ? options.key_file : options.sas_file, out.credentials);
  if (read) read = read_option_file("--ca-file", options.ca_file, out.ca);
  if (!read) return pass(read.error());
  if (config.type == "directory") return out;
  if (out.credentials.empty()) return fail(ErrorKind::invalid, text::credentials_missing(option));
  if (!witness::check_location(out.credentials, config.location))
    return fail(ErrorKind::invalid, text::file_of_other_store(option));
  const auto credentials = credentials_to_install(out.credentials, is_s3);
  if (!credentials) return in_context(credentials.error(), option);
  out.credentials = witness::with_location(*credentials, config.location);
  return out;
}

}  // namespace relevo::cli::witness_admin
