#!/bin/sh
# usage: gate.sh MEMBERS [OTHERS]. Runs a gate in a temporary folder. MEMBERS are those of its subject, and OTHERS those of the gate.
folder=$(mktemp -d)
cd "$folder" || exit
printf '{"clio_gate": 1, "seeds": {"count": 4}, "stop": "first", %s "subjects": [{"name": "store", %s}]}' \
  "${2-\"faults\": {\"f\": \"crash,partition\"\},}" "$1" >gate.json
sh -c 'echo $$ >pid; exec clio gate gate.json --jobs 1' >said 2>&1
status=$?
sed -E '/^Terminated/d; s|clio-gate/20[0-9TZ]*|FOLDER|g; s|[^ ]*/clio record|clio record|; s|about [0-9]+ [a-z]+|about TIME|' said
rm -r "$folder"
exit $status
