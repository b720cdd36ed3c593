#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>

#include "src/simulator/run/trace.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom {

/// Writes the trace while a run is in progress (docs/formats/trace.md). Nodes are identified by index. Maelstrom's built-in services, such
/// as lin-kv, are numbered after the nodes.
class Journal {
 public:
  /// If `file` is an empty path, nothing is written.
  Journal(const Runtime& runtime, const std::filesystem::path& file);

  using What = run::TraceEvent::What;
  /// Records a `named`, `started`, `logged` or `stopped` event. `text` is the node's name for `named`, and the log line for `logged`. For
  /// `stopped`, it says how the node exited, and is empty if the nemesis killed the node.
  void of_node(What what, std::size_t node, std::string_view text = {});

  /// Identifies a message between nodes or services by its link (sender and receiver) and its sequence number on that link.
  struct Link {
    std::size_t from = 0, to = 0;
    std::uint64_t number = 0;
  };
  /// Records a `sent`, `delivered` or `dropped` event. `text` is the message's type for `sent`, and the reason for `dropped`.
  void of_link(What what, const Link& link, std::string_view text = {}, std::string_view body = {});

  /// Identifies an operation by its worker and its index among the history's invocations, from 0.
  struct Operation {
    std::size_t worker = 0;
    std::uint64_t number = 0;
  };
  /// Records an `invoked` or `completed` event. For a `completed` event, pass the outcome as `text`: "ok", "fail" or "unknown".
  void of_operation(What what, const Operation& operation, std::string_view text);
  /// Records a client's request (the event `asked`) or a node's reply (the event `answered`).
  void of_request(What what, const Operation& operation, std::size_t node, std::string_view type, std::string_view body);
  void fault(std::string_view text, std::string_view kind, std::vector<run::Node> nodes);
  void healed(std::string_view text);

  /// Flushes the file. Returns false if any write failed.
  [[nodiscard]] bool finish();

 private:
  void write(run::TraceEvent event, std::string_view body = {});

  const Runtime& runtime_;
  bool wanted_;
  std::ofstream file_;
  std::uint64_t body_bytes_ = 0;
};

}  // namespace clio::maelstrom
