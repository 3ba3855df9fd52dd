// crm_ticket: shows, grants and revokes the tickets of this site in a multi-site cluster.
#include <ctime>
#include <vector>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/pacemaker/tools.hpp"
#include "cli/session/session.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_input.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/xml/chars.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::pacemaker {
namespace {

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
  write_line("{}\t{:<8}{:<10}{}", xml::attribute_or(ticket, "id"), is_granted(ticket) ? "granted" : "revoked",
             standby ? "[standby]" : "", details && !text.empty() ? "(" + text + ")" : text);
}

void add_ticket_status(pugi::xml_node list, const pugi::xml_node& ticket) {
  const bool standby = parse_bool(xml::attribute_or(ticket, "standby")).value_or(false);
  auto element = add_element(list, "ticket",
                             {{"id", xml::attribute_or(ticket, "id")},
                              {"status", is_granted(ticket) ? "granted" : "revoked"},
                              {"standby", standby ? "true" : "false"}});
  if (const auto seconds = parse_int(xml::attribute_or(ticket, "last-granted")))
    add_optional_attribute(element, "last-granted", status::date_text(*seconds));
  for (const auto& attribute : ticket.attributes())
    if (!element.attribute(attribute.name())) element.append_copy(attribute);
}

/// Returns the constraints of one ticket, or of all tickets if `id` is empty.
std::vector<pugi::xml_node> ticket_constraints(const session::Session& session, const std::string& id) {
  std::vector<pugi::xml_node> constraints;
  for (const auto& constraint : session.document().section("constraints").children("rsc_ticket"))
    if (id.empty() || xml::attribute_or(constraint, "ticket") == id) constraints.push_back(constraint);
  return constraints;
}

/// Returns whether the ticket has a state, or a constraint names it.
bool is_known_ticket(const session::Session& session, const std::string& id) {
  return xml::child(tickets_of(session), "ticket_state", id) || !ticket_constraints(session, id).empty();
}

int report_unknown_ticket(const std::string& id) {
  write_error(fmt::format("crm_ticket: No such ticket '{}'", id));
  return exit_no_such_object;
}

int list_tickets(session::Session& session, const Arguments& arguments, const std::string& id) {
  if (!id.empty() && !is_known_ticket(session, id)) return report_unknown_ticket(id);
  pugi::xml_document tickets;
  for (const auto& ticket : tickets_of(session).children("ticket_state"))
    if (id.empty() || xml::attribute_or(ticket, "id") == id) tickets.append_copy(ticket);
  for (const auto& constraint : ticket_constraints(session, id))
    if (const auto name = xml::attribute_or(constraint, "ticket"); !xml::child(tickets, "ticket_state", name))
      add_element(tickets.root(), "ticket_state", {{"id", name}});
  const auto list = xml_result().append_child("tickets");
  for (const auto& ticket : tickets.children()) {
    add_ticket_status(list, ticket);
    if (arguments.has("raw"))
      write_line("{}", xml::attribute_or(ticket, "id"));
    else
      print_ticket(ticket, arguments.has("details"));
  }
  return exit_ok;
}

int show_ticket_xml(session::Session& session, const Arguments& /*arguments*/, const std::string& id) {
  const auto state = id.empty() ? tickets_of(session) : xml::child(tickets_of(session), "ticket_state", id);
  if (!state && !id.empty()) return report_unknown_ticket(id);
  write_text("State XML:\n\n" + xml::print(state));
  auto list = xml_result().append_child("tickets");
  for (const auto& ticket : tickets_of(session).children("ticket_state"))
    if (id.empty() || ticket == state) list.append_copy(ticket).set_name("ticket");
  return exit_ok;
}

int show_ticket_constraints(session::Session& session, const Arguments& /*arguments*/, const std::string& id) {
  const auto constraints = ticket_constraints(session, id);
  if (constraints.empty()) {
    write_error("crm_ticket: Could not show ticket constraints: No such device or address");
    return exit_no_such_object;
  }
  write_text("Constraints XML:\n\n");
  const auto list = xml_result().append_child("tickets"), resources = xml_result().append_child("resources");
  for (const auto& constraint : constraints) {
    write_text(xml::print(constraint));
    add_element(list, "ticket", {{"id", xml::attribute_or(constraint, "ticket")}})
        .append_child("constraints")
        .append_copy(constraint);
    for (const auto& reference : constraint.select_nodes("@rsc | resource_set/resource_ref/@id"))
      if (const auto* name = reference.attribute().value(); !xml::child(resources, "resource", name))
        add_element(resources, "resource", {{"id", name}});
  }
  return exit_ok;
}

int show_ticket_attribute(session::Session& session, const Arguments& arguments, const std::string& id) {
  const auto name = arguments.value("get-attr"), fallback = arguments.value("default");
  const auto value = xml::attribute(xml::child(tickets_of(session), "ticket_state", id), name);
  if (!value && !arguments.has("default")) return exit_no_such_object;
  write_line("{}", value.value_or(fallback));
  const auto ticket = add_element(xml_result().append_child("tickets"), "ticket", {{"id", id}});
  add_element(ticket, "attribute", {{"name", name}, {"value", value.value_or(fallback)}});
  return exit_ok;
}

/// Prints why granting or revoking the ticket requires --force. Returns the exit code.
int report_force_required(const std::string& id, bool grants) {
  write_error(
      fmt::format("crm_ticket: Ticket modification not allowed\n{}",
                  grants ? msg::pacemaker_tool::grant_needs_force(id) : msg::pacemaker_tool::revoke_needs_force(id)));
  return exit_permission;
}

/// Returns whether the command deletes the ticket or one of its existing attributes.
bool deletes_state(const pugi::xml_node& current, const Arguments& arguments) {
  if (!current) return false;
  if (arguments.has("cleanup")) return true;
  for (const auto& name : arguments.values("delete-attr"))
    if (current.attribute(name.c_str())) return true;
  return false;
}

/// Returns the edit that changes the ticket.
/// `current` is the current ticket_state element, and is null for a new ticket.
///
/// Writing back an attribute that the command does not name could undo a concurrent revocation. The edit therefore
/// contains only the named attributes, and needs no guard. A deletion is the exception: `modify` cannot remove an
/// attribute, so the edit rewrites the ticket on the condition that this ticket has not changed.
cib::Edit ticket_edit(const pugi::xml_node& current, const Arguments& arguments, const std::string& id) {
  const bool rewrites = deletes_state(current, arguments);
  pugi::xml_document document;
  auto ticket = rewrites ? document.append_copy(current) : document.append_child("ticket_state");
  xml::set_attribute(ticket, "id", id);
  if (arguments.has("grant")) {
    xml::set_attribute(ticket, "granted", "true");
    if (!is_granted(current)) xml::set_attribute(ticket, "last-granted", std::to_string(std::time(nullptr)));
  } else if (arguments.has("revoke")) {
    xml::set_attribute(ticket, "granted", "false");
  }
  if (const auto mode = arguments.last_of({"standby", "activate"}); !mode.empty())
    xml::set_attribute(ticket, "standby", mode == "standby" ? "true" : "false");
  // booth grants a ticket and sets its attributes in one call: -g -S owner -v1 -S expires -v2.
  const auto names = arguments.values("set-attr"), values = arguments.values("attr-value");
  for (std::size_t i = 0; i < names.size(); ++i) xml::set_attribute(ticket, names[i], values[i]);
  for (const auto& name : arguments.values("delete-attr")) ticket.remove_attribute(name.c_str());
  cib::Edit change{{}, rewrites ? cib::Guard::element : cib::Guard::none, current};
  if (rewrites && arguments.has("cleanup"))
    change.operations.push_back({cib::Verb::remove, xml::path_of(current), ""});
  else if (rewrites)
    change.operations.push_back({cib::Verb::replace, xml::path_of(current), xml::print(ticket, xml::Style::compact)});
  else if (!arguments.has("cleanup") && ticket.first_attribute().next_attribute())
    change.operations.push_back(
        {cib::Verb::modify, "status", "<tickets>" + xml::print(ticket, xml::Style::compact) + "</tickets>", true});
  return change;
}

/// Returns whether the command sets or deletes that attribute of the ticket.
bool names_attribute(const Arguments& arguments, std::string_view attribute) {
  for (const auto* option : {"set-attr", "delete-attr"})
    for (const auto& name : arguments.values(option))
      if (name == attribute) return true;
  return false;
}

/// Runs a command that changes the ticket. Returns the exit code.
int change(session::Session& session, const Arguments& arguments, const std::string& id) {
  if (names_attribute(arguments, "id"))
    return report_usage_error("crm_ticket", msg::pacemaker_tool::ticket_id_read_only());
  if (arguments.count("set-attr") != arguments.count("attr-value"))
    return report_usage_error("crm_ticket", msg::pacemaker_tool::ticket_value_mismatch());
  for (const auto& name : arguments.values("set-attr"))
    if (!xml::is_ncname(name)) return report_usage_error("crm_ticket", msg::tool_option::invalid_attribute_name(name));
  if (arguments.has("cleanup") && !arguments.has("force") && !is_known_ticket(session, id))
    return report_unknown_ticket(id);
  bool needs_force = false;
  const auto done = session.update("crm_ticket", [&] {
    const auto current = xml::child(tickets_of(session), "ticket_state", id);
    // Cleaning up a granted ticket or editing `granted` can also revoke it, so these require --force as well.
    const bool may_revoke = arguments.has("revoke") || (arguments.has("cleanup") && is_granted(current)) ||
                            names_attribute(arguments, "granted");
    needs_force = !arguments.has("force") && (may_revoke || arguments.has("grant"));
    return needs_force ? cib::Edit{} : ticket_edit(current, arguments, id);
  });
  if (needs_force) return report_force_required(id, arguments.has("grant"));
  if (!done) return report("crm_ticket", done.error());
  if (arguments.has("cleanup")) write_line("Cleaned up {}", id);
  return exit_ok;
}

/// Opens the CIB and runs a command for the ticket that --ticket names.
template <int (*command)(session::Session&, const Arguments&, const std::string&), bool needs_id = false>
int with_ticket(const Arguments& arguments) {
  const auto id = arguments.value("ticket");
  if (needs_id && id.empty()) {
    write_error(fmt::format("crm_ticket: {}", msg::tool_input::ticket_missing()));
    return arguments.has("get-attr") ? exit_no_such_object : exit_usage;
  }
  auto session = session::Session::open_for_tool(arguments.value("root"));
  return session ? command(*session, arguments, id) : report("crm_ticket", session.error());
}

constexpr auto change_ticket = with_ticket<change, true>;
constexpr std::string_view ticket_changes = "ticket force standby activate set-attr attr-value delete-attr";

constexpr tool::ToolCommand ticket_commands[] = {
    {{"-q, --query-xml", "Print the state of the tickets as XML"}, "ticket", with_ticket<show_ticket_xml>},
    {{"-w, --raw", "List only the ticket names"}, "ticket", with_ticket<list_tickets>},
    {{"-L, --details", "List the tickets with all their attributes"}, "ticket", with_ticket<list_tickets>},
    {{"-l, --info", "List the tickets and whether they are granted"}, "ticket", with_ticket<list_tickets>},
    {{"-c, --constraints", "Show the constraints that depend on the ticket"},
     "ticket",
     with_ticket<show_ticket_constraints>},
    {{"-G, --get-attr NAME", "Print an attribute of the ticket"},
     "ticket default",
     with_ticket<show_ticket_attribute, true>},
    {{"-C, --cleanup", "Delete the state of the ticket"}, "ticket force", change_ticket},
    {{"-g, --grant",
      "Grant the ticket to this site (requires --force)\n"
      "Warning: this does not check whether another site holds the ticket"},
     ticket_changes,
     change_ticket},
    {{"-r, --revoke",
      "Revoke the ticket (requires --force)\n"
      "Warning: nodes that run dependent resources may be fenced"},
     ticket_changes,
     change_ticket},
    {{"-s, --standby", "Put the ticket in standby, which stops its dependent resources cleanly"},
     ticket_changes,
     change_ticket},
    {{"-a, --activate", "Take the ticket out of standby"}, ticket_changes, change_ticket},
    {repeatable_option("-S, --set-attr NAME", "Set an attribute of the ticket to the value of -v"), ticket_changes,
     change_ticket},
    {repeatable_option("-D, --delete-attr NAME", "Delete an attribute of the ticket"), ticket_changes, change_ticket}};

constexpr Option ticket_options[] = {{"-t, --ticket TICKET", "Select the ticket"},
                                     repeatable_option("-v, --attr-value VALUE", "With -S, specify the new value"),
                                     {"-d, --default VALUE", "With -G, print VALUE if the attribute is not set"},
                                     {"-f, --force", "Confirm a command that grants or revokes the ticket"},
                                     {"-n, --set-name ID", ""},
                                     {"-i, --nvpair ID", ""},
                                     quiet_option};

}  // namespace

const tool::Tool crm_ticket_tool{.name = "crm_ticket",
                                 .introduction =
                                     "Usage: crm_ticket COMMAND [-t TICKET] [options]\n"
                                     "Show, grant and revoke the tickets of this site in a multi-site cluster.",
                                 .commands = ticket_commands,
                                 .options = ticket_options,
                                 .conflict = tool::CommandConflict::first_in_table,
                                 .refused_if_unused = "grant revoke"};

int crm_ticket(const std::vector<std::string>& args) { return tool::run(crm_ticket_tool, args); }

}  // namespace relevo::cli::pacemaker
