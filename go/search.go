// A plain search for linearizability inside this process (Wing and Gong 1993, with the cache of Lowe 2017).
//
// The program's searches are cleverer, but each new state costs them a round trip through the pipe. Where cleverness does not help,
// this one is many times faster. So the two take turns, and the first answer counts. The program then checks the order that was found
// here, or explains the violation.
//
// Calls and returns stand in one list, by time. The search takes out an operation whose call is before the first return, if the model
// accepts it. If none is left, it puts the last one back. It skips a set of operations that has led to an equal state before.
// Sets are compared by a hash of 128 bits.

package clio

import (
	"context"
	"math/rand"
	"runtime"
	"sort"
	"sync"
	"time"
)

const (
	slice         = time.Millisecond // a part is searched for so long before the next one is
	scannedMax    = 32               // states of one set are compared by Equal; further ones are hashed first
	rejectionsMax = 32               // are remembered for each operation
	searchedBytes = 2 << 30          // beyond that the program goes on alone
)

// An entry is a call or a return in the list.
type entry struct {
	operation, previous, next int
	done                      int // of a call: the entry of its return; of a return: 0
}

type searchedOperation struct {
	*row
	hash      [2]uint64
	rejecting []*trace // the first states in which the model rejected it
}

type visit struct {
	*trace
	earlier int // 1 + the previous visit with this key, or 0
}

type choice struct {
	call   int
	before *trace
}

// A partSearch decides one part of a history. It can be interrupted after any step.
type partSearch struct {
	server     *modelServer
	operations []searchedOperation
	list       []entry // entry 0 is its head and its end
	left       int     // operations that still have to take effect
	at         int
	furthest   int   // the last return at which the search had to go back
	deepest    []int // the calls that it had taken then
	shared     int   // how many of these begin choices too
	current    *trace
	set        [2]uint64
	choices    []choice
	latest     map[[2]uint64]int // 1 + a place in visits
	visits     []visit
	answer     Answer

	hashesContents bool // its traces have their contents, which checkViolation needs
}

func newPartSearch(server *modelServer, rows []*row, random *rand.Rand) *partSearch {
	p := &partSearch{server: server, hashesContents: server.model.Equal == nil}
	byReturn := make([]int, len(rows))
	for i, row := range rows {
		p.operations = append(p.operations, searchedOperation{row: row, hash: [2]uint64{random.Uint64(), random.Uint64()}})
		if byReturn[i] = i; row.Return != never {
			p.left++
		}
	}
	sort.SliceStable(byReturn, func(a, b int) bool { return rows[byReturn[a]].Return < rows[byReturn[b]].Return })
	p.list = make([]entry, 1, 2*len(rows)+1)
	calls := make([]int, 0, len(rows))
	for _, operation := range byReturn {
		for len(calls) < len(rows) && rows[len(calls)].Call <= rows[operation].Return {
			p.list = append(p.list, entry{operation: len(calls)})
			calls = append(calls, len(p.list)-1)
		}
		p.list[calls[operation]].done = len(p.list)
		p.list = append(p.list, entry{operation: operation})
	}
	for i := range p.list {
		p.list[i].previous, p.list[i].next = (i+len(p.list)-1)%len(p.list), (i+1)%len(p.list)
	}
	p.start()
	return p
}

// start begins the search. It can do so again after a violation, which leaves all operations in the list.
func (p *partSearch) start() {
	p.current = &trace{state: p.server.model.Init()}
	if p.hashesContents {
		p.current.contents = p.server.contentsOf(p.current.state)
	}
	for i := range p.operations {
		p.operations[i].rejecting = nil
	}
	p.latest, p.visits = map[[2]uint64]int{}, nil
	p.at, p.answer = 1, Unknown
}

func (p *partSearch) run(ctx context.Context, until time.Time) {
	for p.answer == Unknown && time.Until(until) > 0 {
		switch entry := p.list[p.at]; {
		case p.left == 0:
			p.answer, p.latest, p.visits = Satisfied, nil, nil
		case entry.done == 0:
			p.goBack()
		default:
			operation := p.operationAt(p.at)
			ok, next, cancelled := p.server.model.step(ctx, p.current.state, operation.Input, operation.Output)
			if cancelled {
				return
			}
			if !ok && len(operation.rejecting) < rejectionsMax {
				operation.rejecting = append(operation.rejecting, p.current)
			}
			if ok && p.isNew(toggled(p.set, operation.hash), next) {
				p.take(p.visits[len(p.visits)-1].trace)
			} else {
				p.at = entry.next
			}
		}
	}
}

func (p *partSearch) operationAt(entry int) *searchedOperation {
	return &p.operations[p.list[entry].operation]
}

func toggled(set, operation [2]uint64) [2]uint64 {
	return [2]uint64{set[0] ^ operation[0], set[1] ^ operation[1]}
}

func (p *partSearch) take(next *trace) {
	for _, at := range [2]int{p.at, p.list[p.at].done} {
		entry := p.list[at]
		p.list[entry.previous].next, p.list[entry.next].previous = entry.next, entry.previous
	}
	p.count(p.at, -1)
	p.choices = append(p.choices, choice{p.at, p.current})
	p.current, p.at = next, p.list[0].next
}

func (p *partSearch) goBack() {
	if p.at > p.furthest {
		p.furthest, p.deepest = p.at, p.deepest[:p.shared]
		for ; p.shared < len(p.choices); p.shared++ {
			p.deepest = append(p.deepest, p.choices[p.shared].call)
		}
	}
	if len(p.choices) == 0 {
		p.answer = Violated
		return
	}
	last := p.choices[len(p.choices)-1]
	for _, at := range [2]int{p.list[last.call].done, last.call} {
		entry := p.list[at]
		p.list[entry.previous].next, p.list[entry.next].previous = at, at
	}
	p.count(last.call, +1)
	p.choices, p.current, p.at = p.choices[:len(p.choices)-1], last.before, p.list[last.call].next
	if p.shared > len(p.choices) {
		p.shared = len(p.choices)
	}
}

func (p *partSearch) count(call, change int) {
	operation := p.operationAt(call)
	if p.set = toggled(p.set, operation.hash); operation.Return != never {
		p.left += change
	}
}

// isNew remembers the visit. A few calls of a model's Equal cost less than hashing the state by reflection.
func (p *partSearch) isNew(key [2]uint64, state any) bool {
	states := &p.server.states
	for hashed := p.server.model.Equal == nil || p.server.model.Hash != nil; ; hashed = true {
		var hash uint64
		if hashed {
			hash = states.hash(state)
			key[0] += hash | 1
		}
		latest, scanned := p.latest[key], 0
		for at := latest; at != 0; at, scanned = p.visits[at-1].earlier, scanned+1 {
			if states.equal(p.visits[at-1].state, state) {
				return false
			}
		}
		if hashed || scanned < scannedMax {
			if p.hashesContents && p.server.model.Equal != nil {
				hash = p.server.contentsOf(state)
			}
			reached := &trace{state: state, contents: hash, from: p.current, operation: p.operationAt(p.at).number}
			p.visits = append(p.visits, visit{reached, latest})
			p.latest[key] = len(p.visits)
			return true
		}
	}
}

// A search decides all parts of a history, in turns.
type search struct {
	parts    []*partSearch
	waiting  chan *partSearch // those without an answer
	workers  int
	heap     uint64 // when it began
	mutex    sync.Mutex
	violated *partSearch
	gaveUp   bool
}

func newSearch(server *modelServer, rows []row, parts int) *search {
	s := &search{waiting: make(chan *partSearch, parts), workers: 1, heap: heapBytes()}
	if server.model.parallel {
		s.workers = runtime.GOMAXPROCS(0)
	}
	byPart, random := make([][]*row, parts), rand.New(rand.NewSource(1))
	for i := range rows {
		byPart[rows[i].part] = append(byPart[rows[i].part], &rows[i])
	}
	for _, rows := range byPart {
		if len(rows) > 0 {
			s.parts = append(s.parts, newPartSearch(server, rows, random))
			s.waiting <- s.parts[len(s.parts)-1]
		}
	}
	return s
}

func heapBytes() uint64 {
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	return memory.HeapAlloc
}

// turn goes on for so long, and returns Unknown if that did not decide.
func (s *search) turn(ctx context.Context, length time.Duration) Answer {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	until := time.Now().Add(length)
	var others sync.WaitGroup
	for worker := 1; worker < s.workers && worker < len(s.parts); worker++ {
		others.Add(1)
		go func() {
			defer others.Done()
			s.work(ctx, cancel, until)
		}()
	}
	s.work(ctx, cancel, until)
	others.Wait()
	switch {
	case s.gaveUp:
	case s.violated != nil:
		return Violated
	case len(s.waiting) == 0:
		return Satisfied
	default:
		s.gaveUp = heapBytes() > s.heap+searchedBytes
	}
	return Unknown
}

// work gives up if the model panics. The program's search will report that, if it needs the same step.
func (s *search) work(ctx context.Context, cancel func(), until time.Time) {
	returned := false
	defer func() {
		if _ = recover(); !returned {
			s.end(cancel, func() { s.gaveUp = true })
		}
	}()
	for idle := false; !idle && ctx.Err() == nil && time.Until(until) > 0; {
		select {
		case part := <-s.waiting:
			if part.run(ctx, time.Now().Add(slice)); part.answer == Unknown {
				s.waiting <- part
			} else if part.answer == Violated {
				s.end(cancel, func() { s.violated = part })
			}
		default:
			idle = true
		}
	}
	returned = true
}

func (s *search) end(cancel func(), note func()) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	note()
	cancel()
}
