// Tested by tests/testing/maelstrom/run_test.cpp.

#include "src/testing/maelstrom/node.hpp"

#include <filesystem>
#include <ostream>
#include <utility>

#include "base/text/shell_word.hpp"
#include "src/support/text/joined.hpp"
#include "src/testing/maelstrom/fields.hpp"
#include "src/testing/maelstrom/output_line.hpp"

namespace clio::maelstrom {
namespace {

constexpr Micros kInitLimit = 10 * kSecond;
constexpr std::size_t kOutputLineBytesMax = std::size_t{64} << 20;

std::filesystem::path log_file_of(const Outputs& outputs, const std::string& node) {
  return outputs.folder.empty() ? std::filesystem::path() : outputs.folder / "node-logs" / (node + ".log");
}

}  // namespace

Node::Node(const Surroundings& surroundings, Address address)
    : around_(surroundings),
      address_(address),
      log_(log_file_of(surroundings.outputs, name()),
           [this](const std::string& line) {
             around_.journal.of_node(Journal::What::logged, address_, line);
             if (around_.outputs.log_stderr != nullptr) *around_.outputs.log_stderr << name() << " stderr: " << line << '\n';
           }),
      init_alarm_(surroundings.runtime) {
  around_.network.listen(address_, [this](const Message& message) { return receive(message); });
}

/// A program below the working folder is named from there, because the simulator hides where that folder is.
std::string Node::command_line() const {
  namespace fs = std::filesystem;
  const fs::path program = fs::weakly_canonical(fs::absolute(around_.test.bin));
  const fs::path below = program.lexically_relative(fs::current_path());
  const bool inside = !below.empty() && *below.begin() != "..";
  std::string line = "set -- " + (inside ? "\"$PWD\"/" + shell_quoted(below.string()) : shell_quoted(program.string()));
  for (const std::string& argument : around_.test.arguments) line += " " + shell_quoted(argument);
  const std::string folder = around_.runtime.seen_folder() + "/n" + std::to_string(address_);
  return line + " && export TMPDIR=" + shell_quoted(folder) + R"( && cd "$TMPDIR" && exec "$@")";
}

std::optional<std::string> Node::start(std::function<void()> initialized) {
  if (++lives_ > 1) log_.mark("started again");
  log_.begin_life();
  Result<std::unique_ptr<Runtime::Program>, std::string> started =
      around_.runtime.start({.name = "node " + name(),
                             .line = command_line(),
                             .inherits_all = true,
                             .node = address_,
                             .output = [this](std::string_view bytes) { take_output(bytes); },
                             .errors = [this](std::string_view bytes) { log_.take(bytes, around_.runtime.now()); },
                             .ended = [this](const run::Ending& how) { ended(how); },
                             .signalled = [this](const tracer::DeadlySignal& signal) { log_.take(signal, around_.runtime.now()); }});
  if (!started) return started.error();
  program_ = std::move(started).value();
  if (paused_) around_.runtime.set_paused(address_, true);
  holding_ = true;
  around_.journal.of_node(Journal::What::started, address_);
  ask_init(std::move(initialized));
  return std::nullopt;
}

void Node::ask_init(std::function<void()> initialized) {
  init_ = Init::asked;
  awake_since_ = around_.runtime.now();
  init_client_ = around_.network.open_client([this, initialized = std::move(initialized)](const Message& reply) {
    if (reply.to == init_client_ && initializing()) take_init_reply(reply, initialized);
    return true;
  });
  const std::string all = joined(around_.test.nodes, ",", string_literal);
  around_.network.send({.from = init_client_,
                        .to = address_,
                        .type = "init",
                        .body = R"({"type":"init","node_id":)" + string_literal(name()) + R"(,"node_ids":[)" + all + R"(],"msg_id":1})"});
  await_init();
}

void Node::await_init() {
  init_alarm_.after(kInitLimit, [this] {
    // A restarted node may wait for a peer that is down or cut off.
    if (paused_ || (lives_ > 1 && wrote_to_peer_)) return await_init();
    init_ = Init::overdue;
  });
}

void Node::take_init_reply(const Message& reply, const std::function<void()>& initialized) {
  const Fields body = Fields::of(reply.body).value();
  const std::string quote = "\n  " + excerpt(reply.body);
  if (body.integer("in_reply_to") != 1) {
    const std::optional<std::string_view> found = body.text("in_reply_to");
    wrong_init_reply_ = {.kind = "wrong-in-reply-to",
                         .weight = Mistake::Weight::crash,
                         .line = reply.line,
                         .text = "answered init " + (found ? "with in_reply_to " + excerpt(*found) : "without in_reply_to") +
                                 "; expected \"in_reply_to\": 1 in the body, the msg_id of the request." + quote};
    return;
  }
  init_alarm_.cancel();
  init_ = reply.type == "init_ok" ? Init::answered : Init::refused;
  if (init_ == Init::answered) return initialized();
  note({.kind = "init-failed",
        .weight = Mistake::Weight::crash,
        .line = reply.line,
        .text = "answered init " + (reply.type.empty() ? "without a type" : "with the type " + string_literal(excerpt(reply.type))) +
                "; expected \"type\": \"init_ok\"." + quote});
}

bool Node::receive(const Message& message) {
  if (!running() || probing_ || init_ == Init::overdue || init_ == Init::refused) return false;
  const bool of_client = around_.network.is_client(message.from) && !message.forwarder;
  if (of_client && message.type == "init" && message.from != init_client_) return false;  // it was for an earlier life
  const bool greets = of_client && (message.type == "init" || (message.type == "topology" && initialized()));
  const bool awaited =
      around_.network.is_node(message.from) ? wrote_to_peer_ : wrote_to_service_ && !around_.network.is_client(message.from);
  if (holding_ && !greets && !awaited) {
    held_.push_back(message);
    return true;
  }
  if (of_client && !silent_since_) silent_since_ = around_.runtime.now();
  if (of_client && !greets && lives_ > 1) asked_after_restart_ = true;
  if (!message.type.ends_with("_ok")) {
    Requests& requests = requests_[message.type];
    if (of_client) requests.client = message.from;
    requests.from_others |= !of_client;
  }
  return program_->send(around_.network.envelope(message) + '\n');
}

void Node::release() {
  holding_ = false;
  for (const Message& message : std::exchange(held_, {})) receive(message);
}

void Node::take_output(std::string_view bytes) {
  constexpr run::Time kDyingTakes = 100 * run::kMillisecond;  // other threads may still send meanwhile
  log_.last_words().survived(around_.runtime.now() - kDyingTakes);
  for (std::size_t end = bytes.find('\n'); end != std::string_view::npos; end = bytes.find('\n')) {
    take_line(unfinished_.empty() ? bytes.substr(0, end) : std::string_view(unfinished_.append(bytes.substr(0, end))));
    unfinished_.clear();
    bytes.remove_prefix(end + 1);
  }
  unfinished_ += bytes;
  if (unfinished_.size() <= kOutputLineBytesMax) return;
  note({.kind = "line-too-long",
        .weight = Mistake::Weight::invalid,
        .line = lines_ + 1,
        .text = "wrote more than 64 MiB without a newline; expected a newline after each message.\n  " + excerpt(unfinished_)});
  unfinished_.clear();
}

void Node::take_line(std::string_view line) {
  ++lines_;
  silent_since_.reset();
  Result<Message, Mistake> read = message_in(line, address_, around_.network);
  if (probing_) {
    if (unflushed_ || !read || !around_.network.is_client(read.value().to) || read.value().type == "error") return;
    unflushed_ = true;
    return note({.kind = "unflushed",
                 .weight = init_ == Init::answered ? Mistake::Weight::warning : Mistake::Weight::crash,
                 .line = lines_,
                 .text = "wrote a reply that appeared only after its input was closed; expected the reply immediately. Flush standard "
                         "output after each message, and read the input line by line.\n  " +
                         excerpt(line)});
  }
  if (!read) {
    Mistake mistake = read.error();
    mistake.line = lines_;
    return note(std::move(mistake));
  }
  Message message = std::move(read).value();
  message.line = lines_;
  check_destination(message, line);
  if (holding_ && !around_.network.is_client(message.to)) {
    (around_.network.is_node(message.to) ? wrote_to_peer_ : wrote_to_service_) = true;
    for (const Message& waiting : std::exchange(held_, {})) receive(waiting);
  }
  around_.network.send(std::move(message));
}

/// Nodes may send each other anything. So a reply is misdirected only if just clients ask for it, and none ever gets it.
void Node::check_destination(const Message& message, std::string_view line) {
  if (!message.type.ends_with("_ok")) return;
  const auto asked = requests_.find(message.type.substr(0, message.type.rfind('_')));
  if (asked == requests_.end() || !asked->second.client) return;
  Requests& requests = asked->second;
  const Address client = *requests.client;
  const auto mistake = [&](Mistake::Weight weight) {
    return Mistake{.kind = "wrong-dest",
                   .weight = weight,
                   .line = lines_,
                   .text = "sent " + excerpt(message.type) + " to " + around_.network.name(message.to) +
                           (message.to == address_ ? ", which is itself" : "") + R"(; expected "dest": )" +
                           string_literal(around_.network.name(client)) + ", the \"src\" of the request.\n  " + excerpt(line)};
  };
  if (asked->first == "init") {
    if (message.to != client && !wrong_init_reply_) wrong_init_reply_ = mistake(Mistake::Weight::crash);
  } else if (around_.network.is_client(message.to)) {
    requests.answered = true;
  } else if (!requests.misdirected) {
    requests.misdirected = mistake(Mistake::Weight::warning);
  }
}

void Node::ended(const run::Ending& ending) {
  if (probing_) return program_.reset();
  if (wrong_init_reply_ && init_ != Init::answered) note(*wrong_init_reply_);  // it may have choked on its own reply
  const std::string how = ending.text();
  // Each message makes the simulator forget the earlier refusals. So those of a runtime's start count only until the first one after init.
  if (initialized() && requests_.size() > 1 && program_->stops_at_refusal()) {
    log_.mark(how);
    return forget_life();
  }
  const std::optional<CrashReason> reason = log_.last_words().reason(ending, around_.runtime.now());
  const std::string errors = reason && !reason->lines.empty()
                                 ? "\nIts standard error says why:" + around_.runtime.with_real_paths(log_.lines_of(reason))
                                 : last_errors();
  const std::optional<CrashReason> report = log_.last_words().report();
  note({.kind = "exited",
        .weight = Mistake::Weight::crash,
        .text = how + (lines_ == 0 ? " before it wrote a line" : " after line " + std::to_string(lines_) + " of its output") +
                "; expected it to run until the test ends." +
                (ending.has_status(0) ? " A node must keep reading its input in a loop." : "") +
                (errors.empty() ? " It wrote nothing to standard error." : errors),
        .ending = ending,
        .reason = reason ? reason->code() : "",
        .last_words = report                                     ? report->text()
                      : ending.kind == run::Ending::Kind::exited ? log_.last_line()
                                                                 : "",
        .fatal_line = reason ? reason->fatal_line() : "",
        .frames = reason ? reason->frames : std::vector<run::Frame>(),
        .crash_report_line = reason ? reason->whole_line() : ""});
  around_.journal.of_node(Journal::What::stopped, address_, how);
  log_.mark(how);
  forget_life();
}

void Node::kill(const std::string& why) {
  if (!running()) return;
  program_->kill();
  if (init_ == Init::overdue) note_unanswered_init();
  around_.journal.of_node(Journal::What::stopped, address_, "");
  log_.mark(why);
  forget_life();
}

void Node::forget_life() {
  program_.reset();
  init_alarm_.cancel();
  init_ = Init::asked;
  wrong_init_reply_.reset();
  held_.clear();
  wrote_to_peer_ = wrote_to_service_ = false;
  unfinished_.clear();
  silent_since_.reset();
}

void Node::set_paused(bool paused) {
  paused_ = paused;
  around_.runtime.set_paused(address_, paused);
  awake_since_ = around_.runtime.now();
  silent_since_.reset();
  if (initializing()) await_init();
}

bool Node::probe() {
  if (!running() || paused_ || !silent_since_ || around_.runtime.now() - *silent_since_ < kSecond) return false;
  probing_ = true;
  program_->close_input();
  return true;
}

void Node::finish() {
  const bool stuck = lives_ > 1 && holding_ && !paused_ && (running() || probing_) && init_ != Init::refused &&
                     around_.runtime.now() - awake_since_ >= kInitLimit;
  if (program_) program_->kill();
  const bool overdue = init_ == Init::overdue;
  if (!unflushed_ && !unfinished_.empty() && silent_since_ && around_.runtime.now() - *silent_since_ >= kSecond) {
    note({.kind = "no-newline",
          .weight = overdue ? Mistake::Weight::crash : Mistake::Weight::warning,
          .line = lines_ + 1,
          .text = "did not end its line; expected a newline after each message, and then a flush.\n  " + excerpt(unfinished_)});
  } else if (overdue && !unflushed_) {
    note_unanswered_init();
  } else if (stuck && !unflushed_) {
    note({.kind = "not-back",
          .text = std::string("was restarted, but had not replied to the ") + (init_ == Init::asked ? "init" : "topology") +
                  " request when the run ended at least 10 s later. Clients therefore sent it no requests after the restart." +
                  (init_ == Init::asked ? " The node had sent a message to a peer, and may have been waiting for that peer." : "") +
                  last_errors()});
  }
  for (const auto& [type, requests] : requests_) {
    if (requests.misdirected && !requests.answered && !requests.from_others) note(*requests.misdirected);
  }
  log_.end();
  forget_life();
}

void Node::note_unanswered_init() {
  if (wrong_init_reply_) return note(*wrong_init_reply_);
  note({.kind = "init-failed",
        .weight = Mistake::Weight::crash,
        .text = std::string("did not answer init within 10 s") + (lives_ > 1 ? " of a restart" : "") +
                R"(; expected a line with the body {"type": "init_ok", "in_reply_to": 1}.)" +
                (lines_ == 0 ? " Nothing came from its standard output: flush it after each message." : "") + last_errors()});
}

std::string Node::last_errors() const {
  const std::string lines = around_.runtime.with_real_paths(log_.last_lines());
  return lines.empty() ? "" : "\nIts standard error ends with:" + lines;
}

void Node::note(Mistake mistake) {
  mistake.node = name();
  mistake.at = around_.runtime.now();
  around_.mistakes.add(std::move(mistake));
}

}  // namespace clio::maelstrom
