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

/// A test of so many nodes, with two workers each.
[[nodiscard]] Test test_of(Workload workload, std::size_t nodes, double rate, Micros time_limit);

/// A request as a node got it.
struct Request {
  Micros at = 0;
  std::size_t node = 0;
  Address client = 0;
  std::string type, body;

  /// As JSON.
  [[nodiscard]] std::string field(const char* name) const;
  /// A whole body: {MEMBERS,"in_reply_to":ID}.
  [[nodiscard]] std::string reply(const std::string& members) const;
};

/// A line of the history.
struct Event {
  Micros at = 0;
  std::string type, process, f;
  std::string rest;  ///< the value and all further fields
};

/// Workers and nodes in one process. The nodes share their state, so they are correct unless `misbehave` answers for them.
class Cluster {
 public:
  explicit Cluster(Test test_to_run, const std::filesystem::path& trace = {});

  /// False if the set-up fails.
  bool run();
  void send(const Request& request, const std::string& body, Micros delay = 0);
  /// Serves a request, and returns the correct reply.
  [[nodiscard]] std::string serve(const Request& request);

  /// Of one type, or all.
  [[nodiscard]] std::vector<Event> events(const std::string& type = "") const;
  /// Why Clio's reader refuses the history; empty if it reads it.
  [[nodiscard]] std::string reader_error(const ReadOptions& options = {}) const;

  Test test;
  FakeRuntime runtime;
  Mistakes mistakes;
  Journal journal;
  Network network;
  std::unique_ptr<Workers> workers;
  std::vector<Request> requests;
  /// True if it has dealt with the request.
  std::function<bool(const Request&)> misbehave;
  std::size_t poll_size = 100;  ///< messages of each key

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
