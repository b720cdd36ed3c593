// Cobra's logs: records of fixed size behind a letter.
//
// The idea: Cobra wraps every value that a client writes in the ids of the transaction and of the write, and logs for a read whose wrapping it found. So what was read is
// known exactly, also where clients write equal values, and a history's values are these ids. A value that comes back in the right wrapping with another content (another
// hash) was written by nobody. Ids of writes are drawn apart by their clients; where two bear one id all the same, the second one's value is spelt out. Only deletes share one id:
// who reads after any of them finds nothing.
// Invariant: the writes are known before the first read is given its value, since a log may be read before that of the session whose write it observed.
// Cost: linear. Memory: 40 bytes an operation and a node of a hash table for each write, then the history's columns.
// Tested by tests/adapters/cobra_test.cpp, malformed_test.cpp and tests/fuzz/.
#include "adapters/formats/cobra/cobra.hpp"
#include "adapters/formats/some_operation.hpp"

#include <unordered_map>

namespace clio {
namespace {

constexpr std::int64_t kOfTheBeginning = 0xbebeebee;  // the value that a key had before the clients began
constexpr std::int64_t kOfNothing = 0xdeadbeef;       // there was no value
constexpr std::int64_t kOfADelete = 0xabcdefab;       // a write: of nothing
constexpr std::int64_t kCollectorsYes = 0x23332333, kCollectorsNo = 0x66666666;  // what Cobra's own garbage collector left for clients to read
constexpr std::size_t kNumberBytes = 8;

std::size_t numbers_of(char record) {
  switch (record) {
    case 'S':
    case 'C': return 1;
    case 'W': return 3;
    case 'R': return 4;
    default: return 0;
  }
}

/// Whether the start or the end of a transaction has its time behind its id: a log can be set to that. No record begins with the first byte of a time.
bool has_time(std::string_view bytes, std::size_t at) {
  const std::size_t behind = at + 1 + kNumberBytes;
  return (bytes[at] == 'S' || bytes[at] == 'C') && behind + kNumberBytes <= bytes.size() && bytes[behind] == '\0';
}

std::size_t record_bytes(std::string_view bytes, std::size_t at) { return 1 + (numbers_of(bytes[at]) + (has_time(bytes, at) ? 1 : 0)) * kNumberBytes; }

std::int64_t number_at(std::string_view bytes, std::size_t at) {
  std::uint64_t number = 0;
  for (std::size_t i = 0; i < kNumberBytes; ++i) number = number << 8 | static_cast<unsigned char>(bytes[at + i]);
  return static_cast<std::int64_t>(number);
}

class CobraReader {
 public:
  explicit CobraReader(const ReadOptions& options) : options_(options), something_(options.initial.value_or("something")) {
    if (options.initial) builder_.header().initial = *options.initial;
  }

  bool add(std::string_view bytes, const Value& session);
  [[nodiscard]] const std::string& message() const { return message_; }
  HistoryOrErrors finish();

 private:
  struct Logged {
    bool write;
    std::int64_t transaction, id, key, hash;  ///< of a read: those of the write that it observed
  };
  struct Transaction {
    std::size_t begin;
    ProcessId process;
  };
  struct Written {
    std::int64_t transaction, hash;
  };
  /// What a log says of a key besides the values that clients wrote.
  struct Found {
    bool something_first = false, nothing = false, deleted = false;
  };

  bool record(std::string_view bytes, std::size_t& at, const Value& session);
  bool wrong(std::size_t at, std::string message) {
    message_ = "byte " + std::to_string(at) + ": " + std::move(message);
    return false;
  }
  void look_at_beginnings();
  ValueId value_of(const Logged& logged);

  const ReadOptions& options_;
  Value something_;  ///< that a key held before the clients began
  HistoryBuilder builder_;
  std::vector<Logged> logged_;
  std::vector<Transaction> transactions_;
  std::optional<std::int64_t> open_;
  std::size_t opened_at_ = 0;
  std::unordered_map<std::int64_t, Written> written_;  ///< by the write's id
  std::unordered_map<std::int64_t, Found> found_;      ///< by key; look_at_beginnings() leaves those that can hold nothing later on
  std::size_t collectors_ = 0;                         ///< reads of what no client wrote
  bool timed_ = false;
  std::string message_;
};

bool CobraReader::add(std::string_view bytes, const Value& session) {
  open_.reset();
  for (std::size_t at = 0; at < bytes.size();) {
    if (!record(bytes, at, session)) return false;
  }
  return !open_ || wrong(bytes.size(), "found the end of the file within the transaction that begins at byte " + std::to_string(opened_at_) + "; expected 'C' and the transaction's id (was the file truncated?)");
}

bool CobraReader::record(std::string_view bytes, std::size_t& at, const Value& session) {
  const char kind = bytes[at];
  const std::size_t numbers = numbers_of(kind);
  if (numbers == 0) {
    return wrong(at, "found the byte " + std::to_string(static_cast<unsigned char>(kind)) + "; expected 'S', 'W', 'R' or 'C' at the beginning of a record");
  }
  if ((bytes.size() - at - 1) / kNumberBytes < numbers) {
    return wrong(at, "found the end of the file within a record; expected " + std::to_string(numbers * kNumberBytes) + " bytes after '" + kind + "' (was the file truncated?)");
  }
  const auto number = [&](std::size_t n) { return number_at(bytes, at + 1 + n * kNumberBytes); };
  if (kind == 'S') {
    if (open_) return wrong(at, "found the beginning of a transaction within the transaction that begins at byte " + std::to_string(opened_at_) + "; expected 'C' and the transaction's id first");
    open_ = number(0);
    opened_at_ = at;
    transactions_.push_back({logged_.size(), builder_.process(session)});
  } else if (!open_) {
    return wrong(at, std::string("found '") + kind + "' outside of a transaction; expected 'S' and a transaction id first");
  } else if (kind == 'C') {
    if (number(0) != *open_) {
      return wrong(at, "found the end of transaction " + std::to_string(number(0)) + "; expected the end of transaction " + std::to_string(*open_) + ", which begins at byte " + std::to_string(opened_at_));
    }
    open_.reset();
  } else if (kind == 'W') {
    const Logged write{true, *open_, number(0), number(1), number(2)};
    if (write.id == kOfTheBeginning || write.id == kOfNothing) {
      return wrong(at, "found a write with the id " + std::to_string(write.id) + ", which Cobra reserves for reads of an initial or missing value; expected a different id");
    }
    if (write.id == kOfADelete) found_[write.key].deleted = true;
    else written_.try_emplace(write.id, Written{write.transaction, write.hash});
    logged_.push_back(write);
  } else {
    const Logged read{false, number(0), number(1), number(2), number(3)};
    if (read.transaction == kOfTheBeginning && (read.id == kCollectorsYes || read.id == kCollectorsNo)) {
      ++collectors_;
    } else {
      if (read.id == kOfTheBeginning) found_[read.key].something_first = true;
      if (read.id == kOfNothing || read.id == kOfADelete) found_[read.key].nothing = true;
      logged_.push_back(read);
    }
  }
  timed_ = timed_ || has_time(bytes, at);
  at += record_bytes(bytes, at);
  return true;
}

/// Where all reads that found no client's value found the same, that is what the key holds first. Otherwise a key held something and nothing at different times, and these have to differ.
void CobraReader::look_at_beginnings() {
  std::erase_if(found_, [](const auto& key) { return !key.second.deleted && !(key.second.something_first && key.second.nothing); });
  for (const auto& [key, found] : found_) {
    const Value first = found.something_first ? something_ : Value();
    if (first != builder_.header().initial) builder_.header().initial_of[std::to_string(key)] = first;
  }
}

ValueId CobraReader::value_of(const Logged& logged) {
  if (logged.write && logged.id == kOfADelete) return kNull;
  if (logged.id == kOfTheBeginning || logged.id == kOfNothing || logged.id == kOfADelete) {
    if (!found_.contains(logged.key)) return builder_.value(builder_.header().initial);
    return logged.id == kOfTheBeginning ? builder_.value(something_) : kNull;
  }
  const auto written = written_.find(logged.id);
  if (written != written_.end() && written->second.transaction == logged.transaction && written->second.hash == logged.hash) return builder_.value(logged.id);
  return builder_.value(Value(Value::Array{Value(logged.transaction), Value(logged.id), Value(logged.hash)}));
}

HistoryOrErrors CobraReader::finish() {
  look_at_beginnings();
  if (timed_) add_reader_note(builder_.header(), "times were ignored: the log records when a transaction requested its commit, not when it committed");
  if (collectors_ > 0) {
    add_reader_note(builder_.header(), std::to_string(collectors_) + (collectors_ == 1 ? " read was" : " reads were") + " skipped: the value read was written by Cobra's own garbage collector");
  }
  builder_.reserve(logged_.size());
  std::vector<Operation> rows;
  for (std::size_t t = 0; t < transactions_.size(); ++t) {
    const std::size_t end = t + 1 < transactions_.size() ? transactions_[t + 1].begin : logged_.size();
    rows.clear();
    for (std::size_t i = transactions_[t].begin; i < end; ++i) {
      const Kind kind = !logged_[i].write ? Kind::read : logged_[i].id == kOfADelete ? Kind::erase : Kind::write;
      rows.push_back({.kind = kind, .process = transactions_[t].process, .key = builder_.key(logged_[i].key), .value = value_of(logged_[i])});
    }
    if (!rows.empty()) builder_.add_transaction(rows);
  }
  return std::move(builder_).build(options_.errors_max);
}

Unexpected<std::vector<InputError>> one_error(std::string message) { return Unexpected(std::vector<InputError>{{0, std::move(message)}}); }

}  // namespace

HistoryOrErrors read_cobra_folder(std::span<const SessionFile> files, const ReadOptions& options) {
  CobraReader reader(options);
  for (const SessionFile& file : files) {
    if (!reader.add(file.text, file.session)) return one_error(file.name + ": " + reader.message());
  }
  return with_some_operation(reader.finish(), files);
}

HistoryOrErrors read_cobra(std::string_view bytes, const ReadOptions& options) {
  CobraReader reader(options);
  if (!reader.add(bytes, Value(0))) return one_error(reader.message());
  return with_some_operation(reader.finish(), bytes);
}

bool recognises_cobra(std::string_view beginning) {
  // Records that follow each other as they have to, and a number of which no text has the bytes.
  if (beginning.size() <= kNumberBytes + 1 || beginning.front() != 'S') return false;
  bool open = false;
  for (std::size_t at = 0; at < beginning.size(); at += record_bytes(beginning, at)) {
    if (numbers_of(beginning[at]) == 0 || (beginning[at] == 'S') == open) return false;
    open = beginning[at] != 'C';
  }
  return beginning.substr(0, 2 * kNumberBytes).find('\0') != std::string_view::npos || static_cast<unsigned char>(beginning[1]) >= 0x80;
}

bool is_cobra_log(std::string_view name) {
  if (!name.starts_with('T') || !name.ends_with(".log")) return false;
  const std::string_view number = name.substr(1, name.size() - 1 - 4);
  return !number.empty() && number.find_first_not_of("0123456789") == std::string_view::npos;
}

}  // namespace clio
