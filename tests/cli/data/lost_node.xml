<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="se" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
    </nodes>
    <resources>
      <primitive id="x" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="y" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="z" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="F" class="stonith" type="fence_ipmilan">
        <instance_attributes id="Fi">
          <nvpair id="Fip" name="ip" value="192.0.2.9"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="down" expected="member"/>
  </status>
</cib>
