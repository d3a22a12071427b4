package main

import (
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// createStall returns the longest wait of another client, in milliseconds, while a topic with 1,000 partitions is created.
func createStall() float64 {
	admin := kadm.NewClient(newClient())
	return longestWait(func() {
		_, err := admin.CreateTopic(ctx, 1000, 3, nil, "wide")
		check(err)
	})
}

// deleteStall returns the same while 500 topics are deleted in one request.
func deleteStall() float64 {
	admin := kadm.NewClient(newClient())
	var names []string
	for i := range 500 {
		names = append(names, fmt.Sprint("topic-", i))
	}
	created, err := admin.CreateTopics(ctx, 1, 3, nil, names...)
	check(err)
	check(created.Error())
	time.Sleep(*duration)
	return longestWait(func() {
		deleted, err := admin.DeleteTopics(ctx, names...)
		check(err)
		check(deleted.Error())
	})
}

// longestWait sends ApiVersions at the configured rate while work runs, and returns the slowest response's milliseconds.
func longestWait(work func()) float64 {
	other := newClient().SeedBrokers()[0]
	ping := func() float64 {
		start := time.Now()
		_, err := other.Request(ctx, kmsg.NewPtrApiVersionsRequest())
		check(err)
		return time.Since(start).Seconds() * 1000
	}
	ping()
	done := make(chan bool)
	go func() {
		work()
		close(done)
	}()
	longest := 0.0
	atRate(func() { longest = max(longest, ping()) })
	<-done
	return longest
}
