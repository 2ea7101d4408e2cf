// Checks a history of reads and writes of one register with Porcupine, as the baseline of "synod history".
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"math"
	"os"

	"github.com/anishathalye/porcupine"
)

// event is a line of the history. Written values are positive, so null can be read as 0.
type event struct {
	Process int    `json:"process"`
	Type    string `json:"type"`
	F       string `json:"f"`
	Value   int    `json:"value"`
}

var register = porcupine.Model{
	Init: func() any { return 0 },
	Step: func(state, input, output any) (bool, any) {
		if call := input.(event); call.F == "write" {
			return true, call.Value
		}
		return output == state, state
	},
}

func main() {
	file, err := os.Open(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	var operations []porcupine.Operation
	pending := map[int]int{}
	lines := bufio.NewScanner(file)
	for time := int64(0); lines.Scan(); time++ {
		var e event
		if err := json.Unmarshal(lines.Bytes(), &e); err != nil {
			log.Fatal(err)
		}
		switch e.Type {
		case "invoke":
			// A write that times out never returns.
			pending[e.Process] = len(operations)
			operations = append(operations, porcupine.Operation{Input: e, Call: time, Return: math.MaxInt64})
		case "ok":
			operation := &operations[pending[e.Process]]
			operation.Output, operation.Return = e.Value, time
		}
	}
	if err := lines.Err(); err != nil {
		log.Fatal(err)
	}
	fmt.Println("linearizable:", porcupine.CheckOperations(register, operations))
}
