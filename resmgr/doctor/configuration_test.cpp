// Derives the test of nginx, HAProxy, Apache or BIND from the command that starts the service.
#include "resmgr/doctor/configuration_test.hpp"

#include <algorithm>
#include <array>

#include "common/base/address.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/model/agent_class.hpp"
#include "resmgr/model/takeover_attribute.hpp"

namespace relevo::doctor {
namespace {

using CommandLine = std::vector<std::string>;

std::string program_name(const CommandLine& command) { return command[0].substr(command[0].rfind('/') + 1); }

/// Returns the command in a form that an administrator can repeat in a shell.
std::string printed(CommandLine command) {
  for (auto& word : command)
    if (word.find_first_of(" ;") != std::string::npos) word = fmt::format("\"{}\"", word);
  return fmt::format("'{}'", join(command, " "));
}

/// Returns the value of each occurrence of an option.
CommandLine option_values(const CommandLine& command, std::string_view option) {
  CommandLine values;
  for (std::size_t i = 1; i + 1 < command.size(); ++i)
    if (command[i] == option) values.push_back(command[i + 1]);
  return values;
}

void copy_options(const CommandLine& from, std::initializer_list<const char*> options, CommandLine& to) {
  for (const auto* option : options)
    for (const auto& value : option_values(from, option)) to.insert(to.end(), {option, value});
}

/// Returns the command that tests the configuration which `start` would use. It is empty for an unknown program.
CommandLine test_command(const CommandLine& start) {
  const auto name = program_name(start);
  CommandLine test;
  if (name == "nginx" || name == "openresty") {
    test = {start[0], "-t"};
    // The value of -g has spaces, so it arrives as several words.
    for (std::size_t i = 1; i < start.size(); ++i)
      if (test.size() > 3 && test[test.size() - 2] == "-g" && !start[i].starts_with('-'))
        test.back() += " " + start[i];
      else
        test.push_back(start[i]);
  } else if (name == "haproxy") {
    test = {start[0], "-c"};
    test.insert(test.end(), start.begin() + 1, start.end());
  } else if (name == "apachectl" || name == "apache2ctl" || name == "httpd" || name == "apache2") {
    test = {start[0], "-t"};
    copy_options(start, {"-d", "-f", "-D"}, test);
    std::ranges::copy_if(start, std::back_inserter(test),
                         [](const auto& word) { return word.size() > 2 && word.starts_with("-D"); });
  } else if (name == "named") {
    test = {"named-checkconf"};
    copy_options(start, {"-t"}, test);
    if (const auto files = option_values(start, "-c"); !files.empty()) test.push_back(files.back());
  }
  return test;
}

/// Returns the command with which an OCF agent or an init script starts a well-known service, or an empty one.
CommandLine usual_start_command(const ServiceHost& host, const ResourceCheck& check) {
  CommandLine command;
  const auto use_program = [&](const char* parameter, const char* usual) {
    const auto configured = check.parameter(parameter);
    command = {!configured.empty() && host.kind_of(configured) == PathKind::executable ? configured : usual};
  };
  const auto add = [&](const char* option, const char* parameter, const char* usual = "") {
    const auto value = check.parameter(parameter).empty() ? usual : check.parameter(parameter);
    if (!value.empty()) command.insert(command.end(), {option, value});
  };
  const auto add_words = [&](const char* parameter) {
    std::ranges::copy(words(check.parameter(parameter)), std::back_inserter(command));
  };
  const auto& agent_class = model::agent_class(check.standard);
  if (agent_class.id == model::AgentClass::systemd || (agent_class.has_provider && check.provider != "heartbeat"))
    return {};
  if (check.type == "nginx") {
    use_program("httpd", "nginx");
    add_words("options");
    add("-c", "configfile");
  } else if (check.type == "haproxy") {
    use_program("binpath", "haproxy");
    add("-f", "conffile", "/etc/haproxy/haproxy.cfg");
    add_words("extraconf");
  } else if (check.type == "apache" || check.type == "apache2" || check.type == "httpd") {
    // On Debian, the server cannot read its configuration without the variables that apachectl sets.
    use_program("httpd", "apachectl");
    if (program_name(command) == "apache2") command = {"apachectl"};
    add_words("options");
    add("-f", "configfile");
  } else if (check.type == "named" || check.type == "bind9") {
    command = {"named"};
    add("-t", "named_rootdir");
    add("-c", "named_config");
  }
  return command;
}

/// `haproxy -c` opens no socket, so it accepts a file that was copied from another node with that node's address.
UserMessage bind_problem(const ServiceHost& host, const ResourceCheck& check, const CommandLine& start) {
  if (host.read("/proc/sys/net/ipv4/ip_nonlocal_bind", 1) != "0") return {};
  for (const auto& file : option_values(start, "-f"))
    for (const auto& line : split(host.read(file, max_service_file).value_or(""), '\n')) {
      const auto fields = words(line.substr(0, line.find('#')));
      // The lines after a conditional directive may not apply to this host.
      if (!fields.empty() && fields[0] == ".if") break;
      if (fields.size() < 2 || fields[0] != "bind" ||
          std::ranges::count(fields, "transparent") + std::ranges::count(fields, "namespace") != 0)
        continue;
      for (const auto& socket : split(fields[1], ',')) {
        const auto address = socket.substr(0, socket.find(':'));
        if (parse_ip(address) && address != "0.0.0.0" && !address.starts_with("127.") && !host.has_address(address) &&
            std::ranges::count(check.later_addresses, address) == 0)
          return msg::doctor::bind_address_missing(file, address);
      }
    }
  return {};
}

/// Returns whether a test has failed only for lack of something that the service will have when it starts.
bool may_pass_later(const ResourceCheck& check, const Launch& launch, const std::string& output) {
  constexpr std::array missing_file{"no such file", "not exist", "not found", "cannot open", "unable to"};
  const auto says = [text = to_lower(output)](const char* phrase) { return text.find(phrase) != std::string::npos; };
  return launch.is_prepared || mentions_any(output, launch.later_directories) ||
         (check.lacks_storage && std::ranges::any_of(missing_file, says)) ||
         (launch.has_capabilities && says("permission denied"));
}

}  // namespace

void test_configuration(const ServiceHost& host, const ResourceCheck& check, const std::optional<Launch>& launch,
                        ServiceFacts& facts, bool loads_zones) {
  constexpr auto part = takeover::check::configuration;
  if (!check.command.empty()) {
    const auto result = host.run({"sh", "-c", "cd /\n" + check.command}, "");
    if (!result) return facts.coverage.defer(part);
    facts.coverage.add(part);
    if (result->exit_code != 0)
      facts.configuration_error = msg::doctor::action_failed(model::check_command_attribute, result->exit_code);
    return;
  }
  // The unit of an init script runs that script, whose real command is unknown.
  const bool is_exact = launch && !test_command(launch->command).empty();
  if (launch && !is_exact && !launch->command[0].starts_with("/etc/init.d/")) return;
  const auto start =
      is_exact ? *launch
               : Launch{.command = usual_start_command(host, check), .later_directories = check.later_mount_points};
  if (start.command.empty()) return;
  auto test = test_command(start.command);
  if (loads_zones && !test.empty() && test[0] == "named-checkconf") test.insert(test.begin() + 1, "-z");
  const auto result = test.empty() ? std::nullopt : run_like(host, start, test);
  if (!result) return;
  // nginx opens its sockets as the last step of its test, which fails while the virtual IP is on another node.
  const bool lacks_only_address =
      result->output.find("bind() to ") != std::string::npos && mentions_any(result->output, check.later_addresses);
  if (result->exit_code != 0 && !lacks_only_address && may_pass_later(check, start, result->output))
    return facts.coverage.defer(part);
  facts.coverage.add(part);
  facts.is_exact_test = is_exact;
  // The output is not reported, because it can quote files that the reader of the findings may not read.
  if (result->exit_code != 0 && !lacks_only_address)
    facts.configuration_error = msg::doctor::action_failed(printed(test), result->exit_code);
  else if (program_name(test) == "haproxy")
    facts.configuration_error = bind_problem(host, check, start.command);
}

}  // namespace relevo::doctor
