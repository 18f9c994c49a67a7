// The holders of the accounts: their keys, their requests and their connections.

package main

import (
	"bufio"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"time"
)

const applied = `"outcome":"applied"`

type holder struct {
	account, keyID id
	key            ed25519.PrivateKey
}

// holders are the same in every process, so that no file has to carry their keys.
func holders(count int) []holder {
	all := make([]holder, count)
	for i := range all {
		seed := sha256.Sum256(fmt.Appendf(nil, "holder %d", i))
		all[i].key = ed25519.NewKeyFromSeed(seed[:])
		names := sha256.Sum256(all[i].key.Public().(ed25519.PublicKey))
		copy(all[i].keyID[:], names[:16])
		copy(all[i].account[:], names[16:])
	}
	return all
}

// reserve makes a new command for one point. Its id begins with the time, as Tanji's ids do.
func (h holder) reserve() command {
	now := time.Now()
	made := command{Type: commandType, Version: 1, Ledger: ledgerID, NotAfter: now.Add(24 * time.Hour).UnixMilli(),
		Body: reservation{Account: h.account, Offer: "shop.load-5a5a5a5a", Quantity: 1, Points: 1, HoldS: 3600}}
	binary.BigEndian.PutUint64(made.ID[:], uint64(now.UnixMilli())<<16)
	for _, random := range [][]byte{made.ID[6:], made.Salt[:]} {
		_, err := rand.Read(random)
		must(err)
	}
	return made
}

// request signs a command, and returns all bytes of its HTTP request.
func (h holder) request(c command) []byte {
	payload, err := json.Marshal(c)
	must(err)
	signature := base64.StdEncoding.EncodeToString(ed25519.Sign(h.key, signedBytes(payloadType, payload)))
	return fmt.Appendf(nil, "POST /v1/commands HTTP/1.1\r\nHost: localhost\r\nContent-Type: %s\r\n"+
		"%s: keyid=%x; sig=%s\r\nContent-Length: %d\r\n\r\n%s",
		payloadType, signatureHeader, h.keyID, signature, len(payload), payload)
}

// connection stays open. It takes less CPU time from the server than an http.Client would.
type connection struct {
	net.Conn
	replies *bufio.Reader
}

func connect(address string) connection {
	opened, err := net.Dial("tcp", address)
	must(err)
	return connection{opened, bufio.NewReader(opened)}
}

// ask returns the body of the answer.
func (c connection) ask(request []byte) string {
	must(c.SetDeadline(time.Now().Add(time.Minute)))
	_, err := c.Write(request)
	must(err)
	reply, err := http.ReadResponse(c.replies, nil)
	must(err)
	body, err := io.ReadAll(reply.Body)
	must(err)
	return string(body)
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// inParallel calls work for each number below count, all at once, and waits for them.
func inParallel(count int, work func(int)) {
	done := make(chan struct{})
	for i := 0; i < count; i++ {
		go func(i int) {
			work(i)
			done <- struct{}{}
		}(i)
	}
	for i := 0; i < count; i++ {
		<-done
	}
}
