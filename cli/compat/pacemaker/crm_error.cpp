// crm_error: describes the exit statuses and error codes that appear in the output and the logs of Pacemaker.
// The numbers and names are those that `crm_error --list --name` prints in versions 2.1.5 and 3.0.0.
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
    {-1039, "pcmk_rc_compression", "The data could not be compressed or decompressed"},
    {-1038, "pcmk_rc_ns_resolution", "A host name could not be resolved"},
    {-1037, "pcmk_rc_no_transaction", "The request needs an open CIB transaction"},
    {-1036, "pcmk_rc_bad_xml_patch", "The CIB patch is malformed"},
    {-1035, "pcmk_rc_bad_input", "The input contains an invalid value"},
    {-1034, "pcmk_rc_disabled", "The feature or object is turned off"},
    {-1033, "pcmk_rc_duplicate_id", "An ID is used more than once in the XML"},
    {-1032, "pcmk_rc_unpack_error", "The contents of the CIB could not be interpreted"},
    {-1031, "pcmk_rc_invalid_transition", "The simulated actions could not all be completed"},
    {-1030, "pcmk_rc_graph_error", "The transition graph could not be saved"},
    {-1029, "pcmk_rc_dot_error", "The Graphviz file could not be saved"},
    {-1028, "pcmk_rc_underflow", "A number is below the supported minimum"},
    {-1027, "pcmk_rc_no_input", "The input could not be opened"},
    {-1026, "pcmk_rc_no_output", "There was nothing to print"},
    {-1025, "pcmk_rc_after_range", "The time is later than the range"},
    {-1024, "pcmk_rc_within_range", "The time is inside the range"},
    {-1023, "pcmk_rc_before_range", "The time is earlier than the range"},
    {-1022, "pcmk_rc_undetermined", "The outcome is not known"},
    {-1021, "pcmk_rc_op_unsatisfied", "The condition is not met"},
    {-1020, "pcmk_rc_ipc_pid_only", "The daemon is running, but its socket is not open"},
    {-1019, "pcmk_rc_ipc_unresponsive", "The daemon does not answer on its socket"},
    {-1018, "pcmk_rc_ipc_unauthorized", "An untrusted process holds the socket of the daemon"},
    {-1017, "pcmk_rc_no_quorum", "The request was refused, because the partition has no quorum"},
    {-1016, "pcmk_rc_schema_validation", "The change would make the CIB invalid for its schema"},
    {-1015, "pcmk_rc_schema_unchanged", "The CIB needs no schema upgrade"},
    {-1014, "pcmk_rc_transform_failed", "The CIB could not be converted to a newer schema"},
    {-1013, "pcmk_rc_old_data", "The submitted CIB has a lower version than the current one"},
    {-1012, "pcmk_rc_diff_failed", "The patch does not apply to the current CIB"},
    {-1011, "pcmk_rc_diff_resync", "The patch does not apply, so the whole CIB must be fetched"},
    {-1010, "pcmk_rc_cib_modified", "The stored CIB was changed outside the cluster"},
    {-1009, "pcmk_rc_cib_backup", "The backup of the stored CIB could not be written"},
    {-1008, "pcmk_rc_cib_save", "The CIB could not be stored"},
    {-1007, "pcmk_rc_cib_corrupt", "The stored CIB is damaged"},
    {-1006, "pcmk_rc_multiple", "A resource is running on several nodes at once"},
    {-1005, "pcmk_rc_node_unknown", "The cluster has no such node"},
    {-1004, "pcmk_rc_already", "Nothing needed to change"},
    {-1003, "pcmk_rc_bad_nvpair", "An argument does not have the form NAME=VALUE"},
    {-1002, "pcmk_rc_unknown_format", "The requested output format is not supported"},
    {-1001, "pcmk_rc_error", "The request failed for an unspecified reason"}};

/// Returns the description of a return code. The table has no gaps.
constexpr const char* return_code_text(int code) { return return_codes[code - return_codes[0].code].text; }

/// Each of these older codes has the same meaning as a return code.
constexpr ExitText legacy_codes[] = {{201, "pcmk_err_generic", return_code_text(-1001)},
                                     {202, "pcmk_err_no_quorum", return_code_text(-1017)},
                                     {203, "pcmk_err_schema_validation", return_code_text(-1016)},
                                     {204, "pcmk_err_transform_failed", return_code_text(-1014)},
                                     {205, "pcmk_err_old_data", return_code_text(-1013)},
                                     {206, "pcmk_err_diff_failed", return_code_text(-1012)},
                                     {207, "pcmk_err_diff_resync", return_code_text(-1011)},
                                     {208, "pcmk_err_cib_modified", return_code_text(-1010)},
                                     {209, "pcmk_err_cib_backup", return_code_text(-1009)},
                                     {210, "pcmk_err_cib_save", return_code_text(-1008)},
                                     {212, "pcmk_err_cib_corrupt", return_code_text(-1007)},
                                     {213, "pcmk_err_multiple", return_code_text(-1006)},
                                     {214, "pcmk_err_node_unknown", return_code_text(-1005)},
                                     {215, "pcmk_err_already", return_code_text(-1004)},
                                     {216, "pcmk_err_bad_nvpair", return_code_text(-1003)},
                                     {217, "pcmk_err_unknown_format", return_code_text(-1002)}};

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

int list_codes(const Arguments& arguments) {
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
  return {number, "Unknown", wanted < 0 ? "Unknown return code" : std::strerror(wanted)};
}

int describe_codes(const Arguments& arguments) {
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
constexpr Option error_options[] = {{"-X, --exit", "Treat CODE as an exit status of the cluster tools"},
                                    {"-r, --rc", "Treat CODE as a return code of Pacemaker's libraries"},
                                    {"-n, --name", "Also print the symbolic name"}};

}  // namespace

const tool::Tool crm_error_tool{"crm_error",
                                "Usage: crm_error [options] [--] [CODE...]\n"
                                "Describe error codes. By default, CODE is a system error number (errno).",
                                error_commands, error_options, "list"};

int crm_error(const std::vector<std::string>& args) { return tool::run(crm_error_tool, args); }

}  // namespace relevo::cli::pacemaker
