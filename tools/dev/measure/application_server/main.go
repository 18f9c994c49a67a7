// What people would build instead of Tanji: an application server that checks signed commands and keeps a
// hash chain of them in PostgreSQL. The same program has the clients that measure it.
//
//	application_server serve DATABASE ADDRESS
//	application_server accounts COUNT
//	application_server probe ADDRESS
//	application_server load ADDRESS ACCOUNTS CLIENTS WARM_UP_SECONDS SECONDS
//
// `serve` needs the tables of schema.sql, and for wallets those of history.sql.
// `accounts` prints the id, the key id and the public key of each
// account that the clients use. `probe` fails unless invalid commands are refused, and prints how many
// commands it had executed. `load` prints that number too, then the commands per second, and the median and
// the 99th percentile in milliseconds.
package main

import (
	"fmt"
	"log"
	"os"
	"runtime/debug"
	"strconv"
	"time"
)

func main() {
	log.SetFlags(0)
	debug.SetGCPercent(800) // the heap is small, so the default would collect many times a second
	words := os.Args[1:]
	is := func(name string, arguments int) bool { return len(words) == 1+arguments && words[0] == name }
	switch {
	case is("serve", 2):
		log.Fatal(serve(words[1], words[2]))
	case is("accounts", 1):
		for _, each := range holders(int(number(words[1]))) {
			fmt.Printf("%x %x %x\n", each.account, each.keyID, each.key.Public())
		}
	case is("probe", 1):
		fmt.Println(probe(words[1]))
	case is("load", 5):
		fmt.Println(load(words[1], holders(int(number(words[2]))), int(number(words[3])),
			seconds(words[4]), seconds(words[5])))
	default:
		log.Fatal("usage: application_server serve|accounts|probe|load …")
	}
}

func number(word string) float64 {
	value, err := strconv.ParseFloat(word, 64)
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func seconds(word string) time.Duration {
	return time.Duration(number(word) * float64(time.Second))
}
