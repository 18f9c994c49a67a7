// A load for etcd: transactions that do the work of a ledger.
//
//	etcd_load ROWS BYTES CONNECTIONS SECONDS ADDRESS …
//
// A transaction stores ROWS rows of BYTES bytes, each under a tag that must be new, and writes the balance
// of an account for each row. etcd cannot add, so each connection has accounts of its own and keeps their
// balances. Prints the transactions per second, and the median and the 99th percentile in milliseconds.
package main

import (
	"bytes"
	"crypto/tls"
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"math/rand"
	"net"
	"net/http"
	"os"
	"sort"
	"strconv"
	"sync"
	"time"

	"golang.org/x/net/http2"
)

const tagBytes = 32

// Fields of etcd's messages, as etcdserverpb/rpc.proto numbers them.
const (
	txnCompare, txnSuccess     = 1, 2
	compareKey, compareVersion = 3, 4
	opPut                      = 2
	putKey, putValue           = 1, 2
	txnSucceeded               = 2
)

// field appends a field with a length, in the protobuf encoding.
func field(message []byte, number int, value []byte) []byte {
	message = binary.AppendUvarint(message, uint64(number<<3|2))
	message = binary.AppendUvarint(message, uint64(len(value)))
	return append(message, value...)
}

func put(transaction, key, value []byte) []byte {
	return field(transaction, txnSuccess, field(nil, opPut, field(field(nil, putKey, key), putValue, value)))
}

type worker struct {
	dice     *rand.Rand
	number   int
	payload  []byte
	balances []uint64
	took     []float64 // milliseconds
}

// transaction says: if no tag has a version, store all rows and balances.
func (w *worker) transaction() []byte {
	var conditions, writes []byte
	for row := range w.balances {
		tag := make([]byte, tagBytes)
		w.dice.Read(tag)
		absent := append(field(nil, compareKey, tag), compareVersion<<3, 0)
		conditions = field(conditions, txnCompare, absent)
		writes = put(writes, tag, w.payload)
		w.balances[row] += 100
		account := fmt.Sprintf("account/%d/%d", w.number, row)
		writes = put(writes, []byte(account), binary.BigEndian.AppendUint64(nil, w.balances[row]))
	}
	return append(conditions, writes...)
}

// succeeded finds the field that says whether all conditions held. Only the header comes before it.
func succeeded(reply []byte) bool {
	for len(reply) > 0 {
		key, size := binary.Uvarint(reply)
		value, more := binary.Uvarint(reply[size:])
		if key == txnSucceeded<<3 {
			return value == 1
		}
		reply = reply[size+more+int(value):]
	}
	return false
}

// send makes a gRPC call: a body with a prefix of five bytes, and the status in the trailer.
func send(client *http.Client, address string, message []byte) error {
	body := append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message))), message...)
	call, err := http.NewRequest("POST", "http://"+address+"/etcdserverpb.KV/Txn", bytes.NewReader(body))
	if err != nil {
		return err
	}
	call.Header.Set("Content-Type", "application/grpc")
	call.Header.Set("TE", "trailers")
	reply, err := client.Do(call)
	if err != nil {
		return err
	}
	defer reply.Body.Close()
	answer, err := io.ReadAll(reply.Body)
	if err != nil {
		return err
	}
	if status := reply.Trailer.Get("Grpc-Status"); status != "0" || len(answer) < 5 {
		return fmt.Errorf("status %q: %s%s", status, reply.Trailer.Get("Grpc-Message"),
			reply.Header.Get("Grpc-Message"))
	}
	if !succeeded(answer[5:]) {
		return fmt.Errorf("a tag was there before")
	}
	return nil
}

func (w *worker) run(address string, end time.Time) {
	client := &http.Client{Transport: &http2.Transport{
		AllowHTTP: true,
		DialTLS: func(network, address string, _ *tls.Config) (net.Conn, error) {
			return net.Dial(network, address)
		},
	}}
	for time.Now().Before(end) {
		message := w.transaction()
		begin := time.Now()
		if err := send(client, address, message); err != nil {
			log.Fatal(err)
		}
		w.took = append(w.took, float64(time.Since(begin).Microseconds())/1000)
	}
}

func main() {
	if len(os.Args) < 6 {
		log.Fatal("usage: etcd_load ROWS BYTES CONNECTIONS SECONDS ADDRESS …")
	}
	numbers := make([]float64, 4)
	for i := range numbers {
		var err error
		if numbers[i], err = strconv.ParseFloat(os.Args[i+1], 64); err != nil {
			log.Fatal(err)
		}
	}
	rows, size, addresses := int(numbers[0]), int(numbers[1]), os.Args[5:]
	workers := make([]worker, int(numbers[2]))
	begin := time.Now()
	end := begin.Add(time.Duration(numbers[3] * float64(time.Second)))
	var all sync.WaitGroup
	for i := range workers {
		all.Add(1)
		workers[i] = worker{dice: rand.New(rand.NewSource(begin.UnixNano() + int64(i))), number: i,
			payload: make([]byte, size-tagBytes), balances: make([]uint64, rows)}
		go func(i int) {
			defer all.Done()
			workers[i].run(addresses[i%len(addresses)], end)
		}(i)
	}
	all.Wait()
	seconds := time.Since(begin).Seconds()
	var took []float64
	for i := range workers {
		took = append(took, workers[i].took...)
	}
	sort.Float64s(took)
	share := func(percent int) float64 { return took[(len(took)*percent+99)/100-1] }
	fmt.Printf("%.1f %.3f %.3f\n", float64(len(took))/seconds, share(50), share(99))
}
