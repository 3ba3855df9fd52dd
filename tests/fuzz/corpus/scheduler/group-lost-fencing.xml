<cib admin_epoch="0" epoch="1" num_updates="1" dc-uuid="1" have-quorum="1" validate-with="pacemaker-3.8" crm_feature_set="3.16.1" execution-date="1700000000"><configuration><crm_config><cluster_property_set id="options-cluster_property_set"><nvpair id="options-cluster_property_set-stonith-enabled" name="stonith-enabled" value="true"/>
<nvpair id="options-cluster_property_set-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
</cluster_property_set>
</crm_config>
<nodes><node id="1" uname="n1"/>
<node id="2" uname="n2"/>
<node id="3" uname="n3"/>
</nodes>
<resources><primitive id="A" class="ocf" provider="pacemaker" type="Dummy"/>
<group id="G1"><primitive id="B" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="B-m" name="monitor" interval="10s"/>
</operations>
</primitive>
<primitive id="C" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="C-m" name="monitor" interval="10s"/>
</operations>
</primitive>
<primitive id="D" class="ocf" provider="pacemaker" type="Dummy"/>
</group>
<primitive id="F" class="stonith" type="fence_dummy"/>
</resources>
<constraints/>
</configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="3" uname="n3" in_ccm="false" crmd="offline" join="down" expected="member"/>
</status>
</cib>

