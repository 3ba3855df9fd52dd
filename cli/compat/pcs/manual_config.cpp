// The --help text of the pcs commands for defaults, constraints, properties, nodes, tags, alerts, ACLs and `config`.
// manual_text.hpp describes the format.
#include "cli/compat/pcs/manual_text.hpp"

namespace relevo::cli::pcs {

std::string_view manual_of_configuration() {
  return R"(
resource defaults [config] [--full] [--all] [--no-expire-check] [--output-format text|cmd|json]
  Show the resource defaults (default meta attributes). --all includes defaults whose rules have expired.
  --no-expire-check lists all sets without evaluating their dates.
resource defaults [update] OPTION=VALUE...
  Set default meta attributes for all resources that do not set their own.
  Example: relevo resource defaults update resource-stickiness=100
resource op defaults [config] [--full] [--all] [--no-expire-check] [--output-format text|cmd|json]
  Show the operation defaults. --all includes defaults whose rules have expired.
  --no-expire-check lists all sets without evaluating their dates.
resource op defaults [update] OPTION=VALUE...
  Set default options, such as timeout, for all operations that do not set their own.
resource defaults set create [id=ID] [score=SCORE] [meta OPTION=VALUE...] [rule CONDITION [and|or CONDITION]...]
  Create a set of default meta attributes. If the set has a rule, it applies only when the rule matches.
  CONDITION is 'resource CLASS:PROVIDER:TYPE' or a date expression, as in 'constraint location RESOURCE rule'.
resource defaults set update ID [meta] OPTION=VALUE...
  Change the values in a set of default meta attributes.
resource defaults set remove|delete ID...
  Delete sets of default meta attributes.
resource op defaults set create|update|delete|remove ...
  Manage sets of default operation options. The syntax is the same as for 'resource defaults set'.
  A rule can also contain the expression 'op ACTION [interval=TIME]' and node attribute expressions.
constraint [config] [--full] [--all] [--output-format text|cmd|json]
  List all constraints. --full shows their IDs, and --all includes expired rules.
constraint location RESOURCE prefers|avoids NODE[=SCORE]... [--force]
  Make a resource prefer or avoid the named nodes. The default score is INFINITY.
  To apply the constraint to all resources whose names match a pattern, write 'regexp%PATTERN' as the resource.
  Example: relevo constraint location web prefers node1=100
constraint location RESOURCE rule [id=ID] [constraint-id=ID] [score=SCORE|score-attribute=NAME] [role=Started|Promoted|Unpromoted] [resource-discovery=always|never|exclusive] EXPRESSION [--force]
constraint rule add CONSTRAINT [id=ID] [score=SCORE|score-attribute=NAME] [role=ROLE] EXPRESSION [--force]
  Create a rule-based location constraint, or add a rule to an existing one. EXPRESSION is one of:
    ATTRIBUTE eq|ne|lt|gt|lte|gte [string|integer|number|version] VALUE
    defined|not_defined ATTRIBUTE
    date gt|lt DATE
    date in_range [DATE] to DATE
    date in_range DATE to duration hours=8
    date-spec hours=9-16 weekdays=1-5
    EXPRESSION and|or EXPRESSION
    ( EXPRESSION )
  The attribute '#uname' contains the node name.
  Pass the expression as separate words or as one quoted string.
  Inside a quoted expression, put double quotes around values that contain spaces.
  A rule can have up to 1000 expressions, 32 levels of nesting and 1000000 bytes.
  Example: relevo constraint location web rule score=-INFINITY not_defined pingd
constraint location add ID RESOURCE NODE [SCORE|score=SCORE] [resource-discovery=always|never|exclusive] [--force]
  Create a location constraint with the given ID. The default score is INFINITY.
  The new constraint replaces existing constraints for the same resource and node.
constraint location delete|remove ID...
  Delete location constraints by ID.
constraint location [config [resources [RESOURCE...]|nodes [NODE...]]] [--full] [--all] [--output-format text|cmd|json]
  List the location constraints, grouped by resource or by node.
constraint colocation add [ROLE] RESOURCE with [ROLE] RESOURCE [SCORE|score=SCORE] [id=ID] [influence=true|false] [node-attribute=NAME] [--force]
  Colocate the first resource with the second. A negative score keeps them on different nodes.
  ROLE is Promoted, Unpromoted, Started or Stopped.
  Example: relevo constraint colocation add web with VIP
constraint colocation set RESOURCE... [sequential=true|false] [role=ROLE] [set RESOURCE... ]... [setoptions [id=ID] [score=SCORE] [influence=true|false]] [--force]
  Create a colocation constraint for one or more sets of resources.
constraint colocation delete|remove RESOURCE RESOURCE
  Delete the colocation constraints between two resources.
constraint order [ACTION] RESOURCE then [ACTION] RESOURCE [kind=Mandatory|Optional|Serialize] [symmetrical=true|false] [require-all=true|false] [id=ID] [--force]
  Create an ordering constraint. By default, the second resource starts after the first and stops before it.
  ACTION is start, stop, promote or demote.
  Example: relevo constraint order VIP then web
constraint order set RESOURCE... [sequential=true|false] [require-all=true|false] [action=ACTION] [set RESOURCE... ]... [setoptions [id=ID] [kind=KIND] [symmetrical=true|false]] [--force]
  Create an ordering constraint for one or more sets of resources.
constraint order delete|remove RESOURCE...
  Remove resources from all ordering constraints.
constraint ticket add TICKET [ROLE] RESOURCE [loss-policy=fence|stop|freeze|demote] [id=ID] [--force]
  Allow a resource to run only while TICKET is granted to the cluster.
constraint ticket set RESOURCE... [role=ROLE] [set RESOURCE... ]... setoptions ticket=TICKET [loss-policy=POLICY] [id=ID] [--force]
  Allow sets of resources to run only while TICKET is granted to the cluster.
constraint ticket delete|remove TICKET RESOURCE
  Delete a ticket constraint from a resource.
constraint colocation|order|ticket [config] [--full] [--output-format text|cmd|json]
  List the constraints of one type. --full shows their IDs.
constraint delete|remove ID...
  Delete constraints by ID. Run 'constraint --full' to see the IDs.
constraint rule delete|remove ID...
  Delete rules by ID. Run 'constraint --full' to see the IDs.
constraint ref RESOURCE...
  List the constraints that refer to a resource.
property [config] [NAME...] [--all] [--defaults] [--output-format text|cmd|json]
  Show the cluster properties that are set.
  --all includes unset properties with their default values. --defaults shows only the default values.
property defaults [NAME...] [--full]
  Show the default values of cluster properties.
  With RELEVO_PCS_VERSION=0.12, properties that have no effect are listed only with --full.
property describe [NAME...] [--full] [--output-format text|json]
  Show the description, allowed values and default of cluster properties.
property set NAME=VALUE... [--force]
  Set cluster properties.
  Example: relevo property set maintenance-mode=true
property unset NAME... [--force]
  Reset cluster properties to their defaults.
node standby|unstandby [NODE...|--all] [--wait[=SECONDS]]
  Move all resources off a node (standby), or allow the node to run resources again (unstandby).
  Example: relevo node standby node1
node maintenance|unmaintenance [NODE...|--all] [--wait[=SECONDS]]
  Put a node into maintenance mode, or take it out of maintenance mode.
  In maintenance mode, the resources keep running but are not recovered if they fail.
node attribute [NODE] [--name NAME] [--output-format text|cmd|json]
  Show node attributes.
node attribute NODE NAME=VALUE... [--force]
  Set node attributes for use in rules. An empty value removes an attribute.
  Example: relevo node attribute node1 site=east
node utilization [NODE] [--name NAME] [--output-format text|cmd|json]
  Show node utilization attributes (the capacity that each node provides).
node utilization NODE NAME=NUMBER...
  Set the utilization attributes of a node. Utilization is ignored unless the placement-strategy property is set.
  Example: relevo node utilization node1 cpu=8 ram=32000
tag [config [TAG...]] [--output-format text|cmd|json]
  List tags and their resources.
tag create TAG RESOURCE...
  Create a tag. A tag is a named set of resources that you can use in constraints.
  Example: relevo tag create frontend VIP web
tag delete|remove TAG...
  Delete tags without deleting their resources.
tag update TAG [add RESOURCE... [--before RESOURCE|--after RESOURCE]] [remove RESOURCE...]
  Add resources to a tag, or remove resources from it.
alert [config] [--output-format text|cmd|json]
  List the alerts and their recipients.
alert create path=PROGRAM [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]
  Create an alert. The cluster runs the alert agent PROGRAM on node, resource and fencing events.
  Example: relevo alert create id=mail path=/usr/lib/relevo/alerts/mail
alert update ALERT [path=PROGRAM] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...]
  Change the agent, description or options of an alert.
alert delete|remove ALERT...
  Delete alerts and their recipients.
alert recipient add ALERT value=TEXT [id=ID] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...] [--force]
  Add a recipient to an alert. The value, such as an email address, is passed to the alert agent.
  Example: relevo alert recipient add mail value=ops@example.com
alert recipient update RECIPIENT [value=TEXT] [description=TEXT] [options NAME=VALUE...] [meta NAME=VALUE...] [--force]
  Change the value, description or options of a recipient.
alert recipient delete|remove RECIPIENT...
  Delete recipients.
alert test ALERT
  Run an alert agent on this node with a test event.
  The test event reports that this node is a cluster member.
acl [config]
  Show the access control lists (ACLs).
acl enable|disable
  Set the enable-acl cluster property.
  Warning: while ACLs are enabled, users other than root and hacluster have only the rights of their roles.
acl role create ROLE [description=TEXT] [read|write|deny xpath XPATH|id ID]...
acl role delete|remove ROLE [--autodelete]
acl role assign ROLE [to] [user|group] NAME
acl role unassign ROLE [from] [user|group] NAME [--autodelete]
  Create or delete an ACL role, or change its assignment to users and groups.
acl user|group create NAME [ROLE...]
acl user|group delete|remove NAME
  Create or delete an ACL user or group.
acl permission add ROLE read|write|deny xpath XPATH|id ID...
acl permission delete|remove PERMISSION
  Add permissions to an ACL role, or delete a permission.
config [show] [--corosync_conf FILE] [--show-secrets]
  Show the whole configuration as text.
  With --show-secrets, root also sees the values of secret parameters.
  Warning: the output always contains the passwords that are ordinary parameters.
config backup [FILE]
  Write the configuration and the cluster key to an archive, or to standard output.
  Warning: the archive contains the cluster key. Store it securely.
  Example: relevo config backup cluster-backup
config restore [FILE] [--local]
  Restore a backup from a file or from standard input.
  If the cluster is running on this node, only the CIB configuration is restored. Otherwise, all files are restored.
  --local requires the cluster to be stopped on this node.
config checkpoint
  List the checkpoints. A checkpoint is a snapshot of the configuration, taken after each change.
  Run 'relevo history' to see the effects of each change.
config checkpoint view NUMBER
  Show the configuration saved in a checkpoint.
config checkpoint diff NUMBER NUMBER|live
  Compare a checkpoint with another checkpoint, or with the current configuration (live).
config checkpoint restore NUMBER [--plan]
  Restore the configuration from a checkpoint. --plan previews the change without applying it.
)";
}

}  // namespace relevo::cli::pcs
