// The HTTP server. Each request checks its own signature, so all cores share that work.

package main

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"sync"
	"time"

	"github.com/jackc/pgx/v4"
	"github.com/jackc/pgx/v4/pgxpool"
)

const largestPayload = 40_000

type storedKey struct {
	id     id
	public ed25519.PublicKey
}

type server struct {
	database *pgxpool.Pool
	chain    *chain
	keys     sync.Map // by account. A key never changes here, so it is read once
}

func serve(databaseURL, address string) error {
	config, err := pgxpool.ParseConfig(databaseURL)
	if err != nil {
		return err
	}
	// Each statement is planned once, and finds its accounts by their index even while there are few.
	settings := config.ConnConfig.RuntimeParams
	settings["search_path"] = "application"
	settings["plan_cache_mode"] = "force_generic_plan"
	settings["enable_hashjoin"] = "off"
	settings["enable_mergejoin"] = "off"
	s := &server{}
	if s.database, err = pgxpool.ConnectConfig(context.Background(), config); err != nil {
		return err
	}
	if s.chain, err = openChain(s.database); err != nil {
		return err
	}
	http.HandleFunc("/readyz", func(reply http.ResponseWriter, _ *http.Request) { fmt.Fprintln(reply, "ready") })
	http.HandleFunc("/v1/commands", s.answer)
	http.HandleFunc("/v1/accounts/", s.read)
	return http.ListenAndServe(address, nil)
}

func (s *server) answer(reply http.ResponseWriter, request *http.Request) {
	reply.Header().Set("Content-Type", "application/json")
	result := s.decide(http.MaxBytesReader(reply, request.Body, largestPayload), request.Header.Get(signatureHeader))
	if result.refusal != "" {
		reply.WriteHeader(http.StatusUnprocessableEntity)
		fmt.Fprintf(reply, `{"outcome":"refused","code":%q}`, result.refusal)
		return
	}
	fmt.Fprintf(reply, `{"outcome":"applied","number":%d,"hash":"%x"}`, result.number, result.hash)
}

func (s *server) decide(body io.Reader, signature string) outcome {
	payload, err := io.ReadAll(body)
	if err != nil {
		return outcome{refusal: "malformed"}
	}
	command, err := readCommand(payload, signature)
	if err != nil {
		return outcome{refusal: "malformed"}
	}
	key, err := s.keyOf(command.Body.Account)
	switch {
	case errors.Is(err, pgx.ErrNoRows):
		return outcome{refusal: "account_unknown"}
	case err != nil:
		log.Print(err)
		return outcome{refusal: "not_stored"}
	case key.id != command.keyID || !command.isSignedBy(key.public):
		return outcome{refusal: "signature_invalid"}
	case command.NotAfter < time.Now().UnixMilli():
		return outcome{refusal: "expired"}
	}
	return s.chain.execute(command)
}

func (s *server) keyOf(account id) (storedKey, error) {
	if known, found := s.keys.Load(account); found {
		return known.(storedKey), nil
	}
	var key storedKey
	err := s.database.QueryRow(context.Background(), "select key_id, key from account where id = $1",
		[16]byte(account)).Scan((*[16]byte)(&key.id), (*[]byte)(&key.public))
	if err == nil {
		s.keys.Store(account, key)
	}
	return key, err
}
