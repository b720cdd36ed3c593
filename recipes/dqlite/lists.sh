#!/bin/sh
# Adds a trigger to the demo's table, by which a PUT of /list-KEY appends. A statement that runs twice then shows in every later read.
# usage: lists.sh ADDRESS
dqlite -s "$1" demo <<END | grep appends
CREATE TABLE IF NOT EXISTS appended (key TEXT, value TEXT)
CREATE TRIGGER IF NOT EXISTS appends AFTER INSERT ON model WHEN new.key GLOB 'list-*' BEGIN INSERT INTO appended VALUES (new.key, new.value); UPDATE model SET value = (SELECT group_concat(value) FROM appended WHERE key = new.key) WHERE key = new.key; END
SELECT name FROM sqlite_master WHERE type = 'trigger'
END
