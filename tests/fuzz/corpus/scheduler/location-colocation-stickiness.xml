<cib admin_epoch="0" epoch="1" num_updates="1" dc-uuid="1" have-quorum="1" validate-with="pacemaker-3.8" crm_feature_set="3.16.1" execution-date="1700000000"><configuration><crm_config><cluster_property_set id="options-cluster_property_set"><nvpair id="options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="false"/>
<nvpair id="options-cluster_property_set-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
</cluster_property_set>
</crm_config>
<nodes><node id="1" uname="n1"/>
<node id="2" uname="n2"/>
<node id="3" uname="n3"/>
</nodes>
<resources><primitive id="A" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="A-meta_attributes"><nvpair id="A-meta_attributes-resource-stickiness" name="resource-stickiness" value="INFINITY"/>
</meta_attributes>
<operations><op id="A-m" name="monitor" interval="10s"/>
</operations>
</primitive>
<primitive id="B" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="B-m" name="monitor" interval="10s"/>
</operations>
</primitive>
</resources>
<constraints><rsc_location id="location-1" rsc="A" node="n1" score="5"/>
<rsc_location id="location-2" rsc="B" node="n2" score="5"/>
<rsc_colocation id="colocation-3" rsc="A" with-rsc="B" score="INFINITY"/>
</constraints>
</configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member"/>
</status>
</cib>

