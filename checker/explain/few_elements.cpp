// A closed core holds the add of every element that its reads show: thousands, where two matter.
//
// The elements of a set are independent. So a history that satisfies a row still does if an element is taken out of it, with its
// operations and its place in every read. This file takes out elements in chunks that halve, as long as the violation stays.
//
// Tested by tests/oracle/growing_sets_test.cpp.

#include "checker/explain/few_elements.hpp"

#include <algorithm>
#include <iterator>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "checker/explain/small.hpp"
#include "checker/validate/definition.hpp"

namespace clio {
namespace {

constexpr std::size_t kShownMax = 8;  // elements; a counterexample keeps as many, and their adds, without being hard to read

class Projection {
 public:
  using Element = std::uint64_t;  // a key and a value

  explicit Projection(const History& history) : history_(history) {
    for (std::size_t i = 0; i < history.size(); ++i) {
      const OpId op = id_at<OpId>(i);
      if (writes(op) && takes_part(history, op)) writers_[element_of(op)].push_back(op);
    }
  }

  /// The written elements that the reads among the operations show, and with `named` also those of the other operations. Sorted.
  [[nodiscard]] std::vector<Element> elements(std::span<const OpId> operations, bool named) const {
    std::unordered_set<Element> found;
    for (const OpId op : operations) {
      if (history_.kind(op) != Kind::read) {
        if (named) found.insert(element_of(op));
        continue;
      }
      for (const Value& member : members(op)) {
        if (const std::optional<Element> element = written(op, member)) found.insert(*element);
      }
    }
    std::vector<Element> sorted(found.begin(), found.end());
    std::sort(sorted.begin(), sorted.end());
    return sorted;
  }

  /// The reads of `core`, its contains of the elements, and all writes of the elements. Sorted.
  [[nodiscard]] std::vector<OpId> operations(std::span<const OpId> core, const std::vector<Element>& elements) const {
    std::vector<OpId> kept;
    std::copy_if(core.begin(), core.end(), std::back_inserter(kept), [&](OpId op) {
      return history_.kind(op) == Kind::read || (!writes(op) && std::binary_search(elements.begin(), elements.end(), element_of(op)));
    });
    for (const Element element : elements) {
      if (const auto found = writers_.find(element); found != writers_.end()) {
        kept.insert(kept.end(), found->second.begin(), found->second.end());
      }
    }
    std::sort(kept.begin(), kept.end());
    return kept;
  }

  /// The history of `operations`. The reads of `core` show the elements, and what nobody wrote. Other reads show nothing.
  [[nodiscard]] SubHistory history(std::span<const OpId> operations, std::span<const OpId> core,
                                   const std::vector<Element>& elements) const {
    const std::unordered_set<Element> wanted(elements.begin(), elements.end());
    std::size_t next = 0;
    return retold(history_, operations, history_.header(), [&](Operation& row, HistoryBuilder& builder) {
      const OpId op = operations[next++];
      if (row.kind != Kind::read) {
        row.value = builder.value(history_.value_at(row.value));
        return;
      }
      Value::Array shown;
      if (std::binary_search(core.begin(), core.end(), op)) {
        std::copy_if(members(op).begin(), members(op).end(), std::back_inserter(shown), [&](const Value& member) {
          const std::optional<Element> element = written(op, member);
          return !element || wanted.contains(*element);
        });
      }
      row.value = row.status == Status::ok ? builder.moved_value(std::move(shown)) : kNull;
    });
  }

 private:
  [[nodiscard]] bool writes(OpId op) const { return history_.kind(op) == Kind::add || history_.kind(op) == Kind::remove; }
  [[nodiscard]] Element element_of(OpId op) const { return packed(history_.key(op), history_.value(op)); }
  [[nodiscard]] const Value::Array& members(OpId read) const { return *history_.values().entry(history_.value(read)).as_array(); }
  [[nodiscard]] std::optional<Element> written(OpId read, const Value& member) const {
    ValueId id{};
    if (!history_.values().find(member, id) || !writers_.contains(packed(history_.key(read), id))) return std::nullopt;
    return packed(history_.key(read), id);
  }

  const History& history_;
  std::unordered_map<Element, std::vector<OpId>> writers_;
};

/// Takes out the elements without which the model is still violated. `core` follows the cores of the engine.
void drop_elements(const Projection& projection, const Model& model, std::vector<Projection::Element>& elements, std::vector<OpId>& core,
                   const Decide& decide, Budget& budget) {
  for (std::size_t chunk = elements.size(); chunk > 1;) {
    chunk = (chunk + 1) / 2;
    for (std::size_t end = elements.size(); end > 0 && !budget.spent_now();) {  // late elements first
      const std::size_t begin = end - std::min(end, chunk);
      std::vector<Projection::Element> fewer = elements;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(begin), fewer.begin() + static_cast<std::ptrdiff_t>(end));
      end = begin;
      const SubHistory part = projection.history(projection.operations(core, fewer), core, fewer);
      Limits limits = budget.limits();
      limits.progress = nullptr;
      const std::optional<std::chrono::nanoseconds> left = budget.time_left();
      Budget attempt(limits, left ? std::optional(*left / 8) : std::nullopt);
      const Finding finding = decide(part.history, model, attempt);
      if (finding.answer != Answer::violated) continue;
      elements = std::move(fewer);
      core.clear();
      for (const OpId op : finding.core) core.push_back(part.origin[index(op)]);
    }
  }
}

}  // namespace

std::optional<History> with_few_elements(const History& history, const Model& model, std::vector<OpId>& core, const Decide& decide,
                                         Budget& budget) {
  if (history.size() <= validate::kExplainedMax || history.transactional() || model.change != Change::none || budget.spent_now())
    return std::nullopt;
  const Projection projection(history);
  if (projection.elements(core, false).size() <= kShownMax) return std::nullopt;
  std::vector<Projection::Element> elements = projection.elements(core, true);
  std::vector<OpId> fewer = core, all(history.size());
  drop_elements(projection, model, elements, fewer, decide, budget);
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = id_at<OpId>(i);
  History projected = projection.history(all, fewer, elements).history;
  core = shrink(projected, model, projection.operations(fewer, elements), decide, budget).operations;
  if (projection.elements(core, false).size() > kShownMax) return projected;
  core = projection.operations(core, projection.elements(core, true));
  return std::nullopt;
}

}  // namespace clio
