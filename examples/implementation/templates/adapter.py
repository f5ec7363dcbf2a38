"""An adapter in Python: jsonLines('python3', ['adapter.py']). Replace the replicated register with your own code."""

import json
import sys
import traceback


class Node:
    def __init__(self, init):
        assert init["version"] == 1
        self.peers = [node for nodes in init["nodes"].values() for node in nodes if node != init["node"]]
        self.value = init["disk"] or 0

    def step(self, event):
        sent, done = [], []
        if event["type"] == "invoke":
            self.value = max(self.value, event["operation"]["value"])
            done.append({"id": event["operation"]["id"]})
        elif event["type"] == "receive":
            self.value = max(self.value, event["message"]["value"])
        elif event["type"] == "timeout":
            sent = [{"to": to, "message": {"type": "gossip", "value": self.value}} for to in self.peers]
        return {"state": {"value": self.value}, "sent": sent, "done": done, "disk": self.value}


nodes = {}
for line in sys.stdin:
    event = json.loads(line)
    try:
        if event["type"] == "init":
            nodes[event["node"]] = Node(event)
        reply = nodes[event["node"]].step(event)
    except Exception:
        reply = {"exception": traceback.format_exc()}
    print(json.dumps(reply), flush=True)
