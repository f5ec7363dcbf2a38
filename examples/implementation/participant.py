"""A participant of two-phase commit, and its adapter for Faultline. Needs only the standard library."""

import json
import sys
import traceback


class Participant:
    """The code under test. Its network, disk and logger are passed in."""

    def __init__(self, stored, willing, logs_vote, send, store, log):
        self.willing, self.logs_vote = willing, logs_vote
        self.send, self.store, self.log = send, store, log
        self.vote = stored.get("vote")
        self.decision = stored.get("decision")
        if self.vote is None and stored.get("began"):
            self.log("recovery: no vote on disk, so the transaction is rolled back")
            self.decide("abort")

    @property
    def in_doubt(self):
        return self.vote == "yes" and self.decision is None

    def on_prepare(self):
        if self.vote is None:
            self.store(began=True)
            self.vote = "yes" if self.willing and self.decision is None else "no"
            # The bug: without this write, a crash makes the participant forget its promise to commit.
            if self.logs_vote:
                self.store(vote=self.vote)
            self.log(f"voting {self.vote}")
            if self.vote == "no":
                self.decide("abort")
        self.send({"type": "vote", "vote": self.vote})

    def decide(self, decision):
        if self.decision is None:
            self.decision = decision
            self.store(vote=self.vote, decision=decision)
            self.log(f"decided to {decision}")

    def on_timeout(self):
        self.send({"type": "ask"})


class Node:
    """The adapter: it turns an event into a call, and collects the effects in a reply."""

    def __init__(self, init):
        assert init["version"] == 1
        self.init, self.disk = init, init["disk"] or {}

    def step(self, event):
        self.sent, self.log = [], []
        if event["type"] == "init":
            self.start()
        elif event["type"] == "timeout":
            self.participant.on_timeout()
        elif event["message"]["type"] == "prepare":
            self.participant.on_prepare()
        else:
            self.participant.decide(event["message"]["decision"])
        p = self.participant
        state = {"vote": p.vote, "decision": p.decision, "inDoubt": p.in_doubt}
        # The state and the disk are all that the participant remembers, so the fingerprint need not add anything.
        return {"state": state, "sent": self.sent, "disk": self.disk, "log": self.log, "fingerprint": ""}

    def start(self):
        config, (coordinator,) = self.init["config"], self.init["nodes"]["coordinator"]
        self.participant = Participant(
            stored=dict(self.disk),
            willing=self.init["node"] not in config["unwilling"],
            logs_vote=config["logsVote"],
            send=lambda message: self.sent.append({"to": coordinator, "message": message}),
            store=self.disk.update,
            log=lambda line: self.log.append(line),
        )


if __name__ == "__main__":
    nodes = {}
    for line in sys.stdin:
        event = json.loads(line)
        if event["type"] == "init":
            nodes[event["node"]] = Node(event)
        try:
            reply = nodes[event["node"]].step(event)
        except Exception:
            reply = {"exception": traceback.format_exc()}
        print(json.dumps(reply, sort_keys=True), flush=True)
