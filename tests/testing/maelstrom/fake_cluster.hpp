#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "adapters/format.hpp"
#include "src/testing/maelstrom/workers.hpp"
#include "tests/testing/maelstrom/fake_runtime.hpp"

namespace clio::maelstrom::fake {

/// Returns a test with `nodes` nodes and two workers per node.
[[nodiscard]] Test test_of(Workload workload, std::size_t nodes, double rate, Micros time_limit);

/// A request as a node received it.
struct Request {
  Micros at = 0;
  std::size_t node = 0;
  Address client = 0;
  std::string type, body;

  /// Returns a field of the body, as JSON.
  [[nodiscard]] std::string field(const char* name) const;
  /// Returns a complete reply body with the JSON fields in `members`: {MEMBERS,"in_reply_to":ID}.
  [[nodiscard]] std::string reply(const std::string& members) const;
};

/// A line of the history.
struct Event {
  Micros at = 0;
  std::string type, process, f;
  std::string rest;  ///< the value and all further fields
};

/// Runs Maelstrom's workers (clients) and fake nodes in one process. All nodes share one state, so they behave correctly unless `misbehave`
/// intercepts a request.
class Cluster {
 public:
  explicit Cluster(Test test_to_run, const std::filesystem::path& trace = {});

  /// Runs the test. Returns false if the setup fails.
  bool run();
  void send(const Request& request, const std::string& body, Micros delay = 0);
  /// Applies a request to the shared state, and returns the correct reply without sending it.
  [[nodiscard]] std::string serve(const Request& request);

  /// Returns the events of this type, or all events if `type` is empty.
  [[nodiscard]] std::vector<Event> events(const std::string& type = "") const;
  /// Returns the error with which Clio's reader rejects the history, or an empty string if it accepts it.
  [[nodiscard]] std::string reader_error(const ReadOptions& options = {}) const;

  Test test;
  FakeRuntime runtime;
  Mistakes mistakes;
  Journal journal;
  Network network;
  std::unique_ptr<Workers> workers;
  std::vector<Request> requests;
  /// A hook that may intercept a request. It returns true if it has handled the request.
  std::function<bool(const Request&)> misbehave;
  std::size_t poll_size = 100;  ///< the maximum number of messages per key in a poll

 private:
  [[nodiscard]] std::string serve_register(const Request& request);
  [[nodiscard]] std::string serve_transaction(const Request& request);
  [[nodiscard]] std::string serve_kafka(const Request& request);

  std::int64_t counter_ = 0;
  Value::Array elements_;
  std::map<std::string, Value> registers_;
  std::map<std::string, Value::Array> lists_;
  std::map<std::string, std::int64_t> committed_;
};

}  // namespace clio::maelstrom::fake
