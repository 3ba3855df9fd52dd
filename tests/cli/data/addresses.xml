<cib validate-with="pacemaker-3.9" epoch="5" num_updates="0" admin_epoch="0" crm_feature_set="3.16.1" have-quorum="1" dc-uuid="1" execution-date="1700000000">
<configuration><crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources>
<template id="address" class="ocf" provider="heartbeat" type="IPaddr2"/>
<primitive id="front" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="front-parameters"><nvpair id="front-ip" name="ip" value="192.0.2.20"/></instance_attributes></primitive>
<primitive id="block" class="ocf" provider="heartbeat" type="portblock"><instance_attributes id="block-parameters"><nvpair id="block-ip" name="ip" value="192.0.2.20"/></instance_attributes></primitive>
<primitive id="front6" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="front6-parameters"><nvpair id="front6-ip" name="ip" value="2001:db8:0::20"/></instance_attributes></primitive>
<primitive id="legacy6" class="ocf" provider="heartbeat" type="IPv6addr"><instance_attributes id="legacy6-parameters"><nvpair id="legacy6-ipv6addr" name="ipv6addr" value="2001:db8::30"/></instance_attributes></primitive>
<primitive id="derived" template="address"><instance_attributes id="derived-parameters"><nvpair id="derived-ip" name="ip" value="192.0.2.40"/></instance_attributes></primitive>
<primitive id="site-a" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="site-a-parameters"><nvpair id="site-a-ip" name="ip" value="192.0.2.50"/></instance_attributes></primitive>
<primitive id="site-b" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="site-b-parameters"><nvpair id="site-b-ip" name="ip" value="192.0.2.50"/></instance_attributes></primitive>
<primitive id="bmc" class="stonith" type="fence_ipmilan"><instance_attributes id="bmc-parameters"><nvpair id="bmc-ip" name="ip" value="192.0.2.200"/></instance_attributes></primitive>
<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>
</resources>
<constraints/></configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
</status></cib>
