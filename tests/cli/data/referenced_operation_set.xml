<cib validate-with="pacemaker-2.10" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="se" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
    </nodes>
    <resources>
      <primitive id="A" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="o" name="start" interval="0">
            <instance_attributes id="oi">
              <nvpair id="t" name="requires" value="nothing"/>
            </instance_attributes>
          </op>
        </operations>
      </primitive>
      <primitive id="B" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="o2" name="start" interval="0">
            <instance_attributes id-ref="oi"/>
          </op>
        </operations>
      </primitive>
      <primitive id="C" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id-ref="oi"/>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
