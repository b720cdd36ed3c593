// Registers: two walks over the operations. The first finds the last write of each transaction at each key, the second says of each read whether it is the transaction's own value
// or another's, and whose.
//
// A write that is not its transaction's last at the key is nobody's source, so what is distinct here may be less than what is distinct among operations. Nor is an unknown compare-and-set that can have
// found what it expected only if it, or another that waits for it, had been there before. Tested by
// tests/checker/transactional/accesses_test.cpp.

#include <unordered_map>
#include <vector>

#include "checker/engines/transactional/accesses.hpp"
#include "checker/engines/transactional/faults.hpp"
#include "checker/engines/transactional/own_writes.hpp"
#include "checker/models/declared_versions.hpp"

namespace clio::transactional {
namespace {

class RegisterReader {
 public:
  RegisterReader(const BaseRelations& relations, UnknownCas unknown_cas)
      : relations_(relations), history_(relations.history()), unknown_cas_reads_(unknown_cas == UnknownCas::found_expected && relations.has_cas()), own_(history_.key_count()), aborted_(history_), faults_(history_) {}

  AccessTables read() {
    reserve();
    find_final_writes(history_, history_.key_count(), tables_, [&](OpId op) { return relations_.writes(op); }, [&](OpId op) { return static_cast<Place>(history_.key(op)); });
    if (history_.header().version_order) {
      const auto [one, other] = tables_.by_version.emplace(relations_, tables_.final).first_conflict();
      if (one != kNoOp) faults_.add(Fault::version_conflict, other, {one});
    }
    if (unknown_cas_reads_) leave_out_impossible();
    tables_.reads_begin.reserve(history_.transaction_count() + 1);
    for (std::size_t t = 0; t < history_.transaction_count(); ++t) {
      tables_.reads_begin.push_back(static_cast<std::uint32_t>(tables_.reads.size()));
      each_operation(history_, id_at<TxnId>(t), [&](OpId op) { visit(id_at<TxnId>(t), op); });
    }
    tables_.reads_begin.push_back(static_cast<std::uint32_t>(tables_.reads.size()));
    tables_.inconsistencies = faults_.take();
    return std::move(tables_);
  }

 private:
  void reserve() {
    std::size_t reads = 0, writes = 0;
    for (std::size_t i = 0; i < history_.size(); ++i) {
      reads += relations_.reads(id_at<OpId>(i)) ? 1 : 0;
      writes += relations_.writes(id_at<OpId>(i)) ? 1 : 0;
    }
    tables_.reads.reserve(reads);
    tables_.initial.reserve(reads);
    tables_.writes.reserve(writes);
  }

  [[nodiscard]] bool is_unknown_cas(OpId op) const { return history_.kind(op) == Kind::cas && relations_.optional(op); }

  /// Goes from the values that are certainly written, or may be, to those that a compare-and-set can have made of them.
  void leave_out_impossible() {
    std::unordered_multimap<CellId, OpId> waiting;  // by what they expect
    std::vector<bool> reached(relations_.cell_count());
    std::vector<CellId> cells;
    const auto reach = [&](CellId cell) {
      if (!reached[index(cell)]) cells.push_back(cell);
      reached[index(cell)] = true;
    };
    for (std::size_t k = 0; k < history_.key_count(); ++k) reach(relations_.initial_cell(id_at<KeyId>(k)));
    for (std::size_t i = 0; i < history_.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (!relations_.writes(op)) continue;
      if (!is_unknown_cas(op)) {
        reach(relations_.write_cell(op));
      } else {
        waiting.emplace(relations_.read_cell(op), op);
        tables_.final[i] = false;
      }
    }
    for (std::size_t i = 0; i < cells.size(); ++i) {
      const auto [first, last] = waiting.equal_range(cells[i]);
      for (auto cas = first; cas != last; ++cas) {
        tables_.final[index(cas->second)] = true;
        reach(relations_.write_cell(cas->second));
      }
    }
  }

  void visit(TxnId txn, OpId op) {
    const Place place = static_cast<Place>(history_.key(op));
    if (relations_.reads(op) || (unknown_cas_reads_ && tables_.final[index(op)] && is_unknown_cas(op))) {
      const std::uint32_t own = own_.at(place, txn);
      if (own == OwnWrites::kNone) {
        external(txn, op, place);
      } else {
        internal(op, id_at<OpId>(own));
      }
    }
    if (relations_.writes(op)) own_.set(place, txn, static_cast<std::uint32_t>(index(op)));
  }

  void internal(OpId read, OpId own) {
    const bool same = relations_.write_cell(own) == relations_.read_cell(read);
    if (same != relations_.reads_other(read) || !faults_.wanted(read)) return;
    std::vector<OpId> operations{own};
    add_possible(read, operations);
    faults_.add(Fault::own_write_missed, read, std::move(operations));
  }

  void external(TxnId txn, OpId read, Place place) {
    OpId source = kNoOp;
    std::size_t found = 0;
    const auto consider = [&](OpId candidate) {
      if (found++ == 0) source = candidate;
    };
    const CellId cell = relations_.read_cell(read);
    const std::size_t begin = index(history_.first_of(txn)), length = history_.length_of(txn);
    const bool other = relations_.reads_other(read);
    const std::optional<std::int64_t> version = tables_.by_version ? versions::of_read(history_, read) : std::nullopt;
    const bool initial = (cell == relations_.initial_cell(id_at<KeyId>(place))) != other && (!version || tables_.by_version->latest(id_at<KeyId>(place), *version).empty());
    if (initial) consider(kInitialValue);
    const auto writers_of = [&](CellId written) {
      for (const OpId writer : relations_.writers(written)) {
        const bool own = index(writer) - begin < length;  // without a look at the writer's transaction, which is far off
        if (!own && tables_.final[index(writer)]) consider(writer);
        if (found > 1) break;
      }
    };
    if (version) {
      tables_.by_version->each_candidate(read, *version, [&](OpId writer) {
        if (index(writer) - begin >= length && tables_.final[index(writer)]) consider(writer);
        return found < 2;
      });
    } else if (!other) {
      writers_of(cell);
    } else {
      const KeyId key = id_at<KeyId>(place);
      for (std::size_t c = index(relations_.first_cell(key)); c < index(relations_.end_cell(key)) && found < 2; ++c) {
        if (c != index(cell)) writers_of(id_at<CellId>(c));
      }
    }
    if (found == 0) return version && is_written_by_others(txn, read) ? mismatch(read, *version) : no_source(txn, read);
    if (found > 1) ++tables_.open;
    tables_.reads.push_back({read, place, found == 1 ? source : kOpen});
    tables_.initial.push_back(initial);
  }

  /// Whether the read would have a source if it had no version.
  [[nodiscard]] bool is_written_by_others(TxnId txn, OpId read) const {
    const CellId cell = relations_.read_cell(read);
    const std::span<const OpId> writers = relations_.writers(cell);
    return relations_.reads_other(read) || relations_.is_initial(cell) ||
           std::any_of(writers.begin(), writers.end(), [&](OpId writer) { return tables_.final[index(writer)] && history_.transaction(writer) != txn; });
  }

  void mismatch(OpId read, std::int64_t version) {
    const auto latest = tables_.by_version->latest(history_.key(read), version);
    if (faults_.wanted(read)) faults_.add(Fault::version_mismatch, read, latest.empty() ? std::vector<OpId>() : std::vector{latest.front().op});
  }

  void no_source(TxnId txn, OpId read) {
    if (!faults_.wanted(read)) return;
    std::vector<OpId> operations;
    add_possible(read, operations);
    Fault fault = aborted_.wrote(history_.key(read), wanted_value(read)) ? Fault::aborted : Fault::thin_air;
    bool own = false;
    std::vector<OpId> overwriting;
    for (const OpId writer : operations) {
      const TxnId by = history_.transaction(writer);
      own = own || by == txn;
      if (by != txn) overwriting.push_back(tables_.final_write(by, static_cast<Place>(history_.key(read))));
    }
    if (!operations.empty()) fault = own ? Fault::future : Fault::intermediate;
    operations.insert(operations.end(), overwriting.begin(), overwriting.end());
    faults_.add(fault, read, std::move(operations));
  }

  [[nodiscard]] ValueId wanted_value(OpId read) const { return history_.kind(read) == Kind::cas ? history_.expected(read) : history_.value(read); }

  /// Whatever wrote what the read returned, of any transaction, last or not.
  void add_possible(OpId read, std::vector<OpId>& operations) const {
    const CellId cell = relations_.read_cell(read);
    const KeyId key = relations_.key_of(cell);
    const bool other = relations_.reads_other(read);
    const auto add = [&](CellId written) {
      for (const OpId writer : relations_.writers(written)) {
        if (writer != read) operations.push_back(writer);
      }
    };
    if (!other) return add(cell);
    for (std::size_t c = index(relations_.first_cell(key)); c < index(relations_.end_cell(key)); ++c) {
      if (c != index(cell)) add(id_at<CellId>(c));
    }
  }

  const BaseRelations& relations_;
  const History& history_;
  bool unknown_cas_reads_;
  OwnWrites own_;
  AbortedWrites aborted_;
  FaultList faults_;
  AccessTables tables_;
};

}  // namespace

AccessTables register_accesses(const BaseRelations& relations, UnknownCas unknown_cas) { return RegisterReader(relations, unknown_cas).read(); }

}  // namespace clio::transactional
