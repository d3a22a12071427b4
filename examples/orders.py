"""Writes orders in a transaction and reads them back in a consumer group.

    pip install -r examples/requirements.txt
    highwater serve --no-open --run "python examples/orders.py"

Nothing here is specific to Highwater: `--run` only sets KAFKA_BOOTSTRAP_SERVERS.
"""

import os
import sys

from confluent_kafka import Consumer, KafkaException, Producer
from confluent_kafka.admin import AdminClient, NewTopic

config = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "client.id": "orders-app"}
orders = {f"order {number}" for number in range(100)}

admin = AdminClient(config)
admin.create_topics([NewTopic("orders", num_partitions=3)])["orders"].result()

producer = Producer({**config, "transactional.id": "orders-app", "compression.type": "zstd"})
producer.init_transactions()
producer.begin_transaction()
for order in sorted(orders):
    producer.produce("orders", key=order, value=order)
producer.commit_transaction()

consumer = Consumer({**config, "group.id": "billing", "auto.offset.reset": "earliest"})
consumer.subscribe(["orders"])
missing = set(orders)
while missing:
    message = consumer.poll(timeout=30)
    if message is None:
        sys.exit(f"{len(missing)} orders did not arrive.")
    if message.error():
        raise KafkaException(message.error())
    missing.remove(message.value().decode())
consumer.close()
print(f"Read all {len(orders)} orders.")
