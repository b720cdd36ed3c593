// A node for each of Maelstrom's workloads, with a goroutine for each request. Without a bug it is correct under every nemesis.
//
// usage: node WORKLOAD [BUG]
//
// This file has the messages, the services and the gossip. node.py has the same algorithms and bugs.
package main

import (
	"crypto/rand"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"sync"
	"time"
)

// Body is a body to send.
type Body map[string]any

// Received has the fields of all bodies that a node gets.
type Received struct {
	Src       string `json:"-"`
	Type      string
	MsgID     int      `json:"msg_id"`
	InReplyTo int      `json:"in_reply_to"`
	NodeID    string   `json:"node_id"`
	NodeIDs   []string `json:"node_ids"`

	Echo                              string
	Code, Ts, Message, Element, Delta int
	Key, From, To, Msg                any
	Value                             json.RawMessage
	Keys                              []string
	Offsets                           map[string]int
	Topology                          map[string][]string
	Txn                               [][3]any
	Entries                           Entries
}

// unique names a client's request.
func (r Received) unique() string { return fmt.Sprint(r.Src, "-", r.MsgID) }

// Handlers answer requests by type. A reply without a type is the request's "_ok".
type Handlers map[string]func(Received) Body

const unavailable, crash, conflict = 11, 13, 30

func refusal(code int) Body { return Body{"type": "error", "code": code} }

var (
	bug, me string
	nodes   []string

	outputLock sync.Mutex // guards the three below
	output     = json.NewEncoder(os.Stdout)
	lastID     int
	waiting    = map[int]chan Received{}
)

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func send(dest string, body Body) {
	outputLock.Lock()
	defer outputLock.Unlock()
	must(output.Encode(Body{"src": me, "dest": dest, "body": body}))
}

// ask sends a request. Its reply comes on the channel.
func ask(dest string, body Body) <-chan Received {
	reply := make(chan Received, 1)
	outputLock.Lock()
	lastID++
	body["msg_id"], waiting[lastID] = lastID, reply
	outputLock.Unlock()
	send(dest, body)
	return reply
}

func answer(handlers Handlers, request Received) {
	reply := Body{"type": request.Type + "_ok", "in_reply_to": request.MsgID}
	for name, value := range handlers[request.Type](request) {
		reply[name] = value
	}
	send(request.Src, reply)
}

// get returns the zero value for a missing key. The services always answer.
func get[T any](store, key string) (value T) {
	if reply := <-ask(store, Body{"type": "read", "key": key}); reply.Type == "read_ok" {
		must(json.Unmarshal(reply.Value, &value))
	}
	return value
}

func put(store, key string, value any) {
	<-ask(store, Body{"type": "write", "key": key, "value": value})
}

func swap(store, key string, from, to any) bool {
	if bug == "no-cas" {
		put(store, key, to)
		return true
	}
	return (<-ask(store, Body{"type": "cas", "key": key, "from": from, "to": to, "create_if_not_exists": true})).Type == "cas_ok"
}

// update applies change atomically and returns the new value.
func update[T any](store, key string, change func(T) T) T {
	for {
		from := get[T](store, key)
		if to := change(from); swap(store, key, from, to) {
			return to
		}
	}
}

// Entry is an element, a delta, or the Lamport time and the writes of a transaction.
type Entry struct {
	Number int            `json:"number"`
	Writes map[string]any `json:"writes,omitempty"`
}
type Entries map[string]Entry

// Replica is a map that only grows. An entry is written to a file, and then sent to each peer until that acknowledges it.
// Callers hold the lock, except for push.
type Replica struct {
	sync.Mutex
	entries Entries
	peers   []string
	file    *os.File
	apply   func(name string, entry Entry)
}

func openReplica(peers []string, apply func(string, Entry)) *Replica {
	path := "entries.jsonl"
	if bug == "no-disk" {
		path = os.DevNull
	}
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	must(err)
	r := &Replica{entries: Entries{}, file: file, apply: apply}
	for stored := json.NewDecoder(file); stored.More(); {
		var entries Entries
		must(stored.Decode(&entries))
		r.absorb(entries)
	}
	r.connect(peers)
	return r
}

func (r *Replica) connect(peers []string) {
	r.peers = nil
	for _, peer := range peers {
		if peer != me && !(bug == "skip-first" && peer == nodes[0]) {
			r.peers = append(r.peers, peer)
		}
	}
	r.spread(merged(r.entries), "")
}

func (r *Replica) absorb(entries Entries) {
	for name, entry := range entries {
		r.entries[name] = entry
		r.apply(name, entry)
	}
}

// store returns the entries that were new.
func (r *Replica) store(entries Entries) Entries {
	fresh := Entries{}
	for name, entry := range entries {
		if _, known := r.entries[name]; !known || bug == "not-idempotent" {
			fresh[name] = entry
		}
	}
	if len(fresh) > 0 {
		must(json.NewEncoder(r.file).Encode(fresh))
		r.absorb(fresh)
	}
	return fresh
}

func (r *Replica) spread(entries Entries, source string) {
	for _, peer := range r.peers {
		if len(entries) > 0 && peer != source {
			go push(peer, entries)
		}
	}
}

func push(peer string, entries Entries) bool {
	for {
		timeout := time.NewTimer(500 * time.Millisecond)
		select {
		case <-ask(peer, Body{"type": "gossip", "entries": entries}):
			timeout.Stop()
			return true
		case <-timeout.C:
			if bug == "no-retry" || bug == "give-up" {
				return false
			}
		}
	}
}

func (r *Replica) onGossip(request Received) Body {
	r.store(request.Entries)
	return nil
}

// locked makes a handler hold the replica's lock.
func (r *Replica) locked(handler func(Received) Body) func(Received) Body {
	return func(request Received) Body {
		r.Lock()
		defer r.Unlock()
		return handler(request)
	}
}

// merged returns a new map. Later maps win.
func merged[M ~map[string]V, V any](maps ...M) M {
	all := M{}
	for _, m := range maps {
		for key, value := range m {
			all[key] = value
		}
	}
	return all
}

func main() {
	arguments := append(os.Args, "", "")
	workload, known := workloads[arguments[1]]
	bug = arguments[2]
	bugKnown := bug == ""
	for _, name := range workload.bugs {
		bugKnown = bugKnown || name == bug
	}
	if !known || !bugKnown {
		log.Fatal("usage: node WORKLOAD [BUG]")
	}
	var firstID uint32 // random, because a reply to the process before a kill must match no request
	must(binary.Read(rand.Reader, binary.BigEndian, &firstID))
	lastID = int(firstID) << 8

	var handlers Handlers
	for input := json.NewDecoder(os.Stdin); ; {
		var message struct {
			Src  string
			Body Received
		}
		err := input.Decode(&message)
		if err == io.EOF {
			return
		}
		must(err)
		body := message.Body
		body.Src = message.Src
		switch {
		case body.InReplyTo != 0:
			outputLock.Lock()
			if reply, found := waiting[body.InReplyTo]; found {
				delete(waiting, body.InReplyTo)
				reply <- body
			}
			outputLock.Unlock()
		case body.Type == "init":
			me, nodes = body.NodeID, body.NodeIDs
			send(body.Src, Body{"type": "init_ok", "in_reply_to": body.MsgID})
			handlers = workload.start()
		case handlers != nil:
			go answer(handlers, body)
		}
	}
}
