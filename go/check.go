// Package clio records what clients ask a store, and judges whether the answers are consistent.
//
//	var recorder clio.Recorder
//	write := recorder.Invoke("client 1", "write", "x", 5) // before the request is sent
//	write.Ok()                                            // after its answer has arrived
//	recorder.Invoke("client 2", "read", "x").Ok(5)
//	clio.Require(t, &recorder, "linearizable")
//
// A model and a history that were written for Porcupine work as they are:
//
//	clio.Require(t, clio.Operations(model, operations), "linearizable")
//
// The program clio makes the decisions. It is $CLIO, or else clio on the PATH.
package clio

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"time"
)

// A History is something to judge: a *Recorder, a *ModelRecorder, or the result of Operations, Events or File.
type History interface {
	// prepare takes a snapshot for a check of this consistency model.
	prepare(consistency string) (*input, error)
}

// input is a history as the program gets it.
type input struct {
	path   string                // of a file; or empty, and
	write  func(io.Writer) error // writes the history for the program
	keep   func(io.Writer) error // writes the same lines for people
	flags  []string
	model  *modelServer // nil unless the model is written in Go
	judged []judgement  // what the program said of it, a history each
}

// File is a history in any format that Clio reads.
type File string

func (f File) prepare(string) (*input, error) {
	if _, err := os.Stat(string(f)); err != nil {
		return nil, err
	}
	return &input{path: string(f)}, nil
}

// Answer says whether a history satisfies a consistency model.
type Answer string

// The answers. Unknown means that a limit was reached.
const (
	Satisfied Answer = "satisfied"
	Violated  Answer = "violated"
	Unknown   Answer = "unknown"
)

// A Verdict is the result of a check.
type Verdict struct {
	Answer      Answer
	Explanation string // what the program prints, warnings included; for people
}

// Options limit a check. The zero value has no limit but the machine's memory.
type Options struct {
	Timeout time.Duration // the answer is Unknown after that
	Flags   []string      // more options of `clio check`, such as "--report=report.html" or "--staleness=500ms"
	// VersionOrder declares that the versions order the updates of each key, as `clio check --version-order` does.
	VersionOrder bool
}

// TB is the part of testing.TB that Require uses.
type TB interface {
	Helper()
	Logf(format string, args ...any)
	Fatalf(format string, args ...any)
}

// Require ends the test as failed unless the history satisfies all these consistency models, which `clio models` lists.
//
// It also fails if the answer is unknown, if the history cannot be judged, and if it could not have shown a violation: for example,
// if no read was answered or no write succeeded. It then keeps the history in a temporary file, whose lines the explanation names.
// The check ends in time for the test's own timeout.
func Require(t TB, history History, consistency string, more ...string) {
	t.Helper()
	Options{}.Require(t, history, consistency, more...)
}

// Check judges a history by one consistency model. The error says why it could not be judged.
// Unlike Require, it accepts a history that could not have shown a violation: that is Satisfied, and the explanation has a warning.
func Check(history History, consistency string) (Verdict, error) {
	return Options{}.Check(history, consistency)
}

// Require is the function Require with these options.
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
		case in.provesNothing():
			t.Fatalf("clio check -m %s: there is nothing to judge\n%s%s", name, verdict.Explanation, in.kept())
			return
		}
		t.Logf("%s", verdict.Explanation)
	}
}

// Check is the function Check with these options.
func (o Options) Check(history History, consistency string) (Verdict, error) {
	o.Flags = append([]string{"--allow-untested"}, o.Flags...)
	verdict, _, err := o.check(history, consistency)
	return verdict, err
}

// within leaves a fifth of the test's time for the explanation. Otherwise `go test` would end with a panic.
func (o Options) within(t TB) Options {
	if test, ok := t.(interface{ Deadline() (time.Time, bool) }); ok && o.Timeout == 0 {
		if deadline, ok := test.Deadline(); ok && time.Until(deadline) > time.Millisecond {
			o.Timeout = time.Until(deadline) / 5 * 4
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
	arguments := append([]string{"check", "--model=" + consistency}, in.flags...)
	if strings.Contains(strings.Join(o.Flags, " "), "--timeout") {
		o.Timeout = 0
	} else if o.Timeout > 0 {
		arguments = append(arguments, fmt.Sprintf("--timeout=%.9f", o.Timeout.Seconds()))
	}
	if o.VersionOrder {
		arguments = append(arguments, "--version-order")
	}
	verdict, err := in.judge(append(arguments, o.Flags...), o.Timeout)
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

// provesNothing is true for what the program only warns of: a history of updates alone, or an empty one among joined files.
// Its earlier versions also passed a history without operations, or without answers.
func (in *input) provesNothing() bool {
	for _, one := range in.judged {
		if one.Operations == 0 || one.warns("empty-file") || one.warns("missing-answers") || one.warns("no-reads") {
			return true
		}
	}
	return false
}

// judge runs the program. Its exit status is the answer (docs/exit-status.md).
func (in *input) judge(arguments []string, timeout time.Duration) (Verdict, error) {
	path, err := program()
	if err != nil {
		return Verdict{}, err
	}
	if in.path == "" {
		if in.path, err = temporaryFile(in.write); err != nil {
			return Verdict{}, err
		}
		defer os.Remove(in.path)
	}
	jsonFile, err := temporaryFile(func(io.Writer) error { return nil })
	if err != nil {
		return Verdict{}, err
	}
	defer os.Remove(jsonFile)
	var said, complained *bytes.Buffer
	var command *exec.Cmd
	newCommand := func() *exec.Cmd {
		said, complained = &bytes.Buffer{}, &bytes.Buffer{}
		command = exec.Command(path, append(arguments, "--json-file="+jsonFile, "--", in.path)...)
		command.Stdout, command.Stderr = said, complained
		return command
	}
	if in.model != nil {
		err = in.model.run(newCommand, timeout)
	} else {
		err = newCommand().Run()
	}
	if err == errTimeout {
		return Verdict{Answer: Unknown, Explanation: fmt.Sprintf("%v, after %v; raise Options.Timeout", err, timeout)}, nil
	}
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		return Verdict{}, err
	}
	text := said.String() + complained.String()
	if in.write != nil {
		text = strings.NewReplacer(in.path+"\n", "", in.path+":", "history:", in.path, "HISTORY").Replace(text)
	}
	text = strings.TrimRight(text, "\n")
	answer, judged := map[int]Answer{0: Satisfied, 1: Violated, 3: Unknown}[command.ProcessState.ExitCode()]
	if !judged {
		return Verdict{}, fmt.Errorf("%s (%v)", strings.TrimPrefix(text, "clio: "), err)
	}
	// The exit status alone proves nothing: other programs are called clio too, and --help or an empty shard also exits with 0.
	if in.judged = readJudgements(jsonFile); !confirm(in.judged, answer) {
		return Verdict{}, fmt.Errorf("%s gave no verdict: it is not Clio, or the flags leave nothing to judge\n%s", path, text)
	}
	return Verdict{Answer: answer, Explanation: text}, nil
}

// kept writes the history to a file that outlives the test, and returns a line that says where.
func (in *input) kept() string {
	if in.keep == nil {
		return ""
	}
	path, err := temporaryFile(in.keep)
	if err != nil {
		return "\nthe history could not be kept: " + err.Error()
	}
	if in.model != nil {
		return "\nthe operations are in " + path + "; only a test can ask the model, so give options such as --report in Options.Flags"
	}
	return "\nthe history is in " + path
}

func temporaryFile(write func(io.Writer) error) (string, error) {
	file, err := os.CreateTemp("", "clio-*.jsonl")
	if err != nil {
		return "", err
	}
	buffered := bufio.NewWriter(file)
	if err = write(buffered); err == nil {
		err = buffered.Flush()
	}
	if closing := file.Close(); err == nil {
		err = closing
	}
	if err != nil {
		os.Remove(file.Name())
		return "", err
	}
	return file.Name(), nil
}
