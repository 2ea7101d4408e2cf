"""One request and response per TCP connection. Each is a line of JSON that includes the sender's vector clock."""

from __future__ import annotations

import json
import socket
from typing import Callable

from tracelog import Trace

TIMEOUT_SECONDS = 120.0
"""The socket timeout. It guarantees that every process eventually exits."""


def request(port: int, message: dict, trace: Trace) -> dict:
    """Sends a request to a local port and returns the response."""
    with socket.create_connection(("127.0.0.1", port), timeout=TIMEOUT_SECONDS) as connection:
        _send(connection, message, trace)
        return _receive(connection, trace)


def serve(name: str, handle: Callable[[dict], dict], trace: Trace) -> None:
    """Prints the listening port, then serves requests one at a time until it times out waiting for one."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(TIMEOUT_SECONDS)
        print(json.dumps({"name": name, "port": server.getsockname()[1]}), flush=True)
        while True:
            connection, _ = server.accept()
            with connection:
                connection.settimeout(TIMEOUT_SECONDS)
                _send(connection, handle(_receive(connection, trace)), trace)


def _send(connection: socket.socket, message: dict, trace: Trace) -> None:
    line = json.dumps({"message": message, "clock": trace.clock}) + "\n"
    connection.sendall(line.encode())


def _receive(connection: socket.socket, trace: Trace) -> dict:
    with connection.makefile("r", encoding="utf-8") as lines:
        envelope = json.loads(lines.readline())
    trace.merge_clock(envelope["clock"])
    return envelope["message"]
