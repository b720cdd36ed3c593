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

/// Writes the trace of a run while it happens (docs/formats/trace.md). Nodes are numbers, and the services come after them.
class Journal {
 public:
  /// Without a `file` nothing is written.
  Journal(const Runtime& runtime, const std::filesystem::path& file);

  using What = run::TraceEvent::What;
  /// named, started, logged, or stopped, whose text is empty if the nemesis killed the node.
  void of_node(What what, std::size_t node, std::string_view text = {});

  /// A message between nodes or services: the `number`-th of its link.
  struct Link {
    std::size_t from = 0, to = 0;
    std::uint64_t number = 0;
  };
  /// sent with its type and body, delivered, or dropped with the reason.
  void of_link(What what, const Link& link, std::string_view text = {}, std::string_view body = {});

  /// An operation: its worker, and its place among the invocations of the history, from 0.
  struct Operation {
    std::size_t worker = 0;
    std::uint64_t number = 0;
  };
  /// invoked, or completed with "ok", "fail" or "unknown".
  void of_operation(What what, const Operation& operation, std::string_view text);
  /// asked or answered.
  void of_request(What what, const Operation& operation, std::size_t node, std::string_view type, std::string_view body);
  void fault(std::string_view text, std::string_view kind, std::vector<run::Node> nodes);
  void healed(std::string_view text);

  /// False if something could not be written.
  [[nodiscard]] bool finish();

 private:
  void write(run::TraceEvent event, std::string_view body = {});

  const Runtime& runtime_;
  bool wanted_;
  std::ofstream file_;
  std::uint64_t body_bytes_ = 0;
};

}  // namespace clio::maelstrom
