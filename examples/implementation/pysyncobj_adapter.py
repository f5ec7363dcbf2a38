"""Steps PySyncObj 0.3.17 with a frozen clock, and with a transport and a journal in memory."""

import json
import pickle
import sys
import traceback

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, journal, node, replicated, syncobj, transport

ROLES = ["follower", "candidate", "leader"]
DEADLINES = {"election": "raftElectionDeadline", "heartbeat": "newAppendEntriesTime"}
WITHOUT_EFFECT = (FAIL_REASON.MISSING_LEADER, FAIL_REASON.DISCARDED, FAIL_REASON.NOT_LEADER)
REGULAR_COMMAND = 0


class IdlePoller:
    def poll(self, timeout):
        pass


syncobj.monotonicTime = lambda: 1000.0
syncobj.createPoller = lambda kind: IdlePoller()


def to_json(value):
    """Commands are bytes, which JSON lacks."""
    return json.loads(json.dumps(value, default=lambda data: {"hex": data.hex()}))


def from_json(value):
    return json.loads(json.dumps(value), object_hook=lambda item: bytes.fromhex(item["hex"]) if "hex" in item else item)


class Outbox(transport.Transport):
    def __init__(self):
        super().__init__(None, None, None)
        self.sent = []

    def send(self, peer, message):
        self.sent.append({"to": peer.id, "message": to_json(message)})
        return True


class Register(SyncObj):
    value = None

    @replicated
    def execute(self, operation):
        if operation["f"] == "read":
            return self.value
        self.value = operation["value"]


class Server:
    def __init__(self, init):
        self.id = init["node"]
        self.journal = journal.MemoryJournal()
        if init["disk"] is not None:
            disk = from_json(init["disk"])
            self.journal.setCurrentTerm(disk["term"], disk["vote"])
            for entry in disk["entries"]:
                self.journal.add(*entry)
        syncobj.createJournal = lambda file: self.journal
        self.outbox = Outbox()
        peers = [node.Node(name) for name in init["nodes"]["server"] if name != self.id]
        conf = SyncObjConf(autoTick=False)
        self.register = Register(node.Node(self.id), peers, conf, nodeClass=node.Node, transport=self.outbox)
        for peer in peers:
            self.outbox._onNodeConnected(peer)
        self.voters = []
        self.done = []

    def private(self, name):
        return getattr(self.register, "_SyncObj__" + name)

    def invoke(self, operation):
        def respond(value, reason):
            if reason != FAIL_REASON.SUCCESS:
                result = {"error": f"reason {reason}", "indefinite": reason not in WITHOUT_EFFECT}
            else:
                result = {"value": value} if operation["f"] == "read" else {}
            self.done.append({"id": operation["id"], **result})

        self.register.execute(operation, callback=respond)

    def receive(self, sender, message):
        # The library only counts its votes, so the adapter notes whose message raised the count.
        count = self.private("votesCount")
        self.outbox._onMessageReceived(node.Node(sender), from_json(message))
        if self.private("votesCount") > count:
            self.voters.append(sender)

    def step(self, event):
        self.outbox.sent, self.done = [], []
        if event["type"] == "invoke":
            self.invoke(event["operation"])
        elif event["type"] == "receive":
            self.receive(event["from"], event["message"])
        elif event["type"] == "timeout":
            setattr(self.register, "_SyncObj__" + DEADLINES[event["timer"]], 0)
            if event["timer"] == "election":
                self.voters = [self.id]
        self.register.doTick(0)
        disk = {"term": self.journal.getCurrentTerm(), "vote": self.journal.getVotedForNodeId(), "entries": self.journal[:]}
        # The library keeps its peers in a set, whose order differs between processes.
        sent = sorted(self.outbox.sent, key=lambda envelope: envelope["to"])
        return {"state": self.status(), "sent": sent, "done": self.done, "disk": to_json(disk)}

    def status(self):
        """Every journal starts with a placeholder at index 1, which the model's log lacks."""
        role = ROLES[self.private("raftState")]
        return {
            "role": role,
            "term": self.private("raftCurrentTerm"),
            "vote": self.private("votedForNodeId"),
            "commit": self.private("raftCommitIndex") - 1,
            "log": [
                {"term": term, "command": pickle.loads(data[1:])[1][0] if data[0] == REGULAR_COMMAND else None}
                for data, _, term in self.journal[1:]
            ],
            "voters": self.voters if role == "candidate" else [],
            "match": {peer.id: max(index - 1, 0) for peer, index in self.private("raftMatchIndex").items()},
        }


servers = {}
for line in sys.stdin:
    event = json.loads(line)
    try:
        if event["type"] == "init":
            servers[event["node"]] = Server(event)
        reply = servers[event["node"]].step(event)
    except Exception:
        reply = {"exception": traceback.format_exc()}
    print(json.dumps(reply, sort_keys=True), flush=True)
