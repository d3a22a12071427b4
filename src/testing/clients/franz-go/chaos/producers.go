package main

import (
	"fmt"
	"log"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// shop is the idempotent producer that the orders and the heartbeats share.
var shop = sync.OnceValue(func() *kgo.Client { return newClient("shop") })

// sendOrders sends each order a fixed number of times, and leaves all retries to the client library.
func sendOrders(copies int) {
	for number := range orderCount {
		for range copies {
			shop().Produce(ctx, order(number), exitOnError)
		}
		time.Sleep(orderGap)
	}
	check(shop().Flush(ctx))
}

// sendHeartbeats sends the same record five times a second, until shortly before the last order.
func sendHeartbeats() {
	const gap = 200 * time.Millisecond
	for range (orderCount*orderGap - time.Second) / gap {
		shop().Produce(ctx, &kgo.Record{Topic: inputTopic, Key: []byte("shop"), Value: []byte("alive")}, exitOnError)
		time.Sleep(gap)
	}
}

// resendAfterTimeout has a bug: it sends an order again if the first send has not been acknowledged within a second.
func resendAfterTimeout() {
	var orders sync.WaitGroup
	for number := range orderCount {
		orders.Go(func() {
			acknowledged := make(chan error, 1)
			shop().Produce(ctx, order(number), func(_ *kgo.Record, err error) { acknowledged <- err })
			select {
			case err := <-acknowledged:
				check(err)
			case <-time.After(time.Second):
				shop().Produce(ctx, order(number), exitOnError)
			}
		})
		time.Sleep(orderGap)
	}
	orders.Wait()
	check(shop().Flush(ctx))
}

func commitOrder(client *kgo.Client, number int) error {
	if err := client.BeginTransaction(); err != nil {
		return err
	}
	if err := client.ProduceSync(ctx, order(number)).FirstErr(); err != nil {
		return err
	}
	return client.EndTransaction(ctx, kgo.TryCommit)
}

func commitWithOneProducer() {
	client := newClient("shop", kgo.TransactionalID("shop"))
	for number := range 60 {
		check(commitOrder(client, number))
		time.Sleep(200 * time.Millisecond)
	}
}

// runShortJobs starts a transactional producer every two seconds, beside a steady producer. It fails if a job does.
func runShortJobs(options ...kgo.Opt) {
	var jobs sync.WaitGroup
	jobs.Go(func() { sendOrders(1) })
	for job := range 10 {
		jobs.Go(func() {
			id := fmt.Sprintf("job-%d", job)
			client := newClient(id, append([]kgo.Opt{kgo.TransactionalID(id)}, options...)...)
			defer client.Close()
			if err := commitOrder(client, orderCount+job); err != nil {
				log.Fatalf("%s failed: %v", id, err)
			}
		})
		time.Sleep(2 * time.Second)
	}
	jobs.Wait()
}
