// Name and password. Of the cluster it shows nothing but that this node is taking over, while it does.
import { h } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { call, Failure, logIn } from "../api";
import { startLive } from "../live";
import { app } from "../store";
import { languageNow, say, speak, text, type Word } from "../words";

const problems: Record<string, Word> = {
  wrong_password: "login.wrong",
  too_many: "login.many",
  no_answer: "login.silent",
};

const TAKING_OVER_EVERY_MS = 2000;

function useTakingOver() {
  const [isTakingOver, set] = useState(false);
  useEffect(() => {
    const ask = async () => {
      const about = await call<{ taking_over?: boolean }>("about", undefined, 1500).catch(() => null);
      if (about) set(about.taking_over === true);
    };
    void ask();
    const timer = setInterval(ask, TAKING_OVER_EVERY_MS);
    return () => clearInterval(timer);
  }, []);
  return isTakingOver;
}

export function Login() {
  const [failure, setFailure] = useState<Failure | null>(null);
  const [isBusy, setBusy] = useState(false);
  const user = useRef<HTMLInputElement>(null);
  const password = useRef<HTMLInputElement>(null);
  const isTakingOver = useTakingOver();
  // A later effect would take the keyboard from someone who is already in the password field.
  useLayoutEffect(() => user.current?.focus(), []);
  const send = async (event: Event) => {
    event.preventDefault();
    setBusy(true);
    setFailure(null);
    try {
      await logIn(user.current!.value, password.current!.value);
      startLive();
    } catch (error) {
      setFailure(error as Failure);
      setBusy(false);
      password.current?.select();
    }
  };
  const wait = (failure?.details as { wait?: number } | undefined)?.wait ?? "";
  const problem = failure && problems[failure.id];
  const other = languageNow() === "en" ? "es" : "en";
  return (
    <main class="login">
      <form onSubmit={send}>
        <h1><img src="/manage/icon.svg" alt="" width="28" height="28" />relevo</h1>
        {app.ended && !failure && <p class="note" role="status">{say(app.ended)}</p>}
        {isTakingOver && <p class="note warn" role="status">{say("login.taking_over")}</p>}
        {failure && <p class="note bad" role="alert">{problem ? say(problem, { wait }) : failure.message}</p>}
        {failure?.id === "wrong_password" && <p class="aside">{say("login.accounts")}</p>}
        <label>{say("login.user")}
          <input ref={user} name="user" autocomplete="username" autocapitalize="none" spellcheck={false} required />
        </label>
        <label>{say("login.password")}
          <input ref={password} name="password" type="password" autocomplete="current-password" required />
        </label>
        <button class="main" disabled={isBusy}>{say(isBusy ? "login.busy" : "login.enter")}</button>
        <button type="button" class="quiet" lang={other} title={text("bar.language")} onClick={() => speak(other)}>
          {other === "es" ? "Español" : "English"}
        </button>
      </form>
    </main>
  );
}
