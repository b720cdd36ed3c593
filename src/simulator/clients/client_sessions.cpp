// Tested by tests/store/client_run_test.cpp and client_plan_test.cpp.
#include "src/simulator/clients/client_sessions.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "base/text/utf8.hpp"
#include "src/simulator/run/finding.hpp"
#include "src/simulator/scenario/time_units.hpp"

namespace clio {
namespace {

/// The client's last request and answer, each on a line of its own.
std::string exchange_of(const SessionClient& client) {
  constexpr std::size_t kShownMax = 300;
  const std::string request = text_of(client.request());
  return "\n  request:  " + shortened(request.substr(0, request.size() - 1), kShownMax) +
         "\n  response: " + shortened(client.answered(), kShownMax);
}

void note_long_response(const SessionClient::Reply& reply, std::vector<Warning>& remarks) {
  if (std::ranges::count(remarks, run::kLongResponse, &Warning::code) > 0) return;
  if (!reply && reply.error().is_too_long)
    remarks.push_back({run::kLongResponse, "a client " + reply.error().why + ", which is Clio's limit"});
  if (reply && reply->changed_field == run::kTooLong) {
    remarks.push_back({run::kLongResponse,
                       "a response was larger than 16 KiB, which is the limit of Clio's built-in client. Make the responses smaller, or "
                       "write a client (docs/own-server.md). If "
                       "such a response guarantees nothing, pass --unknown '" +
                           reply->unmatched + "' to clio try, or add that text to \"unknown\" in the gate"});
  }
}

}  // namespace

ClientSessions::ClientSessions(Runtime& runtime, const run::Scenario& config, const std::string& command, const ClientRunHooks& hooks,
                               ClientRunResult& result, SessionClient::Accepts probes)
    : runtime_(runtime),
      config_(config),
      command_(command),
      hooks_(hooks),
      result_(result),
      probes_(probes),
      answer_check_(hooks.script, hooks.built_in) {
  for (std::size_t place = 0; place < config.workload.sessions; ++place) sessions_.push_back(new_session(place));
}

std::unique_ptr<ClientSessions::Session> ClientSessions::new_session(std::size_t place) {
  const auto lost_while_idle = [this, place](const std::string& why) {
    if (recording_) rename(place, why);
  };
  return std::unique_ptr<Session>(new Session{.client = SessionClient(runtime_, hooks_.said, lost_while_idle),
                                              .alarm = Alarm(runtime_),
                                              .place = place,
                                              .name = new_name(),
                                              .seen = std::vector<Value>(config_.workload.keys + 1)});
}

void ClientSessions::replace_client(std::size_t place) {
  const std::size_t old = name(place);
  while (next_name_ % config_.nodes != old % config_.nodes || (hooks_.homes_of && hooks_.homes_of(next_name_) != homes(place)))
    ++next_name_;
  replaced_.push_back(std::exchange(sessions_[place], new_session(place)));
  replaced_.back()->client.dismiss();
}

std::optional<std::size_t> ClientSessions::key_named(const Value& name) const {
  const std::string* const text = name.as_string();
  const std::size_t digits = hooks_.key_prefix.size() + 1;
  std::size_t key = 0;
  if (text == nullptr || text->size() <= digits) return std::nullopt;
  std::from_chars(text->data() + digits, text->data() + text->size(), key);
  const bool is_its = config_.workload.scans ? text->starts_with(name_of_key(key)) : name_of_key(key) == *text;
  return key < config_.workload.keys && is_its ? std::optional(key) : std::nullopt;
}

bool ClientSessions::start_client(Session& session) {
  const std::string name = std::to_string(session.name);
  Runtime::Command command{.name = "client of session " + name,
                           .line = hooks_.command_of ? hooks_.command_of(session.name) : command_,
                           .environment = {{"CLIO_SESSION", name}, {"CLIO_SEED", std::to_string(config_.seed_of_start())}},
                           .beside = session.name % config_.nodes};
  if (hooks_.exchanges) command.exchanges = std::bind_front(hooks_.exchanges, session.place);
  command.environment.insert(command.environment.end(), hooks_.environment.begin(), hooks_.environment.end());
  if (hooks_.prepare) hooks_.prepare(command);
  const std::optional<std::string> refused = session.client.start(std::move(command));
  if (refused)
    give_up("cannot start a client: " + *refused);
  else
    ++result_.processes;
  return !refused;
}

void ClientSessions::probe(std::size_t place, std::size_t key, run::Time since, std::function<void(const ClientAnswerLine&)> then) {
  Session& session = *sessions_[place];
  if (failure_ || (!session.client.running() && !start_client(session))) return;
  ClientRequestLine request{.kind = Kind::read, .key = name_of_key(key)};
  if (hooks_.workload != nullptr) request.kind = Kind::call, request.call = Value::object({{"op", "ready"}});
  const auto replied = [this, &session, place, key, since, then = std::move(then)](const SessionClient::Reply& reply) {
    if (reply) {
      some_client_answered_ = true;
      if (reply->status == Status::ok) session.seen[key] = reply->value;
      return then(*reply);
    }
    // Other sessions may have got in at other servers, but this one would be turned away again.
    if (hooks_.of_system && !recording_ && reply.error().ending && reply.error().ending->has_status(2)) {
      if (!failure_) session.client.show_errors();
      return give_up("the run cannot begin because of the client's error shown above");
    }
    // If no client has ever answered, or one misunderstands the protocol from the start, a new one would do no better.
    const bool worth_another = some_client_answered_ && (recording_ || reply.error().garbled.empty());
    const run::Time from = hooks_.had_round && hooks_.had_round(since) ? now() : since;
    if (worth_another && now() - from < config_.liveness)
      return session.alarm.after(kRetryAfter, [this, place, key, from, then] { probe(place, key, from, then); });
    if (!failure_) session.client.show_errors();
    const std::string waited = milliseconds_text(config_.liveness);
    const bool never_spoke = !some_client_answered_ && reply.error().late;
    give_up(
        (worth_another ? "could not start a working client within " + waited + "; the last client " : "the client cannot be used: it ") +
        reply.error().why + " (request: " + described(session.client.request()) + ")" +
        (never_spoke ? "; check that the client ends each response with a line break and flushes its output" : ""));
  };
  request.id = hooks_.shares_ids ? ++last_shared_id_ : 0;
  session.client.ask(std::move(request), config_.liveness, probes_, replied);
}

void ClientSessions::when_ready(std::size_t place, std::size_t key, std::function<void()> then) {
  if (sessions_[place]->client.running()) return then();
  probe(place, key, now(), [then = std::move(then)](const ClientAnswerLine&) { then(); });
}

void ClientSessions::ask(std::size_t place, ClientRequestLine request,
                         std::function<void(const ClientRequestLine&, const ClientAnswerLine&)> then) {
  SessionClient& client = sessions_[place]->client;
  const auto replied = [this, place, &client, then = std::move(then)](const SessionClient::Reply& reply) {
    const ClientRequestLine& asked = client.request();
    runtime_.operation_ended();
    note_long_response(reply, result_.remarks);
    if (reply && !reply->unmatched.empty()) result_.coverage.count_unmatched(reply->unmatched);
    if (reply && !reply->changed_field.empty() && result_.coverage.changed_fields.empty())
      result_.coverage.changed_fields.emplace(reply->changed_field, reply->unmatched);
    if (history_is_over_) return then(asked, reply ? *reply : ClientAnswerLine{.why = "the client " + reply.error().why});
    if (!reply) {
      if (!reply.error().garbled.empty()) note_garbled(client, reply.error().garbled);
      if (reply.error().ending) result_.coverage.count_unusable("the client " + reply.error().why);
      count_reason(Status::unknown, "the client " + reply.error().why);
      rename(place, reply.error().why + " (request: " + described(asked) + ", outcome unknown)");
      return then(asked, ClientAnswerLine{});
    }
    if (reply->status != Status::ok) note_failure(place, asked, *reply);
    if (reply->ends_session) rename(place, "left a node that rejects its requests");
    if (const std::string objection = reply->status == Status::ok ? answer_check_.objection(asked, *reply) : ""; !objection.empty()) {
      result_.misanswered = result_.misanswered || !failure_;
      give_up("the client's response cannot be checked: " + objection + exchange_of(client));
      return then(asked, ClientAnswerLine{});
    }
    then(asked, *reply);
  };
  request.id = hooks_.shares_ids ? ++last_shared_id_ : 0;
  client.ask(std::move(request), config_.deadline, SessionClient::Accepts::answers, replied);
}

void ClientSessions::note_failure(std::size_t place, const ClientRequestLine& request, const ClientAnswerLine& answer) {
  count_reason(answer.status, answer.why.empty() ? "the client gave no \"why\"" : answer.why);
  if (answer.why.empty()) return;
  const std::string reason = std::string(name_of(answer.status)) + ", " + Value(shortened(answer.why, 100)).to_json();
  // Where Clio breaks the servers, many operations fail for one reason.
  if (hooks_.healed && (result_.notes.size() == ClientRunResult::kNotesMax || !noted_reasons_.insert(reason).second))
    ++result_.notes_left_out;
  else
    note(place, described(request) + ": " + reason);
}

void ClientSessions::note_garbled(const SessionClient& client, const std::string& why) {
  constexpr std::size_t kToldMax = 3;
  run::Coverage& coverage = result_.coverage;
  if (hooks_.warned && coverage.unusable_answers.size() < kToldMax && !coverage.unusable_answers.contains(why))
    hooks_.warned(
        {"unusable-answers", "an operation's outcome is unknown, because the client's response is invalid: " + why + exchange_of(client)});
  coverage.count_unusable(why);
  coverage.unusable_ok += claims_success(client.answered()) ? 1 : 0;
}

void ClientSessions::count_reason(Status status, const std::string& why) {
  const std::string reason = std::string(name_of(status)) + ": " + why.substr(0, ClientErrors::kLineMax);
  if (result_.reasons.size() < ClientRunResult::kReasonsMax || result_.reasons.contains(reason)) ++result_.reasons[reason];
}

void ClientSessions::rename(std::size_t place, const std::string& why) {
  Session& session = *sessions_[place];
  const std::size_t name = new_name();
  note(place, "the client " + why + "; continuing as session " + std::to_string(name));
  session.name = name;
  std::ranges::fill(session.seen, Value());
}

void ClientSessions::end(run::Time grace) {
  for (const std::unique_ptr<Session>& session : sessions_) {
    session->alarm.cancel();
    session->client.dismiss();
  }
  bool late = grace == 0;
  Alarm timeout(runtime_);
  timeout.after(grace, [&late] { late = true; });
  const auto runs = [](const std::unique_ptr<Session>& session) { return session->client.running(); };
  // The history is complete, so it does not matter if the runtime stops now.
  (void)runtime_.run_until([&] { return late || std::ranges::none_of(sessions_, runs); });
  for (const std::unique_ptr<Session>& session : sessions_) session->client.kill();
}

void ClientSessions::note(std::string text) {
  if (result_.notes.size() < ClientRunResult::kNotesMax)
    result_.notes.push_back(std::move(text));
  else
    ++result_.notes_left_out;
}

void ClientSessions::give_up(std::string why) {
  if (!failure_) failure_ = std::move(why);
}

}  // namespace clio
