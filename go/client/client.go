// Package client implements Clio's client protocol (docs/clients.md). You supply only the functions that send requests to your store.
//
//	func main() {
//		store := kv.Open(os.Args[1])
//		err := client.Client{
//			Read:  func(ctx context.Context, key string) (any, error) { return store.Get(ctx, key) },
//			Write: func(ctx context.Context, key string, value int64) error { return store.Put(ctx, key, value) },
//		}.Serve(os.Stdin, os.Stdout)
//		if err != nil {
//			log.Fatal(err)
//		}
//	}
package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sort"
	"time"
)

// A Client contains the functions that send the requests of one session. Set those that your server supports; other operations fail.
//
// If a function returns an error, the outcome of the operation is unknown, because it may have taken effect. The operation is recorded as
// failed instead if the error is marked with Refused, comes from Connect or from a read, or occurs in a transaction before Commit.
type Client struct {
	// Connect is called before the first request, and again after an error that may have left a request in flight. It should close the old
	// connection.
	Connect func(ctx context.Context) error
	// Read returns nil for a missing register, and an empty slice for a missing list.
	Read   func(ctx context.Context, key string) (any, error)
	Write  func(ctx context.Context, key string, value int64) error
	Append func(ctx context.Context, key string, value int64) error
	// ReadList is for clients that support both registers and lists. It replaces Read in runs with transactions or with an object other
	// than registers.
	ReadList func(ctx context.Context, key string) ([]int64, error)
	// Cas is called with a nil expected value if the key must not exist.
	Cas func(ctx context.Context, key string, expected *int64, value int64) (bool, error)
	// Scan returns the registers whose keys are in the range from start (inclusive) to end (exclusive).
	Scan func(ctx context.Context, start, end string) (map[string]int64, error)
	// Other is called for every other operation, with all its fields. It returns the operation's result, or nil.
	Other func(ctx context.Context, operation map[string]any) (any, error)
	// Begin and Commit surround the operations of a transaction. After an error between them, Connect must abort the transaction.
	Begin, Commit func(ctx context.Context) error
	// Timeout is the timeout of each request's context. It must be shorter than Clio's deadline; 0 means one second.
	Timeout time.Duration
}

type refusal struct{ error }

func (r refusal) Unwrap() error { return r.error }

// Refused wraps an error to indicate that the request definitely did not take effect and never will. Refused(nil) returns nil.
func Refused(err error) error {
	if err == nil {
		return nil
	}
	return refusal{err}
}

// isRefusal does not look into joined errors, because another of them may be a try that took effect.
func isRefusal(err error) bool {
	for ; err != nil; err = errors.Unwrap(err) {
		if _, is := err.(refusal); is {
			return true
		}
	}
	return false
}

type object = map[string]any

// Serve handles requests until the end of its input. It returns an error only if it cannot read or write.
func (c Client) Serve(requests io.Reader, answers io.Writer) error {
	if c.Timeout == 0 {
		c.Timeout = time.Second
	}
	s := session{Client: c}
	decoder, encoder := json.NewDecoder(requests), json.NewEncoder(answers)
	decoder.UseNumber()
	for {
		var request object
		if err := decoder.Decode(&request); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		if err := encoder.Encode(s.answer(request)); err != nil {
			return err
		}
	}
}

type session struct {
	Client
	connected    bool
	atRisk       bool // the request may have changed something
	otherObjects bool // Clio begins with "ready", except in a run on plain registers
}

func (s *session) answer(request object) object {
	ctx, cancel := context.WithTimeout(context.Background(), s.Timeout)
	defer cancel()
	s.atRisk = false
	s.otherObjects = s.otherObjects || request["op"] == "ready"
	answer := object{"id": request["id"], "status": "ok"}
	err := s.ask(ctx, request, answer)
	if err == nil {
		return answer
	}
	refused, status := isRefusal(err), "fail"
	if s.atRisk && !refused {
		status = "unknown"
	}
	s.connected = s.connected && refused && request["op"] != "txn"
	return object{"id": request["id"], "status": status, "why": err.Error()}
}

func (s *session) ask(ctx context.Context, request, answer object) error {
	if !s.connected && s.Connect != nil {
		if err := s.Connect(ctx); err != nil {
			return err
		}
	}
	s.connected = true
	switch name := request["op"]; name {
	case "ready":
		return nil
	case "txn":
		answer["txn"] = request["txn"]
		return s.transaction(ctx, request["txn"].([]any))
	default:
		s.atRisk = name != "read" && name != "contains" && (name != "scan" || s.Scan == nil)
		return s.apply(ctx, request, answer)
	}
}

// transaction adds the results to the operations.
func (s *session) transaction(ctx context.Context, operations []any) error {
	if s.Begin == nil || s.Commit == nil {
		return errors.New("the client has no transactions")
	}
	if err := s.Begin(ctx); err != nil {
		return err
	}
	for _, operation := range operations {
		if err := s.apply(ctx, operation.(object), operation.(object)); err != nil {
			return err
		}
	}
	s.atRisk = true
	return s.Commit(ctx)
}

func (s *session) apply(ctx context.Context, operation, answer object) (err error) {
	name, _ := operation["op"].(string)
	key, _ := operation["key"].(string)
	value := integer(operation["value"])
	switch {
	case name == "read" && s.otherObjects && s.ReadList != nil:
		var list []int64
		list, err = s.ReadList(ctx, key)
		answer["value"] = append([]int64{}, list...) // a nil slice would be written as null
	case name == "read" && s.Read != nil:
		answer["value"], err = s.Read(ctx, key)
	case name == "write" && s.Write != nil && value != nil:
		err = s.Write(ctx, key, *value)
	case name == "append" && s.Append != nil && value != nil:
		err = s.Append(ctx, key, *value)
	case name == "cas" && s.Cas != nil && value != nil:
		answer["success"], err = s.Cas(ctx, key, integer(operation["expected"]), *value)
	case name == "scan" && s.Scan != nil:
		answer["value"], err = s.scan(ctx, operation)
	case s.Other != nil:
		var result any
		result, err = s.Other(ctx, operation)
		if field, always := answersIn[name]; always {
			answer[field] = result
		} else if result != nil {
			answer["result"] = result
		}
	default:
		err = Refused(fmt.Errorf("the client has no function for %s", name))
	}
	return err
}

func (s *session) scan(ctx context.Context, operation object) ([][2]any, error) {
	start, _ := operation["from"].(string)
	end, _ := operation["to"].(string)
	found, err := s.Scan(ctx, start, end)
	rows := [][2]any{}
	for key, value := range found {
		rows = append(rows, [2]any{key, value})
	}
	sort.Slice(rows, func(a, b int) bool { return rows[a][0].(string) < rows[b][0].(string) })
	return rows, err
}

var answersIn = map[string]string{"read": "value", "dequeue": "value", "pop": "value", "cas": "success", "contains": "success"}

// integer returns nil for anything else.
func integer(value any) *int64 {
	number, _ := value.(json.Number)
	if parsed, err := number.Int64(); err == nil {
		return &parsed
	}
	return nil
}
