// The tabs of the settings. A user sees only the tabs that their role can read.
import { h, Fragment } from "preact";
import { Heading, Tabs } from "../../parts/layout";
import { app, may } from "../../store";
import { say } from "../../words";
import { Alerts } from "./alerts";
import { Backup } from "./backup";
import { Hosts } from "./hosts";
import { Properties } from "./properties";
import { Tokens } from "./tokens";
import { Users } from "./users";

const pages = { properties: Properties, alerts: Alerts, users: Users, tokens: Tokens, hosts: Hosts, backup: Backup };
type PageName = keyof typeof pages;
const names = Object.keys(pages) as PageName[];
const isAllowed = (name: PageName) => may("admin") || name === "properties" || name === "alerts";

export function Settings() {
  const current = names.find((name) => name === app.about) ?? "properties";
  const Page = pages[current];
  return (
    <Fragment>
      <Heading title="view.settings" />
      <Tabs label="view.settings" tabs={names.filter(isAllowed).map((name) => [`settings/${name}`, `settings.${name}`])} current={`settings/${current}`} />
      {isAllowed(current) ? <Page /> : <p class="note">{say("settings.admin_only")}</p>}
    </Fragment>
  );
}
