// A user's object: nobody knows its usual mistakes, but its server can be asked. So the story is which answer cannot be, and what a correct
// server would have answered there.
//
// One operation after the other, the latest first, is freed of its answer; the first for which some order explains all others is to blame,
// and every answer that it has in such an order is a right one. Cost: all orders of a small core, bounded by a number of steps. Tested by
// tests/objects/.

#include <map>
#include <set>

#include "checker/engines/reservation.hpp"
#include "checker/explain/object_teller.hpp"
#include "checker/history/user_object.hpp"
#include "checker/support/listed.hpp"

namespace clio {
namespace {

constexpr std::size_t kOrderedMax = 64, kTriesMax = 20'000, kAnswersMax = 4;

/// All orders of the operations in which only one of them may have another answer than its own.
class RightAnswers {
 public:
  RightAnswers(const History& history, const Model& model, std::span<const OpId> operations, OpId freed, std::size_t& tries, Budget& budget)
      : history_(history),
        ops_(operations),
        freed_(freed),
        tries_(tries),
        budget_(budget),
        reservation_(budget),
        before_(operations.size()) {
    for (std::size_t a = 0; a < ops_.size(); ++a) {
      for (std::size_t b = 0; b < ops_.size(); ++b) {
        if (a != b && certainly_before(history, model, ops_[a], ops_[b])) before_[b] |= bit(a);
      }
      if (history.status(ops_[a]) == Status::ok) certain_ |= bit(a);
    }
  }

  std::set<Value> find(UserObject::Server& server) {
    const KeyId key = history_.key(freed_);
    place(0, server.initial(history_.key_name(key), history_.value_at(history_.initial(key))), std::nullopt, server);
    return std::move(answers_);
  }

 private:
  using Bits = std::uint64_t;
  static Bits bit(std::size_t i) { return Bits{1} << i; }

  void place(Bits placed, const std::string& state, const std::optional<Value>& answer, UserObject::Server& server) {
    if ((certain_ & ~placed) == 0) {
      answers_.insert(*answer);
      return;
    }
    if (tries_ == 0 || answers_.size() > kAnswersMax || !seen_.emplace(placed, state, answer).second) return;
    --tries_;
    reservation_.add(state.size());
    for (std::size_t i = 0; i < ops_.size(); ++i) {
      if ((placed & bit(i)) != 0 || (before_[i] & ~placed) != 0) continue;
      Value number;
      UserObject::Call call = call_of(history_, ops_[i], number);
      if (ops_[i] != freed_) {
        follow(placed | bit(i), state, call, answer, server);
        continue;
      }
      call.answer = nullptr;
      for (const Value& right : server.answers(state, call)) {
        call.answer = &right;
        follow(placed | bit(i), state, call, right, server);
      }
    }
  }
  void follow(Bits placed, const std::string& state, const UserObject::Call& call, const std::optional<Value>& answer,
              UserObject::Server& server) {
    stop_if_spent_now(&budget_);
    std::vector<std::string> after;
    server.step(state, call, after);
    for (const std::string& next : after) place(placed, next, answer, server);
  }

  const History& history_;
  std::span<const OpId> ops_;
  OpId freed_;
  std::size_t& tries_;
  Budget& budget_;
  Reservation reservation_;
  std::vector<Bits> before_;
  Bits certain_ = 0;
  std::set<std::tuple<Bits, std::string, std::optional<Value>>> seen_;
  std::set<Value> answers_;
};

class UserObjectTeller : public ObjectTeller {
 public:
  explicit UserObjectTeller(const ObjectTeller& about) : ObjectTeller(about) {}

  [[nodiscard]] std::optional<Story> story() const {
    const bool several_keys = std::any_of(ops_.begin(), ops_.end(), [&](OpId op) { return !same_key(op, ops_.front()); });
    if (several_keys || ops_.size() > kOrderedMax) return std::nullopt;
    std::vector<OpId> latest_first = such([&](OpId op) { return ok(op) && history_.success(op); });
    std::sort(latest_first.begin(), latest_first.end(), [&](OpId a, OpId b) { return earlier_in_program(history_, b, a); });
    const std::unique_ptr<UserObject::Server> server = history_.header().user->serve();
    std::size_t tries = kTriesMax;
    for (const OpId op : latest_first) {
      const std::set<Value> right = RightAnswers(history_, model_, ops_, op, tries, budget_).find(*server);
      if (right.empty()) continue;
      const std::string object = "a correct " + std::string(object_name(history_.header()));
      std::vector<std::string> answers;
      for (const Value& answer : right) answers.push_back(text(answer));
      const std::string would = right.size() > kAnswersMax ? object + " would have answered something else"
                                                           : object + " would have answered " + listed(answers, "or");
      return Story{.anomaly = Anomaly::order_violation, .explanation = event(op) + ", but after the other operations " + would + "."};
    }
    return std::nullopt;
  }
};

}  // namespace

std::optional<Story> story_of_user_object(const ObjectTeller& about) { return UserObjectTeller(about).story(); }

}  // namespace clio
