// Picks the shipped object for the workloads unique-ids and bank.
//
// A bank's history does not say what the accounts held at first. A read that returned before any transfer was called shows it. Any other
// read leaves a few candidates: undo the transfers that certainly came before it, and any subset of those that may have. The early reads
// often agree on one candidate, and no other can make the history linearizable. But if the store lost one of those transfers, that
// candidate is wrong and would hide the loss. So it is used only if it also looks as tests set up their accounts: all equal, or all money
// in one.
//
// Tested by tests/adapters/jepsen_workloads_test.cpp.
#include "adapters/formats/jepsen/workloads.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "adapters/formats/jepsen/advice.hpp"
#include "adapters/formats/jepsen/calls.hpp"
#include "adapters/formats/jepsen/times.hpp"
#include "adapters/objects/shipped.hpp"

namespace clio::jepsen {
namespace {

constexpr std::size_t kBankReadsTried = 64;                  // the first reads, from which the first balances are derived
constexpr std::size_t kBankBalancesMax = 16384;              // a read is passed over if its candidates have more balances together
constexpr std::int64_t kAmountMax = std::int64_t{1} << 30U;  // of a transfer; so sums of them cannot overflow
constexpr std::int64_t kBalanceMax = std::int64_t{1} << 61U;

using Balances = std::map<std::string, std::int64_t>;

std::string balances_text(const Balances& balances, bool overdraft = false) {
  Value::Members members(balances.begin(), balances.end());
  if (overdraft && !balances.contains("overdraft")) members.emplace_back("overdraft", true);
  return Value::object(std::move(members)).to_json();
}

bool is_overdrawn(const Balances& balances) {
  return std::ranges::any_of(balances, [](const auto& account) { return account.second < 0; });
}

/// The sum of all balances, modulo 2^64.
std::uint64_t money_in(const Balances& balances) {
  std::uint64_t sum = 0;
  for (const auto& [account, balance] : balances) sum += static_cast<std::uint64_t>(balance);
  return sum;
}

/// Whether all accounts hold the same, or one holds everything.
bool is_usual_setup(const Balances& balances) {
  const auto holding = [&](std::int64_t amount) {
    return static_cast<std::size_t>(std::count_if(balances.begin(), balances.end(), [&](const auto& one) { return one.second == amount; }));
  };
  return holding(balances.begin()->second) == balances.size() || holding(0) + 1 == balances.size();
}

/// Whether both the order of the events and their times say that `a` returned before `b` was called.
bool certainly_precedes(const Recorded& a, const Recorded& b) {
  return a.outcome == Outcome::ok && b.called && a.returned_at < b.called_at && a.response <= b.call;
}

class BankHistory {
 public:
  BankHistory(const Log& log, std::string_view text, edn::Syntax syntax, Dialect dialect) : text_(text), lexer_({}, syntax) {
    for (const Recorded& recorded : log.operations) {
      if (recorded.function == Function::transfer && status_of(recorded, dialect) != Status::fail) transfers_.push_back(&recorded);
      if (recorded.function == Function::read && recorded.outcome == Outcome::ok) reads_.push_back(&recorded);
    }
  }

  /// The first balances and the note that says where they come from, or the message that asks for them.
  Result<Workload, std::string> workload(ReadOptions options) {
    derive();
    const std::string ask = "found a history of bank accounts, but ";
    if (candidates_.size() != 1 || (shown_by_ == nullptr && !is_usual_setup(*candidates_.begin()))) {
      const auto usual = std::ranges::find_if(candidates_, is_usual_setup);
      const Balances example = usual != candidates_.end() ? *usual
                               : !candidates_.empty()     ? *candidates_.begin()
                                                          : Balances{{"0", 10}, {"1", 10}};
      return Unexpected(ask + "no read shows the initial balances; pass them with an option such as --initial '" + balances_text(example) +
                        "'");
    }
    const Balances& first = *candidates_.begin();
    if (const Recorded* read = transfers_.empty() ? nullptr : first_read(is_overdrawn)) {
      return Unexpected(ask + "Clio cannot tell whether accounts may be overdrawn (line " + std::to_string(read->line_completed) +
                        " has a negative balance); pass --initial '" + balances_text(first, true) +
                        "' if overdrafts are allowed, or --initial '" + balances_text(first) + "' if not");
    }
    options.initial = Value::object({first.begin(), first.end()});
    const std::string source = shown_by_ != nullptr
                                   ? "taken from the read in line " + std::to_string(shown_by_->line_completed) + ", before any transfer"
                                   : "inferred from the first reads and transfers";
    std::string note = "this is a history of bank accounts, checked with --object bank. The initial balances are " + balances_text(first) +
                       " (" + source + "), and accounts cannot be overdrawn; pass --initial to change the balances or to allow overdrafts";
    if (const Recorded* read = first_read([&](const Balances& balances) { return money_in(balances) != money_in(first); }))
      note += ". The read in line " + std::to_string(read->line_completed) +
              " returns a different total balance, although transfers cannot change the total";
    return Workload{std::move(options), std::move(note),
                    "checked with --object bank and initial balances from the file; --initial overrides them"};
  }

 private:
  /// Nothing unless the read answered integers for some accounts.
  std::optional<Balances> balances_of(const Recorded& read) {
    Balances balances;
    bool integers = true;
    plain_value(read.answered, text_, lexer_).each_member([&](const std::string& account, const Value& balance) {
      const std::int64_t* const amount = balance.as_int();
      integers = integers && amount != nullptr && -kBalanceMax < *amount && *amount < kBalanceMax;
      if (integers) balances[account] = *amount;
    });
    return integers && !balances.empty() ? std::optional(std::move(balances)) : std::nullopt;
  }

  /// The first read whose balances are wanted, or null.
  template <class Wanted>
  const Recorded* first_read(const Wanted& wanted) {
    const auto found = std::find_if(reads_.begin(), reads_.end(), [&](const Recorded* read) {
      const std::optional<Balances> balances = balances_of(*read);
      return balances && wanted(*balances);
    });
    return found == reads_.end() ? nullptr : *found;
  }

  /// Takes a transfer back. False if it is not a transfer between these accounts.
  bool undo(const Recorded& transfer, Balances& balances) {
    const Value asked = plain_value(transfer.asked, text_, lexer_);
    const auto account = [&](std::string_view name) {
      const Value* const named = asked.member(name);
      return named == nullptr ? balances.end() : balances.find(named->as_string() != nullptr ? *named->as_string() : named->to_json());
    };
    const auto from = account("from"), to = account("to");
    const std::int64_t* const amount = asked.member("amount") != nullptr ? asked.member("amount")->as_int() : nullptr;
    if (from == balances.end() || to == balances.end() || amount == nullptr || *amount < 0 || *amount > kAmountMax) return false;
    from->second += *amount;
    to->second -= *amount;
    return true;
  }

  /// All first balances that may have led to the read; nothing if they cannot be listed.
  std::optional<std::set<Balances>> candidates_of(const Recorded& read, Balances balances) {
    std::vector<const Recorded*> concurrent;
    for (const Recorded* transfer : transfers_) {
      if (!certainly_precedes(*transfer, read)) {
        if (!certainly_precedes(read, *transfer)) concurrent.push_back(transfer);
      } else if (!undo(*transfer, balances)) {
        return std::nullopt;
      }
    }
    std::set<Balances> candidates{std::move(balances)};
    for (const Recorded* transfer : concurrent) {
      for (Balances candidate : std::vector(candidates.begin(), candidates.end())) {
        if (!undo(*transfer, candidate)) return std::nullopt;
        candidates.insert(std::move(candidate));
      }
      if (candidates.size() * candidates.begin()->size() > kBankBalancesMax) return std::nullopt;
    }
    std::erase_if(candidates, is_overdrawn);
    return candidates;
  }

  void derive() {
    const std::size_t tried = std::min(reads_.size(), kBankReadsTried);
    for (std::size_t i = 0; i < tried; ++i) {
      const auto is_later = [&](const Recorded* transfer) { return certainly_precedes(*reads_[i], *transfer); };
      const std::optional<Balances> balances = balances_of(*reads_[i]);
      if (!balances || !std::ranges::all_of(transfers_, is_later)) continue;
      shown_by_ = reads_[i];
      candidates_ = {*balances};
      return;
    }
    for (std::size_t i = 0; i < tried && candidates_.size() != 1; ++i) {
      const std::optional<Balances> balances = balances_of(*reads_[i]);
      std::optional<std::set<Balances>> possible = balances ? candidates_of(*reads_[i], *balances) : std::nullopt;
      if (!possible) continue;
      if (!candidates_.empty()) std::erase_if(*possible, [&](const Balances& one) { return !candidates_.contains(one); });
      if (possible->empty()) return;  // the reads contradict each other
      candidates_ = *std::move(possible);
    }
  }

  std::string_view text_;
  edn::Lexer lexer_;
  std::vector<const Recorded*> transfers_, reads_;  // the transfers that did not fail; the ok reads
  std::set<Balances> candidates_;
  const Recorded* shown_by_ = nullptr;  // a read before every transfer
};

/// The first operation that shows a bank: a transfer, or a read of a map in a file without writes.
const Recorded* first_sign_of_bank(const Log& log, std::string_view text) {
  const bool writes =
      std::ranges::any_of(log.operations, [](const Recorded& r) { return r.function == Function::write || r.function == Function::cas; });
  const auto found = std::ranges::find_if(log.operations, [&](const Recorded& r) {
    return r.function == Function::transfer ||
           (!writes && r.function == Function::read && r.outcome == Outcome::ok && r.answered.of(text).starts_with('{'));
  });
  return found == log.operations.end() ? nullptr : &*found;
}

bool only_generates(const Log& log, std::string_view text) {
  return !log.operations.empty() && std::ranges::all_of(log.operations, [&](const Recorded& r) {
    return r.function == Function::other && (r.name.of(text) == ":generate" || r.name.of(text) == "\"generate\"");
  });
}

}  // namespace

Result<std::optional<Workload>, InputError> find_workload(const Log& log, std::string_view text, edn::Syntax syntax, Dialect dialect,
                                                          const ReadOptions& options) {
  const bool ids = only_generates(log, text);
  const Recorded* const sign = ids ? nullptr : first_sign_of_bank(log, text);
  if (dialect == Dialect::porcupine || (!ids && sign == nullptr)) return std::optional<Workload>();
  const auto has = [&](auto property) { return std::any_of(log.operations.begin(), log.operations.end(), property); };
  const bool transfers = has([](const Recorded& r) { return r.function == Function::transfer; });
  const bool others = has([](const Recorded& r) { return r.function != Function::read && r.function != Function::transfer; });
  const auto not_a_bank = [&] {
    return Unexpected(InputError{sign->line_completed,
                                 "found a read that returns a map, which no built-in object supports" + std::string(kOwnObjectOption)});
  };
  if (!ids && !transfers && others) {
    if (!has([](const Recorded& r) { return r.function == Function::other; })) return not_a_bank();
    return std::optional<Workload>();  // the unknown operation is reported
  }
  ReadOptions chosen = options;
  chosen.object = shipped_object(ids ? "ids" : "bank");
  if (ids) return std::optional(Workload{std::move(chosen), "this is a history of unique ids, checked with --object ids"});
  if (options.initial) return std::optional(Workload{std::move(chosen), "this is a history of bank accounts, checked with --object bank"});
  Result<Workload, std::string> bank = BankHistory(log, text, syntax, dialect).workload(std::move(chosen));
  if (!bank && !transfers) return not_a_bank();
  if (!bank) return Unexpected(InputError{sign->line, std::move(bank).error() + std::string(others ? kOwnObjectOption : "")});
  return std::optional(*std::move(bank));
}

}  // namespace clio::jepsen
