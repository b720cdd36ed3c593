#include "checker/wording/words.hpp"

#include <algorithm>

#include "checker/wording/describe.hpp"
#include "checker/wording/phrases.hpp"
#include "checker/objects/small.hpp"
#include "checker/history/read_of_scan.hpp"
#include "checker/models/declared_versions.hpp"
#include "checker/history/assumed.hpp"

namespace clio {
namespace {

/// Whether the file starts with a line that holds one operation after another. Those of one transaction or request do not count.
bool has_crowded_lines(const History& history) {
  constexpr std::size_t kSampled = 64;
  for (std::size_t i = 1; i < std::min(history.size(), kSampled); ++i) {
    const OpId a = id_at<OpId>(i - 1), b = id_at<OpId>(i);
    const bool together = history.transaction(a) == history.transaction(b) || are_of_one_scan(history, a, b) || (history.timed() && history.call(a) == history.call(b));
    if (history.line(a) == history.line(b) && !together && !is_assumed(history, a)) return true;
  }
  return false;
}

/// "1.7 ms " from the response of `earlier` to the call of `later`. Empty if that is not known.
std::string gap_between(const History& history, OpId earlier, OpId later) {
  return in_real_time_order(history, earlier, later) && !is_assumed(history, earlier) ? gap_text(history, history.response(earlier), history.call(later)) : "";
}

}  // namespace

bool is_on_one_line(const History& history) {
  if (history.empty() || history.header().typed.as != Typed::As::nothing) return false;
  const OpId first = id_at<OpId>(0), last = id_at<OpId>(history.size() - 1);
  const bool together = history.transaction(first) == history.transaction(last) || are_of_one_scan(history, first, last);
  return history.line(first) != 0 && history.line(first) == history.line(last) && !together;
}

std::string gap_text(const History& history, Time begin, Time end) {
  const std::optional<int> exponent = history.header().time_unit.exponent;
  return exponent && history.header().order_for_times.empty() ? rounded_duration(begin, end, *exponent) + " " : "";
}

Words::Words(const History& history, std::span<const OpId> operations) : history_(&history), operations_(operations.begin(), operations.end()), shown_(history, operations) {
  crowded_lines_ = has_crowded_lines(history);
  for (const OpId op : operations_) several_keys_ = several_keys_ || history.key(op) != history.key(operations_.front());
}

Words Words::with_keys() const {
  Words words = *this;
  words.several_keys_ = history_->key_count() > 1;
  return words;
}

std::string Words::number(OpId op) const { return is_assumed(*history_, op) ? "assumed" : "op " + std::to_string(index(history_->id_in_file(op))); }

std::string Words::version(OpId op) const {
  const bool counts = history_->header().version_order && (versions::of_update(*history_, op) || versions::of_read(*history_, op));
  return counts ? "version " + version_text(history_->header(), *history_->version(op)) : "";
}

std::string Words::line(OpId op) const {
  if (is_assumed(*history_, op)) return " (assumed)";
  // A single process's operations read as a sequence, as in lecture notation.
  if (history_->process_count() > 1 && is_on_one_line(*history_)) return " (" + number(op) + ")";
  return history_->line(op) == 0 || crowded_lines_ ? "" : " (line " + std::to_string(history_->line(op)) + ")";
}

std::string Words::place(OpId op) const {
  if (version(op).empty()) return line(op);
  return " (" + version(op) + (line(op).empty() ? ")" : ", " + line(op).substr(2));
}

std::string Words::node(OpId op) const {
  if (history_->node(op) == kNoNode) return {};
  const Value& name = history_->node_name(history_->node(op));
  return (name.as_string() ? "" : "node ") + describe(name);
}

std::string Words::at_node(OpId op) const { return history_->node(op) == kNoNode ? "" : " at " + node(op); }

std::string Words::after(OpId earlier, OpId later) const { return gap_between(*history_, earlier, later) + "after"; }

std::string Words::before(OpId earlier, OpId later) const { return gap_between(*history_, earlier, later) + "before"; }

std::string Words::returned_before(OpId earlier, const std::string& earlier_name, OpId later, const std::string& later_name) const {
  const Header& header = history_->header();
  if (is_assumed(*history_, earlier)) return earlier_name + " is assumed to have returned before " + later_name + " was called";
  if (header.time_unit.exponent || !header.order_for_times.empty() || (header.typed.as == Typed::As::diagram && header.clock_uncertainty == 0))
    return earlier_name + " returned " + before(earlier, later) + " " + later_name + " was called";
  const std::string margin = header.clock_uncertainty == 0 ? "" : " (give or take " + std::to_string(header.clock_uncertainty) + ")";
  return earlier_name + " returned at t=" + std::to_string(history_->response(earlier)) + margin + ", before " + later_name +
         " was called at t=" + std::to_string(history_->call(later));
}

std::string Words::full(OpId op) const { return plain(op) + " (" + number(op) + ")"; }

std::string Words::brief(OpId op) const {
  const std::string short_name = plain(op);
  const bool alike = std::any_of(operations_.begin(), operations_.end(), [&](OpId other) { return other != op && plain(other) == short_name; });
  return alike ? full(op) : short_name;
}

std::string Words::process(OpId op) const { return describe(*history_, history_->process(op)); }

std::string Words::whose(OpId op, OpId other) const {
  return history_->process(op) == history_->process(other) && !is_assumed(*history_, op) ? "it" : process(op);
}

std::string_view Words::put() const {
  switch (history_->object()) {
    case Object::register_: return "written";
    case Object::queue: return "enqueued";
    case Object::stack: return "pushed";
    case Object::list:
    case Object::text: return "appended";
    default: return "added";
  }
}

std::string Words::plain(OpId op) const { return describe(*history_, op, shown_); }

std::string Words::text(const Value& value) const { return whole_text(shown_(value)); }

std::string Words::of_key(OpId op, std::string_view preposition) const {
  if (!several_keys_) return {};
  return (preposition.empty() ? "" : " " + std::string(preposition)) + " " + key(op);
}

std::string Words::key(OpId op) const {
  const Value& name = name_in_file(history_->key_name(history_->key(op)));
  if (name.is_null()) return "the key";
  const std::string shown = text(name);
  return (shown.find_first_of("-0123456789") == 0 || shown.find_first_not_of("\"0123456789") == std::string::npos ? "key " : "") + shown;
}

std::string Words::scan(OpId read) const { return "scan of " + range_text(Scan(*history_, read)); }

std::string Words::written(OpId write) const { return text(history_->kind(write) == Kind::erase ? kNull : value_in_file(*history_, write)); }

std::string Words::answer(OpId reading, bool initial) const {
  if (is_failed_cas(*history_, reading)) return "something other than " + text(history_->expected(reading));
  if (is_miss_of_scan(*history_, reading)) return Scan(*history_, reading).where == nullptr ? "no row" : "no matching row";
  const ValueId id = observed_value(*history_, reading);
  if (!initial) return text(id);
  return id == kNull ? "no value" : "the initial " + text(id);
}

std::string Words::observed(OpId reading, bool initial) const {
  if (history_->kind(reading) != Kind::cas) return met(reading, initial);
  if (is_failed_cas(*history_, reading)) return "found " + answer(reading, initial);
  return "replaced " + answer(reading, initial) + " with " + text(history_->value(reading));
}

std::string Words::met(OpId reading, bool initial) const {
  const bool plain = history_->kind(reading) == Kind::read && !is_miss_of_scan(*history_, reading) && !(initial && observed_value(*history_, reading) == kNull);
  return (plain ? "read " : "found ") + answer(reading, initial);
}

std::string Words::phrase(OpId op, bool past) const {
  const Kind kind = history_->kind(op);
  const auto verb = [&](const char* done, const char* had) { return past ? "had " + std::string(had) : std::string(done); };
  const std::string given = text(value_in_file(*history_, op));
  switch (kind) {
    case Kind::read:
      if (is_miss_of_scan(*history_, op)) return verb("found", "found") + " " + answer(op, false) + " for " + key(op) + in_scan(op);
      if (is_read_of_scan(*history_, op)) return verb("read", "read") + " " + given + " from " + key(op) + in_scan(op);
      if (history_->object() == Object::register_ && history_->value(op) == kNull && history_->initial(history_->key(op)) == kNull) {
        return verb("found", "found") + " no value" + of_key(op, "in");
      }
      return verb("read", "read") + " " + given + of_key(op, "from");
    case Kind::write: return verb("wrote", "written") + " " + given + of_key(op, "to");
    case Kind::erase: return verb("deleted", "deleted") + " " + (several_keys_ ? key(op) : "the value");
    case Kind::cas:
      if (is_failed_cas(*history_, op)) return verb("found", "found") + " something other than " + text(history_->expected(op)) + of_key(op, "in");
      return verb("replaced", "replaced") + " " + text(history_->expected(op)) + " with " + given + of_key(op, "in");
    case Kind::add: return verb("added", "added") + " " + given + of_key(op, "to");
    case Kind::remove: return verb("removed", "removed") + " " + given + of_key(op, "from");
    case Kind::contains: return verb("found", "found") + " " + given + (history_->success(op) ? " present" : " absent") + of_key(op, "in");
    case Kind::enqueue: return verb("enqueued", "enqueued") + " " + given + of_key(op, "on");
    case Kind::push: return verb("pushed", "pushed") + " " + given + of_key(op, "on");
    case Kind::dequeue:
    case Kind::pop: {
      const std::string name = kind == Kind::dequeue ? "queue" : "stack";
      const bool empty = history_->value(op) == kNull;
      if (empty) return verb("found", "found") + " the " + name + of_key(op, "of") + " empty";
      return verb(kind == Kind::dequeue ? "dequeued" : "popped", kind == Kind::dequeue ? "dequeued" : "popped") + " " + given + of_key(op, "from");
    }
    case Kind::append: return verb("appended", "appended") + " " + given + of_key(op, "to");
    case Kind::acquire: return verb("acquired", "acquired") + " the lock" + of_key(op, "of");
    case Kind::release: return verb("released", "released") + " the lock" + of_key(op, "of");
    case Kind::call:
    case Kind::scan: {
      const std::string request = request_text(*history_, op, shown_);
      const bool answered = history_->status(op) == Status::ok && history_->success(op);
      return answered ? verb("got", "got") + " " + given + " from " + request : verb("requested", "requested") + " " + request;
    }
  }
  return {};
}

std::string Words::did(OpId op) const { return phrase(op, false); }
std::string Words::had_done(OpId op) const { return phrase(op, true); }

}  // namespace clio
