package main

import (
	"context"
	"fmt"
	"log"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

type commitPolicy int

const (
	// commitWhenQueued is a bug: the work that is dropped with a revoked partition has already been committed.
	commitWhenQueued commitPolicy = iota
	commitWhenProcessed
)

const (
	// timeInQueue makes sure that a member always has queued work when it loses a partition.
	timeInQueue = 2 * time.Second
	// stallTimeout is longer than any fault and the rebalance after it.
	stallTimeout = 20 * time.Second
)

// groupKinds returns the options of a member, for each kind of group. franz-go's default assignor is cooperative sticky.
var groupKinds = map[string]func(member string) []kgo.Opt{
	"cooperative": func(string) []kgo.Opt { return nil },
	"eager":       func(string) []kgo.Opt { return []kgo.Opt{kgo.Balancers(kgo.RangeBalancer())} },
	"static":      func(member string) []kgo.Opt { return []kgo.Opt{kgo.InstanceID(member)} },
	"kip-848":     func(string) []kgo.Opt { return []kgo.Opt{kgo.ServerSideBalancer()} },
	"static-kip-848": func(member string) []kgo.Opt {
		return []kgo.Opt{kgo.ServerSideBalancer(), kgo.InstanceID(member)}
	},
}

type queuedRecord struct {
	record *kgo.Record
	dueAt  time.Time
}

// member is a consumer that queues its records, and drops the queued records of a partition that it loses.
type member struct {
	mutex  sync.Mutex
	client *kgo.Client
	queue  []queuedRecord
}

// processOrders sends the orders to a group of two members, and fails unless each order is processed.
func processOrders(optionsOf func(member string) []kgo.Opt, policy commitPolicy) {
	processed := make(chan string)
	for number := range 2 {
		id := fmt.Sprintf("billing-%d", number)
		startMember(id, optionsOf(id), policy, processed)
	}
	// The members' own first rebalance must be over before there is any work to drop.
	time.Sleep(3 * time.Second)
	go sendOrders(1)
	seen := map[string]bool{}
	stall := time.NewTimer(stallTimeout)
	for len(seen) < orderCount {
		select {
		case key := <-processed:
			// A repeat is no progress. While its commits are rejected, a member repeats records after every rebalance.
			if !seen[key] {
				stall.Reset(stallTimeout)
			}
			seen[key] = true
		case <-stall.C:
			log.Fatalf("%d orders were never processed.", orderCount-len(seen))
		}
	}
}

func startMember(id string, options []kgo.Opt, policy commitPolicy, processed chan<- string) {
	m := &member{}
	m.client = newClient(id, append(options,
		kgo.ConsumerGroup(groupID), kgo.ConsumeTopics(inputTopic), kgo.FetchMaxWait(500*time.Millisecond),
		kgo.HeartbeatInterval(time.Second), kgo.AutoCommitMarks(), kgo.AutoCommitInterval(200*time.Millisecond),
		kgo.BlockRebalanceOnPoll(), kgo.OnPartitionsRevoked(m.dropQueued), kgo.OnPartitionsLost(m.dropQueued),
	)...)
	go func() {
		for {
			m.poll(policy)
		}
	}()
	go func() {
		for range time.Tick(orderGap) {
			m.processDue(policy, processed)
		}
	}()
}

func (m *member) poll(policy commitPolicy) {
	records := m.client.PollFetches(ctx).Records()
	defer m.client.AllowRebalance()
	m.mutex.Lock()
	defer m.mutex.Unlock()
	for _, record := range records {
		m.queue = append(m.queue, queuedRecord{record, time.Now().Add(timeInQueue)})
	}
	if policy == commitWhenQueued {
		m.client.MarkCommitRecords(records...)
	}
}

func (m *member) processDue(policy commitPolicy, processed chan<- string) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	for len(m.queue) > 0 && time.Now().After(m.queue[0].dueAt) {
		record := m.queue[0].record
		m.queue = m.queue[1:]
		processed <- string(record.Key)
		if policy == commitWhenProcessed {
			m.client.MarkCommitRecords(record)
		}
	}
}

func (m *member) dropQueued(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.queue = slices.DeleteFunc(m.queue, func(queued queuedRecord) bool {
		return slices.Contains(partitions[inputTopic], queued.record.Partition)
	})
}
