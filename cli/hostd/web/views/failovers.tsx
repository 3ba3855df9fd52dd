// The second tab of the events: where the resources ran, and each failover with its phases.
import { h, Fragment } from "preact";
import { useMemo, useState } from "preact/hooks";
import { FailoverPanel } from "../charts/failovers";
import { PlacementPanel, usePlacement } from "../charts/placement";
import { Search } from "../parts/layout";
import { matches, resourcesById } from "../parts/resources";
import { app } from "../store";
import { EventsHeading } from "./timeline";

export function Failovers() {
  const [search, setSearch] = useState("");
  const placement = usePlacement();
  const state = app.state!;
  const includes = (id: string) => matches(search, id, resourcesById(state).get(id)?.inside ?? "");
  const resources = useMemo(() => state.resources.filter((one) => includes(one.id)), [state.resources, search]);
  return (
    <Fragment>
      <EventsHeading />
      <div class="filters"><Search value={search} set={setSearch} /></div>
      <PlacementPanel query={placement} resources={resources} pageSize={15} />
      <FailoverPanel query={placement} includes={includes} pageSize={25} />
    </Fragment>
  );
}
