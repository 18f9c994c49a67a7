// Shows that the server does the checks that it is measured with.

package main

import (
	"log"
	"math"
	"strings"
)

// probe sends valid, repeated and invalid commands at once, so that they meet in one transaction. It
// returns how many of them have to be in the chain.
func probe(address string) int {
	const valid = 8
	people := holders(2)
	alice, bob := people[0], people[1]
	changed := func(change func(*command)) []byte {
		made := alice.reserve()
		change(&made)
		return alice.request(made)
	}
	first := alice.reserve()
	type question struct {
		request []byte
		answer  string
	}
	ask := func(questions ...question) {
		inParallel(len(questions), func(i int) {
			server := connect(address)
			defer server.Close()
			if answer := server.ask(questions[i].request); !strings.Contains(answer, questions[i].answer) {
				log.Fatalf("the server answered %s instead of %s", answer, questions[i].answer)
			}
		})
	}
	ask(question{alice.request(first), applied})

	questions := []question{
		{bob.request(alice.reserve()), "signature_invalid"},
		{holder{keyID: alice.keyID, key: bob.key}.request(alice.reserve()), "signature_invalid"},
		{changed(func(c *command) { c.Body.Account = id{} }), "account_unknown"},
		{changed(func(c *command) { c.Body.Points = -1 }), "malformed"},
		{changed(func(c *command) { c.Body.Points = math.MaxInt64 }), "insufficient_points"},
		{changed(func(c *command) { c.NotAfter = 1 }), "expired"},
		{changed(func(c *command) { c.ID = first.ID }), "id_reused"},
	}
	for i := 1; i < valid; i++ {
		twice := question{alice.request(alice.reserve()), applied}
		questions = append(questions, twice, twice)
	}
	ask(questions...)
	return valid
}
