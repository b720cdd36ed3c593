#!/bin/sh
# Starts Patroni with the patroni.yml of a folder.
#     node.sh FOLDER
cd "$1" || exit 1
server=$(command -v postgres || printf '%s\n' /usr/lib/postgresql/*/bin/postgres | sort -V | tail -n 1)
PATH=$(dirname "$(readlink -f "$server")"):$PATH
[ "$(id -u)" = 0 ] || exec patroni patroni.yml
# PostgreSQL refuses to run as root.
chmod a+x ..
chown postgres . patroni.yml
HOME=$1 exec setpriv --reuid=postgres --regid=postgres --clear-groups patroni patroni.yml
