#include "checker/wording/version_words.hpp"

#include <algorithm>

#include "checker/history/read_of_scan.hpp"
#include "checker/history/scan.hpp"
#include "checker/objects/small.hpp"

namespace clio {

Value::Array VersionWords::elements(OpId read) const {
  const Value value = history_.value_at(history_.value(read));
  if (history_.kind(read) == Kind::contains) return history_.success(read) ? Value::Array(1, value) : Value::Array();
  return value.as_array() == nullptr ? Value::Array() : *value.as_array();
}

bool VersionWords::shows(OpId read, const Value& element) const {
  const Value::Array all = elements(read);
  return std::ranges::contains(all, element);
}

bool VersionWords::agrees(OpId read, OpId write) const {
  if (is_miss_of_scan(history_, read)) return !matches(Scan(history_, read).where, history_.value_at(value_in_file(history_, write)));
  if (history_.object() == Object::register_) return may_observe(history_, read, value_in_file(history_, write));
  return shows(read, history_.value_at(history_.value(write))) != (history_.kind(write) == Kind::remove);
}

OpId VersionWords::read_that_orders(std::span<const OpId> operations, OpId first, OpId second) const {
  OpId found = kNoOp;
  for (const OpId op : operations) {
    if (history_.kind(op) != Kind::read || history_.key(op) != history_.key(first)) continue;
    // A transaction sees its own appends at the end, wherever they end up.
    if (history_.transaction(op) == history_.transaction(first) || !agrees(op, first)) continue;
    if (found == kNoOp || agrees(op, second)) found = op;
  }
  return found;
}

bool VersionWords::same_process(OpId op, Phrasing how) const {
  // After "P2's compare-and-set", "it" would not mean P2.
  return how.after != kNoOp && history_.process(op) == history_.process(how.after) && history_.kind(how.after) != Kind::cas;
}

std::string VersionWords::of_key(OpId op, std::string_view preposition, Phrasing how) const {
  return how.after != kNoOp && history_.key(op) == history_.key(how.after) ? "" : words_.of_key(op, preposition);
}

std::string VersionWords::value_text(ValueId value, Phrasing how) const {
  return (how.newer && value != kNull ? "the newer " : "") + words_.text(value);
}

std::string VersionWords::subject(OpId op, Phrasing how) const {
  if (history_.kind(op) != Kind::cas) return same_process(op, how) ? "it" : words_.process(op);
  return (same_process(op, how) ? "its" : words_.process(op) + "'s") + (history_.status(op) == Status::unknown ? " unconfirmed" : "") +
         " compare-and-set";
}

std::string VersionWords::answer(OpId read, OpId write, Phrasing how) const {
  told_.insert(read);
  const std::string had = how.past ? "had " : "", in_key = of_key(read, "in", how);
  const std::string not_found = how.past ? "had not found " : "did not find ";
  if (history_.object() != Object::register_) {
    const Value element = history_.value_at(history_.value(write));
    return (shows(read, element) ? had + "found " : not_found) + words_.text(element) + in_key;
  }
  if (is_miss_of_scan(history_, read)) return not_returned(read, write, how) + words_.in_scan(read);
  const ValueId value = observed_value(history_, read);
  if (is_read_of_scan(history_, read)) return had + "read " + value_text(value, how) + of_key(read, "from", how) + words_.in_scan(read);
  if (is_failed_cas(history_, read)) return (value == kNull ? had + "found a value" : not_found + words_.text(value)) + in_key;
  const std::string found = history_.status(read) == Status::unknown ? "must have found " : had + "found ";
  if (value == kNull) return found + "no value" + in_key;
  if (history_.kind(read) == Kind::cas) return found + value_text(value, how) + in_key;
  return had + "read " + value_text(value, how) + of_key(read, "from", how);
}

std::string VersionWords::finding(OpId read, OpId write, Phrasing how) const {
  if (is_miss_of_scan(history_, read)) return the_scan(read, how) + " " + not_returned(read, write, how) + where(read);
  return subject(read, how) + " " + answer(read, write, how) + where(read);
}

std::string VersionWords::the_scan(OpId read, Phrasing how) const {
  return (same_process(read, how) ? "its " : words_.process(read) + "'s ") + words_.scan(read);
}

std::string VersionWords::not_returned(OpId read, OpId write, Phrasing how) const {
  told_.insert(read);
  const bool was_there = write != kNoOp && !agrees(read, write);
  return (was_there ? (how.past ? "had missed " : "missed ") : how.past ? "had not returned " : "did not return ") + words_.key(read);
}

std::string VersionWords::missed_by_scan(OpId read, OpId write) const {
  const bool is_new = history_.initial(history_.key(write)) == kNull && Scan(history_, read).where == nullptr;
  return the_scan(read) + where(read) + " missed " + words_.key(read) + ", which " + words_.process(write) + " had " +
         (is_new ? "inserted" : "set to " + words_.written(write)) + words_.place(write);
}

std::string VersionWords::the_read(OpId read, Phrasing how) const {
  const bool cas = history_.kind(read) == Kind::cas;
  return (cas ? subject(read) : words_.process(read) + "'s read") + of_key(read, cas ? "on" : "of", how) + where(read);
}

std::string VersionWords::noun(OpId write) const {
  switch (history_.kind(write)) {
    case Kind::erase: return "delete";
    case Kind::append: return "append";
    case Kind::add: return "add";
    case Kind::remove: return "removal";
    default: return "write";
  }
}

std::string VersionWords::wrote(OpId write, Phrasing how) const {
  const std::string had = how.past ? "had " : "", value = value_text(value_in_file(history_, write), how);
  switch (history_.kind(write)) {
    case Kind::erase: return had + "deleted " + words_.key(write);
    case Kind::remove: return had + "removed " + value + of_key(write, "from", how);
    default:
      return had + (how.past || noun(write) != "write" ? std::string(words_.put()) : "wrote") + " " + value + of_key(write, "to", how);
  }
}

std::string VersionWords::the_write(OpId write, Phrasing how) const {
  return (same_process(write, how) ? "its own " : words_.process(write) + "'s ") + change(write, how);
}

std::string VersionWords::change(OpId write, Phrasing how) const {
  const std::string start = noun(write);
  if (history_.kind(write) == Kind::erase) return start + of_key(write, "of", how);
  return start + " of " + value_text(value_in_file(history_, write), how) +
         of_key(write, history_.kind(write) == Kind::remove ? "from" : "to", how);
}

std::string VersionWords::order_in_list(OpId read, OpId first, OpId second, Phrasing how) const {
  return subject(read, how) + " found " + words_.written(first) + (agrees(read, second) ? " before " : " but not ") +
         words_.written(second) + of_key(read, "in", how) + where(read);
}

}  // namespace clio
