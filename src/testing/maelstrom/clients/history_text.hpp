#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "src/testing/maelstrom/fields.hpp"
#include "src/testing/maelstrom/test.hpp"

namespace clio::maelstrom::clients {

/// Converts a JSON value to EDN that Clio can read. Numbers are copied unchanged. Maps are sorted by key, and if a key is repeated, its
/// last value is used. Precondition: `json` is one well-formed value.
[[nodiscard]] std::string edn_of(std::string_view json);
/// Converts a JSON list of micro-operations to EDN, with the function names as keywords: [[:r 1 nil]]. Null becomes the empty list.
[[nodiscard]] std::string edn_of_steps(std::string_view json);

/// Builds the text of history.edn, with one event per line.
class HistoryText {
 public:
  struct Event {
    Micros at = 0;
    std::string_view type, f;         ///< keywords, without the colon
    std::string_view process, value;  ///< EDN
    std::string_view more = {};       ///< text to append to the event's fields, such as ", :error :net-timeout"
  };

  void add(const Event& event);
  [[nodiscard]] std::uint64_t lines() const { return events_; }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  std::string text_;
  std::uint64_t events_ = 0;
};

}  // namespace clio::maelstrom::clients
