// What a wallet's home screen reads: the balance, the sums by month and the last ride. There are no proofs.
// Like a node, the server verifies the holder's read grant with each request (docs/formats.md, 10).

package main

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"log"
	"net/http"
	"strings"
	"time"
)

const grantType = "application/vnd.tanji.read-grant+json"

// Each selects the JSON answer for the account $1.
var walletQueries = map[string]string{
	"home": "select json_build_object('points', points)::text from account where id = $1",
	"earned": `select coalesce(json_agg(months), '[]')::text from (
		select month, sum(grams) as grams from ride where account = $1 group by month order by month) months`,
	"history": `select coalesce(json_agg(newest), '[]')::text from (
		select * from ride where account = $1 order by batch desc limit 1) newest`,
}

// read answers GET /v1/accounts/ACCOUNT/QUERY.
func (s *server) read(reply http.ResponseWriter, request *http.Request) {
	name, query, _ := strings.Cut(strings.TrimPrefix(request.URL.Path, "/v1/accounts/"), "/")
	var account id
	if account.UnmarshalText([]byte(name)) != nil || walletQueries[query] == "" {
		http.NotFound(reply, request)
		return
	}
	if !s.isGranted(account, strings.TrimPrefix(request.Header.Get("Authorization"), "Bearer ")) {
		reply.WriteHeader(http.StatusUnauthorized)
		return
	}
	var answer []byte
	if err := s.database.QueryRow(request.Context(), walletQueries[query], [16]byte(account)).Scan(&answer); err != nil {
		log.Print(err)
		reply.WriteHeader(http.StatusInternalServerError)
		return
	}
	reply.Header().Set("Content-Type", "application/json")
	reply.Write(answer)
}

func (s *server) isGranted(account id, token string) bool {
	parts := strings.Split(token, ".")
	if len(parts) != 4 || parts[0] != "tg1" {
		return false
	}
	var grant struct {
		Ledger   string `json:"ledger"`
		Account  id     `json:"account"`
		NotAfter int64  `json:"not_after"`
	}
	payload, err := base64.RawURLEncoding.DecodeString(parts[1])
	if err != nil || json.Unmarshal(payload, &grant) != nil {
		return false
	}
	if grant.Ledger != ledgerID || grant.Account != account || grant.NotAfter < time.Now().UnixMilli() {
		return false
	}
	signature, err := base64.RawURLEncoding.DecodeString(parts[3])
	if err != nil {
		return false
	}
	key, err := s.keyOf(account)
	return err == nil && ed25519.Verify(key.public, signedBytes(grantType, payload), signature)
}
