// Carries connections between nodes, and delivers every byte later, as a long line would.
//
//	delay MILLISECONDS LISTEN:TARGET …
//
// LISTEN and TARGET are ports on loopback. Prints `ready`, and ends when its input ends.
package main

import (
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"strconv"
	"strings"
	"time"
)

type piece struct {
	due   time.Time
	bytes []byte
}

// carry delivers what it reads after the delay, in order. The line is as broad as the pieces that it holds.
func carry(from, to net.Conn, delay time.Duration) {
	underway := make(chan piece, 1<<16)
	go func() {
		defer to.Close()
		for next := range underway {
			time.Sleep(time.Until(next.due))
			if _, err := to.Write(next.bytes); err != nil {
				from.Close()
			}
		}
	}()
	defer close(underway)
	for {
		buffer := make([]byte, 1<<16)
		count, err := from.Read(buffer)
		if count > 0 {
			underway <- piece{time.Now().Add(delay), buffer[:count]}
		}
		if err != nil {
			return
		}
	}
}

func accept(listener net.Listener, target string, delay time.Duration) {
	for {
		near, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		far, err := net.Dial("tcp", target)
		if err != nil {
			near.Close()
			continue
		}
		go carry(near, far, delay)
		go carry(far, near, delay)
	}
}

func main() {
	if len(os.Args) < 3 {
		log.Fatal("usage: delay MILLISECONDS LISTEN:TARGET …")
	}
	milliseconds, err := strconv.Atoi(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	for _, link := range os.Args[2:] {
		near, far, _ := strings.Cut(link, ":")
		listener, err := net.Listen("tcp", "127.0.0.1:"+near)
		if err != nil {
			log.Fatal(err)
		}
		go accept(listener, "127.0.0.1:"+far, time.Duration(milliseconds)*time.Millisecond)
	}
	fmt.Println("ready")
	io.Copy(io.Discard, os.Stdin)
}
