package example

import (
	"testing"

	"clio"
)

// A counter that adds the input and returns the sum.
var counter = clio.Model{
	Init: func() any { return 0 },
	Step: func(state, input, output any) (bool, any) {
		sum := state.(int) + input.(int)
		return output == sum, sum
	},
}

func TestCounterIsLinearizable(t *testing.T) {
	operations := []clio.Operation{
		{ClientId: 0, Input: 5, Call: 0, Output: 5, Return: 10},
		{ClientId: 1, Input: 2, Call: 20, Output: 7, Return: 30},
	}
	clio.Require(t, clio.Operations(counter, operations), "linearizable")
}
