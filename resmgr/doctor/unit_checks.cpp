// Tests the preconditions of a unit's start. Sources: systemd.exec(5), systemd.service(5) and systemd.unit(5).
#include "resmgr/doctor/unit_checks.hpp"

#include <algorithm>
#include <array>

#include "common/base/environment_file.hpp"
#include "common/base/result.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/message/codes/readiness.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "resmgr/doctor/tool_search.hpp"
#include "resmgr/doctor/unit_properties.hpp"
#include "resmgr/model/file_sync_attributes.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::doctor {
namespace {

/// The checks of one unit. Each function that returns a message returns the first problem, or an empty message.
class UnitCheck {
 public:
  UnitCheck(const ServiceHost& host, const ResourceCheck& check, takeover::Coverage& coverage,
            std::set<std::string>& seen)
      : host_(host), check_(check), coverage_(coverage), seen_(seen) {}

  /// `is_required` is set for a unit that the resource's unit pulls in.
  UserMessage problem_of(const std::string& name, bool is_required) {
    if (!load(name)) return {};
    if (is_required && unit_.value("ActiveState") == "active") return {};
    if (const auto state = unit_.value("LoadState"); state != "loaded")
      return msg::doctor::unit_not_loaded(name, state);
    if (is_required && name.ends_with(".device")) coverage_.defer(settings);
    list_later_directories();
    if (auto problem = requirement_problem(); !problem.empty()) return problem;
    // A failed condition does not affect the units that require this one. The running service can change a condition.
    if (!is_required && check_.is_active) coverage_.omit(settings);
    if (auto problem = is_required || check_.is_active ? UserMessage() : condition_problem(); !problem.empty())
      return problem;
    // The paths of a unit with its own root directory mean nothing on the host.
    if (!unit_.value("RootDirectory").empty() || !unit_.value("RootImage").empty()) {
      coverage_.omit(settings | programs);
      return {};
    }
    if (!is_required && unit_.commands("ExecStart").empty()) coverage_.omit(programs);
    for (const auto step : {&UnitCheck::account_problem, &UnitCheck::environment_problem, &UnitCheck::directory_problem,
                            &UnitCheck::mount_problem, &UnitCheck::output_problem, &UnitCheck::command_problem})
      if (auto problem = (this->*step)(); !problem.empty()) return problem;
    return {};
  }

  /// Returns why the cluster would not control this member of a service. Call it after problem_of().
  [[nodiscard]] UserMessage guard_problem(const std::vector<std::string>& members) const {
    if (unit_.value("LoadState") != "loaded") return {};
    const auto id = unit_.value("Id");
    if (std::ranges::count(conditions(), unit_guard::guard_condition(members.front())) == 0)
      return msg::unit_guard::guard_ineffective(id);
    for (const auto& part : unit_.list("ConsistsOf"))
      if (std::ranges::count(unit_.list("Wants"), part) != 0 && std::ranges::count(members, part) == 0 &&
          model::can_be_member(part))
        return msg::unit_guard::member_unlisted(part, id);
    return {};
  }

  /// Returns whether a condition of this unit fails, so that systemd skips it.
  [[nodiscard]] bool is_skipped() { return condition_problem().argument("condition").text().starts_with("Condition"); }

  /// Returns why a check could not conclude, if that is a sign of trouble.
  [[nodiscard]] const UserMessage& warning() const { return warning_; }

  /// Returns how the unit starts its main program. The command is empty if this host cannot reproduce that.
  [[nodiscard]] const Launch& launch() const { return launch_; }

  /// Returns whether a missing path can appear before the program starts.
  [[nodiscard]] bool appears_later(const std::string& path) const {
    return std::ranges::any_of(launch_.later_directories,
                               [&](const auto& one) { return (path + "/").starts_with(one + "/"); }) ||
           (check_.lacks_storage && host_.kind_of(path) == PathKind::dangling) ||
           (launch_.is_prepared && !path.starts_with("/usr/") && !path.starts_with("/bin/") &&
            !path.starts_with("/sbin/"));
  }

  /// Returns whether the unit waits for a wanted service that has yet to run.
  [[nodiscard]] bool has_preparing_unit() const {
    const auto after = unit_.list("After");
    auto others = unit_.list("Wants");
    std::ranges::copy(unit_.list("Requires"), std::back_inserter(others));
    return std::ranges::any_of(others, [&](const std::string& name) {
      if (!name.ends_with(".service") || name.starts_with(model::files_unit_prefix) ||
          std::ranges::count(after, name) == 0)
        return false;
      const UnitProperties other(host_.run({"systemctl", "show", "--", name}, "").value_or(ProgramResult()).output);
      return other.value("Type") == "oneshot" && other.value("ActiveState") != "active";
    });
  }

 private:
  static constexpr auto settings = takeover::check::unit_settings, programs = takeover::check::programs;
  static constexpr std::size_t max_units = 32;

  bool load(const std::string& name) {
    const auto shown = seen_.size() > max_units ? std::nullopt : host_.run({"systemctl", "show", "--", name}, "");
    if (!shown || shown->exit_code != 0) {
      coverage_.defer(settings | programs);
      return false;
    }
    unit_ = UnitProperties(shown->output);
    auto files = unit_.list("DropInPaths");
    files.insert(files.begin(), unit_.value("FragmentPath"));
    for (const auto& file : files)
      for (const auto& line : split(host_.read(file, max_service_file).value_or(""), '\n'))
        lines_.emplace_back(trim(line));
    return true;
  }

  void list_later_directories() {
    auto& later = launch_.later_directories = check_.later_mount_points;
    // Other units and ExecStartPre= often create files there.
    later.insert(later.end(), {"/run", "/var/run"});
    for (const auto& [setting, parent] :
         {std::pair("StateDirectory", "/var/lib/"), std::pair("CacheDirectory", "/var/cache/"),
          std::pair("LogsDirectory", "/var/log/")})
      for (const auto& name : unit_.list(setting)) later.push_back(parent + name);
    for (const auto* setting : {"BindPaths", "BindReadOnlyPaths"})
      for (const auto& entry : unit_.list(setting))
        if (const auto fields = split(entry, ':'); fields.size() > 1 && fields[0] != fields[1])
          later.push_back(fields[1]);
  }

  [[nodiscard]] bool is_loaded(const std::string& name) const {
    const auto shown = host_.run({"systemctl", "show", "--", name}, "").value_or(ProgramResult());
    return UnitProperties(shown.output).value("LoadState") == "loaded";
  }

  UserMessage requirement_problem() {
    for (const std::string setting : {"Requires", "BindsTo", "Requisite"})
      for (const auto& name : unit_.list(setting)) {
        // Every service requires its slice and sysinit.target, which exist on any running host.
        if (name.ends_with(".slice") || name == "sysinit.target" || !seen_.insert(name).second) continue;
        // The condition of Relevo's own unit is normally false, so only its absence matters.
        if (name.starts_with(model::files_unit_prefix) && is_loaded(name)) continue;
        UnitCheck other(host_, check_, coverage_, seen_);
        if (const auto problem = other.problem_of(name, true); !problem.empty()) {
          // A loaded unit fails this start only if systemd waits for it and learns of its failure in time.
          const auto type = other.unit_.value("Type");
          coverage_.is_inconclusive |=
              other.unit_.value("LoadState") == "loaded" && (type == "simple" || type == "exec" || type == "idle" ||
                                                             std::ranges::count(unit_.list("After"), name) == 0);
          return msg::doctor::required_unit_unusable(name, problem);
        }
        if (const auto state = other.unit_.value("ActiveState"); state.empty() || state == "active") continue;
        if (setting == "Requisite" && std::ranges::count(check_.later_units, name) == 0)
          return msg::doctor::requisite_inactive(name);
        if (const auto where = other.unit_.value("Where"); !where.empty()) launch_.later_directories.push_back(where);
      }
    return {};
  }

  /// Returns the conditions and assertions in effect. An empty assignment resets all earlier ones of its kind.
  [[nodiscard]] std::vector<std::string> conditions() const {
    std::vector<std::string> all;
    for (const auto& line : lines_)
      for (const auto* kind : {"Condition", "Assert"}) {
        const auto equals = line.find('=');
        if (!line.starts_with(kind) || equals == std::string::npos) continue;
        if (equals + 1 == line.size())
          std::erase_if(all, [&](const auto& one) { return one.starts_with(kind); });
        else
          all.push_back(fmt::format("{}={}", trim(line.substr(0, equals)), trim(line.substr(equals + 1))));
      }
    return all;
  }

  /// Replaces the specifiers for the name of an instance.
  [[nodiscard]] std::string with_instance(std::string text) const {
    const auto id = unit_.value("Id");
    const auto at = id.find('@');
    if (at == std::string::npos || id.find('\\') != std::string::npos) return text;
    const auto instance = id.substr(at + 1, id.rfind('.') - at - 1);
    for (const auto& [specifier, value] : {std::pair("%i", instance), std::pair("%I", join(split(instance, '-'), "/"))})
      for (auto found = text.find(specifier); found != std::string::npos;
           found = text.find(specifier, found + value.size()))
        text.replace(found, 2, value);
    return text;
  }

  UserMessage condition_problem() {
    auto own = conditions();
    const bool is_guarded = std::erase_if(own, [](const auto& one) { return one.ends_with("/zz-relevo.*"); }) > 0;
    if (own.empty()) return {};
    std::vector<std::string> command{"systemd-analyze", "condition"};
    // systemd stops at the first condition that fails, which on a standby node is the start guard.
    if (is_guarded) {
      for (auto& one : own) one = with_instance(one);
      // Other specifiers would refer to the wrong unit. One of several conditions with `|` is enough, so all must go.
      if (std::erase_if(own, [](const auto& one) { return one.find('%') != std::string::npos; }) > 0) {
        std::erase_if(own, [](const auto& one) { return one.find("=|") != std::string::npos; });
        coverage_.omit(settings);
      }
      command.insert(command.end(), own.begin(), own.end());
    } else {
      command.push_back("--unit=" + unit_.value("Id"));
    }
    const auto result = host_.run(command, "");
    if (result && result->exit_code == 0) return {};
    for (const auto& line : split(result ? result->output : "", '\n')) {
      const auto start = std::min(line.find(": Condition"), line.find(": Assert"));
      if (start == std::string::npos || !line.ends_with(" failed.")) continue;
      const auto condition = line.substr(start + 2, line.rfind(' ') - start - 2);
      if (!mentions_any(condition, launch_.later_directories)) return msg::doctor::condition_failed(condition);
      coverage_.defer(settings);
    }
    // systemd has the option --unit since version 250.
    coverage_.omit(settings);
    return {};
  }

  /// Returns the fields of an entry in the user or group database. A numeric ID needs no entry.
  Result<std::vector<std::string>> look_up(const char* database, const std::string& name, const char* setting) {
    constexpr int key_not_found = 2;
    const auto entry = host_.run({"getent", database, "--", name}, "");
    if (entry && entry->exit_code == key_not_found && !parse_uint(name))
      return fail(msg::doctor::unit_account_missing(name, setting));
    auto fields = split(entry && entry->exit_code == 0 ? entry->output : "", ':');
    if (fields.size() >= 4) return fields;
    if (!parse_uint(name)) coverage_.omit(settings);
    knows_account_ = false;
    return std::vector<std::string>(4);
  }

  UserMessage account_problem() {
    launch_.has_capabilities = !unit_.value("AmbientCapabilities").empty();
    // systemd creates such an account when it starts the unit.
    knows_account_ = unit_.value("DynamicUser") != "yes";
    if (!knows_account_) return {};
    const auto user = unit_.value("User"), group = unit_.value("Group");
    std::string uid = "0", gid = "0";
    std::vector<std::string> groups;
    if (!user.empty()) {
      const auto entry = look_up("passwd", user, "User");
      if (!entry) return entry.error().reason;
      uid = (*entry)[2];
      gid = (*entry)[3];
      if (const auto ids = host_.run({"id", "-G", "--", user}, ""); ids && ids->exit_code == 0)
        groups = words(ids->output);
    }
    if (!group.empty()) {
      const auto entry = look_up("group", group, "Group");
      if (!entry) return entry.error().reason;
      gid = (*entry)[2];
    }
    for (const auto& name : unit_.list("SupplementaryGroups")) {
      const auto entry = look_up("group", name, "SupplementaryGroups");
      if (!entry) return entry.error().reason;
      groups.push_back((*entry)[2]);
    }
    groups.push_back(gid);
    if (uid != "0") launch_.identity = {"--reuid=" + uid, "--regid=" + gid, "--groups=" + join(groups, ",")};
    return {};
  }

  [[nodiscard]] bool exists(const std::string& path) const { return host_.kind_of(path) >= PathKind::executable; }

  UserMessage path_problem(const std::string& path, const std::string& setting, takeover::Checks part = settings) {
    if (exists(path)) return {};
    if (!appears_later(path)) return msg::doctor::unit_path_missing(path, setting);
    coverage_.defer(part);
    return {};
  }

  UserMessage permission_problem(const std::string& path, const std::string& setting) {
    if (!knows_account_ || launch_.identity.empty() || launch_.has_capabilities) return {};
    const auto result = run_like(host_, {.identity = launch_.identity}, {"test", "-x", path});
    if (!result) coverage_.omit(settings);
    return result && result->exit_code == 1 ? msg::doctor::unit_path_denied(unit_.value("User"), path, setting)
                                            : UserMessage();
  }

  UserMessage environment_problem() {
    for (const auto& assignment : unit_.list("Environment"))
      if (const auto equals = assignment.find('='); equals != std::string::npos)
        launch_.environment[assignment.substr(0, equals)] = assignment.substr(equals + 1);
    for (const auto& line : unit_.lines("EnvironmentFiles")) {
      const auto path = line.substr(0, line.rfind(" (ignore_errors="));
      if (path.find_first_of("*?[") != std::string::npos) {
        coverage_.omit(settings);
        knows_environment_ = false;
      } else if (const auto text = host_.read(path, max_service_file)) {
        const auto file = parse_environment_file(*text);
        for (const auto& one : file.assignments) launch_.environment[one.name] = one.value;
        // systemd accepts more than a shell does, such as a value with spaces and without quotes.
        knows_environment_ &= file.invalid_lines.empty();
      } else {
        knows_environment_ &= !appears_later(path);
        if (auto problem = line.ends_with("=no)") ? path_problem(path, "EnvironmentFile") : UserMessage();
            !problem.empty())
          return problem;
      }
    }
    return {};
  }

  UserMessage directory_problem() {
    auto path = unit_.value("WorkingDirectory");
    // systemctl prints the prefix `-` as `!`.
    const bool is_optional = path.starts_with('!');
    if (is_optional) path.erase(0, 1);
    if (!path.starts_with('/')) return {};
    if (!exists(path)) return is_optional ? UserMessage() : path_problem(path, "WorkingDirectory");
    launch_.directory = path;
    return is_optional ? UserMessage() : permission_problem(path, "WorkingDirectory");
  }

  UserMessage mount_problem() {
    for (const std::string setting :
         {"ReadWritePaths", "ReadOnlyPaths", "InaccessiblePaths", "BindPaths", "BindReadOnlyPaths"})
      for (const auto& entry : unit_.list(setting))
        if (entry.starts_with('/'))
          if (auto problem =
                  path_problem(setting.starts_with("Bind") ? entry.substr(0, entry.find(':')) : entry, setting);
              !problem.empty())
            return problem;
    return {};
  }

  /// systemd creates the file for a service's output, but not its directory. systemctl does not print the path.
  UserMessage output_problem() {
    for (const std::string setting : {"StandardOutput", "StandardError"}) {
      std::string last;
      for (const auto& line : lines_)
        if (line.starts_with(setting + "=")) last = line;
      const auto start = last.find(":/");
      if (start == std::string::npos) continue;
      const auto directory = last.substr(start + 1, last.rfind('/') - start);
      if (directory.find('%') != std::string::npos)
        coverage_.omit(settings);
      else if (auto problem = path_problem(directory, setting); !problem.empty())
        return problem;
    }
    return {};
  }

  /// Returns the file of a program. It returns a name that is not in `search_path` unchanged.
  [[nodiscard]] std::string find_program(const std::string& name, std::string_view search_path) const {
    if (!name.starts_with('/'))
      for (const auto& directory : split(search_path, ':'))
        if (auto path = fmt::format("{}/{}", directory, name); host_.kind_of(path) == PathKind::executable) return path;
    return name;
  }

  UserMessage interpreter_problem(const std::string& program, std::string_view first_line) {
    const auto command = words(first_line.substr(2));
    if (command.empty()) return {};
    auto interpreter = command[0];
    if (interpreter.ends_with("/env") && command.size() > 1 && !command[1].starts_with('-'))
      interpreter = find_program(command[1],
                                 launch_.environment.contains("PATH") ? launch_.environment.at("PATH") : systemd_path);
    if (interpreter.starts_with('/') && exists(interpreter)) return {};
    if (!appears_later(interpreter) && (command[0] == interpreter || (knows_environment_ && !check_.lacks_storage)))
      return msg::doctor::interpreter_missing(interpreter, program);
    coverage_.defer(programs);
    return {};
  }

  UserMessage library_problem(const std::string& program) {
    // ldd can run code from the program, so it must not have more privileges than the service.
    auto launch = launch_;
    if (!knows_account_) launch.identity = {"--reuid=65534", "--regid=65534", "--clear-groups"};
    const auto result = run_like(host_, launch, {"ldd", program});
    if (!result) coverage_.defer(programs);
    for (const auto& line : split(result ? result->output : "", '\n')) {
      if (line.find(" not found") == std::string::npos || line.find("weak version") != std::string::npos) continue;
      // The line is `LIBRARY => not found`, or `PROGRAM: LIBRARY: version NAME not found`.
      const auto fields = words(line);
      auto library = fields[line.find("=>") == std::string::npos ? 1 : 0];
      if (library.ends_with(':')) library.pop_back();
      if (!check_.lacks_storage && knows_environment_ && knows_account_)
        return msg::doctor::library_missing(program, library);
      coverage_.defer(programs);
    }
    if (result && result->exit_code != 0 && !is_static_program(program)) {
      coverage_.defer(programs);
      warning_ = msg::readiness::program_unverified(program);
    }
    return {};
  }

  /// ldd also fails for a program that needs no loader. Source: elf(5).
  [[nodiscard]] bool is_static_program(const std::string& program) const {
    constexpr std::size_t header_size = 4096, machine_offset = 18;
    const auto head = host_.read(program, header_size).value_or(""),
               native = host_.read("/bin/sh", header_size).value_or("");
    return head.size() == header_size && native.size() == header_size && head.starts_with("\177ELF") &&
           head.compare(machine_offset, 2, native, machine_offset, 2) == 0 && head.find("/ld-") == std::string::npos;
  }

  /// A configuration test with the main program creates nothing, and neither do a few well-known tools.
  [[nodiscard]] bool has_preparing_command() const {
    const auto main = unit_.commands("ExecStart");
    return std::ranges::any_of(unit_.commands("ExecStartPre"), [&](const UnitCommand& one) {
      return std::ranges::count(main, one.program, &UnitCommand::program) == 0 &&
             std::ranges::count(words("rm test true sleep named-checkconf"),
                                one.program.substr(one.program.rfind('/') + 1)) == 0;
    });
  }

  UserMessage program_problem(const std::string& program, const std::string& setting, bool runs_as_user) {
    constexpr std::size_t max_first_line = 256;
    if (!program.starts_with('/')) return msg::doctor::unit_path_missing(program, setting);
    if (!exists(program)) return path_problem(program, setting, programs);
    if (host_.kind_of(program) != PathKind::executable) return msg::doctor::program_not_executable(program, setting);
    if (auto problem = runs_as_user ? permission_problem(program, setting) : UserMessage(); !problem.empty())
      return problem;
    const auto head = host_.read(program, max_first_line);
    // A full disk or an interrupted copy leaves an empty file.
    if (head && head->empty()) return msg::doctor::program_not_executable(program, setting);
    if (head && head->starts_with("#!")) return interpreter_problem(program, head->substr(0, head->find('\n')));
    return library_problem(program);
  }

  UserMessage command_problem() {
    const auto own_path = join(unit_.list("ExecSearchPath"), ":");
    for (const std::string setting : {"ExecCondition", "ExecStartPre", "ExecStart", "ExecStartPost"})
      for (const auto& command : unit_.commands(setting)) {
        const bool is_main = setting == "ExecStart";
        if (command.ignores_failure && !is_main) continue;
        // The other settings also apply to ExecStartPre=, so that command cannot create what they need.
        if (is_main) launch_.is_prepared |= has_preparing_command();
        const auto program = find_program(command.program, own_path.empty() ? systemd_path : own_path);
        // With PermissionsStartOnly=, which systemctl does not print, the other commands run as root.
        if (auto problem = program_problem(program, setting, is_main && !command.is_privileged); !problem.empty())
          return problem;
        if (!is_main || !launch_.command.empty() || !knows_account_ || !knows_environment_) continue;
        launch_.command = expand_arguments(command.arguments, launch_.environment);
        launch_.command.insert(launch_.command.begin(), program);
        launch_.has_capabilities |= command.is_privileged;
      }
    return {};
  }

  const ServiceHost& host_;
  const ResourceCheck& check_;
  takeover::Coverage& coverage_;
  std::set<std::string>& seen_;
  UnitProperties unit_{""};
  std::vector<std::string> lines_;  ///< of the unit's file and its drop-ins
  Launch launch_;
  UserMessage warning_;
  bool knows_account_ = true, knows_environment_ = true;
};

}  // namespace

std::vector<std::string> files_in_arguments(const std::vector<std::string>& command) {
  // A service often creates its own data elsewhere, so only the active node would have it.
  constexpr std::array installed{"/etc/", "/opt/", "/usr/", "/srv/", "/home/", "/var/opt/", "/var/www/"};
  std::vector<std::string> paths;
  for (std::size_t i = 1; i < command.size(); ++i) {
    const auto equals = command[i].starts_with('-') ? command[i].find('=') : std::string::npos;
    auto path = equals == std::string::npos ? command[i] : command[i].substr(equals + 1);
    const auto option = equals != std::string::npos       ? command[i].substr(0, equals)
                        : command[i - 1].starts_with('-') ? command[i - 1]
                                                          : "";
    const auto extension = path.substr(std::min(path.rfind('.'), path.size()));
    if (names_input_file(option + extension, path) &&
        std::ranges::any_of(installed, [&](const char* one) { return path.starts_with(one); }))
      paths.push_back(std::move(path));
  }
  return paths;
}

std::optional<Launch> check_unit_start(const ServiceHost& host, const ResourceCheck& check, ResourceFacts& facts) {
  const auto members = model::unit_members(check.type, check.parameter(model::units_variable));
  const auto& name = members.front();
  auto& coverage = facts.service.coverage;
  coverage.add(takeover::check::unit_settings | takeover::check::programs);
  std::set<std::string> seen{name};
  UnitCheck unit(host, check, coverage, seen);
  facts.unit_error = unit.problem_of(name, false);
  if (facts.unit_warning.empty()) facts.unit_warning = unit.warning();
  // A service of release 0.3.0 has no list of members, and therefore no guard.
  const bool needs_guard =
      !check.parameter(model::units_variable).empty() || !check.parameter("CRM_meta_relevo_service").empty();
  if (needs_guard && facts.unit_warning.empty()) facts.unit_warning = unit.guard_problem(members);
  for (std::size_t i = 1; i < members.size(); ++i) {
    // The service runs without a member that systemd skips, and a trigger has no program.
    takeover::Coverage ignored;
    const bool is_trigger = model::is_trigger_unit(members[i]);
    UnitCheck member(host, check, is_trigger ? ignored : coverage, seen);
    if (const auto problem = member.problem_of(members[i], false);
        !problem.empty() && facts.unit_error.empty() && !is_trigger && !member.is_skipped())
      facts.unit_error = msg::doctor::required_unit_unusable(members[i], problem);
    if (facts.unit_warning.empty()) facts.unit_warning = member.guard_problem(members);
  }
  if (!facts.unit_error.empty() || unit.launch().command.empty()) return std::nullopt;
  // The contents are not compared, because the configuration of a service often differs between nodes.
  for (const auto& path : files_in_arguments(unit.launch().command))
    if (const bool exists = host.kind_of(path) >= PathKind::executable; exists || !unit.appears_later(path))
      facts.files[path] = {exists, ""};
    else if (unit.launch().is_prepared)
      coverage.defer(takeover::check::files);
  // Many services wait for a one-shot unit that creates none of their files, so it excuses only a failed test.
  auto launch = unit.launch();
  launch.is_prepared |= unit.has_preparing_unit();
  return launch;
}

}  // namespace relevo::doctor
