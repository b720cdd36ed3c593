// Clio's client, and the operator's commands.
#include <poll.h>

#include <map>
#include <string>
#include <vector>

#include "tests/raft/commands.hpp"

namespace raftkv {

namespace {

constexpr Number kAttemptMax = 300, kOperationMax = 1400, kBackoff = 50;

/// Connections to all nodes, of which it asks one.
class Caller {
 public:
  Caller(const Numbers& ports, Number first) : node(first), ports_(ports), links_(ports.size()) {}

  Number node;

  [[nodiscard]] Entry request(Operation operation) { return {0, id_, ++sequence_, operation}; }

  /// Goes on to the leader that an answer has named, or to the next node.
  void turn_to(Number leader) {
    if (leader == kNobody) poll(nullptr, 0, kBackoff);
    node = leader == kNobody ? (node + 1) % static_cast<Number>(ports_.size()) : leader;
  }

  Reader attempt(const Entry& request) {
    Link& link = links_[node];
    if (link.socket < 0) {
      link.socket = dial(ports_[node], 0);
      if (link.socket < 0) return {{kRefused, kNobody}};
      const timeval timeout{0, kAttemptMax * 1000};
      setsockopt(link.socket, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    }
    Numbers message = request.numbers();
    message.insert(message.begin(), {kRequest, ++tag_});
    const std::string bytes = line_of(message);
    const bool sent = send(link.socket, bytes.data(), bytes.size(), MSG_NOSIGNAL) == static_cast<ssize_t>(bytes.size());
    while (sent && read_more(link.socket, link.in)) {
      for (std::string line; take_line(link.in, line);) {
        if (Reader answer{numbers_of(line)}; answer.next() == tag_) return answer;
      }
    }
    if (!sent || errno != EAGAIN) {
      close(link.socket);
      link = {};
    }
    return {{kInDoubt, kNobody}};
  }

 private:
  struct Link {
    int socket = -1;
    std::string in;
  };

  Numbers ports_;
  std::vector<Link> links_;
  Number id_ = random_number(), sequence_ = 0, tag_ = 0;
};

/// A client in Clio's protocol, for registers and for `--object list`. It retries, and follows the leader.
/// One operation in four begins at the session's own node, as that of a new client would.
class Client {
 public:
  Client(Number session, const Numbers& ports) : home_(session % static_cast<Number>(ports.size())), caller_(ports, home_) {}

  void run() {
    std::string input, line;
    do {
      while (take_line(input, line)) write_all(STDOUT_FILENO, "{\"id\":" + field(line, "id") + "," + carry_out(line) + "}\n");
    } while (read_more(STDIN_FILENO, input));
  }

 private:
  static std::string field(const std::string& json, const std::string& name) {
    const std::size_t at = json.find("\"" + name + "\":");
    if (at == std::string::npos) return "";
    const std::size_t begin = at + name.size() + 3;
    return json.substr(begin, json.find_first_of(",}", begin) - begin);
  }

  std::string carry_out(const std::string& json) {
    static const std::map<std::string, Operation> kNames{
        {"\"read\"", kRead}, {"\"write\"", kWrite}, {"\"cas\"", kCas}, {"\"append\"", kAppend}};
    const auto name = kNames.find(field(json, "op"));
    if (name == kNames.end()) {
      lists_ = true;  // only runs with --object ask "ready"
      return R"("status":"ok")";
    }
    Entry request = caller_.request(name->second);
    request.expected = std::atoll(field(json, "expected").c_str());
    request.value = std::atoll(field(json, "value").c_str());
    for (const char letter : field(json, "key")) request.key = mixed(request.key, letter);

    if (random_number() % 4 == 0) caller_.node = home_;
    bool in_doubt = false;
    for (const Number end = now() + kOperationMax; now() < end;) {
      Reader answer = caller_.attempt(request);
      const Number status = answer.next();
      if (status == kDone) return outcome_of(request, answer);
      in_doubt = in_doubt || status == kInDoubt;
      caller_.turn_to(answer.next());
    }
    return in_doubt && request.operation != kRead ? R"("status":"unknown","why":"no answer")" : R"("status":"fail","why":"no leader")";
  }

  [[nodiscard]] std::string outcome_of(const Entry& request, Reader& answer) const {
    std::string ok = R"("status":"ok")";
    if (request.operation == kCas) return ok + (answer.next() != 0 ? R"(,"success":true)" : R"(,"success":false)");
    if (request.operation != kRead) return ok;
    std::string values;
    while (!answer.done()) (values += values.empty() ? "" : ",") += std::to_string(answer.next());
    return ok + R"(,"value":)" + (lists_ ? "[" + values + "]" : values.empty() ? "null" : values);
  }

  Number home_;
  Caller caller_;
  bool lists_ = false;
};

}  // namespace

void run_client(Number session, const Numbers& ports) { Client(session, ports).run(); }

Outcome operate(const Numbers& ports, Number first, Operation operation, Name name) {
  Caller caller(ports, first);
  Entry request = caller.request(operation);
  request.key = name.node, request.expected = name.life, request.value = kNobody;  // which a leader refuses, and corrects
  bool in_doubt = false;
  for (const Number end = now() + kOperationMax; now() < end;) {
    Reader answer = caller.attempt(request);
    const Number status = answer.next(), said = answer.next(), changes = answer.next();
    if (status == kDone && operation == kListMembers) say("%s", Members{0, said}.text().c_str());
    if (status == kDone) return kSucceeded;
    if (status == kInDoubt && request.is_change() && request.value != kNobody) return kUnknown;
    in_doubt = in_doubt || (status == kInDoubt && operation == kFinalize);
    const bool leads = status == kRefused && said == caller.node;
    if (leads && request.value == changes) poll(nullptr, 0, kBackoff);
    request.value = leads ? changes : kNobody;
    caller.turn_to(said);
  }
  return in_doubt ? kUnknown : kFailed;
}

}  // namespace raftkv
