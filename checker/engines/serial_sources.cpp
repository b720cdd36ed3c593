#include "checker/engines/serial_sources.hpp"

namespace clio {

std::vector<OpId> sources_in_serial_order(const BaseRelations& relations, std::span<const OpId> order, UnknownCas unknown_cas) {
  const History& history = relations.history();
  std::vector<OpId> sources(history.size(), kNoOp);
  std::vector<OpId> last_write(history.key_count(), kNoOp);
  for (const OpId first : order) {
    const TxnId txn = history.transaction(first);
    for (std::size_t i = 0; i < history.length_of(txn); ++i) {
      const OpId op = id_at<OpId>(index(first) + i);
      OpId& last = last_write[index(history.key(op))];
      const bool reads = relations.reads(op) || (history.kind(op) == Kind::cas && unknown_cas == UnknownCas::found_expected);
      if (reads && last != kNoOp && history.transaction(last) != txn) sources[index(op)] = last;
      if (relations.writes(op)) last = op;
    }
  }
  return sources;
}

}  // namespace clio
