<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1"><nvpair id="nodes-1-site" name="site" value="a"/></instance_attributes>
      </node>
      <node id="n2" uname="n2"/>
    </nodes>
    <resources>
      <template id="T" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="A" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="A-params"><nvpair id="A-fake" name="fake" value="1"/></instance_attributes>
        <meta_attributes id="A-meta_attributes"><nvpair id="A-meta_attributes-priority" name="priority" value="1"/></meta_attributes>
        <operations id="A-ops"><op id="A-monitor-10s" name="monitor" interval="10s" timeout="30s"/></operations>
      </primitive>
      <primitive id="B" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="C" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="D" template="T"/>
      <primitive id="S" class="ocf" provider="pacemaker" type="Stateful"/>
      <primitive id="f1" class="stonith" type="fence_ipmilan"/>
      <primitive id="f2" class="stonith" type="fence_ipmilan"/>
      <group id="G">
        <primitive id="G1" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="G1-meta_attributes"><nvpair id="G1-meta_attributes-target-role" name="target-role" value="Started"/></meta_attributes>
        </primitive>
        <primitive id="G2" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <clone id="K">
        <group id="KG"><primitive id="K1" class="ocf" provider="pacemaker" type="Dummy"/></group>
      </clone>
      <clone id="P">
        <meta_attributes id="P-meta_attributes"><nvpair id="P-meta_attributes-promotable" name="promotable" value="true"/></meta_attributes>
        <primitive id="P1" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="lB" rsc="B">
        <rule id="lB-rule" score="5"><expression id="lB-rule-expression" attribute="site" operation="defined"/></rule>
      </rsc_location>
      <rsc_location id="lG" rsc="G" node="n1" score="5"/>
      <rsc_colocation id="cBC" rsc="B" with-rsc="C" score="INFINITY"/>
      <rsc_order id="oS">
        <resource_set id="oS-0"><resource_ref id="A"/><resource_ref id="B"/><resource_ref id="K"/></resource_set>
      </rsc_order>
    </constraints>
    <tags><tag id="tg"><obj_ref id="A"/><obj_ref id="G"/></tag></tags>
  </configuration>
  <status/>
</cib>
