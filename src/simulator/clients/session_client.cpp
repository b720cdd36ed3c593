// Tested by tests/store/client_run_test.cpp and client_plan_test.cpp.
#include "src/simulator/clients/session_client.hpp"

#include <utility>

#include "src/simulator/scenario/time_units.hpp"

namespace clio {
namespace {

constexpr std::size_t kAnswerBytesMax = std::size_t{1} << 20;

}  // namespace

SessionClient::SessionClient(Runtime& runtime, Told said, Told lost_while_idle)
    : runtime_(runtime), said_(std::move(said)), lost_while_idle_(std::move(lost_while_idle)), deadline_(runtime), errors_(said_) {}

std::optional<std::string> SessionClient::start(Runtime::Command command) {
  ++starts_;
  errors_ = ClientErrors(said_);
  line_.clear();
  request_ = {};
  requests_ = 0;
  command.output = [this](std::string_view bytes) { take_output(bytes); };
  command.errors = [this](std::string_view bytes) { errors_.take(bytes); };
  command.ended = [this](const run::Ending& ending) { lose({.why = ending.text(), .ending = ending}); };
  Result<std::unique_ptr<Runtime::Program>, std::string> program = runtime_.start(std::move(command));
  if (!program) return program.error();
  program_ = std::move(program).value();
  return std::nullopt;
}

void SessionClient::ask(ClientRequestLine request, run::Time timeout, Accepts accepts, std::function<void(const Reply&)> then) {
  ++requests_;
  if (request.id == 0) request.id = requests_;
  request_ = std::move(request);
  accepts_ = accepts;
  then_ = std::move(then);
  (void)program_->take_contacts();
  deadline_.after(timeout, [this, timeout] { lose({.why = "did not answer within " + milliseconds_text(timeout), .late = true}); });
  // If the pipe refuses the request, the client has ended or will miss its deadline.
  (void)program_->send(text_of(request_));
}

void SessionClient::take_output(std::string_view bytes) {
  // A line may end this client and start the next, which must not get the rest of these bytes.
  for (const std::uint64_t start = starts_; start == starts_ && running() && !dismissed_;) {
    const std::size_t end = bytes.find('\n');
    line_ += bytes.substr(0, end);
    if (line_.size() > kAnswerBytesMax)
      return lose({.why = "wrote a line of more than " + std::to_string(kAnswerBytesMax) + " bytes", .is_too_long = true});
    if (end == std::string_view::npos) return;
    bytes.remove_prefix(end + 1);
    take_line(std::exchange(line_, {}));
  }
}

void SessionClient::take_line(const std::string& line) {
  if (!then_) return lose({.why = "wrote output while no request was pending: " + Value(line.substr(0, 60)).to_json()});
  answered_ = line;
  const Result<ClientAnswerLine, std::string> answer = read_answer(line, request_);
  if (!answer && accepts_ == Accepts::answers)
    return lose({.why = "sent a response that was not valid: " + answer.error(), .garbled = answer.error()});
  contacts_ = program_->take_contacts();
  deadline_.cancel();
  errors_.pass_on();
  std::exchange(then_, nullptr)(answer ? *answer : ClientAnswerLine{});
}

void SessionClient::lose(Loss loss) {
  if (running()) contacts_ = program_->take_contacts();
  const bool never_answered = starts_ == 1 && requests_ == 1;
  if (running() && !dismissed_ && (loss.ending || never_answered)) program_->remark_on_refusals();
  kill();
  if (then_)
    std::exchange(then_, nullptr)(Unexpected(std::move(loss)));
  else if (!dismissed_)
    lost_while_idle_(loss.why);
}

void SessionClient::dismiss() {
  dismissed_ = true;
  deadline_.cancel();
  then_ = nullptr;
  if (running()) program_->close_input();
}

void SessionClient::kill() {
  deadline_.cancel();
  if (!running()) return;
  std::exchange(program_, nullptr)->kill();
  errors_.finish();
}

}  // namespace clio
