"""One clone of each kind, for the tests of the web UI and the HTTP API."""

CLONES = """pcs resource defaults update resource-stickiness=1
pcs resource create ping ocf:pacemaker:Dummy clone
pcs resource create single ocf:pacemaker:Dummy clone clone-max=1
pcs resource create worker ocf:pacemaker:Dummy clone globally-unique=true clone-max=2 clone-node-max=2
pcs resource create store ocf:pacemaker:Stateful promotable
pcs resource create lock ocf:pacemaker:Dummy --group base
pcs resource create mount ocf:pacemaker:Dummy --group base
pcs resource clone base
crm_resource --wait"""
