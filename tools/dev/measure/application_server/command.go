// A command has the fields of Tanji's redemption.reserve, and is signed in the same way (docs/formats.md, 2).

package main

import (
	"bytes"
	"crypto/ed25519"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
)

const (
	commandType     = "redemption.reserve"
	payloadType     = "application/vnd.tanji.command+json"
	signatureHeader = "Tanji-Signature"
	ledgerID        = "5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a5a"
)

// id is written as 32 hex digits, and stored as a uuid.
type id [16]byte

func (i id) MarshalText() ([]byte, error) {
	return []byte(hex.EncodeToString(i[:])), nil
}

func (i *id) UnmarshalText(text []byte) error {
	if len(text) != hex.EncodedLen(len(i)) {
		return errors.New("an id has 32 hex digits")
	}
	_, err := hex.Decode(i[:], text)
	return err
}

type reservation struct {
	Account     id      `json:"account"`
	Offer       string  `json:"offer"`
	Quantity    int32   `json:"quantity"`
	Points      int64   `json:"points,string"`
	HoldS       int32   `json:"hold_s"`
	Instruction *string `json:"instruction"`
}

type command struct {
	Type     string      `json:"type"`
	Version  int         `json:"v"`
	Ledger   string      `json:"ledger"`
	ID       id          `json:"id"`
	NotAfter int64       `json:"not_after"`
	Salt     id          `json:"salt"`
	Body     reservation `json:"body"`
}

// signedCommand is a command with the bytes that it arrived in.
type signedCommand struct {
	command
	payload   []byte
	keyID     id
	signature []byte
}

// signedBytes is what a signature covers: the pre-authentication encoding of DSSE.
func signedBytes(kind string, payload []byte) []byte {
	return fmt.Appendf(nil, "DSSEv1 %d %s %d %s", len(kind), kind, len(payload), payload)
}

// readCommand checks the form of a command. It does not verify the signature.
func readCommand(payload []byte, header string) (*signedCommand, error) {
	read := &signedCommand{payload: payload}
	decoder := json.NewDecoder(bytes.NewReader(payload))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&read.command); err != nil {
		return nil, err
	}
	if read.Type != commandType || read.Version != 1 || read.Ledger != ledgerID {
		return nil, errors.New("the type, the version or the ledger is unknown")
	}
	if read.Body.Quantity <= 0 || read.Body.Points <= 0 || read.Body.HoldS <= 0 {
		return nil, errors.New("an amount is invalid")
	}
	keyID, signature, _ := strings.Cut(strings.TrimPrefix(header, "keyid="), "; sig=")
	if err := read.keyID.UnmarshalText([]byte(keyID)); err != nil {
		return nil, err
	}
	var err error
	read.signature, err = base64.StdEncoding.DecodeString(signature)
	return read, err
}

func (c *signedCommand) isSignedBy(key ed25519.PublicKey) bool {
	return ed25519.Verify(key, signedBytes(payloadType, c.payload), c.signature)
}
