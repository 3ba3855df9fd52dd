<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="se" name="stonith-enabled" value="false"/>
        <nvpair id="bl" name="batch-limit" value="9"/>
        <nvpair id="mm" name="maintenance-mode" value="true"/>
      </cluster_property_set>
      <cluster_property_set id="site">
        <nvpair id="s-bl" name="batch-limit" value="5"/>
        <nvpair id="s-ml" name="migration-limit" value="5"/>
        <nvpair id="s-mm" name="maintenance-mode" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="ni1">
          <nvpair id="ni1-a" name="a" value="1"/>
          <nvpair id="ni1-standby" name="standby" value="on"/>
          <nvpair id="ni1-maintenance" name="maintenance" value="on"/>
        </instance_attributes>
        <instance_attributes id="ni2">
          <nvpair id="ni2-a" name="a" value="1"/>
          <nvpair id="ni2-standby" name="standby" value="on"/>
          <nvpair id="ni2-maintenance" name="maintenance" value="on"/>
        </instance_attributes>
        <utilization id="nu1">
          <nvpair id="nu1-cpu" name="cpu" value="1"/>
        </utilization>
        <utilization id="nu2">
          <nvpair id="nu2-cpu" name="cpu" value="1"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="A" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="Ai1">
          <nvpair id="Ai1-fake" name="fake" value="1"/>
        </instance_attributes>
        <instance_attributes id="Ai2">
          <nvpair id="Ai2-fake" name="fake" value="1"/>
        </instance_attributes>
        <meta_attributes id="Am1">
          <nvpair id="Am1-priority" name="priority" value="1"/>
          <nvpair id="Am1-target-role" name="target-role" value="Stopped"/>
          <nvpair id="Am1-is-managed" name="is-managed" value="false"/>
        </meta_attributes>
        <meta_attributes id="Am2">
          <nvpair id="Am2-priority" name="priority" value="1"/>
          <nvpair id="Am2-target-role" name="target-role" value="Stopped"/>
          <nvpair id="Am2-is-managed" name="is-managed" value="false"/>
        </meta_attributes>
        <utilization id="Au1">
          <nvpair id="Au1-cpu" name="cpu" value="1"/>
        </utilization>
        <utilization id="Au2">
          <nvpair id="Au2-cpu" name="cpu" value="1"/>
        </utilization>
      </primitive>
      <clone id="K">
        <meta_attributes id="Km1">
          <nvpair id="Km1-priority" name="priority" value="1"/>
        </meta_attributes>
        <meta_attributes id="Km2">
          <nvpair id="Km2-priority" name="priority" value="1"/>
        </meta_attributes>
        <primitive id="k" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
      <group id="G">
        <meta_attributes id="Gm1">
          <nvpair id="Gm1-priority" name="priority" value="1"/>
        </meta_attributes>
        <meta_attributes id="Gm2">
          <nvpair id="Gm2-priority" name="priority" value="1"/>
        </meta_attributes>
        <primitive id="g" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <bundle id="B">
        <docker image="i"/>
        <meta_attributes id="Bm1">
          <nvpair id="Bm1-priority" name="priority" value="1"/>
        </meta_attributes>
        <meta_attributes id="Bm2">
          <nvpair id="Bm2-priority" name="priority" value="1"/>
        </meta_attributes>
      </bundle>
      <primitive id="F" class="stonith" type="fence_ipmilan">
        <instance_attributes id="Fi1">
          <nvpair id="Fi1-ip" name="ip" value="1"/>
          <nvpair id="Fi1-pcmk_delay_max" name="pcmk_delay_max" value="1"/>
        </instance_attributes>
        <instance_attributes id="Fi2">
          <nvpair id="Fi2-ip" name="ip" value="1"/>
          <nvpair id="Fi2-pcmk_delay_max" name="pcmk_delay_max" value="1"/>
        </instance_attributes>
      </primitive>
      <primitive id="V" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="Vm1">
          <nvpair id="Vm1-remote-node" name="remote-node" value="guest"/>
        </meta_attributes>
        <meta_attributes id="Vm2">
          <nvpair id="Vm2-remote-node" name="remote-node" value="guest"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rd1">
        <nvpair id="rd1-priority" name="priority" value="1"/>
      </meta_attributes>
      <meta_attributes id="rd2">
        <nvpair id="rd2-priority" name="priority" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <alerts>
      <alert id="al" path="/x">
        <instance_attributes id="ali1">
          <nvpair id="ali1-a" name="a" value="1"/>
        </instance_attributes>
        <instance_attributes id="ali2">
          <nvpair id="ali2-a" name="a" value="1"/>
        </instance_attributes>
        <meta_attributes id="alm1">
          <nvpair id="alm1-timeout" name="timeout" value="1"/>
        </meta_attributes>
        <meta_attributes id="alm2">
          <nvpair id="alm2-timeout" name="timeout" value="1"/>
        </meta_attributes>
      </alert>
    </alerts>
  </configuration>
  <status/>
</cib>
