# A client for a server that speaks SQL. Each key is a row: of lists for append and read, of numbers for write and scan.
#     dbapi_client.py PORT
import sys
from typing import Any, List

import pymysql as driver  # type: ignore[import]  # EDIT: any driver with Python's DB-API, such as psycopg2

from clio_client import serve, value_of


class Client:
    def __init__(self) -> None:
        # EDIT: how to log in, and the isolation level. Statements outside begin() and commit() must commit by themselves.
        self.cursor = driver.connect(host="127.0.0.1", port=int(sys.argv[1]), user="root", database="clio", autocommit=True).cursor()
        self.cursor.execute("SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE")

    # EDIT: your dialect. That of PostgreSQL has: ON CONFLICT (name) DO UPDATE SET items = lists.items || ' ' || %s
    def append(self, key: str, value: int) -> None:
        self.cursor.execute("INSERT INTO lists VALUES (%s, %s) ON DUPLICATE KEY UPDATE items = CONCAT(items, ' ', %s)", (key, value, value))

    def read(self, key: str) -> List[Any]:
        self.cursor.execute("SELECT items FROM lists WHERE name = %s", (key,))
        return [value_of(item) for items, in self.cursor.fetchall() for item in items.split()]

    # Beside scans, Clio writes only keys that are new.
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
