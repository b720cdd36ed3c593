// One loop drives all sessions: it asks, waits and records. A session is a plan (the store's own workload) and, at any time, at most one client process
// and at most one request in flight: an operation, or a look.
//
// A look is a read that is no operation of the history. It serves two ends. The first answer of a client says that it is ready, without anything new in the
// protocol, so that no operation waits for an interpreter to start. And before the run all sessions look at all keys that they will ask for: what these hold is the
// history's initial state, and tells which values are new to the store (found_before.hpp). Leaving reads out of a history cannot make it wrong.
//
// Invariants: the invocation is in the recording before the request is in the pipe; the time of a completion is taken after its answer was read. So a
// recorded interval holds the real one, whatever this process is delayed by. A session's name belongs to one client process: what a killed client knew is
// gone, so its successor is another session. A killed client cannot answer late.
//
// Tested by tests/store/client_run_test.cpp and tests/cli/transcripts_test.cpp.

#include "src/record/client_run.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/streambuf.hpp>
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <istream>
#include <memory>
#include <optional>
#include <set>
#include <system_error>
#include <thread>
#include <utility>

#include "adapters/text/utf8.hpp"
#include "src/record/client_errors.hpp"
#include "src/record/client_process.hpp"
#include "src/record/client_protocol.hpp"
#include "src/record/closing_reads.hpp"
#include "src/record/found_before.hpp"
#include "src/record/history_of_run.hpp"

namespace clio {
namespace {

namespace asio = boost::asio;
using Clock = std::chrono::steady_clock;
using store::Planned;

constexpr std::size_t kLineBytesMax = std::size_t{1} << 20;
constexpr auto kEndingMax = std::chrono::milliseconds(200);    // a client that closed its output gets so long to say how it ended
constexpr auto kClosingMax = std::chrono::milliseconds(1000);  // and so long to end when it is asked nothing more, or has not even begun
constexpr auto kAgainAfter = std::chrono::milliseconds(100);   // between two looks of which the first failed
constexpr int kRefusedShare = 6;                               // of the patience: so long may reads fail before the run; some clients say `fail` where there is nothing
constexpr int kClosingTriesMax = 10;                           // of one session to read one key at the end
constexpr int kLooksMax = 10;                                  // at keys of which the sessions read different values

Recorder::Value recorded(const Value& value);

/// The members of an object, but those that the recorder is told on their own.
Recorder::Members recorded_members(const Value& object) {
  Recorder::Members members;
  const Value::Array& parts = std::get<Value::Array>(object.data());
  for (std::size_t i = 0; i + 1 < parts.size(); i += 2) members.emplace_back(*parts[i].as_string(), recorded(parts[i + 1]));
  return members;
}

Recorder::Value recorded(const Value& value) {
  if (value.is_object()) return recorded_members(value);
  struct Visitor {
    Recorder::Value operator()(std::monostate) const { return nullptr; }
    Recorder::Value operator()(const Value::Array& array) const {
      std::vector<Recorder::Value> values;
      for (const Value& item : array) values.push_back(recorded(item));
      return values;
    }
    Recorder::Value operator()(const std::string& text) const { return text; }
    Recorder::Value operator()(bool truth) const { return truth; }
    Recorder::Value operator()(std::int64_t number) const { return number; }
    Recorder::Value operator()(std::uint64_t number) const { return number; }
    Recorder::Value operator()(double number) const { return number; }
  };
  return std::visit(Visitor{}, value.data());
}

/// SIGPIPE ignored as long as this lives: a client that is gone shows as a failed write.
class WithoutSigpipe {
 public:
  WithoutSigpipe() : before_(std::signal(SIGPIPE, SIG_IGN)) {}
  ~WithoutSigpipe() { std::signal(SIGPIPE, before_); }
  WithoutSigpipe(const WithoutSigpipe&) = delete;
  WithoutSigpipe& operator=(const WithoutSigpipe&) = delete;

 private:
  void (*before_)(int);
};

class ClientRun {
 public:
  ClientRun(const store::RunConfig& config, const std::string& command, const ClientRunHooks& hooks)
      : config_(config), command_(command), hooks_(hooks), plan_(draw_plan(config.workload, store::Random(config.seed).fork(2))), choices_(store::Random(config.seed).fork(3)),
        closing_(config.workload.keys, hooks.random_replicas), signals_(io_, SIGINT, SIGTERM) {
    signals_.async_wait([this](boost::system::error_code error, int number) {
      if (!error) stop("stopped by signal " + std::to_string(number));
    });
    reads_ = config.workload.final_reads;
    for (std::size_t i = 0; i < config.workload.sessions; ++i) {
      sessions_.push_back(std::make_unique<Session>(io_, i, config.workload.keys));
      std::vector<bool> asked(config.workload.keys, config.workload.final_reads);
      for (const Planned& planned : plan_[i]) {
        asked[planned.key] = true;
        reads_ = reads_ || planned.operation != store::Operation::write;
        writes_ += planned.operation != store::Operation::read;
        if (planned.operation != store::Operation::read) written_keys_.insert(planned.key);
      }
      for (std::size_t key = 0; key < asked.size(); ++key) {
        if (asked[key]) sessions_.back()->looks.push_back(key);
      }
    }
    next_name_ = sessions_.size();
    if (hooks_.workload == nullptr) return;
    reads_ = false;  // one request shows that a client is ready
    for (const std::unique_ptr<Session>& session : sessions_) session->looks = {0};
  }

  Result<ClientRunResult, std::string> run() {
    const WithoutSigpipe ignored;
    for (const std::unique_ptr<Session>& session : sessions_) {
      if (wrong_.empty()) next(*session);
    }
    while (wrong_.empty() && result_.stopped.empty() && over_ < sessions_.size()) io_.run_one();
    for (const std::unique_ptr<Session>& session : sessions_) {
      result_.unknown += session->operation.has_value();
      session->operation.reset();  // in flight: recorded as unknown
      if (session->client) session->client->process.close_input();
    }
    let_end();
    sessions_.clear();
    if (!wrong_.empty()) return Unexpected(wrong_);
    if (recorder_ != nullptr) result_.ended = std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - began_).count();
    return std::move(result_);
  }

 private:
  /// A client process and what is read from it. Handlers hold it, so that an earlier one's are told from the present one's.
  struct Client {
    Client(asio::io_context& io, ClientProcess started, int output_of_its_own, int errors_of_its_own, const ClientRunHooks& hooks)
        : process(std::move(started)), output(io, output_of_its_own), errors_pipe(io, errors_of_its_own), errors(hooks.said), said(kLineBytesMax) {}
    /// False at the end of its standard error.
    bool take_errors() { return errors.take(process.errors()); }

    ClientProcess process;
    asio::posix::stream_descriptor output, errors_pipe;
    ClientErrors errors;
    asio::streambuf said;
    std::uint64_t requests = 0;
    bool ready = false;  ///< it has answered
  };
  struct Session {
    Session(asio::io_context& io, std::size_t number, std::size_t keys) : place(number), name(number), timer(io), seen(keys) {}
    std::size_t place;  ///< in the plan
    std::size_t name;   ///< as a process of the history
    std::shared_ptr<Client> client;  ///< null while none runs
    asio::steady_timer timer;        ///< of the pause before a request, or of its deadline
    std::uint64_t waits = 0;         ///< numbers what the timer is for
    std::vector<Value> seen;         ///< by key: what it has read or written last; of other objects the last operation with its answer
    std::vector<std::size_t> looks;  ///< the keys to look at before the run
    std::size_t looked = 0, planned = 0;
    std::size_t closing_key = 0;     ///< the key of its closing reads
    int closing_tries = 0;           ///< how often it has read that key
    bool final = false;              ///< whether its operation is marked final
    ClientRequestLine next;          ///< the operation that waits for the client to be ready
    Clock::time_point since;         ///< when it was first tried to have the present look or operation asked
    std::optional<Clock::time_point> refused_since;  ///< when a look before the run was first answered `fail`
    ClientRequestLine request;       ///< in flight, or the last one
    std::size_t key = 0;
    bool waiting = false;            ///< for an answer
    bool answered = false;           ///< whether its last operation was ok
    std::optional<Recorder::Operation> operation;  ///< in flight, if it is one and no look
  };

  void stop(std::string why) {
    if (result_.stopped.empty()) result_.stopped = std::move(why);
  }
  void note(const Session& session, const std::string& text) {
    if (result_.notes.size() < ClientRunResult::kNotesMax) result_.notes.push_back("session " + std::to_string(session.name) + ": " + text);
    else ++result_.notes_left_out;
  }

  void start(Session& session) {
    Result<ClientProcess, std::string> process =
        ClientProcess::start(command_, {{"CLIO_SESSION", std::to_string(session.name)}, {"CLIO_SEED", std::to_string(config_.seed)}}, ClientProcess::Errors::piped);
    const int output = process ? fcntl(process->output(), F_DUPFD_CLOEXEC, 0) : -1;
    const int errors = output >= 0 ? fcntl(process->errors(), F_DUPFD_CLOEXEC, 0) : -1;
    if (errors < 0) {
      const std::string why = process ? std::string("no pipe: ") + std::strerror(errno) : process.error();
      if (output >= 0) close(output);
      return give_up("no client can be started: " + why);
    }
    ++result_.processes;
    session.client = std::make_shared<Client>(io_, std::move(process).value(), output, errors, hooks_);
    listen(session);
    listen_to_errors(session.client);
  }

  /// There is no going on: without a recording there was no run, else it ends here.
  void give_up(const std::string& why) {
    if (recorder_ != nullptr) stop(why);
    else if (wrong_.empty()) wrong_ = why;
  }

  static void listen_to_errors(const std::shared_ptr<Client>& client) {
    client->errors_pipe.async_wait(asio::posix::stream_descriptor::wait_read, [client](boost::system::error_code error) {
      if (!error && client->take_errors()) listen_to_errors(client);
    });
  }

  void listen(Session& session) {
    asio::async_read_until(session.client->output, session.client->said, '\n', [this, &session, client = session.client](boost::system::error_code error, std::size_t) {
      if (session.client != client) return;  // of an earlier one
      if (error == asio::error::not_found) return lost(session, "wrote a line of more than " + std::to_string(kLineBytesMax) + " bytes");
      if (error) return lost(session, how_it_ended(*client));
      std::istream stream(&client->said);
      std::string line;
      std::getline(stream, line);
      heard(session, line);
    });
  }

  static std::string how_it_ended(Client& client) {
    for (const auto end = Clock::now() + (client.ready ? kEndingMax : kClosingMax); !client.process.ended() && Clock::now() < end;) std::this_thread::sleep_for(std::chrono::milliseconds(1));
    return client.process.ended() ? client.process.end() : "closed its output";
  }

  template <class Then>
  void after(Session& session, Clock::duration delay, Then then) {
    session.timer.expires_after(delay);
    session.timer.async_wait([&session, number = ++session.waits, then](boost::system::error_code error) {
      if (!error && session.waits == number) then();  // an expired timer that waits for its turn is not cancelled any more
    });
  }

  /// The session has nothing in flight: what comes next?
  void next(Session& session) {
    if (recorder_ == nullptr) return look_further(session);
    const std::vector<Planned>& plan = plan_[session.place];
    if (session.planned < plan.size()) {
      const Planned& planned = plan[session.planned++];
      return after(session, std::chrono::microseconds(planned.think), [this, &session, &planned] {
        if (hooks_.workload != nullptr) {
          const bool reads = planned.operation == store::Operation::read;
          const Value call = hooks_.transaction_max > 1 ? transaction(session) : called(session, planned.key, reads);
          return call.is_null() ? next(session) : ask(session, request_of(call), planned.key);
        }
        ClientRequestLine request{.kind = kind_of(planned.operation)};
        if (planned.operation != store::Operation::read) request.value = Value(result_.values_after + planned.value);
        ask(session, std::move(request), planned.key);
      });
    }
    if (!reading_finally_) {
      if (++plans_over_ == sessions_.size()) read_finally();
      return;
    }
    const bool failed = session.closing_tries > 0 && closing_.lacks_answer(session.closing_key) && !session.answered;
    if (failed) return after(session, kAgainAfter, [this, &session] { read_next_key(session); });
    read_next_key(session);
  }

  /// Each session reads each key once, and again while the key lacks a final read. A queue is drained first.
  void read_next_key(Session& session) {
    for (; config_.workload.final_reads && session.closing_key < config_.workload.keys; ++session.closing_key, session.closing_tries = 0) {
      const std::size_t key = session.closing_key;
      const bool in_time = Clock::now() - closing_.last_answer() < patience() / kRefusedShare;
      const bool again = marks_final_ && in_time && session.closing_tries < kClosingTriesMax && closing_.is_incomplete(key);
      if (session.closing_tries > 0 && !again) continue;
      const Value call = hooks_.workload == nullptr ? Value() : called(session, key, true);
      const ClientRequestLine request = call.is_null() ? ClientRequestLine{.kind = Kind::read} : request_of(call);
      const bool drains = request.kind == Kind::dequeue && again;
      if (hooks_.workload != nullptr && !drains && (call.is_null() || !hooks_.workload->only_reads(call))) continue;
      session.final = marks_final_ && (!drains || closing_.is_drained(key));
      ++session.closing_tries;
      return ask(session, request, key);
    }
    ++over_;
  }

  /// Once everything has healed, and `settle` later.
  void read_finally() {
    Session& first = *sessions_.front();  // which has nothing to do, like all
    if (hooks_.healed && !hooks_.healed()) return after(first, kAgainAfter, [this] { read_finally(); });
    reading_finally_ = true;
    marks_final_ = hooks_.transaction_max == 1 && (!hooks_.recovered || hooks_.recovered());
    closing_.begin(Clock::now() + std::chrono::microseconds(config_.settle));
    for (const std::unique_ptr<Session>& one : sessions_) after(*one, std::chrono::microseconds(config_.settle), [this, one = one.get()] { next(*one); });
  }

  [[nodiscard]] ClientRequestLine request_of(const Value& call) const {
    const std::optional<Kind> kind = hooks_.built_in ? kind_named(*call.member("op")->as_string()) : std::nullopt;
    return {.kind = kind.value_or(Kind::call), .call = call};
  }

  /// Some operations on keys that chance takes; what the session has read before does not decide them.
  Value transaction(const Session& session) {
    Value::Array operations;
    for (std::uint64_t left = 1 + choices_.below(hooks_.transaction_max); left > 0; --left) {
      const auto key = static_cast<std::size_t>(choices_.below(config_.workload.keys));
      Value call = called(session, key, choices_.chance(config_.workload.reads));
      if (!call.is_null()) operations.push_back(std::move(call));
    }
    return operations.empty() ? Value() : Value::object({{"op", "txn"}, {"txn", std::move(operations)}});
  }

  /// What the object's text has the session ask for.
  Value called(const Session& session, std::size_t key, bool reads) {
    return hooks_.workload->next({.process = static_cast<std::int64_t>(session.name), .key = name_of_key(key), .value = ++values_, .reads = reads, .last = session.seen[key]},
                                 [this](std::size_t count) { return static_cast<std::size_t>(choices_.below(count)); });
  }

  /// Before the run: has the session look at the next of its keys, and the run begin after the last look of all.
  void look_further(Session& session) {
    if (session.looked < session.looks.size()) {
      session.key = session.looks[session.looked];
      session.since = Clock::now();
      return look(session);
    }
    if (++looks_over_ == sessions_.size()) look_again_or_begin();
  }

  void look_again_or_begin() {
    const std::vector<std::size_t> disputed = found_.disputed();
    if (disputed.empty() || ++rounds_ == kLooksMax) return warn_and_begin();
    looks_over_ = 0;
    for (const std::size_t key : disputed) found_.forget(key);
    for (const std::unique_ptr<Session>& session : sessions_) {
      std::erase_if(session->looks, [&](std::size_t key) { return !std::binary_search(disputed.begin(), disputed.end(), key); });
      session->looked = 0;
      after(*session, std::chrono::microseconds(config_.settle), [this, one = session.get()] { next(*one); });
    }
  }

  void warn_and_begin() {
    if (hooks_.workload != nullptr || !hooks_.overwrites) return begin();  // other objects have new keys in each run
    const Overwritten overwritten = overwritten_by_run(found_, written_keys_, [this](std::size_t key) { return name_of_key(key); });
    if (overwritten.empty()) return begin();
    after(*sessions_.front(), hooks_.overwrites(overwritten), [this] { begin(); });
  }

  void begin() {
    Journal::Initial initial;
    for (const auto& [key, value] : found_.initial()) initial.emplace_back(name_of_key(key), recorded(value));
    result_.found = initial.size();
    result_.values_after = found_.fresh_after(writes_);
    recorder_ = &hooks_.record(std::move(initial), {});
    began_ = Clock::now();
    for (const auto& [key, value] : found_.under_way()) {
      const Recorder::Operation never_over = recorder_->invoke(static_cast<std::int64_t>(next_name_), "write", name_of_key(key), recorded(value));
      if (result_.notes.size() < ClientRunResult::kNotesMax) {
        result_.notes.push_back("before the run some sessions read " + shortened(value.to_json(), 40) + " of " + name_of_key(key) + ", others did not: recorded as a write of session " + std::to_string(next_name_) +
                                ", of which nobody knows where it has arrived");
      } else {
        ++result_.notes_left_out;
      }
      ++next_name_;
      ++result_.unknown;
    }
    for (const std::unique_ptr<Session>& session : sessions_) next(*session);
  }

  [[nodiscard]] std::string name_of_key(std::size_t key) const { return hooks_.key_prefix + "k" + std::to_string(key) + hooks_.keys_end; }
  [[nodiscard]] Clock::duration patience() const { return std::chrono::microseconds(config_.liveness); }
  [[nodiscard]] std::string patience_text() const { return std::to_string(config_.liveness / store::kMillisecond) + " ms"; }

  /// Reads session.key, as no operation of the history.
  void look(Session& session) {
    if (!session.client) start(session);
    if (!session.client) return;  // which ends the run
    if (hooks_.workload != nullptr) send(session, {.kind = Kind::call, .call = Value::object({{"op", "ready"}})});
    else send(session, {.kind = Kind::read});
    after(session, patience(), [this, &session] { lost(session, "did not answer within " + patience_text()); });
  }
  void look_again(Session& session) {
    after(session, kAgainAfter, [this, &session] { look(session); });
  }

  void looked(Session& session, const ClientAnswerLine& answer) {
    if (answer.status == Status::ok) session.seen[session.key] = answer.value;
    if (recorder_ != nullptr) return invoke(session);  // the client has been started again, and is ready
    if (answer.status == Status::ok) {
      found_.add(session.key, answer.value);
    } else if (reads_) {
      const bool refused = answer.status == Status::fail;
      if (refused && !session.refused_since) session.refused_since = Clock::now();
      if (refused && Clock::now() - *session.refused_since >= patience() / kRefusedShare) {
        note(session, "reads of " + session.request.key + " failed before the run" + (answer.why.empty() ? "" : " (" + shortened(answer.why, 100) + ")") +
                          ": taken to hold nothing; if an earlier run left something there, empty the store first");
        ++session.looked;
        return next(session);
      }
      if (Clock::now() - session.since < patience()) return look_again(session);
      return give_up("what " + session.request.key + " holds could not be read before the run, for " + patience_text() + "; the last answer was " + std::string(name_of(answer.status)) +
                     (answer.why.empty() ? "" : ", " + Value(shortened(answer.why, 100)).to_json()) + " (where there is nothing, it is ok and null)");
    }
    ++session.looked;
    next(session);
  }

  /// Has an operation of the history asked, by a client that is ready.
  void ask(Session& session, ClientRequestLine request, std::size_t key) {
    session.next = std::move(request);
    session.key = key;
    session.since = Clock::now();
    if (session.client) invoke(session);
    else look(session);
  }

  void invoke(Session& session) {
    ClientRequestLine asked = std::move(session.next);
    const auto process = static_cast<std::int64_t>(session.name);
    const std::string op(name_of(asked.kind)), key = name_of_key(session.key);
    if (asked.kind == Kind::cas && asked.call.is_null()) asked.expected = session.seen[session.key];
    Recorder::Members given;
    std::vector<Recorder::Members> transaction;
    if (const Value* const operations = asked.call.member("txn")) {
      for (const Value& operation : *operations->as_array()) transaction.push_back(recorded_members(operation));
    } else if (!asked.call.is_null()) {
      given = recorded_members(asked.call);
      std::erase_if(given, [](const auto& member) { return member.first == "op"; });
    }
    session.operation.emplace(!transaction.empty()      ? recorder_->transaction(process, transaction)
                              : !asked.call.is_null()    ? recorder_->call(process, *asked.call.member("op")->as_string(), std::nullopt, given)
                              : asked.kind == Kind::read ? recorder_->invoke(process, op, key)
                              : asked.kind == Kind::cas  ? recorder_->invoke(process, op, key, recorded(asked.expected), recorded(asked.value))
                                                         : recorder_->invoke(process, op, key, recorded(asked.value)));
    if (session.final) recorder_->mark_final(*session.operation);
    session.answered = false;
    after(session, std::chrono::microseconds(config_.policy.deadline), [this, &session] {
      lost(session, "did not answer within " + std::to_string(config_.policy.deadline / store::kMillisecond) + " ms");
    });
    send(session, std::move(asked));
  }

  void send(Session& session, ClientRequestLine request) {
    request.id = ++session.client->requests;
    request.key = name_of_key(session.key);
    session.request = std::move(request);
    session.waiting = true;
    // A pipe that takes nothing shows in its own way: the client has ended, or does not answer in time.
    (void)session.client->process.send(text_of(session.request));
  }

  void heard(Session& session, const std::string& line) {
    if (!session.waiting) return lost(session, "wrote without being asked: " + Value(line.substr(0, 60)).to_json());
    const Result<ClientAnswerLine, std::string> answer = read_answer(line, session.request);
    // Where nothing is read, a client need not know how; that it answers is all that a look is for then.
    if (!answer && (session.operation || reads_)) return lost(session, "answered what cannot be understood: " + answer.error(), recorder_ == nullptr ? Another::no : Another::yes);
    session.waiting = false;
    ++session.waits;
    if (!std::exchange(session.client->ready, true)) session.client->errors.pass_on();
    answered_ = true;
    listen(session);
    if (!session.operation) return looked(session, answer ? *answer : ClientAnswerLine{});
    record(session, *answer);
    if (answer->status == Status::ok) count_for_closing(session, *answer);
    next(session);
  }

  void record(Session& session, const ClientAnswerLine& answer) {
    const ClientRequestLine& request = session.request;
    switch (answer.status) {
      case Status::fail:
        recorder_->fail(*session.operation);
        ++result_.failed;
        break;
      case Status::unknown:
        recorder_->unknown(*session.operation);
        ++result_.unknown;
        break;
      case Status::ok: {
        std::optional<Recorder::Replica> replica;
        if (answer.node) replica = Recorder::Replica{answer.node->as_int() ? Recorder::Name(*answer.node->as_int()) : Recorder::Name(*answer.node->as_string()), answer.version};
        if (!request.call.is_null()) {
          Recorder::Members members;
          for (const auto& [name, member] : answer.answer) members.emplace_back(name, recorded(member));
          recorder_->ok(*session.operation, members, replica ? &*replica : nullptr);
          if (request.call.member("txn") == nullptr) session.seen[session.key] = last_of(request.call, answer.answer);
          ++result_.ok;
          break;
        }
        std::optional<Recorder::Value> value;
        if (request.kind == Kind::read) value = recorded(answer.value);
        if (request.kind == Kind::cas) value = answer.success;
        if (value && replica) recorder_->ok(*session.operation, *value, *replica);
        else if (value) recorder_->ok(*session.operation, *value);
        else if (replica) recorder_->ok(*session.operation, *replica);
        else recorder_->ok(*session.operation);
        ++result_.ok;
        if (request.kind == Kind::read) session.seen[session.key] = answer.value;
        else if (answer.success) session.seen[session.key] = request.value;
        break;
      }
    }
    session.operation.reset();
    if (answer.status != Status::ok && !answer.why.empty()) note(session, described(request) + ": " + std::string(name_of(answer.status)) + ", " + Value(answer.why.substr(0, 100)).to_json());
  }

  void count_for_closing(Session& session, const ClientAnswerLine& answer) {
    session.answered = true;
    const ClientRequestLine& request = session.request;
    if (!reading_finally_) {
      const bool reads = request.call.is_null() ? request.kind == Kind::read : hooks_.transaction_max > 1 || hooks_.workload->only_reads(request.call);
      if (!reads) closing_.updated(session.key);
    } else if (session.final) {
      closing_.read(session.key, answer.node, Clock::now());
    } else if (request.kind == Kind::dequeue) {
      const Value* const taken = session.seen[session.key].member("result");
      closing_.dequeued(session.key, taken == nullptr ? Value() : *taken, Clock::now());
      if (++drained_ <= writes_ + sessions_.size() * config_.workload.keys) session.closing_tries = 0;  // it may never get empty
    }
  }

  /// An operation with its answer, which stands in "result" wherever the client had it.
  static Value last_of(const Value& call, const Value::Members& answer) {
    Value::Members all;
    const Value::Array& given = std::get<Value::Array>(call.data());
    for (std::size_t i = 0; i + 1 < given.size(); i += 2) {
      if (*given[i].as_string() != "result") all.emplace_back(*given[i].as_string(), given[i + 1]);
    }
    for (const auto& [name, value] : answer) {
      if (name != "result" && name != "value" && name != "success") continue;
      all.emplace_back("result", value);
      break;
    }
    return Value::object(std::move(all));
  }

  enum class Another : std::uint8_t { no, yes };
  /// The client is of no more use, and ends; an operation of its is unknown. Another one takes its place, unless that would not work either.
  void lost(Session& session, const std::string& why, Another another = Another::yes) {
    const std::shared_ptr<Client> client = std::exchange(session.client, nullptr);
    client->process.end();
    (void)client->take_errors();
    if (!std::exchange(session.waiting, false)) {  // the next request starts a client
      if (recorder_ != nullptr) go_on_as_another(session, "the client " + why);
      return;
    }
    ++session.waits;
    if (session.operation) {
      recorder_->unknown(*session.operation);
      ++result_.unknown;
      session.operation.reset();
      go_on_as_another(session, "the client " + why + " (asked: " + described(session.request) + ", now unknown)");
      return next(session);
    }
    const bool worth_it = answered_ && another == Another::yes;
    if (worth_it && Clock::now() - session.since < patience()) return look_again(session);
    client->errors.pass_on();
    give_up((worth_it ? "no new client could be used for " + patience_text() + "; the last one " : "the client cannot be used: it ") + why + " (asked: " + described(session.request) + ")");
  }

  /// What the old client knew is gone.
  void go_on_as_another(Session& session, const std::string& why) {
    note(session, why + "; goes on as session " + std::to_string(next_name_));
    session.name = next_name_++;
    std::fill(session.seen.begin(), session.seen.end(), Value());
  }

  /// Clients whose input is closed end by themselves, or are ended.
  void let_end() {
    const auto end = Clock::now() + kClosingMax;
    for (const std::unique_ptr<Session>& session : sessions_) {
      if (!session->client) continue;
      Client& client = *session->client;
      while (wrong_.empty() && !client.process.ended() && Clock::now() < end) {
        (void)client.take_errors();  // a full pipe would keep it from ending
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
      }
      client.process.end();
      (void)client.take_errors();
    }
  }

  const store::RunConfig& config_;
  const std::string& command_;
  const ClientRunHooks& hooks_;
  Recorder* recorder_ = nullptr;  ///< null before the run
  store::Plan plan_;
  store::Random choices_;         ///< of the workload of an object
  std::int64_t values_ = 0;       ///< given to its operations so far
  std::size_t drained_ = 0;       ///< dequeues that were answered while queues were drained
  ClosingReads closing_;
  FoundBefore found_;
  std::size_t writes_ = 0;
  std::set<std::size_t> written_keys_;
  bool reads_ = false;            ///< whether anything that is asked depends on what keys hold
  asio::io_context io_{1};
  asio::signal_set signals_;
  std::vector<std::unique_ptr<Session>> sessions_;
  std::size_t next_name_ = 0, looks_over_ = 0, plans_over_ = 0, over_ = 0;
  int rounds_ = 0;
  bool reading_finally_ = false;
  bool marks_final_ = false;  ///< whether the closing reads are final: the store has recovered, and they are no transactions
  bool answered_ = false;  ///< any client, anything that could be understood
  std::string wrong_;
  ClientRunResult result_;
  Clock::time_point began_;
};

}  // namespace

store::RunConfig default_client_config() {
  store::RunConfig config;
  config.policy.deadline = 2 * store::kSecond;
  config.liveness = 30 * store::kSecond;
  return config;
}

store::Plan plan_of_clients(const store::RunConfig& config) {
  return config.plan ? *config.plan : draw_plan(config.workload, store::Random(config.seed).fork(2));
}

Result<ClientRunResult, std::string> run_clients(const store::RunConfig& config, const std::string& command, const ClientRunHooks& hooks) {
  try {
    return ClientRun(config, command, hooks).run();
  } catch (const std::system_error& error) {
    ClientRunResult result;
    result.stopped = std::string("the recording cannot be written: ") + error.what();
    return result;
  }
}

}  // namespace clio
