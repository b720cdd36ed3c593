// Package clio records the requests that clients send to a store and the responses, and checks whether this history is consistent.
//
//	var recorder clio.Recorder
//	write := recorder.Invoke("client 1", "write", "x", 5) // before the request is sent
//	write.Ok()                                            // after the response has arrived
//	recorder.Invoke("client 2", "read", "x").Ok(5)
//	clio.Require(t, &recorder, "linearizable")
//
// Models and histories written for Porcupine work unchanged:
//
//	clio.Require(t, clio.Operations(model, operations), "linearizable")
//
// The checks are run by the clio program. Its path is taken from $CLIO; if that is not set, clio must be on the PATH.
// One clio process serves many checks, and exits with the test.
package clio

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// A History is the input of a check: a *Recorder, a *ModelRecorder, or the result of Operations, Events or File.
type History interface {
	// prepare takes a snapshot for a check of this consistency model.
	prepare(consistency string) (*input, error)
}

// input is a history as the program gets it.
type input struct {
	path   string        // of a file; or "-", and
	lines  []byte        // are the history for the program
	keep   func() []byte // returns the same lines for people
	flags  []string
	model  *modelServer // nil unless the model is written in Go
	judged []judgement  // what the program said of it, a history each
}

const standardInput = "-"

// File is the path of a history in any format that Clio reads.
type File string

func (f File) prepare(string) (*input, error) {
	if _, err := os.Stat(string(f)); err != nil {
		return nil, err
	}
	for _, own := range []string{"/dev/stdin", "/dev/fd/", "/proc/self/fd/"} { // a worker has descriptors of its own
		if strings.HasPrefix(filepath.Clean(string(f)), own) {
			lines, err := os.ReadFile(string(f))
			return &input{path: standardInput, lines: lines}, err
		}
	}
	if f == standardInput {
		f = "./" + f
	}
	return &input{path: string(f)}, nil
}

// Answer says whether a history satisfies a consistency model.
type Answer string

// The possible values of Answer. Unknown means that a limit was reached.
const (
	Satisfied Answer = "satisfied"
	Violated  Answer = "violated"
	Unknown   Answer = "unknown"
)

// A Verdict is the result of a check.
type Verdict struct {
	Answer      Answer
	Explanation string // the human-readable output of clio, including warnings
}

// Options configure a check. With the zero value, the only limit is the machine's memory.
type Options struct {
	Timeout time.Duration // if the check takes longer, its Answer is Unknown
	Flags   []string      // additional options for `clio check`, such as "--report=report.html" or "--staleness=500ms"
	// VersionOrder declares that the recorded versions define the order of each key's updates, like `clio check --version-order`.
	VersionOrder bool
	// Partial declares what the log lacks, "start" or "writes", like `clio check --partial`.
	Partial string
	// Complete declares that a log in your own format has every write, like `clio check --complete`.
	Complete bool
	// AllowUntested lets a history satisfy a model that it could not have violated, like `clio check --allow-untested`.
	AllowUntested bool
}

// TB is the part of testing.TB that Require uses.
type TB interface {
	Helper()
	Logf(format string, args ...any)
	Fatalf(format string, args ...any)
}

// Require fails the test unless the history satisfies all the given consistency models. `clio models` lists their names.
//
// The test also fails if the verdict is unknown, if the history cannot be checked, or if it could not have revealed a violation: for
// example, if no read returned or no write succeeded. On failure, Require saves the history in a temporary file, and the explanation refers
// to the lines of that file. By default, the check stops before the test's own timeout.
func Require(t TB, history History, consistency string, more ...string) {
	t.Helper()
	Options{}.Require(t, history, consistency, more...)
}

// Check checks a history against one consistency model. It returns an error if the history cannot be checked.
// That includes a history that could not have revealed a violation, unless Options.AllowUntested is set.
func Check(history History, consistency string) (Verdict, error) {
	return Options{}.Check(history, consistency)
}

// Require is like the package-level Require, but uses these options.
func (o Options) Require(t TB, history History, consistency string, more ...string) {
	t.Helper()
	for _, name := range append([]string{consistency}, more...) {
		verdict, in, err := o.within(t).check(history, name)
		switch {
		case err != nil:
			t.Fatalf("%v", err)
			return
		case verdict.Answer != Satisfied:
			t.Fatalf("clio check -m %s: %s\n%s%s", name, verdict.Answer, verdict.Explanation, in.kept())
			return
		case in.provesNothing() && !o.AllowUntested:
			t.Fatalf("clio check -m %s: there is nothing to check\n%s%s", name, verdict.Explanation, in.kept())
			return
		}
		t.Logf("%s", verdict.Explanation)
	}
}

// Check is like the package-level Check, but uses these options.
func (o Options) Check(history History, consistency string) (Verdict, error) {
	verdict, _, err := o.check(history, consistency)
	return verdict, err
}

// within leaves a fifth of the test's time for the explanation. Otherwise `go test` would end with a panic.
func (o Options) within(t TB) Options {
	if test, ok := t.(interface{ Deadline() (time.Time, bool) }); ok && o.Timeout == 0 {
		if deadline, ok := test.Deadline(); ok && time.Until(deadline) > time.Millisecond {
			o.Timeout = time.Until(deadline) / 5 * 4
		}
		if o.Timeout > time.Minute { // the worker parses its arguments only when they change
			o.Timeout = o.Timeout.Truncate(time.Second)
		}
	}
	return o
}

func (o Options) check(history History, consistency string) (Verdict, *input, error) {
	if strings.TrimSpace(consistency) == "" || strings.Contains(consistency, ",") {
		return Verdict{}, nil, fmt.Errorf("clio: found %q; expected one consistency model, such as \"linearizable\"", consistency)
	}
	in, err := history.prepare(consistency)
	if err != nil {
		return Verdict{}, nil, fmt.Errorf("clio: %w", err)
	}
	arguments := append([]string{"--model=" + consistency}, in.flags...)
	if strings.Contains(strings.Join(o.Flags, " "), "--timeout") {
		o.Timeout = 0
	} else if o.Timeout > 0 {
		arguments = append(arguments, fmt.Sprintf("--timeout=%.9f", o.Timeout.Seconds()))
	}
	if o.VersionOrder {
		arguments = append(arguments, "--version-order")
	}
	if o.Partial != "" {
		arguments = append(arguments, "--partial="+o.Partial)
	}
	if o.Complete {
		arguments = append(arguments, "--complete")
	}
	if o.AllowUntested {
		arguments = append(arguments, "--allow-untested")
	}
	verdict, err := in.judge(arguments, o)
	if err != nil {
		return Verdict{}, nil, fmt.Errorf("clio: %w%s", err, in.kept())
	}
	return verdict, in, nil
}

func program() (string, error) {
	name := os.Getenv("CLIO")
	if name == "" {
		name = "clio"
	}
	path, err := exec.LookPath(name)
	if err != nil {
		return "", fmt.Errorf("%w; install Clio, or set CLIO to the path of the program", err)
	}
	return path, nil
}

// provesNothing is true for what the program only warns of: an empty file among joined ones.
func (in *input) provesNothing() bool {
	for _, one := range in.judged {
		if one.warns("empty-file") {
			return true
		}
	}
	return false
}

// judge runs the check. Its exit status is the answer (docs/exit-status.md).
func (in *input) judge(arguments []string, o Options) (Verdict, error) {
	result, verdicts, err := in.runWithJSON(arguments, o)
	if err == errTimeout {
		return Verdict{Answer: Unknown, Explanation: fmt.Sprintf("%v, after %v; raise Options.Timeout", err, o.Timeout)}, nil
	}
	if err != nil {
		return Verdict{}, err
	}
	text := string(result.stdout) + string(result.stderr)
	if in.path == standardInput {
		text = strings.ReplaceAll("\n"+strings.TrimPrefix(text, "-\n"), "\n-:", "\nhistory:")[1:]
	}
	text = strings.TrimRight(text, "\n")
	answer, judged := map[int]Answer{0: Satisfied, 1: Violated, 3: Unknown}[result.status]
	if !judged {
		return Verdict{}, fmt.Errorf("%s (exit status %d)", strings.TrimPrefix(text, "clio: "), result.status)
	}
	// The exit status alone proves nothing: --help or an empty shard also exits with 0.
	if in.judged = parseJudgements(verdicts); !confirm(in.judged, answer) {
		return Verdict{}, fmt.Errorf("the program gave no verdict: the flags leave nothing to check\n%s", text)
	}
	return Verdict{Answer: answer, Explanation: text}, nil
}

// runWithJSON also returns the verdicts as JSON. They follow the text on standard output, which is faster than a file. They need a file
// if there may be several histories, or if the user's flags may print anything else.
func (in *input) runWithJSON(arguments []string, o Options) (response, []byte, error) {
	if in.path == standardInput && len(o.Flags) == 0 {
		result, err := in.run(append(arguments, "--json-file=-"), o.Timeout)
		lastLine := bytes.LastIndexByte(bytes.TrimSpace(result.stdout), '\n') + 1
		verdicts := result.stdout[lastLine:]
		result.stdout = result.stdout[:lastLine]
		return result, verdicts, err
	}
	path, err := temporaryFile(nil)
	if err != nil {
		return response{}, nil, err
	}
	defer os.Remove(path)
	result, err := in.run(append(append(arguments, o.Flags...), "--json-file="+path), o.Timeout)
	verdicts, _ := os.ReadFile(path) // without them, there is no verdict
	return result, verdicts, err
}

func (in *input) run(arguments []string, timeout time.Duration) (response, error) {
	arguments = append(arguments, "--", in.path)
	if in.model == nil {
		return runCheck(arguments, in.lines, nil)
	}
	return in.model.run(arguments, in.lines, timeout)
}

// kept writes the history to a file that outlives the test, and returns a line that says where.
func (in *input) kept() string {
	if in.keep == nil {
		return ""
	}
	path, err := temporaryFile(in.keep())
	if err != nil {
		return "\nthe history could not be saved: " + err.Error()
	}
	if in.model != nil {
		return "\nthe operations are in " + path + "; the Go model is available only inside the test, so pass options such as --report in Options.Flags"
	}
	return "\nthe history is in " + path
}

func temporaryFile(contents []byte) (string, error) {
	file, err := os.CreateTemp("", "clio-*.jsonl")
	if err != nil {
		return "", err
	}
	_, err = file.Write(contents)
	if closing := file.Close(); err == nil {
		err = closing
	}
	if err != nil {
		os.Remove(file.Name())
		return "", err
	}
	return file.Name(), nil
}
