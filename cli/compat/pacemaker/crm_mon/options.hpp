// The options of crm_mon.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/args/table.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "resmgr/status/text.hpp"
#include "resmgr/status/xml.hpp"

namespace relevo::cli::crm_mon {

enum class Format { console, text, xml, old_xml, json, html, none };  // old_xml: that of -X, with its own root

struct Options {
  status::TextOptions text;
  Format format = Format::console;
  bool one_shot = false, simple = false, help = false, version = false;
  bool daemonize = false;
  std::string root, cib_file, output, pid_file;
  std::string node, resource;                   ///< only what concerns these
  Duration interval = std::chrono::seconds(5);  ///< -i: the clock is redrawn at least this often; changes come at once
  std::string request;                          ///< as typed, for the XML
  status::HtmlHead html;
  bool cgi_header = false;
  std::string external_agent, external_recipient;
  bool watch_fencing = false;
  std::optional<status::pacemaker::ApiRelease> api_release;  ///< from RELEVO_CRM_MON_VERSION
  std::vector<UserMessage> warnings;                         ///< about options that have no effect in this combination
};

/// Errors: invalid, with the near option.
Result<Options> parse_options(const std::vector<std::string>& args);
/// Returns the options that parse_options() accepts.
[[nodiscard]] args::Table option_table();
[[nodiscard]] std::string help_text();

}  // namespace relevo::cli::crm_mon
