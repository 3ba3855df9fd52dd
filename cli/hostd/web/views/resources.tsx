// All resources, with a search and a filter.
import { h, Fragment } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { Resource } from "../model";
import { Heading, Search, Segments } from "../parts/layout";
import { ResourceTable } from "../parts/resource_table";
import { canFailOver, hasProblem, matches, treesOf } from "../parts/resources";
import { app, change, may } from "../store";
import { say, type Word } from "../words";
import { openServiceForm } from "./service_form";
import { ServicePanel } from "./services";

const filters = {
  all: () => true,
  problems: (one: Resource) => hasProblem(one, app.state!) || !canFailOver(one),
  disabled: (one: Resource) => one.state === "disabled",
};
type Filter = keyof typeof filters;
const labels: [Filter, Word][] = [["all", "filter.all"], ["problems", "filter.problems"], ["disabled", "filter.disabled"]];

export function Resources() {
  const [search, setSearch] = useState("");
  const [filter, setFilter] = useState<Filter>("all");
  const all = treesOf(app.state!);
  const trees = useMemo(() => {
    const fits = (one: Resource) => filters[filter](one) && matches(search, one.id, one.inside, one.agent, one.about, ...one.nodes);
    return all.map((tree) => ({ ...tree, members: tree.members.filter(fits) })).filter((tree) => (tree.kind ? tree.members.length > 0 : fits(tree.summary)));
  }, [all, search, filter]);
  const expand = (isOpen: boolean) => change({ expanded: new Map(all.map((tree) => [tree.summary.id, isOpen])) });
  // A collapsed group must not hide what the user is looking for.
  const showMatches = () => change({ expanded: new Map() });
  return (
    <Fragment>
      <Heading title="view.resources">
        {may("admin") && <Fragment><a class="button" href="#/new">{say("act.new")}</a><button class="main" onClick={openServiceForm}>{say("service.add")}</button></Fragment>}
      </Heading>
      <ServicePanel />
      <div class="filters">
        <Search value={search} set={(value) => (setSearch(value), showMatches())} />
        <Segments label="column.state" options={labels} value={filter} set={(value) => (setFilter(value), showMatches())} />
        {all.some((tree) => tree.kind) && (
          <span class="acts">
            <button onClick={() => expand(true)}>{say("resources.expand")}</button>
            <button onClick={() => expand(false)}>{say("resources.collapse")}</button>
          </span>
        )}
      </div>
      <div class="panel"><ResourceTable filter={`${filter} ${search}`} trees={trees} expandAll={search !== "" || filter !== "all"} /></div>
    </Fragment>
  );
}
