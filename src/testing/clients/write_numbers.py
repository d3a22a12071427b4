"""Writes the numbers below 100,000 to orders over 15 seconds, with an idempotent producer."""

import os
import time

from confluent_kafka import Producer

producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "enable.idempotence": True})
for number in range(100_000):
    producer.produce("orders", str(number))
    if number % 1000 == 0:
        time.sleep(0.15)
        producer.poll(0)
producer.flush()
