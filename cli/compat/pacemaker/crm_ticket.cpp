// crm_ticket: shows, grants and revokes the tickets of this site in a multi-site cluster.
#include <ctime>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/command_line.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::pacemaker {
namespace {

constexpr const char* ticket_usage =
    "Usage: crm_ticket COMMAND [-t TICKET] [options]\n"
    "Show, grant and revoke the tickets of this site in a multi-site cluster.\n"
    "  -l, --info                    List the tickets and whether they are granted\n"
    "  -L, --details                 List the tickets with all their attributes\n"
    "  -w, --raw                     List only the ticket names\n"
    "  -q, --query-xml               Print the state of the tickets as XML\n"
    "  -c, --constraints             Show the constraints that depend on the ticket\n"
    "  -g, --grant                   Grant the ticket to this site (requires --force)\n"
    "                                Warning: this does not check whether another site holds the ticket\n"
    "  -r, --revoke                  Revoke the ticket (requires --force)\n"
    "                                Warning: nodes that run dependent resources may be fenced\n"
    "  -s, --standby                 Put the ticket in standby, which stops its dependent resources cleanly\n"
    "  -a, --activate                Take the ticket out of standby\n"
    "  -G, --get-attr NAME           Print an attribute of the ticket\n"
    "  -d, --default VALUE           With -G, print VALUE if the attribute is not set\n"
    "  -S, --set-attr NAME -v VALUE  Set an attribute of the ticket\n"
    "  -D, --delete-attr NAME        Delete an attribute of the ticket\n"
    "  -C, --cleanup                 Delete the state of the ticket\n"
    "  -t, --ticket TICKET           Select the ticket\n"
    "  -f, --force                   Confirm a command that grants or revokes the ticket\n"
    "      --root DIR                Use DIR instead of / as the root directory\n"
    "  -h, --help                    Show this help and exit\n";

const std::vector<tool::Option>& ticket_options() {
  static const std::vector<tool::Option> all{{'l', "info"},
                                             {'L', "details"},
                                             {'w', "raw"},
                                             {'q', "query-xml"},
                                             {'c', "constraints"},
                                             {'g', "grant"},
                                             {'r', "revoke"},
                                             {'s', "standby"},
                                             {'a', "activate"},
                                             {'G', "get-attr", true},
                                             {'S', "set-attr", true},
                                             {'D', "delete-attr", true},
                                             {'C', "cleanup"},
                                             {'v', "attr-value", true},
                                             {'d', "default", true},
                                             {'f', "force"},
                                             {'t', "ticket", true},
                                             {'n', "set-name", true},
                                             {'i', "nvpair", true},
                                             {'Q', "quiet"},
                                             {'V', "verbose"},
                                             {0, "root", true},
                                             {'$', "version"},
                                             {'h', "help"},
                                             {0, "help-all"},
                                             {'?', "help"}};
  return all;
}

pugi::xml_node tickets_of(const session::Session& session) {
  return session.document().section("status").child("tickets");
}

bool is_granted(const pugi::xml_node& ticket) {
  return parse_bool(xml::attribute_or(ticket, "granted")).value_or(false);
}

/// Formats a ticket attribute for display. Timestamps are shown as dates.
std::string shown_value(const pugi::xml_attribute& attribute) {
  const auto seconds = parse_int(attribute.value());
  const bool is_date =
      std::string_view(attribute.name()) == "last-granted" || std::string_view(attribute.name()) == "expires";
  return is_date && seconds ? fmt::format("'{}'", status::date_text(*seconds)) : attribute.value();
}

void print_ticket(const pugi::xml_node& ticket, bool details) {
  const bool standby = parse_bool(xml::attribute_or(ticket, "standby")).value_or(false);
  std::vector<std::string> shown;
  for (const auto& attribute : ticket.attributes()) {
    const std::string_view name = attribute.name();
    if (name == "id" || (!details && name != "last-granted")) continue;
    shown.push_back(fmt::format("{}={}", name, shown_value(attribute)));
  }
  const auto text = join(shown, details ? ", " : " ");
  fmt::print("{}\t{:<8}{:<10}{}\n", xml::attribute_or(ticket, "id"), is_granted(ticket) ? "granted" : "revoked",
             standby ? "[standby]" : "", details ? "(" + text + ")" : text);
}

/// Runs a listing command and returns its exit code. Returns nothing if the arguments contain no such command.
std::optional<int> show(const session::Session& session, const tool::Arguments& arguments, const std::string& id) {
  const auto tickets = tickets_of(session);
  const bool lists =
      arguments.has("info") || arguments.has("details") || arguments.has("raw") || arguments.has("query-xml");
  if (lists && !id.empty() && !xml::child(tickets, "ticket_state", id)) {
    fmt::print(stderr, "crm_ticket: No such ticket '{}'\n", id);
    return exit_no_such_object;
  }
  if (arguments.has("query-xml")) {
    fmt::print("State XML:\n\n{}", xml::print(id.empty() ? tickets : xml::child(tickets, "ticket_state", id)));
    return exit_ok;
  }
  if (lists) {
    for (const auto& ticket : tickets.children("ticket_state")) {
      if (!id.empty() && xml::attribute_or(ticket, "id") != id) continue;
      if (arguments.has("raw"))
        fmt::print("{}\n", xml::attribute_or(ticket, "id"));
      else
        print_ticket(ticket, arguments.has("details"));
    }
    return exit_ok;
  }
  if (!arguments.has("constraints")) return std::nullopt;
  bool any = false;
  for (const auto& constraint : session.document().section("constraints").children("rsc_ticket")) {
    if (!id.empty() && xml::attribute_or(constraint, "ticket") != id) continue;
    fmt::print("{}{}", any ? "" : "Constraints XML:\n\n", xml::print(constraint));
    any = true;
  }
  if (any) return exit_ok;
  fmt::print(stderr, "crm_ticket: Could not show ticket constraints: No such device or address\n");
  return exit_no_such_object;
}

/// Prints why granting or revoking the ticket requires --force. Returns the exit code.
int report_force_required(const std::string& id, bool grants) {
  fmt::print(stderr, "crm_ticket: Ticket modification not allowed\n{}\n",
             grants ? msg::pacemaker_tool::grant_needs_force(id) : msg::pacemaker_tool::revoke_needs_force(id));
  return exit_permission;
}

/// Returns whether the command deletes the ticket or one of its existing attributes.
bool deletes_state(const pugi::xml_node& current, const tool::Arguments& arguments) {
  if (!current) return false;
  if (arguments.has("cleanup")) return true;
  for (const auto& name : arguments.values("delete-attr"))
    if (current.attribute(name.c_str())) return true;
  return false;
}

/// Returns the edit that changes the ticket, or nothing if no command was given.
/// `current` is the current ticket_state element, and is null for a new ticket.
///
/// Writing back an attribute that the command does not name could undo a concurrent revocation. The edit therefore
/// contains only the named attributes, and needs no guard. A deletion is the exception: `modify` cannot remove an
/// attribute, so the edit rewrites the ticket on the condition that this ticket has not changed.
std::optional<cib::Edit> ticket_edit(const pugi::xml_node& current, const tool::Arguments& arguments,
                                     const std::string& id) {
  const bool rewrites = deletes_state(current, arguments);
  pugi::xml_document document;
  auto ticket = rewrites ? document.append_copy(current) : document.append_child("ticket_state");
  xml::set_attribute(ticket, "id", id);
  if (arguments.has("grant")) {
    xml::set_attribute(ticket, "granted", "true");
    xml::set_attribute(ticket, "last-granted", std::to_string(std::time(nullptr)));
  } else if (arguments.has("revoke")) {
    xml::set_attribute(ticket, "granted", "false");
  } else if (arguments.has("standby") || arguments.has("activate")) {
    xml::set_attribute(ticket, "standby", arguments.has("standby") ? "true" : "false");
  } else if (!arguments.has("set-attr") && !arguments.has("delete-attr") && !arguments.has("cleanup")) {
    return std::nullopt;
  }
  // booth grants a ticket and sets its attributes in one call: -g -S owner -v1 -S expires -v2.
  const auto names = arguments.values("set-attr"), values = arguments.values("attr-value");
  for (std::size_t i = 0; i < names.size(); ++i) xml::set_attribute(ticket, names[i], values[i]);
  for (const auto& name : arguments.values("delete-attr")) ticket.remove_attribute(name.c_str());
  cib::Edit change{{}, rewrites ? cib::Guard::element : cib::Guard::none, current};
  if (rewrites) change.operations.push_back({cib::Verb::remove, xml::path_of(current), ""});
  if (!arguments.has("cleanup"))
    change.operations.push_back(
        {cib::Verb::modify, "status", "<tickets>" + xml::print(ticket, xml::Style::compact) + "</tickets>", true});
  return change;
}

/// Returns whether the command sets or deletes that attribute of the ticket.
bool names_attribute(const tool::Arguments& arguments, std::string_view attribute) {
  for (const auto* option : {"set-attr", "delete-attr"})
    for (const auto& name : arguments.values(option))
      if (name == attribute) return true;
  return false;
}

/// Runs a command that changes the ticket. Returns the exit code.
int change(session::Session& session, const tool::Arguments& arguments, const std::string& id) {
  bool needs_force = false, has_command = true;
  const auto done = session.update("crm_ticket", [&] {
    const auto current = xml::child(tickets_of(session), "ticket_state", id);
    // Cleaning up a granted ticket or editing `granted` can also revoke it, so these require --force as well.
    const bool may_revoke = arguments.has("revoke") || (arguments.has("cleanup") && is_granted(current)) ||
                            names_attribute(arguments, "granted");
    needs_force = !arguments.has("force") && (may_revoke || arguments.has("grant"));
    if (needs_force) return cib::Edit{};
    auto edit = ticket_edit(current, arguments, id);
    has_command = edit.has_value();
    return std::move(edit).value_or(cib::Edit{});
  });
  if (needs_force) return report_force_required(id, arguments.has("grant"));
  if (!has_command) {
    fmt::print(stderr, "crm_ticket: Must supply a command\n");
    return exit_usage;
  }
  if (!done) return report("crm_ticket", done.error());
  if (arguments.has("cleanup")) fmt::print("Cleaned up {}\n", id);
  return exit_ok;
}

}  // namespace

int crm_ticket(const std::vector<std::string>& args) {
  tool::Arguments arguments;
  const tool::CommandLine line{"crm_ticket", ticket_usage, ticket_options, exit_usage};
  if (const auto ended = line.begin(args, arguments)) return *ended;
  if (arguments.has("help-all")) return line.show_usage();
  if (args.empty()) {
    fmt::print(stderr, "crm_ticket: Must supply a command\n");
    return exit_usage;
  }
  if (names_attribute(arguments, "id"))
    return report_usage_error("crm_ticket", msg::pacemaker_tool::ticket_id_read_only());
  if (arguments.count("set-attr") != arguments.count("attr-value"))
    return report_usage_error("crm_ticket", msg::pacemaker_tool::ticket_value_mismatch());
  auto session = session::Session::open_for_tool(arguments.value("root"));
  if (!session) return report("crm_ticket", session.error());
  const auto id = arguments.value("ticket");
  if (const auto shown = show(*session, arguments, id)) return *shown;
  if (id.empty()) {
    fmt::print(stderr, "crm_ticket: Must supply ticket ID with -t\n");
    return exit_usage;
  }
  if (!arguments.has("get-attr")) return change(*session, arguments, id);
  const auto value = xml::attribute(xml::child(tickets_of(*session), "ticket_state", id), arguments.value("get-attr"));
  if (!value && !arguments.has("default")) return exit_no_such_object;
  fmt::print("{}\n", value ? std::string(*value) : arguments.value("default"));
  return exit_ok;
}

}  // namespace relevo::cli::pacemaker
