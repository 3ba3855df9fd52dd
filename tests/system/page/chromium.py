"""A browser that a test drives: Debian's Chromium, by its own protocol over a pipe."""
import base64
import contextlib
import fcntl
import json
import os
import shutil
import subprocess
import tempfile
import time

import recorder

KEYS = {"Enter": ("Enter", 13, "\r"), "Tab": ("Tab", 9, ""), "Escape": ("Escape", 27, "")}


def spare(fd):
    """The same file under a number that the shell's redirections below do not touch."""
    high = fcntl.fcntl(fd, fcntl.F_DUPFD, 10)
    os.close(fd)
    return high


class Chromium:
    """One window. `host` is the network namespace it runs in; `key` the digest of the one certificate that it takes.

    With `validate`, the API responses that the browser has received are checked against the schema when it closes.
    """

    def __init__(self, host, key, size=(1280, 800), language="en", validate=True):
        self.validate, self.api_records = validate, set()
        self.host, self.key, self.size, self.language = host, key, size, language
        self.count, self.buffer, self.problems = 0, b"", []
        self.requests: list[str] = []
        self.sizes: dict[str, int] = {}  # the largest response from each address, in bytes over the wire
        self.address_of_request: dict[str, str] = {}

    def __enter__(self):
        self.folder = tempfile.mkdtemp(prefix="relevo-browser-")
        (their_in, our_out), (our_in, their_out) = os.pipe(), os.pipe()
        their_in, their_out = spare(their_in), spare(their_out)
        words = ["ip", "netns", "exec", self.host, "chromium", "--headless=new", "--no-sandbox", "--remote-debugging-pipe",
                 f"--user-data-dir={self.folder}", f"--ignore-certificate-errors-spki-list={self.key}", "--disable-gpu",
                 f"--lang={self.language}", f"--accept-lang={self.language}", "--disable-background-networking", "--no-first-run",
                 f"--window-size={self.size[0]},{self.size[1]}", "about:blank"]
        self.process = subprocess.Popen(["bash", "-c", f'exec "$@" 3<&{their_in} 4>&{their_out}', "-", *words],
                                        pass_fds=(their_in, their_out), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                        start_new_session=True)
        os.close(their_in)
        os.close(their_out)
        self.out, self.in_, self.session = our_out, our_in, None
        target = next(t for t in self.ask("Target.getTargets")["targetInfos"] if t["type"] == "page")
        self.attach(target["targetId"])
        self.resize(*self.size)
        return self

    def __exit__(self, error_type, *_):
        try:
            self.ask("Browser.close")
            self.process.wait(timeout=10)
        except (OSError, AssertionError, subprocess.TimeoutExpired):
            os.killpg(self.process.pid, 9)
            self.process.wait()
        os.close(self.out)
        os.close(self.in_)
        shutil.rmtree(self.folder, ignore_errors=True)
        if self.validate and error_type is None:
            recorder.validate(self.api_records)

    def attach(self, target: str) -> None:
        """Sends the following commands to this tab, and subscribes to its events."""
        self.session = self.ask("Target.attachToTarget", targetId=target, flatten=True)["sessionId"]
        for domain in ("Page", "Runtime", "Log", "Network"):
            self.ask(f"{domain}.enable")
        if self.validate:
            self.ask("Runtime.addBinding", name=recorder.BINDING)
            self.ask("Page.addScriptToEvaluateOnNewDocument", source=recorder.SCRIPT)

    def ask(self, method, **words):
        self.count += 1
        message = {"id": self.count, "method": method, "params": words}
        if self.session:
            message["sessionId"] = self.session
        os.write(self.out, json.dumps(message).encode() + b"\0")
        while True:
            answer = self.receive()
            if answer.get("id") == self.count:
                assert "error" not in answer, f"{method}: {answer['error']}"
                return answer["result"]

    def receive(self):
        while b"\0" not in self.buffer:
            part = os.read(self.in_, 1 << 16)
            assert part, "the browser has ended"
            self.buffer += part
        text, self.buffer = self.buffer.split(b"\0", 1)
        message = json.loads(text)
        if message.get("method") == "Runtime.bindingCalled":
            self.api_records.add(message["params"]["payload"])
        if message.get("method") == "Runtime.exceptionThrown":
            self.problems.append(message["params"]["exceptionDetails"].get("exception", {}).get("description", "an exception"))
        if message.get("method") == "Log.entryAdded" and message["params"]["entry"]["source"] == "security":
            self.problems.append(message["params"]["entry"]["text"])
        if message.get("method") == "Network.requestWillBeSent":
            self.requests.append(message["params"]["request"]["url"])
            self.address_of_request[message["params"]["requestId"]] = self.requests[-1]
        if message.get("method") == "Network.loadingFinished":
            address = self.address_of_request.get(message["params"]["requestId"], "")
            self.sizes[address] = max(self.sizes.get(address, 0), int(message["params"]["encodedDataLength"]))
        return message

    def resize(self, width, height):
        """A narrow window is one of a phone, which is touched."""
        is_phone = width < 600
        self.ask("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=is_phone)
        self.ask("Emulation.setTouchEmulationEnabled", enabled=is_phone)

    def prefer(self, colours):
        """As if the system was `light` or `dark`."""
        self.ask("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": colours}])

    @contextlib.contextmanager
    def other_tab(self, address):
        """Another tab of the same browser takes the place of this one for a while."""
        first, self.session = self.session, None
        target = self.ask("Target.createTarget", url="about:blank")["targetId"]
        self.attach(target)
        self.go(address)
        yield
        self.session = None
        self.ask("Target.closeTarget", targetId=target)
        self.session = first

    def go(self, address):
        self.ask("Page.navigate", url=address)

    def reload(self):
        """Ends when the new document is there."""
        self.run("window.isOld = true")
        self.ask("Page.reload")
        end = time.monotonic() + 20
        while True:
            answer = None
            with contextlib.suppress(AssertionError):  # between two documents there is nobody to ask
                answer = self.run("!window.isOld && document.readyState === 'complete'")
            if answer:
                return
            assert time.monotonic() < end, "the page does not come back after a reload"
            time.sleep(0.05)

    def run(self, script):
        """The value of an expression in the page."""
        answer = self.ask("Runtime.evaluate", expression=script, returnByValue=True, awaitPromise=True)
        assert "exceptionDetails" not in answer, f"{script}: {answer['exceptionDetails']}"
        return answer["result"].get("value")

    def text(self, selector="body"):
        return self.run(f"document.querySelector({json.dumps(selector)})?.innerText ?? ''")

    def wait(self, what, script, limit=20.0):
        """Until an expression is true."""
        end = time.monotonic() + limit
        while True:
            if self.run(f"!!({script})"):
                return
            assert time.monotonic() < end, f"not within {limit} s: {what}\nthe page says: {self.text()[:2000]}"
            time.sleep(0.05)

    def wait_text(self, text, selector="body", limit=20.0):
        quoted = json.dumps(selector)
        self.wait(f"'{text}' in {selector}", f"(document.querySelector({quoted})?.innerText ?? '').includes({json.dumps(text)})", limit)

    def focus(self, selector):
        """What is typed next goes there. A sheet takes the keyboard a moment after it has come."""
        field = f"document.querySelector({json.dumps(selector)})"
        self.wait(f"{selector} to have the keyboard", f"({field}?.focus(), {field} && document.activeElement === {field})")

    def type(self, text):
        self.ask("Input.insertText", text=text)

    def press(self, key):
        name, code, text = KEYS.get(key, (key, ord(key.upper()[0]), key))
        words = {"key": name, "windowsVirtualKeyCode": code}
        self.ask("Input.dispatchKeyEvent", type="keyDown" if text else "rawKeyDown", **words, **({"text": text} if text else {}))
        self.ask("Input.dispatchKeyEvent", type="keyUp", **words)

    def tab_to(self, selector):
        """Goes there with the Tab key alone."""
        self.wait(f"{selector} to go to", f"document.querySelector({json.dumps(selector + ':not(:disabled)')})")
        for _ in range(100):
            if self.run(f"document.activeElement === document.querySelector({json.dumps(selector)})"):
                return
            self.press("Tab")
        raise AssertionError(f"the Tab key does not lead to {selector}")

    def click(self, selector):
        """Finds and clicks the element in one step, because a live update can remove or disable it between two steps."""
        self.wait(f"{selector} to click on", f"((one) => (one?.click(), one))(document.querySelector({json.dumps(selector + ':not(:disabled)')}))")

    def fill(self, selector: str, value: str) -> None:
        """Replaces the value of a text field, or selects an option. This is one step, because the page can move the focus between two."""
        self.wait(f"{selector} to fill", f"""((field) => {{
          field?.focus();
          if (!field || document.activeElement !== field) return false;
          field.value = {json.dumps(value)};
          for (const name of ['input', 'change']) field.dispatchEvent(new Event(name, {{bubbles: true}}));
          return true;
        }})(document.querySelector({json.dumps(selector)}))""")

    def click_text(self, label: str, within: str = "main") -> None:
        """Clicks the first enabled button that has this label."""
        button = f"[...document.querySelectorAll({json.dumps(within + ' button:enabled')})].find((one) => one.innerText === {json.dumps(label)})"
        self.wait(f"the button '{label}' in {within}", f"((button) => (button?.click(), button))({button})")

    def choose_file(self, selector: str, path: str) -> None:
        field = self.ask("Runtime.evaluate", expression=f"document.querySelector({json.dumps(selector)})")["result"]
        self.ask("DOM.setFileInputFiles", files=[path], objectId=field["objectId"])

    def picture(self, path):
        data = self.ask("Page.captureScreenshot", format=os.path.splitext(path)[1][1:], quality=80)["data"]
        with open(path, "wb") as file:
            file.write(base64.b64decode(data))
