// An object that a user wrote. Its server answers once for each pair of state and request; from then on a step is a look-up, and a
// comparison of two numbers. Searches repeat what they did a short while ago, so that stands in a small table in front.
//
// A correct server may have a choice, and an unknown operation any answer, so there may be several states after one. They are followed
// together: a state of this space is the set of what the object may hold. An order is right if some choices are, which is if the set never
// becomes empty; so every engine searches it like any other object, and none has to know of choices. Memory: the texts of the states, and
// 24 bytes for each pair; it is reserved in the budget before every question to the server. Tested by tests/adapters/objects/.
#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checker/budget/reservation.hpp"
#include "checker/history/user_object.hpp"
#include "checker/history/value_bytes.hpp"
#include "checker/objects/intern_table.hpp"
#include "checker/objects/spaces.hpp"
#include "checker/support/hash_bytes.hpp"

namespace clio::objects {
namespace {

constexpr std::uint32_t kSeveral = 0x80000000u;  // marks the id of a set of more than one
constexpr std::uint32_t kNothing = ~std::uint32_t{0};
constexpr std::size_t kLookedUpAtMost = 64;                     // bytes of an answer: longer ones tell of much else
constexpr std::size_t kTextBegins = 1 + sizeof(std::uint32_t);  // in its bytes

/// Texts or numbers, each once, numbered. They stay where they are.
template <class Item>
class Slices {
 public:
  using View = std::basic_string_view<Item>;

  /// `longer`: one that is there, and may end in the same.
  std::uint32_t id_of(View items, View longer = {}) {
    return slices_.find_or_complete({items, hash_bytes(items.data(), items.size() * sizeof(Item))}, [&](Slice& slice) {
      slice.items = longer.ends_with(items) ? longer.substr(longer.size() - items.size()) : kept(items);
    });
  }
  [[nodiscard]] View operator[](std::uint32_t id) const { return slices_[id].items; }
  [[nodiscard]] std::size_t bytes() const { return slices_.bytes() + bytes_; }

 private:
  struct Slice {
    View items;
    std::uint64_t hash_of;
    bool operator==(const Slice& other) const { return hash_of == other.hash_of && items == other.items; }
    [[nodiscard]] std::uint64_t hash() const { return hash_of; }
  };
  View kept(View items) {
    if (items.size() > room_) {
      room_ = std::max(items.size(), std::clamp<std::size_t>(bytes_ / sizeof(Item), 1024, std::size_t{1} << 18));
      blocks_.emplace_back(new Item[room_]);  // without zeros
      next_ = blocks_.back().get();
      bytes_ += room_ * sizeof(Item);
    }
    std::copy(items.begin(), items.end(), next_);
    const View copy(next_, items.size());
    next_ += items.size(), room_ -= items.size();
    return copy;
  }

  std::vector<std::unique_ptr<Item[]>> blocks_;
  Item* next_ = nullptr;  // in the last one
  std::size_t room_ = 0, bytes_ = 0;
  InternTable<Slice> slices_;
};

/// Of members in the order of their names: whether some number is greater, and none less.
bool has_greater_numbers(std::string_view members, std::string_view others) {
  using namespace value_bytes;
  bool greater = false, less = false;
  while (!members.empty() && !others.empty()) {
    std::string_view member = members, other = others;
    const std::string_view name = take_value(member).substr(kTextBegins);
    const int order = name.compare(take_value(other).substr(kTextBegins));
    const std::optional<std::int64_t> number = integer_of(member), second = integer_of(other);
    if (order == 0 && number && second) greater = greater || *number > *second, less = less || *number < *second;
    if (order <= 0) static_cast<void>(take_value(member)), members = member;
    if (order >= 0) static_cast<void>(take_value(other)), others = other;
  }
  return greater && !less;
}

/// Null where there is none.
std::string_view member_of(std::string_view answer, std::string_view name) {
  using namespace value_bytes;
  for (std::uint32_t left = take<char>(answer) == '{' ? take<Sizes>(answer).others : 0; left > 0; --left) {
    const bool wanted = take_value(answer).substr(kTextBegins) == name;
    if (const std::string_view value = take_value(answer); wanted) return value;
  }
  return "n";
}

/// Whether an object that answers `now` where `recorded` was answered has gone past it, if it is of the kind whose answers grow: numbers
/// and the ends of lists and texts.
bool ahead(std::string_view now, std::string_view recorded, bool in_any_order) {
  using namespace value_bytes;
  if (recorded == "n") return now != recorded;
  if (const std::optional<std::int64_t> number = integer_of(now), other = integer_of(recorded); number || other)
    return number && other && *number > *other;
  if (now.front() != recorded.front()) return false;
  if (now.front() == 's') {  // words such as "ok" and "held" do not grow
    now.remove_prefix(kTextBegins), recorded.remove_prefix(kTextBegins);
    return now.substr(0, 1) == recorded.substr(0, 1) && !recorded.starts_with(now);
  }
  if (now.front() != '{') return false;
  now.remove_prefix(1), recorded.remove_prefix(1);
  const auto sizes = take<Sizes>(now), others = take<Sizes>(recorded);
  if (sizes.others != 0 || others.others != 0) return sizes.others != 0 && others.others != 0 && has_greater_numbers(now, recorded);
  if (!in_any_order) return sizes.list > others.list || !recorded.starts_with(now);
  // Both are sorted, and mostly begin alike.
  for (std::int64_t number = 0, other = 0; !now.empty();) {
    if (recorded.empty()) return true;
    const char *mine = now.data(), *theirs = recorded.data();
    if (take_integer(mine, number) && take_integer(theirs, other) && number == other) {
      const auto size = static_cast<std::size_t>(mine - now.data());
      now.remove_prefix(size), recorded.remove_prefix(size);
      continue;
    }
    std::string_view rest = now;
    const std::string_view element = take_value(rest), found = take_value(recorded);
    if (precedes(element, found)) return true;
    if (element == found) now = rest;
  }
  return false;
}

/// What a server does in a state when asked so, if it has no choice.
struct KnownReply {
  std::uint32_t state, request, process;
  std::uint32_t answer = kNothing, after = kNothing;  // after is kNothing where it waits
  bool told = false, in_any_order = false;
  bool operator==(const KnownReply& other) const { return state == other.state && request == other.request && process == other.process; }
  [[nodiscard]] std::uint64_t hash() const { return ((std::uint64_t{state} << 32 | request) * 0xff51afd7ed558ccdULL) ^ process; }
};

/// What is known of a state and an operation with its answer.
struct KnownStep {
  std::uint32_t state, request, answer, process;
  std::uint32_t after = 0;
  bool operator==(const KnownStep& other) const {
    return state == other.state && request == other.request && answer == other.answer && process == other.process;
  }
  [[nodiscard]] std::uint64_t hash() const {
    return ((std::uint64_t{state} << 32 | request) * 0xff51afd7ed558ccdULL) ^
           ((std::uint64_t{answer} << 32 | process) * 0xc4ceb9fe1a85ec53ULL);
  }
};

/// An answer of the history, with its number.
struct Recorded {
  ValueId value;
  bool in_any_order;
  std::uint32_t number = 0;
  bool operator==(const Recorded& other) const { return value == other.value && in_any_order == other.in_any_order; }
  [[nodiscard]] std::uint64_t hash() const { return static_cast<std::uint32_t>(value); }
};

struct RecentStep {
  StateId state{};
  OpId op = kNoOp;
  std::optional<StateId> after;
};

/// States, and what the server did in them.
class Found {
 public:
  Found(const ValueTable& values, Budget* budget) : values_(&values) {
    if (budget != nullptr) reservation_.emplace(*budget);
  }

  /// Reserves what has been found, and what the server needs to work on a state of this size. Precondition: there is a budget.
  void reserve(std::size_t state_bytes) {
    largest_state_ = std::max(largest_state_, state_bytes);
    const std::size_t all = bytes() + kCopiesInServer * largest_state_;
    if (all != reservation_->bytes()) reservation_->set(all);
  }

  /// Answers by numbers: of small integers these themselves, of others their place in `texts`.
  [[nodiscard]] std::uint32_t number_of(std::string_view answer, std::string_view longer = {}) {
    const std::optional<std::int64_t> integer = value_bytes::integer_of(answer);
    return integer && *integer >= 0 && *integer < std::int64_t{kOfTable} ? static_cast<std::uint32_t>(*integer)
                                                                         : texts.id_of(answer, longer) | kOfTable;
  }
  [[nodiscard]] static std::uint32_t number_of_state(std::uint32_t state) { return state | kOfTable; }
  /// Of what was recorded; sorted, where its order does not matter.
  [[nodiscard]] std::uint32_t recorded(ValueId value, bool in_any_order) {
    if (ValueTable::is_small(value)) return static_cast<std::uint32_t>(value);
    return recorded_[recorded_.find_or_complete({value, in_any_order},
                                                [&](Recorded& entry) {
                                                  written_.clear();
                                                  value_bytes::write(values_->entry(value), written_);
                                                  if (in_any_order) value_bytes::sort(written_);
                                                  entry.number = number_of(written_);
                                                })]
        .number;
  }
  /// `small` is room for one that stands in no table.
  [[nodiscard]] std::string_view answer(std::uint32_t number, std::string& small) const {
    if ((number & kOfTable) != 0) return texts[number & ~kOfTable];
    small.clear();
    value_bytes::write_integer(number, small);
    return small;
  }
  /// The one place where a step may stand that was made a short while ago.
  [[nodiscard]] RecentStep& recent(StateId state, OpId op) {
    const std::uint32_t way = static_cast<std::uint32_t>(state) * 0x9e3779b9u >> 28;  // one of kWays
    return recent_[(kWays * static_cast<std::size_t>(op) + way) & recent_mask_];
  }
  [[nodiscard]] RecentStep& remember(StateId state, OpId op) {
    // It grows with the steps that found a reply, but not here.
    if (++remembered_ > replies.size() + 2 * recent_.size() && recent_.size() < kRecentMax) {
      recent_.resize(4 * recent_.size());
      recent_mask_ = recent_.size() - 1;
    }
    return recent(state, op) = {state, op, {}};
  }
  [[nodiscard]] std::size_t bytes() const {
    return texts.bytes() + sets.bytes() + steps.bytes() + replies.bytes() + recent_.size() * sizeof(RecentStep) + recorded_.bytes();
  }

  Slices<char> texts;     // single states, and answers
  Slices<char32_t> sets;  // several states, sorted
  InternTable<KnownReply> replies;
  InternTable<KnownStep> steps;

 private:
  static constexpr std::uint32_t kOfTable = 0x80000000u;

  static constexpr std::size_t kRecentAtFirst = 64, kRecentMax = 65'536, kWays = 16;
  static constexpr std::size_t kCopiesInServer = 8;  // an estimate: its tables, their garbage, and the bytes that it writes

  const ValueTable* values_;
  std::vector<RecentStep> recent_ = std::vector<RecentStep>(kRecentAtFirst);
  std::size_t recent_mask_ = kRecentAtFirst - 1, remembered_ = 0;
  InternTable<Recorded> recorded_;
  std::string written_;
  std::optional<Reservation> reservation_;
  std::size_t largest_state_ = 0;
};

class UserSpace final : public ObjectSpace {
 public:
  UserSpace(const BaseRelations& relations, KeyId key, Known* known, Budget* budget)
      : history_(relations.history()),
        server_(history_.header().user->serve()),
        initial_(server_->initial(history_.key_name(key), history_.value_at(history_.initial(key)))),
        asks_who_(history_.header().user->asks_who()),
        known_(known),
        budget_(budget) {
    if (known_ != nullptr) found_ = std::static_pointer_cast<Found>(*known_);
    if (!found_) begin_anew();
  }

  StateId initial() override { return static_cast<StateId>(found_->texts.id_of(initial_)); }

  std::optional<StateId> step(StateId state, OpId op) override {
    const RecentStep& recent = found_->recent(state, op);
    return recent.state == state && recent.op == op ? recent.after : remembered_step(state, op).after;
  }

  bool exceeds(StateId state, OpId op) override { return exceeds_in({}, state, op); }

  bool exceeds_in(std::string_view member, StateId state, OpId op) override {
    if (history_.status(op) != Status::ok || !history_.success(op)) return false;
    const KnownReply reply = reply_of(static_cast<std::uint32_t>(state), op);
    if (!reply.told || reply.after == kNothing) return false;
    const std::uint32_t recorded = found_->recorded(history_.value(op), reply.in_any_order);
    if (recorded == reply.answer) return false;
    std::string small, other;
    const std::string_view now = found_->answer(reply.answer, small), then = found_->answer(recorded, other);
    return member.empty() ? ahead(now, then, reply.in_any_order) : ahead(member_of(now, member), member_of(then, member), false);
  }

  std::optional<ValueId> answer(StateId state, OpId op) override {
    const KnownReply reply = reply_of(static_cast<std::uint32_t>(state), op);
    if (!reply.told || reply.after == kNothing) return std::nullopt;
    std::string small;
    ValueId answer{};
    const std::string_view bytes = found_->answer(reply.answer, small);
    const bool known = bytes.size() <= kLookedUpAtMost && history_.values().find(value_bytes::value_of(bytes), answer);
    return known ? std::optional(answer) : std::nullopt;
  }

  StateId compact(StateId keep) override {
    std::vector<std::string> kept;
    for (const std::uint32_t one : members(static_cast<std::uint32_t>(keep))) kept.emplace_back(found_->texts[one]);
    begin_anew();
    std::u32string ids;
    for (const std::string& state : kept) ids.push_back(found_->texts.id_of(state));
    return static_cast<StateId>(id_of(std::move(ids)));
  }

  std::size_t bytes() const override {
    const bool latest = known_ != nullptr && *known_ == found_;
    return found_->bytes() / static_cast<std::size_t>(std::max(found_.use_count() - (latest ? 1 : 0), 1L));
  }

  std::size_t unreserved_bytes() const override { return budget_ != nullptr ? 0 : bytes(); }

 private:
  /// Called before each question to the server.
  void keep_limits(std::string_view state) {
    if (budget_ == nullptr) return;
    found_->reserve(state.size());
    if (budget_->spent_now() && !budget_->turn_over()) throw SpaceBudgetSpent();
  }

  /// Who shares what was found keeps it.
  void begin_anew() {
    found_ = std::make_shared<Found>(history_.values(), budget_);
    if (known_ != nullptr) *known_ = found_;
  }

  [[nodiscard]] std::vector<std::uint32_t> members(std::uint32_t state) const {
    if ((state & kSeveral) == 0) return {state};
    const std::u32string_view several = found_->sets[state & ~kSeveral];
    return {several.begin(), several.end()};
  }

  [[nodiscard]] std::uint32_t asker(OpId op) const { return asks_who_ ? static_cast<std::uint32_t>(history_.process(op)) : 0; }

  [[gnu::noinline]] const RecentStep& remembered_step(StateId state, OpId op) {
    const bool answered = history_.status(op) == Status::ok && history_.success(op);
    const KnownReply reply = reply_of(static_cast<std::uint32_t>(state), op);
    std::uint32_t after = reply.after;
    if (!reply.told)
      after = compared(static_cast<std::uint32_t>(state), op, answered);
    else if (answered && found_->recorded(history_.value(op), reply.in_any_order) != reply.answer)
      after = kNothing;
    RecentStep& recent = found_->remember(state, op);
    recent.after = after == kNothing ? std::nullopt : std::optional(static_cast<StateId>(after));
    return recent;
  }

  KnownReply reply_of(std::uint32_t state, OpId op) {
    const KnownReply asked{.state = state, .request = static_cast<std::uint32_t>(history_.expected(op)), .process = asker(op)};
    return found_->replies[found_->replies.find_or_complete(asked, [&](KnownReply& reply) {
      if ((state & kSeveral) != 0) return;
      const std::string_view before = found_->texts[state];
      keep_limits(before);
      reply.told = clio::reply(*server_, before, history_, op, reply_);
      if (!reply.told || reply_.waits) return;
      const bool unchanged = reply_.state.data() == before.data() || reply_.state == before;
      reply.in_any_order = reply_.in_any_order;
      reply.after = unchanged ? state : found_->texts.id_of(reply_.state);
      reply.answer =
          reply_.answer.empty() ? Found::number_of_state(reply.after) : found_->number_of(reply_.answer, found_->texts[reply.after]);
    })];
  }

  /// The state after it where the server has to compare the answer.
  std::uint32_t compared(std::uint32_t state, OpId op, bool answered) {
    const KnownStep asked{.state = state,
                          .request = static_cast<std::uint32_t>(history_.expected(op)),
                          .answer = answered ? static_cast<std::uint32_t>(history_.value(op)) : kNothing,
                          .process = asker(op)};
    return found_->steps[found_->steps.find_or_complete(asked, [&](KnownStep& step) { step.after = ask(state, op); })].after;
  }

  std::uint32_t ask(std::uint32_t state, OpId op) {
    std::u32string ids;
    for (const std::uint32_t one : members(state)) {
      keep_limits(found_->texts[one]);
      after_.clear();
      clio::step(*server_, found_->texts[one], history_, op, after_);
      for (const std::string& next : after_) ids.push_back(found_->texts.id_of(next));
    }
    return id_of(std::move(ids));
  }

  /// Of a set of single states.
  std::uint32_t id_of(std::u32string ids) {
    if (ids.empty()) return kNothing;
    std::ranges::sort(ids);
    ids.erase(std::ranges::unique(ids).begin(), ids.end());
    return ids.size() == 1 ? static_cast<std::uint32_t>(ids.front()) : kSeveral | found_->sets.id_of(ids);
  }

  const History& history_;
  std::unique_ptr<UserObject::Server> server_;
  std::string initial_;
  bool asks_who_;
  Known* known_;    // where others look for what was found, or null
  Budget* budget_;  // or null
  std::shared_ptr<Found> found_;
  UserObject::Server::Reply reply_;
  std::vector<std::string> after_;
};

}  // namespace

std::unique_ptr<ObjectSpace> user_space(const BaseRelations& relations, KeyId key, ObjectSpace::Known* known, Budget* budget) {
  return std::make_unique<UserSpace>(relations, key, known, budget);
}

}  // namespace clio::objects
