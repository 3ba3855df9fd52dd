// Text that others wrote, such as names of nodes and resources. Always text, never markup.
import { h, Fragment } from "preact";
import type { ComponentChildren } from "preact";
import { primitiveId, resourcesById } from "./resources";
import { app } from "../store";
import { byName, say, seconds, visible } from "../words";

export const Name = ({ of }: { of: string }) => <bdi class="name">{visible(of)}</bdi>;

export const shortName = (node: string) => visible(app.state?.nodes.find((one) => one.name === node)?.short ?? node);

/** A node by the first part of its name, where that is enough. */
export const NodeName = ({ of }: { of: string }) => <bdi class="name" title={of}>{shortName(of)}</bdi>;

/** Lists nodes in alphabetical order, each of them once. */
export const NodeList = ({ of }: { of: string[] }) => <Fragment>{joined([...new Set(of)].sort(byName).map((node) => <NodeName of={node} />))}</Fragment>;

export const ResourceLink = ({ of }: { of: string }) => <a class="resource" href={`#/resource/${encodeURIComponent(primitiveId(of))}`}><Name of={of} /></a>;

/** A resource by its name, and the way to it while it is there. */
export const ResourceName = ({ of }: { of: string }) =>
  app.state && resourcesById(app.state).has(primitiveId(of)) ? <ResourceLink of={of} /> : <Name of={of} />;

export const joined = (parts: ComponentChildren[]): ComponentChildren =>
  parts.map((part, index) => (index ? [", ", part] : part));

/** What agents and programs say: English, mostly, whatever the language of the page. */
export const English = ({ text }: { text: string }) => <span lang="en" dir="auto">{visible(text)}</span>;

export const About = ({ ms }: { ms: number }) => <span>{say("about.without", { time: seconds(ms) })}</span>;
