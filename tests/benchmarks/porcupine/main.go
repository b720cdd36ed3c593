// Judges a history in Clio's JSON Lines with Porcupine, as its users would write it: a model for each object, keys apart, states with hashes.
// usage: judge SECONDS FILE; prints {"verdict": ..., "seconds": ..., "cpu": ...}, the seconds of the decision alone, and of CPU time.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"math"
	"os"
	"sort"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/anishathalye/porcupine"
)

type line struct {
	Object, Op, Status string
	Process            int
	Key                int
	Value, Result      json.RawMessage
	Call               int64
	Return             *int64
	IfVersion          *int `json:"if_version"`
	Offset, Limit      int
}

type request struct {
	op, value     string
	key, process  int
	ifVersion     *int
	offset, limit int
}

type answer struct {
	known bool
	value string
}

// Elements stand one behind the other, each with a comma behind it.
func step(object string) func(state, input, output interface{}) (bool, interface{}) {
	return func(state, input, output interface{}) (bool, interface{}) {
		held, in, out := state.(string), input.(request), output.(answer)
		if isOwn(object) {
			result, next := stepOfOwn(held, in)
			return !out.known || out.value == result, next
		}
		switch in.op {
		case "acquire", "release":
			before, after := "", strconv.Itoa(in.process)
			if in.op == "release" {
				before, after = after, before
			}
			if held != before && !out.known { // then it never happened
				return true, held
			}
			return held == before, after
		case "push", "enqueue":
			return true, held + in.value + ","
		case "pop", "dequeue":
			if held == "" {
				return !out.known || out.value == "null", held
			}
			at := strings.IndexByte(held, ',')
			taken, rest := held[:at], held[at+1:]
			if in.op == "pop" {
				at = strings.LastIndexByte(held[:len(held)-1], ',')
				taken, rest = held[at+1:len(held)-1], held[:at+1]
			}
			return !out.known || out.value == taken, rest
		case "read":
			return !out.known || out.value == held, held
		case "append":
			return true, held + in.value
		case "write":
			return true, in.value
		}
		if object == "counter" {
			sum, _ := strconv.Atoi(held)
			more, _ := strconv.Atoi(in.value)
			return true, strconv.Itoa(sum + more)
		}
		items := strings.SplitAfter(held, ",")
		items = items[:len(items)-1]
		at := sort.SearchStrings(items, in.value+",")
		if at < len(items) && items[at] == in.value+"," {
			return true, held
		}
		return true, strings.Join(items[:at], "") + in.value + "," + strings.Join(items[at:], "")
	}
}

// The answer and the next state of objects that ship with Clio as texts. A versioned register holds "version value", a lease "token holder".
func stepOfOwn(held string, in request) (string, string) {
	number, rest := 0, ""
	if in.op != "append" && in.op != "read" && in.op != "tail" && held != "" {
		at := strings.IndexByte(held, ' ')
		number, _ = strconv.Atoi(held[:at])
		rest = held[at+1:]
	}
	switch in.op {
	case "get":
		return held, held
	case "put":
		if in.ifVersion != nil && *in.ifVersion != number {
			return `"conflict"`, held
		}
		return `"ok"`, strconv.Itoa(number+1) + " " + in.value
	case "acquire":
		if rest != "" {
			return `"held"`, held
		}
		token := strconv.Itoa(number + 1)
		return token, token + " " + strconv.Itoa(in.process)
	case "release":
		if rest != strconv.Itoa(in.process) {
			return `"not yours"`, held
		}
		return `"ok"`, strconv.Itoa(number) + " "
	case "append":
		return strconv.Itoa(strings.Count(held, ",")), held + in.value + ","
	case "tail":
		return strconv.Itoa(strings.Count(held, ",")), held
	}
	entries := strings.SplitAfter(held, ",")
	entries = entries[:len(entries)-1]
	entries = entries[min(in.offset, len(entries)):]
	return strings.Join(entries[:min(in.limit, len(entries))], ""), held
}

func min(a, b int) int {
	if a < b {
		return a
	}
	return b
}

func isOwn(object string) bool {
	return object == "versioned-register" || object == "lease" || object == "log"
}

// What a read returned, as the state is written.
func written(object string, value json.RawMessage) string {
	if object == "counter" || object == "register" {
		return string(value)
	}
	if object == "versioned-register" {
		var found struct {
			Value   json.RawMessage
			Version int
		}
		if json.Unmarshal(value, &found); found.Version == 0 {
			return ""
		}
		return strconv.Itoa(found.Version) + " " + string(found.Value)
	}
	if object == "text" {
		var text string
		json.Unmarshal(value, &text)
		return text
	}
	var items []int
	json.Unmarshal(value, &items)
	var texts []string
	for _, item := range items {
		texts = append(texts, strconv.Itoa(item)+",")
	}
	if object == "set" {
		sort.Strings(texts)
	}
	return strings.Join(texts, "")
}

func main() {
	limit, _ := strconv.ParseFloat(os.Args[1], 64)
	file, err := os.Open(os.Args[2])
	if err != nil {
		panic(err)
	}
	var object string
	var operations []porcupine.Operation
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, 1<<28)
	for lines.Scan() {
		var l line
		if err := json.Unmarshal(lines.Bytes(), &l); err != nil {
			panic(err)
		}
		if l.Object != "" {
			object = l.Object
			continue
		}
		if l.Status == "fail" {
			continue
		}
		in, out := request{op: l.Op, key: l.Key, process: l.Process, ifVersion: l.IfVersion, offset: l.Offset, limit: l.Limit}, answer{known: l.Return != nil}
		reads := l.Op == "read" || l.Op == "pop" || l.Op == "dequeue"
		if reads && !out.known && l.Op == "read" {
			continue
		}
		switch {
		case isOwn(object):
			in.value, out.value = string(l.Value), string(l.Result)
			if l.Op == "get" || l.Op == "read" {
				out.value = written(object, l.Result)
			}
		case l.Op == "read":
			out.value = written(object, l.Value)
		case reads:
			out.value = string(l.Value)
		case object == "text":
			json.Unmarshal(l.Value, &in.value)
		case l.Op == "append":
			in.value = string(l.Value) + ","
		default:
			in.value = string(l.Value)
		}
		end := int64(math.MaxInt64)
		if l.Return != nil {
			end = *l.Return
		}
		operations = append(operations, porcupine.Operation{Input: in, Call: l.Call, Output: out, Return: end})
	}
	initial := ""
	if object == "lease" {
		initial = "0 "
	}
	if object == "counter" {
		initial = "0"
	}
	if object == "register" {
		initial = "null"
	}
	model := porcupine.Model{
		Partition: func(history []porcupine.Operation) [][]porcupine.Operation {
			keys := map[int][]porcupine.Operation{}
			for _, operation := range history {
				key := operation.Input.(request).key
				keys[key] = append(keys[key], operation)
			}
			var parts [][]porcupine.Operation
			for _, part := range keys {
				parts = append(parts, part)
			}
			return parts
		},
		Init: func() interface{} { return initial },
		Step: step(object),
		Hash: func(state interface{}) uint64 {
			hash := fnv.New64a()
			hash.Write([]byte(state.(string)))
			return hash.Sum64()
		},
	}
	begin, before := time.Now(), cpuSeconds()
	result := porcupine.CheckOperationsTimeout(model, operations, time.Duration(limit*float64(time.Second)))
	verdict := map[porcupine.CheckResult]string{porcupine.Ok: "satisfied", porcupine.Illegal: "violated", porcupine.Unknown: "unknown"}[result]
	fmt.Printf("{\"verdict\":%q,\"seconds\":%.6f,\"cpu\":%.6f}\n", verdict, time.Since(begin).Seconds(), cpuSeconds()-before)
}

// Of all threads, so far.
func cpuSeconds() float64 {
	var usage syscall.Rusage
	syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e9
}
