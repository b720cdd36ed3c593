package clio

import (
	"bytes"
	"encoding/json"
)

// judgement is what `clio check` writes about one history (docs/schema/check.schema.json).
type judgement struct {
	Shard        string
	Operations   int
	Warnings     []string
	WarningCodes []string `json:"warning_codes"`
	Results      []struct{ Verdict Answer }
}

func (j judgement) warns(code string) bool {
	for _, given := range j.WarningCodes {
		if given == code {
			return true
		}
	}
	return false
}

// parseJudgements returns nothing unless it can read the whole text.
func parseJudgements(text []byte) []judgement {
	var all []judgement
	for _, line := range bytes.Split(bytes.TrimSpace(text), []byte("\n")) {
		var one judgement
		if json.Unmarshal(line, &one) != nil {
			return nil
		}
		all = append(all, one)
	}
	return all
}

// confirm is true if the judgements have the answer that the exit status gave. Satisfied must be the only one.
func confirm(all []judgement, answer Answer) bool {
	found := false
	for _, one := range all {
		emptyShard := one.Shard != "" && one.Operations == 0
		if emptyShard || len(one.WarningCodes) != len(one.Warnings) {
			return false
		}
		for _, result := range one.Results {
			if answer == Satisfied && result.Verdict != Satisfied {
				return false
			}
			found = found || result.Verdict == answer
		}
	}
	return found
}
