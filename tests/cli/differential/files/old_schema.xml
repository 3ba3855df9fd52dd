<cib validate-with="pacemaker-3.2" crm_feature_set="3.0.9" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <primitive id="A" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="B" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="D" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="E" class="ocf" provider="pacemaker" type="Dummy"/>
      <group id="G">
        <primitive id="G1" class="ocf" provider="pacemaker" type="Dummy"/>
        <primitive id="G2" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <clone id="C-clone">
        <primitive id="C" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
      <master id="M">
        <primitive id="S" class="ocf" provider="pacemaker" type="Stateful"/>
      </master>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
