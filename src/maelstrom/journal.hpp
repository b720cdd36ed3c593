#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>

#include "src/maelstrom/test.hpp"

namespace clio::maelstrom {

/// Writes the trace of a run while it happens (docs/formats/trace.md). Nodes are numbers, and the services come after them.
class Journal {
 public:
  /// Without a `file` nothing is written.
  Journal(const Runtime& runtime, const std::filesystem::path& file);

  void named(std::size_t node, std::string_view name);

  /// A message between nodes or services: the `number`-th of its link.
  struct Link {
    std::size_t from = 0, to = 0;
    std::uint64_t number = 0;
  };
  void sent(const Link& link, std::string_view type, std::string_view body);
  void delivered(const Link& link);
  void dropped(const Link& link, std::string_view because);

  /// An operation: its worker, and its place among the invocations of the history, from 0.
  struct Operation {
    std::size_t worker = 0;
    std::uint64_t number = 0;
  };
  void invoked(const Operation& operation, std::string_view text);
  /// `status` is "ok", "fail" or "unknown".
  void completed(const Operation& operation, std::string_view status);
  void asked(const Operation& operation, std::size_t node, std::string_view type, std::string_view body);
  void answered(const Operation& operation, std::size_t node, std::string_view type, std::string_view body);

  void fault(std::string_view text, bool begins);
  void started(std::size_t node);
  /// `how` is empty if the nemesis killed it.
  void stopped(std::size_t node, std::string_view how);
  void logged(std::size_t node, std::string_view line);

  /// False if something could not be written.
  [[nodiscard]] bool finish();

 private:
  template <class... Members>
  void write(std::string_view event, const Members&... members);

  const Runtime& runtime_;
  bool wanted_;
  std::ofstream file_;
  std::string line_;
  std::uint64_t body_bytes_ = 0;
};

}  // namespace clio::maelstrom
