// Each clause of the three definitions asks whether some operations of one key have an order that the object allows. OrderQuestion says
// which operations and which orders, and has_order() tries them all. Nothing here changes a history or knows a shortcut for an object.
// Tested by asynchronous_reference_test.cpp.

#include "tests/oracle/reference_asynchronous.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "checker/history/user_object.hpp"
#include "tests/oracle/object_contents.hpp"
#include "tests/oracle/reference_evaluator.hpp"

namespace clio::oracle {
namespace {

using OpList = std::vector<OpId>;

OpList operations_where(const History& h, const std::function<bool(OpId)>& wanted) {
  OpList found;
  for (std::size_t i = 0; i < h.size(); ++i) {
    if (wanted(id_at<OpId>(i))) found.push_back(id_at<OpId>(i));
  }
  return found;
}

bool is_among(const OpList& list, OpId op) { return std::ranges::contains(list, op); }

bool reads_by_name(const History& h, OpId op) {
  if (h.kind(op) == Kind::call) return h.header().user->only_reads(operation_name(h, op));
  return h.kind(op) == Kind::read || h.kind(op) == Kind::contains;
}

bool is_ok_read(const History& h, OpId op) { return h.status(op) == Status::ok && reads_by_name(h, op); }

/// An update that took effect, or may have.
bool is_possible_update(const History& h, OpId op) { return h.status(op) != Status::fail && !reads_by_name(h, op); }

/// The updates that eventual keeps: not a cas that found another value, and of a queue only the enqueues.
bool is_possible_write(const History& h, OpId op) {
  const bool refused = h.kind(op) == Kind::cas && h.status(op) == Status::ok && !h.success(op);
  return is_possible_update(h, op) && !refused && h.kind(op) != Kind::dequeue;
}

bool is_ok_write(const History& h, OpId op) { return h.status(op) == Status::ok && is_possible_write(h, op); }

/// Real time, with the call of `b` moved earlier by `moved`.
bool returns_before(const History& h, OpId a, OpId b, Wide moved = 0) {
  return h.timed() && h.status(a) == Status::ok && Wide{h.response(a)} + h.header().clock_uncertainty < Wide{h.call(b)} - moved;
}

bool is_earlier_in_its_process(const History& h, OpId a, OpId b) {
  return h.status(a) == Status::ok && h.process(a) == h.process(b) && std::pair(h.call(a), a) < std::pair(h.call(b), b);
}

/// Asks for an order, key by key, of all ok operations and any unknown ones.
struct OrderQuestion {
  OpList operations;
  std::function<bool(OpId, OpId)> before;  ///< what the order must respect; never true of an operation that may be left out
  bool cas_writes = false;                 ///< a cas writes its value, whatever the key holds
  OpId only_needed = kNoOp;                ///< if set, every other operation may be left out
};

/// Whether a read of a counter returns the sum of the adds that are placed. That sum may exceed the 64 bits that perform() computes with.
bool returns_the_sum(const History& h, OpId read, const OpList& all, const OpList& left) {
  Wide sum = *h.value_at(h.initial(h.key(read))).as_int();
  for (const OpId op : all) sum += h.kind(op) == Kind::add && !is_among(left, op) ? *h.value_at(h.value(op)).as_int() : 0;
  return sum == *h.value_at(h.value(read)).as_int();
}

bool key_has_order(const History& h, KeyId key, const OrderQuestion& question) {
  OpList own = question.operations;
  std::erase_if(own, [&](OpId op) { return h.key(op) != key; });
  const auto needed = [&](OpId op) { return question.only_needed == kNoOp ? h.status(op) == Status::ok : op == question.only_needed; };
  using State = std::pair<OpList, Contents>;  // what is not placed yet, and what the key holds
  std::vector<State> open{{own, initially_held(h, key)}};
  std::set<State> seen;
  while (!open.empty()) {
    const State state = std::move(open.back());
    open.pop_back();
    const OpList& left = state.first;
    if (std::ranges::none_of(left, needed)) return true;
    for (const OpId op : left) {
      if (std::ranges::any_of(left, [&](OpId other) { return other != op && question.before(other, op); })) continue;
      State next = state;
      if (h.object() == Object::counter) {
        if (h.kind(op) == Kind::read && !returns_the_sum(h, op, own, left)) continue;
      } else if (h.kind(op) == Kind::cas && (question.cas_writes || h.status(op) == Status::unknown)) {
        if (!question.cas_writes && next.second.front() != h.value_at(h.expected(op))) continue;
        write_only(h, op, next.second);
      } else if (!perform(h, op, next.second)) {
        continue;
      }
      std::erase(next.first, op);
      if (seen.insert(next).second) open.push_back(std::move(next));
    }
  }
  return false;
}

bool has_order(const History& h, const OrderQuestion& question) {
  for (std::size_t k = 0; k < h.key_count(); ++k) {
    if (!key_has_order(h, id_at<KeyId>(k), question)) return false;
  }
  return true;
}

bool holds_with_bound(const History& h, Wide bound) {
  return has_order(h, {.operations = operations_where(h, [&](OpId op) { return is_possible_update(h, op) || is_ok_read(h, op); }),
                       .before = [&](OpId a, OpId b) {
                         return returns_before(h, a, b, reads_by_name(h, b) ? bound : 0) ||
                                (is_earlier_in_its_process(h, a, b) && (bound == 0 || !(reads_by_name(h, a) || reads_by_name(h, b))));
                       }});
}

/// Precondition: each key is linearizable.
bool has_one_order_of_all_keys(const History& h) {
  return h.key_count() < 2 || h.object() == Object::user || h.size() > kParticipantsMax || Reference(h).satisfies(kLinearizable);
}

bool each_read_holds_alone(const History& h) {
  const auto holds_with = [&](OpId read) {
    return has_order(h, {.operations = operations_where(h, [&](OpId op) { return is_possible_update(h, op) || op == read; }),
                         .before = [&](OpId a, OpId b) { return returns_before(h, a, b) || is_earlier_in_its_process(h, a, b); }});
  };
  const OpList reads = operations_where(h, [&](OpId op) { return is_ok_read(h, op); });
  return holds_with(kNoOp) && std::ranges::all_of(reads, holds_with);
}

bool final_reads_converge(const History& h, const OpList& finals) {
  const auto before = [&](OpId a, OpId b) {
    if (is_ok_write(h, a)) return is_among(finals, b);
    return is_among(finals, a) && (is_among(finals, b) || h.status(b) == Status::unknown) && returns_before(h, a, b);
  };
  return has_order(h, {.operations = operations_where(h, [&](OpId op) { return is_possible_write(h, op) || is_among(finals, op); }),
                       .before = before,
                       .cas_writes = true});
}

bool comes_from_somewhere(const History& h, OpId read) {
  const auto counts = [&](OpId op) { return op == read || (is_possible_write(h, op) && !returns_before(h, read, op)); };
  return has_order(
      h, {.operations = operations_where(h, counts), .before = [](OpId, OpId) { return false; }, .cas_writes = true, .only_needed = read});
}

/// Whether the cas has found the initial value, or one that another update had been called to write.
bool found_something(const History& h, OpId cas) {
  const auto fits = [&](ValueId value) { return (value == h.expected(cas)) == h.success(cas); };
  const auto is_source = [&](OpId op) {
    return op != cas && h.key(op) == h.key(cas) && is_possible_write(h, op) && fits(h.value(op)) && !returns_before(h, cas, op);
  };
  return fits(h.initial(h.key(cas))) || !operations_where(h, is_source).empty();
}

bool queue_keeps_its_elements(const History& h, const OpList& finals) {
  const auto on_key_of = [&](OpId other, Kind kind, Status status) {
    return operations_where(h, [&](OpId op) { return h.key(op) == h.key(other) && h.kind(op) == kind && h.status(op) == status; });
  };
  for (const OpId taken : operations_where(h, [&](OpId op) { return h.kind(op) == Kind::dequeue && h.status(op) == Status::ok; })) {
    const auto is_source = [&](OpId op) {
      return is_possible_write(h, op) && h.key(op) == h.key(taken) && h.value(op) == h.value(taken) && !returns_before(h, taken, op);
    };
    if (h.value(taken) != kNull && operations_where(h, is_source).empty()) return false;
  }
  for (const OpId drain : finals) {
    OpList missing = on_key_of(drain, Kind::enqueue, Status::ok);
    for (const OpId taken : on_key_of(drain, Kind::dequeue, Status::ok)) {
      const auto match = std::ranges::find_if(missing, [&](OpId op) { return h.value(op) == h.value(taken); });
      if (match != missing.end()) missing.erase(match);
    }
    if (missing.size() > on_key_of(drain, Kind::dequeue, Status::unknown).size()) return false;
  }
  return true;
}

bool keeps_eventual(const History& h, const OpList& finals) {
  if (h.object() == Object::queue) return queue_keeps_its_elements(h, finals);
  const auto from_nowhere = [&](OpId op) {
    if (h.kind(op) == Kind::cas) return h.status(op) == Status::ok && !found_something(h, op);
    return is_ok_read(h, op) && !is_among(finals, op) && !comes_from_somewhere(h, op);
  };
  return final_reads_converge(h, finals) && operations_where(h, from_nowhere).empty();
}

std::optional<bool> eventual_verdict(const History& h) {
  const OpList finals = final_by_definition(h);
  const OpList writes = operations_where(h, [&](OpId op) { return is_ok_write(h, op); });
  const auto has_answer = [&](OpId op) { return h.kind(op) == Kind::call && h.success(op); };
  if (finals.empty() || std::ranges::any_of(writes, has_answer)) return std::nullopt;
  if (!keeps_eventual(h, finals)) return false;
  for (const OpId write : writes) {
    const auto covers = [&](OpId read) {
      return h.key(read) == h.key(write) && (h.kind(read) != Kind::contains || h.value(read) == h.value(write));
    };
    if (std::ranges::none_of(finals, covers)) return std::nullopt;
  }
  return true;
}

bool object_has_reads(const History& h) {
  if (h.object() != Object::user) return h.object() != Object::queue;
  const std::vector<std::string>& names = h.header().user->operations();
  return std::ranges::any_of(names, [&](const std::string& name) { return h.header().user->only_reads(name); });
}

}  // namespace

std::vector<OpId> final_by_definition(const History& h) {
  const auto drain_broke_off = [&](KeyId key) {
    const auto count = [&](Kind kind, ValueId value) {
      const auto fits = [&](OpId op) { return h.key(op) == key && h.kind(op) == kind && h.value(op) == value; };
      return operations_where(h, [&](OpId op) { return fits(op) && h.status(op) == Status::ok; }).size();
    };
    OpList drain = operations_where(h, [&](OpId op) { return h.key(op) == key && h.marked_final(op); });
    if (h.timed()) std::ranges::stable_sort(drain, [&](OpId a, OpId b) { return h.call(a) < h.call(b); });
    const auto found_empty = [&](OpId op) { return h.status(op) == Status::ok && h.value(op) == kNull; };
    const auto missing = [&](OpId op) { return count(Kind::enqueue, h.value(op)) > count(Kind::dequeue, h.value(op)); };
    return h.object() == Object::queue && h.status(drain.back()) != Status::ok && std::ranges::none_of(drain, found_empty) &&
           !operations_where(h, missing).empty();
  };
  return operations_where(h, [&](OpId read) {
    const auto comes_too_late = [&](OpId op) {
      if (!is_ok_write(h, op) || h.key(op) != h.key(read)) return false;
      return h.timed() ? !returns_before(h, op, read) : h.process(op) == h.process(read) && op > read;
    };
    return h.marked_final(read) && h.status(read) == Status::ok && operations_where(h, comes_too_late).empty() &&
           !drain_broke_off(h.key(read));
  });
}

std::optional<bool> asynchronous_verdict(const History& h, const Model& model) {
  if (h.transactional()) return std::nullopt;
  const bool has_times = h.timed() || h.empty();
  if (model == kLinearizable) return has_times ? std::optional(holds_with_bound(h, 0) && has_one_order_of_all_keys(h)) : std::nullopt;
  if (h.object() == Object::mutex || h.object() == Object::stack) return std::nullopt;
  if (model == kEventual) return eventual_verdict(h);
  if (!has_times || !object_has_reads(h)) return std::nullopt;
  if (model == kRegular) return each_read_holds_alone(h);
  const std::optional<Time> bound = h.header().staleness;
  return bound ? std::optional(holds_with_bound(h, *bound)) : std::nullopt;
}

bool part_violates(const History& h, std::span<const OpId> operations, const Model& model) {
  const SubHistory part = sub_history(h, operations);
  if (model != kEventual) return !asynchronous_verdict(part.history, model).value_or(true);
  const OpList finals = final_by_definition(h);
  return !keeps_eventual(part.history, operations_where(part.history, [&](OpId op) { return is_among(finals, part.origin[index(op)]); }));
}

std::optional<Wide> least_bound_by_definition(const History& h) {
  // The verdict can change only at a bound that moves the call of a read onto some response, or at 1, which frees it from its process.
  std::set<Wide> bounds{0, 1};
  for (const OpId read : operations_where(h, [&](OpId op) { return is_ok_read(h, op); })) {
    for (const OpId earlier : operations_where(h, [&](OpId op) { return returns_before(h, op, read); })) {
      bounds.insert(Wide{h.call(read)} - h.response(earlier) - h.header().clock_uncertainty);
    }
  }
  const auto least = std::ranges::find_if(bounds, [&](Wide bound) { return holds_with_bound(h, bound); });
  return least == bounds.end() ? std::nullopt : std::optional(*least);
}

}  // namespace clio::oracle
