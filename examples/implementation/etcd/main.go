// An adapter for etcd's raft package: one RawNode per node, which replicates a register.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
)

type command struct {
	ID    string          `json:"id"`
	F     string          `json:"f"`
	Value json.RawMessage `json:"value,omitempty"`
}

// Data is the encoded message. The other fields are for diagrams.
type message struct {
	Type    string `json:"type"`
	Term    uint64 `json:"term,omitempty"`
	Index   uint64 `json:"index,omitempty"`
	Entries int    `json:"entries,omitempty"`
	Commit  uint64 `json:"commit,omitempty"`
	Reject  bool   `json:"reject,omitempty"`
	Data    []byte `json:"data"`
}

type disk struct {
	Term, Vote, Commit uint64
	Entries            [][]byte
}

type event struct {
	Type, Node, Timer string
	Version           int
	Nodes             struct{ Server []string }
	Config            struct{ Reads string }
	Disk              *disk
	Operation         command
	Message           struct{ Data []byte }
}

type envelope struct {
	To      string  `json:"to"`
	Message message `json:"message"`
}

type response struct {
	ID    string          `json:"id"`
	Value json.RawMessage `json:"value,omitempty"`
	Error string          `json:"error,omitempty"`
}

type entry struct {
	Term    uint64          `json:"term"`
	Command json.RawMessage `json:"command,omitempty"`
}

// Servers are numbered from 1, and 0 stands for none.
type status struct {
	Role   string   `json:"role"`
	Term   uint64   `json:"term"`
	Vote   uint64   `json:"vote"`
	Commit uint64   `json:"commit"`
	Log    []entry  `json:"log"`
	Votes  []uint64 `json:"votes"`
	Match  []uint64 `json:"match"`
}

type reply struct {
	State     *status    `json:"state,omitempty"`
	Sent      []envelope `json:"sent,omitempty"`
	Done      []response `json:"done,omitempty"`
	Disk      *disk      `json:"disk,omitempty"`
	Log       []string   `json:"log,omitempty"`
	Exception string     `json:"exception,omitempty"`
}

type node struct {
	id            uint64
	servers       []string
	usesReadIndex bool
	raw           *RawNode
	storage       storage
	disk          disk
	status        status
	applied       uint64
	register      json.RawMessage
	proposed      map[string]bool
	reads         []ReadState
	reply         reply
}

// Write receives the lines of etcd's logger.
func (n *node) Write(line []byte) (int, error) {
	n.reply.Log = append(n.reply.Log, string(line[:len(line)-1]))
	return len(line), nil
}

func (n *node) start(e event) {
	if e.Version != 1 {
		panic("unknown version of the adapter protocol")
	}
	n.servers, n.usesReadIndex = e.Nodes.Server, e.Config.Reads == "read-index"
	n.id = uint64(slices.Index(n.servers, e.Node) + 1)
	n.register, n.proposed = json.RawMessage("null"), map[string]bool{}
	n.status = status{Log: []entry{}, Votes: []uint64{}}
	n.storage = newStorage(len(n.servers))
	if e.Disk != nil {
		entries := make([]Entry, len(e.Disk.Entries))
		for i, data := range e.Disk.Entries {
			check(entries[i].Unmarshal(data))
		}
		n.persist(HardState{Term: e.Disk.Term, Vote: e.Disk.Vote, Commit: e.Disk.Commit}, entries)
	}
	n.raw = newRawNode(n.id, n.storage, n)
}

func (n *node) persist(hard HardState, entries []Entry) {
	if hard.Term > 0 {
		check(n.storage.SetHardState(hard))
		n.disk.Term, n.disk.Vote, n.disk.Commit = hard.Term, hard.Vote, hard.Commit
		n.reply.Disk = &n.disk
	}
	check(n.storage.Append(entries))
	for _, each := range entries {
		data, _ := each.Marshal()
		n.disk.Entries = append(n.disk.Entries[:each.Index-1], data)
		n.status.Log = append(n.status.Log[:each.Index-1], entry{each.Term, each.Data})
		n.reply.Disk = &n.disk
	}
}

func (n *node) invoke(op command) {
	if n.status.Role != "leader" {
		n.reply.Done = append(n.reply.Done, response{ID: op.ID, Error: "not the leader"})
	} else if op.F == "read" && n.usesReadIndex {
		n.raw.ReadIndex([]byte(op.ID))
	} else {
		data, _ := json.Marshal(op)
		n.proposed[op.ID] = true
		check(n.raw.Propose(data))
	}
}

func (n *node) receive(data []byte) {
	var m Message
	check(m.Unmarshal(data))
	// etcd keeps its tally private. It is reported only so that an explanation can name the voters.
	isVote := m.Type.String() == "MsgVoteResp" && !m.Reject && m.Term == n.status.Term
	if isVote && !slices.Contains(n.status.Votes, m.From) {
		n.status.Votes = append(n.status.Votes, m.From)
	}
	check(n.raw.Step(m))
}

// drain is the loop that every user of the package writes: persist, send, apply.
func (n *node) drain() {
	for n.raw.HasReady() {
		ready := n.raw.Ready()
		n.persist(ready.HardState, ready.Entries)
		for _, m := range ready.Messages {
			data, _ := m.Marshal()
			shown := message{m.Type.String(), m.Term, m.Index, len(m.Entries), m.Commit, m.Reject, data}
			n.reply.Sent = append(n.reply.Sent, envelope{n.servers[m.To-1], shown})
		}
		for _, each := range ready.CommittedEntries {
			n.apply(each)
		}
		n.reads = append(n.reads, ready.ReadStates...)
		n.raw.Advance(ready)
	}
	for ; len(n.reads) > 0 && n.reads[0].Index <= n.applied; n.reads = n.reads[1:] {
		n.reply.Done = append(n.reply.Done, response{ID: string(n.reads[0].RequestCtx), Value: n.register})
	}
	// Version 3.1.0 sends in the iteration order of a map.
	slices.SortStableFunc(n.reply.Sent, func(a, b envelope) int {
		return slices.Index(n.servers, a.To) - slices.Index(n.servers, b.To)
	})
}

func (n *node) apply(committed Entry) {
	n.applied = committed.Index
	if len(committed.Data) == 0 {
		return
	}
	var op command
	check(json.Unmarshal(committed.Data, &op))
	if op.F == "write" {
		n.register = op.Value
	}
	if n.proposed[op.ID] {
		n.reply.Done = append(n.reply.Done, response{ID: op.ID, Value: n.register})
	}
}

var roles = []string{"follower", "candidate", "leader", "pre-candidate"}

func (n *node) report() {
	real, s := n.raw.Status(), &n.status
	if s.Role = roles[real.RaftState]; s.Role != "candidate" {
		s.Votes = s.Votes[:0]
	} else if real.Term != s.Term {
		s.Votes = append(s.Votes[:0], n.id)
	}
	s.Term, s.Vote, s.Commit, s.Match = real.Term, real.Vote, real.Commit, make([]uint64, len(real.Progress))
	for id, progress := range real.Progress {
		s.Match[id-1] = progress.Match
	}
	n.reply.State = s
}

func (n *node) step(e event) (result reply) {
	defer func() {
		if problem := recover(); problem != nil {
			result = reply{Exception: fmt.Sprint("panic: ", problem), Log: n.reply.Log}
		}
	}()
	n.reply = reply{}
	switch {
	case e.Type == "init":
		n.start(e)
	case e.Type == "invoke":
		n.invoke(e.Operation)
	case e.Type == "receive":
		n.receive(e.Message.Data)
	case e.Timer == "election":
		check(n.raw.Campaign())
	default:
		n.raw.Tick()
	}
	n.drain()
	n.report()
	return n.reply
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

var (
	stdin  io.Reader = os.Stdin
	stdout io.Writer = os.Stdout
)

func main() {
	// The work is sequential and its garbage short-lived, so further threads and collections only cost time.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(400)
	nodes, in, out := map[string]*node{}, bufio.NewReader(stdin), bufio.NewWriter(stdout)
	encoder := json.NewEncoder(out)
	for {
		line, err := in.ReadBytes('\n')
		if err != nil {
			return
		}
		var e event
		check(json.Unmarshal(line, &e))
		if e.Type == "init" {
			nodes[e.Node] = &node{}
		}
		check(encoder.Encode(nodes[e.Node].step(e)))
		// A replay arrives as many lines at once.
		if in.Buffered() == 0 {
			check(out.Flush())
		}
	}
}
