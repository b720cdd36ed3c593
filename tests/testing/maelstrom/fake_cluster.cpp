#include "tests/testing/maelstrom/fake_cluster.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "base/json/strict_json.hpp"
#include "src/testing/maelstrom/fields.hpp"

namespace clio::maelstrom::fake {
namespace {

Value parsed_field(const Request& request, const char* name) { return to_value(*parse_json(request.field(name))); }

std::string acknowledgement(const Request& request, const std::string& field = "", const Value& value = {}) {
  return request.reply(R"("type":")" + request.type + "_ok\"" + (field.empty() ? "" : ",\"" + field + "\":" + value.to_json()));
}

}  // namespace

Test test_of(Workload workload, std::size_t nodes, double rate, Micros time_limit) {
  Test test{.bin = "fake", .workload = workload, .nodes = {}, .concurrency = 2 * nodes, .time_limit = time_limit, .rate = rate};
  for (std::size_t node = 0; node < nodes; ++node) test.nodes.push_back("n" + std::to_string(node));
  return test;
}

std::string Request::field(const char* name) const { return std::string(Fields::of(body)->text(name).value_or("")); }

std::string Request::reply(const std::string& members) const { return "{" + members + R"(,"in_reply_to":)" + field("msg_id") + "}"; }

Cluster::Cluster(Test test_to_run, const std::filesystem::path& trace)
    : test(std::move(test_to_run)),
      journal(runtime, trace),
      network(runtime, test, journal, {}),
      workers(Workers::make(runtime, test, network, journal, mistakes)) {
  for (Address node = 0; node < test.nodes.size(); ++node) {
    network.listen(node, [this](const Message& message) {
      const Request& request = requests.emplace_back(Request{runtime.now(), message.to, message.from, message.type, message.body});
      if (!misbehave || !misbehave(request)) send(request, serve(request));
      return true;
    });
  }
}

bool Cluster::run() {
  bool done = false, set_up = false;
  const auto wait = [&] { return !runtime.run_until([&] { return std::exchange(done, false); }); };
  workers->set_up([&](bool answered) {
    done = true;
    set_up = answered;
  });
  if (!wait() || !set_up) return false;
  workers->run_main_phase([&] { done = true; });
  if (!wait()) return false;
  if (!workers->has_final_phase()) return true;
  runtime.run_for(10 * kSecond);
  workers->run_final_phase([&] { done = true; });
  return wait();
}

void Cluster::send(const Request& request, const std::string& body, Micros delay) {
  const Message message{request.node, request.client, Fields::of(body)->string("type").value_or(""), body, requests.size()};
  runtime.at(runtime.now() + delay, [this, message] { network.send(message); });
}

std::string Cluster::serve(const Request& request) {
  const bool reads = request.type == "read", broadcast = test.workload == Workload::broadcast;
  switch (test.workload) {
    case Workload::echo: return acknowledgement(request, "echo", parsed_field(request, "echo"));
    case Workload::unique_ids: return acknowledgement(request, "id", counter_++);
    case Workload::broadcast:
    case Workload::g_set:
      if (reads) return acknowledgement(request, broadcast ? "messages" : "value", elements_);
      if (request.type != "topology") elements_.push_back(parsed_field(request, broadcast ? "message" : "element"));
      return acknowledgement(request);
    case Workload::g_counter:
    case Workload::pn_counter:
      if (reads) return acknowledgement(request, "value", counter_);
      counter_ += std::stoll(request.field("delta"));
      return acknowledgement(request);
    case Workload::lin_kv: return serve_register(request);
    case Workload::txn_list_append:
    case Workload::txn_rw_register: return serve_transaction(request);
    case Workload::kafka: break;
  }
  return serve_kafka(request);
}

std::string Cluster::serve_register(const Request& request) {
  Value& value = registers_[request.field("key")];
  if (request.type != "write" && value.is_null()) return request.reply(R"("type":"error","code":20)");
  if (request.type == "read") return acknowledgement(request, "value", value);
  if (request.type == "cas" && value != parsed_field(request, "from")) return request.reply(R"("type":"error","code":22,"text":"differs")");
  value = parsed_field(request, request.type == "cas" ? "to" : "value");
  return acknowledgement(request);
}

std::string Cluster::serve_transaction(const Request& request) {
  const Value asked = parsed_field(request, "txn");
  Value::Array steps;
  for (const Value& step : *asked.as_array()) {
    Value::Array parts = *step.as_array();
    Value::Array& list = lists_[parts[1].to_json()];
    if (parts[0] != "r") {
      list.push_back(parts[2]);
    } else if (!list.empty()) {
      parts[2] = test.workload == Workload::txn_list_append ? Value(list) : list.back();
    }
    steps.emplace_back(std::move(parts));
  }
  return acknowledgement(request, "txn", steps);
}

std::string Cluster::serve_kafka(const Request& request) {
  if (request.type == "send") {
    Value::Array& log = lists_[*parsed_field(request, "key").as_string()];
    log.push_back(parsed_field(request, "msg"));
    return acknowledgement(request, "offset", static_cast<std::int64_t>(log.size()) - 1);
  }
  Value::Members answer;
  if (request.type == "list_committed_offsets") {
    const Value keys = parsed_field(request, "keys");
    for (const Value& key : *keys.as_array()) {
      if (const auto found = committed_.find(*key.as_string()); found != committed_.end()) answer.emplace_back(*found);
    }
    return acknowledgement(request, "offsets", Value::object(answer));
  }
  parsed_field(request, "offsets").each_member([&](const std::string& key, const Value& offset) {
    if (request.type == "commit_offsets") {
      committed_[key] = std::max(committed_[key], *offset.as_int());
      return;
    }
    const Value::Array& log = lists_[key];
    Value::Array pairs;
    for (auto at = static_cast<std::size_t>(*offset.as_int()); at < log.size() && pairs.size() < poll_size; ++at) {
      pairs.emplace_back(Value::Array{static_cast<std::int64_t>(at), log[at]});
    }
    if (!pairs.empty()) answer.emplace_back(key, std::move(pairs));
  });
  return request.type == "poll" ? acknowledgement(request, "msgs", Value::object(answer)) : acknowledgement(request);
}

std::vector<Event> Cluster::events(const std::string& type) const {
  std::vector<Event> found;
  std::istringstream lines(workers->history());
  for (std::string line; std::getline(lines, line);) {
    const auto field = [&](const std::string& name) {
      const std::size_t begin = line.find(name) + name.size();
      return line.substr(begin, name == ":value " ? line.size() - begin - 1 : line.find(',', begin) - begin);
    };
    if (!type.empty() && field(":type :") != type) continue;
    found.push_back({std::stoll(field(":time ")) / 1000, field(":type :"), field(":process "), field(":f :"), field(":value ")});
  }
  return found;
}

std::string Cluster::reader_error(const ReadOptions& options) const {
  const auto loaded = load_bytes("history.edn", workers->history(), options);
  return loaded ? "" : loaded.error().front().message;
}

}  // namespace clio::maelstrom::fake
