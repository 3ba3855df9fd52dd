// crm_error: describes the exit statuses and error codes that appear in the output and the logs of Pacemaker.
// Source of the tables: the output of `crm_error --list --name` in versions 2.1.5 and 3.0.0.
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <span>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr ExitText return_codes[] = {
    {-1039, "pcmk_rc_compression", "Compression/decompression error"},
    {-1038, "pcmk_rc_ns_resolution", "Nameserver resolution error"},
    {-1037, "pcmk_rc_no_transaction", "No active transaction found"},
    {-1036, "pcmk_rc_bad_xml_patch", "Bad XML patch format"},
    {-1035, "pcmk_rc_bad_input", "Bad input value provided"},
    {-1034, "pcmk_rc_disabled", "Disabled"},
    {-1033, "pcmk_rc_duplicate_id", "Two or more XML elements have the same ID"},
    {-1032, "pcmk_rc_unpack_error", "Unable to parse CIB XML"},
    {-1031, "pcmk_rc_invalid_transition", "Cluster simulation produced invalid transition"},
    {-1030, "pcmk_rc_graph_error", "Error writing graph file"},
    {-1029, "pcmk_rc_dot_error", "Error writing dot(1) file"},
    {-1028, "pcmk_rc_underflow", "Value too small to be stored in data type"},
    {-1027, "pcmk_rc_no_input", "Input file not available"},
    {-1026, "pcmk_rc_no_output", "Output message produced no output"},
    {-1025, "pcmk_rc_after_range", "Result occurs after given range"},
    {-1024, "pcmk_rc_within_range", "Result occurs within given range"},
    {-1023, "pcmk_rc_before_range", "Result occurs before given range"},
    {-1022, "pcmk_rc_undetermined", "Result undetermined"},
    {-1021, "pcmk_rc_op_unsatisfied", "Not applicable under current conditions"},
    {-1020, "pcmk_rc_ipc_pid_only", "IPC server process is active but not accepting connections"},
    {-1019, "pcmk_rc_ipc_unresponsive", "IPC server is unresponsive"},
    {-1018, "pcmk_rc_ipc_unauthorized", "IPC server is blocked by unauthorized process"},
    {-1017, "pcmk_rc_no_quorum", "Operation requires quorum"},
    {-1016, "pcmk_rc_schema_validation", "Update does not conform to the configured schema"},
    {-1015, "pcmk_rc_schema_unchanged", "Schema is already the latest available"},
    {-1014, "pcmk_rc_transform_failed", "Schema transform failed"},
    {-1013, "pcmk_rc_old_data", "Update was older than existing configuration"},
    {-1012, "pcmk_rc_diff_failed", "Application of update diff failed"},
    {-1011, "pcmk_rc_diff_resync", "Application of update diff failed, requesting full refresh"},
    {-1010, "pcmk_rc_cib_modified", "On-disk configuration was manually modified"},
    {-1009, "pcmk_rc_cib_backup", "Could not archive previous configuration"},
    {-1008, "pcmk_rc_cib_save", "Could not save new configuration to disk"},
    {-1007, "pcmk_rc_cib_corrupt", "Could not parse on-disk configuration"},
    {-1006, "pcmk_rc_multiple", "Resource active on multiple nodes"},
    {-1005, "pcmk_rc_node_unknown", "Node not found"},
    {-1004, "pcmk_rc_already", "Already in requested state"},
    {-1003, "pcmk_rc_bad_nvpair", "Bad name/value pair given"},
    {-1002, "pcmk_rc_unknown_format", "Unknown output format"},
    {-1001, "pcmk_rc_error", "Error"}};

constexpr ExitText legacy_codes[] = {
    {201, "pcmk_err_generic", "Error"},
    {202, "pcmk_err_no_quorum", "Operation requires quorum"},
    {203, "pcmk_err_schema_validation", "Update does not conform to the configured schema"},
    {204, "pcmk_err_transform_failed", "Schema transform failed"},
    {205, "pcmk_err_old_data", "Update was older than existing configuration"},
    {206, "pcmk_err_diff_failed", "Application of update diff failed"},
    {207, "pcmk_err_diff_resync", "Application of update diff failed, requesting full refresh"},
    {208, "pcmk_err_cib_modified", "On-disk configuration was manually modified"},
    {209, "pcmk_err_cib_backup", "Could not archive previous configuration"},
    {210, "pcmk_err_cib_save", "Could not save new configuration to disk"},
    {212, "pcmk_err_cib_corrupt", "Could not parse on-disk configuration"},
    {213, "pcmk_err_multiple", "Resource active on multiple nodes"},
    {214, "pcmk_err_node_unknown", "Node not found"},
    {215, "pcmk_err_already", "Already in requested state"},
    {216, "pcmk_err_bad_nvpair", "Bad name/value pair given"},
    {217, "pcmk_err_unknown_format", "Unknown output format"}};

/// Returns all codes of the kind that the options select, in ascending order.
std::vector<ExitText> known_codes(bool are_exit_statuses, bool are_return_codes) {
  if (are_exit_statuses) return {exit_texts().begin(), exit_texts().end()};
  std::vector<ExitText> codes;
  if (are_return_codes) codes.assign(std::begin(return_codes), std::end(return_codes));
  codes.push_back({0, "pcmk_rc_ok", "OK"});
  for (int number = 1; number < legacy_codes[0].code; ++number)
    if (const auto* const name = ::strerrorname_np(number)) codes.push_back({number, name, ::strerrordesc_np(number)});
  if (!are_return_codes) codes.insert(codes.end(), std::begin(legacy_codes), std::end(legacy_codes));
  return codes;
}

void add_result_code(const ExitText& code, bool with_name) {
  const auto element =
      add_element(xml_result(), "result-code", {{"code", std::to_string(code.code)}, {"description", code.text}});
  if (with_name) add_optional_attribute(element, "name", code.name);
}

int list_codes(const tool::Arguments& arguments) {
  // Without further options, earlier releases list the exit statuses.
  const bool with_name = arguments.has("name"), are_return_codes = arguments.has("rc");
  for (const auto& code : known_codes(arguments.has("exit") || (!are_return_codes && !with_name), are_return_codes)) {
    write_line("{:>5}: {}{}", code.code, with_name ? fmt::format("{:<26}  ", code.name) : "", code.text);
    add_result_code(code, with_name);
  }
  return exit_ok;
}

ExitText look_up_code(int number, std::string_view kind) {
  const int wanted = kind.empty() ? std::abs(number) : number;
  for (const auto& code : known_codes(kind == "exit", kind == "rc"))
    if (code.code == wanted) return {number, code.name, code.text};
  if (kind == "exit" && number > 128 && number < 255) return {number, "CRM_EX_UNKNOWN", "Interrupted by signal"};
  if (kind == "exit") return {number, "CRM_EX_UNKNOWN", exit_text(number)};
  return {number, "Unknown", wanted < 0 ? "Error" : std::strerror(wanted)};
}

int describe_codes(const tool::Arguments& arguments) {
  if (arguments.has("list") || arguments.words().empty()) return list_codes(arguments);
  for (const auto& word : arguments.words()) {
    const auto number = parse_int(word);
    if (!number || *number > INT32_MAX || *number < -INT32_MAX)
      return report("crm_error", {msg::pacemaker_tool::not_a_number(word), ErrorKind::invalid});
    const auto code = look_up_code(static_cast<int>(*number), arguments.last_of({"exit", "rc"}));
    write_line("{}{}", arguments.has("name") ? fmt::format("{} - ", code.name) : "", code.text);
    add_result_code(code, arguments.has("name"));
  }
  return exit_ok;
}

constexpr tool::ToolCommand error_commands[] = {
    {{"-l, --list", "List all codes (default without CODE)"}, "exit rc name OPERANDS", describe_codes}};
constexpr tool::ToolOption error_options[] = {{"-X, --exit", "Treat CODE as an exit status of the cluster tools"},
                                              {"-r, --rc", "Treat CODE as a return code of Pacemaker's libraries"},
                                              {"-n, --name", "Also print the symbolic name"}};

}  // namespace

const tool::Tool crm_error_tool{"crm_error",
                                "Usage: crm_error [options] [--] [CODE...]\n"
                                "Describe error codes. By default, CODE is a system error number (errno).",
                                error_commands, error_options, "list"};

int crm_error(const std::vector<std::string>& args) { return tool::run(crm_error_tool, args); }

}  // namespace relevo::cli::pacemaker
