// This program holds the correct and the buggy franz-go applications that `serve --chaos` must judge. The arguments are
// an application's name and a folder, which keeps its state across restarts.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	inputTopic  = "orders"
	outputTopic = "invoices"
	groupID     = "billing"
	orderCount  = 400
	orderGap    = 50 * time.Millisecond
)

var ctx = context.Background()

func main() {
	name, folder := os.Args[1], os.Args[2]
	applications := map[string]func(){
		"resends-after-timeout":       resendAfterTimeout,
		"resends-beside-heartbeats":   func() { go sendHeartbeats(); resendAfterTimeout() },
		"sends-heartbeats":            func() { go sendHeartbeats(); sendOrders(1) },
		"sends-everything-twice":      func() { sendOrders(2) },
		"one-transactional-producer":  commitWithOneProducer,
		"short-jobs":                  func() { runShortJobs() },
		"short-jobs-retrying-eof":     func() { runShortJobs(kgo.AlwaysRetryEOF()) },
		"copies-at-least-once":        func() { runCopier(folder, atLeastOnce) },
		"copies-exactly-once":         func() { runCopier(folder, exactlyOnce) },
		"commits-outside-transaction": func() { runCopier(folder, offsetsOutsideTransaction) },
	}
	for kind, options := range groupKinds {
		applications["commits-queued-work-"+kind] = func() { processOrders(options, commitWhenQueued) }
		applications["commits-processed-work-"+kind] = func() { processOrders(options, commitWhenProcessed) }
	}
	applications[name]()
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func clientOptions(clientID string, more ...kgo.Opt) []kgo.Opt {
	brokers := strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	// By default, franz-go waits five seconds between two Metadata requests, which is longer than most faults last.
	return append([]kgo.Opt{kgo.SeedBrokers(brokers...), kgo.ClientID(clientID), kgo.MetadataMinAge(250 * time.Millisecond)}, more...)
}

func newClient(clientID string, more ...kgo.Opt) *kgo.Client {
	return must(kgo.NewClient(clientOptions(clientID, more...)...))
}

func order(number int) *kgo.Record {
	text := fmt.Appendf(nil, "order %d", number)
	return &kgo.Record{Topic: inputTopic, Key: text, Value: text}
}

func exitOnError(_ *kgo.Record, err error) {
	check(err)
}
