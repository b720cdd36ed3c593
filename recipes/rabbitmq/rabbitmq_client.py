# A client with a durable queue for each key, publisher confirms, and acknowledged deliveries.
#     rabbitmq_client.py PORT quorum|classic
import sys
from typing import Any, Set

import pika  # type: ignore[import-not-found]

from clio_client import serve, value_of

KIND = sys.argv[2]


class Client:
    def __init__(self) -> None:
        self.channel = pika.BlockingConnection(pika.ConnectionParameters("127.0.0.1", int(sys.argv[1]), heartbeat=0)).channel()
        self.channel.confirm_delivery()
        self.declared: Set[str] = set()
        self.queue("k0")  # before the first fault, which could leave the queue half made

    def enqueue(self, key: str, value: int) -> None:
        self.channel.basic_publish("", self.queue(key), str(value), pika.BasicProperties(delivery_mode=2), mandatory=True)

    def dequeue(self, key: str) -> Any:
        delivery, _, body = self.channel.basic_get(self.queue(key))
        if delivery is None:
            return None
        self.channel.basic_ack(delivery.delivery_tag)
        return value_of(body.decode(errors="backslashreplace"))

    def queue(self, key: str) -> str:
        name = f"{KIND}-{key}"
        if name not in self.declared:
            self.channel.queue_declare(name, durable=True, arguments={"x-queue-type": KIND})
            self.declared.add(name)
        return name

    def close(self) -> None:
        self.channel.connection.close()  # the server then delivers again what was not acknowledged


serve(Client, pika.exceptions.AMQPError, timeout=1.5)
