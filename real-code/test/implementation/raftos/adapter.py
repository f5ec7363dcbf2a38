"""The PyPI package raftos behind JSON lines. Its sockets and timers are replaced, and its files are the disk."""

import asyncio
import json
import shutil
import sys
import tempfile
import types
from pathlib import Path

import raftos
from raftos import state as raft

asyncio.futures.InvalidStateError = asyncio.InvalidStateError  # moved in Python 3.8
loop = asyncio.new_event_loop()
asyncio.set_event_loop(loop)
task_errors = []
# Discarded nodes leave pending tasks, which are reported without an exception.
loop.set_exception_handler(lambda _, context: "exception" in context and task_errors.append(context["exception"]))


def timer(_interval, callback):
    return types.SimpleNamespace(fire=callback, start=lambda: None, stop=lambda: None, reset=lambda: None)


raft.Timer = timer


def name(address):
    return address.split(":")[0] if isinstance(address, str) else address[0]


class Node:
    def __init__(self, init, folder):
        self.host, self.port, self.loop, self.folder = init["node"], 0, loop, folder
        self.cluster = [(other, 0) for other in init["nodes"]["server"] if other != self.host]
        self.cluster_count = len(self.cluster)  # as in raftos.server.Node
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        for file, content in (init["disk"] or {}).items():
            (folder / file).write_bytes(bytes.fromhex(content))

    async def send(self, data, to):
        self.sent.append({"to": name(to), "message": data})

    def broadcast(self, data):
        for to in self.cluster:
            loop.create_task(self.send(data, to))

    async def execute(self, leader, op):
        await leader.execute_command({"op": op["id"], "value": op["value"]})
        self.done.append({"id": op["id"]})

    async def step(self, event):
        self.sent, self.done = [], []
        if event["type"] == "init":
            raftos.configure({"log_path": str(self.folder)})
            self.raft = raft.State(self)
            self.raft.start()
        elif event["type"] == "timeout":
            getattr(self.raft.state, event["timer"] + "_timer").fire()
        elif event["type"] == "receive":
            self.raft.request_handler({**event["message"], "sender": (event["from"], 0)})
        elif isinstance(self.raft.state, raft.Leader):
            loop.create_task(self.execute(self.raft.state, event["operation"]))
        else:
            self.done.append({"id": event["operation"]["id"], "error": "not the leader"})
        for _ in range(4):
            await asyncio.sleep(0)
        if task_errors:
            raise task_errors.pop()

    def reply(self):
        log, storage, role = self.raft.log, self.raft.storage, type(self.raft.state).__name__.lower()
        state = {
            "role": role,
            "currentTerm": storage.term,
            "votedFor": storage.voted_for and name(storage.voted_for),
            "commitIndex": log.commit_index,
            "log": [{"term": entry["term"], **entry["command"]} for entry in log.cache],
            "matchIndex": {name(peer): index for peer, index in log.match_index.items()} if role == "leader" else {},
        }
        disk = {file.name: file.read_bytes().hex() for file in sorted(self.folder.iterdir())}
        return {"state": state, "sent": self.sent, "done": self.done, "disk": disk}


with tempfile.TemporaryDirectory() as root:
    nodes = {}
    for line in sys.stdin:
        event = json.loads(line)
        if event["type"] == "init":
            nodes[event["node"]] = Node(event, Path(root, event["node"]))
        try:
            loop.run_until_complete(nodes[event["node"]].step(event))
            reply = nodes[event["node"]].reply()
        except Exception as error:
            reply = {"exception": repr(error)}
        print(json.dumps(reply), flush=True)
