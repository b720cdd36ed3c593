// Viper's transactions, walked over once; a file a session.
//
// The idea: ViperBench deletes nothing for good. A delete leaves a value of its own behind, and an insert finds it or nothing, so both are
// a read and a write. A range is a read of each row that it found, and of each other key between its bounds, where it found nothing. What
// was there before the clients began stands in the initial transaction, which belongs to no session. Invariant: reads are given their
// values when all files are read: only then is known what nobody wrote (nothing, which the logs spell 0; or what was there before) and
// which keys a range missed. Cost: linear, and a read for each key that a range missed. Memory: 70 bytes an operation, then the history's
// columns. Tested by tests/adapters/viper_test.cpp, malformed_test.cpp and tests/fuzz/.
#include <algorithm>
#include <array>
#include <unordered_set>

#include "adapters/formats/jepsen/values.hpp"
#include "adapters/formats/some_operation.hpp"
#include "adapters/formats/viper/viper.hpp"
#include "base/json/json_walk.hpp"

namespace clio {
namespace {

using edn::Token;

constexpr std::size_t kMissedMax =
    1'000'000;  // reads of keys that ranges missed, and kMissedAnOperation more for each operation of the files
constexpr std::size_t kMissedAnOperation = 16;

enum class ViperField : std::uint8_t { type, key, value, read_value, succeeded, low, high, found, other };

struct ViperType {
  std::string_view name;
  std::array<ViperField, 6> fields;  // of an array, behind the name
};
constexpr std::array kNoFields{ViperField::other, ViperField::other, ViperField::other, ViperField::other, ViperField::other, ViperField::other};
constexpr std::array kTypes{ViperType{"r", {ViperField::key, ViperField::value, ViperField::other, ViperField::other, ViperField::other, ViperField::other}},
                            ViperType{"w", {ViperField::key, ViperField::value, ViperField::succeeded, ViperField::other, ViperField::other, ViperField::other}},
                            ViperType{"i", {ViperField::key, ViperField::value, ViperField::read_value, ViperField::other, ViperField::succeeded, ViperField::other}},
                            ViperType{"d", {ViperField::key, ViperField::value, ViperField::read_value, ViperField::other, ViperField::succeeded, ViperField::other}},
                            ViperType{"range", {ViperField::low, ViperField::high, ViperField::found, ViperField::found, ViperField::other, ViperField::other}},
                            ViperType{"begin", kNoFields}, ViperType{"commit", kNoFields}, ViperType{"abort", kNoFields}};
constexpr std::string_view kTypeNames = "\"r\", \"w\", \"i\", \"d\" or \"range\"";

const ViperType* viper_type_named(std::string_view name) {
  const auto found = std::find_if(kTypes.begin(), kTypes.end(), [&](const ViperType& type) { return type.name == name; });
  return found == kTypes.end() ? nullptr : &*found;
}

/// The fields of an operation that is an object.
ViperField field_named(std::string_view name) {
  constexpr std::pair<std::string_view, ViperField> kFields[] = {
      {"opType", ViperField::type},    {"key", ViperField::key},  {"value", ViperField::value}, {"readValue", ViperField::read_value},
      {"succ", ViperField::succeeded}, {"key1", ViperField::low}, {"key2", ViperField::high},   {"liveKVs", ViperField::found},
      {"deadKVs", ViperField::found}};
  for (const auto& [known, field] : kFields) {
    if (known == name) return field;
  }
  return ViperField::other;
}

enum class FirstOperation : std::uint8_t { none, possible, vipers };

/// What stands first in an array on whose bracket the lexer is: Elle's have the same reads and writes, without a truth value at their end.
FirstOperation first_operation(edn::Lexer lexer) {
  if (lexer.token() != Token::open || lexer.bracket() != '[' || lexer.next() != Token::open) return FirstOperation::none;
  const bool object = lexer.bracket() == '{';
  if (lexer.next() != Token::string) return FirstOperation::none;
  if (object) return lexer.text() == "opType" ? FirstOperation::vipers : FirstOperation::none;
  const ViperType* type = viper_type_named(lexer.text());
  if (!type) return FirstOperation::none;
  if (type->name != "r" && type->name != "w") return FirstOperation::vipers;
  for (int element = 0; element < 2; ++element) {
    if (lexer.next() == Token::fault || !lexer.skip()) return FirstOperation::possible;
  }
  return lexer.next() == Token::boolean ? FirstOperation::vipers : FirstOperation::possible;
}

class ViperReader {
 public:
  explicit ViperReader(const ReadOptions& options) : options_(options), values_(builder_) {
    if (options.initial) builder_.header().initial = *options.initial;
  }

  std::optional<InputError> add(std::string_view text, const Value& session) {
    if (std::optional<InputError> error = not_utf8(text)) return error;
    JsonWalk walk(text);
    walk_ = &walk;
    session_ = session;
    if (document()) return std::nullopt;
    return std::move(walk.error());
  }
  HistoryOrErrors finish();

 private:
  struct Transaction {
    std::size_t begin;
    ProcessId process;
    std::uint32_t line;
    bool failed;
  };
  struct Range {
    std::size_t transaction;
    std::size_t begin, end;          ///< its rows, of what it found
    std::optional<Value> low, high;  ///< none: no bound
  };
  /// An operation as the file has it.
  struct Parsed {
    const ViperType* type = nullptr;
    std::optional<KeyId> key;
    std::optional<ValueId> value, read_value;
    bool succeeded = true;
    std::optional<Value> low, high;
    std::vector<Operation> found;
  };

  bool document();
  bool transaction();
  bool operation();
  bool take_field(ViperField field, Parsed& parsed);
  bool take_row(Parsed& parsed);
  bool take_value(std::optional<ValueId>& value);
  bool take_bound(std::optional<Value>& bound);
  bool keep(Parsed& parsed);
  bool refused() { return walk_->lexer().token() == Token::fault ? walk_->skip() : walk_->wrong(values_.message()); }

  static std::uint64_t pair_of(const Operation& row) { return std::uint64_t{index(row.key)} << 32 | static_cast<std::uint32_t>(row.value); }
  [[nodiscard]] std::string name_of(KeyId key) const {
    const Value& name = builder_.key_name(key);
    return name.as_string() ? *name.as_string() : name.to_json();
  }
  void begin_with_rows(std::size_t begin);
  void settle_reads();
  void look_for_missed_keys();

  const ReadOptions& options_;
  HistoryBuilder builder_;
  jepsen::ValueReader values_;
  JsonWalk* walk_ = nullptr;
  Value session_;
  std::vector<Operation> rows_,
      failed_;  ///< of all transactions; writes of the one that is being read that did not succeed. A read of null found nothing
  std::vector<Transaction> transactions_;
  std::vector<Range> ranges_;
  std::vector<std::vector<KeyId>> missed_;     ///< by range
  std::unordered_set<std::uint64_t> written_;  ///< keys with values, whether or not they took effect
  bool has_initial_ = false, has_final_ = false, has_times_ = false;
  bool aborted_ = false;  ///< the transaction that is being read
};

/// Transactions in an array, or one after the other.
bool ViperReader::document() {
  bool enclosed = false, any = false;
  while (walk_->next()) {
    if (walk_->lexer().token() == Token::end) return true;
    if (enclosed) return walk_->expected("the end of the file after the array");
    enclosed = !any && walk_->opens('[');
    any = true;
    if (enclosed ? !walk_->array("", [&] { return transaction(); }) : !transaction()) return false;
  }
  return false;
}

bool ViperReader::transaction() {
  failed_.clear();
  aborted_ = false;
  const std::size_t begin = rows_.size(), first_range = ranges_.size();
  const std::uint32_t line = walk_->line();
  bool found = false, initial = false;
  const auto take_truth = [&](bool& truth) {
    truth = walk_->lexer().truth();
    return walk_->lexer().token() == Token::boolean || walk_->expected("true or false");
  };
  const bool read = walk_->object("a transaction: {\"value\":[[\"w\",KEY,VALUE,true]]}", [&](std::string_view name) {
    if (name == "value") {
      found = true;
      return walk_->array("an array of operations", [&] { return operation(); });
    }
    if (name == "isInitial") return take_truth(initial);
    if (name == "isFinal") {
      bool last = false;
      const bool taken = take_truth(last);
      has_final_ = has_final_ || last;
      return taken;
    }
    has_times_ = has_times_ || name == "preBeginTS";
    return walk_->skip();
  });
  if (!read) return false;
  if (!found) return walk_->wrong("found a transaction without \"value\"; expected its operations");
  if (initial) {
    begin_with_rows(begin);
    ranges_.resize(first_range);
    return true;
  }
  if (rows_.size() > begin || ranges_.size() > first_range) transactions_.push_back({begin, builder_.process(session_), line, aborted_});
  for (const Operation& row : failed_) {
    transactions_.push_back({rows_.size(), builder_.process(session_), line, true});
    rows_.push_back(row);
  }
  return true;
}

/// ["w",KEY,VALUE,true], or the same as an object: {"opType":"w","key":KEY,"value":VALUE,"succ":true}.
bool ViperReader::operation() {
  Parsed parsed;
  if (walk_->opens('{')) {
    return walk_->object("", [&](std::string_view name) { return take_field(field_named(name), parsed); }) && keep(parsed);
  }
  std::size_t position = 0;
  return walk_->array("an operation: [\"w\",KEY,VALUE,true] or [\"r\",KEY,VALUE,false]", [&] {
    if (position++ == 0) return take_field(ViperField::type, parsed);
    if (position - 2 < parsed.type->fields.size()) return take_field(parsed.type->fields[position - 2], parsed);
    return walk_->skip();
  }) && keep(parsed);
}

bool ViperReader::take_field(ViperField field, Parsed& parsed) {
  edn::Lexer& lexer = walk_->lexer();
  switch (field) {
    case ViperField::type:
      if (lexer.token() == Token::string) parsed.type = viper_type_named(lexer.text());
      return parsed.type || walk_->expected(kTypeNames);
    case ViperField::key: return (parsed.key = values_.key(lexer)) || refused();
    case ViperField::value: return take_value(parsed.value);
    case ViperField::read_value: return take_value(parsed.read_value);
    case ViperField::succeeded: parsed.succeeded = lexer.truth(); return lexer.token() == Token::boolean || walk_->expected("true or false");
    case ViperField::low: return take_bound(parsed.low);
    case ViperField::high: return take_bound(parsed.high);
    case ViperField::found: return walk_->array("an array of rows", [&] { return take_row(parsed); });
    case ViperField::other: break;
  }
  return walk_->skip();
}

/// null and "nil" are nothing.
bool ViperReader::take_value(std::optional<ValueId>& value) {
  edn::Lexer& lexer = walk_->lexer();
  const bool nothing = lexer.token() == Token::nil || (lexer.token() == Token::string && lexer.text() == "nil");
  value = nothing ? kNull : values_.value(lexer);
  return value || refused();
}

bool ViperReader::take_bound(std::optional<Value>& bound) {
  edn::Lexer& lexer = walk_->lexer();
  if (lexer.token() == Token::nil || (lexer.token() == Token::string && lexer.text() == "nil")) return true;
  if (lexer.token() == Token::string) bound = Value(std::string(lexer.text()));
  if (lexer.token() == Token::number) bound = lexer.integer();
  return bound || walk_->expected("a bound: a key, or null if there is none");
}

/// {"id":KEY,"val":VALUE}, with other members.
bool ViperReader::take_row(Parsed& parsed) {
  std::optional<KeyId> key;
  std::optional<ValueId> value;
  const bool read = walk_->object("a row: {\"id\":KEY,\"val\":VALUE}", [&](std::string_view name) {
    if (name == "id") return (key = values_.key(walk_->lexer())) || refused();
    return name == "val" ? take_value(value) : walk_->skip();
  });
  if (!read) return false;
  if (!key || !value)
    return walk_->wrong(std::string("found a row without \"") + (key ? "val" : "id") + "\"; expected {\"id\":KEY,\"val\":VALUE}");
  parsed.found.push_back({.kind = Kind::read, .key = *key, .value = *value});
  return true;
}

bool ViperReader::keep(Parsed& parsed) {
  if (!parsed.type) return walk_->wrong("found an operation without a type; expected " + std::string(kTypeNames));
  aborted_ = aborted_ || parsed.type->name == "abort";
  if (parsed.type->fields == kNoFields) return true;
  if (parsed.type->name == "range") {
    ranges_.push_back(
        {transactions_.size(), rows_.size(), rows_.size() + parsed.found.size(), std::move(parsed.low), std::move(parsed.high)});
    rows_.insert(rows_.end(), parsed.found.begin(), parsed.found.end());
    return true;
  }
  if (!parsed.key || !parsed.value)
    return walk_->wrong("found an operation without a " + std::string(parsed.key ? "value" : "key") + "; expected [\"" +
                        std::string(parsed.type->name) + "\",KEY,VALUE,...]");
  if (parsed.read_value) rows_.push_back({.kind = Kind::read, .key = *parsed.key, .value = *parsed.read_value});
  const Operation row{.kind = parsed.type->name == "r" ? Kind::read : Kind::write, .key = *parsed.key, .value = *parsed.value};
  if (row.kind == Kind::write) written_.insert(pair_of(row));
  (parsed.succeeded ? rows_ : failed_).push_back(row);
  return true;
}

/// What the initial transaction found or wrote is what keys hold first.
void ViperReader::begin_with_rows(std::size_t begin) {
  has_initial_ = true;
  for (std::size_t i = begin; i < rows_.size(); ++i) {
    const Operation& row = rows_[i];
    if (row.value == kNull) continue;
    builder_.header().initial_of[name_of(row.key)] = builder_.value_at(row.value);
    written_.insert(pair_of(row));
  }
  rows_.resize(begin);
}

/// Values that nobody wrote: 0 is how the logs spell that a key held nothing. Others are out of thin air where an initial transaction says
/// what was there; without one they are what was there.
void ViperReader::settle_reads() {
  const ValueId zero = builder_.value(0), nothing = builder_.value(builder_.header().initial);
  std::vector<bool> has_first;  // by key
  std::size_t firsts = 0;
  for (Operation& row : rows_) {
    if (row.kind != Kind::read) continue;
    if (row.value == kNull || (row.value == zero && !written_.contains(pair_of(row)))) {
      row.value = nothing;
    } else if (!has_initial_ && !written_.contains(pair_of(row))) {
      if (index(row.key) >= has_first.size()) has_first.resize(index(row.key) + 1);
      if (has_first[index(row.key)]) continue;
      has_first[index(row.key)] = true;
      builder_.header().initial_of[name_of(row.key)] = builder_.value_at(row.value);
      ++firsts;
    }
  }
  if (firsts > 0) {
    add_reader_note(builder_.header(),
        "there is no initial transaction, so a value that was read and never written is treated as its key's initial value (" +
        std::to_string(firsts) + (firsts == 1 ? " key)" : " keys)"));
  }
}

/// The keys between a range's bounds that it did not find, though somebody writes them or they were there first.
void ViperReader::look_for_missed_keys() {
  std::vector<std::pair<Value, KeyId>> keys;
  std::unordered_set<std::uint32_t> known;
  for (const std::uint64_t written : written_) {
    const auto key = id_at<KeyId>(written >> 32);
    if (known.insert(index(key)).second) keys.emplace_back(builder_.key_name(key), key);
  }
  const auto by_name = [](const std::pair<Value, KeyId>& a, const std::pair<Value, KeyId>& b) { return a.first < b.first; };
  std::sort(keys.begin(), keys.end(), by_name);
  std::size_t left = kMissedMax + kMissedAnOperation * rows_.size(), ignored = 0;
  missed_.resize(ranges_.size());
  std::vector<bool> found(ranges_.empty() ? 0 : std::size_t{1} << 8);
  for (std::size_t r = 0; r < ranges_.size(); ++r) {
    const Range& range = ranges_[r];
    const auto begin = range.low ? std::lower_bound(keys.begin(), keys.end(), std::pair(*range.low, KeyId{}), by_name) : keys.begin();
    const auto end = range.high ? std::upper_bound(begin, keys.end(), std::pair(*range.high, KeyId{}), by_name) : keys.end();
    if (static_cast<std::size_t>(end - begin) > left) {
      ++ignored;
      continue;
    }
    left -= static_cast<std::size_t>(end - begin);
    const auto mark = [&](bool as) {
      for (std::size_t i = range.begin; i < range.end; ++i) {
        const std::size_t key = index(rows_[i].key);
        if (key >= found.size()) found.resize(2 * key);
        found[key] = as;
      }
    };
    mark(true);
    for (auto key = begin; key != end; ++key) {
      if (index(key->second) >= found.size() || !found[index(key->second)]) missed_[r].push_back(key->second);
    }
    mark(false);
  }
  if (ignored > 0)
    add_reader_note(builder_.header(), "Clio did not check " + std::to_string(ignored) + " range queries for missing keys, because the ranges cover too many keys");
}

HistoryOrErrors ViperReader::finish() {
  settle_reads();
  look_for_missed_keys();
  if (has_final_)
    add_reader_note(builder_.header(), "the final transaction is treated like any other: Clio does not assume that it ran last");
  if (has_times_)
    add_reader_note(builder_.header(),
        "times were ignored: the log does not record when each transaction started");
  const ValueId nothing = builder_.value(builder_.header().initial);
  std::vector<Operation> rows;
  std::size_t range = 0;
  for (std::size_t t = 0; t < transactions_.size(); ++t) {
    const Transaction& transaction = transactions_[t];
    const std::size_t end = t + 1 < transactions_.size() ? transactions_[t + 1].begin : rows_.size();
    rows.clear();
    for (std::size_t i = transaction.begin; i <= end; ++i) {
      for (; range < ranges_.size() && ranges_[range].transaction == t && ranges_[range].end == i; ++range) {
        for (const KeyId key : missed_[range]) rows.push_back({.kind = Kind::read, .key = key, .value = nothing});
      }
      if (i < end) rows.push_back(rows_[i]);
    }
    if (rows.empty()) continue;
    rows.front().process = transaction.process;
    rows.front().status = transaction.failed ? Status::fail : Status::ok;
    rows.front().line = transaction.line;
    builder_.add_transaction(rows);
  }
  return std::move(builder_).build(options_.errors_max);
}

}  // namespace

HistoryOrErrors read_viper_folder(std::span<const SessionFile> files, const ReadOptions& options) {
  ViperReader reader(options);
  for (const SessionFile& file : files) {
    if (std::optional<InputError> error = reader.add(file.text, file.session)) {
      return Unexpected(std::vector<InputError>{{0, file.name + ": line " + std::to_string(error->line) + ": " + error->message}});
    }
  }
  return with_some_operation(reader.finish(), files);
}

HistoryOrErrors read_viper(std::string_view text, const ReadOptions& options) {
  ViperReader reader(options);
  if (std::optional<InputError> error = reader.add(text, Value(0))) return Unexpected(std::vector<InputError>{*std::move(error)});
  return with_some_operation(reader.finish(), text);
}

bool recognises_viper(std::string_view beginning) {
  // The first transaction's operations are of Viper's types, and none of its members is one of an event of Jepsen's or an operation of
  // Clio's. Where the transaction goes on behind the beginning, its first operation has to have what only Viper's have.
  edn::Lexer lexer(beginning, edn::Syntax::json);
  Token token = lexer.next();
  if (token == Token::open && lexer.bracket() == '[') token = lexer.next();
  if (token != Token::open || lexer.bracket() != '{') return false;
  FirstOperation first = FirstOperation::none;
  while ((token = lexer.next()) == Token::string) {
    const std::string_view name = lexer.text();
    if (name == "type" || name == "process" || name == "f") return false;
    const bool operations = name == "value";
    if (lexer.next() == Token::fault) break;
    if (operations && (first = first_operation(lexer)) == FirstOperation::none) return false;
    if (!lexer.skip()) break;
  }
  return first == FirstOperation::vipers || (first == FirstOperation::possible && token == Token::close);
}

bool is_viper_log(std::string_view name) { return name.ends_with(".log") || name.ends_with(".json") || name.ends_with(".jsonl"); }

}  // namespace clio
