package clio

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"runtime/debug"
	"sort"
	"strconv"
	"strings"
)

const (
	never   = math.MaxInt64 // the return of an operation that a ModelRecorder has as unknown
	timeMax = never - 2     // later times are not allowed in Clio's histories
)

// Operations returns a History that is checked against a model written in Go.
//
// The model is a Model, or Porcupine's Model or NondeterministicModel. The operations are a slice of Operation or of Porcupine's Operation.
// As in Porcupine, every operation must take effect, and "linearizable" ignores ClientId. Under "sequential" and "cache", each client's
// operations keep their order and must not overlap.
func Operations(model, operations any) History {
	return modelHistory{model: model, operations: operations}
}

// Events is like Operations, but takes a slice of Event or of Porcupine's Event, in the order in which the events happened.
func Events(model, events any) History {
	return modelHistory{model: model, operations: events, events: true}
}

type modelHistory struct {
	model, operations any
	events            bool
	recorded          bool // by a ModelRecorder
}

// row is an operation as the program gets it (docs/formats/model-pipe.md).
type row struct {
	Operation
	process            string // as JSON
	part, number, line int    // lines count from 0
}

func (h modelHistory) prepare(consistency string) (in *input, err error) {
	defer func() {
		if failure := recover(); failure != nil {
			in, err = nil, fmt.Errorf("the model panicked: %v\n%s", failure, debug.Stack())
		}
	}()
	model, err := modelOf(h.model)
	if err != nil {
		return nil, err
	}
	parts, err := h.parts(model)
	if err != nil {
		return nil, err
	}
	server := newModelServer(model)
	rows := make([]row, 0, reflect.ValueOf(h.operations).Len())
	for part, operations := range parts {
		for _, operation := range operations {
			if operation.Return < operation.Call {
				return nil, fmt.Errorf("%s returns at %d, before its call at %d", server.words(operation), operation.Return, operation.Call)
			}
			if operation.Call > timeMax {
				return nil, fmt.Errorf("%s is called at %d; expected at most %d", server.words(operation), operation.Call, int64(timeMax))
			}
			rows = append(rows, row{Operation: operation, part: part, number: server.numberOf(operation)})
		}
	}
	if err := h.checkNoneLeftOut(rows); err != nil {
		return nil, err
	}
	if len(rows) == 0 {
		return nil, errors.New("the history has no operations, so there is nothing to check")
	}
	rows = sortedByTime(rows)
	if err := h.nameProcesses(rows, consistency, server); err != nil {
		return nil, err
	}
	for i := range rows {
		row := &rows[i]
		if row.line = i; row.Return > timeMax && !h.isUnknown(row.Operation) {
			row.Return = timeMax
		}
	}
	if server.rows = rows; isLinearizable(consistency) {
		server.search = newSearch(server, rows, len(parts))
	}
	in = &input{path: standardInput, lines: linesOf(rows, nil), flags: []string{"--format=native", "--object=pipe:3,4"}, model: server}
	in.keep = func() []byte { return linesOf(rows, server) }
	return in, nil
}

// sortedByTime is stable. It sorts small keys, because rows are slow to move.
func sortedByTime(rows []row) []row {
	keys := make([][3]int64, len(rows))
	for i := range rows {
		keys[i] = [3]int64{rows[i].Call, rows[i].Return, int64(i)}
	}
	sort.Slice(keys, func(i, j int) bool {
		a, b := &keys[i], &keys[j]
		return a[0] < b[0] || a[0] == b[0] && (a[1] < b[1] || a[1] == b[1] && a[2] < b[2])
	})
	sorted := make([]row, len(rows))
	for i, key := range keys {
		sorted[i] = rows[key[2]]
	}
	return sorted
}

func isLinearizable(consistency string) bool {
	return strings.HasPrefix(strings.ToLower(consistency), "lin")
}

// checkNoneLeftOut finds operations by their times. Counting is not enough, since a partition may put one into several parts.
func (h modelHistory) checkNoneLeftOut(rows []row) error {
	whole, err := h.parts(&model{})
	if err != nil {
		return err
	}
	kept, missing := make(map[[2]int64]int, len(rows)), 0
	for _, row := range rows {
		kept[[2]int64{row.Call, row.Return}]++
	}
	for _, operation := range whole[0] {
		times := [2]int64{operation.Call, operation.Return}
		if kept[times]--; kept[times] < 0 {
			missing++
		}
	}
	if missing > 0 {
		return fmt.Errorf("the model's partition omitted %d of %d operations; every operation must be in some part", missing, len(whole[0]))
	}
	return nil
}

func (h modelHistory) parts(model *model) ([][]Operation, error) {
	if !h.events {
		return partsOf[Operation](h.operations, model.partition)
	}
	whole, err := partsOf[Event](h.operations, reflect.Value{})
	if err != nil {
		return nil, err
	}
	parts, err := partsOf[Event](h.operations, model.partitionEvent)
	if err != nil {
		return nil, err
	}
	result := make([][]Operation, len(parts))
	for i, events := range parts {
		if result[i], err = paired(events); err != nil {
			return nil, err
		}
	}
	return result, retime(result, parts, whole[0])
}

// paired makes operations of events, in the order of their calls. Their times are the places of the events.
func paired(events []Event) ([]Operation, error) {
	var operations []Operation
	open := map[int]int{}
	for place, event := range events {
		index, isOpen := open[event.Id]
		switch {
		case event.Kind == CallEvent && !isOpen:
			open[event.Id] = len(operations)
			operations = append(operations, Operation{ClientId: event.ClientId, Input: event.Value, Call: int64(place), Return: -1})
		case event.Kind == ReturnEvent && isOpen:
			operations[index].Output, operations[index].Return = event.Value, int64(place)
			delete(open, event.Id)
		default:
			return nil, fmt.Errorf("the events with Id %d are not a call followed by a return", event.Id)
		}
	}
	for _, operation := range operations {
		if operation.Return < 0 {
			return nil, fmt.Errorf("the call with Id %d has no return event; if its outcome is unknown, add one at the end", events[operation.Call].Id)
		}
	}
	return operations, nil
}

// retime replaces places in a part by places in the whole history, so that a client's operations on different parts keep their order.
func retime(operations [][]Operation, parts [][]Event, whole []Event) error {
	type name struct {
		id   int
		kind EventKind
	}
	places := make(map[name]int64, len(whole))
	for place, event := range whole {
		if _, taken := places[name{event.Id, event.Kind}]; taken {
			return fmt.Errorf("two operations have the Id %d", event.Id)
		}
		places[name{event.Id, event.Kind}] = int64(place)
	}
	for i, events := range parts {
		times := make([]int64, len(events))
		for j, event := range events {
			place, found := places[name{event.Id, event.Kind}]
			if times[j] = place; !found || j > 0 && place <= times[j-1] {
				return errors.New("the model's PartitionEvent changes the Ids or the order of events")
			}
		}
		for j := range operations[i] {
			operation := &operations[i][j]
			operation.Call, operation.Return = times[operation.Call], times[operation.Return]
		}
	}
	return nil
}

func (h modelHistory) isUnknown(operation Operation) bool {
	return h.recorded && operation.Return == never
}

// nameProcesses gives each row its client as a process. Clio keeps the order of a process's operations, while Porcupine only looks
// at times. So for linearizability an operation goes to a further process of its client if the others are still busy.
func (h modelHistory) nameProcesses(rows []row, consistency string, server *modelServer) error {
	onlyTimes := isLinearizable(consistency)
	busyUntil, latest := map[int][]int64{}, map[int]*row{}
	for i := range rows {
		row := &rows[i]
		lanes, lane := busyUntil[row.ClientId], 0
		for lane < len(lanes) && (lanes[lane] > row.Call || onlyTimes && lanes[lane] == row.Call) {
			lane++
		}
		if lane > 0 && !onlyTimes {
			return fmt.Errorf("client %d calls %s at %d, before its previous operation has returned; %s requires a ClientId for each goroutine, "+
				"and a new ClientId after an operation without a response", row.ClientId, server.words(row.Operation), row.Call, consistency)
		}
		if other := latest[row.ClientId]; !onlyTimes && other != nil && other.Call == row.Return && other.part != row.part {
			return fmt.Errorf("client %d has two operations at time %d in different parts; %s requires times that determine their order",
				row.ClientId, row.Call, consistency)
		}
		latest[row.ClientId] = row
		if lane == len(lanes) {
			lanes = append(lanes, 0)
			busyUntil[row.ClientId] = lanes
		}
		if lanes[lane] = row.Return; h.isUnknown(row.Operation) {
			lanes[lane] = row.Call
		}
		if row.process = strconv.Itoa(row.ClientId); lane > 0 {
			row.process = fmt.Sprintf(`"client %d.%d"`, row.ClientId, lane)
		}
	}
	return nil
}

// linesOf returns a line for each row. With a server, the lines also have the operations in words.
func linesOf(rows []row, server *modelServer) []byte {
	lines := make([]byte, 0, 100*len(rows))
	for _, row := range rows {
		lines = append(append(lines, `{"process":`...), row.process...)
		lines = strconv.AppendInt(append(lines, `,"op":"step","key":`...), int64(row.part), 10)
		lines = strconv.AppendInt(append(lines, `,"number":`...), int64(row.number), 10)
		lines = strconv.AppendInt(append(lines, `,"call":`...), row.Call, 10)
		if lines = append(lines, `,"return":`...); row.Return == never {
			lines = append(lines, "null"...)
		} else {
			lines = strconv.AppendInt(lines, row.Return, 10)
		}
		if server != nil {
			lines = append(append(lines, `,"text":`...), quoted(server.words(row.Operation))...)
		}
		lines = append(lines, "}\n"...)
	}
	return lines
}
