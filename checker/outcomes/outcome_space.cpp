// Tested by tests/checker/outcomes/outcomes_test.cpp.

#include "checker/outcomes/outcome_space.hpp"

#include <algorithm>
#include <limits>
#include <unordered_set>
#include <utility>

#include "checker/relations/base_relations.hpp"

namespace clio {

OutcomeSpace::OutcomeSpace(const History& history, std::span<const OpId> open_reads) : history_(&history) {
  const BaseRelations relations(history);
  for (const OpId op : open_reads) {
    Read read{.op = op, .candidates = {history.initial(history.key(op))}};
    std::unordered_set<ValueId> seen{read.candidates.front()};
    for (const OpId other : relations.on_key(history.key(op))) {
      if (relations.writes(other) && seen.insert(history.value(other)).second) read.candidates.push_back(history.value(other));
    }
    reads_.push_back(std::move(read));
  }
  constexpr std::size_t kMost = std::numeric_limits<std::size_t>::max();
  for (auto read = reads_.rbegin(); read != reads_.rend(); ++read) {
    read->stride = size_;
    size_ = size_ > kMost / read->candidates.size() ? kMost : size_ * read->candidates.size();
  }
}

ReadAnswers OutcomeSpace::answers(std::size_t outcome) const {
  ReadAnswers answers;
  answers.reserve(reads_.size());
  for (const Read& read : reads_) answers.push_back(static_cast<std::uint32_t>(outcome / read.stride % read.candidates.size()));
  return answers;
}

std::size_t OutcomeSpace::matches(const ReadAnswers& pattern) const {
  std::size_t count = 1;
  for (std::size_t i = 0; i < reads_.size(); ++i) count *= pattern[i] == kAnyAnswer ? reads_[i].candidates.size() : 1;
  return count;
}

History OutcomeSpace::completed(const ReadAnswers& pattern) const {
  std::vector<OpId> kept;
  std::vector<ValueId> values;
  for (std::size_t i = 0, next = 0; i < history_->size(); ++i) {
    const OpId op = id_at<OpId>(i);
    ValueId value = history_->value(op);
    if (next < reads_.size() && reads_[next].op == op) {
      const std::size_t read = next++;
      if (pattern[read] == kAnyAnswer) continue;
      value = reads_[read].candidates[pattern[read]];
    }
    kept.push_back(op);
    values.push_back(value);
  }
  std::size_t told = 0;
  const auto answer = [&](Operation& row, HistoryBuilder& builder) {
    row.value = builder.value(history_->value_at(values[told++]));
    row.expected = builder.value(history_->value_at(row.expected));
  };
  return retold(*history_, kept, history_->header(), answer).history;
}

// A failed read takes no part in any model, so the view marks the open reads as failed.
History OutcomeSpace::view(const ReadAnswers& pattern) const {
  if (history_->transactional()) return completed(pattern);
  const HistoryColumns& columns = history_->columns();
  std::vector<std::uint8_t> flags(columns.flags.all().begin(), columns.flags.all().end());
  std::vector<ValueId> values(columns.value.all().begin(), columns.value.all().end());
  for (std::size_t i = 0; i < reads_.size(); ++i) {
    const std::size_t op = index(reads_[i].op);
    if (pattern[i] == kAnyAnswer) {
      flags[op] = static_cast<std::uint8_t>(Status::fail);
    } else {
      values[op] = reads_[i].candidates[pattern[i]];
    }
  }
  HistoryColumns changed;
  changed.flags = std::move(flags);
  changed.value = std::move(values);
  return changed_view(*history_, std::move(changed), history_->header().clock_uncertainty);
}

}  // namespace clio
