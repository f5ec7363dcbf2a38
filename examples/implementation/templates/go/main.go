// An adapter in Go: go build -o adapter, then jsonLines('./adapter'). Replace the replicated register with your own code.
package main

import (
	"encoding/json"
	"fmt"
	"os"
)

type object = map[string]any

type event struct {
	Type, Node    string
	Version, Disk int
	Nodes         struct{ Replica []string }
	Message       struct{ Value int }
	Operation     struct {
		ID    string
		Value int
	}
}

type node struct {
	replicas []string
	value    int
}

func (n *node) step(e event) (reply object) {
	defer func() {
		if problem := recover(); problem != nil {
			reply = object{"exception": fmt.Sprint(problem)}
		}
	}()
	var sent, done []object
	switch e.Type {
	case "init":
		if e.Version != 1 {
			panic("unknown version of the adapter protocol")
		}
		n.replicas, n.value = e.Nodes.Replica, e.Disk
	case "invoke":
		n.value = max(n.value, e.Operation.Value)
		done = append(done, object{"id": e.Operation.ID})
	case "receive":
		n.value = max(n.value, e.Message.Value)
	case "timeout":
		for _, to := range n.replicas {
			if to != e.Node {
				sent = append(sent, object{"to": to, "message": object{"type": "gossip", "value": n.value}})
			}
		}
	}
	return object{"state": object{"value": n.value}, "sent": sent, "done": done, "disk": n.value}
}

func main() {
	nodes, in, out := map[string]*node{}, json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for in.More() {
		var e event
		if err := in.Decode(&e); err != nil {
			panic(err)
		}
		if e.Type == "init" {
			nodes[e.Node] = &node{}
		}
		out.Encode(nodes[e.Node].step(e))
	}
}
