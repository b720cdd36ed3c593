// Learns from the engine what a user's operation could have answered.
//
// The object is wrapped, and the operation's request is marked. Whenever the engine tries the marked request in some state, the wrapper
// notes what the real object answers there, and then refuses. An engine may say "violated" only after it has tried the request in every
// state where success would have led to an order. So the noted answers include all right ones, for every model, at the cost of one search.
// A PredicateObject offers no answers, so the wrapper notes the states that reject the request.
//
// Tested by tests/checker/evidence/first_wrong_test.cpp.

#include <memory>
#include <mutex>
#include <set>
#include <utility>

#include "checker/diagnose/right_answers.hpp"
#include "checker/history/bare_part.hpp"
#include "checker/history/value_bytes.hpp"
#include "checker/objects/searching_object.hpp"

namespace clio {
namespace {

constexpr std::size_t kOfferedBytesMax = std::size_t{1} << 20;
constexpr std::string_view kMarkOfRequest = "\x01 wanted";

class ListeningObject final : public UserObject {
 public:
  ListeningObject(const Header& real, Value request)
      : real_(real.user.get()), predicate_(is_predicate(real)), request_(std::move(request)) {}

  [[nodiscard]] const std::string& name() const override { return real_->name(); }
  [[nodiscard]] const std::string& source() const override { return real_->source(); }
  [[nodiscard]] const std::vector<std::string>& operations() const override { return real_->operations(); }
  [[nodiscard]] bool only_reads(std::string_view operation) const override { return real_->only_reads(operation); }
  [[nodiscard]] bool asks_who() const override { return real_->asks_who(); }
  [[nodiscard]] std::unique_ptr<Server> serve() const override { return std::make_unique<Listener>(*this); }

  [[nodiscard]] Value marked_request() const {
    Value::Members members{{std::string(kMarkOfRequest), true}};
    request_.each_member([&](const std::string& name, const Value& member) { members.emplace_back(name, member); });
    return Value::object(std::move(members));
  }

  /// Precondition: the search has ended.
  [[nodiscard]] RightAnswers offered(bool exhaustive) const {
    RightAnswers right{
        .fitting = {}, .undecided = {offered_.begin(), offered_.end()}, .complete = exhaustive && bytes_ <= kOfferedBytesMax};
    right.complete = right.complete && !other_states_;
    for (const std::string& state : rejecting_) right.rejecting_states.push_back(real_->serve()->text_of(state));
    return right;
  }

 private:
  class Listener final : public Server {
   public:
    explicit Listener(const ListeningObject& object) : object_(&object), real_(object.real_->serve()) {}

    std::string initial(const Value& key, const Value& given) override { return real_->initial(key, given); }
    std::vector<Value> answers(std::string_view state, const Call& call) override { return real_->answers(state, call); }
    std::string text_of(std::string_view state) override { return real_->text_of(state); }
    bool reply(std::string_view state, const Call& call, Reply& reply) override {
      return !marked(call) && real_->reply(state, call, reply);
    }
    void step(std::string_view state, const Call& call, std::vector<std::string>& after) override {
      if (marked(call) && object_->predicate_) {
        std::vector<std::string> accepted;
        real_->step(state, {.request = object_->request_, .process = call.process}, accepted);
        object_->note_state(state, accepted.empty());
      } else if (marked(call)) {
        object_->note(real_->answers(state, {.request = object_->request_, .process = call.process}));
      } else {
        real_->step(state, call, after);
      }
    }

   private:
    static bool marked(const Call& call) { return call.request.member(kMarkOfRequest) != nullptr; }

    const ListeningObject* object_;
    std::unique_ptr<Server> real_;
  };

  void note(const std::vector<Value>& answers) const {
    const std::lock_guard lock(mutex_);
    for (const Value& answer : answers) {
      if (bytes_ > kOfferedBytesMax || !offered_.insert(answer).second) continue;
      std::string bytes;
      value_bytes::write(answer, bytes);
      bytes_ += sizeof(Value) + bytes.size();
    }
  }

  void note_state(std::string_view state, bool rejects) const {
    const std::lock_guard lock(mutex_);
    if (rejects && rejecting_.size() < kRightAnswersMax) rejecting_.emplace(state);
    other_states_ = other_states_ || !rejecting_.contains(std::string(state));
  }

  const UserObject* real_;
  bool predicate_;
  Value request_;
  mutable std::mutex mutex_;
  mutable std::set<Value> offered_;
  mutable std::size_t bytes_ = 0;
  mutable std::set<std::string> rejecting_;
  mutable bool other_states_ = false;  ///< the request was also tried in a state that `rejecting_` lacks
};

/// The model's own search has tried the operation already.
RightAnswers rejections_of(const SearchingObject::Found& found, const UserObject& object) {
  RightAnswers right{.fitting = {}, .undecided = {}, .complete = found.rejecting_is_complete && found.rejecting.size() <= kRightAnswersMax};
  for (std::size_t i = 0; i < found.rejecting.size() && i < kRightAnswersMax; ++i)
    right.rejecting_states.push_back(object.serve()->text_of(found.rejecting[i]));
  return right;
}

}  // namespace

RightAnswers offered_answers(const AnswerPrefixes& prefixes, std::size_t count, OpId op, const Decide& decide, Budget& budget) {
  const History& history = prefixes.history();
  const auto found = prefixes.model() == kLinearizable ? found_by_the_model(history) : std::nullopt;
  if (found && found->first_wrong == op && prefixes.answers()[count - 1] == op) return rejections_of(*found, *history.header().user);
  const auto object = std::make_shared<ListeningObject>(history.header(), history.value_at(history.expected(op)));
  Header header = bare_header(history);
  header.user = object;
  const SubHistory part = prefixes.prefix(count, std::move(header), [&](OpId edited, Operation& row, HistoryBuilder& builder) {
    if (edited == op) row.expected = builder.value(object->marked_request());
  });
  // Under real time the search reaches the operation last, so it needs all the time. Other searches meet it early and may never end.
  const int share = prefixes.model().needs_times ? 1 : 2;
  return object->offered(decide_within(part.history, prefixes.model(), decide, budget, share).answer == Answer::violated);
}

}  // namespace clio
