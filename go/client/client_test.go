package client

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"
)

var errBroken = errors.New("broken")

// The key says what happens to an operation.
func outcome(ctx context.Context, key string) error {
	switch key {
	case "refused":
		return Refused(errors.New("no"))
	case "broken":
		return errBroken
	case "slow":
		<-ctx.Done()
		return ctx.Err()
	}
	return nil
}

func TestAnswers(t *testing.T) {
	for _, test := range []struct {
		request, answer string
		commit          error
		connects        int // with the next request
	}{
		{`"op":"ready"`, `{"id":1,"status":"ok"}`, nil, 1},
		{`"op":"read","key":"k"`, `{"id":1,"status":"ok","value":null}`, nil, 1},
		{`"op":"read","key":"broken"`, `{"id":1,"status":"fail","why":"broken"}`, nil, 2},
		{`"op":"write","key":"k","value":5`, `{"id":1,"status":"ok"}`, nil, 1},
		{`"op":"write","key":"refused","value":5`, `{"id":1,"status":"fail","why":"no"}`, nil, 1},
		{`"op":"write","key":"broken","value":5`, `{"id":1,"status":"unknown","why":"broken"}`, nil, 2},
		{`"op":"write","key":"slow","value":5`, `{"id":1,"status":"unknown","why":"context deadline exceeded"}`, nil, 2},
		{`"op":"cas","key":"k","expected":null,"value":5`, `{"id":1,"status":"ok","success":true}`, nil, 1},
		{`"op":"cas","key":"k","expected":0,"value":5`, `{"id":1,"status":"ok","success":false}`, nil, 1},
		{`"op":"scan","from":"a","to":"c"`, `{"id":1,"status":"ok","value":[["a",1],["ab",2]]}`, nil, 1},
		{`"op":"scan","from":"broken","to":"c"`, `{"id":1,"status":"fail","why":"broken"}`, nil, 2},
		{`"op":"append","key":"k","value":5`, `{"id":1,"status":"fail","why":"the client has no function for append"}`, nil, 1},
		{`"op":"pop","key":"k"`, `{"id":1,"status":"fail","why":"the client has no function for pop"}`, nil, 1},
		{`"op":"txn","txn":[{"op":"read","key":"k"}]`, `{"id":1,"status":"ok","txn":[{"key":"k","op":"read","value":null}]}`, nil, 1},
		{`"op":"txn","txn":[{"op":"write","key":"broken","value":5}]`, `{"id":1,"status":"fail","why":"broken"}`, nil, 2},
		{`"op":"txn","txn":[{"op":"write","key":"refused","value":5}]`, `{"id":1,"status":"fail","why":"no"}`, nil, 2},
		{`"op":"txn","txn":[{"op":"write","key":"k","value":5}]`, `{"id":1,"status":"unknown","why":"broken"}`, errBroken, 2},
	} {
		connects := 0
		var answers strings.Builder
		err := Client{
			Connect: func(context.Context) error { connects++; return nil },
			Read:    func(ctx context.Context, key string) (any, error) { return nil, outcome(ctx, key) },
			Write:   func(ctx context.Context, key string, _ int64) error { return outcome(ctx, key) },
			Cas:     func(_ context.Context, _ string, expected *int64, _ int64) (bool, error) { return expected == nil, nil },
			Begin:   func(context.Context) error { return nil },
			Commit:  func(context.Context) error { return test.commit },
			Timeout: time.Millisecond,
			Scan: func(ctx context.Context, start, _ string) (map[string]int64, error) {
				return map[string]int64{start + "b": 2, start: 1}, outcome(ctx, start)
			},
		}.Serve(strings.NewReader(`{"id":1,`+test.request+"}\n"+`{"id":2,"op":"ready"}`), &answers)
		if first, _, _ := strings.Cut(answers.String(), "\n"); err != nil || first != test.answer || connects != test.connects {
			t.Errorf("%s: got %s after %d connects (%v); expected %s after %d", test.request, first, connects, err, test.answer, test.connects)
		}
	}
}

func TestWriteFailsWithoutConnection(t *testing.T) {
	var answers strings.Builder
	err := Client{
		Connect: func(context.Context) error { return errBroken },
		Write:   func(context.Context, string, int64) error { panic("it was sent") },
	}.Serve(strings.NewReader(`{"id":1,"op":"write","key":"k","value":5}`), &answers)
	if err != nil || answers.String() != `{"id":1,"status":"fail","why":"broken"}`+"\n" {
		t.Errorf("got %s (%v)", answers.String(), err)
	}
}

func TestListsAreReadAfterReadyEvenIfThatFailed(t *testing.T) {
	var answers strings.Builder
	connects := []error{nil, errBroken, nil}
	err := Client{
		Connect:  func(context.Context) (err error) { err, connects = connects[0], connects[1:]; return },
		Read:     func(context.Context, string) (any, error) { return nil, errors.New("a register") },
		ReadList: func(context.Context, string) ([]int64, error) { return nil, nil },
	}.Serve(strings.NewReader(`{"id":1,"op":"read","key":"k"} {"id":2,"op":"ready"} {"id":3,"op":"read","key":"k"}`), &answers)
	if err != nil || answers.String() != `{"id":1,"status":"fail","why":"a register"}
{"id":2,"status":"fail","why":"broken"}
{"id":3,"status":"ok","value":[]}
` {
		t.Errorf("got %s (%v)", answers.String(), err)
	}
}

func TestOtherOperationsAnswerInTheirField(t *testing.T) {
	var answers strings.Builder
	err := Client{Other: func(_ context.Context, operation map[string]any) (any, error) { return operation["key"], nil }}.Serve(
		strings.NewReader(`{"id":1,"op":"dequeue","key":"a"} {"id":2,"op":"acquire","key":"b"}`), &answers)
	if err != nil || answers.String() != `{"id":1,"status":"ok","value":"a"}`+"\n"+`{"id":2,"result":"b","status":"ok"}`+"\n" {
		t.Errorf("got %s (%v)", answers.String(), err)
	}
}
