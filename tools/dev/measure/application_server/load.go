// The load: each client sends its next command when the last one was answered.

package main

import (
	"log"
	"math"
	"runtime"
	"sort"
	"strings"
	"sync/atomic"
	"time"
)

// Commands a second that are signed in advance. If they run out, the measurement ends early.
const fastestClient, fastestCore, fastestServer = 8_000, 12_000, 100_000

// load returns how many commands were executed in all. The other figures leave out the warm-up.
func load(address string, spenders []holder, clients int, warmUp, length time.Duration) (
	executed int, rate, medianMs, slowestMs float64) {
	fastest := math.Min(float64(clients*fastestClient), float64(runtime.NumCPU()*fastestCore))
	requests := sign(spenders, int(math.Min(fastest, fastestServer)*(warmUp+length).Seconds()))

	var next, answered atomic.Int64
	took := make([][]float64, clients)
	begin := time.Now().Add(warmUp)
	end := begin.Add(length)
	inParallel(clients, func(client int) {
		server := connect(address)
		defer server.Close()
		for at := next.Add(1) - 1; at < int64(len(requests)) && time.Now().Before(end); at = next.Add(1) - 1 {
			sent := time.Now()
			if answer := server.ask(requests[at]); !strings.Contains(answer, applied) {
				log.Fatalf("a command was not executed: %s", answer)
			}
			answered.Add(1)
			if now := time.Now(); now.After(begin) && now.Before(end) {
				took[client] = append(took[client], float64(now.Sub(sent).Microseconds())/1000)
			}
		}
	})
	counted := math.Min(time.Since(begin).Seconds(), length.Seconds())

	var all []float64
	for _, each := range took {
		all = append(all, each...)
	}
	if len(all) == 0 {
		log.Fatal("no command was answered after the warm-up")
	}
	sort.Float64s(all)
	share := func(percent int) float64 { return all[(len(all)*percent+99)/100-1] }
	return int(answered.Load()), float64(len(all)) / counted, share(50), share(99)
}

// sign lets the accounts take turns.
func sign(spenders []holder, count int) [][]byte {
	requests, cores := make([][]byte, count), runtime.NumCPU()
	inParallel(cores, func(core int) {
		for at := core; at < count; at += cores {
			spender := spenders[at%len(spenders)]
			requests[at] = spender.request(spender.reserve())
		}
	})
	return requests
}
