// The frame that all views share: the bar on top, and what must be seen in each of them.
import { h, Fragment } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { Bar, verdictOf } from "./bar";
import { Constraints } from "./constraints";
import { Doctor } from "./doctor";
import { Failovers } from "./failovers";
import { Fencing } from "./fencing";
import { KeyList } from "./key_list";
import { Login } from "./login";
import { Navigation } from "./navigation";
import { NewResource } from "./new";
import { Nodes } from "./nodes";
import { Overview } from "./overview";
import { Power } from "./power";
import { Preview } from "./preview";
import { ResourceView } from "./resource";
import { Resources } from "./resources";
import { ServiceLog } from "./service_log";
import { ServiceDialog } from "./services";
import { MaintenanceButton } from "./settings/properties";
import { Settings } from "./settings/settings";
import { Timeline } from "./timeline";
import { Announce } from "../parts/announce";
import { FormDialog } from "../parts/form";
import { Lost } from "../parts/lost";
import { Name, NodeName } from "../parts/names";
import { primitiveId } from "../parts/resources";
import { app, serverNow, type ViewName } from "../store";
import { clock, say, text } from "../words";

const views: Record<ViewName, () => h.JSX.Element> = {
  overview: Overview,
  resources: Resources,
  nodes: Nodes,
  constraints: Constraints,
  fencing: Fencing,
  failovers: Failovers,
  doctor: Doctor,
  settings: Settings,
  logs: ServiceLog,
  events: () => <Timeline key={app.about} />,
  resource: () => <ResourceView key={app.about} id={primitiveId(app.about)} />,
  new: () => <NewResource key={app.about} />,
};

/** While the cluster is stopped, the overview replaces these views and explains how to start it. */
const needsCluster: ViewName[] = ["resources", "nodes", "constraints", "fencing", "failovers"];

const END_SOON_S = 120;

/** Two halves of a cluster may show two truths: this is one of them. */
function Alone() {
  const { host, cluster } = app.state!;
  const since = cluster.no_quorum_since;
  return (
    <p class="note bad alone-here" role="status">
      {since > 0 ? say("page.no_quorum_since", { time: clock(since, true) }) : say("page.no_quorum")} {say("page.one_view", { host: <NodeName of={host} /> })}
    </p>
  );
}

/** After an upgrade, or when the address has gone to a host that had one, this page is an old one. */
function OtherBuild() {
  const build = app.state?.build;
  const first = useRef(build);
  first.current ??= build;
  if (build === first.current) return null;
  return <p class="note" role="status">{say("page.other_build", { build: <Name of={build ?? ""} /> })}</p>;
}

export function Page() {
  const cluster = app.state?.cluster;
  const title = cluster ? `${text(verdictOf(app.state!)[1])} · ${cluster.name}` : "relevo";
  useEffect(() => {
    document.title = title;
  }, [title]);
  // Whoever goes to another view with the keyboard goes on reading there.
  useEffect(() => {
    scrollTo(0, 0);
  }, [app.view, app.about]);
  if (app.session === undefined) return <p class="alone" role="status">{say("page.connecting")}</p>;
  if (app.session === null) return <Login />;
  const isRunning = app.state?.nodes.length !== 0;
  const View = views[needsCluster.includes(app.view) && !isRunning ? "overview" : app.view];
  const ends = app.session.watch_until;
  return (
    <Fragment>
      <Bar />
      <Navigation />
      <main id="main" data-view={app.about ? `${app.view}/${app.about}` : app.view} tabIndex={-1}>
        {ends - serverNow() < END_SOON_S && (
          <p class="note warn" role="alert">{say("page.ends", { time: clock(ends) })}</p>
        )}
        <Lost />
        <OtherBuild />
        {cluster && !cluster.quorate && isRunning && <Alone />}
        {cluster?.maintenance && <p class="note warn banner">{say("now.maintenance")}<MaintenanceButton /></p>}
        {app.state && <Announce />}
        {app.state ? <View /> : <p class="alone" role="status">{say(app.isCrowded ? "page.crowded" : "page.loading")}</p>}
      </main>
      {app.order && <Preview key={JSON.stringify(app.order)} order={app.order} />}
      {app.power && <Power {...app.power} />}
      {app.service && <ServiceDialog {...app.service} />}
      {app.form && !app.order && !app.service && <FormDialog form={app.form} />}
      {app.showKeys && <KeyList />}
    </Fragment>
  );
}
