// The one writer of the audit chain. Each row needs the hash of the row before it, so commits cannot
// overlap. Instead, all commands that wait share one transaction.

package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"log"
	"time"

	"github.com/jackc/pgconn"
	"github.com/jackc/pgx/v4"
	"github.com/jackc/pgx/v4/pgxpool"
)

const largestGroup = 1024

// One statement is one transaction and one round trip. The driver prepares it at its first use.
const appendGroup = `
with command as (
    select * from unnest($2::bigint[], $3::uuid[], $4::uuid[], $5::text[], $6::int[], $7::bigint[],
                         $8::int[], $9::bytea[], $10::bytea[], $11::bytea[])
    as each(number, id, account, offer, quantity, points, hold_s, signature, payload, hash)),
reserved as (
    insert into reservation
    select id, number, account, offer, quantity, points, to_timestamp($1::bigint / 1000 + hold_s)
    from command),
paid as (
    update account set points = account.points - due.points
    from (select account as id, sum(points)::bigint as points from command group by 1) due
    where account.id = due.id)
insert into audit select number, $1, signature, payload, hash from command`

// link is a place in the chain.
type link struct {
	number int64
	hash   []byte
}

func (l link) next(timeMs int64, c *signedCommand) link {
	hash := sha256.New()
	hash.Write(l.hash)
	binary.Write(hash, binary.BigEndian, []int64{l.number + 1, timeMs})
	hash.Write(c.signature)
	hash.Write(c.payload)
	return link{l.number + 1, hash.Sum(nil)}
}

// outcome is the audit row of a command, or the code of its refusal.
type outcome struct {
	link
	refusal string
}

type waiting struct {
	*signedCommand
	done chan outcome
}

type chain struct {
	database *pgxpool.Pool
	queue    chan waiting
	head     link // the primary key of the audit rows stops a second writer from forking the chain
}

func openChain(database *pgxpool.Pool) (*chain, error) {
	c := &chain{database, make(chan waiting, largestGroup), link{hash: make([]byte, sha256.Size)}}
	err := database.QueryRow(context.Background(),
		"select number, hash from audit order by number desc limit 1").Scan(&c.head.number, &c.head.hash)
	if err != nil && !errors.Is(err, pgx.ErrNoRows) {
		return nil, err
	}
	go c.write()
	return c, nil
}

// execute returns when the command is committed or refused.
func (c *chain) execute(command *signedCommand) outcome {
	done := make(chan outcome, 1)
	c.queue <- waiting{command, done}
	return <-done
}

func (c *chain) write() {
	for first := range c.queue {
		group := []waiting{first}
		for len(c.queue) > 0 && len(group) < largestGroup {
			group = append(group, <-c.queue)
		}
		c.settle(group)
	}
}

// settle answers every command. One refusal fails the whole transaction, so the halves are then retried.
func (c *chain) settle(group []waiting) {
	links, err := c.commit(group)
	var failed *pgconn.PgError
	switch {
	case err == nil:
		c.head = links[len(links)-1]
		for i, each := range group {
			each.done <- outcome{link: links[i]}
		}
	case !errors.As(err, &failed) || failed.TableName == "audit":
		log.Fatal(err) // the head is now unknown, and a restart reads it again
	case len(group) > 1:
		c.settle(group[:len(group)/2])
		c.settle(group[len(group)/2:])
	default:
		group[0].done <- c.explain(group[0].signedCommand, failed)
	}
}

func (c *chain) commit(group []waiting) ([]link, error) {
	count, now, head := len(group), time.Now().UnixMilli(), c.head
	links, offers := make([]link, count), make([]string, count)
	numbers, points := make([]int64, count), make([]int64, count)
	ids, accounts := make([][16]byte, count), make([][16]byte, count)
	quantities, holds := make([]int32, count), make([]int32, count)
	signatures, payloads, hashes := make([][]byte, count), make([][]byte, count), make([][]byte, count)
	for i, each := range group {
		head = head.next(now, each.signedCommand)
		links[i], numbers[i], hashes[i] = head, head.number, head.hash
		ids[i], accounts[i], offers[i] = each.ID, each.Body.Account, each.Body.Offer
		quantities[i], points[i], holds[i] = each.Body.Quantity, each.Body.Points, each.Body.HoldS
		signatures[i], payloads[i] = each.signature, each.payload
	}
	_, err := c.database.Exec(context.Background(), appendGroup,
		now, numbers, ids, accounts, offers, quantities, points, holds, signatures, payloads, hashes)
	return links, err
}

// explain answers a command that failed alone. A repeated command gets its first answer again.
func (c *chain) explain(command *signedCommand, failed *pgconn.PgError) outcome {
	var first link
	var payload []byte
	err := c.database.QueryRow(context.Background(),
		"select number, hash, command from reservation join audit on number = reservation.audit where id = $1",
		[16]byte(command.ID)).Scan(&first.number, &first.hash, &payload)
	switch {
	case err == nil && bytes.Equal(payload, command.payload):
		return outcome{link: first}
	case err == nil:
		return outcome{refusal: "id_reused"}
	case errors.Is(err, pgx.ErrNoRows) && failed.ConstraintName == "enough_points":
		return outcome{refusal: "insufficient_points"}
	}
	log.Print(failed, err)
	return outcome{refusal: "not_stored"}
}
