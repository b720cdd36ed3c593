// A model in another process. States and operations are numbers that the other process gives out, so no value has to cross the pipe.
//
// A round trip costs as much as twenty steps of a simple model. A search tries the same open operations in state after state, so a question
// also asks for the operations that were tried often in the last steps.
//
// Tested by tests/go/.
#include "src/apps/cli/options/piped_model.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <mutex>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/text/utf8.hpp"
#include "checker/objects/searching_object.hpp"
#include "checker/support/number_text.hpp"
#include "checker/support/work_clock.hpp"
#include "src/analysis/report/json.hpp"

namespace clio {
namespace {

constexpr std::size_t kReplyBytesMax = std::size_t{1} << 20;
constexpr std::size_t kBytesOfStep = 22;  // in the reply to `found`: two numbers
constexpr std::size_t kKnownStepsMax = std::size_t{1} << 18;
constexpr std::uint32_t kRejected = ~std::uint32_t{0};

/// Numbers of states, operations and file descriptors are below 2^31.
std::optional<std::uint32_t> number_in_text(std::string_view text) {
  std::int32_t number = 0;
  if (!read_number_text(text, number) || number < 0) return std::nullopt;
  return static_cast<std::uint32_t>(number);
}

std::uint32_t number_of_operation(const UserObject::Call& call) {
  const Value* const number = call.request.member("number");
  if (number == nullptr || !number->as_int() || *number->as_int() < 0 || !std::in_range<std::int32_t>(*number->as_int()))
    throw UserObjectError("an operation has no valid \"number\" field, which a pipe: model needs to identify the operation");
  if (call.answer != nullptr)
    throw UserObjectError(
        "an operation has a result; omit it, because in a pipe: model the \"number\" field identifies both the request and the result");
  return static_cast<std::uint32_t>(*number->as_int());
}

/// The numbers after the first word, or nothing if a word is no number.
std::optional<std::vector<std::uint32_t>> numbers_after_word(std::string_view text) {
  std::vector<std::uint32_t> numbers;
  for (std::size_t space = text.find(' '); space != std::string_view::npos;) {
    const std::size_t begin = space + 1;
    space = text.find(' ', begin);
    const std::optional<std::uint32_t> number = number_in_text(text.substr(begin, space - begin));
    if (!number) return std::nullopt;
    numbers.push_back(*number);
  }
  return numbers;
}

std::uint64_t key_of_step(std::uint32_t state, std::uint32_t operation) { return std::uint64_t{state} << 32 | operation; }

/// Lets one thread at a time ask the model, and remembers the last steps.
class ModelPipe {
 public:
  ModelPipe(int replies, int questions) : replies_(replies), questions_(questions) {}

  /// The next state, or kRejected. If the model has to be asked, the question also has the operations that `guesses` returns.
  std::uint32_t step(std::uint32_t state, std::uint32_t operation, const std::function<std::vector<std::uint32_t>()>& guesses) {
    const auto key = [&](std::uint32_t of) { return key_of_step(state, of); };
    const std::lock_guard lock(mutex_);
    if (const auto known = known_.find(key(operation)); known != known_.end()) return known->second;
    if (const auto known = in_order_.find(key(operation)); known != in_order_.end()) return known->second;
    if (known_.size() > kKnownStepsMax) known_.clear();
    std::vector<std::uint32_t> asked = guesses();
    std::erase_if(asked, [&](std::uint32_t guess) { return guess == operation || known_.contains(key(guess)); });
    asked.insert(asked.begin(), operation);
    std::string question = "step " + std::to_string(state);
    for (const std::uint32_t one : asked) question.append(" ").append(std::to_string(one));

    const std::string reply = ask(question);
    std::size_t begin = 0;
    for (const std::uint32_t one : asked) {
      const std::size_t end = one == asked.back() ? reply.size() : reply.find(' ', begin);
      const std::string_view word = end == std::string::npos ? "" : std::string_view(reply).substr(begin, end - begin);
      begin = end + 1;
      if (word == "?" && one != operation) continue;
      const std::optional<std::uint32_t> after = word == "-" ? kRejected : number_in_text(word);
      if (!after) refuse(question, reply, "a state number or \"-\" for each operation");
      known_[key(one)] = *after;
    }
    return known_.at(key(operation));
  }

  std::string text(const std::string& question) {
    const std::lock_guard lock(mutex_);
    const std::string reply = ask(question);
    const std::optional<Value> text = value_of_json(reply);
    if (!text || text->as_string() == nullptr) refuse(question, reply, "a JSON string");
    return *text->as_string();
  }

  /// See SearchingObject. A part of the history has fewer operations, and a weaker form has fewer returns.
  std::optional<SearchingObject::Found> found(const History& history) {
    std::size_t returns = 0;
    for (std::size_t i = 0; i < history.size(); ++i) returns += history.status(id_at<OpId>(i)) == Status::ok ? 1 : 0;
    const std::string question = "found " + std::to_string(history.size()) + " " + std::to_string(returns);
    const std::lock_guard lock(mutex_);
    const std::string reply = ask(question, kReplyBytesMax + kBytesOfStep * history.size());
    if (reply == "?") return std::nullopt;
    const std::string word = reply.substr(0, reply.find(' '));
    const std::optional<std::vector<std::uint32_t>> numbers = numbers_after_word(reply);
    std::optional<SearchingObject::Found> found;
    if (numbers && word == "order" && numbers->size() >= 2 * returns) found = order_of(history, *numbers);
    if (numbers && (word == "rejected" || word == "rejected-only") && !numbers->empty() && numbers->front() < history.size()) {
      found = {.first_wrong = id_at<OpId>(numbers->front()), .rejecting_is_complete = word == "rejected-only"};
      for (const std::uint32_t state : std::set(numbers->begin() + 1, numbers->end())) found->rejecting.push_back(std::to_string(state));
      if (history.status(found->first_wrong) != Status::ok) found.reset();
    }
    if (!found) refuse(question, reply, "\"?\", an order of all operations that returned, or a rejected operation");
    return found;
  }

 private:
  /// Keeps the steps, so that the validator need not ask for each.
  std::optional<SearchingObject::Found> order_of(const History& history, const std::vector<std::uint32_t>& lines_and_states) {
    if (lines_and_states.size() % 2 != 0) return std::nullopt;
    SearchingObject::Found found;
    std::vector<std::uint32_t> states(history.key_count());
    for (std::size_t i = 0; i < lines_and_states.size(); i += 2) {
      if (lines_and_states[i] >= history.size()) return std::nullopt;
      const OpId op = found.order.emplace_back(id_at<OpId>(lines_and_states[i]));
      Value number;
      const std::uint32_t after = lines_and_states[i + 1], before = std::exchange(states[index(history.key(op))], after);
      in_order_[key_of_step(before, number_of_operation(call_of(history, op, number)))] = after;
    }
    std::ranges::stable_sort(found.order, [&](OpId a, OpId b) { return history.key(a) < history.key(b); });
    return found;
  }

  std::string ask(const std::string& question, std::size_t bytes_max = kReplyBytesMax) {
    const WorkClock::time_point work_before = WorkClock::now();
    const auto asked = std::chrono::steady_clock::now();
    if (broken_.empty() && !send(question + '\n')) broken_ = "the model's pipe is closed";
    std::string reply;
    while (broken_.empty() && !reply.ends_with('\n')) {
      const ssize_t size = read(replies_, buffer_.data(), buffer_.size());
      if (size > 0) reply.append(buffer_.data(), static_cast<std::size_t>(size));
      if (size == 0 || (size < 0 && errno != EINTR)) broken_ = "the model did not reply to \"" + shortened(question, 40) + "\"";
      if (reply.size() > bytes_max) broken_ = "the model's reply is longer than 1 MiB";
    }
    WorkClock::advance_to(work_before + (std::chrono::steady_clock::now() - asked));  // the limits cover the model's work too
    if (!broken_.empty()) throw UserObjectError(broken_);
    reply.pop_back();
    return reply;
  }

  [[noreturn]] void refuse(const std::string& question, const std::string& reply, const std::string& expected) {
    broken_ =
        "the model replied " + Value(shortened(reply, 40)).to_json() + " to \"" + shortened(question, 40) + "\"; expected " + expected;
    throw UserObjectError(broken_);
  }

  [[nodiscard]] bool send(std::string_view bytes) const {
    while (!bytes.empty()) {
      const ssize_t size = write(questions_, bytes.data(), bytes.size());
      if (size < 0 && errno != EINTR) return false;
      if (size > 0) bytes.remove_prefix(static_cast<std::size_t>(size));
    }
    return true;
  }

  int replies_, questions_;
  std::mutex mutex_;
  std::string broken_;  ///< why nothing more can be asked
  std::array<char, 4096> buffer_{};
  std::unordered_map<std::uint64_t, std::uint32_t> known_, in_order_;  ///< by state and operation
};

class PipedServer final : public UserObject::Server {
 public:
  explicit PipedServer(ModelPipe& pipe) : pipe_(pipe) {}

  std::string initial(const Value& /*key*/, const Value& given) override {
    if (!given.is_null()) throw UserObjectError("an initial value cannot be used with a pipe: model, which defines its own initial state");
    return "0";
  }
  void step(std::string_view state, const UserObject::Call& call, std::vector<std::string>& after) override {
    const std::uint32_t operation = number_of_operation(call);
    const std::uint32_t next = pipe_.step(number_in_text(state).value(), operation, [&] { return frequent(); });
    if (next != kRejected) after.push_back(std::to_string(next));
    if (recent_.size() < kRecentSteps) recent_.emplace_back();
    recent_[steps_++ % kRecentSteps] = operation;
  }
  std::vector<Value> answers(std::string_view /*state*/, const UserObject::Call& /*call*/) override { return {}; }
  std::string text_of(std::string_view state) override { return pipe_.text("state " + std::string(state)); }

 private:
  /// The operations that the search keeps trying.
  [[nodiscard]] std::vector<std::uint32_t> frequent() const {
    std::vector<std::uint32_t> sorted = recent_, found;
    std::ranges::sort(sorted);
    for (std::size_t i = kFrequent - 1; i < sorted.size(); ++i) {
      if (sorted[i] == sorted[i + 1 - kFrequent] && (found.empty() || found.back() != sorted[i])) found.push_back(sorted[i]);
    }
    return found;
  }

  static constexpr std::size_t kRecentSteps = 64, kFrequent = 3;

  ModelPipe& pipe_;
  std::vector<std::uint32_t> recent_;  ///< the operations of the last steps
  std::size_t steps_ = 0;
};

class PipedModel final : public SearchingObject {
 public:
  PipedModel(int replies, int questions) : pipe_(replies, questions) {}

  const std::string& name() const override { return name_; }
  const std::string& source() const override { return name_; }
  const std::vector<std::string>& operations() const override { return any_; }
  bool only_reads(std::string_view /*operation*/) const override { return false; }
  bool asks_who() const override { return false; }
  std::string describe(const Call& call) const override { return pipe_.text("operation " + std::to_string(number_of_operation(call))); }
  std::unique_ptr<Server> serve() const override { return std::make_unique<PipedServer>(pipe_); }
  std::optional<Found> found(const History& history) const override { return searches_ ? pipe_.found(history) : std::nullopt; }

 private:
  bool searches_ = std::getenv("CLIO_MODEL_SEARCHES") != nullptr;  // docs/formats/model-pipe.md
  std::string name_ = "model";
  std::vector<std::string> any_;
  mutable ModelPipe pipe_;
};

}  // namespace

Result<std::shared_ptr<const UserObject>, std::string> piped_model(std::string_view descriptors) {
  const std::size_t comma = std::min(descriptors.find(','), descriptors.size());
  std::array<int, 2> open{};
  for (std::size_t i = 0; i < open.size(); ++i) {
    const std::string_view word = i == 0 ? descriptors.substr(0, comma) : descriptors.substr(std::min(comma + 1, descriptors.size()));
    const std::optional<std::uint32_t> number = number_in_text(word);
    if (!number || *number <= STDERR_FILENO)
      return Unexpected("found " + Value(std::string(descriptors)).to_json() + " after pipe:; expected two file descriptors, such as 3,4");
    open.at(i) = static_cast<int>(*number);
    const int flags = fcntl(open.at(i), F_GETFL);
    if (flags < 0 || (flags & O_ACCMODE) == (i == 0 ? O_WRONLY : O_RDONLY))
      return Unexpected("file descriptor " + std::string(word) + " is not open for " + (i == 0 ? "reading" : "writing"));
    fcntl(open.at(i), F_SETFL, flags & ~O_NONBLOCK);
  }
  return std::shared_ptr<const UserObject>(std::make_shared<PipedModel>(open[0], open[1]));
}

}  // namespace clio
