# A Clio client for an SQL database, with one row per key. append and read use the table lists; write and scan use the table numbers.
#     dbapi_client.py PORT
import sys
from typing import Any, List

import pymysql as driver  # type: ignore[import-untyped]  # EDIT: import any DB-API driver, such as psycopg2

from clio_client import serve, value_of


class Client:
    def __init__(self) -> None:
        # EDIT: set the login and the isolation level. Keep autocommit enabled for statements outside begin() and commit().
        self.cursor = driver.connect(host="127.0.0.1", port=int(sys.argv[1]), user="root", database="clio", autocommit=True).cursor()
        self.cursor.execute("SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE")

    # EDIT: use your SQL dialect. For PostgreSQL, write: ON CONFLICT (name) DO UPDATE SET items = lists.items || ' ' || %s
    def append(self, key: str, value: int) -> None:
        self.cursor.execute("INSERT INTO lists VALUES (%s, %s) ON DUPLICATE KEY UPDATE items = CONCAT(items, ' ', %s)", (key, value, value))

    def read(self, key: str) -> List[Any]:
        self.cursor.execute("SELECT items FROM lists WHERE name = %s", (key,))
        return [value_of(item) for items, in self.cursor.fetchall() for item in items.split()]

    # In a workload with scans, Clio writes only new keys, so a plain INSERT is enough.
    def write(self, key: str, value: int) -> None:
        self.cursor.execute("INSERT INTO numbers VALUES (%s, %s)", (key, value))

    def scan(self, start: str, end: str) -> Any:
        self.cursor.execute("SELECT name, number FROM numbers WHERE name >= %s AND name < %s", (start, end))
        return self.cursor.fetchall()

    def begin(self) -> None:
        self.cursor.execute("BEGIN")

    def commit(self) -> None:
        self.cursor.execute("COMMIT")


serve(Client, driver.Error, timeout=1.5)
