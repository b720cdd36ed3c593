#include "src/testing/maelstrom/clients/client.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "src/support/text/joined.hpp"
#include "src/testing/maelstrom/clients/history_text.hpp"

namespace clio::maelstrom::clients {
namespace {

struct KnownError {
  std::int64_t code;
  std::string_view name;
  bool definite;
};

constexpr KnownError kKnownErrors[] = {{0, "timeout", false},
                                       {1, "node-not-found", true},
                                       {10, "not-supported", true},
                                       {11, "temporarily-unavailable", true},
                                       {12, "malformed-request", true},
                                       {13, "crash", false},
                                       {14, "abort", true},
                                       {20, "key-does-not-exist", true},
                                       {21, "key-already-exists", true},
                                       {22, "precondition-failed", true},
                                       {30, "txn-conflict", true}};

KnownError error_with(std::optional<std::int64_t> code) {
  for (const KnownError& error : kKnownErrors) {
    if (error.code == code) return error;
  }
  return {0, "unknown", false};
}

}  // namespace

std::optional<std::int64_t> code_of_error(std::string_view name) {
  for (const KnownError& error : kKnownErrors) {
    if (error.name == name) return error.code;
  }
  return std::nullopt;
}

void Attendance::report(const Test& test, Mistakes& mistakes) const {
  // A fault can swallow a few requests of a correct node.
  const bool faulty = test.scenario ? !test.scenario->schedule->empty() : !test.nemeses.empty();
  const std::size_t asked_min = faulty ? 5 : 1;
  for (const auto& [node, counts] : counts_) {
    const std::string& name = test.nodes[node];
    for (const auto& [type, count] : counts) {
      if (count.repeated_id && !count.answered_later) mistakes.add(*count.repeated_id);
    }
    const auto explains_it = [&](const Mistake& mistake) {
      return mistake.node == name && (mistake.weight != Mistake::Weight::warning || mistake.kind.ends_with("in-reply-to"));
    };
    if (std::any_of(mistakes.all().begin(), mistakes.all().end(), explains_it)) continue;
    std::vector<std::string> ignored, answered;
    Micros at = 0;
    for (const auto& [type, count] : counts) {
      if (count.answered) answered.emplace_back(type);
      if (count.answered || count.asked < asked_min) continue;
      at = ignored.empty() ? count.first_asked : std::min(at, count.first_asked);
      ignored.push_back(std::string(type) + " (sent " + (count.asked == 1 ? "once" : std::to_string(count.asked) + " times") + ")");
    }
    if (ignored.empty() || (faulty && answered.empty())) continue;
    mistakes.add({.kind = "never-answered",
                  .node = name,
                  .at = at,
                  .text = "never replied to requests of type " + joined(ignored, " or ") + ", although it replied to requests of type " +
                          (answered.empty() ? "init" : joined(answered, ", ")) +
                          "; expected a reply or an error for each request. Does the node handle that message type?"});
  }
}

Client::Client(const Surroundings& surroundings, std::size_t node, std::optional<Micros> timeout)
    : around_(surroundings), node_(node), timeout_(timeout), address_(around_.network.open_client([this](const Message& message) {
        receive(message);
        return true;
      })) {}

void Client::ask(Request request, Then then) {
  request_ = std::move(request);
  then_ = std::move(then);
  Attendance::Count& count = around_.attendance.of(node_, request_.type);
  if (count.asked++ == 0) count.first_asked = around_.runtime.now();
  asked_.push_back({operation_, &count});

  std::string body = R"({"type":")";
  body.append(request_.type).append("\",").append(request_.members).append(request_.members.empty() ? "" : ",");
  body.append(R"("msg_id":)").append(std::to_string(asked_.size())).append("}");
  if (operation_) around_.journal.of_request(Journal::What::asked, *operation_, node_, request_.type, body);
  around_.network.send({.from = address_, .to = node_, .type = std::string(request_.type), .body = std::move(body)});
  if (!timeout_) return;
  deadline_ = around_.runtime.now() + *timeout_;
  if (!watching_) watch_deadline();
}

void Client::watch_deadline() {
  watching_ = true;
  around_.runtime.at(deadline_, [this] {
    watching_ = false;
    if (!then_) return;
    if (around_.runtime.now() < deadline_) {
      watch_deadline();
    } else {
      finish({.kind = Reply::Kind::timeout});
    }
  });
}

void Client::finish(const Reply& reply) {
  if (Attendance::Latest& latest = around_.attendance.latest(node_); operation_ && reply.kind == Reply::Kind::timeout)
    latest.ignored = request_;
  else if (operation_)
    latest = {.answered = request_, .ignored = {}};
  std::exchange(then_, nullptr)(reply);
}

void Client::receive(const Message& message) {
  const Result<Fields, std::string> body = Fields::of(message.body);
  if (!body) return;  // the network carries only objects
  const std::optional<std::int64_t> id = body->integer("in_reply_to");
  if (!id || *id < 1 || *id > std::ssize(asked_)) {
    receive_stray(message, body->text("in_reply_to"));
    return;
  }
  Asked& asked = asked_[static_cast<std::size_t>(*id - 1)];
  if (std::exchange(asked.answered, true)) receive_again(message, *id);
  asked.count->answered = true;
  asked.count->answered_later |= *id > 1;
  if (asked.operation) around_.journal.of_request(Journal::What::answered, *asked.operation, message.writer(), message.type, message.body);
  if (then_ && *id == std::ssize(asked_)) finish(reply_of(message, *body));
}

void Client::receive_stray(const Message& message, std::optional<std::string_view> in_reply_to) {
  // Some nodes gossip to whoever has sent them something. Only what looks like a reply can be a wrong one.
  if (message.type != "error" && !message.type.ends_with("_ok")) return;
  const std::string& name = around_.network.name(address_);
  const std::string sent = "sent " + excerpt(message.type) + " to " + name;
  const std::string expected = then_ ? R"(; expected "in_reply_to": )" + std::to_string(asked_.size()) +
                                           R"(, the "msg_id" of the pending request of type )" + std::string(request_.type)
                                     : R"(; expected "in_reply_to" to be the "msg_id" of the request)";
  if (!in_reply_to) {
    complain(message, "no-in-reply-to", sent + R"( without "in_reply_to")" + expected);
  } else {
    const std::string why = is_integer(*in_reply_to) ? "is not a msg_id that " + name + " sent" : "is not an integer";
    complain(message, "wrong-in-reply-to", sent + R"( with "in_reply_to": )" + excerpt(*in_reply_to) + ", which " + why + expected);
  }
}

void Client::receive_again(const Message& message, std::int64_t in_reply_to) {
  if (!then_ || message.type != std::string(request_.type) + "_ok") return;
  std::optional<Mistake>& repeated = asked_.back().count->repeated_id;
  if (repeated) {
    ++repeated->count;
    return;
  }
  repeated =
      mistake_in(message, "wrong-in-reply-to",
                 "sent " + message.type + " to " + around_.network.name(address_) + R"( with "in_reply_to": )" +
                     std::to_string(in_reply_to) + R"(, but had already replied to that request; expected "in_reply_to": )" +
                     std::to_string(asked_.size()) + R"(, the "msg_id" of the pending request of type )" + std::string(request_.type));
}

Reply Client::reply_of(const Message& message, const Fields& body) {
  Reply reply{.kind = Reply::Kind::ok, .body = message.body, .line = message.line};
  if (message.type == "error") {
    if (const std::optional<std::string_view> code = body.text("code"); !code || !is_integer(*code)) {
      complain(message, "error-without-code",
               "replied to " + std::string(request_.type) + " with an error " +
                   (code ? R"(whose "code" is )" + excerpt(*code) : R"(that has no "code")") +
                   "; expected an integer, such as 11 for temporarily-unavailable or 13 for crash");
    }
    const KnownError error = error_with(body.integer("code"));
    reply.kind = Reply::Kind::error;
    reply.definite = error.definite;
    reply.error = error.name;
    reply.why = "[:" + std::string(error.name) + " " + edn_of(body.text("text").value_or("null")) + "]";
  } else if (std::optional<Mismatch> mismatch = mismatch_of(request_, body)) {
    complain(message, std::move(mismatch->kind), mismatch->text);
    reply.kind = Reply::Kind::malformed;
    reply.why = around_.network.name(message.writer()) + " " + mismatch->text;
  } else {
    reply.value = body.text(request_.reply_field).value_or("null");
  }
  return reply;
}

Mistake Client::mistake_in(const Message& message, std::string kind, const std::string& text) const {
  return {.kind = std::move(kind),
          .node = around_.network.name(message.writer()),
          .at = around_.runtime.now(),
          .line = message.line,
          .text = text + "\n  " + excerpt(message.body)};
}

void Client::complain(const Message& message, std::string kind, const std::string& text) {
  around_.mistakes.add(mistake_in(message, std::move(kind), text));
}

}  // namespace clio::maelstrom::clients
