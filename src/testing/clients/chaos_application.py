"""Two correct and five buggy applications for the tests of `serve --chaos`. The arguments are a name and a folder."""

import os
import sys
import time
from pathlib import Path
from threading import Thread

from confluent_kafka import Consumer, KafkaException, Producer

name, folder = sys.argv[1], Path(sys.argv[2])
CONFIG = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": name, "log_level": 2}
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


def consume() -> None:
    """Appends each order's offset to a file until every partition has been read to its end, and then checks the file."""
    group = {"group.id": "billing", "group.instance.id": "only", "auto.offset.reset": "earliest"}
    consumer = Consumer({**CONFIG, **group, "enable.auto.commit": False, "enable.partition.eof": True})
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
    consumer.close()
    stored = {f"{partition}:{offset}" for partition, end in ends.items() for offset in range(end)}
    missing = stored - set((folder / "processed").read_text().splitlines())
    if missing:
        sys.exit(f"{len(missing)} orders were never processed.")


def consume_cooperatively() -> None:
    """Reads the orders while they are written. librdkafka's own assignor then handles the member that chaos adds."""
    group = {"group.id": "billing", "auto.offset.reset": "earliest", "partition.assignment.strategy": "cooperative-sticky"}
    consumer = Consumer({**CONFIG, **group})
    consumer.subscribe(["orders"])
    Thread(target=produce, args=[0.03]).start()
    keys: set[bytes | None] = set()
    while len(keys) < len(ORDERS):
        keys |= {message.key() for message in consumer.consume(100, timeout=0.2) if not message.error()}
    consumer.close()


if name == "cooperative":
    consume_cooperatively()
elif name in SETTINGS:
    produce(0.01)
else:
    if not (folder / "produced").exists():
        produce(0.002)
        (folder / "produced").touch()
    consume()
