// A service that does only what no replicated ledger can leave out. It writes each request to the log of
// every node, and answers once a majority has synced it. It looks at nothing and keeps no state, so its
// rate is a limit for every service that does more.
//
//	skeleton FOLDER NODES BYTES CONNECTIONS SECONDS
//
// All nodes are in this process and speak over loopback. Prints the requests per second.
package main

import (
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

const blockMax = 4 << 20

type request struct {
	body []byte
	done chan struct{}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func number(at int) int { return must(strconv.Atoi(os.Args[at])) }

// dial returns both ends of a new connection over loopback.
func dial(listener net.Listener) (near, far net.Conn) {
	near = must(net.Dial("tcp", listener.Addr().String()))
	return near, must(listener.Accept())
}

// readFrame reads a length of four bytes and what follows it.
func readFrame(from io.Reader) ([]byte, error) {
	var length [4]byte
	if _, err := io.ReadFull(from, length[:]); err != nil {
		return nil, err
	}
	body := make([]byte, binary.BigEndian.Uint32(length[:]))
	_, err := io.ReadFull(from, body)
	return body, err
}

func frame(body []byte) []byte {
	return append(binary.BigEndian.AppendUint32(nil, uint32(len(body))), body...)
}

func store(file *os.File, block []byte) {
	must(file.Write(block))
	must(0, syscall.Fdatasync(int(file.Fd())))
}

// follow stores each block and then acknowledges it.
func follow(leader net.Conn, file *os.File) {
	for {
		block, err := readFrame(leader)
		if err != nil {
			return
		}
		store(file, block)
		if _, err := leader.Write([]byte{1}); err != nil {
			return
		}
	}
}

// readAcks tells how many blocks the follower with this number has stored.
func readAcks(follower net.Conn, number int, acks chan<- int) {
	var ack [1]byte
	for {
		if _, err := io.ReadFull(follower, ack[:]); err != nil {
			return
		}
		acks <- number
	}
}

// lead puts everything that waits into one block, and answers it when a majority has stored it.
func lead(requests <-chan request, file *os.File, followers []net.Conn) {
	acks := make(chan int, 1024)
	for i, follower := range followers {
		go readAcks(follower, i, acks)
	}
	stored := make([]int, len(followers))
	for blocks := 1; ; blocks++ {
		first := <-requests
		waiting, block := []request{first}, append(make([]byte, 4), first.body...)
		for len(requests) > 0 && len(block) < blockMax {
			next := <-requests
			waiting, block = append(waiting, next), append(block, next.body...)
		}
		binary.BigEndian.PutUint32(block, uint32(len(block)-4))
		for _, follower := range followers {
			must(follower.Write(block))
		}
		store(file, block)
		for enough := false; !enough; {
			copies := 1
			for _, count := range stored {
				if count >= blocks {
					copies++
				}
			}
			if enough = 2*copies > len(followers)+1; !enough {
				stored[<-acks]++
			}
		}
		for _, each := range waiting {
			close(each.done)
		}
	}
}

// serve answers the requests of one client, one after the other.
func serve(client net.Conn, requests chan<- request) {
	for {
		body, err := readFrame(client)
		if err != nil {
			return
		}
		done := make(chan struct{})
		requests <- request{body, done}
		<-done
		if _, err := client.Write([]byte{1}); err != nil {
			return
		}
	}
}

func main() {
	if len(os.Args) != 6 {
		log.Fatal("usage: skeleton FOLDER NODES BYTES CONNECTIONS SECONDS")
	}
	nodes, size, connections := number(2), number(3), number(4)
	length := time.Duration(must(strconv.ParseFloat(os.Args[5], 64)) * float64(time.Second))
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	open := func(node int) *os.File {
		return must(os.Create(filepath.Join(os.Args[1], fmt.Sprintf("log-%d", node))))
	}
	var followers []net.Conn
	for node := 2; node <= nodes; node++ {
		near, far := dial(listener)
		go follow(far, open(node))
		followers = append(followers, near)
	}
	requests := make(chan request, connections)
	go lead(requests, open(1), followers)

	var answered atomic.Int64
	var clients sync.WaitGroup
	begin := time.Now()
	for i := 0; i < connections; i++ {
		near, far := dial(listener)
		go serve(far, requests)
		clients.Add(1)
		go func() {
			defer clients.Done()
			bytes, ack := frame(make([]byte, size)), make([]byte, 1)
			for time.Since(begin) < length {
				must(near.Write(bytes))
				must(io.ReadFull(near, ack))
				answered.Add(1)
			}
		}()
	}
	clients.Wait()
	fmt.Printf("%.1f\n", float64(answered.Load())/time.Since(begin).Seconds())
}
