// Tested by tests/oracle/version_order_test.cpp.
#include "checker/engines/versions/indexed_writes.hpp"

#include <algorithm>

#include "checker/models/declared_versions.hpp"

namespace clio::versions {

IndexedWrites::IndexedWrites(const BaseRelations& relations, const std::vector<bool>& is_final) : relations_(&relations), key_begin_(1) {
  const History& history = relations.history();
  for (std::size_t key = 0; key < history.key_count(); ++key) {
    for (const OpId op : relations.on_key(id_at<KeyId>(key))) {
      if (!is_final[index(op)]) continue;
      if (const std::optional<std::int64_t> version = of_update(history, op)) {
        versioned_.push_back({*version, op});
      } else {
        unversioned_.push_back({relations.write_cell(op), op});
      }
    }
    std::stable_sort(versioned_.begin() + key_begin_.back(), versioned_.end(),
                     [](const Versioned& a, const Versioned& b) { return a.version < b.version; });
    key_begin_.push_back(static_cast<std::uint32_t>(versioned_.size()));
  }
  std::ranges::stable_sort(unversioned_, [](const Unversioned& a, const Unversioned& b) { return a.cell < b.cell; });
}

std::span<const IndexedWrites::Versioned> IndexedWrites::latest(KeyId key, std::int64_t version) const {
  const auto begin = versioned_.begin() + key_begin_[index(key)], end = versioned_.begin() + key_begin_[index(key) + 1];
  const auto last = std::partition_point(begin, end, [&](const Versioned& write) { return write.version <= version; });
  auto first = last;
  while (first != begin && (first - 1)->version == (last - 1)->version) --first;
  return {versioned_.data() + (first - versioned_.begin()), static_cast<std::size_t>(last - first)};
}

std::pair<OpId, OpId> IndexedWrites::first_conflict() const {
  const History& history = relations_->history();
  const auto found = std::ranges::adjacent_find(versioned_, [&](const Versioned& a, const Versioned& b) {
    return a.version == b.version && history.key(a.op) == history.key(b.op) && history.value(a.op) != history.value(b.op);
  });
  return found == versioned_.end() ? std::pair(kNoOp, kNoOp) : std::pair(found->op, (found + 1)->op);
}

std::span<const IndexedWrites::Unversioned> IndexedWrites::unversioned_near(OpId read) const {
  const KeyId key = relations_->history().key(read);
  const bool any = relations_->reads_other(read);
  const auto from = [&](std::size_t cell) {
    return std::partition_point(unversioned_.data(), unversioned_.data() + unversioned_.size(),
                                [&](const Unversioned& it) { return index(it.cell) < cell; });
  };
  const std::size_t cell = index(relations_->read_cell(read));
  return {from(any ? index(relations_->first_cell(key)) : cell), from(any ? index(relations_->end_cell(key)) : cell + 1)};
}

}  // namespace clio::versions
