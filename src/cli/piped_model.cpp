// A model in another process. States and operations are numbers that the other process gives out, so no value has to cross the pipe.
//
// A round trip costs as much as twenty steps of a simple model. A search tries the same open operations in state after state, so a question
// also asks for the operations that were tried often in the last steps.
//
// Tested by tests/go/.
#include "src/cli/piped_model.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "adapters/text/utf8.hpp"
#include "checker/history/predicate_object.hpp"
#include "src/report/json.hpp"

namespace clio {
namespace {

constexpr std::size_t kReplyBytesMax = std::size_t{1} << 20;
constexpr std::size_t kKnownStepsMax = std::size_t{1} << 18;
constexpr std::uint32_t kRejected = ~std::uint32_t{0};

/// Numbers of states, operations and file descriptors are below 2^31.
std::optional<std::uint32_t> number_in_text(std::string_view text) {
  std::int32_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size() || number < 0) return std::nullopt;
  return static_cast<std::uint32_t>(number);
}

/// Lets one thread at a time ask the model, and remembers the last steps.
class ModelPipe {
 public:
  ModelPipe(int replies, int questions) : replies_(replies), questions_(questions) {}

  /// The next state, or kRejected. If the model has to be asked, the question also has the operations that `guesses` returns.
  std::uint32_t step(std::uint32_t state, std::uint32_t operation, const std::function<std::vector<std::uint32_t>()>& guesses) {
    const auto key = [&](std::uint32_t of) { return std::uint64_t{state} << 32 | of; };
    const std::lock_guard lock(mutex_);
    if (const auto known = known_.find(key(operation)); known != known_.end()) return known->second;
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
      if (!after) refuse(question, reply, "a state's number or - for each operation");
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

 private:
  std::string ask(const std::string& question) {
    if (broken_.empty() && !send(question + '\n')) broken_ = "the model's pipe is closed";
    std::string reply;
    while (broken_.empty() && !reply.ends_with('\n')) {
      const ssize_t size = read(replies_, buffer_.data(), buffer_.size());
      if (size > 0) reply.append(buffer_.data(), static_cast<std::size_t>(size));
      if (size == 0 || (size < 0 && errno != EINTR)) broken_ = "the model did not reply to \"" + shortened(question, 40) + "\"";
      if (reply.size() > kReplyBytesMax) broken_ = "the model's reply is longer than 1 MiB";
    }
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
  std::unordered_map<std::uint64_t, std::uint32_t> known_;  ///< by state and operation
};

std::uint32_t number_of_operation(const UserObject::Call& call) {
  const Value* const number = call.request.member("number");
  if (number == nullptr || !number->as_int() || *number->as_int() < 0 || !std::in_range<std::int32_t>(*number->as_int()))
    throw UserObjectError("found an operation without a \"number\"; expected the number by which the model knows it");
  if (call.answer != nullptr)
    throw UserObjectError("found an operation with a result; expected only its \"number\", which stands for both");
  return static_cast<std::uint32_t>(*number->as_int());
}

class PipedServer final : public UserObject::Server {
 public:
  explicit PipedServer(ModelPipe& pipe) : pipe_(pipe) {}

  std::string initial(const Value& /*key*/, const Value& given) override {
    if (!given.is_null()) throw UserObjectError("found an initial value; expected none, since the model has its own initial state");
    return "0";
  }
  void step(std::string_view state, const UserObject::Call& call, std::vector<std::string>& after) override {
    const std::uint32_t operation = number_of_operation(call);
    const std::uint32_t next = pipe_.step(*number_in_text(state), operation, [&] { return frequent(); });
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
    std::sort(sorted.begin(), sorted.end());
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

class PipedModel final : public PredicateObject {
 public:
  PipedModel(int replies, int questions) : pipe_(replies, questions) {}

  const std::string& name() const override { return name_; }
  const std::string& source() const override { return name_; }
  const std::vector<std::string>& operations() const override { return any_; }
  bool only_reads(std::string_view /*operation*/) const override { return false; }
  bool asks_who() const override { return false; }
  std::string describe(const Call& call) const override { return pipe_.text("operation " + std::to_string(number_of_operation(call))); }
  std::unique_ptr<Server> serve() const override { return std::make_unique<PipedServer>(pipe_); }

 private:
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
