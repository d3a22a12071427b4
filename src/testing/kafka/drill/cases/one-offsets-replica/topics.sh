#!/bin/sh
kafka-topics.sh --bootstrap-server kafka-1:9092,kafka-2:9092,kafka-3:9092 --create --topic orders --partitions 6 --replication-factor 3
