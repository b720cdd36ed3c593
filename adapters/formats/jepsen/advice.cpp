// Tested by tests/adapters/jepsen_advice_test.cpp.
#include "adapters/formats/jepsen/advice.hpp"

#include <algorithm>
#include <set>

#include "adapters/formats/jepsen/values.hpp"
#include "adapters/names/hints.hpp"
#include "adapters/names/names.hpp"
#include "adapters/objects/shipped.hpp"
#include "adapters/table/advice.hpp"
#include "adapters/table/table.hpp"
#include "checker/support/listed.hpp"

namespace clio::jepsen {
namespace {

constexpr std::size_t kSkippableMax = 8;  // operations that one option names

/// A keyword, string or symbol without its colon or quotes.
std::string word_of_function(const Recorded& recorded, std::string_view text, edn::Lexer& lexer) {
  lexer.restart(recorded.name.of(text));
  lexer.next();
  return recorded.name.absent() ? std::string() : std::string(lexer.text());
}

}  // namespace

std::string shipped_object_for(const Log& log, std::string_view text, edn::Lexer& lexer) {
  std::set<std::string> words;
  for (const Recorded& recorded : log.operations) words.insert(word_of_function(recorded, text, lexer));
  for (const ShippedObject& shipped : shipped_objects()) {
    const std::vector<std::string>& known = shipped_object(shipped.name)->operations();
    if (std::ranges::includes(known, words)) return std::string(shipped.name);
  }
  return {};
}

std::string options_for_unknown(const Recorded& unknown, const Log& log, std::string_view text, edn::Lexer& lexer,
                                const ReadOptions& options) {
  const std::string word = word_of_function(unknown, text, lexer), meaning(names::hinted_operation(word));
  std::set<std::string> skippable{word};
  bool some_known = false;
  for (const Recorded& recorded : log.operations) {
    if (recorded.function != Function::other && recorded.function != Function::call) {
      some_known = true;
    } else if (std::string other = word_of_function(recorded, text, lexer);
               skippable.size() < kSkippableMax && names::hinted_operation(other).empty()) {
      skippable.insert(std::move(other));
    }
  }
  table::Reading skip{
      listed(std::vector(skippable.begin(), skippable.end())) + (skippable.size() == 1 ? " does" : " do") + " not access the data", {}};
  for (const std::string& name : skippable) skip.mapping.emplace_back("ignore", name);
  std::vector<table::Reading> readings{meaning.empty()
                                           ? table::Reading{"it is another name for a known operation, such as write", {{"write", ""}}}
                                           : table::Reading{"it means " + meaning, {{meaning, word}}}};
  if (some_known) readings.insert(meaning.empty() ? readings.begin() : readings.end(), std::move(skip));
  return table::offer(options, readings) + std::string(kOwnObjectOption);
}

std::optional<InputError> writes_that_may_add(const Log& log, const Form& form, std::string_view text, edn::Lexer& lexer,
                                              const ReadOptions& options) {
  if (form.object != Object::register_ || form.transactional || form.versioned || options.initial) return std::nullopt;
  const auto says = [&](const Span& span) {
    return seek_value(lexer, span, text, form.keys == Form::Keys::tuples) && lexer.token() != edn::Token::nil;
  };
  const Recorded *write = nullptr, *read = nullptr;
  for (const Recorded& recorded : log.operations) {
    if (recorded.function == Function::write) {
      if ((says(recorded.asked) && opens_list(lexer)) || (says(recorded.answered) && opens_list(lexer))) return std::nullopt;
      if (write == nullptr) write = &recorded;
    } else if (recorded.function != Function::read) {
      return std::nullopt;
    } else if (recorded.outcome == Outcome::ok && says(recorded.answered)) {
      if (!opens_list(lexer)) return std::nullopt;
      if (read == nullptr) read = &recorded;
    }
  }
  if (write == nullptr || read == nullptr) return std::nullopt;
  const std::string word = word_of_function(*write, text, lexer);
  if (names::Names(options).maps_operation(word)) return std::nullopt;
  return InputError{read->line_completed,
                    "found the result " + shown(read->answered.of(text)) +
                        ": every read returns a collection but every write has a single value, so the object may be a set." +
                        table::offer(options, {{"a write adds an element to a set", {{"add", word}}},
                                               {"a write replaces the value of a register", {{"write", word}}}})};
}

std::optional<InputError> reads_that_may_be_initial(const Log& log, const Form& form, std::string_view text, edn::Lexer& lexer,
                                                    const ReadOptions& options) {
  if (form.object != Object::register_ || form.transactional || form.versioned || options.initial) return std::nullopt;
  std::string initial;
  for (const Recorded& recorded : log.operations) {
    if (recorded.function != Function::read) return std::nullopt;
    if (recorded.outcome != Outcome::ok || !seek_value(lexer, recorded.answered, text, form.keys == Form::Keys::tuples)) continue;
    if (lexer.token() == edn::Token::number && lexer.integer() == Value(std::int64_t{0})) initial = "0";
    if (opens_list(lexer) && lexer.next() == edn::Token::close) initial = "[]";
  }
  if (initial.empty()) return std::nullopt;
  return InputError{0, table::only_reads_message(initial)};
}

void NilReads::look(const Operation& row) {
  const bool reads = row.kind == Kind::read;
  if (row.status == Status::fail || (reads && (row.value != kNull || row.status != Status::ok))) return;
  if (keys_.size() <= index(row.key)) keys_.resize(index(row.key) + 1);
  Key& key = keys_[index(row.key)];
  if (reads) {
    if (row.call > key.nil_read) key.line = row.line;
    key.nil_read = std::max(key.nil_read, row.call);
  } else if (row.value == kNull) {
    key.emptied = true;
  } else if (row.success) {
    key.written = std::min(key.written, row.response);
  }
}

Warning NilReads::warning() const {
  const auto key = std::ranges::find_if(keys_, [](const Key& k) { return !k.emptied && k.written < k.nil_read; });
  if (key == keys_.end()) return {};
  const std::string line = "line " + std::to_string(key->line);
  return {"nil-after-write",
          "the read in " + line +
              " returned nil after a write, and Clio treats nil as the initial value. To accept every read of nil, as Knossos does, pass "
              "--read-nil unknown",
          line + " read nil after a write; to allow that as Knossos does, pass --read-nil unknown"};
}

}  // namespace clio::jepsen
