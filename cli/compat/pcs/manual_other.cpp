// The --help text of all pcs commands except `resource`. manual_text.hpp describes the format.
#include "cli/compat/pcs/manual_text.hpp"

namespace relevo::cli::pcs {

std::string_view manual_of_other_commands() {
  return R"(
constraint [config] [--full] [--all]
  All constraints; with their ids; also rules whose time is over.
constraint location RESOURCE prefers|avoids NODE[=SCORE]...
  Where a resource likes to run, or does not. Without a score: INFINITY, that is always, where it can.
constraint location RESOURCE rule [id=ID] [constraint-id=ID] [score=SCORE|score-attribute=NAME] [role=Promoted|Unpromoted] [resource-discovery=always|never|exclusive] EXPRESSION
constraint rule add CONSTRAINT [id=ID] [score=SCORE|score-attribute=NAME] [role=ROLE] EXPRESSION
  The same by a condition. EXPRESSION:
    ATTRIBUTE eq|ne|lt|gt|lte|gte [string|integer|number|version] VALUE     '#uname' is the node's name
    defined|not_defined ATTRIBUTE
    date gt|lt DATE,  date in_range DATE to DATE,  date in_range DATE to duration hours=8
    date-spec hours=9-16 weekdays=1-5
    EXPRESSION and|or EXPRESSION,  ( EXPRESSION )
constraint location add ID RESOURCE NODE SCORE [resource-discovery=always|never|exclusive]
  One with an id of your own.
constraint location [config [resources [RESOURCE...]|nodes [NODE...]]] [--full] [--all]
  Location constraints, by resource or by node.
  A RESOURCE of a location constraint may be 'regexp%PATTERN': all whose names fit.
constraint colocation add [ROLE] RESOURCE with [ROLE] RESOURCE [SCORE] [id=ID] [influence=true|false] [node-attribute=NAME]
  The first runs where the second runs; with a negative score elsewhere. ROLE: Promoted, Unpromoted, Started, Stopped.
constraint colocation set RESOURCE... [sequential=true|false] [role=ROLE] [set RESOURCE... ]... [setoptions [id=ID] [score=SCORE]]
  The same for any number of resources.
constraint colocation delete|remove RESOURCE RESOURCE
constraint order [ACTION] RESOURCE then [ACTION] RESOURCE [kind=Mandatory|Optional|Serialize] [symmetrical=true|false] [require-all=true|false] [id=ID]
  The second starts after the first, and stops before it. ACTION: start, stop, promote, demote.
constraint order set RESOURCE... [sequential=true|false] [require-all=true|false] [action=ACTION] [set RESOURCE... ]... [setoptions [id=ID] [kind=KIND] [symmetrical=true|false]]
  The same for any number of resources.
constraint order delete|remove RESOURCE...
  Takes resources out of every order.
constraint ticket add TICKET [ROLE] RESOURCE [loss-policy=fence|stop|freeze|demote] [id=ID]
constraint ticket set RESOURCE... [role=ROLE] [set RESOURCE... ]... setoptions ticket=TICKET [loss-policy=POLICY] [id=ID]
constraint ticket delete|remove TICKET RESOURCE
  What may run only while this site has the ticket.
constraint colocation|order|ticket [config] [--full]
  Only those.
constraint delete|remove ID...
constraint rule delete|remove ID...
  Constraints and rules by their ids; 'constraint --full' shows them.
constraint ref RESOURCE...
  The constraints that name a resource.
property [config] [NAME...] [--all] [--defaults]
  Options of the cluster as they are set; with those that are not; only the defaults.
property describe [NAME...]
  What the options are for.
property set NAME=VALUE... [--force]
property unset NAME...
node standby|unstandby [NODE...|--all] [--wait[=SECONDS]]
  Everything leaves the node; it may come back.
node maintenance|unmaintenance [NODE...|--all] [--wait[=SECONDS]]
  What runs there is left alone, also when it fails.
node attribute [NODE] [--name NAME]
node attribute NODE NAME=VALUE...
  Attributes that rules of constraints ask for; an empty value removes one.
node utilization [NODE] [--name NAME]
node utilization NODE NAME=NUMBER...
  What a node has to offer (cpu=8 ram=32000), for placement-strategy.
stonith create NAME AGENT [OPTION=VALUE...] [op ACTION OPTION=VALUE...]... [meta OPTION=VALUE...] [--disabled]
stonith [status] [DEVICE] [node=NODE]
stonith config [DEVICE...] [--output-format text|cmd|json]
  Which there are, and how they are configured.
stonith fence NODE [--off]
  Switches a node off and on again, or only off. What ran there starts elsewhere.
stonith confirm NODE [--force]
  You vouch that the node is off, where no device can do it. It asks for the node's name.
stonith history
stonith history show [NODE]
stonith history cleanup [NODE]
stonith history update
  What was switched off, and what went wrong; 'cleanup' forgets the failures.
stonith sbd status
  Not in use: fence devices switch nodes off.
stonith list [FILTER] [--nodesc]
stonith describe AGENT [--full]
  The fence agents of this machine, and what they take.
stonith delete|remove|enable|disable DEVICE...
stonith update DEVICE OPTION=VALUE...
stonith meta DEVICE OPTION=VALUE...
stonith op add|delete|remove DEVICE ACTION [OPTION=VALUE...]
  Devices that switch nodes off. With stonith-enabled=true what ran on a lost node starts elsewhere once it is off.
stonith level [config]
stonith level add LEVEL TARGET DEVICE...
stonith level delete|remove LEVEL [target TARGET] [stonith DEVICE...]
stonith level clear [target TARGET | stonith DEVICE...]
stonith level verify
  Which devices are tried first (level 1) and next. TARGET: a node, 'regexp%PATTERN' or 'attrib%NAME=VALUE'.
cluster cib [FILE] [scope=SECTION|--config]
  The configuration as XML, on the screen or into a file: 'pcs -f FILE ...' then works on the file.
cluster cib-push FILE [diff-against=ORIGINAL|scope=SECTION|--config] [--wait[=SECONDS]]
  A file back into the cluster. With diff-against only what differs between the files.
cluster edit [scope=SECTION|--config]
  The configuration in $EDITOR.
cluster report [--from TIME] [--to TIME] FILE
  What others need to help, in one archive: state, configuration without passwords, history, logs of this node. TIME is '2026-12-24 18:00:00'; left out, it is the last day.
cluster verify [--full]
  Whether the configuration is sound; with warnings.
cluster cib-upgrade
cluster corosync
  This node's file of the membership.
cluster config [show]
  The cluster's name, its nodes and their addresses.
cluster reload|sync [corosync]
  The file of this node is taken over on all nodes, or on none.
cluster setup NAME (NODE [addr=ADDRESS]...)... [transport udp|udpu|knet [OPTIONS]] [totem OPTIONS] [quorum OPTIONS] [--force] [--start] [--enable]
  A new cluster of hosts that know each other ('pcs host auth'): all of them get it, or none.
cluster start|stop|enable|disable|destroy [--all|NODE...]
  This node, all nodes or some.
cluster node add NODE [addr=ADDRESS]... [--start] [--enable]
cluster node remove NODE... [--skip-offline]
  While the cluster runs; nothing moves but what ran on a removed node.
cluster link add NODE=ADDRESS... [options NAME=VALUE...]
cluster link delete|remove NUMBER...
cluster link update NUMBER [NODE=ADDRESS]... [options NAME=VALUE...]
  The networks that the nodes hear each other by; also while the cluster runs.
cluster renew [--all|NODE...]
  After an update: the daemons become those that are installed, while the services go on.
cluster status|key
  The daemons of this node; the keys of the cluster.
host auth (HOST [addr=ADDRESS[:PORT]])... [-u USER] [-p PASSWORD]
  These hosts and this one trust each other from now on.
host deauth [HOST]...
  They do not any more.
host invite [addr=ADDRESS]
  A line for another host, good once for 10 minutes: no password has to be typed there.
host join INVITATION
  Typed on that host.
host tokens [end NAME|all]
  Who administers these hosts with another pcs, and an end to that.
tag [config [TAG...]]
tag create TAG RESOURCE...
tag delete|remove TAG...
tag update TAG [add RESOURCE... [--before RESOURCE|--after RESOURCE]] [remove RESOURCE...]
  One name for several resources: constraints may use it.
alert [config]
alert create path=PROGRAM [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]
alert update ALERT [path=PROGRAM] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]
alert delete|remove ALERT...
alert recipient add ALERT value=TEXT [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]
alert recipient update RECIPIENT [value=TEXT] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]
alert recipient delete|remove RECIPIENT...
  Programs that are told what happens, and whom they tell.
alert test ALERT
  Calls the program now, on this node and as the cluster does: it is told that this node is a member.
acl [config]
acl enable|disable
acl role create ROLE [description=TEXT] [read|write|deny xpath XPATH|id ID]...
acl role delete|remove ROLE
acl role assign ROLE [to] [user|group] NAME
acl role unassign ROLE [from] [user|group] NAME
acl user|group create NAME [ROLE...]
acl user|group delete|remove NAME
acl permission add ROLE read|write|deny xpath XPATH|id ID...
acl permission delete|remove PERMISSION
  Who may see and change what. This version keeps it in the configuration and does not enforce it.
status [--full] [--hide-inactive]
  The whole cluster.
status resources [RESOURCE|TAG] [node=NODE] [--hide-inactive]
status nodes [corosync|both|config]
status cluster|corosync|quorum|pcsd|xml
  A part of it.
config [show] [--corosync_conf FILE]
  Everything that is configured.
config backup [FILE]
config restore [FILE] [--local]
  All files of the configuration, in one archive with the keys: keep it safe. A cluster that runs gets its resources back, a stopped node all files.
config checkpoint
config checkpoint view NUMBER
config checkpoint diff NUMBER NUMBER|live
config checkpoint restore NUMBER [--plan]
  The configuration as it was after each change that stands; 'relevo history' says what came of them.
)";
}

}  // namespace relevo::cli::pcs
