# Waits until every node is in step with all others, and makes the table.
#     galera_ready.py PORTS
import sys
import time
from typing import Any

import pymysql  # type: ignore[import-untyped]

PORTS = sys.argv[1].split(",")


def ask(port: str, statement: str) -> Any:
    with pymysql.connect(host="127.0.0.1", port=int(port), user="root", connect_timeout=2, read_timeout=2) as server:
        cursor = server.cursor()
        cursor.execute(statement)
        return dict(cursor.fetchall())


def is_synced(port: str) -> bool:
    status = ask(port, "SHOW STATUS WHERE Variable_name IN ('wsrep_cluster_size', 'wsrep_local_state_comment')")
    return bool(status == {"wsrep_cluster_size": str(len(PORTS)), "wsrep_local_state_comment": "Synced"})


while True:
    try:
        if all(is_synced(port) for port in PORTS):
            ask(PORTS[0], "CREATE DATABASE IF NOT EXISTS clio")
            ask(PORTS[0], "CREATE TABLE IF NOT EXISTS clio.lists (name VARCHAR(64) PRIMARY KEY, items TEXT)")
            break
    except pymysql.MySQLError as error:
        print(error)
    time.sleep(0.5)
