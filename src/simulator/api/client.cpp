// An update is sent at most once, because a rejected one may still take effect. A rejection or a redirect only selects the node of the
// next update. A read has no effect, so it tries each node.
//
// Tested by tests/simulator/api/try_test.py.
#include "src/simulator/api/client.hpp"

#include <istream>
#include <ostream>

#include "adapters/json/shallow_json.hpp"
#include "adapters/text/utf8.hpp"
#include "src/simulator/api/rules.hpp"

namespace clio::api {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t kQuotedMax = 300;

Json failed(const char* status, const std::string& why) { return {{"status", status}, {"why", shortened(why, kQuotedMax)}}; }

class BuiltInClient {
 public:
  BuiltInClient(const Api& api, const std::vector<std::string>& addresses, std::size_t session)
      : api_(api), rules_(api), addresses_(addresses), home_(session % addresses.size()), writer_(home_) {}

  Json answer(const Json& asked) {
    const std::string op = asked.at("op");
    const bool is_known = op == "read" || op == "write" || (op == "cas" && !api_.cas.empty());
    if (op == "ready") has_other_object_ = true;
    if (!is_known || has_other_object_)
      return failed("fail", "the built-in client supports only register operations that have a request template");
    Request request{op == "read" ? Kind::read : op == "write" ? Kind::write : Kind::cas, asked.at("key")};
    for (const auto& [name, number] : {std::pair("value", &request.value), {"expected", &request.expected}}) {
      if (!asked.contains(name)) continue;
      if (!asked[name].is_number_unsigned() || asked[name] == 0 || asked[name] > kValueMax)
        return failed("fail", "the built-in client does not support the " + std::string(name) + " " + asked[name].dump());
      *number = asked[name];
    }
    return carry_out(request);
  }

 private:
  Json carry_out(const Request& request) {
    const bool reads = request.kind == Kind::read;
    // Every second read begins at the session's own node, which faults aim at. The others go round all nodes.
    std::size_t node = !reads ? writer_ : ++reads_ % 2 == 1 ? home_ : (home_ + reads_ / 2) % addresses_.size();
    const auto end = std::chrono::steady_clock::now() + api_.timeout;
    Json answer = failed("fail", "no time is left");
    for (std::size_t tries = 0; tries < addresses_.size(); ++tries) {
      const auto left = std::chrono::floor<std::chrono::milliseconds>(end - std::chrono::steady_clock::now());
      if (left <= api_.timeout / 10) break;
      const auto silence = [&](const Response& so_far) { return rules_.silence_after(request, so_far); };
      const Response response = send_request(api_, request, addresses_[node], left, silence);
      const Json previous = std::exchange(answer, answer_for(request, response, node));
      for (const char* doubt : {"unmatched", "changed_field"}) {
        if (previous.contains(doubt) && !answer.contains("unmatched")) answer[doubt] = previous[doubt];
      }
      const bool is_ok = answer["status"] == "ok";
      const bool is_mismatch = request.kind == Kind::cas && response.has_arrived() && writer_has_served_;  // or it may be
      if (!reads) writer_has_served_ = is_ok || is_mismatch;
      if (is_ok || is_mismatch) break;
      node = reads ? (node + 1) % addresses_.size() : writer_ = successor_of(node, response);
      if (!reads && response.state != Response::State::unsent) break;
    }
    return answer;
  }

  /// A rejection may name the leader by its address.
  [[nodiscard]] std::size_t successor_of(std::size_t node, const Response& rejection) const {
    for (std::size_t other = 0; other < addresses_.size(); ++other) {
      if (other != node && rejection.text.find(addresses_[other]) != std::string::npos) return other;
    }
    return (node + 1) % addresses_.size();
  }

  [[nodiscard]] Json answer_for(const Request& request, const Response& response, std::size_t node) const {
    const Interpretation found = rules_.interpret(request, response);
    const Meaning meaning = found.meaning.value_or(Meaning::unknown);
    Json answer{{"status", "ok"}};
    if (meaning == Meaning::value || meaning == Meaning::missing) answer["value"] = meaning == Meaning::value ? Json(found.value) : Json();
    if (meaning == Meaning::swapped || meaning == Meaning::mismatch) answer["success"] = meaning == Meaning::swapped;
    if (meaning >= Meaning::rejected) {
      // If no rule recognises an empty store, the reads before the run must fail. Clio then assumes that their keys are empty.
      const bool may_be_missing = request.kind == Kind::read && (api_.rules_for(Meaning::missing).empty() || !found.unmatched.empty());
      answer = failed(response.state == Response::State::unsent || may_be_missing ? "fail" : "unknown", response.text);
    }
    if (!found.unmatched.empty()) answer["unmatched"] = shortened(found.unmatched, kQuotedMax);
    if (!found.changed_field.empty()) answer["changed_field"] = shortened(found.changed_field, kQuotedMax);
    if (response.has_arrived() && api_.addresses.empty()) answer["node"] = "n" + std::to_string(node);
    return answer;
  }

  const Api& api_;
  const RuleSet rules_;
  const std::vector<std::string>& addresses_;
  const std::size_t home_;
  std::size_t writer_;  ///< the node of the next update
  std::size_t reads_ = 0;
  bool writer_has_served_ = false, has_other_object_ = false;
};

}  // namespace

void serve_session(const Api& api, const std::vector<std::string>& addresses, std::size_t session, std::istream& in, std::ostream& out) {
  BuiltInClient client(api, addresses, session);
  for (std::string line; std::getline(in, line);) {
    const Json asked = parse_shallow<Json>(line);
    Json answer = client.answer(asked);
    answer["id"] = asked.at("id");
    out << answer.dump() << '\n' << std::flush;
  }
}

}  // namespace clio::api
