package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

type guarantee int

const (
	atLeastOnce guarantee = iota
	exactlyOnce
	// offsetsOutsideTransaction is a bug: after a crash between the two commits, the same orders are copied again.
	offsetsOutsideTransaction
)

// runCopier writes an invoice for each order, reconnects after any error, and finally checks the invoices.
func runCopier(folder string, guarantee guarantee) {
	writeOrdersOnce(filepath.Join(folder, "produced"))
	admin := kadm.NewClient(newClient("admin", kgo.AlwaysRetryEOF()))
	for {
		err := copyOrders(guarantee, admin)
		if err == nil {
			break
		}
		log.Printf("Reconnecting after: %v", err)
	}
	copies := countInvoices(admin)
	endOffsets(admin, inputTopic).Each(func(end kadm.ListedOffset) {
		for offset := range end.Offset {
			id := orderID(end.Partition, offset)
			if copies[id] == 0 || (copies[id] > 1 && guarantee != atLeastOnce) {
				log.Fatalf("Order %s was copied %d times.", id, copies[id])
			}
		}
	})
}

func writeOrdersOnce(marker string) {
	if _, err := os.Stat(marker); err == nil {
		return
	}
	for number := range orderCount {
		shop().Produce(ctx, order(number), exitOnError)
	}
	check(shop().Flush(ctx))
	check(os.WriteFile(marker, nil, 0o600))
}

func orderID(partition int32, offset int64) string {
	return fmt.Sprintf("%d:%d", partition, offset)
}

// copyOrders copies until the group has committed every order, or until the first error.
func copyOrders(guarantee guarantee, admin *kadm.Client) error {
	options := clientOptions("copier", kgo.ConsumerGroup(groupID), kgo.ConsumeTopics(inputTopic), kgo.DisableAutoCommit(),
		kgo.SessionTimeout(3*time.Second), kgo.HeartbeatInterval(500*time.Millisecond), kgo.FetchMaxWait(500*time.Millisecond))
	var consumer, producer *kgo.Client
	var begin, commit func() error
	switch guarantee {
	case atLeastOnce:
		consumer = must(kgo.NewClient(options...))
		producer = consumer
		begin = func() error { return nil }
		commit = func() error { return consumer.CommitUncommittedOffsets(ctx) }
	case exactlyOnce:
		session := must(kgo.NewGroupTransactSession(append(options, kgo.TransactionalID("copier"))...))
		consumer, producer, begin = session.Client(), session.Client(), session.Begin
		commit = func() error {
			_, err := session.End(ctx, kgo.TryCommit)
			return err
		}
	case offsetsOutsideTransaction:
		consumer, producer = must(kgo.NewClient(options...)), newClient("copier-output", kgo.TransactionalID("copier"))
		defer producer.Close()
		begin = producer.BeginTransaction
		commit = func() error {
			if err := producer.EndTransaction(ctx, kgo.TryCommit); err != nil {
				return err
			}
			return consumer.CommitUncommittedOffsets(ctx)
		}
	}
	defer consumer.Close()
	// This aborts the transaction that a killed copier has left open, whose offsets would block the consumer.
	if _, _, err := producer.ProducerID(ctx); err != nil {
		return err
	}
	for {
		orders := pollBriefly(consumer, 10)
		if len(orders) == 0 {
			if hasCommittedAll(admin) {
				return nil
			}
			continue
		}
		if err := begin(); err != nil {
			return err
		}
		if err := producer.ProduceSync(ctx, invoicesFor(orders)...).FirstErr(); err != nil {
			return err
		}
		time.Sleep(200 * time.Millisecond)
		if err := commit(); err != nil {
			return err
		}
	}
}

func pollBriefly(consumer *kgo.Client, maxRecords int) []*kgo.Record {
	brief, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	return consumer.PollRecords(brief, maxRecords).Records()
}

func invoicesFor(orders []*kgo.Record) (invoices []*kgo.Record) {
	for _, order := range orders {
		invoices = append(invoices, &kgo.Record{Topic: outputTopic, Key: []byte(orderID(order.Partition, order.Offset))})
	}
	return invoices
}

func hasCommittedAll(admin *kadm.Client) bool {
	committed, err := admin.FetchOffsets(ctx, groupID)
	isComplete := err == nil
	endOffsets(admin, inputTopic).Each(func(end kadm.ListedOffset) {
		offset, _ := committed.Lookup(inputTopic, end.Partition)
		isComplete = isComplete && offset.At == end.Offset
	})
	return isComplete
}

// endOffsets retries until every partition has a leader that responds.
func endOffsets(admin *kadm.Client, topic string) kadm.ListedOffsets {
	for {
		offsets, err := admin.ListEndOffsets(ctx, topic)
		if err = errors.Join(err, offsets.Error()); err == nil {
			return offsets
		}
		log.Printf("Listing the offsets again after: %v", err)
		time.Sleep(200 * time.Millisecond)
	}
}

// countInvoices returns the number of committed invoices for each order.
func countInvoices(admin *kadm.Client) map[string]int {
	unread := map[int32]int64{}
	endOffsets(admin, outputTopic).Each(func(end kadm.ListedOffset) {
		if end.Offset > 0 {
			unread[end.Partition] = end.Offset
		}
	})
	reader := newClient("auditor", kgo.ConsumeTopics(outputTopic), kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.KeepControlRecords())
	copies := map[string]int{}
	for len(unread) > 0 {
		for _, record := range reader.PollFetches(ctx).Records() {
			if !record.Attrs.IsControl() {
				copies[string(record.Key)]++
			}
			if record.Offset+1 >= unread[record.Partition] {
				delete(unread, record.Partition)
			}
		}
	}
	return copies
}
