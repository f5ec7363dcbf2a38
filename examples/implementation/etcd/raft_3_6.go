//go:build !v3_1

package main

import (
	"io"
	"log"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

type (
	Entry     = raftpb.Entry
	HardState = raftpb.HardState
	Message   = raftpb.Message
	RawNode   = raft.RawNode
	ReadState = raft.ReadState
)

// storage has fixed members, so that the log starts empty, as the model's does.
type storage struct {
	*raft.MemoryStorage
	members []uint64
}

func newStorage(size int) storage {
	s := storage{MemoryStorage: raft.NewMemoryStorage()}
	for id := range uint64(size) {
		s.members = append(s.members, id+1)
	}
	return s
}

func (s storage) InitialState() (HardState, raftpb.ConfState, error) {
	hard, _, err := s.MemoryStorage.InitialState()
	return hard, raftpb.ConfState{Voters: s.members}, err
}

// The checker starts elections, so ticks never reach the election timeout.
func newRawNode(id uint64, s storage, lines io.Writer) *RawNode {
	raw, err := raft.NewRawNode(&raft.Config{
		ID: id, Storage: s, ElectionTick: 1 << 20, HeartbeatTick: 1, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 16,
		Logger: &raft.DefaultLogger{Logger: log.New(lines, "", 0)},
	})
	check(err)
	return raw
}
