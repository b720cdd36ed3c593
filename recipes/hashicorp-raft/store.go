// A store of registers and lists on hashicorp/raft and BoltDB. A request is a line of JSON, and reads also go through the log.
//
//	raft-store ID FOLDER ADDRESS PEER_ADDRESS PEER_ADDRESSES fast-path|main-loop
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

type request struct {
	Op, Key  string
	Value    int64
	Expected *int64
}

type reply struct {
	Result  any    `json:"result"`
	Refused string `json:"refused,omitempty"` // the request is in no log
	Unknown string `json:"unknown,omitempty"`
}

// table is the state machine. A register is a list of at most one value.
type table map[string][]int64

func (t table) Apply(entry *raft.Log) any {
	fmt.Printf("entry %d is term %d: %s\n", entry.Index, entry.Term, entry.Data)
	var asked request
	if err := json.Unmarshal(entry.Data, &asked); err != nil {
		return reply{Unknown: err.Error()}
	}
	old := t[asked.Key]
	switch asked.Op {
	case "read":
		return reply{Result: append([]int64{}, old...)}
	case "append":
		t[asked.Key] = append(old, asked.Value)
	case "write":
		t[asked.Key] = []int64{asked.Value}
	case "cas":
		if (asked.Expected == nil) != (old == nil) || old != nil && old[0] != *asked.Expected {
			return reply{Result: false}
		}
		t[asked.Key] = []int64{asked.Value}
	}
	return reply{Result: true}
}

var errNoSnapshots = errors.New("this store keeps its whole log")

func (table) Snapshot() (raft.FSMSnapshot, error) { return nil, errNoSnapshots }
func (table) Restore(io.ReadCloser) error         { return errNoSnapshots }

// printingLog prints what it has stored. In Raft, an index and a term determine the entry.
type printingLog struct{ raft.LogStore }

func (p printingLog) StoreLogs(entries []*raft.Log) error {
	if err := p.LogStore.StoreLogs(entries); err != nil {
		return err
	}
	var lines bytes.Buffer
	for _, entry := range entries {
		text := entry.Data
		if entry.Type != raft.LogCommand {
			text = []byte("no command")
		}
		fmt.Fprintf(&lines, "stores index %d of term %d: %s\n", entry.Index, entry.Term, text)
	}
	fmt.Print(&lines)
	return nil
}

// withoutFastPath ignores the library's handler for heartbeats, so they reach the main loop like all other requests.
type withoutFastPath struct{ *raft.NetworkTransport }

func (withoutFastPath) SetHeartbeatHandler(func(raft.RPC)) {}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func transportAt(address, advertised, heartbeats string) raft.Transport {
	transport := must(raft.NewTCPTransport(address, must(net.ResolveTCPAddr("tcp", advertised)), 3, time.Second, os.Stderr))
	if heartbeats == "main-loop" {
		return withoutFastPath{transport}
	}
	return transport
}

func start(id int, folder string, peers []string, transport raft.Transport) *raft.Raft {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(strconv.Itoa(id))
	config.LogLevel = "INFO"
	// A tenth of the default timeouts, so that a run has more elections.
	config.HeartbeatTimeout /= 10
	config.ElectionTimeout /= 10
	config.LeaderLeaseTimeout /= 10

	disk := must(raftboltdb.NewBoltStore(filepath.Join(folder, "raft.db")))
	if err := must(os.Open(folder)).Sync(); err != nil { // BoltDB does not sync the name of a new file
		log.Fatal(err)
	}
	snapshots := raft.NewDiscardSnapshotStore()

	var members raft.Configuration
	for i, peer := range peers {
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(strconv.Itoa(i)), Address: raft.ServerAddress(peer)})
	}
	if err := raft.BootstrapCluster(config, disk, disk, snapshots, transport, members); err != nil && err != raft.ErrCantBootstrap {
		log.Fatal(err)
	}
	return must(raft.NewRaft(config, table{}, printingLog{disk}, disk, snapshots, transport))
}

func serve(node *raft.Raft, client net.Conn) {
	defer client.Close()
	lines, replies := bufio.NewReader(client), json.NewEncoder(client)
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		var answer any
		switch future := node.Apply(bytes.TrimSpace(line), 0); future.Error() {
		case nil:
			answer = future.Response()
		case raft.ErrNotLeader:
			answer = reply{Refused: future.Error().Error()}
		default:
			answer = reply{Unknown: future.Error().Error()}
		}
		if replies.Encode(answer) != nil {
			return
		}
	}
}

func main() {
	if len(os.Args) != 7 || os.Args[6] != "fast-path" && os.Args[6] != "main-loop" {
		log.Fatal("usage: raft-store ID FOLDER ADDRESS PEER_ADDRESS PEER_ADDRESSES fast-path|main-loop")
	}
	id, peers := must(strconv.Atoi(os.Args[1])), strings.Split(os.Args[5], ",")
	node := start(id, os.Args[2], peers, transportAt(os.Args[4], peers[id], os.Args[6]))
	listener := must(net.Listen("tcp", os.Args[3]))
	for {
		go serve(node, must(listener.Accept()))
	}
}
