// This program gives franz-go a command line, so that the same checks can drive it, kcat and Kafka's Java tools.
package main

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"log"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

var (
	brokers          = flag.String("brokers", "", "bootstrap servers")
	topic            = flag.String("topic", "", "the topic to use")
	target           = flag.String("target", "", "the topic to copy to")
	group            = flag.String("group", "", "the consumer group")
	codec            = flag.String("codec", "none", "the compression codec")
	count            = flag.Int("count", 0, "the number of records to read")
	consumerProtocol = flag.Bool("consumer-protocol", false, "use KIP-848")
	ctx              = context.Background()
)

var codecNames = []string{"none", "gzip", "snappy", "lz4", "zstd"}

func main() {
	flag.Parse()
	commands := map[string]func(){
		"metadata": metadata, "admin": admin, "produce": produce, "consume": consume, "copy": copyTopic, "codec": printCodec,
		"share": share,
	}
	commands[flag.Arg(0)]()
}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func options(more ...kgo.Opt) []kgo.Opt {
	return append(more, kgo.SeedBrokers(strings.Split(*brokers, ",")...), kgo.ClientID("franz-go"), kgo.AllowAutoTopicCreation())
}

func consumerOptions() []kgo.Opt {
	opts := options(kgo.ConsumeTopics(*topic), kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	if *group != "" {
		opts = append(opts, kgo.ConsumerGroup(*group))
	}
	if *consumerProtocol {
		opts = append(opts, kgo.ServerSideBalancer())
	}
	return opts
}

func metadata() {
	for _, broker := range must(kadm.NewClient(must(kgo.NewClient(options()...))).ListBrokers(ctx)) {
		fmt.Printf("%s:%d\n", broker.Host, broker.Port)
	}
}

// admin creates a topic with two partitions, adds a third and changes its retention.
func admin() {
	client := kadm.NewClient(must(kgo.NewClient(options()...)))
	must(client.CreateTopic(ctx, 2, 3, nil, *topic))
	check(must(client.UpdatePartitions(ctx, 3, *topic)).Error())
	retention := []kadm.AlterConfig{{Name: "retention.ms", Value: kadm.StringPtr("123456789")}}
	check(must(client.AlterTopicConfigs(ctx, retention, *topic))[0].Err)
}

// produce writes the lines of standard input idempotently, and fails unless all are acknowledged.
func produce() {
	codecs := map[string]kgo.CompressionCodec{
		"none": kgo.NoCompression(), "gzip": kgo.GzipCompression(), "snappy": kgo.SnappyCompression(),
		"lz4": kgo.Lz4Compression(), "zstd": kgo.ZstdCompression(),
	}
	client := must(kgo.NewClient(options(kgo.DefaultProduceTopic(*topic), kgo.ProducerBatchCompression(codecs[*codec]))...))
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		client.Produce(ctx, kgo.StringRecord(lines.Text()), func(_ *kgo.Record, err error) { check(err) })
	}
	check(client.Flush(ctx))
}

func consume() {
	client := must(kgo.NewClient(consumerOptions()...))
	defer client.Close()
	for left := *count; left > 0; {
		fetches := client.PollRecords(ctx, left)
		check(fetches.Err())
		fetches.EachRecord(func(record *kgo.Record) { fmt.Printf("%s\n", record.Value) })
		left -= fetches.NumRecords()
	}
	if *group != "" {
		check(client.CommitUncommittedOffsets(ctx))
	}
}

// copyTopic copies records in transactions that also commit the group's offsets. It aborts every other transaction.
func copyTopic() {
	session := must(kgo.NewGroupTransactSession(append(consumerOptions(), kgo.TransactionalID(*group), kgo.DefaultProduceTopic(*target))...))
	defer session.Close()
	for left, commit := *count, false; left > 0; commit = !commit {
		fetches := session.PollRecords(ctx, left)
		check(fetches.Err())
		check(session.Begin())
		var copies []*kgo.Record
		fetches.EachRecord(func(record *kgo.Record) { copies = append(copies, kgo.SliceRecord(record.Value)) })
		check(session.ProduceSync(ctx, copies...).FirstErr())
		if must(session.End(ctx, kgo.TransactionEndTry(commit))) {
			left -= len(copies)
		}
	}
}

// printCodec prints the codec with which the topic's first record is stored.
func printCodec() {
	fetches := must(kgo.NewClient(consumerOptions()...)).PollRecords(ctx, 1)
	check(fetches.Err())
	fmt.Println(codecNames[fetches.Records()[0].Attrs.CompressionType()])
}

// share releases each record once and then accepts it. It prints the distinct values that it has accepted.
func share() {
	client := must(kgo.NewClient(options(kgo.ConsumeTopics(*topic), kgo.ShareGroup(*group))...))
	defer client.Close()
	for accepted := map[string]bool{}; len(accepted) < *count; {
		client.PollFetches(ctx).EachRecord(func(record *kgo.Record) {
			if record.DeliveryCount() == 1 {
				record.Ack(kgo.AckRelease)
				return
			}
			record.Ack(kgo.AckAccept)
			if value := string(record.Value); !accepted[value] {
				accepted[value] = true
				fmt.Println(value)
			}
		})
		check(client.FlushAcks(ctx))
	}
}
