// Cost: linear; most files say what they are in their first lines. Tested by tests/adapters/jepsen_history_test.cpp and
// jepsen_objects_test.cpp.
#include "adapters/formats/jepsen/form.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "adapters/formats/elle/transactions.hpp"
#include "adapters/formats/jepsen/values.hpp"

namespace clio::jepsen {
namespace {

using edn::Lexer;
using edn::Token;

/// Whether it is called without a value of its own, so that an independent key stands beside nil.
bool asks(Function function) {
  switch (function) {
    case Function::read:
    case Function::dequeue:
    case Function::pop:
    case Function::drain:
    case Function::acquire:
    case Function::release:
    case Function::erase: return true;
    default: return false;
  }
}

bool is_vector(const Lexer& lexer) { return lexer.token() == Token::open && lexer.bracket() == '['; }

/// How a value looks as a tuple of a key and something.
struct Look {
  bool tuple = false;
  bool plain_key = false;  ///< a number or a name
  bool open = false;       ///< the something is nil
};

class FormFinder {
 public:
  FormFinder(const Log& log, std::string_view text, Lexer& lexer) : log_(log), text_(text), lexer_(lexer) {}

  Result<Form, InputError> find(Dialect dialect) {
    Form form;
    if (dialect == Dialect::porcupine) return Form{.object = Object::text, .keys = Form::Keys::fields, .transactional = false};
    if (log_.operations.empty()) return form;
    if (!log_.operations.front().key.absent()) form.keys = Form::Keys::fields;
    const bool under_keys = holds_transactions_under_keys();
    if (under_keys || is_transactional()) {
      form.transactional = true;
      if (under_keys) form.keys = Form::Keys::tuples;
      return form;
    }
    if (form.keys == Form::Keys::none) {
      const Result<bool, InputError> tuples = all_tuples();
      if (!tuples) return Unexpected(tuples.error());
      if (*tuples && !reads_elements_without_key()) form.keys = Form::Keys::tuples;
    }
    form.object = object(form.keys == Form::Keys::tuples);
    form.versioned = form.object == Object::register_ && is_versioned(form.keys == Form::Keys::tuples);
    return form;
  }

 private:
  [[nodiscard]] bool has(Function function) const {
    return std::ranges::any_of(log_.operations, [&](const Recorded& recorded) { return recorded.function == function; });
  }

  bool is_transactional() {
    const auto first = std::ranges::find_if(log_.operations, [&](const Recorded& recorded) {
      return recorded.function == Function::txn ||
             (!recorded.asked.absent() && (lexer_.restart(recorded.asked.of(text_)), lexer_.next() != Token::nil));
    });
    return first != log_.operations.end() &&
           (first->function == Function::txn || elle::looks_like_transaction(first->asked.of(text_), lexer_));
  }

  /// [KEY TRANSACTION], for each that was given something.
  bool holds_transactions_under_keys() {
    bool any = false;
    for (const Recorded& recorded : log_.operations) {
      Span key, value;
      if (recorded.asked.absent() || (lexer_.restart(recorded.asked.of(text_)), lexer_.next() == Token::nil)) continue;
      if (!split_tuple(recorded.asked, text_, lexer_, key, value) || !elle::looks_like_transaction(value.of(text_), lexer_)) return false;
      any = true;
    }
    return any;
  }

  Look look_at(const Recorded& recorded) {
    Look look;
    if (recorded.asked.absent()) return look;
    if (recorded.asked.second != 0)
      return {.tuple = true, .plain_key = true, .open = recorded.asked.of(text_)[recorded.asked.second] == 'n'};
    lexer_.restart(recorded.asked.of(text_));
    lexer_.next();
    if (!is_vector(lexer_) && (recorded.function == Function::acquire || recorded.function == Function::release)) {
      const bool named = lexer_.token() != Token::nil && names_locks();
      return {.tuple = named, .plain_key = named, .open = named};
    }
    if (!is_vector(lexer_)) return recorded.function == Function::read && lexer_.token() != Token::nil ? look_at_key_alone(recorded) : look;
    const Token key = lexer_.next();
    if (key == Token::close || key == Token::nil || !lexer_.skip()) return look;
    look.plain_key = key == Token::string || key == Token::keyword || key == Token::symbol || (key == Token::number && lexer_.integer());
    if (lexer_.next() == Token::close) return look;
    look.open = lexer_.token() == Token::nil;
    if (recorded.function != Function::cas) {
      look.tuple = lexer_.skip() && lexer_.next() == Token::close;
      return look;
    }
    // [KEY [OLD NEW]], or [KEY OLD NEW].
    std::size_t within = 0, more = 0;
    if (opens_list(lexer_)) {
      for (; lexer_.next() != Token::close; ++within) {
        if (!lexer_.skip()) return look;
      }
    } else if (!lexer_.skip()) {
      return look;
    }
    for (; lexer_.next() != Token::close; ++more) {
      if (!lexer_.skip()) return look;
    }
    look.tuple = more == 1 || (more == 0 && within == 2);
    return look;
  }

  /// Whether a lock is called by its name. What one process alone has given says who that is.
  bool names_locks() {
    if (names_locks_) return *names_locks_;
    std::map<std::string_view, std::int64_t> first;  // who gave a value first
    names_locks_ = false;
    for (const Recorded& recorded : log_.operations) {
      if (!recorded.called || recorded.asked.absent()) continue;
      names_locks_ = *names_locks_ || first.emplace(recorded.asked.of(text_), recorded.process).first->second != recorded.process;
    }
    return *names_locks_;
  }

  /// A read that is called with KEY and answers [KEY VALUE].
  Look look_at_key_alone(const Recorded& recorded) {
    Look look;
    if (recorded.outcome != Outcome::ok || recorded.answered.absent())
      return {.tuple = true, .plain_key = true, .open = false};  // as the others are
    const std::string_view key = recorded.asked.of(text_);
    lexer_.restart(recorded.answered.of(text_));
    lexer_.next();
    if (!is_vector(lexer_) || lexer_.next() == Token::close) return look;
    const std::size_t begin = lexer_.begin();
    if (!lexer_.skip() || recorded.answered.of(text_).substr(begin, lexer_.end() - begin) != key) return look;
    look.tuple = look.open = look.plain_key = lexer_.next() != Token::close && lexer_.skip() && lexer_.next() == Token::close;
    return look;
  }

  Result<bool, InputError> all_tuples() {
    std::uint32_t without = 0, with = 0;  // lines of who asks without a key, and with one
    bool plain_keys = true;
    for (const Recorded& recorded : log_.operations) {
      const Look look = look_at(recorded);
      const bool asking = recorded.called && asks(recorded.function);
      if (!look.tuple && !asking) return false;
      if (!look.tuple && without == 0) without = recorded.line;
      if (look.tuple && asking && look.open && with == 0) with = recorded.line;
      plain_keys &= look.plain_key || !look.tuple;
    }
    if (without != 0 && with != 0) {
      return Unexpected(InputError{
          std::max(with, without),
          "found an operation that is invoked " + std::string(with > without ? "with" : "without") + " a key, but the operation in line " +
              std::to_string(std::min(with, without)) + (with > without ? " has none" : " has one") +
              "; invoke either all reads (and other operations without an argument) with [KEY nil], or none of them"});
    }
    return without == 0 && (with != 0 || plain_keys);
  }

  /// Whether the first read answers more than two plain values, where others add. That is a set's elements, and no [KEY VALUE].
  bool reads_elements_without_key() {
    const auto read =
        std::ranges::find_if(log_.operations, [](const Recorded& r) { return r.function == Function::read && r.outcome == Outcome::ok; });
    return read != log_.operations.end() && seek_value(lexer_, read->answered, text_, true) && lexer_.depth() == 1 &&
           lexer_.token() != Token::open && lexer_.skip() && lexer_.next() != Token::close && has(Function::add);
  }

  /// Whether the first adds repeat an integer. A counter's test does that, and a set's test does not.
  bool repeats_amounts(bool tuples) {
    constexpr std::size_t kAddsCompared = 64;
    std::set<std::string_view> added;
    for (const Recorded& recorded : log_.operations) {
      if (recorded.function != Function::add) continue;
      if (!seek_value(lexer_, recorded.asked, text_, tuples) || lexer_.token() != Token::number || !lexer_.integer()) return false;
      if (!added.insert(recorded.asked.of(text_)).second) return true;
      if (added.size() == kAddsCompared) break;
    }
    return false;
  }

  Object object(bool tuples) {
    bool adds = false, increments = false;  // :add may be a set's
    for (const Recorded& recorded : log_.operations) {
      switch (recorded.function) {
        case Function::cas:
        case Function::erase: return Object::register_;
        case Function::remove:
        case Function::broadcast: return Object::set;
        case Function::enqueue:
        case Function::dequeue: return Object::queue;
        case Function::push:
        case Function::pop: return Object::stack;
        case Function::append: return Object::list;
        case Function::acquire:
        case Function::release: return Object::mutex;
        case Function::subtract: return Object::counter;
        case Function::add:
          if (recorded.name.of(text_).substr(0, 5).contains("inc")) increments = true;
          adds = true;
          break;
        default: break;
      }
    }
    for (const Recorded& recorded : log_.operations) {
      if (recorded.function != Function::read || recorded.outcome != Outcome::ok || !seek_value(lexer_, recorded.answered, text_, tuples) ||
          lexer_.token() == Token::nil)
        continue;
      const bool several = lexer_.token() == Token::open;
      if (adds) return several ? Object::set : Object::counter;
      return several && lexer_.bracket() == '#' ? Object::set : Object::register_;
    }
    return increments || (adds && repeats_amounts(tuples)) ? Object::counter : adds ? Object::set : Object::register_;
  }

  /// The first read says it.
  bool is_versioned(bool tuples) {
    const auto read = std::ranges::find_if(log_.operations, [](const Recorded& r) { return r.function == Function::read; });
    return read != log_.operations.end() && read->called && seek_value(lexer_, read->asked, text_, tuples) && is_vector(lexer_) &&
           lexer_.next() == Token::nil && lexer_.next() == Token::nil && lexer_.next() == Token::close;
  }

  const Log& log_;
  std::string_view text_;
  Lexer& lexer_;
  std::optional<bool> names_locks_;
};

}  // namespace

bool opens_list(const Lexer& lexer) { return lexer.token() == Token::open && (lexer.bracket() == '[' || lexer.bracket() == '('); }

Result<Form, InputError> find_form(const Log& log, std::string_view text, Lexer& lexer, Dialect dialect) {
  return FormFinder(log, text, lexer).find(dialect);
}

bool split_tuple(const Span& span, std::string_view text, Lexer& lexer, Span& key, Span& value) {
  if (span.absent()) return false;
  lexer.restart(span.of(text));
  const auto element = [&](Span& out) {
    if (lexer.next() == Token::close || lexer.token() == Token::fault) return false;
    const std::size_t begin = lexer.begin();
    if (!lexer.skip()) return false;
    out = {span.begin + begin, static_cast<std::uint32_t>(lexer.end() - begin)};
    return true;
  };
  return lexer.next() == Token::open && lexer.bracket() == '[' && element(key) && element(value) && lexer.next() == Token::close;
}

bool seek_value(Lexer& lexer, const Span& span, std::string_view text, bool tuple) {
  if (span.absent()) return false;
  lexer.restart(span.of(text));
  if (tuple && span.second != 0) lexer.go_on_at(span.second);
  lexer.next();
  if (!tuple || span.second != 0 || !is_vector(lexer)) return true;
  return lexer.next() != Token::close && lexer.skip() && lexer.next() != Token::close;
}

}  // namespace clio::jepsen
