#!/bin/sh
# Starts RabbitMQ as the current user, for queues of the type in its argument. With --which, it only prints the program.
server=$(command -v rabbitmq-server)
case $server in
  '' | /usr/sbin/* | /sbin/*) server=/usr/lib/rabbitmq/bin/rabbitmq-server ;;  # Debian's wrapper changes the user and the folders
esac
[ "$1" != --which ] || exec readlink -e "$server"
# RabbitMQ 4 has no mirrored queues, and does not boot with their policy. Only classic queues need it.
sed "$([ "$1" = classic ] || echo /ha-mode/d)" "$HOME/all-definitions.json" >"$HOME/definitions.json"
# All nodes share one epmd, which hears nothing of a power failure and would keep the node's name.
epmd -stop "${RABBITMQ_NODENAME%@*}" >/dev/null
exec "$server"
