// This program is the client of the server benchmark. It writes 1 kB records with acks=all, idempotence and no
// compression to a topic with three partitions and three replicas. Each command prints one number.
package main

import (
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"log"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	topic      = "bench"
	retryDelay = 50 * time.Millisecond
)

var (
	brokers  = flag.String("brokers", "", "bootstrap servers")
	duration = flag.Duration("duration", 0, "how long to write, or how long to wait for the cluster")
	rate     = flag.Int("rate", 100, "records per second, for latency and steady")
	ctx      = context.Background()
	value    = make([]byte, 1000)
)

func main() {
	flag.Parse()
	rand.Read(value)
	commands := map[string]func() float64{
		"first": first, "throughput": throughput, "latency": latency, "steady": steady,
		"create-stall": createStall, "delete-stall": deleteStall,
	}
	fmt.Println(commands[flag.Arg(0)]())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func newClient(more ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(append([]kgo.Opt{
		kgo.SeedBrokers(strings.Split(*brokers, ",")...),
		kgo.DefaultProduceTopic(topic),
		kgo.RequiredAcks(kgo.AllISRAcks()),
		kgo.ProducerBatchCompression(kgo.NoCompression()),
		kgo.ProducerLinger(0),
		kgo.MetadataMinAge(retryDelay),
		kgo.RetryBackoffFn(func(int) time.Duration { return retryDelay }),
	}, more...)...)
	check(err)
	return client
}

func produceOne(client *kgo.Client) {
	check(client.ProduceSync(ctx, &kgo.Record{Value: value}).FirstErr())
}

// first creates the topic as soon as the cluster can, writes one record, and returns the seconds that this took.
func first() float64 {
	start := time.Now()
	client := newClient()
	configs := map[string]*string{
		"min.insync.replicas": new("2"),
		"retention.bytes":     new("8388608"),
	}
	for {
		_, err := kadm.NewClient(client).CreateTopic(ctx, 3, 3, configs, topic)
		if err == nil || errors.Is(err, kerr.TopicAlreadyExists) {
			break
		}
		if time.Since(start) > *duration {
			log.Fatal(err)
		}
		time.Sleep(retryDelay)
	}
	produceOne(client)
	return time.Since(start).Seconds()
}

// throughput writes as fast as the cluster allows, and returns the acknowledged records per second.
func throughput() float64 {
	client := newClient()
	produceOne(client)
	var acknowledged atomic.Int64
	count := func(_ *kgo.Record, err error) {
		check(err)
		acknowledged.Add(1)
	}
	start := time.Now()
	for time.Since(start) < *duration {
		client.Produce(ctx, &kgo.Record{Value: value}, count)
	}
	check(client.Flush(ctx))
	return float64(acknowledged.Load()) / time.Since(start).Seconds()
}

// latency writes one record at a time, and returns the median milliseconds until its acknowledgment.
func latency() float64 {
	client := newClient(kgo.RecordPartitioner(kgo.RoundRobinPartitioner()))
	var times []float64
	atRate(func() {
		start := time.Now()
		produceOne(client)
		times = append(times, time.Since(start).Seconds()*1000)
	})
	slices.Sort(times)
	return times[len(times)/2]
}

// steady writes at a constant rate while a consumer group reads and commits, and returns the number of records read.
func steady() float64 {
	producer := newClient(kgo.RecordPartitioner(kgo.RoundRobinPartitioner()), kgo.ProducerLinger(50*time.Millisecond))
	consumer := newClient(kgo.ConsumeTopics(topic), kgo.ConsumerGroup(topic))
	var read atomic.Int64
	go func() {
		for {
			fetches := consumer.PollFetches(ctx)
			check(fetches.Err())
			read.Add(int64(fetches.NumRecords()))
		}
	}()
	atRate(func() {
		producer.Produce(ctx, &kgo.Record{Value: value}, func(_ *kgo.Record, err error) { check(err) })
	})
	check(producer.Flush(ctx))
	return float64(read.Load())
}

// atRate calls work at the configured rate for the configured duration.
func atRate(work func()) {
	start := time.Now()
	for due := time.Duration(0); due < *duration; due += time.Second / time.Duration(*rate) {
		time.Sleep(time.Until(start.Add(due)))
		work()
	}
}
