// The workloads and their planted bugs. cases.txt says what catches each bug.

package main

import (
	"fmt"
	"sync"
	"time"
)

var workloads = map[string]struct {
	start func() Handlers
	bugs  []string
}{
	"echo":            {echo, []string{"truncate"}},
	"unique-ids":      {uniqueIDs, []string{"no-disk", "wall-clock"}},
	"broadcast":       {broadcast, []string{"no-retry", "no-disk", "skip-first"}},
	"g-set":           {gSet, []string{"no-retry", "no-disk", "skip-first"}},
	"g-counter":       {gCounter, []string{"no-cas", "stale-read"}},
	"pn-counter":      {pnCounter, []string{"not-idempotent", "give-up"}},
	"lin-kv":          {linKV, []string{"seq-kv", "lease"}},
	"txn-list-append": {listAppend, []string{"no-cas", "trust-lww", "no-isolation", "drop-steps"}},
	"txn-rw-register": {rwRegister, []string{"no-isolation", "drop-steps"}},
	"kafka":           {kafka, []string{"no-cas", "poll-skips"}},
}

func echo() Handlers {
	return Handlers{"echo": func(request Received) Body {
		if bug == "truncate" {
			return Body{"echo": fmt.Sprintf("%.14s", request.Echo)}
		}
		return Body{"echo": request.Echo}
	}}
}

func uniqueIDs() Handlers {
	var lock sync.Mutex
	var second, count int64
	return Handlers{"generate": func(Received) Body {
		if bug == "" {
			return Body{"id": (<-ask("lin-tso", Body{"type": "ts"})).Ts}
		}
		lock.Lock()
		defer lock.Unlock()
		if now := time.Now().Unix(); bug == "wall-clock" && now != second {
			second, count = now, 0
		}
		count++
		return Body{"id": fmt.Sprint(me, "-", second, "-", count)}
	}}
}

func broadcast() Handlers {
	messages := []int{}
	r := openReplica(nil, func(_ string, entry Entry) { messages = append(messages, entry.Number) })
	return Handlers{
		"topology": r.locked(func(request Received) Body {
			r.connect(request.Topology[me])
			return nil
		}),
		"broadcast": r.locked(func(request Received) Body {
			r.spread(r.store(Entries{request.unique(): {Number: request.Message}}), "")
			return nil
		}),
		"gossip": r.locked(func(request Received) Body {
			r.spread(r.store(request.Entries), request.Src)
			return nil
		}),
		"read": r.locked(func(Received) Body { return Body{"messages": messages} }),
	}
}

func gSet() Handlers {
	elements := []int{}
	r := openReplica(nodes, func(_ string, entry Entry) { elements = append(elements, entry.Number) })
	return Handlers{
		"add": r.locked(func(request Received) Body {
			r.spread(r.store(Entries{request.unique(): {Number: request.Element}}), "")
			return nil
		}),
		"gossip": r.locked(r.onGossip),
		"read":   r.locked(func(Received) Body { return Body{"value": elements} }),
	}
}

func gCounter() Handlers {
	return Handlers{
		"add": func(request Received) Body {
			update("seq-kv", "sum", func(sum int) int { return sum + request.Delta })
			return nil
		},
		"read": func(request Received) Body {
			if bug != "stale-read" {
				put("seq-kv", "barrier", request.unique()) // a write of a new value moves this node to the newest state
			}
			return Body{"value": get[int]("seq-kv", "sum")}
		},
	}
}

func pnCounter() Handlers {
	total := 0
	r := openReplica(nodes, func(_ string, entry Entry) { total += entry.Number })
	return Handlers{
		"add": func(request Received) Body {
			r.Lock()
			fresh, peers := r.store(Entries{request.unique(): {Number: request.Delta}}), r.peers
			r.Unlock()
			for _, peer := range peers {
				if bug != "give-up" {
					go push(peer, fresh)
				} else if !push(peer, fresh) {
					return refusal(crash) // The error is honest, but the nodes never agree on this addition.
				}
			}
			return nil
		},
		"gossip": r.locked(r.onGossip),
		"read":   r.locked(func(Received) Body { return Body{"value": total} }),
	}
}

// linKV is a proxy of the service.
func linKV() Handlers {
	store := "lin-kv"
	if bug == "seq-kv" {
		store = bug
	}
	forward := func(request Received) Body {
		body := Body{"type": request.Type, "key": request.Key}
		switch request.Type {
		case "write":
			body["value"] = request.Value
		case "cas":
			body["from"], body["to"] = request.From, request.To
		}
		switch reply := <-ask(store, body); reply.Type {
		case "error":
			return refusal(reply.Code)
		case "read_ok":
			return Body{"value": reply.Value}
		}
		return nil
	}
	if bug == "lease" {
		forward = withLease(forward)
	}
	return Handlers{"read": forward, "write": forward, "cas": forward}
}

// withLease lets only the holder of a lease serve, and caches its reads.
func withLease(forward func(Received) Body) func(Received) Body {
	type Lease struct {
		Holder string
		Until  int64
	}
	var lock sync.Mutex
	serving, cache := false, map[any]Body{}
	go func() {
		for ; ; time.Sleep(100 * time.Millisecond) {
			lease, now := get[Lease]("lin-kv", "lease"), time.Now().UnixMilli()
			held := (lease.Holder == me || lease.Until < now) && swap("lin-kv", "lease", lease, Lease{me, now + 300})
			lock.Lock()
			if serving = held; !serving {
				cache = map[any]Body{}
			}
			lock.Unlock()
		}
	}()
	return func(request Received) Body {
		lock.Lock()
		defer lock.Unlock()
		if !serving { // The lease may have expired since the loop above last ran.
			return refusal(unavailable)
		}
		if reply, found := cache[request.Key]; found && request.Type == "read" {
			return reply
		}
		reply := forward(request)
		if reply["value"] != nil {
			cache[request.Key] = reply
		} else if reply["type"] != "error" {
			delete(cache, request.Key)
		}
		return reply
	}
}

// transactions makes the handler of txn. transact fills in the reads, and returns false if it has aborted.
func transactions(transact func(steps [][3]any, unique string) bool) func(Received) Body {
	return func(request Received) Body {
		if bug == "no-isolation" {
			for place := range request.Txn {
				if !transact(request.Txn[place:place+1], fmt.Sprint(request.unique(), "-", place)) {
					return refusal(crash)
				}
				time.Sleep(10 * time.Millisecond)
			}
		} else if !transact(request.Txn, request.unique()) {
			return refusal(conflict)
		}
		steps := [][3]any{}
		for _, step := range request.Txn {
			if step[2] != nil || bug != "drop-steps" {
				steps = append(steps, step)
			}
		}
		return Body{"txn": steps}
	}
}

// listAppend is strictly serializable. Lists are immutable values in lww-kv. One value in lin-kv, the root, names the current list of each key.
func listAppend() Handlers {
	load := func(name string) []any {
		for name != "" {
			if list := get[[]any]("lww-kv", name); list != nil || bug == "trust-lww" {
				return list
			}
		}
		return nil
	}
	return Handlers{"txn": transactions(func(steps [][3]any, unique string) bool {
		for attempt := 0; attempt < 20; attempt++ {
			root := get[map[string]string]("lin-kv", "root")
			lists, written := map[string][]any{}, map[string]string{}
			for place, step := range steps {
				key := fmt.Sprint(step[1])
				if _, loaded := lists[key]; !loaded {
					lists[key] = load(root[key])
				}
				if step[0] == "append" {
					lists[key], written[key] = append(lists[key], step[2]), fmt.Sprint(unique, "-", attempt, "-", key)
				} else if lists[key] != nil { // a list never goes away, so no earlier attempt has filled in a read of nothing
					steps[place][2] = lists[key]
				}
			}
			for key, name := range written {
				put("lww-kv", name, lists[key])
			}
			if len(written) == 0 || swap("lin-kv", "root", root, merged(root, written)) {
				return true
			}
		}
		return false
	})}
}

// rwRegister is read committed and totally available. A transaction runs on one node. Of two writes, the one with the later Lamport time wins.
func rwRegister() Handlers {
	type Version struct {
		clock  int
		writer string
		value  any
	}
	clock, registers := 0, map[string]Version{}
	r := openReplica(nodes, func(name string, entry Entry) {
		if entry.Number > clock {
			clock = entry.Number
		}
		for key, value := range entry.Writes {
			if old := registers[key]; entry.Number > old.clock || entry.Number == old.clock && name > old.writer {
				registers[key] = Version{entry.Number, name, value}
			}
		}
	})
	return Handlers{
		"gossip": r.locked(r.onGossip),
		"txn": transactions(func(steps [][3]any, unique string) bool {
			r.Lock()
			defer r.Unlock()
			writes := map[string]any{}
			for place, step := range steps {
				key := fmt.Sprint(step[1])
				if step[0] == "w" {
					writes[key] = step[2]
				} else if own, found := writes[key]; found {
					steps[place][2] = own
				} else {
					steps[place][2] = registers[key].value
				}
			}
			if len(writes) > 0 {
				r.spread(r.store(Entries{unique: {clock + 1, writes}}), "")
			}
			return true
		}),
	}
}

// kafka keeps each log as one value in lin-kv.
func kafka() Handlers {
	return Handlers{
		"send": func(request Received) Body {
			log := update("lin-kv", fmt.Sprint("log-", request.Key), func(log []any) []any { return append(log, request.Msg) })
			return Body{"offset": len(log) - 1}
		},
		"poll": func(request Received) Body {
			found := map[string][][2]any{}
			for key, first := range request.Offsets {
				if bug == "poll-skips" && first > 0 {
					first++
				}
				for offset, message := range get[[]any]("lin-kv", "log-"+key) {
					if offset >= first {
						found[key] = append(found[key], [2]any{offset, message})
					}
				}
			}
			return Body{"msgs": found}
		},
		"commit_offsets": func(request Received) Body {
			for key, offset := range request.Offsets {
				update("lin-kv", "committed-"+key, func(old int) int {
					if old > offset {
						return old
					}
					return offset
				})
			}
			return nil
		},
		"list_committed_offsets": func(request Received) Body {
			offsets := map[string]int{}
			for _, key := range request.Keys {
				if offset := get[*int]("lin-kv", "committed-"+key); offset != nil {
					offsets[key] = *offset
				}
			}
			return Body{"offsets": offsets}
		},
	}
}
