// A node's persistent state: its incarnation number (`life`; see Name in machine.hpp), a snapshot, and a log of records that are replayed
// on top of the snapshot.
#pragma once

#include <algorithm>
#include <cstring>
#include <deque>
#include <string>
#include <utility>

#include "tests/raft/machine.hpp"

namespace raftkv {

class Storage {
 public:
  Number life = 0, term = 0, vote = kNobody;

  /// Recovers the state from `folder` and loads the snapshot into `machine`.
  Storage(std::string folder, Machine& machine) : folder_(std::move(folder)) {
    life = std::atoll(content_of(folder_ + "/life").c_str());
    if (life == 0) begin_life();
    const std::string bytes = content_of(folder_ + "/log");
    for (std::size_t at = 0; at + sizeof(Record) <= bytes.size(); at += sizeof(Record)) {
      Record record;
      std::memcpy(static_cast<void*>(&record), bytes.data() + at, sizeof record);
      if (record.checksum != record.sum()) break;
      replay(record);
    }
    Reader snapshot{numbers_of(content_of(folder_ + "/snapshot"))};
    machine = Machine::from(snapshot);
    if (machine.index < base_) fatal("the log begins after the end of the snapshot");
    forget_up_to(machine);
    // Bug: when version 2 of this program converts a log of version 1, it keeps only the snapshot and relies on the leader to resend the
    // later entries.
    if (planted_in_v2("migration-drops-tail") && written_by_ == 1) entries_.clear();
    term = std::max(term, machine.term);
    rewrite_log();
  }

  [[nodiscard]] Number base() const { return base_; }
  [[nodiscard]] Number last() const { return base_ + static_cast<Number>(entries_.size()); }
  [[nodiscard]] const Entry& at(Number index) const { return entries_[index - base_ - 1]; }
  /// Returns the term of the entry at `index`, or kNobody if `index` is outside the log.
  [[nodiscard]] Number term_at(Number index) const {
    return index == base_ ? base_term_ : index < base_ || index > last() ? kNobody : at(index).term;
  }

  // These changes become durable at the next sync().
  void set_vote(Number new_term, Number new_vote) { add({kTermAndVote, new_vote, {new_term}}); }
  void append(const Entry& entry) { add({kEntry, last() + 1, entry}); }
  void keep_up_to(Number index) { add({kCut, index, {}}); }

  void sync() {
    if (unsynced_.empty()) return;
    write_all(log_, unsynced_);
    if (fdatasync(log_) != 0) std::abort();
    unsynced_.clear();
  }

  void save_snapshot(const Machine& machine) {
    sync();
    forget_up_to(machine);
    // Bug: version 2 writes its new format before the upgrade is finalized, and version 1 misreads it as the old format.
    const bool packed = machine.finalized != 0 || planted_in_v2("rollback-misreads");
    // Bug: the log is compacted before the snapshot is on disk.
    if (planted("compact-first")) rewrite_log();
    close(replace_file("snapshot", line_of(machine.numbers(packed))));
    if (!planted("compact-first")) rewrite_log();
  }

 private:
  enum Kind : Number { kTermAndVote = 1, kEntry, kCut, kBase };
  struct Record {
    Number kind = 0, index = 0;
    Entry entry;
    Number checksum = 0;

    [[nodiscard]] Number sum() const {
      Number hash = mixed(kind, index);
      for (const Number number : entry.numbers()) hash = mixed(hash, number);
      return hash;
    }
  };

  static std::string bytes_of(Record record) {
    record.checksum = record.sum();
    return {reinterpret_cast<const char*>(&record), sizeof record};
  }

  /// Initializes an empty data directory. If the node is an initial member, this also writes a first snapshot, from which new nodes later
  /// learn the membership.
  void begin_life() {
    life = options.founders > 0 ? kFirstLife : kFirstLife + 1 + random_number();
    // Bug: a node whose directory was wiped keeps its old identity.
    if (planted("identity-reused")) life = kFirstLife;
    const Machine first{1, 1, 0, 0, {0, (Number{1} << options.founders) - 1}, {}, {}};
    if (options.founders > 0) close(replace_file("snapshot", line_of(first.numbers(false))));
    close(replace_file("life", line_of({life})));
  }

  void replay(const Record& record) {
    if (record.kind == kTermAndVote) term = record.entry.term, vote = record.index;
    if (record.kind == kEntry) entries_.push_back(record.entry);
    if (record.kind == kCut) entries_.resize(record.index - base_);
    if (record.kind == kBase) base_ = record.index, base_term_ = record.entry.term, written_by_ = record.entry.value;
  }

  void add(const Record& record) {
    replay(record);
    unsynced_ += bytes_of(record);
  }

  /// Discards the entries that the snapshot covers. Later entries are kept only if the log agrees with the snapshot.
  void forget_up_to(const Machine& machine) {
    const bool agrees = term_at(machine.index) == machine.term;
    entries_.erase(entries_.begin(), agrees ? entries_.begin() + (machine.index - base_) : entries_.end());
    base_ = machine.index;
    base_term_ = machine.term;
  }

  void rewrite_log() {
    std::string bytes = bytes_of({kBase, base_, {.term = base_term_, .value = options.version}});
    bytes += bytes_of({kTermAndVote, vote, {term}});
    for (Number index = base_ + 1; index <= last(); ++index) bytes += bytes_of({kEntry, index, at(index)});
    const int fresh = replace_file("log", bytes);
    if (log_ >= 0) close(log_);
    log_ = fresh;
  }

  /// Replaces a file atomically. Returns a descriptor for the new file, positioned at its end.
  [[nodiscard]] int replace_file(const std::string& name, const std::string& bytes) const {
    const std::string path = folder_ + "/" + name, fresh = path + ".new";
    const int file = open(fresh.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0644);
    write_all(file, bytes);
    if (fsync(file) != 0 || rename(fresh.c_str(), path.c_str()) != 0 || fsync(directory_) != 0) std::abort();
    return file;
  }

  std::string folder_, unsynced_;
  int directory_ = open(folder_.c_str(), O_RDONLY | O_DIRECTORY), log_ = -1;
  Number base_ = 0, base_term_ = 0;  ///< index and term of the entry before the first one in the log
  Number written_by_ = 0;            ///< the program version that wrote the log
  std::deque<Entry> entries_;
};

}  // namespace raftkv
