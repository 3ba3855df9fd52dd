#!/bin/sh
# A slow stand-in for the fence agents of the clouds. It opens no connection, and records its input in /run/agent-calls.
case $0 in
  *aws) names="region access_key secret_key" ;;
  *azure_arm) names="username password tenantId msi" ;;
  *gce) names="zone method" ;;
  *openstack) names="username password auth_url project_name cloud" ;;
  *) names="api_token" ;;
esac
if [ $# -gt 0 ]; then input=action=metadata; else input=$(tr '\n' ' '); fi
case $input in
  *action=metadata*)
    echo "<resource-agent name=\"${0##*/}\"><parameters>"
    for name in action plug $names; do echo "<parameter name=\"$name\"><content type=\"string\"/></parameter>"; done
    echo '</parameters><actions>'
    for name in on off reboot status list monitor metadata; do echo "<action name=\"$name\"/>"; done
    echo '</actions></resource-agent>'
    exit ;;
esac
echo "${0##*/} $input" >> /run/agent-calls
sleep 1
if [ -e /run/agent-denied ]; then echo "Failed: access denied" >&2; exit 1; fi
# fence_hetzner_cloud cannot look up the ID of a server.
case "$0 $input" in
  *hetzner*plug=[0-9]*) echo "Failed: Unable to obtain correct plug status or plug is not available" >&2; exit 1 ;;
esac
case $input in
  *action=list*) printf '%s,\n' nodo1 nodo2 nodo3 mail ;;
  *action=status*) echo "Status: ON" ;;
  *action=off* | *action=reboot*) sleep 10 ;;
esac
