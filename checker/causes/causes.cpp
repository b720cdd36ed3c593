#include "checker/causes/causes.hpp"

#include "checker/objects/small.hpp"

namespace clio {

ReadCause Causes::of(OpId read, const Model& /*model*/, std::span<const OpId> counterexample) const {
  const History& history = relations_.history();
  ReadCause cause;
  for (const OpId op : counterexample) {
    if (history.object() != Object::register_ || history.key(op) != history.key(read) || !sets_register(history, op)) continue;
    if (op == read || may_observe(history, read, history.value(op))) continue;
    if (cause.missed == kNoOp || earlier_in_program(history, cause.missed, op)) cause.missed = op;
  }
  return cause;
}

}  // namespace clio
