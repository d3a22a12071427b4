"""Correct and buggy applications for the tests of `serve --chaos`. The arguments are a name and a folder."""

import json
import os
import sys
import time
from http.client import HTTPConnection
from pathlib import Path
from threading import Thread
from urllib.parse import urlsplit

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer

name, folder = sys.argv[1], Path(sys.argv[2])
CONFIG = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": name, "log_level": 2}
# Without the short refresh interval, librdkafka joins only after five minutes if a fault hits its first Metadata request.
GROUP = {**CONFIG, "group.id": "billing", "auto.offset.reset": "earliest", "topic.metadata.refresh.interval.ms": 5000}
ORDERS = [f"order {number}" for number in range(600)]
SETTINGS = {"acks-1": {"acks": 1}, "acks-0": {"acks": 0}, "no-retries": {"retries": 0}, "no-idempotence": {}}


def produce(interval_seconds: float) -> None:
    producer = Producer({**CONFIG, **SETTINGS.get(name, {"enable.idempotence": True})})
    for order in ORDERS:
        producer.produce("orders", key=order, value=order)
        time.sleep(interval_seconds)
    producer.flush()


def commit(consumer: Consumer) -> None:
    try:
        consumer.commit(asynchronous=False)
    except KafkaException as error:
        print(f"The records will arrive again: {error}", file=sys.stderr)


def recover(consumer: Consumer, messages: list[Message]) -> None:
    """librdkafka does not retry an OffsetFetch request that fails with these errors, and never reads its partitions."""
    errors = {message.error().code() for message in messages if message.error()}
    if errors & {KafkaError.NOT_COORDINATOR, KafkaError.COORDINATOR_NOT_AVAILABLE}:
        print("The committed offsets were not available. Subscribing again.", file=sys.stderr)
        consumer.unsubscribe()
        consumer.subscribe(["orders"])


def fail_next_offset_fetch() -> None:
    fault = json.dumps({"api": "OffsetFetch", "action": "error", "error": "NOT_COORDINATOR"})
    connection = HTTPConnection(urlsplit(os.environ["HIGHWATER_URL"]).netloc)
    connection.request("POST", "/api/injectFault", fault, {"Authorization": f"Bearer {os.environ['HIGHWATER_TOKEN']}"})
    assert connection.getresponse().status == 200
    connection.close()


def consume() -> None:
    """Appends each order's offset to a file until every partition has been read to its end, and then checks the file."""
    consumer = Consumer({**GROUP, "group.instance.id": "only", "enable.auto.commit": False, "enable.partition.eof": True})
    consumer.subscribe(["orders"])
    ends: dict[int, int] = {}
    while len(ends) < 3:
        messages = consumer.consume(10, timeout=0.2)
        orders = [f"{one.partition()}:{one.offset()}\n" for one in messages if not one.error()]
        ends |= {one.partition(): one.offset() for one in messages if one.error() and one.error().name() == "_PARTITION_EOF"}
        if orders and name == "commits-first":
            commit(consumer)
        time.sleep(0.15)
        with open(folder / "processed", "a") as processed:
            processed.write("".join(orders))
        if orders and name != "commits-first":
            commit(consumer)
        recover(consumer, messages)
    consumer.close()
    stored = {f"{partition}:{offset}" for partition, end in ends.items() for offset in range(end)}
    missing = stored - set((folder / "processed").read_text().splitlines())
    if missing:
        sys.exit(f"{len(missing)} orders were never processed.")


def consume_cooperatively() -> None:
    """Reads the orders while they are written. librdkafka's own assignor then handles the member that chaos adds."""
    consumer = Consumer({**GROUP, "partition.assignment.strategy": "cooperative-sticky"})
    consumer.subscribe(["orders"])
    Thread(target=produce, args=[0.03]).start()
    keys: set[bytes | None] = set()
    while len(keys) < len(ORDERS):
        messages = consumer.consume(100, timeout=0.2)
        keys |= {message.key() for message in messages if not message.error()}
        recover(consumer, messages)
    consumer.close()


def consume_ignoring_errors() -> None:
    """No record is written, so chaos starts no fault that could end the stall."""
    consumer = Consumer(GROUP)
    consumer.subscribe(["orders"])
    assert consumer.poll().error().code() == KafkaError.NOT_COORDINATOR
    assert consumer.poll(20) is None
    consumer.close()


if name == "cooperative":
    consume_cooperatively()
elif name == "ignores-failed-offset-fetch":
    fail_next_offset_fetch()
    consume_ignoring_errors()
elif name in SETTINGS:
    produce(0.01)
else:
    if not (folder / "produced").exists():
        produce(0.002)
        (folder / "produced").touch()
    if name == "handles-failed-offset-fetch":
        fail_next_offset_fetch()
    consume()
