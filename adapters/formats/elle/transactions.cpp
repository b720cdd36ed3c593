#include "adapters/formats/elle/transactions.hpp"

#include <algorithm>

namespace clio::elle {
namespace {

using edn::Lexer;
using edn::Syntax;
using edn::Token;
using jepsen::Outcome;
using jepsen::Recorded;

/// By hand, people leave out a name's colon.
bool is_name(const Lexer& lexer) {
  return lexer.token() == Token::keyword || lexer.token() == Token::symbol || (lexer.syntax() == Syntax::json && lexer.token() == Token::string);
}

std::optional<Kind> micro_operation(const Lexer& lexer) {
  if (!is_name(lexer)) return std::nullopt;
  const std::string_view name = lexer.text();
  if (name == "r" || name == "read") return Kind::read;
  if (name == "w" || name == "write" || name == "insert") return Kind::write;
  if (name == "delete") return Kind::erase;
  if (name == "append") return Kind::append;
  if (name == "rp") return Kind::scan;
  return std::nullopt;
}

bool opens_vector(const Lexer& lexer) {
  return lexer.token() == Token::open && (lexer.bracket() == '[' || lexer.bracket() == '(');
}

/// Calls visit(kind, lexer on the third element's first token, or on the end) for each micro-operation that can be read as one, until it answers true.
template <class Visit>
bool any_micro_operation(std::string_view value, Lexer& lexer, Visit visit) {
  lexer.restart(value);
  if (value.empty() || (lexer.next(), !opens_vector(lexer))) return false;
  while (lexer.next() != Token::close) {
    if (!opens_vector(lexer)) return false;
    const std::size_t depth = lexer.depth();
    lexer.next();
    const std::optional<Kind> kind = micro_operation(lexer);
    if (!kind || lexer.next() == Token::close || !lexer.skip() || (lexer.next() == Token::close && *kind != Kind::read && *kind != Kind::erase && *kind != Kind::scan)) return false;
    if (visit(*kind, lexer)) return true;
    while (lexer.depth() >= depth) {
      if (lexer.next() == Token::fault) return false;
    }
  }
  return false;
}

}  // namespace

bool looks_like_transaction(std::string_view value, Lexer& lexer) {
  return any_micro_operation(value, lexer, [](Kind, const Lexer&) { return true; });
}

Object object_of(const jepsen::Log& log, std::string_view text, Lexer& lexer) {
  bool vector_read = false;
  std::optional<Object> object;
  const auto look = [&](Kind kind, const Lexer& at) {
    if (kind == Kind::append) object = Object::list;
    else if (kind != Kind::read) object = Object::register_;
    else vector_read |= opens_vector(at);
    return object.has_value();
  };
  for (const Recorded& recorded : log.operations) {
    if (any_micro_operation(recorded.asked.of(text), lexer, look)) break;
    if (recorded.outcome == Outcome::ok && any_micro_operation(recorded.answered.of(text), lexer, look)) break;
  }
  return object.value_or(vector_read ? Object::list : Object::register_);
}

/// The answer of a read, at its first token.
bool TransactionReader::read_answer(Operation& row) {
  const bool list = builder_.header().object == Object::list;
  std::optional<ValueId> answer;
  if (lexer_.token() == Token::nil) {
    answer = builder_.value(list ? Value(Value::Array()) : builder_.header().initial);
  } else {
    answer = list ? values_.collection(lexer_) : values_.value(lexer_);
  }
  if (!answer) return wrong(values_.message());
  row.value = *answer;
  return true;
}

/// At its first token.
bool TransactionReader::read_map(Value::Array& pairs) {
  if (lexer_.syntax() != Syntax::edn || lexer_.token() != Token::open || lexer_.bracket() != '{')
    return wrong("found " + lexer_.description() + "; expected an EDN map from keys to values, such as {:x 1, :y 2}");
  while (lexer_.next() != Token::close) {
    const std::optional<KeyId> key = values_.key(lexer_);
    if (key && lexer_.next() == Token::close) return wrong("found a key without a value in a map; expected a value for each key");
    const std::optional<ValueId> value = key ? values_.value(lexer_) : std::nullopt;
    if (!value) return wrong(values_.message());
    pairs.emplace_back(Value::Array{builder_.key_name(*key), builder_.value_at(*value)});
  }
  return true;
}

/// [:rp [:mod 2 0] {:x 4}], at its predicate.
bool TransactionReader::predicate_read(bool answers, std::vector<Operation>& rows) {
  if (apart_) return wrong("found a predicate read in a history with independent keys (jepsen.independent); Clio supports predicate reads only in a history of a single database");
  Value::Members request;
  if (lexer_.token() != Token::keyword || lexer_.text() != "true") {
    const std::optional<ValueId> predicate = values_.value(lexer_);
    if (!predicate) return wrong(values_.message());
    request.emplace_back("where", builder_.value_at(*predicate));
  }
  Operation row{.kind = Kind::scan, .expected = builder_.value(Value::object(std::move(request)))};
  const bool has_third = lexer_.next() != Token::close;
  if (answers) {
    Value::Array found;
    if (!read_map(found)) return false;
    row.value = builder_.value(Value(std::move(found)));
  } else if (has_third) {
    lexer_.skip();
  }
  if (has_third && lexer_.next() != Token::close)
    return wrong("found " + lexer_.description() + " as the fourth element of a predicate read; expected only three elements: :rp, a predicate and the rows");
  rows.push_back(row);
  return true;
}

bool TransactionReader::read_initial(const Recorded& recorded) {
  if (recorded.outcome != Outcome::ok) return wrong("found an :init operation that did not complete with :ok; :init must succeed, because it sets the initial values of the keys");
  lexer_.restart((recorded.asked.absent() ? recorded.answered : recorded.asked).of(text_));
  lexer_.next();
  Value::Array pairs;
  if (!read_map(pairs)) return false;
  for (const Value& pair : pairs) {
    const Value& key = pair.as_array()->front();
    builder_.header().initial_of[key.as_string() != nullptr ? *key.as_string() : key.to_json()] = pair.as_array()->back();
  }
  return true;
}

bool TransactionReader::row_of(bool answers, std::vector<Operation>& rows) {
  const bool edn = lexer_.syntax() == Syntax::edn;
  if (!opens_vector(lexer_)) {
    return wrong("found " + lexer_.description() + " in a transaction; expected a micro-operation such as " + (edn ? "[:r 5 nil]" : "[\"r\",5,null]"));
  }
  const std::size_t depth = lexer_.depth();
  lexer_.next();
  const std::optional<Kind> kind = micro_operation(lexer_);
  if (!kind) {
    return wrong("found " + lexer_.description() + " at the beginning of a micro-operation; expected " + (edn ? ":r, :w, :append, :insert, :delete or :rp" : "\"r\", \"w\", \"append\", \"insert\" or \"delete\""));
  }
  if (*kind == Kind::erase && !builder_.header().initial.is_null())
    return wrong("found a delete in a history with an initial value, so a read of nil could mean either a deleted key or the initial value. Clio supports deletes only if keys start empty");
  Operation row{.kind = *kind};
  const auto short_of = [&] { return wrong("found a micro-operation with fewer than three elements; expected its name, a key and a value"); };
  if (lexer_.next() == Token::close) return short_of();
  if (*kind == Kind::scan) return predicate_read(answers, rows);
  std::optional<KeyId> key;
  if (!database_.empty() && (lexer_.token() == Token::number || is_name(lexer_) || lexer_.token() == Token::string)) key = builder_.key(std::string_view(database_ + std::string(lexer_.text())));
  else key = values_.key(lexer_);
  if (!key) return wrong(values_.message());
  row.key = *key;
  if (lexer_.next() == Token::close) {
    if (*kind != Kind::read && *kind != Kind::erase) return short_of();
    if (answers && *kind == Kind::read) unsaid_.push_back(rows.size());
    rows.push_back(row);
    return true;
  }
  if (*kind == Kind::erase) {
    if (lexer_.token() != Token::nil) return wrong("found " + lexer_.description() + " as the value of a delete; expected a key and no value");
  } else if (*kind != Kind::read) {
    const std::optional<ValueId> value = values_.value(lexer_);
    if (!value) return wrong(values_.message());
    row.value = *value;
  } else if (!answers) {
    lexer_.skip();
  } else {
    if (lexer_.token() == Token::nil && options_.read_nil == ReadOptions::ReadNil::unknown) unsaid_.push_back(rows.size());
    if (!read_answer(row)) return false;
  }
  if (lexer_.next() != Token::close || lexer_.depth() >= depth) {
    return wrong("found " + lexer_.description() + " as the fourth element of a micro-operation; expected only three elements: its name, a key and a value");
  }
  rows.push_back(row);
  return true;
}

bool TransactionReader::rows_of(std::string_view value, bool answers, std::vector<Operation>& rows) {
  rows.clear();
  unsaid_.clear();
  lexer_.restart(value);
  lexer_.next();
  if (!opens_vector(lexer_)) return wrong("found " + lexer_.description() + " as a transaction; expected a vector of micro-operations");
  while (lexer_.next() != Token::close) {
    if (!row_of(answers, rows)) return false;
  }
  return true;
}

bool TransactionReader::read(const Recorded& recorded, std::vector<Operation>& rows) {
  const auto says = [&](const jepsen::Span& span) {
    if (span.absent()) return false;
    lexer_.restart(span.of(text_));
    return lexer_.next() != Token::nil;
  };
  rows.clear();
  if (apart_) database_ = std::string(recorded.key.of(text_)) + "/";
  const bool ok = recorded.outcome == Outcome::ok;
  const bool asked = says(recorded.asked);
  if (asked && !rows_of(recorded.asked.of(text_), false, ok ? asked_ : rows)) return false;
  if (!ok) {
    if (asked || recorded.outcome == Outcome::fail) return true;
    return wrong("found a transaction with an unknown outcome and no value; expected a value that lists its micro-operations, because they may have taken effect");
  }
  if (!says(recorded.answered)) return wrong("found an ok transaction without a value; expected its micro-operations with the values that were read");
  if (!rows_of(recorded.answered.of(text_), true, rows)) return false;
  // What the invocation left open, the store has chosen.
  const auto same = [](const Operation& a, const Operation& b) { return a.kind == b.kind && a.key == b.key && a.expected == b.expected && (a.kind == Kind::read || a.value == kNull || a.value == b.value); };
  if (asked && recorded.called && !std::equal(asked_.begin(), asked_.end(), rows.begin(), rows.end(), same)) ++rewritten_;
  for (auto read = unsaid_.rbegin(); read != unsaid_.rend(); ++read) rows.erase(rows.begin() + static_cast<std::ptrdiff_t>(*read));
  return true;
}

}  // namespace clio::elle
