// Primary-backup as an entry of the catalogue: what it promises and how it can be broken.

#include <memory>

#include "src/store/protocols/primary_backup.hpp"

namespace clio::store {
namespace {

Promise promise(const Options&, Reads reads) {
  if (reads == Reads::primary) return {.keeps = {"linearizable"}, .caught = {}};
  return {.keeps = {"sequential", "eventual"}, .caught = {"linearizable"}};
}

std::unique_ptr<Protocol> replica(Node self, const Options& options) { return primary_backup_replica(self, options, {.synchronous = true}); }

}  // namespace

std::unique_ptr<Protocol> primary_backup_replica(Node self, const Options& options, ReplicationPolicy policy) {
  return std::make_unique<Managed>(std::make_unique<PrimaryBackup>(self, options, policy), options);
}

const Entry& primary_backup_entry() {
  static const Entry kEntry{
      .id = "primary-backup",
      .about = "a primary orders the writes, and acknowledges each write once every backup in the view has it",
      .cite = "Budhiraja, Marzullo, Schneider, Toueg 1993; remote-write protocols: Tanenbaum and van Steen",
      .managed = true,
      .cas = true,
      .by_hand = ByHand{.may_wait_for_one_node = true},
      .reads = {Reads::primary, Reads::sticky, Reads::any},
      .mutants = {{"ack-before-backups", "the primary acknowledges a write before the backups have it", Reads::primary, "linearizable", true},
                  primary_backup::kNoFencing,
                  primary_backup::kNoStateTransfer,
                  {"serve-uncommitted", "reads at a backup return writes that have not reached every member", Reads::sticky, "sequential"},
                  primary_backup::kLiesAboutCompletion,
                  primary_backup::kForgetsContext},
      .promise = promise,
      .replica = replica,
      .invariants = primary_backup_invariants};
  return kEntry;
}

}  // namespace clio::store
