<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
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
      <primitive id="x" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="y" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="z" class="ocf" provider="pacemaker" type="Dummy"/>
      <clone id="cl">
        <group id="g">
          <primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/>
          <primitive id="b" class="ocf" provider="pacemaker" type="Dummy"/>
        </group>
      </clone>
      <clone id="c1">
        <group id="g1">
          <primitive id="p" class="ocf" provider="pacemaker" type="Dummy"/>
        </group>
      </clone>
      <clone id="k">
        <primitive id="q" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
      <group id="h">
        <primitive id="h1" class="ocf" provider="pacemaker" type="Dummy"/>
        <primitive id="h2" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <bundle id="bu">
        <docker image="i"/>
        <network control-port="1"/>
        <primitive id="bp" class="ocf" provider="pacemaker" type="Dummy"/>
      </bundle>
    </resources>
    <constraints>
      <rsc_location id="lcl" rsc="cl" node="n1" score="-INFINITY"/>
      <rsc_location id="lscl" node="n1" score="5">
        <resource_set id="lscl-0">
          <resource_ref id="cl"/>
          <resource_ref id="x"/>
        </resource_set>
      </rsc_location>
      <rsc_colocation id="ccl" rsc="x" with-rsc="cl" score="5"/>
      <rsc_colocation id="cscl" score="5">
        <resource_set id="cscl-0">
          <resource_ref id="x"/>
          <resource_ref id="y"/>
          <resource_ref id="cl"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="ocl" first="cl" then="x"/>
      <rsc_order id="oscl">
        <resource_set id="oscl-0">
          <resource_ref id="x"/>
          <resource_ref id="y"/>
        </resource_set>
        <resource_set id="oscl-1">
          <resource_ref id="cl"/>
        </resource_set>
        <resource_set id="oscl-2">
          <resource_ref id="z"/>
        </resource_set>
      </rsc_order>
      <rsc_ticket id="tcl" ticket="T" rsc="cl"/>
    </constraints>
    <tags>
      <tag id="tg">
        <obj_ref id="cl"/>
        <obj_ref id="x"/>
      </tag>
    </tags>
  </configuration>
  <status/>
</cib>
