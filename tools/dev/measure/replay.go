// Sends prepared HTTP requests, for servers that are faster than a client in Python.
//
//	replay ADDRESS FILE CLIENTS SECONDS
//
// FILE is a JSON list of visits, and a visit is a list of requests. Each client sends one visit after another, and
// begins no more after SECONDS. Any status but 200 is fatal. It prints the number of visits, and the seconds they took.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

func must[Value any](value Value, err error) Value {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

type client struct {
	address    string
	connection net.Conn
	replies    *bufio.Reader
}

func (c *client) ask(request string) {
	if c.connection == nil {
		c.connection = must(net.Dial("tcp", c.address))
		c.replies = bufio.NewReader(c.connection)
	}
	must(0, c.connection.SetDeadline(time.Now().Add(time.Minute)))
	must(io.WriteString(c.connection, request))
	reply := must(http.ReadResponse(c.replies, nil))
	if reply.StatusCode != http.StatusOK {
		log.Fatalf("%s: %s %s", strings.Fields(request)[1], reply.Status, must(io.ReadAll(reply.Body)))
	}
	must(io.Copy(io.Discard, reply.Body))
	if reply.Close {
		c.connection.Close()
		c.connection = nil
	}
}

func main() {
	log.SetFlags(0)
	if len(os.Args) != 5 {
		log.Fatal("usage: replay ADDRESS FILE CLIENTS SECONDS")
	}
	var visits [][]string
	must(0, json.Unmarshal(must(os.ReadFile(os.Args[2])), &visits))
	clients, seconds := must(strconv.Atoi(os.Args[3])), must(strconv.ParseFloat(os.Args[4], 64))

	var begun atomic.Int64
	var running sync.WaitGroup
	begin := time.Now()
	for i := 0; i < clients; i++ {
		running.Add(1)
		go func() {
			defer running.Done()
			own := client{address: os.Args[1]}
			for first := true; first || time.Since(begin).Seconds() < seconds; first = false {
				for _, request := range visits[int(begun.Add(1))%len(visits)] {
					own.ask(request)
				}
			}
		}()
	}
	running.Wait()
	fmt.Println(begun.Load(), time.Since(begin).Seconds())
}
