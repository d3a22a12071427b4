// This program runs three kfake brokers on the ports that its arguments name.
package main

import (
	"log"
	"os"
	"strconv"

	"github.com/twmb/franz-go/pkg/kfake"
)

func main() {
	var ports []int
	for _, argument := range os.Args[1:] {
		port, err := strconv.Atoi(argument)
		if err != nil {
			log.Fatal(err)
		}
		ports = append(ports, port)
	}
	// By default, kfake applies retention only once an hour.
	retention := kfake.BrokerConfigs(map[string]string{"log.cleaner.backoff.ms": "1000"})
	if _, err := kfake.NewCluster(kfake.Ports(ports...), retention); err != nil {
		log.Fatal(err)
	}
	select {}
}
