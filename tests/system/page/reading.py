"""Whether everybody can read and use the page: colours, sizes, keyboard, language; and text of others that stays text."""
import json
import os

from chromium import Chromium
from kit import ADDRESS, PASSWORD
from labkit import expect
from rules import read_words
from skips import skip_part

VIEWS = ("overview", "nodes", "events", "resource/VIP", "new")
SUBMIT = "dialog footer .main"
MARKUP = "<img src=x onerror=document.title=1>"
WEB = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../cli/hostd/web")

# What is hard to read, has no name, is too small to hit, sticks out of the window, or has the keyboard while a bar hides it.
BARRIERS = """(() => {
  const parts = (colour) => (colour.match(/[\\d.]+/g) ?? [0, 0, 0, 0]).map(Number);
  const onTop = ([r, g, b, a = 1], below) => [r, g, b].map((part, i) => part * a + below[i] * (1 - a));
  const ground = (element) => element ? onTop(parts(getComputedStyle(element).backgroundColor), ground(element.parentElement)) : [255, 255, 255];
  const light = (colour) => colour.map((part) => part / 255).map((part) => part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4)
    .reduce((sum, part, i) => sum + part * [0.2126, 0.7152, 0.0722][i], 0);
  const contrast = (a, b) => (Math.max(light(a), light(b)) + 0.05) / (Math.min(light(a), light(b)) + 0.05);
  const clear = (element) => element ? Number(getComputedStyle(element).opacity) * clear(element.parentElement) : 1;
  const least = matchMedia('(pointer: coarse)').matches ? 44 : 24;
  const found = [], walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = walker.currentNode.data.trim(), element = walker.currentNode.parentElement;
    if (!text || !element.checkVisibility() || element.closest(':disabled, .unseen, noscript')) continue;
    const below = ground(element), ratio = contrast(onTop([...parts(getComputedStyle(element).color).slice(0, 3), clear(element)], below), below);
    if (ratio < 4.5) found.push(`contrast ${ratio.toFixed(1)}: ${text.slice(0, 40)}`);
  }
  for (const one of document.querySelectorAll('button, input, select, summary, a.button, nav a')) {
    if (!one.checkVisibility()) continue;
    const name = one.innerText?.trim() || one.ariaLabel || one.title || [...(one.labels ?? [])].map((label) => label.innerText).join('');
    const { width, height } = one.getBoundingClientRect();
    if (!name) found.push(`no name: ${one.outerHTML.slice(0, 80)}`);
    if (!one.matches('[type=radio], [type=checkbox]') && Math.min(width, height) < least - 0.5) found.push(`too small: ${name} ${width} ${height}`);
  }
  if (document.documentElement.scrollWidth > innerWidth) found.push(`wider than the window: ${document.documentElement.scrollWidth}`);
  const before = document.activeElement, bar = document.querySelector('.bar');
  if (!bar || document.querySelector('dialog')) return found;
  scrollTo(0, document.body.scrollHeight);
  for (const one of [...document.querySelectorAll('main a, main button, main input, main select')].reverse()) {
    if (one.disabled || !one.checkVisibility()) continue;
    one.focus();
    const above = [bar, one.closest('tbody')?.previousSibling?.querySelector('th')].map((cover) => cover?.getBoundingClientRect().bottom ?? 0);
    if (one.getBoundingClientRect().top < Math.max(...above) - 1) found.push(`under a bar: ${one.outerHTML.slice(0, 80)}`);
  }
  before?.focus?.();
  scrollTo(0, 0);
  return found; })()"""


def look(browser, name):
    """The barriers that a program can find."""
    found = browser.run(BARRIERS)
    if axe := os.environ.get("RELEVO_AXE"):
        if not browser.run("!!window.axe"):
            browser.run(open(axe, encoding="utf-8").read() + ";0")
        found += browser.run("axe.run({rules: {'target-size': {enabled: true}}, resultTypes: ['violations']})"
                             ".then((r) => r.violations.map((v) => v.id + ': ' + v.nodes[0].html))")
    else:
        skip_part("axe-core is missing: run 'make web-packages' and set RELEVO_AXE")
    assert not found, f"13: {name}: {found}"


# What a view must show before a test continues, in addition to its heading.
READY = {"overview": ".resources tbody tr", "events": ".timeline tbody tr", "resource": "main:has(.why) .field"}


def go(browser, view):
    browser.run(f"location.hash = '#/{view}'")
    browser.wait(f"the view {view}", f"""document.querySelector('main[data-view="{view}"]:not(:has([aria-busy])) h1')
      && document.querySelector('{READY.get(view.split('/')[0], 'main')}')""", 40)


def confirm(browser: Chromium, command: str) -> None:
    """Applies the change in the preview, which must show this equivalent command."""
    browser.wait_text(command, "dialog .same")
    browser.click(SUBMIT)
    browser.wait(f"'{command}' to finish", "document.querySelector('dialog .outcome .good')", 30)
    browser.click(SUBMIT)
    browser.wait("the dialog to close", "!document.querySelector('dialog')")


def set_hidden(browser: Chromium, is_hidden: bool) -> None:
    """Hides or shows the tab. A hidden tab closes its stream at once, instead of after 30 seconds."""
    turn = """((isHidden) => {
      const real = window.setTimeout;
      window.setTimeout = (then) => real(then, 0);
      Object.defineProperty(document, 'hidden', {value: isHidden, configurable: true});
      document.dispatchEvent(new Event('visibilitychange'));
      window.setTimeout = real; })"""
    browser.run(f"{turn}({json.dumps(is_hidden)})")


def picture(browser, name):
    """As it is now, where somebody wants to look."""
    if folder := os.environ.get("RELEVO_PICTURES"):
        browser.picture(os.path.join(folder, f"page-{name}.webp"))


def works_by_keyboard(browser, node):
    """Standby, and back to work; the login was typed, too."""
    go(browser, "nodes")
    button = f"[data-node='{node}.example.com'] button"
    for state in ("standby", "online"):
        browser.tab_to(button)
        browser.press("Enter")
        browser.tab_to("dialog footer .main")
        browser.press("Enter")
        browser.wait("the change to be done", "document.querySelector('dialog .outcome .good')", 30)
        browser.tab_to("dialog footer .main")
        browser.press("Enter")
        browser.wait_text(state, f"[data-node='{node}.example.com']")


def has_keys(browser):
    """Each of them, and none changes anything without the preview."""
    for keys, what in (("gn", "document.querySelector('.tiles')"), ("j", "document.activeElement.matches('[data-row]')"),
                       ("m", "document.querySelector('dialog .choice')"), ("c", "document.querySelector('dialog .same')?.innerText.includes('cleanup')"),
                       ("s", "document.querySelector('dialog .same')?.innerText.includes('standby')"), ("?", "document.querySelector('dialog .keylist')"),
                       ("w", "location.hash.startsWith('#/resource/')"), ("gr", "location.hash === '#/resources'"),
                       ("gc", "location.hash === '#/constraints'"), ("gf", "location.hash === '#/fencing'"),
                       ("gs", "location.hash === '#/settings'"), ("gm", "document.querySelector('.board')"),
                       ("gt", "document.querySelector('.timeline')"), ("/", "document.activeElement.type === 'search'")):
        for key in keys:
            browser.press(key)
        browser.wait(f"what '{keys}' is for", what)
        if browser.run("!!document.querySelector('dialog')"):
            browser.wait("the sheet to have the keyboard", "document.querySelector('dialog').contains(document.activeElement)")
            browser.press("Escape")
            browser.wait("the sheet to close", "!document.querySelector('dialog')")


def shows_text_as_text(lab, browser):
    """In an agent's reason, a parameter, a description, an attribute of a node, a command, and at the login."""
    lab.sh("nodo1", "pcs", "node", "attribute", "nodo1", f"note={MARKUP}")
    lab.sh("nodo1", "pcs", "resource", "create", "tricky", "ocf:heartbeat:IPaddr2", f"ip={MARKUP}", "meta", f"description={MARKUP}", "--force")
    for view in ("overview", "resources", "events", "resource/tricky"):
        go(browser, view)
        browser.wait_text(MARKUP, "main")
    browser.wait("the value in its field", f"document.getElementById('field-ip')?.value === {json.dumps(MARKUP)}")
    browser.run("document.getElementById('field-ip').select()")
    browser.type(f"{MARKUP}2")
    browser.tab_to("main form .main")
    browser.press("Enter")
    browser.wait_text(f"{MARKUP}2", "#field-ip-about")
    expect(browser.run("document.querySelectorAll('[onerror]').length === 0 && document.title !== '1'"),
           "8: markup is seen as it was typed in five views, and nothing of it runs")
    lab.sh("nodo1", "pcs", "resource", "delete", "tricky")


def log_in(browser, address=ADDRESS):
    browser.go(f"{address}/")
    browser.wait("the login page", "document.activeElement?.name === 'user'")
    expect(browser.run("location.pathname") == "/manage", "1: the bare address leads to /manage")
    look(browser, "login")
    browser.type(MARKUP)
    browser.press("Tab")
    browser.type(PASSWORD)
    browser.press("Enter")
    browser.wait("a refusal", "document.querySelector('.login [role=alert]')")
    expect(browser.run("document.querySelectorAll('[onerror]').length") == 0, "8: markup as a name is no markup")
    browser.run("document.querySelector('[name=user]').select()")
    browser.type("hacluster")
    browser.press("Tab")
    browser.type(PASSWORD)
    browser.press("Enter")
    browser.wait("the first resource", "document.querySelector('.resources tbody tr')")


def english_left(browser):
    """Texts of the English file that are seen although the Spanish one has others."""
    english, spanish = (read_words(WEB, name) for name in ("en", "es"))
    seen = set(browser.run("""(() => {
      const texts = [], walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      while (walker.nextNode())
        if (!walker.currentNode.parentElement.closest('[lang=en], noscript, script, bdi')) texts.push(walker.currentNode.data.trim());
      return texts; })()"""))
    return sorted(text for key, text in english.items() if text in seen and spanish[key] != text and text not in spanish.values())


def speaks_spanish(browser):
    agent = browser.run("navigator.userAgent")
    browser.ask("Emulation.setUserAgentOverride", userAgent=agent, acceptLanguage="es")
    browser.reload()
    browser.wait("Spanish, as the browser has it", "document.documentElement.lang === 'es'")
    for view in VIEWS:
        go(browser, view)
        left = english_left(browser)
        expect(left == [], f"14: {view} is Spanish throughout {left or ''}")
    go(browser, "events")
    for told in ("falló en", "stonith-enabled se estableció en false (antes true)"):
        browser.wait_text(told, ".timeline")
    browser.click("button[lang=en]")
    browser.reload()
    browser.wait("the choice to outlive a reload", "document.querySelector('main h1') && document.documentElement.lang === 'en'")
