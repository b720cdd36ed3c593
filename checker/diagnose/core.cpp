// A counterexample's operations as transactions. Parts of transactions are transactions here, as they are for whoever decides the
// counterexample alone. Tested by tests/checker/evidence/contradiction_test.cpp and
// tests/checker/evidence/transaction_contradiction_test.cpp.

#include "checker/diagnose/core.hpp"

#include <algorithm>

#include "checker/history/bare_part.hpp"
#include "checker/models/judged_as.hpp"
#include "checker/support/assert.hpp"

namespace clio {

using namespace transactional;

Core::Core(const History& history, const Model& model, std::span<const OpId> operations)
    : history_(&history),
      model_(&model),
      over_transactions_(judged_over_transactions(model, history)),
      part_(bare_part(history, operations)),
      relations_(part_.history),
      accesses_(relations_, over_transactions_ ? UnknownCas::wrote : model.unknown_cas) {
  if (history.object() == Object::list && (model.sees_whole_lists || is_session_guarantee(model) || history.header().reads_in_time))
    accesses_ = accesses_.with_inner_appenders();
}

std::vector<OpId> Core::choices(std::size_t read) const {
  const ExternalRead& it = accesses_.external_read(read);
  if (it.source != kOpen) return {};
  std::vector<OpId> choices = accesses_.candidates(it);
  if (accesses_.may_read_initial(it)) choices.insert(choices.begin(), kInitialValue);
  return choices;
}

Case::Case(const Core& core, const Core::Sources& sources) : core_(&core), nodes_(core.accesses(), sources) {
  for (Node node = 0; node < nodes_.size(); ++node) {
    operations_.emplace_back(index(nodes_.op(node)), nodes_.history().length_of(nodes_.txn(node)));
    for (std::size_t i = 0; i < nodes_.reads(node).size(); ++i) {
      const Transactions::Read read = nodes_.reads(node)[i];
      const OpId op = core.whole(nodes_.read_op(node, i));
      const bool inner = read.place == core.accesses().inner_place();
      reads_.push_back({.number = core.accesses().first_read(nodes_.txn(node)) + i,
                        .by = static_cast<int>(node),
                        .op = op,
                        .place = inner ? static_cast<Place>(nodes_.history().key(nodes_.read_op(node, i))) : read.place,
                        .inner = inner,
                        .source = read.source == kFromInitial                ? kInitial
                                  : read.source == transactional::kUndecided ? kUndecided
                                                                             : static_cast<int>(read.source)});
    }
  }
}

const Case::Read& Case::read(std::size_t number) const {
  const auto found = std::ranges::find_if(reads_, [&](const Read& read) { return read.number == number; });
  CLIO_ASSERT(found != reads_.end());
  return *found;
}

std::optional<OpId> Case::write(int transaction, Place place) const {
  const auto node = static_cast<Node>(transaction);
  if (!nodes_.writes(node, place)) return std::nullopt;
  return core_->whole(nodes_.write_op(node, place));
}

std::vector<int> Case::writers(Place place) const {
  const std::span<const Node> nodes = nodes_.writers(place);
  return {nodes.begin(), nodes.end()};
}

std::vector<int> Case::version_order(Place place) const {
  const std::vector<Node> nodes = nodes_.version_order(place);
  return {nodes.begin(), nodes.end()};
}

}  // namespace clio
