#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "src/testing/maelstrom/fields.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom::clients {

/// A JSON value as EDN that Clio reads. Numbers keep their digits. Maps are sorted, and of a name that stands twice the last counts.
/// Precondition: `json` is one well-formed value.
[[nodiscard]] std::string edn_of(std::string_view json);
/// The same for a list of micro-operations, whose functions become keywords: [[:r 1 nil]]. Null is the empty list.
[[nodiscard]] std::string edn_of_steps(std::string_view json);

/// history.edn, with one event a line.
class HistoryText {
 public:
  struct Event {
    Micros at = 0;
    std::string_view type, f;         ///< names of keywords
    std::string_view process, value;  ///< EDN
    std::string_view more = {};       ///< further fields: ", :error :net-timeout"
  };

  void add(const Event& event);
  [[nodiscard]] std::uint64_t lines() const { return events_; }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string text_;
  std::uint64_t events_ = 0;
};

}  // namespace clio::maelstrom::clients
