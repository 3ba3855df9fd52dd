"""Requests each URL 20 times a second until standard input closes. Prints the longest outage of each, in seconds, as JSON.

A request fails if it is refused, gets an error status, or has no answer within 3 seconds.

usage: client.py URL...
"""
import http.client
import json
import sys
import threading
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor

finished = threading.Event()


def longest_outage(url: str) -> float:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    longest, last_answer = 0.0, time.monotonic()
    while not finished.wait(0.05):
        try:
            opener.open(url, timeout=3).close()
            last_answer = time.monotonic()
        except (OSError, http.client.HTTPException):
            longest = max(longest, time.monotonic() - last_answer)
    return round(longest, 2)


with ThreadPoolExecutor(len(sys.argv)) as pool:
    outages = pool.map(longest_outage, sys.argv[1:])
    print("ready", flush=True)
    sys.stdin.read()
    finished.set()
    print(json.dumps(dict(zip(sys.argv[1:], outages))))
