"""One correct and five buggy applications for the tests of `serve --chaos`. The arguments are a name and a folder."""

import os
import sys
import time
from pathlib import Path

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
    """Appends each order to a file until every partition has been read to its end, and then checks the file."""
    group = {"group.id": "billing", "group.instance.id": "only", "auto.offset.reset": "earliest"}
    consumer = Consumer({**CONFIG, **group, "enable.auto.commit": False, "enable.partition.eof": True})
    consumer.subscribe(["orders"])
    finished: set[int] = set()
    while len(finished) < 3:
        messages = consumer.consume(10, timeout=0.2)
        orders = [message.value() for message in messages if not message.error()]
        finished |= {one.partition() for one in messages if one.error() and one.error().name() == "_PARTITION_EOF"}
        if orders and name == "commits-first":
            commit(consumer)
        time.sleep(0.15)
        with open(folder / "processed", "ab") as processed:
            processed.write(b"".join(order + b"\n" for order in orders))
        if orders and name != "commits-first":
            commit(consumer)
    consumer.close()
    missing = set(ORDERS) - set((folder / "processed").read_text().splitlines())
    if missing:
        sys.exit(f"{len(missing)} orders were never processed.")


if name in SETTINGS:
    produce(0.01)
else:
    if not (folder / "produced").exists():
        produce(0.002)
        (folder / "produced").touch()
    consume()
