// A closed core holds the add of every element that its reads show: thousands, where two matter.
//
// A history that satisfies a row still does if an element is taken out of it, with its operations and its place in every read. So this
// file takes out elements in chunks that halve, as long as the violation stays.
//
// Tested by tests/oracle/growing_sets_test.cpp and tests/checker/asynchronous.

#include "checker/minimise/few_elements.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "checker/engines/elements.hpp"
#include "checker/history/bare_part.hpp"
#include "checker/history/final_reads.hpp"
#include "checker/history/parts.hpp"
#include "checker/minimise/shrink.hpp"
#include "checker/objects/small.hpp"
#include "checker/support/sort_and_unique.hpp"
#include "checker/validate/definition.hpp"

namespace clio {
namespace {

bool keeps_element(const Projection& projection, const Value& value) { return std::ranges::binary_search(projection.elements, value); }

/// The projection's operations without those that name another element.
std::vector<OpId> kept_operations(const History& history, const Projection& projection) {
  std::vector<OpId> kept;
  std::ranges::copy_if(projection.operations, std::back_inserter(kept), [&](OpId op) {
    return history.kind(op) == Kind::read || keeps_element(projection, history.value_at(history.value(op)));
  });
  return kept;
}

Value projected_value(const History& history, const Projection& projection, const Operation& row) {
  if (row.kind != Kind::read) return history.value_at(row.value);
  if (row.status != Status::ok) return {};
  const Value::Array& all = *history.values().entry(row.value).as_array();
  Value::Array shown;
  std::ranges::copy_if(all, std::back_inserter(shown), [&](const Value& value) { return keeps_element(projection, value); });
  return {std::move(shown)};
}

/// The elements that the core names or shows, its reads, and all updates of these elements on its keys.
Projection projection_of_core(const History& history, std::span<const OpId> core) {
  Projection projection;
  std::vector<Value>& elements = projection.elements;
  std::vector<bool> in_core(history.size()), on_key(history.key_count());
  const Elements named(history, core);
  for (const OpId op : core) {
    in_core[index(op)] = true;
    on_key[index(history.key(op))] = true;
    if (history.kind(op) != Kind::read) {
      elements.push_back(history.value_at(history.value(op)));
    } else if (history.status(op) == Status::ok) {
      std::copy_if(shown_by(history, op).begin(), shown_by(history, op).end(), std::back_inserter(elements),
                   [&](const Value& value) { return named.find(value) == Elements::kNone; });
    }
  }
  sort_and_unique(elements);
  for (const OpId op : all_operations(history)) {
    const bool wanted = is_read(history, op) ? in_core[index(op)] : on_key[index(history.key(op))];
    if (wanted && takes_part(history, op)) projection.operations.push_back(op);
  }
  projection.operations = kept_operations(history, projection);
  return projection;
}

/// True if the projection violates the model. It then keeps only the reads that the engine blames.
bool narrow_if_violated(const History& history, const Model& model, Projection& projection, const Decide& decide, const Budget& budget) {
  const SubHistory part = projected(history, projection);
  if (part.history.empty()) return false;
  Limits limits = budget.limits();
  limits.progress = nullptr;
  const std::optional<std::chrono::nanoseconds> left = budget.time_left();
  Budget attempt(limits, left ? std::optional(*left / 8) : std::nullopt);
  const Finding finding = decide(part.history, model, attempt);
  if (finding.answer != Answer::violated) return false;
  std::vector<OpId> core = in_whole(part, finding.core);
  std::ranges::sort(core);
  projection.operations = part.origin;
  std::erase_if(projection.operations, [&](OpId op) { return is_read(history, op) && !std::ranges::binary_search(core, op); });
  return true;
}

bool show_many_elements(const History& history, std::span<const OpId> operations) {
  constexpr std::size_t kShownMax = 8;  // a counterexample with so many elements and their adds is still easy to read
  std::size_t shown = 0;
  for (const OpId op : operations) {
    if (history.kind(op) == Kind::read && history.status(op) == Status::ok) shown += shown_by(history, op).size();
  }
  return shown > kShownMax;
}

}  // namespace

SubHistory projected(const History& history, const Projection& projection) {
  return retold(history, kept_operations(history, projection), bare_header(history), [&](Operation& row, HistoryBuilder& builder) {
    row.value = builder.moved_value(projected_value(history, projection, row));
  });
}

History projected_in_place(const History& history, const Projection& projection) {
  std::size_t next = 0;
  const auto retell = [&](Operation& row, HistoryBuilder& builder) {
    if (!std::ranges::binary_search(projection.operations, id_at<OpId>(next++))) {
      row.status = Status::fail;
      row.response = row.call;
    }
    row.value = builder.moved_value(projected_value(history, projection, row));
  };
  return retold(history, all_operations(history), history.header(), retell).history;
}

Projection blamed_elements(const History& history, const Model& model, std::span<const OpId> core, const Decide& decide, Budget& budget) {
  constexpr std::size_t kChunksMax = 64;  // if more chunks are needed, smaller ones will not make the counterexample readable
  Projection blamed = projection_of_core(history, core);
  for (auto chunk = std::ssize(blamed.elements); chunk > 1 && blamed.elements.size() / static_cast<std::size_t>(chunk) <= kChunksMax;) {
    chunk = (chunk + 1) / 2;
    for (auto end = std::ssize(blamed.elements); end > 0 && !budget.spent_now(); end -= chunk) {  // small values are tried last, and stay
      Projection fewer = blamed;
      fewer.elements.erase(fewer.elements.begin() + (end - std::min(end, chunk)), fewer.elements.begin() + end);
      if (narrow_if_violated(history, model, fewer, decide, budget)) blamed = std::move(fewer);
    }
  }
  return blamed;
}

std::optional<History> with_few_elements(const History& history, const Model& model, std::vector<OpId>& core, const Decide& decide,
                                         Budget& budget) {
  if (history.size() <= validate::kExplainedMax || history.transactional() || !show_many_elements(history, core) || budget.spent_now()) {
    return std::nullopt;
  }
  const Projection blamed = blamed_elements(history, model, core, decide, budget);
  History few = projected_in_place(history, blamed);
  core = shrink(few, model, blamed.operations, decide, budget).operations;
  if (show_many_elements(history, core)) return few;
  core = projection_of_core(history, core).operations;
  return std::nullopt;
}

void note_few_elements(const History& history, const History& projected, std::span<const OpId> operations, std::string& proof) {
  const auto shortened = [&](OpId op) {
    return projected.kind(op) == Kind::read && projected.status(op) == Status::ok &&
           shown_by(projected, op).size() < shown_by(history, op).size();
  };
  if (std::ranges::none_of(operations, shortened)) return;
  proof += (proof.empty() ? "" : "\n") + std::string("Irrelevant elements are omitted from the reads here.");
}

}  // namespace clio
