// This table is frozen. Up to version 0.7, the gate suggested `known` entries that quoted the descriptions of hangs and invalid runs, so
// those descriptions must keep their wording. Today's suggestions use only codes, fields and the servers' own messages.
//
// Tested by tests/testing/gate/released_entries_test.cpp.
#include "src/testing/gate/released_wording.hpp"

namespace clio::gate {
namespace {

constexpr Rewording kRewordings[] = {
    // Clients of real stores
    {"this response is not from etcd's JSON gateway", "this is no answer of etcd's JSON gateway"},
    {"the server does not use TLS; use http:// and pass no certificates",
     "the server answers without TLS; write http:// and give no certificates"},
    {"(pass --user NAME, and set CLIO_PASSWORD)", "(give --user NAME, and set CLIO_PASSWORD)"},
    {"now connects to a standby", "now leads to a standby"},
    {"reports the primary's state as", "finds the primary"},
    {"the server accepts neither ROLE nor HELLO, so", "the server answers neither ROLE nor HELLO, so"},
    {"replicas acknowledged the write", "replicas have it"},
    {"access to a migrating slot needs the ASKING command", "a slot that migrates needs ASKING"},
    {"this redirection has no server address", "this names no server"},
    {"In --at, list either only Sentinels (and omit --sentinels) or only data servers",
     "Let --at name only Sentinels, without --sentinels, or only the servers that hold data"},
    {"if SENTINEL masters is not permitted, --group must name an existing group", "without it, --group must name a group that exists"},
    {"in --at, use a host name that appears in the certificate", "give --at a host that the certificate names"},
    {"pass its CA certificate with --tls-ca FILE", "give its CA with --tls-ca FILE"},
    {"client certificate, pass --tls-cert FILE", "client certificate, give --tls-cert FILE"},
    {"Clio supports only the digest scheme, which needs --user and a password",
     "Clio logs in with the scheme digest, given --user and a password"},
    // Servers that do not recover
    {"operations of the request, in the same order", "operations again"},
    {"in the response to a", "in the answer to a"},
    {"which does not return that field", "which has none"},
    {"expected a signed 64-bit integer", "expected an integer of 64 bits"},
    {"expected the operations of the request, each with its result", "expected the operations again, with what each was answered"},
    {"expected the node that reported this version", "expected the node that had applied it"},
    {"the value that was read, or null if there was none", "what was read, null where there was nothing"},
    {"(the last attempted update:", "(the last one:"},
    {"stayed partitioned from the majority", "stayed cut off"},
    {"the other nodes cannot accept updates without", "the other nodes cannot do without"},
    {"has not rejoined the cluster", "has not come back"},
    {"sent a response that was not valid:", "answered what cannot be understood:"},
    {": on the last attempt, the command", ": its command last"},
    {"which other hosts cannot reach; make it listen on", "where no other host reaches it; let it listen at"},
    {"if the node needs no port, set \"port\": \"none\" in its role", "if it needs none, give its role \"port\": \"none\""},
    {"set \"port\" in its role to the port that it uses", "give its role that as \"port\""},
    {"is exiting repeatedly", "keeps ending"},
    {"some requests got no response after the faults had healed", "not everything was answered once faults had healed"},
    {"the store did not recover:", "not available again:"},
    // Invalid Maelstrom runs
    {"read from node ", "read of "},
    {" contains the element ", " has "},
    {"and Maelstrom does not treat 1.0 as equal to 1", "and to Maelstrom 1.0 is not 1"},
    {" rejected the request to add it with a definite error", " refused it with a definite error"},
    {"a set must contain each element only once", "a set holds each element once"},
    {"that is not a possible sum of the acknowledged adds plus any adds with an unknown outcome; the possible sums range from ",
     "the acknowledged adds and any of those with an unknown outcome give other sums, from "},
    {" but replied with ", " and answered "},
    {"Clio treats that cas as a read that found no value", "it is shown as a read of nothing"},
    {" received the transaction ", " was asked for "},
    {"that value is written only by a later step of the same transaction. Steps must run in order",
     "only a later step of that transaction writes it. Steps must run in their order"},
    {"the transaction that writes that value was not sent until later", "a client sent that write only later"},
    {"wrote that value to that key", "wrote that value there"},
    {"appeared only after its input was closed; expected the reply immediately",
     "came out only when its input was closed; expected it at once"},
    {"Do not spread a message over several lines", "Do not indent it"},
    {"Write each message and its newline in a single call, and hold a lock if there are several threads",
     "Write a message and its newline at once, under a lock if there are threads"},
    {"wrote a message from the unknown source ", "wrote a message from "},
    {"the node_id that the node received in init", "the node_id that init gave it"},
    {"All other fields belong in the body", "All else belongs in the body"},
    {"\"body\" is not an object", "\"body\" is no object"},
    {"went silent: the last request to it timed out", "went silent: its last request timed out"},
    {"after the run, although no fault was active", "after the run, without any fault"},
};

void restore_wording(std::string& text) {
  for (const auto& [today, released] : kRewordings) {
    for (std::size_t at = text.find(today); at != std::string::npos; at = text.find(today, at + released.size()))
      text.replace(at, today.size(), released);
  }
}

}  // namespace

std::span<const Rewording> rewordings() { return kRewordings; }

run::Finding with_released_wording(run::Finding finding) {
  restore_wording(finding.what);
  if (finding.what.starts_with("not available again:")) finding.code.clear();  // the included store's hang had no code
  if (!finding.ending) restore_wording(finding.fatal_line);                    // an exit's lines are the server's own
  if (finding.ending) finding.fatal_line = finding.fatal_line.substr(0, finding.fatal_line.find(" ... caused by: "));  // since 0.8
  return finding;
}

}  // namespace clio::gate
