"""Kills a partition's leader from pytest, through the HTTP API.

    pip install -r examples/requirements.txt
    highwater serve --no-open --run "pytest examples/test_failover.py"
"""

import json
import os
from base64 import b64decode
from contextlib import closing
from http.client import HTTPConnection
from typing import Any
from urllib.parse import urlsplit

from confluent_kafka import Producer


def highwater(method: str, **fields: Any) -> Any:
    headers = {"Authorization": f"Bearer {os.environ['HIGHWATER_TOKEN']}"}
    with closing(HTTPConnection(urlsplit(os.environ["HIGHWATER_URL"]).netloc)) as connection:
        connection.request("POST", f"/api/{method}", json.dumps(fields), headers)
        reply = json.load(connection.getresponse())
    assert "error" not in reply, reply["error"]
    return reply["result"]


def test_no_order_is_lost_or_duplicated_when_the_leader_is_killed() -> None:
    highwater("createTopic", name="orders", configs={"min.insync.replicas": 2})
    producer = Producer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "enable.idempotence": True})

    def send(value: bytes) -> None:
        producer.produce("orders", value)
        assert producer.flush(60) == 0

    # The broker stores the first order, but the producer does not learn that and sends it again.
    highwater("injectFault", api="Produce", action="dropResponse")
    send(b"before")
    leader = highwater("leaderOf", topic="orders", partition=0)
    highwater("kill", server=leader)
    send(b"after")

    assert highwater("leaderOf", topic="orders", partition=0) != leader
    records = highwater("readRecords", topic="orders", partition=0)
    assert [b64decode(record["value"]) for record in records] == [b"before", b"after"]
